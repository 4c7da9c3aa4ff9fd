package mechanism

import (
	"mirrorsim/model/event"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/runner"
)

// Obstructing repeats a run, and returns the names of the findings whose mechanism can fail its statements without violating a property.
func Obstructing(s *format.Scenario, o runner.Options) (findings []string, err error) {
	var stops sourcelessStops
	var syncBlocked bool
	sources, unreachable := newStaleSources(), newUnreachableBrokers()
	o.Story = &runner.Hooks{Start: func(r *runner.Execution) {
		stops.follow(r)
		r.AlsoListen(func(e *event.Event) {
			unreachable.observe(e)
			if r.World != nil { // otherwise the nodes are booting
				sources.observe(r.Ledger(), e)
				syncBlocked = syncBlocked || unreachable.blockSync(r.Ledger(), e)
			}
		})
	}}
	r, err := runner.Run(s, o)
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
