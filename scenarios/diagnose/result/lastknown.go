package result

import (
	"mirrorsim/checkers/ledger"
	"mirrorsim/faults"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
)

// lastResorts has the last known leader of each partition that lacks a leader or has just elected that one, unless it was eligible.
type lastResorts map[clusterPart]id.Set

func (x lastResorts) observe(l *ledger.Ledger, e *event.Event) {
	if e.Kind != event.PartitionChanged {
		return
	}
	at, change := clusterPart{l.Cluster(e.Node), e.Partition}, typed.AsPartitionChanged(e)
	switch {
	case change.ISR == 0:
		x[at] = change.LastKnownLeader &^ change.Eligible
	case change.Cause != event.CleanElection || change.ISR != x[at]:
		delete(x, at)
	}
}

// electedEmpty returns a new leader as a set if its log is empty and it was elected as the last known leader, or else the empty set.
func (x lastResorts) electedEmpty(at clusterPart, leader id.Node, log *ledger.Shadow) id.Set {
	if log.End > 0 {
		return 0
	}
	return x[at] & id.SetOf(leader)
}

// diskOfLastKnownLeader returns the step that emptied the last known leader whose election is the given removal, or nil.
func (q *inquiry) diskOfLastKnownLeader(removal *entry) *step {
	if removal == nil {
		return nil
	}
	return last(q.steps(), removal.moment, func(s *step) bool {
		f := q.faultOn(s, removal.cluster, removal.moment)
		for n := range id.Node(id.MaxBrokers) {
			if f != nil && f.Kind == faults.EmptyDisk && removal.emptyLeader.Has(n) && f.Target.Node == q.names.Node(n) {
				return true
			}
		}
		return false
	})
}
