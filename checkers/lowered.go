package checkers

import (
	"slices"

	"mirrorsim/checkers/internal/committed"
	"mirrorsim/checkers/ledger"
	"mirrorsim/model/event"
	"mirrorsim/model/record"
)

// loweredOffsets checks, for group-offset, that no offset committed before a mirror's truncation still points into the truncated
// range when the mirror puts other records there. Its group would skip them. It applies to protocols that promise to lower offsets.
type loweredOffsets struct {
	plain
	perCluster[uncheckedCut]
}

// uncheckedCut stands for a partition's truncations since it last took new records. It is zero if there were none.
type uncheckedCut struct {
	index uint64 // the latest event
	end   int64  // the highest log end offset before any of them
	start int64  // the log start offset, while the log has stepped back below it
}

func (*loweredOffsets) Properties() []ID { return []ID{GroupOffset} }

func (*loweredOffsets) Kinds() []event.Kind { return []event.Kind{event.Truncated, event.Appended} }

func (c *loweredOffsets) Clone() Checker { return &loweredOffsets{perCluster: c.clone()} }

func (c *loweredOffsets) AppendState(dst []byte) []byte {
	for i, cut := range c.rows {
		if cut.index > 0 {
			dst = ledger.Words(dst, uint64(i), uint64(cut.end), uint64(cut.start))
		}
	}
	return dst
}

func (c *loweredOffsets) Observe(l *Ledger, e *event.Event, r *Reporter) {
	pt, cl := l.Part(e.Partition), l.Cluster(e.Node)
	if cp := pt.In[cl]; !l.Topology.LowersOffsets || cp.Incarnation() > 0 || !cp.Current(e.Node, pt.Replicas[e.Node]) {
		return
	}
	switch cut := c.at(l, pt, cl); {
	case e.Kind == event.Truncated && event.TruncateCause(e.Cause) == event.RestartedAt && len(l.Cut) == 0:
		cut.start = max(e.Offset, e.End) // an empty log steps back to the base of the batch that it starts in
	case e.Kind == event.Truncated && e.Offset < e.End:
		*cut = uncheckedCut{index: e.Index, end: max(cut.end, e.End)}
	case e.Kind == event.Appended && cut.index > 0 && e.Batch.IsData() && !l.WasTrimmed(pt, e.Batch):
		if pt.In[cl].History.Has(e.Batch, func(x committed.Batch) bool { return x.Committed > 0 }) {
			return // the same records again
		}
		for _, offsets := range l.Parts {
			if l.Topics[offsets.Topic].Offsets && event.Origin(e.Cause) == event.FromMirror {
				checkLowered(l, &offsets.In[cl].History, *cut, e, r)
			}
		}
		*cut = uncheckedCut{}
	}
}

// checkLowered looks at the newest offset of each group in one partition of __consumer_offsets.
func checkLowered(l *Ledger, h *committed.History, cut uncheckedCut, e *event.Event, r *Reporter) {
	var seen []record.Group
	ofPartition := func(g record.GroupRecord) bool { return g.Kind == record.OffsetCommit && g.Partition == e.Partition }
	for _, b := range slices.Backward(h.Batches) {
		for _, g := range b.Groups {
			if !b.Held || b.Committed == 0 || !ofPartition(g) || slices.Contains(seen, g.Group) {
				continue
			}
			seen = append(seen, g.Group)
			old := b.Committed < cut.index || g.Origin == record.CommitLower
			if old && max(e.Batch.Base, cut.start) < g.Offset && g.Offset <= cut.end {
				did := l.Replica(l.Part(e.Partition), e.Node) + " mirrored " + ledger.Spell(e.Batch) + " after a truncation"
				stale := "group " + l.Name(g.Group.Client) + " still has offset " + ledger.Num(g.Offset) + " from before it"
				r.derived(l, l.Part(e.Partition)).Violated(GroupOffset, ledger.Complaint(did+", but "+stale, stale, did, cut.index, e))
			}
		}
	}
}
