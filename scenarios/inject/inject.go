package inject

import (
	"errors"
	"fmt"
	"slices"

	"mirrorsim/faults"
	"mirrorsim/model/id"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/generate"
	"mirrorsim/sim/choice"
)

const (
	// slot is the share of each step on the time axis that faults.Draw uses. It covers the 3 s that Draw favours after a moment.
	slot = 4 * id.Second
	// stepTime is about as long as a failover takes without faults.
	stepTime = 300 * id.Millisecond
	// settleTime bounds the wait for recovery, as at the end of any run.
	settleTime = 2 * id.Minute
)

// Faults returns a copy of s with the faults of a seed added as background faults. The steps of s keep their order and timing.
//
// Unless s ends with a liveness phase, the copy waits for the faults to end, checks the final expectations and then runs one.
// The result depends only on the arguments, so a seed gives the same scenario under every protocol.
func Faults(s *format.Scenario, seed uint64, level faults.Level) (*format.Scenario, error) {
	if level == faults.None || int(level) >= len(faults.Levels()) {
		return nil, fmt.Errorf("cannot inject faults of level %v; use light, swarm or beyond", level)
	}
	c, err := format.Build(s)
	if err != nil {
		return nil, err
	}
	own, targets := c.Steps, len(c.Steps)
	if targets > 0 && own[targets-1].Do.Keyword() == "live" {
		targets-- // it would cancel the faults
	}
	if targets == 0 || len(c.Clusters) == 0 {
		return nil, errors.New("scenario " + c.Name + " has no step to inject faults into")
	}
	before, longest := place(draw(c, targets, seed, level), c)
	c.Steps = nil
	number := make([]int, len(own)+1) // of each of the scenario's own steps, from 1
	for i, step := range own {
		c.Steps = append(append(c.Steps, before[i]...), step)
		number[i+1] = len(c.Steps)
	}
	end := len(c.Steps)
	if targets == len(own) {
		c.Steps = append(c.Steps, format.Step{Do: &format.Wait{For: (longest/id.Second + 1) * id.Second}},
			format.Step{Do: &format.Until{Cond: format.Quiet{}, Within: settleTime, OrGoOn: true}})
		end = len(c.Steps)
		c.Steps = append(c.Steps, format.Step{Do: &format.Live{ReadBack: len(c.Initial.Logs) == 0}})
	}
	for i := range c.Expect {
		e := &c.Expect[i]
		if e.After = number[e.After]; e.After == number[len(own)] {
			e.After = end
		}
		if x, ok := e.Do.(format.ErrorIs); ok {
			x.Step = number[x.Step]
			x.Last = x.Last && x.Step == e.After
			e.Do = x
		}
	}
	return c, nil
}

// draw returns at least one fault for the first steps of s. A fault's time selects a slot, and with it a step.
func draw(s *format.Scenario, steps int, seed uint64, level faults.Level) (plan []faults.Planned) {
	field := faults.Field{Sides: generate.Field(s, 0, 0).Sides, Roles: roles(s), End: id.Duration(steps) * slot}
	for i := range steps {
		field.Moments = append(field.Moments, id.Duration(i)*slot)
	}
	for source := choice.NewSource(choice.Seeded(seed)); len(plan) == 0; {
		// Times are about to be rescaled, so a partition must end by itself and not by a later heal.
		plan = slices.DeleteFunc(faults.Draw(source, level.Budget(), field), func(p faults.Planned) bool { return p.Fault.Kind == faults.Heal })
	}
	for i := range plan {
		if f := &plan[i].Fault; f.Kind == faults.Cut && f.For == 0 {
			f.For = level.Budget().MaxCut
		}
	}
	return plan
}

// roles returns the leaders and mirror coordinators of all partitions, including those that a start creates.
func roles(s *format.Scenario) (list []string) {
	for _, c := range s.Clusters {
		for i := range s.Topics {
			t := &s.Topics[i]
			if format.Internal(t.Name) || s.TopicOf(c.Name, t.Name) != t {
				continue
			}
			for p := range t.Partitions {
				tp := format.TP{Cluster: c.Name, Topic: t.Name, Partition: p}
				list = append(list, "leader "+tp.String())
				for _, m := range s.Mirrors {
					if m.To == c.Name {
						list = append(list, fmt.Sprintf("coordinator %s/%s %v", m.To, m.Name, tp))
					}
				}
			}
		}
	}
	return list
}

// place returns the fault steps to put before each step of s, and the longest that a fault lasts from its step on.
func place(plan []faults.Planned, s *format.Scenario) (before [][]format.Step, longest id.Duration) {
	spans := spansOf(s)
	before = make([][]format.Step, len(s.Steps))
	for _, p := range plan {
		i, fraction := p.When.At/slot, p.When.At%slot/id.Millisecond
		in := max(spans[i].length*fraction/(slot/id.Millisecond), 1)
		if p.When.At = 0; p.When != (faults.When{}) {
			in = 1 // arm it before the step reaches the failpoint
		}
		before[i] = append(before[i], format.Step{When: spans[i].start, Do: &format.Fault{Plan: p, In: in}})
		longest = max(longest, in+p.Fault.For)
	}
	return before, longest
}

// span estimates when a step runs.
type span struct {
	start  format.When // its "at" time, if any. A fault step before it needs the same, or it would wait for the previous step.
	length id.Duration // until the next step starts
}

func spansOf(s *format.Scenario) []span {
	spans := make([]span, len(s.Steps))
	var now id.Duration
	previous := 0
	for _, due := range s.Unroll()[1:] {
		i, when, length := due.Number-1, due.Step.When, stepTime
		switch wait, ok := due.Step.Do.(*format.Wait); {
		case ok:
			length += wait.For
		case when.Kind == format.After:
			length += when.Time
		case when.Kind == format.At:
			if spans[i].length == 0 {
				spans[i].start = when
			}
			spans[previous].length += max(when.Time-now, 0)
			now = max(now, when.Time)
		}
		spans[i].length, now, previous = spans[i].length+length, now+length, i
	}
	return spans
}
