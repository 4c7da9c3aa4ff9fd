package liveness

import (
	"mirrorsim/checkers/ledger"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// owedRetry says why the liveness phase requires t's partition to get over a failure with this reason. It returns "" if the partition
// may stay FAILED.
func (v Judge) owedRetry(t Task, reason record.Reason) string {
	l := v.ledger
	cp, source := t.Cp, l.Mirrors.Upstream(t.Pt, t.Cluster)
	if source == ledger.NoCluster || v.lost(source) {
		return ""
	}
	passed := reason == record.SourceUnreachable || reason == record.StorageError || reason == record.PartitionMissing ||
		reason == record.ReverseActive && !l.Mirrors.IsLoop(t.Pt, t.Cluster) ||
		reason == record.CorruptBatch && !l.Logs.HasCorruptBatch(t.Pt, source)
	switch {
	case cp.WasRecovered():
		return "RecoverMirrorTopics succeeded afterwards"
	case passed && t.Pt.In[source].Registered && cp.Failure.InARow() <= l.Topology.PromptRetries:
		return "that is no longer true"
	}
	return ""
}

// chainRetryStart returns the latest optionalRetryStart of t's partition and of the mirrors above it, whose retries give it new work.
func (v Judge) chainRetryStart(t Task) (start id.Duration) {
	l, at := v.ledger, t.Cluster
	for hops := 0; hops < l.Clusters && at != ledger.NoCluster; hops++ {
		start = max(start, v.optionalRetryStart(Task{Pt: t.Pt, Cp: t.Pt.In[at], Cluster: at}))
		at = l.Mirrors.Upstream(t.Pt, at)
	}
	return start
}

// optionalRetryStart returns when t's partition began its latest retry, if it was allowed to stay FAILED until then. That is so if the
// cause remains, or if it had failed too often to be retried promptly. Otherwise it returns 0.
func (v Judge) optionalRetryStart(t Task) id.Duration {
	l := v.ledger
	r, left := &t.Cp.Retry, t.Cp.Failure.Left
	switch {
	case l.Topic(t.Pt).Desired[t.Cluster] == record.WantStopped:
		return 0
	case r.UnderWay && v.owedRetry(t, r.Reason) == "":
		return r.Since
	case t.Cp.State != record.Failed && left.After > l.Topology.PromptRetries:
		return left.At
	}
	return 0
}
