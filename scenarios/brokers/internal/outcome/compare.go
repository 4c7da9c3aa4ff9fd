package outcome

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"

	"mirrorsim/model/protocol"
	"mirrorsim/scenarios/diagnose"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/runner"
)

// Revision is the revision that models upstream's code.
const Revision = "aligned"

// Model is what a protocol predicts for a script. It is safe for concurrent use.
type Model struct {
	*Script
	*Prediction
	Generated bool         // the scenario has no timing or expectations of its own
	Rivals    []runner.Set // options that the brokers may have instead of the design's: a fix, or its absence

	design      *runner.Design
	interrupted func() bool // ends every simulation
	predictions sync.Map    // by options
	upstream    *Model      // Revision without options, if design is something else
}

// NewModel simulates the script of s. It fails if brokers cannot run s. Once ctx is done, the model's simulations end at once, and
// its comparisons do not count.
func NewModel(ctx context.Context, s *format.Scenario, design *runner.Design) (*Model, error) {
	s, err := s.Under(design.Config)
	if err != nil {
		return nil, err
	}
	x, err := NewScript(s)
	if err != nil {
		return nil, err
	}
	m := &Model{Script: x, design: design, interrupted: func() bool { return ctx.Err() != nil }}
	if m.Prediction, err = m.predictWith(nil); err != nil {
		return nil, err
	}
	for i, step := range x.Steps {
		if a, ok := step.Do.(*format.Elect); ok && a.Unclean && (i == 0 || m.Trace[i-1].hasLeader(a.Partition)) {
			return nil, &Refusal{s.Name, []Reason{{step.Line, "an unclean election needs a partition without a leader"}}}
		}
	}
	if design.Revision == Revision && len(design.Sets) == 0 {
		return m, nil
	}
	if design, err = runner.Choose(&format.Scenario{}, Revision, nil); err == nil {
		m.upstream, err = NewModel(ctx, s, design)
	}
	return m, err
}

func (m *Model) configWith(options []runner.Set) (_ protocol.Config, err error) {
	d := runner.Design{Config: m.design.Config}
	for _, o := range options {
		err = errors.Join(err, d.Set(o.Name, o.Token))
	}
	return d.Config, err
}

func (m *Model) predictWith(options []runner.Set) (*Prediction, error) {
	predict, _ := m.predictions.LoadOrStore(fmt.Sprint(options), sync.OnceValues(func() (*Prediction, error) {
		config, err := m.configWith(options)
		if err != nil {
			return nil, err
		}
		return m.Predict(runner.Options{Protocol: config, Stop: m.interrupted})
	}))
	return predict.(func() (*Prediction, error))()
}

// agreed returns the number of steps before the first difference.
func (p *Prediction) agreed(actual Trace) (n int) {
	for p != nil && n < len(actual) && len(actual[n].Differing(p.Trace[n])) == 0 {
		n++
	}
	return n
}

// Matching returns the prediction for a build with the options, or nil if it differs from the run so far.
func (m *Model) Matching(options []runner.Set, actual Trace) *Prediction {
	if p, _ := m.predictWith(options); p.agreed(actual) == len(actual) {
		return p
	}
	return nil
}

// Rival returns the options of the first other build with which the model agrees with the run so far, or nil.
func (m *Model) Rival(actual Trace) []runner.Set {
	for _, options := range m.otherBuilds() {
		if m.Matching(options, actual) != nil {
			return options
		}
	}
	return nil
}

// otherBuilds lists what the brokers may have instead of the design: all rivals or one of them, and then each of those together with
// the options of a wrong line of the scenario, such as a fix that does not go far enough.
func (m *Model) otherBuilds() [][]runner.Set {
	plain := slices.AppendSeq([][]runner.Set{m.Rivals}, slices.Chunk(m.Rivals, 1))
	builds := plain
	for _, w := range m.Scenario.Wrong {
		if w.Revision != Revision || len(w.Sets) == 0 {
			continue
		}
		for _, options := range plain {
			builds = append(builds, slices.Concat(options, sets(w.Sets)))
		}
	}
	return builds
}

