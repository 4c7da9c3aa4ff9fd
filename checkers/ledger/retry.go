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
	reason   record.Reason // of the failure that is tried again; NoReason: of none
	underWay bool          // the state that it failed from is stored, and FAILED is not yet
	since    id.Duration   // when that state, or FAILED, was stored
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
	case to == record.Failed && stored.Reason != r.reason:
		*r = retry{reason: stored.Reason, since: now}
	case to == record.Failed && r.underWay:
		r.longest = max(r.longest, now-r.since)
		if r.undisturbed++; r.since <= calm {
			r.undisturbed = 0
		}
		r.underWay, r.since = false, now
	case from == record.Failed && (to == record.Preparing || to == record.Mirroring):
		r.undisturbed = r.failedSince(calm)
		r.underWay, r.since = true, now
	case from != to:
		*r = retry{}
	}
}

// failedSince returns how many retries in a row have failed since calm, the time of the last change of a fault, a leader or an ISR.
func (r *retry) failedSince(calm id.Duration) int {
	if r.since <= calm {
		return 0
	}
	return r.undisturbed
}

// owedRetry says why the liveness phase requires t's partition to get over a failure with this reason. It returns "" if the partition
// may stay FAILED.
func (v liveness) owedRetry(t Task, reason record.Reason) string {
	l := v.ledger
	cp, source := t.Cp, l.upstream(t.Pt, t.Cluster)
	if source == NoCluster || v.lost(source) {
		return ""
	}
	passed := reason == record.SourceUnreachable || reason == record.StorageError || reason == record.PartitionMissing ||
		reason == record.ReverseActive && !l.leadsBack(t.Pt, t.Cluster) || reason == record.CorruptBatch && !l.hasCorruptBatch(t.Pt, source)
	switch {
	case cp.recovered > cp.moved:
		return "RecoverMirrorTopics succeeded afterwards"
	case passed && t.Pt.In[source].Registered && cp.Failure.inARow() <= l.Topology.PromptRetries:
		return "that is no longer true"
	}
	return ""
}

// optionalRetryStart returns when t's partition began its latest retry, if it was allowed to stay FAILED until then. That is so if the
// cause remains, or if it had failed too often to be retried promptly. Otherwise it returns 0.
func (v liveness) optionalRetryStart(t Task) id.Duration {
	l := v.ledger
	r, left := &t.Cp.retry, t.Cp.Failure.left
	switch {
	case l.Topics[t.Pt.Topic].Desired[t.Cluster] == record.WantStopped:
		return 0
	case r.underWay && v.owedRetry(t, r.reason) == "":
		return r.since
	case t.Cp.State != record.Failed && left.after > l.Topology.PromptRetries:
		return left.at
	}
	return 0
}

// foldRecoveryCalled notes a RecoverMirrorTopics request on each partition of its topic. index is that of the event.
func (l *Ledger) foldRecoveryCalled(call typed.AdminCalled, index uint64) {
	if !call.Request.IsAction(wire.RecoverMirrorTopics) {
		return
	}
	for _, pt := range l.Parts {
		if pt.ID.Topic == call.Topic {
			pt.In[call.Cluster].recoveryCalled(call.Op, index)
		}
	}
}

// foldRecoveryReturned notes that the latest RecoverMirrorTopics request for a topic has succeeded, if result says so.
func (l *Ledger) foldRecoveryReturned(result typed.AdminReturned) {
	if result.Code != wire.OK {
		return
	}
	for _, pt := range l.Parts {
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

// refused is why a partition of which a mirror wants records cannot have them: the reason of FAILED, or of the failure that is being tried
// again, where what the history shows of the source lets no retry succeed; NoReason if it can have them. A run ends at some moment, and
// what is refused for good stands then in FAILED, or in a retry.
func (l *Ledger) refused(pt *Part, c id.Cluster) record.Reason {
	cp, topic := pt.In[c], l.Topics[pt.Topic]
	r, want := &cp.retry, topic.Desired[c]
	switch source := l.SourceCluster(c, topic.Mirror[c]); {
	case cp.State == record.Failed && r.underWay: // stored, and not committed yet
		return r.reason
	case cp.State == record.Failed:
		return cp.Failure.reason
	case want != record.WantMirroring && want != record.WantPaused || source == NoCluster:
		return record.NoReason
	case l.Now-r.since >= 2*r.longest: // the first one may go on, and one that takes much longer hangs
		return record.NoReason
	case r.reason == record.ReverseActive && l.leadsBack(pt, c),
		r.reason == record.PartitionMissing && !pt.In[source].Registered,
		r.reason == record.CorruptBatch && l.hasCorruptBatch(pt, source):
		return r.reason
	}
	return record.NoReason
}

// failed tells whether the partition is FAILED, or refused in a retry.
func (l *Ledger) failed(pt *Part, c id.Cluster) bool {
	return pt.In[c].State == record.Failed || l.refused(pt, c) != record.NoReason
}

// leadsBack tells whether the mirrors that bring the partition to cluster c come from c again, or go round without it: such a chain has
// no end at which the records are made, and a start that would follow it is refused (D20).
func (l *Ledger) leadsBack(pt *Part, c id.Cluster) bool {
	at := l.upstream(pt, c)
	for range l.Clusters {
		if at == NoCluster || at == c {
			break
		}
		at = l.upstream(pt, at)
	}
	return at != NoCluster
}

// upstream is the cluster of which cluster c mirrors the partition, as it answers a lookup (D20): a mirror that is not to be stopped is
// active, whatever is stored of it, and another one until STOPPED is stored. It is noCluster if c mirrors it of none.
func (l *Ledger) upstream(pt *Part, c id.Cluster) id.Cluster {
	topic, state := l.Topics[pt.Topic], pt.In[c].State
	want := topic.Desired[c]
	if want == record.WantNone || want == record.WantStopped && (state == record.Stopped || state == record.Unknown) {
		return NoCluster
	}
	return l.SourceCluster(c, topic.Mirror[c])
}
