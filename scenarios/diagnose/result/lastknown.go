package result

import (
	"mirrorsim/faults"
	"mirrorsim/model/id"
)

// diskOfLastKnownLeader returns the step that emptied the last known leader whose election is the given removal, or nil.
func (q *inquiry) diskOfLastKnownLeader(removal *entry) *step {
	if removal == nil {
		return nil
	}
	return q.steps.Last(removal.Moment, func(s *step) bool {
		f := q.faults.FaultOn(s, removal.Cluster, removal.Moment)
		for n := range id.Node(id.MaxBrokers) {
			if f != nil && f.Kind == faults.EmptyDisk && removal.EmptyLeader.Has(n) && f.Target.Node == q.names.Node(n) {
				return true
			}
		}
		return false
	})
}