// Expects reports whether a run so far is as predicted, with or without rivals.
func (m *Model) Expects(actual Trace) bool {
	return m.Matching(nil, actual) != nil || m.Rival(actual) != nil
}

// Decisive reports whether builds that have acted alike so far, with or without rivals, part at the next step.
func (m *Model) Decisive(actual Trace) bool {
	var next []Facts
	for _, build := range append(m.otherBuilds(), nil) {
		if p := m.Matching(build, actual); p != nil {
			next = append(next, p.Trace[len(actual)])
		}
	}
	return slices.ContainsFunc(next, func(f Facts) bool { return len(f.Differing(next[0])) > 0 })
}

// Comparison is a real run held against the model. It ends at the first step that differs, since later steps depend on that one.
type Comparison struct {
	*Prediction
	Agreed     int      // steps
	Differs    bool     // the next step differs, and no listed difference explains it
	Listed     []string // the known differences that the run hit
	Reproduced []string // the properties that the model violates in a run that looks the same
	Doubts     []string // why an agreement is not a pass
}

// Compare holds a run, which may be incomplete, against the model.
func (m *Model) Compare(actual Trace) (c Comparison) {
	p := m.Prediction
	c.Prediction, c.Agreed = p, p.agreed(actual)
	if c.Agreed < len(actual) {
		name := m.explain(actual[:c.Agreed+1], p.Trace[c.Agreed])
		if c.Differs = name == ""; !c.Differs {
			c.Listed = append(c.Listed, name)
		}
		c.Doubts = []string{"after the difference, only the outside view and the audit apply"}
	}
	if c.Agreed < len(m.Steps) {
		return c
	}
	for _, property := range p.Violated {
		if slices.ContainsFunc(m.Scenario.Wrong, func(w format.Wrong) bool {
			return w.Revision == m.design.Revision && w.Property == property && w.Mend != nil && m.Matching(sets(w.Mend), actual) != nil
		}) {
			c.Doubts = append(c.Doubts, "the model violates "+property+", but a run with the fix looks the same from outside")
		} else {
			c.Reproduced = append(c.Reproduced, property)
		}
	}
	c.Doubts = append(c.Doubts, m.unprovenFixes(actual, p.Violated)...)
	if !m.Generated {
		m.checkAsWritten(&c, p.Violated)
	}
	c.Doubts = slices.Compact(slices.Sorted(slices.Values(c.Doubts)))
	return c
}

// unprovenFixes names the violations that the design avoids, if unfixed brokers would have run the same way.
func (m *Model) unprovenFixes(actual Trace, violated []string) (doubts []string) {
	if m.upstream == nil || m.upstream.Matching(nil, actual) == nil {
		return nil
	}
	for _, property := range m.upstream.Matching(nil, actual).Violated {
		if !slices.Contains(violated, property) {
			doubts = append(doubts, "the run also matches "+Revision+" without options, which violates "+property)
		}
	}
	return doubts
}

// checkAsWritten simulates the scenario with its own timing, waits and expectations, and reports what the script does not show.
func (m *Model) checkAsWritten(c *Comparison, shown []string) {
	written, err := diagnose.Run(m.Scenario, runner.Options{Protocol: m.design.Config, CrossCheck: true, Stop: m.interrupted})
	if err != nil {
		c.Doubts = append(c.Doubts, err.Error())
		return
	}
	for _, property := range written.ViolatedProperties() {
		if !slices.Contains(shown, property) {
			c.Doubts = append(c.Doubts, "the model violates "+property+" only with the scenario's own timing and options")
		}
	}
	for _, f := range written.Failures {
		c.Doubts = append(c.Doubts, "the model does not meet `"+f.Text+"`")
	}
}
