package outcome

import (
	"errors"
	"fmt"
	"slices"

	"mirrorsim/model/protocol"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/runner"
)

// Model is what a protocol predicts for a script. It is safe for concurrent use.
type Model struct {
	*Script
	*Prediction
	Generated bool // the scenario has no timing or expectations of its own

	design   *runner.Design
	july     []runner.Set // those of julyOptions that apply
	withJuly *Prediction
	upstream *Model // Revision without options, if design is something else
}

// NewModel simulates the script of s. It fails if brokers cannot run s.
func NewModel(s *format.Scenario, design *runner.Design) (*Model, error) {
	s, err := s.Under(design.Config)
	if err != nil {
		return nil, err
	}
	x, err := NewScript(s)
	if err != nil {
		return nil, err
	}
	m := &Model{Script: x, design: design}
	m.july = slices.DeleteFunc(slices.Clone(julyOptions), func(o runner.Set) bool {
		return design.Revision != Revision || slices.ContainsFunc(design.Sets, func(s runner.Set) bool { return s.Name == o.Name })
	})
	if m.Prediction, err = m.predictWith(nil); err != nil {
		return nil, err
	}
	for i, step := range x.Steps {
		if a, ok := step.Do.(*format.Elect); ok && a.Unclean && (i == 0 || m.Trace[i-1][a.Partition.String()+" log"] != "") {
			return nil, fmt.Errorf("scenario %s cannot run on brokers:\n  line %d: an unclean election needs a partition without a leader", s.Name, step.Line)
		}
	}
	if m.withJuly, err = m.predictWith(m.july); err != nil || design.Revision == Revision && len(design.Sets) == 0 {
		return m, err
	}
	if design, err = runner.Choose(&format.Scenario{}, Revision, nil); err == nil {
		m.upstream, err = NewModel(s, design)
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
	config, err := m.configWith(options)
	if err != nil {
		return nil, err
	}
	return m.Predict(config)
}

// agreed returns the number of steps before the first difference.
func (p *Prediction) agreed(actual Trace) (n int) {
	for n < len(actual) && len(actual[n].Differing(p.Trace[n])) == 0 {
		n++
	}
	return n
}

// Expects reports whether a run so far is as predicted, with or without the July options.
func (m *Model) Expects(actual Trace) bool {
	return m.agreed(actual) == len(actual) || m.withJuly.agreed(actual) == len(actual)
}

// Comparison is a real run held against the model. It ends at the first step that differs, since later steps depend on that one.
type Comparison struct {
	Predicted  Trace
	Agreed     int      // steps
	Differs    bool     // the next step differs, and no listed difference explains it
	Listed     []string // the known differences that the run hit
	Reproduced []string // the properties that the model violates in a run that looks the same
	Doubts     []string // why an agreement is not a pass
	Warnings   []string // of the simulated scenario, such as a request that was refused
}

// Compare holds a run, which may be incomplete, against the model.
func (m *Model) Compare(actual Trace) (c Comparison) {
	p, options := m.closest(actual)
	c.Predicted, c.Agreed = p.Trace, p.agreed(actual)
	for _, o := range options {
		c.Listed = append(c.Listed, "July prototype: "+o.Name+"="+o.Token)
	}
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
		if m.fixLooksTheSame(property, options, actual) {
			c.Doubts = append(c.Doubts, "the model violates "+property+", but a run with the fix looks the same from outside")
		} else {
			c.Reproduced = append(c.Reproduced, property)
		}
	}
	c.Doubts = append(c.Doubts, m.unprovenFixes(actual, p.Violated)...)
	if !m.Generated {
		m.checkAsWritten(&c, nil, p.Violated)
		m.checkAsWritten(&c, options, p.Violated)
	}
	c.Doubts = slices.Compact(slices.Sorted(slices.Values(c.Doubts)))
	return c
}

// unprovenFixes names the violations that the design avoids, if unfixed brokers would have run the same way.
func (m *Model) unprovenFixes(actual Trace, violated []string) (doubts []string) {
	if m.upstream == nil {
		return nil
	}
	p, _ := m.upstream.closest(actual)
	for _, property := range p.Violated {
		if p.agreed(actual) == len(actual) && !slices.Contains(violated, property) {
			doubts = append(doubts, "the run also matches "+Revision+" without options, which violates "+property)
		}
	}
	return doubts
}

// checkAsWritten simulates the scenario with its own timing, waits and expectations, and reports what the script does not show.
func (m *Model) checkAsWritten(c *Comparison, options []runner.Set, shown []string) {
	config, configErr := m.configWith(options)
	written, err := runner.Run(m.Scenario, runner.Options{Protocol: config, CrossCheck: true})
	if err = errors.Join(configErr, err); err != nil {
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
	c.Warnings = nil
	for _, w := range written.Warnings {
		c.Warnings = append(c.Warnings, fmt.Sprintf("line %d: %s: %s", w.Line, w.Text, w.Problem))
	}
}

// closest returns the prediction that agrees longest, and the July options that it needs.
func (m *Model) closest(actual Trace) (*Prediction, []runner.Set) {
	best, options := m.withJuly, m.july
	if m.agreed(actual) >= best.agreed(actual) {
		return m.Prediction, nil
	}
	for i := range slices.Backward(m.july) {
		fewer := slices.Delete(slices.Clone(options), i, i+1)
		if p, err := m.predictWith(fewer); err == nil && p.agreed(actual) >= best.agreed(actual) {
			best, options = p, fewer
		}
	}
	return best, options
}

// fixLooksTheSame reports whether the run also agrees with the fix that the scenario names for a property.
func (m *Model) fixLooksTheSame(property string, options []runner.Set, actual Trace) bool {
	return slices.ContainsFunc(m.Scenario.Wrong, func(w format.Wrong) bool {
		if w.Revision != m.design.Revision || w.Property != property || w.Mend == nil {
			return false
		}
		fix := slices.Clone(options)
		for _, set := range w.Mend {
			fix = append(fix, runner.Set{Name: set.Key, Token: set.Token})
		}
		p, err := m.predictWith(fix)
		return err == nil && p.agreed(actual) == len(actual)
	})
}
