package timeline

import "mirrorsim/model/id"

// SyncInterval is the time between two metadata syncs of a mirror.
type SyncInterval id.Duration

const (
	// SyncMargin is the time beyond the interval by which a sync may be late. It allows for a member's session to expire first.
	SyncMargin = id.Minute
	// SyncDuration is ample for the requests of one sync, if no fault delays them.
	SyncDuration = 5 * id.Second
)

// FitsIn reports whether a period of that length has room for a whole sync, whenever its timer fires.
func (i SyncInterval) FitsIn(period id.Duration) bool { return period >= id.Duration(i)+SyncDuration }
