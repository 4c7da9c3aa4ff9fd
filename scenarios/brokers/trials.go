package brokers

import (
	"cmp"
	"context"
	"embed"
	"errors"
	"fmt"
	"slices"
	"strings"

	"mirrorsim/scenarios/brokers/internal/drive"
	"mirrorsim/scenarios/brokers/internal/outcome"
	"mirrorsim/scenarios/catalogue"
	"mirrorsim/scenarios/findings"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/runner"
)

// controls show that the rest still works. One with set lines applies only to a fix that has those options.
//
//go:embed control-*.scn
var controls embed.FS

// verification is the work of one VerifyFix.
type verification struct {
	finding string
	options []string     // the fix, as NAME=TOKEN
	flaws   []runner.Set // the values of those options in a build without the fix
	trials  []*trial     // the finding, its variants, each of those widened, and the controls
	narrow  []string     // the widenings that could not run, in words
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
func (o Options) planFix(ctx context.Context, finding *format.Scenario) (*verification, error) {
	fix, flaws := outcome.FixOf(finding)
	if fix == nil {
		return nil, fmt.Errorf("%s names no fix: give a finding from FINDINGS.md", finding.Name)
	}
	v := &verification{finding: finding.Name, options: words(fix), flaws: flaws}
	o.Protocol, o.Seeds = "", nil
	o.Sets = slices.Concat(v.options, o.Sets)
	if err := v.add(ctx, &o, finding, subject); err != nil || len(v.runs()) == 0 {
		return v, err // without a run of the finding, the others would prove nothing
	}
	for _, s := range variantsOf(finding) {
		if err := v.add(ctx, &o, s, variant); err != nil {
			reason := err.Error()
			if refusal, ok := errors.AsType[*outcome.Refusal](err); ok {
				reason = refusal.Summary()
			}
			v.skip(s, Check{Scenario: s.Name, Role: variant, Verdict: notRun, Reason: reason})
		}
	}
	for _, s := range v.scenarios() {
		v.addWidened(ctx, &o, s)
	}
	for _, s := range controlsOf(finding, v.options) {
		if err := v.add(ctx, &o, s, control); err != nil {
			return nil, err
		}
	}
	return v, nil
}

// scenarios returns those that have runs so far.
func (v *verification) scenarios() (list []*format.Scenario) {
	for _, r := range v.runs() {
		list = append(list, r.Scenario)
	}
	return slices.Compact(list)
}

// add appends the trials of s. It fails if brokers cannot run s.
func (v *verification) add(ctx context.Context, o *Options, s *format.Scenario, role string) error {
	runs, c, err := v.simulate(ctx, o, s, role)
	if err != nil {
		return err
	}
	if c.Verdict != pending {
		v.skip(s, c)
		return nil
	}
	v.schedule(runs, c)
	return nil
}

// simulate returns the runs of s, and a check that is pending if they can tell something about the fix.
func (v *verification) simulate(ctx context.Context, o *Options, s *format.Scenario, role string) ([]*drive.Run, Check, error) {
	c := Check{Scenario: s.Name, Role: role, Verdict: pending}
	runs, err := o.plan(ctx, []*format.Scenario{s})
	if refusal, ok := errors.AsType[*outcome.Refusal](err); ok { // whoever verifies a fix did not write the scenario
		return nil, c, refusal.WithoutAdvice()
	}
	if err != nil {
		return nil, c, err
	}
	model := runs[0].Model
	model.Rivals = v.flaws
	switch {
	case len(model.Violated) > 0:
		c.Verdict, c.Reason = inconclusive, "with the fix and any --set options, the model violates "+withoutWaits(model.Worst)
	case role != control && !model.ShowsFlaw():
		c.Verdict, c.Reason = notRun, "when its steps run one at a time, the flaw does not occur or cannot be seen from outside"
	}
	return runs, c, nil
}

// addWidened appends one variant of s with every widening under which it still runs and shows the flaw. It notes the others.
func (v *verification) addWidened(ctx context.Context, o *Options, s *format.Scenario) {
	widest := *s
	widest.Name += "-widened"
	var runs []*drive.Run
	var missing []string
	for _, w := range outcome.Widenings {
		wider, err := w.Widen(&widest)
		if wider == nil && err == nil {
			continue
		}
		if err == nil {
			if more, c, err := v.simulate(ctx, o, wider, variant); err == nil && c.Verdict == pending {
				widest, runs = *wider, more
				continue
			}
		}
		missing = append(missing, w.Adds)
	}
	if runs != nil {
		runs[0].Generated = true
		v.schedule(runs, Check{Scenario: widest.Name, Role: variant, Verdict: pending})
	}
	if missing != nil {
		v.narrow = append(v.narrow, s.Name+" with "+strings.Join(missing, ", or "))
	}
}

func (v *verification) schedule(runs []*drive.Run, c Check) {
	for _, r := range runs {
		v.trials = append(v.trials, &trial{Check: c, run: r})
	}
}

func (v *verification) skip(s *format.Scenario, c Check) {
	v.trials = append(v.trials, &trial{Check: c, title: s.Title.Text})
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

// controlsOf returns the controls that apply to a fix. A finding without mirrors gets controls without them, so that released Kafka
// can run them.
func controlsOf(finding *format.Scenario, options []string) (list []*format.Scenario) {
	lacks := func(o format.Set) bool { return !slices.Contains(options, o.Key+"="+o.Token) }
	for _, file := range catalogue.FilesIn(controls, "brokers") {
		s, _ := file.Scenario() // it is part of the program
		if !slices.ContainsFunc(s.Sets, lacks) && (s.Mirrors == nil) == (finding.Mirrors == nil) {
			list = append(list, s)
		}
	}
	return list
}
