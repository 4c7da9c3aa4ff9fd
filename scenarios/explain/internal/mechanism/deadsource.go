package mechanism

import (
	"slices"

	"mirrorsim/checkers"
	"mirrorsim/checkers/property"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
	"mirrorsim/scenarios/runner"
)

// sourcelessStops collects the responses to the stops whose source was unreachable. Those are the checks of failover-available.
type sourcelessStops struct {
	checks    uint64
	responses []typed.AdminReturned
	refused   bool
}

// blockedFailover reports whether a stop was requested while the source was unreachable, and was refused or still waits for a retry in
// l, the ledger at the end of the run.
//
// Such a run need not have a violation. A mirror of a dead source keeps going from FAILED to MIRRORING and back, and failover-available
// accepts a refusal if the partition is MIRRORING by the time of the response.
func (x *sourcelessStops) blockedFailover(l *checkers.Ledger) bool {
	return x.refused || slices.ContainsFunc(x.responses, func(response typed.AdminReturned) bool {
		return waitsForRetry(l, response.Cluster, response.Topic)
	})
}

func (x *sourcelessStops) observe(v runner.View, e *event.Event) {
	if e.Kind != event.AdminReturned {
		return
	}
	if checks := availabilityChecks(v.Suite().Verdicts()); checks > x.checks {
		response := typed.AsAdminReturned(e)
		x.checks, x.responses = checks, append(x.responses, response)
		x.refused = x.refused || refusesToStop(v.Ledger(), response)
	}
}

func availabilityChecks(verdicts []property.Verdict) uint64 {
	if i := slices.IndexFunc(verdicts, func(v property.Verdict) bool { return v.Property == property.FailoverAvailable.String() }); i >= 0 {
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
