package result

import (
	"mirrorsim/model/id"
	"mirrorsim/scenarios/diagnose/internal/lag"
	"mirrorsim/scenarios/diagnose/internal/timeline"
)

// takesNoWrites reports whether cluster c takes no write of the partition at m, not even with acks=1.
func (q *inquiry) takesNoWrites(c id.Cluster, m moment) bool {
	change := q.ofPart.Last(m, timeline.ServiceChanged.On(c))
	return change != nil && change.Accepts == lag.NoWrites
}
