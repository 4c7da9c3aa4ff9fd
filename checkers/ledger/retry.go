package ledger

import (
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// retry is how a FAILED partition is tried again: each time the state that it failed from is stored anew, and where the cause is still
// there, FAILED follows with the same reason (section 3 of the design). The times are of the states' storing.
type retry struct {
	Reason   record.Reason // of the failure that is tried again; NoReason: of none
	UnderWay bool          // the state that it failed from is stored, and FAILED is not yet
	Since    id.Duration   // when that state, or FAILED, was stored
	longest  id.Duration   // that a retry which failed again has taken; 0 before one has

	// undisturbed counts the retries in a row that have failed although no fault, leader or ISR had changed since before they began. The
	// count starts again with a retry that truncates the log, because the next one has less to do.
	undisturbed int
}

// fold applies a state that was stored at the time now. A new leader that stores the same state again continues the retry. calm is
// when a fault, a leader or an ISR last changed.
func (r *retry) fold(stored typed.StateStored, now, calm id.Duration) {
	from, to := stored.Before, stored.State
	switch {
	case to == record.Failed && stored.Reason != r.Reason:
		*r = retry{Reason: stored.Reason, Since: now}
	case to == record.Failed && r.UnderWay:
		r.longest = max(r.longest, now-r.Since)
		if r.undisturbed++; r.Since <= calm {
			r.undisturbed = 0
		}
		r.UnderWay, r.Since = false, now
	case from == record.Failed && (to == record.Preparing || to == record.Mirroring):
		r.undisturbed = r.FailedSince(calm)
		r.UnderWay, r.Since = true, now
	case from != to:
		*r = retry{}
	}
}

// FailedSince returns how many retries in a row have failed since calm, the time of the last change of a fault, a leader or an ISR.
func (r *retry) FailedSince(calm id.Duration) int {
	if r.Since <= calm {
		return 0
	}
	return r.undisturbed
}

// foldRecoveryCalled notes a RecoverMirrorTopics request on each partition of its topic. index is that of the event.
func (ms *Mirrors) foldRecoveryCalled(call typed.AdminCalled, index uint64) {
	if !call.Request.IsAction(wire.RecoverMirrorTopics) {
		return
	}
	for _, pt := range ms.ledger.Parts {
		if pt.ID.Topic == call.Topic {
			pt.In[call.Cluster].recoveryCalled(call.Op, index)
		}
	}
}

// foldRecoveryReturned notes that the latest RecoverMirrorTopics request for a topic has succeeded, if result says so.
func (ms *Mirrors) foldRecoveryReturned(result typed.AdminReturned) {
	if result.Code != wire.OK {
		return
	}
	for _, pt := range ms.ledger.Parts {
		if pt.ID.Topic == result.Topic {
			pt.In[result.Cluster].recoverySucceeded(result.Op)
		}
	}
}

// recovery is a RecoverMirrorTopics request.
type recovery struct {
	op     uint32
	called uint64
}

// WhyFailed is why a partition of which a mirror wants records cannot have them: the reason of FAILED, or of the failure that is being
// tried again, where what the history shows of the source lets no retry succeed; NoReason if it can have them. A run ends at some moment,
// and what is refused for good stands then in FAILED, or in a retry.
func (ms *Mirrors) WhyFailed(pt *Part, c id.Cluster) record.Reason {
	l := ms.ledger
	cp, topic := pt.In[c], l.Topic(pt)
	r, want := &cp.Retry, topic.Desired[c]
	switch source := l.Metadata.SourceCluster(c, topic.Mirror[c]); {
	case cp.State == record.Failed && r.UnderWay: // stored, and not committed yet
		return r.Reason
	case cp.State == record.Failed:
		return cp.Failure.Reason
	case want != record.WantMirroring && want != record.WantPaused || source == NoCluster:
		return record.NoReason
	case l.Now-r.Since >= 2*r.longest: // the first one may go on, and one that takes much longer hangs
		return record.NoReason
	case r.Reason == record.ReverseActive && ms.IsLoop(pt, c),
		r.Reason == record.PartitionMissing && !pt.In[source].Registered,
		r.Reason == record.CorruptBatch && l.Logs.HasCorruptBatch(pt, source):
		return r.Reason
	}
	return record.NoReason
}

// HasFailed tells whether the partition is FAILED, or refused in a retry.
func (ms *Mirrors) HasFailed(pt *Part, c id.Cluster) bool {
	return pt.In[c].State == record.Failed || ms.WhyFailed(pt, c) != record.NoReason
}

// IsLoop tells whether the mirrors that bring the partition to cluster c come from c again, or go round without it: such a chain has
// no end at which the records are made, and a start that would follow it is refused (D20).
func (ms *Mirrors) IsLoop(pt *Part, c id.Cluster) bool {
	at := ms.Upstream(pt, c)
	for range ms.ledger.Clusters {
		if at == NoCluster || at == c {
			break
		}
		at = ms.Upstream(pt, at)
	}
	return at != NoCluster
}

// Upstream is the cluster of which cluster c mirrors the partition, as it answers a lookup (D20): a mirror that is not to be stopped is
// active, whatever is stored of it, and another one until STOPPED is stored. It is NoCluster if c mirrors it of none.
func (ms *Mirrors) Upstream(pt *Part, c id.Cluster) id.Cluster {
	topic, state := ms.ledger.Topic(pt), pt.In[c].State
	want := topic.Desired[c]
	if want == record.WantNone || want == record.WantStopped && (state == record.Stopped || state == record.Unknown) {
		return NoCluster
	}
	return ms.ledger.Metadata.SourceCluster(c, topic.Mirror[c])
}
