package mechanism

import (
	"slices"

	"mirrorsim/checkers"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/runner"
)

// BlockingFailover repeats a run, and returns the names of the findings whose mechanism has blocked one of its failovers. That is so if
// a stop was requested while the source was unreachable, and was refused or still waits for a retry when the run ends.
//
// Such a run need not have a violation. A mirror of a dead source keeps going from FAILED to MIRRORING and back, and failover-available
// accepts a refusal if the partition is MIRRORING by the time of the response.
func BlockingFailover(s *format.Scenario, o runner.Options) ([]string, error) {
	var stops sourcelessStops
	o.Story = &runner.Hooks{Start: stops.follow}
	r, err := runner.Run(s, o)
	if err != nil {
		return nil, err
	}
	stillFailed := func(response typed.AdminReturned) bool {
		return waitsForRetry(r.Ledger, response.Cluster, response.Topic)
	}
	if stops.refused || slices.ContainsFunc(stops.responses, stillFailed) {
		return []string{"failover-with-dead-source"}, nil
	}
	return nil, nil
}

// sourcelessStops collects the responses to the stops whose source was unreachable. Those are the checks of failover-available.
type sourcelessStops struct {
	checks    uint64
	responses []typed.AdminReturned
	refused   bool
}

func (x *sourcelessStops) follow(r *runner.Execution) {
	r.AlsoListen(func(e *event.Event) {
		if e.Kind != event.AdminReturned || r.World == nil {
			return
		}
		if checks := availabilityChecks(r.Suite().Verdicts()); checks > x.checks {
			response := typed.AsAdminReturned(e)
			x.checks, x.responses = checks, append(x.responses, response)
			x.refused = x.refused || refusesToStop(r.Ledger(), response)
		}
	})
}

func availabilityChecks(verdicts []checkers.Verdict) uint64 {
	if i := slices.IndexFunc(verdicts, func(v checkers.Verdict) bool { return v.Property == checkers.FailoverAvailable.String() }); i >= 0 {
		return verdicts[i].Occasions
	}
	return 0
}

// refusesToStop reports whether the response to a stop leaves its topic mirroring. A repeated stop gets the same error.
func refusesToStop(l *checkers.Ledger, response typed.AdminReturned) bool {
	return response.Code == wire.InvalidClusterMirrorState &&
		l.Desired(response.Cluster, id.Partition{Topic: response.Topic}) == record.WantMirroring
}

// waitsForRetry reports whether a partition of a topic is FAILED on a cluster that has accepted the topic's stop.
func waitsForRetry(l *checkers.Ledger, c id.Cluster, topic id.Topic) bool {
	return slices.ContainsFunc(l.Partitions(), func(p id.Partition) bool {
		return p.Topic == topic && l.Desired(c, p) == record.WantStopped && l.State(c, p) == record.Failed
	})
}
