package ledger

import (
	"slices"

	"mirrorsim/checkers/internal/facts/committed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// forget drops what is below every log start, for nothing comes back from there: past batches, acknowledgements of what some log
// has lost to its log start, and what groups have read. What is listed as lost there is settled. An empty log counts only if it is
// a mirror's: a fetch response with batches that the source has deleted since may be on its way to it.
func (hs *Histories) forget(pt *Part) {
	l := hs.ledger
	low, held := int64(0), false
	for n, s := range pt.Replicas {
		if s != nil && (len(s.Log) > 0 || pt.In[l.Metadata.Nodes[n].Cluster].Mirrored) && (!held || s.Start < low) {
			low, held = s.Start, true
		}
	}
	if !held {
		return
	}
	for _, list := range pt.Loss.lists() {
		list.Settle(low)
	}
	l.Records.bookkeeper(pt).forget(low)
	for g := range l.Groups.groupsOf(pt) {
		g.forget(low, &pt.book)
	}
	for _, cp := range pt.In {
		cp.History.Forget(low)
		cp.forgetWrites(low, &pt.Loss)
	}
}

// Mirrors tells whether a mirror may store b as c: they are the same but for what the protocol lets a mirror change.
func (t *Topology) Mirrors(b, c *record.Batch) bool {
	if b == c || !t.RewritesEpochs && !t.RewritesProducers && !b.Compacted() && !c.Compacted() {
		return b.Same(c)
	}
	if b.Compacted() || c.Compacted() {
		return (t.RewritesEpochs || b.LeaderEpoch == c.LeaderEpoch) && (b.Covers(c) || c.Covers(b))
	}
	return b.Base == c.Base && mixContent(b, t) == mixContent(c, t)
}

// MirroredAt is the batch of log s that b is a mirror's copy of, nil if there is none.
func (t *Topology) MirroredAt(s *Shadow, b *record.Batch) *record.Batch {
	if s == nil {
		return nil
	}
	if x := s.At(b.Base); x != nil && t.Mirrors(x.Batch, b) {
		return x.Batch
	}
	return nil
}

// Original returns the committed batch of cluster c that b is a mirror's copy of, or nil. bare reports whether the cluster had no
// records between offset after and that batch at some time.
func (hs *Histories) Original(pt *Part, c id.Cluster, b *record.Batch, after int64) (found *record.Batch, bare bool) {
	h := &pt.In[c].History
	for _, x := range h.At(b.Base) {
		if x.Committed > 0 && hs.ledger.Topology.Mirrors(x.Batch, b) {
			found, bare = x.Batch, bare || h.Follows(x, after)
		}
	}
	return found, bare
}

// IsForgotten tells whether offset is below the log start of every replica of cluster c, and nothing is remembered of it.
func (hs *Histories) IsForgotten(pt *Part, c id.Cluster, offset int64) bool {
	for n, s := range pt.Replicas {
		if s != nil && hs.ledger.Metadata.Nodes[n].Cluster == c && s.Start <= offset {
			return false
		}
	}
	return !slices.ContainsFunc(pt.In[c].History.At(offset), func(x committed.Batch) bool { return x.Committed > 0 })
}

// StopKey tells the stops of a partition on a cluster apart: one that goes on after a failure, or with another leader, is
// the same.
type StopKey struct{ era, run int32 }

// Append appends the key to a state fingerprint.
func (k StopKey) Append(dst []byte) []byte { return Words(dst, uint64(k.era), uint64(k.run)) }

// StopKey identifies the partition's latest stop.
func (cp *ClusterPart) StopKey() StopKey { return StopKey{cp.Era, cp.Stop.Run} }
