package brokers

import (
	"cmp"
	"embed"
	"fmt"
	"slices"
	"strings"

	"mirrorsim/scenarios/catalogue"
	"mirrorsim/scenarios/findings"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/brokers/drive"
	"mirrorsim/scenarios/internal/brokers/outcome"
	"mirrorsim/scenarios/runner"
)

// controls show that mirroring still works. One with set lines applies only to a fix that has those options.
//
//go:embed control-*.scn
var controls embed.FS

// verification is the work of one VerifyFix.
type verification struct {
	finding string
	options []string     // the fix, as NAME=TOKEN
	flaws   []runner.Set // the values of those options in a build without the fix
	trials  []*trial     // the finding, then its variants, then the controls
}

// trial is one run of a scenario, or a scenario that cannot run.
type trial struct {
	Check
	title string
	run   *drive.Run // nil if Check says why it cannot run
}

// pending is the verdict of a trial whose run has not ended.
const pending = ""

func (v *verification) runs() (runs []*drive.Run) {
	for _, t := range v.trials {
		if t.run != nil {
			runs = append(runs, t.run)
		}
	}
	return runs
}

// planFix chooses the scenarios that test the fix of a finding, and simulates them.
func (o Options) planFix(finding *format.Scenario) (*verification, error) {
	fix, flaws := outcome.FixOf(finding)
	if fix == nil {
		return nil, fmt.Errorf("%s names no fix: give a finding from FINDINGS.md", finding.Name)
	}
	v := &verification{finding: finding.Name, options: words(fix), flaws: flaws}
	o.Protocol, o.Seeds = "", nil
	o.Sets = slices.Concat(v.options, o.Sets)
	if err := v.add(&o, finding, subject); err != nil || len(v.runs()) == 0 {
		return v, err // without a run of the finding, the others would prove nothing
	}
	for _, s := range variantsOf(finding) {
		if err := v.add(&o, s, variant); err != nil {
			reason := strings.NewReplacer("scenario "+s.Name+" cannot run on brokers:\n  ", "", "\n  ", "; ").Replace(err.Error())
			v.skip(s, variant, notRun, reason)
		}
	}
	for _, s := range controlsOf(v.options) {
		if err := v.add(&o, s, control); err != nil {
			return nil, err
		}
	}
	return v, nil
}

// add appends the trials of s. It fails if brokers cannot run s.
func (v *verification) add(o *Options, s *format.Scenario, role string) error {
	runs, err := o.plan([]*format.Scenario{s})
	if err != nil {
		return err
	}
	model := runs[0].Model
	model.Rivals = v.flaws
	switch {
	case len(model.Violated) > 0:
		v.skip(s, role, inconclusive, "even with the fix, the model violates "+model.Worst)
	case role != control && !model.ShowsFlaw():
		v.skip(s, role, notRun, "when its steps run one at a time, the flaw does not occur or cannot be seen from outside")
	default:
		for _, r := range runs {
			v.trials = append(v.trials, &trial{Check: Check{Scenario: s.Name, Role: role, Verdict: pending}, run: r})
		}
	}
	return nil
}

func (v *verification) skip(s *format.Scenario, role, verdict, reason string) {
	v.trials = append(v.trials, &trial{Check: Check{Scenario: s.Name, Role: role, Verdict: verdict, Reason: reason}, title: s.Title.Text})
}

// variantsOf returns the other findings with the same root cause, which need the same patch. To share an option is not enough:
// one option can stand for changes in unrelated code.
func variantsOf(finding *format.Scenario) (variants []*format.Scenario) {
	for _, file := range findings.All() {
		s, _ := file.Scenario() // it is part of the program
		if s.Name != finding.Name && rootCause(s) == rootCause(finding) {
			variants = append(variants, s)
		}
	}
	return variants
}

func rootCause(s *format.Scenario) string {
	if s.Finding == nil {
		return s.Name
	}
	return cmp.Or(s.Finding.Cause, s.Name)
}

// controlsOf returns the controls that apply to a fix.
func controlsOf(options []string) (list []*format.Scenario) {
	lacks := func(o format.Set) bool { return !slices.Contains(options, o.Key+"="+o.Token) }
	for _, file := range catalogue.FilesIn(controls, "brokers") {
		s, _ := file.Scenario() // it is part of the program
		if !slices.ContainsFunc(s.Sets, lacks) {
			list = append(list, s)
		}
	}
	return list
}
