package main

import (
	"os"
	"os/exec"
	"regexp"
	"testing"

	"mirrorsim/cmd/overlay"
)

// make run is the first command in the README. It must pass, and fail when any of the KIP's main rules is disabled.
func TestMakeRunFailsWithoutEachCoreRule(t *testing.T) {
	if testing.Short() {
		t.Skip("builds mirrorsim with several defects")
	}
	root, err := moduleRoot()
	if err != nil {
		t.Fatal(err)
	}
	defects, err := readBatch("testdata/core-rules")
	if err != nil {
		t.Fatal(err)
	}
	o := planted{overlay.New(root)}
	if err := o.plant(defects); err != nil {
		t.Fatal(err)
	}
	list, err := o.Write(t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	makeRun := func(defect string) ([]byte, error) {
		c := exec.CommandContext(t.Context(), "make", "run")
		c.Dir = root
		c.Env = append(os.Environ(), "GOFLAGS=-overlay="+list, defectVariable+"="+defect)
		return c.CombinedOutput()
	}
	if out, err := makeRun(""); err != nil {
		t.Fatalf("without a defect: %v\n%s", err, out)
	}
	violated := regexp.MustCompile(`(?m)^(NEW: )?VIOLATED (?s:.*)^exit status 1$`)
	for _, d := range defects {
		t.Run(d.name, func(t *testing.T) {
			if out, err := makeRun(d.name); err == nil || !violated.Match(out) {
				t.Errorf("want a violation, got %v:\n%s", err, out)
			}
		})
	}
}
