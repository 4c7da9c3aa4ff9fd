package result

import "mirrorsim/model/id"

// SyncInterval is the time between two metadata syncs of a mirror. All advice to wait for a sync derives from it.
type SyncInterval id.Duration

const (
	// syncMargin is the time that an advised wait adds to the interval. It allows for a member's session to expire before the sync.
	syncMargin = id.Minute
	// syncDuration is ample for the requests of one sync, if no fault delays them.
	syncDuration = 5 * id.Second
)

// advisedWait returns a time that is safe to wait for a sync.
func (i SyncInterval) advisedWait() id.Duration { return id.Duration(i) + syncMargin }

// fitsIn reports whether a period of that length has room for a whole sync, whenever its timer fires.
func (i SyncInterval) fitsIn(period id.Duration) bool { return period >= id.Duration(i)+syncDuration }

// WaitStep returns the step that waits for a sync, quoted for a sentence.
func (i SyncInterval) WaitStep() string { return "`wait " + i.advisedWait().String() + "`" }

// WaitInWords returns the time of that step.
func (i SyncInterval) WaitInWords() string {
	if i.advisedWait() == 2*id.Minute {
		return "two minutes"
	}
	return i.advisedWait().String()
}

// frequency says how often a sync runs.
func (i SyncInterval) frequency() string {
	if id.Duration(i) == id.Minute {
		return "once a minute"
	}
	return "every " + id.Duration(i).String()
}
