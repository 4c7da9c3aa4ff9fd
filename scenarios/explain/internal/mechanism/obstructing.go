package mechanism

import (
	"slices"

	"mirrorsim/model/event"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/runner"
)

// MayObstruct reports whether r, a run of s, had a trigger of a finding of [Obstructing]: a fault, a leader change or a refused request.
func MayObstruct(s *format.Scenario, r *runner.Result) bool {
	triggers := func(due format.Due) bool {
		switch due.Step.Do.(type) {
		case *format.Fault, *format.Elect, *format.Reassign, *format.DeleteTopics:
			return true
		}
		return false
	}
	return len(r.Deviations)+len(r.Refused) > 0 || slices.ContainsFunc(s.Unroll()[1:], triggers)
}

// Obstructing repeats a run, and returns the names of the findings whose mechanism can fail its statements without violating a property.
func Obstructing(s *format.Scenario, o runner.Options) (findings []string, err error) {
	var stops sourcelessStops
	var syncBlocked bool
	sources, unreachable := newStaleSources(), newUnreachableBrokers()
	observe := func(v runner.View, e *event.Event) {
		unreachable.observe(e)
		if v.Booted() {
			stops.observe(v, e)
			sources.observe(v.Ledger(), e)
			syncBlocked = syncBlocked || unreachable.blockSync(v.Ledger(), e)
		}
	}
	r, err := runner.Run(s, o.With(runner.Hooks{OnEvent: observe}))
	if err != nil {
		return nil, err
	}
	if stops.blockedFailover(r.Ledger) {
		findings = append(findings, "failover-with-dead-source")
	}
	if sources.seen {
		findings = append(findings, "stale-source-leader")
	}
	if syncBlocked {
		findings = append(findings, "one-unreachable-broker-stops-offset-sync")
	}
	return findings, nil
}
