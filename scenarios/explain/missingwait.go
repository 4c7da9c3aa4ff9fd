package explain

import (
	"cmp"
	"slices"
	"strings"

	"mirrorsim/model/record"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/calls"
	"mirrorsim/scenarios/runner"
)

// This file finds the `until` and `recover` steps that a runbook may have left out before a step that has failed.
//
// A guess is no advice until a run with it has got further than the original.

// acceptedIn gives the state in which every revision accepts a request.
var acceptedIn = map[format.Request]record.State{
	format.StartTopics:  record.Stopped,
	format.StopTopics:   record.Mirroring,
	format.PauseTopics:  record.Mirroring,
	format.ResumeTopics: record.Paused,
}

// waitGuess is a scenario that waits before one of its requests, until the request's topics are in a state that accepts it.
type waitGuess struct {
	Request  format.Step
	Added    []string // the added steps, quoted for a sentence
	Scenario *format.Scenario
	CaughtUp *waitGuess // for a stop, the guess that also waits until the copy has every record; otherwise nil
}

// guessWaits returns a guess for each mirror request of s that has failed in r, in the order of the steps. Each guess sends the recover
// requests before it waits.
func guessWaits(s *format.Scenario, r *runner.Result, recovers ...*format.Operate) (guesses []waitGuess) {
	for i, step := range s.Steps {
		a, ok := step.Do.(*format.Operate)
		if !ok || !failedStep(s, r, step) {
			continue
		}
		x := waitBefore(s, i, a, stepsOf(recovers))
		if x == nil {
			continue
		}
		if a.Request == format.StopTopics {
			x.CaughtUp = catchUpBefore(s, i, a, stepsOf(recovers))
		}
		guesses = append(guesses, *x)
	}
	return guesses
}

// recoverBefore returns s with recover requests before the step on a line.
func recoverBefore(s *format.Scenario, line int, recovers []*format.Operate) (_ *format.Scenario, ok bool) {
	c := *s
	if i := slices.IndexFunc(s.Steps, func(step format.Step) bool { return step.Line == line }); i >= 0 {
		c = *withSteps(s, i, stepsOf(recovers))
	} else { // a repeat counts as one step, so no expectation changes its number
		c.Steps = insertBefore(s.Steps, line, stepsOf(recovers))
	}
	built, err := format.Build(&c)
	return built, err == nil && line > 0
}

// insertBefore returns a copy of steps with more before the one on a line, which may be in a repeat.
func insertBefore(steps []format.Step, line int, more []format.Step) (edited []format.Step) {
	for _, step := range steps {
		if step.Line == line {
			edited = append(edited, more...)
		}
		if repeat, ok := step.Do.(*format.Repeat); ok {
			step.Do = &format.Repeat{Count: repeat.Count, Body: insertBefore(repeat.Body, line, more)}
		}
		edited = append(edited, step)
	}
	return edited
}

func stepsOf(requests []*format.Operate) (steps []format.Step) {
	for _, request := range requests {
		steps = append(steps, format.Step{Do: request})
	}
	return steps
}

func wholeTopic(cluster, topic string) format.TP {
	return format.TP{Cluster: cluster, Topic: topic, Partition: format.AllPartitions}
}

// catchUpBefore is waitBefore with a wait until the copy has everything.
func catchUpBefore(s *format.Scenario, index int, a *format.Operate, steps []format.Step) *waitGuess {
	steps = append(steps, format.Step{Do: &format.Until{Cond: format.CaughtUp{Topics: a.Topics, Mirror: a.Mirror, All: a.All}}})
	built, err := format.Build(withSteps(s, index, steps))
	if err != nil {
		return nil
	}
	return &waitGuess{Request: s.Steps[index], Added: quoted(steps), Scenario: built}
}

// waitBefore returns the guess for the request a, which is the step at an index of s, or nil. Its waits for a state follow steps.
//
// A mirror that retries a dead source passes through MIRRORING too, and a wait for that only wins a race. The guess therefore also
// expects that no retry is under way, so its run fails in that case.
func waitBefore(s *format.Scenario, index int, a *format.Operate, steps []format.Step) *waitGuess {
	state, known := acceptedIn[a.Request]
	mirror := s.FindMirror(a.Mirror)
	if !known || mirror == nil || len(a.Topics) == 0 {
		return nil
	}
	for _, topic := range a.Topics {
		steps = append(steps, format.Step{Do: &format.Until{Cond: format.StateIs{TP: wholeTopic(mirror.To, topic), State: state}}})
	}
	waiting := withSteps(s, index, steps)
	for _, topic := range a.Topics {
		steady := format.Expect{After: index + len(steps), Do: format.AttemptsAre{TP: wholeTopic(mirror.To, topic)}}
		waiting.Expect = append(waiting.Expect, steady)
	}
	slices.SortStableFunc(waiting.Expect, func(x, y format.Expect) int { return cmp.Compare(x.After, y.After) })
	built, err := format.Build(waiting)
	if err != nil {
		return nil
	}
	return &waitGuess{Request: s.Steps[index], Added: quoted(steps), Scenario: built}
}

// quoted spells steps as a runbook does, which names a whole topic without "-*".
func quoted(steps []format.Step) (texts []string) {
	for _, step := range steps {
		texts = append(texts, "`"+strings.ReplaceAll(step.String(), "-*", "")+"`")
	}
	return texts
}

// failedStep reports whether a step of s has got an error in r that s does not expect.
func failedStep(s *format.Scenario, r *runner.Result, step format.Step) bool {
	unmet := func(e format.Expect) bool {
		x, ok := e.Do.(format.ErrorIs)
		failed := func(f runner.Failure) bool { return f.Line == e.Line }
		return ok && s.Steps[x.Step-1].Line == step.Line && slices.ContainsFunc(r.Failures, failed)
	}
	refused := func(x calls.Refusal) bool { return x.Line == step.Line }
	return step.Line > 0 && (slices.ContainsFunc(r.Refused, refused) || slices.ContainsFunc(s.Expect, unmet))
}

// withSteps returns a copy of s with more steps before the one at an index. Every statement keeps its line and its expectations.
func withSteps(s *format.Scenario, index int, steps []format.Step) *format.Scenario {
	renumber := func(n int) int {
		if n > index {
			return n + len(steps)
		}
		return n
	}
	c := *s
	c.Steps, c.Expect = slices.Insert(slices.Clone(s.Steps), index, steps...), slices.Clone(s.Expect)
	for i := range c.Expect {
		e := &c.Expect[i]
		e.After = renumber(e.After)
		if x, ok := e.Do.(format.ErrorIs); ok {
			x.Step = renumber(x.Step)
			x.Last = x.Last && x.Step == e.After
			e.Do = x
		}
	}
	return &c
}
