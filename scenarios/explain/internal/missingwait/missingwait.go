package missingwait

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"mirrorsim/model/record"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/runner"
)

// acceptedIn gives the state in which every revision accepts a request.
var acceptedIn = map[format.Request]record.State{
	format.StartTopics:  record.Stopped,
	format.StopTopics:   record.Mirroring,
	format.PauseTopics:  record.Mirroring,
	format.ResumeTopics: record.Paused,
}

// Guess is a scenario that waits before one of its requests, until the request's topics are in a state that accepts it.
type Guess struct {
	Request  format.Step
	Waits    string // the added steps, for a sentence
	Scenario *format.Scenario
}

// Guesses returns a guess for each mirror request of s that has failed in r, in the order of the steps.
func Guesses(s *format.Scenario, r *runner.Result) (guesses []Guess) {
	for i, step := range s.Steps {
		if a, ok := step.Do.(*format.Operate); ok && Failed(s, r, step) {
			if x, ok := waitBefore(s, i, a); ok {
				guesses = append(guesses, x)
			}
		}
	}
	return guesses
}

// waitBefore returns the guess for the request a, which is the step at an index of s.
//
// A mirror that retries a dead source passes through MIRRORING too, and a wait for that only wins a race. The guess therefore also
// expects that no retry is under way, so its run fails in that case.
func waitBefore(s *format.Scenario, index int, a *format.Operate) (_ Guess, ok bool) {
	state, known := acceptedIn[a.Request]
	mirror := s.FindMirror(a.Mirror)
	if !known || mirror == nil || len(a.Topics) == 0 {
		return Guess{}, false
	}
	var waits []format.Step
	var steady []format.Expect
	var texts []string
	for _, topic := range a.Topics {
		all := format.TP{Cluster: mirror.To, Topic: topic, Partition: format.AllPartitions}
		waits = append(waits, format.Step{Do: &format.Until{Cond: format.StateIs{TP: all, State: state}}})
		steady = append(steady, format.Expect{After: index + len(a.Topics), Do: format.AttemptsAre{TP: all}})
		texts = append(texts, fmt.Sprintf("`until state %s/%s=%v`", mirror.To, topic, state))
	}
	waiting := withSteps(s, index, waits)
	waiting.Expect = append(waiting.Expect, steady...)
	slices.SortStableFunc(waiting.Expect, func(x, y format.Expect) int { return cmp.Compare(x.After, y.After) })
	built, err := format.Build(waiting)
	return Guess{s.Steps[index], strings.Join(texts, " and "), built}, err == nil
}

// Failed reports whether a step of s has got an error in r that s does not expect.
func Failed(s *format.Scenario, r *runner.Result, step format.Step) bool {
	unmet := func(e format.Expect) bool {
		x, ok := e.Do.(format.ErrorIs)
		failed := func(f runner.Failure) bool { return f.Line == e.Line }
		return ok && s.Steps[x.Step-1].Line == step.Line && slices.ContainsFunc(r.Failures, failed)
	}
	refused := func(x runner.Refusal) bool { return x.Line == step.Line }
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
