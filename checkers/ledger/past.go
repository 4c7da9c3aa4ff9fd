package ledger

import (
	"slices"

	"mirrorsim/model/event"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// pastBatch is a batch that stood below a high watermark of its cluster and is in that log no more: it was cut, lost with
// the power, or trimmed. A mirror may have it still. It is kept until it is below every log start.
type pastBatch struct {
	batch  *record.Batch
	before int64 // where the batch before it ended, compacted ones apart; -1 if that is not known
	// trimmed: the log start of a log that held it has passed it.
	trimmed bool
}

// keep takes what a cut has removed from s, as far as that had been below its high watermark, shown, at some time.
func (cp *ClusterPart) keep(gone []Entry, shown int64, s *Shadow) {
	before := int64(-1)
	if n := len(s.Log); n > 0 {
		before = s.Log[n-1].Batch.Last + 1
	}
	for i := range gone {
		b := gone[i].Batch
		if b.Last >= shown {
			return
		}
		cp.keepBatch(b, before, false)
		if gone[i].Now != nil {
			before = b.Last + 1
		}
	}
}

// keepTrimmed takes what a rise of the log start has removed. All of it was below the high watermark.
func (cp *ClusterPart) keepTrimmed(gone []Entry) {
	before := int64(-1)
	for i := range gone {
		cp.keepBatch(gone[i].Batch, before, true)
		if gone[i].Now != nil {
			before = gone[i].Batch.Last + 1
		}
	}
}

// keepBatch keeps b once, in the order of offsets.
func (cp *ClusterPart) keepBatch(b *record.Batch, before int64, trimmed bool) {
	i := cp.pastFrom(b.Base)
	at := i
	for ; i < len(cp.Past) && cp.Past[i].batch.Base == b.Base; i++ {
		if cp.Past[i].batch.Same(b) {
			cp.Past[i].trimmed, cp.Past[i].before = cp.Past[i].trimmed || trimmed, min(cp.Past[i].before, before)
			return
		}
	}
	cp.Past = slices.Insert(cp.Past, at, pastBatch{b, before, trimmed})
}

// pastFrom is the index of the first past batch that starts at or beyond offset.
func (cp *ClusterPart) pastFrom(offset int64) int {
	lo, hi := 0, len(cp.Past)
	for lo < hi {
		mid := (lo + hi) / 2
		if cp.Past[mid].batch.Base < offset {
			lo = mid + 1
		} else {
			hi = mid
		}
	}
	return lo
}

// forget drops what is below every log start, for nothing comes back from there: past batches, acknowledgements of what some log
// has lost to its log start, and what groups have read. What is listed as lost there is settled. An empty log counts only if it is
// a mirror's: a fetch response with batches that the source has deleted since may be on its way to it.
func (l *Ledger) forget(pt *Part) {
	low, held := int64(0), false
	for n, s := range pt.Replicas {
		if s != nil && (len(s.Log) > 0 || pt.In[l.Nodes[n].Cluster].Mirrored) && (!held || s.Start < low) {
			low, held = s.Start, true
		}
	}
	if !held {
		return
	}
	for _, list := range pt.Loss.lists() {
		list.Settle(low)
	}
	for i := range l.Groups {
		if g := &l.Groups[i]; g.slot == pt.Slot {
			g.Forget(low)
		}
	}
	for _, cp := range pt.In {
		n := 0
		for n < len(cp.Past) && cp.Past[n].batch.Last < low {
			n++
		}
		if n > 0 {
			cp.Past = slices.Delete(cp.Past, 0, n)
		}
		cp.dropAcked(low, func(a *Ack) bool { return a.Trimmed && a.Batch.Last < low })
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

// stoodOn tells whether cluster c has, or had below its high watermark, what b is a copy of. It is known while some log begins below that.
func (l *Ledger) stoodOn(pt *Part, c id.Cluster, b *record.Batch) bool {
	cp := pt.In[c]
	for i := cp.pastFrom(b.Base); i < len(cp.Past) && cp.Past[i].batch.Base == b.Base; i++ {
		if l.Topology.Mirrors(cp.Past[i].batch, b) {
			return true
		}
	}
	for n, s := range pt.Replicas {
		if s != nil && l.Nodes[n].Cluster == c && l.Topology.MirroredAt(s, b) != nil {
			return true
		}
	}
	return false
}

// Stood is the batch that b, as a mirror has it, is the copy of: it stood below the high watermark of cluster c at some time;
// nil if there is none. Where one such batch followed another that ended at or below after, bare tells that nothing stood
// between them.
func (l *Ledger) Stood(pt *Part, c id.Cluster, b *record.Batch, after int64) (found *record.Batch, bare bool) {
	for n, s := range pt.Replicas {
		if s == nil || l.Nodes[n].Cluster != c || b.Last >= s.shown {
			continue
		}
		i := s.Position(b.Base)
		if i == len(s.Log) || !l.Topology.Mirrors(s.Log[i].Batch, b) {
			continue
		}
		found = s.Log[i].Batch
		for i > 0 && s.Log[i-1].Now == nil {
			i-- // the source had compacted it
		}
		if i == 0 || s.Log[i-1].Batch.Last < after {
			return found, true
		}
	}
	past := pt.In[c].Past
	for i := pt.In[c].pastFrom(b.Base); i < len(past) && past[i].batch.Base == b.Base; i++ {
		if l.Topology.Mirrors(past[i].batch, b) {
			found, bare = past[i].batch, bare || past[i].before <= after
		}
	}
	return found, bare
}

// Trimmed tells whether offset is below the log start of every replica of cluster c, and nothing is remembered of it.
func (l *Ledger) Trimmed(pt *Part, c id.Cluster, offset int64) bool {
	for n, s := range pt.Replicas {
		if s != nil && l.Nodes[n].Cluster == c && s.Start <= offset {
			return false
		}
	}
	i, past := pt.In[c].pastFrom(offset), pt.In[c].Past
	return i == len(past) || past[i].batch.Base != offset
}

// StopKey tells the stops of a partition on a cluster apart: one that goes on after a failure, or with another leader, is
// the same.
type StopKey struct{ era, run int32 }

// StopKey identifies the partition's latest stop.
func (cp *ClusterPart) StopKey() StopKey { return StopKey{cp.Era, cp.Stop.Run} }

// Stored tells whether the ledger took the state of e as the entry's: a deposed coordinator's store is not heard of.
func (l *Ledger) Stored(cp *ClusterPart, e *event.Event) bool {
	x := l.Entry(cp, e.Mirror)
	return x.state == record.State(e.To) && x.Run == int32(e.Offset)
}

// UncleanSupport tells whether the partition's topic has mirror.support.unclean.leader.election on cluster c.
func (l *Ledger) UncleanSupport(pt *Part, c id.Cluster) bool {
	return l.Topics[pt.Topic].unclean>>c&1 != 0
}

// StateExcuse says how cluster c went beyond the fault budget so that its __mirror_state may have lost what was committed;
// "" if it did not.
func (l *Ledger) StateExcuse(c id.Cluster) string {
	return l.excuseOf(c, func(t *Topic) bool { return t.states })
}

// TransactionExcuse says it of its __transaction_state.
func (l *Ledger) TransactionExcuse(c id.Cluster) string {
	return l.excuseOf(c, func(t *Topic) bool { return t.Internal && !t.states && !t.Offsets })
}

func (l *Ledger) excuseOf(c id.Cluster, is func(*Topic) bool) string {
	for _, pt := range l.Parts {
		if is(l.Topics[pt.Topic]) && pt.In[c].Excuse != "" {
			return pt.In[c].Excuse + " in " + l.Where(pt, c)
		}
	}
	return ""
}
