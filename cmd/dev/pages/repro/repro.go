package repro

import (
	_ "embed"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"mirrorsim/model/wire"
	"mirrorsim/scenarios/format"
)

// Preamble defines the shell functions that every block uses.
//
//go:embed preamble.sh
var Preamble string

// revision models the code that the commands run on.
const revision = "aligned"

// Steps reproduce a finding with Kafka's tools.
type Steps struct {
	Block    string // bash commands, to follow Preamble
	Expected string // in Markdown: the result without the flaw
	Actual   string // likewise, with the flaw
	Basis    string // why Expected is expected, as in "as the control shows"; empty if that needs no reason

	pattern *regexp.Regexp
	flawed  []string // the matches of pattern in the result of a build that has the flaw
	fixed   []string // likewise, of one that has the fix; nil if the model does not predict them
}

// comparison is a script's runs with the flaw and with the fix, and a check on which they differ.
type comparison struct {
	flawed, fixed *prediction
	check         check
}

// Of returns the steps of a finding. Unless they are written out, it derives them from the scenario. That fails if a step has no
// command, or if no command would show the flaw.
func Of(s *format.Scenario) (*Steps, error) {
	if steps, ok := written[s.Name]; ok {
		steps.Basis, steps.pattern = byControl, writtenResult
		return withScripts(steps, "common", s.Name)
	}
	if steps, ok := unmodelled[s.Name]; ok {
		steps.pattern = anyLineOf(steps.flawed)
		return withScripts(steps, "mirroring", s.Name)
	}
	steps, err := derive(s)
	if err != nil {
		return nil, fmt.Errorf("%s has no steps for Kafka's tools: %w", s.Name, err)
	}
	return steps, nil
}

func derive(s *format.Scenario) (*Steps, error) {
	i := slices.IndexFunc(s.Wrong, func(w format.Wrong) bool { return w.Revision == revision && len(w.Mend) > 0 })
	if i < 0 {
		return nil, errors.New("it names no fix under " + revision)
	}
	x, err := newScript(s)
	if err != nil {
		return nil, err
	}
	c, err := x.findDifference(&s.Wrong[i])
	if err != nil {
		return nil, err
	}
	steps := &Steps{Expected: c.describe(c.fixed), Actual: c.describe(c.flawed), Basis: "according to the model with the fix"}
	steps.pattern = c.check.pattern
	steps.fixed, _ = c.check.predict(c.fixed.last())
	steps.flawed, _ = c.check.predict(c.flawed.last())
	steps.Block, err = c.block()
	return steps, err
}

// findDifference tries the script as it is, and then with a final write to each partition.
func (x *script) findDifference(w *format.Wrong) (*comparison, error) {
	if len(x.steps) == 0 {
		return nil, errors.New("it has no action")
	}
	c, err := x.compare(w)
	if c.check.pattern != nil || err != nil {
		return c, err
	}
	for _, tp := range x.partitions {
		if c.fixed.last().partitions[tp].leader == "" {
			continue
		}
		if longer, err := x.withWrite(tp).compare(w); longer.check.pattern != nil || err != nil {
			return longer, err
		}
	}
	return nil, errors.New("no command shows the flaw")
}

// compare leaves the check unset if the runs agree on all of them.
func (x *script) compare(w *format.Wrong) (c *comparison, err error) {
	c = &comparison{}
	if c.flawed, err = x.predict(w.Revision, w.Sets); err != nil {
		return c, err
	}
	if c.fixed, err = x.predict(w.Revision, slices.Concat(w.Sets, w.Mend)); err != nil {
		return c, err
	}
	for i := range x.steps { // a step without a command is a better reason than a missing check
		if _, err := x.commands(i, c.flawed.snapshots[i+1]); err != nil {
			return c, err
		}
	}
	for _, candidate := range c.flawed.checks() {
		flawed, runs := candidate.predict(c.flawed.last())
		fixed, alsoRuns := candidate.predict(c.fixed.last())
		if runs && alsoRuns && !slices.Equal(flawed, fixed) {
			c.check = candidate
			break
		}
	}
	return c, nil
}

// describe says how one of the two runs ends, and how it answers the requests on which they differ.
func (c *comparison) describe(p *prediction) string {
	var clauses []string
	for i, step := range p.steps {
		if c.flawed.snapshots[i+1].result == c.fixed.snapshots[i+1].result {
			continue
		}
		request, outcome := "the "+step.Do.Keyword()+" request", "succeeds"
		if a, ok := step.Do.(*format.Produce); ok {
			request = "the write to " + place(a.To)
		}
		if p.snapshots[i+1].result != wire.OK {
			outcome = "is refused"
		}
		clauses = append(clauses, request+" "+outcome)
	}
	output := "nothing"
	if parts, _ := c.check.predict(p.last()); len(parts) > 0 {
		output = "`" + strings.Join(parts, "`, `") + "`"
	}
	return strings.Join(append(clauses, c.check.subject+" "+output), "; ")
}
