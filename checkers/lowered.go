package checkers

import (
	"slices"

	"mirrorsim/checkers/internal/committed"
	"mirrorsim/checkers/ledger"
	"mirrorsim/model/event"
	"mirrorsim/model/record"
)

// loweredOffsets checks, for group-offset, that no offset committed before a mirror's truncation is still above the log end when
// the mirror appends again. Its group would skip the new records. It applies to protocols that promise to lower offsets.
//
// The state is the event of each partition's last truncation, or 0 once that is checked.
type loweredOffsets struct {
	plain
	perCluster[uint64]
}

func (*loweredOffsets) Properties() []ID { return []ID{GroupOffset} }

func (*loweredOffsets) Kinds() []event.Kind { return []event.Kind{event.Truncated, event.Appended} }

func (c *loweredOffsets) Clone() Checker { return &loweredOffsets{perCluster: c.clone()} }

func (c *loweredOffsets) AppendState(dst []byte) []byte {
	for i, cut := range c.rows {
		if cut > 0 {
			dst = ledger.Words(dst, uint64(i))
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
	case e.Kind == event.Truncated && e.Offset < e.End:
		*cut = e.Index
	case e.Kind == event.Appended && *cut > 0:
		for _, offsets := range l.Parts {
			if l.Topics[offsets.Topic].Offsets && event.Origin(e.Cause) == event.FromMirror {
				checkLowered(l, &offsets.In[cl].History, *cut, e, r)
			}
		}
		*cut = 0
	}
}

// checkLowered looks at the newest offset of each group in one partition of __consumer_offsets.
func checkLowered(l *Ledger, h *committed.History, cut uint64, e *event.Event, r *Reporter) {
	var seen []record.Group
	ofPartition := func(g record.GroupRecord) bool { return g.Partition == e.Partition }
	for _, b := range slices.Backward(h.Batches) {
		for _, g := range b.Groups {
			if !b.Held || b.Committed == 0 || !ofPartition(g) || slices.Contains(seen, g.Group) {
				continue
			}
			if seen = append(seen, g.Group); b.Committed < cut && g.Offset > e.Batch.Last {
				did := l.Replica(l.Part(e.Partition), e.Node) + " mirrored " + ledger.Spell(e.Batch) + " after a truncation"
				stale := "group " + l.Name(g.Group.Client) + " still has offset " + ledger.Num(g.Offset) + " from before it"
				fault := h.Fault(b.Committed, func(x *record.Batch) bool { return slices.ContainsFunc(x.Groups, ofPartition) })
				r.violatedUnless(fault, GroupOffset, ledger.Complaint(did+", but "+stale, stale, did, cut, e))
			}
		}
	}
}
