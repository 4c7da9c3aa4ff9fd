package main

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"mirrorsim/cmd/dev/overlay"
)

// The environment variables by which the command with all defects in it is told which one it has, and that the model's
// assertions are on.
const (
	defectVariable     = "MIRRORSIM_DEFECT"
	assertionsVariable = "MIRRORSIM_ASSERTIONS"
)

// planted is the overlay that has every defect, each behind its variable.
type planted struct{ *overlay.Overlay }

// plant puts the defects into the overlay, each active only when the variable names it. One defect's old text may contain
// another's: the longer is wrapped first, and the new texts go in last, so that every old text still occurs once.
func (o planted) plant(all []*defect) error {
	condition := func(d *defect) string { return fmt.Sprintf("if defectOfThisRun == %q {\n", d.name) }
	for _, d := range slices.SortedStableFunc(slices.Values(all), func(a, b *defect) int { return len(b.old) - len(a.old) }) {
		if err := o.Replace(d.file, d.old, condition(d)+"} else {\n"+d.old+"}\n"); err != nil {
			return fmt.Errorf("%s: %w", d.path, err)
		}
		o.variable(filepath.Dir(d.file), "defectOfThisRun", fmt.Sprintf("os.Getenv(%q)", defectVariable))
	}
	for _, d := range all {
		o.Files[d.file] = strings.Replace(o.Files[d.file], condition(d), condition(d)+d.new, 1)
	}
	return nil
}

// variable adds a file to the package in dir with one variable in it.
func (o planted) variable(dir, name, value string) {
	o.Files[filepath.Join(dir, "of_this_run.go")] = fmt.Sprintf("package %s\n\nimport \"os\"\n\nvar %s = %s\n", filepath.Base(dir),
		name, value)
}

// assertionsOff has the model's assertions do nothing unless the variable is on.
func (o planted) assertionsOff() error {
	o.variable("model/assert", "Enabled", fmt.Sprintf("os.Getenv(%q) == \"on\"", assertionsVariable))
	return o.Replace("model/assert/assert.go", "const Enabled = true\n", "")
}

// withoutVersionRuns leaves the runs out of the simulation version. They would take half the time of each proof, and would meet a defect
// before the run that is meant to.
func (o planted) withoutVersionRuns() error {
	return o.Replace("scenarios/runner/simulation.go", "range protocol.Revisions() {", "range protocol.Revisions()[:0] {")
}

// buildWrong builds the command with all defects in it into dir, and answers its path.
func buildWrong(root, dir string, all []*defect) (string, error) {
	o := planted{overlay.New(root)}
	if err := o.assertionsOff(); err != nil {
		return "", err
	}
	if err := o.withoutVersionRuns(); err != nil {
		return "", err
	}
	if err := o.plant(all); err != nil {
		return "", err
	}
	list, err := o.Write(dir)
	if err != nil {
		return "", err
	}
	binary := filepath.Join(dir, "mirrorsim")
	if err := o.Go("build", "-overlay", list, "-o", binary, "./cmd/mirrorsim"); err != nil {
		return "", err
	}
	return binary, nil
}
