package checkers

import (
	"slices"

	"mirrorsim/checkers/internal/codes"
	"mirrorsim/checkers/ledger"
	"mirrorsim/model/event"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// exactCut: from the entry into PREPARING to the first fetch answered without divergence, the destination leader's log
// shrinks to the longest common prefix with the source. What the leaders cut is compared with the source's log when they
// cut it, and again when the fetch has been answered: a data batch that the source had and has is common, because no
// record is written twice. Control batches say nothing, since the resets of two clusters at one offset are equal bytes.
//
// That nothing which differs has stayed is judged when the answer is applied, provided that the source's log has not been
// cut since it gave it. Then the destination's log must not begin above records that the source has either, unless a log start
// has passed them in a log that held them: they would never be copied. Control batches there are of nothing that the log holds,
// so that one which begins just above them is right. A cut may begin where compaction had left a gap, and what is common above that is
// copied again; where it keeps a gap that the cleaner had made for what was cut, the source must not have what is missing there.
//
// Excused is only an answer -1 from a cluster that holds no position of this partition from a mirror whose source was the asker, and
// what the leader that was told so cuts by it. Any other -1 violates, unless what is stored reads as -1 itself; a lookup that fails
// excuses nothing. Where DeleteMirror has left only an older position, copying again is outside the fault model.
type exactCut struct{ perCluster[alignment] }

// alignment is one entry into PREPARING and what has been cut since.
type alignment struct {
	active    bool
	run       int32       // stored or entered last
	excused   bool        // the source answered -1 last, and rightly: everything is copied anew
	asker     id.Node     // the broker that it answered so
	own       bool        // the destination goes by a position of its own, whatever the source answers (D22)
	cut       []commonCut // oldest first; none that such an answer excuses, or a gap that compaction has left
	orphans   []orphan    // what a cleaner, here or where it was copied from, has removed for what was cut
	forgotten bool        // the alignment of this run had ended, and the coordinator has lost that
}

// commonCut is a batch that was cut although the source had it.
type commonCut struct {
	batch      *record.Batch
	node       id.Node
	to         int64
	index      uint64
	byPosition bool // to the last mirrored position, and not where the source's answer diverges
}

// Properties are those that this checker judges.
func (*exactCut) Properties() []ID { return []ID{ExactCut} }

// Kinds are the events that it looks at.
func (*exactCut) Kinds() []event.Kind {
	return []event.Kind{transition, event.StateEntered, event.PositionRecalled, event.LookupReturned, event.Truncated, event.MirrorFetched,
		event.TopicRemoved}
}

// Finish has nothing left to judge.
func (*exactCut) Finish(*Ledger, *Reporter) {}

// Clone copies the alignments under way.
func (c *exactCut) Clone() Checker {
	d := &exactCut{c.clone()}
	for i := range d.rows {
		d.rows[i].cut, d.rows[i].orphans = slices.Clone(d.rows[i].cut), slices.Clone(d.rows[i].orphans)
	}
	return d
}

// AppendState appends the alignments under way.
func (c *exactCut) AppendState(dst []byte) []byte {
	for i := range c.rows {
		x := &c.rows[i]
		dst = ledger.Words(dst, uint64(x.run)<<4|uint64(id.Bit(x.active)|id.Bit(x.excused)<<1|id.Bit(x.own)<<2|id.Bit(x.forgotten)<<3), uint64(x.asker))
		for _, g := range x.cut {
			dst = ledger.Words(dst, uint64(g.batch.Base), uint64(g.batch.CRC), id.Bit64(g.byPosition))
		}
		for _, g := range x.orphans {
			dst = ledger.Words(dst, uint64(g.offset), uint64(g.batch.CRC))
		}
		dst = ledger.Words(dst, uint64(len(x.cut)), uint64(len(x.orphans)))
	}
	return dst
}

// Observe judges e.
func (c *exactCut) Observe(l *Ledger, e *event.Event, r *Reporter) {
	pt, cl, ok := c.place(l, e)
	if !ok {
		return
	}
	cp := pt.In[cl]
	x := c.at(l, pt, cl)
	switch e.Kind {
	case transition:
		if record.State(e.To) == record.Preparing {
			forgotten := x.forgotten || !x.active && cp.Began != e.Index && record.State(e.From) != record.Mirroring
			x.begin(e)
			x.forgotten = forgotten
		}
		return
	case event.StateEntered:
		if record.State(e.To) == record.Preparing && cp.Current(e.Node, pt.Replicas[e.Node]) {
			x.begin(e)
		}
		return
	}
	if !x.active || cp.Leader != e.Node {
		return
	}
	switch e.Kind {
	case event.PositionRecalled:
		x.own = e.Cause == 1
	case event.LookupReturned:
		x.lookedUp(l, pt, cl, e, r)
	case event.Truncated:
		x.noteCut(l, pt, cl, e)
	case event.MirrorFetched:
		if l.ProvesAligned(pt, cl, e) {
			x.end(l, pt, cl, e, r)
		}
	}
}

// begin takes note that PREPARING is stored or entered, of which either may come first (D17). When it is stored again the
// alignment goes on, in a run with another number.
func (x *alignment) begin(e *event.Event) {
	if again := e.From == e.To || x.run == int32(e.Offset); !x.active || !again {
		*x = alignment{active: true}
	}
	x.run = int32(e.Offset)
}

// lookedUp judges an answer -1.
func (x *alignment) lookedUp(l *Ledger, pt *ledger.Part, c id.Cluster, e *event.Event, r *Reporter) {
	source := l.SourceCluster(c, e.Mirror)
	x.excused = false
	if e.To != codes.OK || source == ledger.NoCluster || !l.Topology.PositionEpoch && !l.Topology.PositionOffset {
		return
	}
	r.Exercised(ExactCut)
	if e.Cause == 1 {
		return
	}
	from := pt.In[source]
	for i := range from.Mirrors {
		if m := &from.Mirrors[i]; !m.Position.Nothing() && l.SourceCluster(source, m.Mirror) == c {
			has := "last mirrored epoch " + ledger.Num(int64(m.Position.Epoch)) + ", offset " + ledger.Num(m.Position.Offset)
			why := l.Where(pt, source) + " stores " + has + " for mirror " + l.Topology.Names.Mirror(m.Mirror)
			r.derived(l, pt).Violated(ExactCut, ledger.Complaint(l.Replica(pt, e.Node)+" was told by "+l.Name(e.Peer)+
				" that there is no last mirrored epoch (-1), but "+
				why, why, l.Name(e.Peer)+" returned -1", 0, e))
			return
		}
	}
	x.excused, x.asker = !x.own && !hasPosition(from, l, source, c), e.Node
}

// hasPosition tells whether the cluster source has stored a position from a mirror of cluster c, be it that nothing is there.
func hasPosition(cp *ledger.ClusterPart, l *Ledger, source, c id.Cluster) bool {
	for i := range cp.Mirrors {
		if m := &cp.Mirrors[i]; m.Position.Known && l.SourceCluster(source, m.Mirror) == c {
			return true
		}
	}
	return false
}

// noteCut keeps what the leader has cut and the source has. What lies below the log start of a broker of the source, at which
// the log is started anew, is not the source's: it was deleted there, be it that another leader is elected before it hears of
// that, and has it still.
func (x *alignment) noteCut(l *Ledger, pt *ledger.Part, c id.Cluster, e *event.Event) {
	source, byPosition := l.AligningTo(pt.In[c], c), event.TruncateCause(e.Cause) == event.AlignedToLME
	if source == ledger.NoCluster || !pt.In[c].Current(e.Node, pt.Replicas[e.Node]) || byPosition && x.excused && x.asker == e.Node {
		return
	}
	for _, g := range orphans(l, pt.Replicas[e.Node]) {
		g.node, g.to, g.index = e.Node, e.Offset, e.Index
		x.orphans = append(x.orphans, g)
	}
	o, deleted := l.StandingLog(pt, source), int64(0)
	if l.ThinnedFor(o) {
		return
	}
	for n, s := range pt.Replicas {
		if s != nil && event.TruncateCause(e.Cause) == event.RestartedAt && s.Start == e.Offset && l.Cluster(id.Node(n)) == source {
			deleted = e.Offset
		}
	}
	for i := range l.Cut {
		if b := l.Cut[i].Batch; b.Last < e.Offset && l.WasTrimmed(pt, b) {
			continue // the broker that deleted it may have copied it again since it answered
		}
		if b := l.Cut[i].Batch; b.IsData() && b.Last >= deleted && l.Topology.MirroredAt(o, b) != nil {
			x.cut = append(x.cut, commonCut{b, e.Node, e.Offset, e.Index, byPosition})
		}
	}
}

// end judges the alignment when the source has answered without divergence.
func (x *alignment) end(l *Ledger, pt *ledger.Part, c id.Cluster, e *event.Event, r *Reporter) {
	r.Exercised(ExactCut)
	cut, orphans := x.cut, x.orphans
	*x = alignment{}
	s, o := pt.Replicas[e.Node], pt.Replicas[e.Peer]
	if s == nil || o == nil {
		return
	}
	if p := &pt.In[c].Probe; p.Source == e.Peer && p.Offset == e.Offset && p.Cuts == o.Cuts && s.End == e.Offset {
		if from := max(s.Start, o.Start); from < e.Offset && !o.Equal(s, from, e.Offset, true) {
			words, facts, events := l.Difference(pt, e.Peer, e.Node, from, e.Offset)
			r.Violated(ExactCut, Violation{Sentence: "after alignment, " + l.Replica(pt, e.Node) + " still has records that its source " +
				l.Replica(pt, e.Peer) + " does not have: " + words, Facts: facts, Events: events})
			return
		}
		if over := l.RecordsPassedOver(pt, s, o); len(over) > 0 {
			words, facts := l.BeginsAbove(pt, e.Node, e.Peer, over)
			r.derived(l, pt).Violated(ExactCut,
				ledger.Complaint("the log start offset is too high after alignment: "+words, facts[0], facts[1], 0, e))
			return
		}
	}
	for _, g := range orphans {
		x, y := s.At(g.batch.Base), o.At(g.batch.Base)
		if x == nil || x.HoldsAt(g.offset) || y == nil || !y.HoldsAt(g.offset) || !l.Topology.Mirrors(x.Batch, y.Batch) {
			continue
		}
		what := "broker " + l.Name(g.node) + " truncated " + l.Where(pt, l.Cluster(g.node)) + " to offset " + ledger.Num(g.to) +
			" during alignment and kept a gap at offset " + ledger.Num(g.offset) +
			", where compaction had removed " + ledger.Contents(g.batch) + " in favour of a record that is now truncated"
		has := l.Replica(pt, e.Peer) + " still has that batch"
		r.derived(l, pt).Violated(ExactCut, ledger.Complaint(what+"; the source "+has, what, has, g.index, e))
		return
	}
	for _, g := range cut {
		if l.Topology.MirroredAt(s, g.batch) != nil || l.Topology.MirroredAt(o, g.batch) == nil || o.Cleaned(g.batch) {
			continue
		}
		what := "broker " + l.Name(g.node) + " truncated " + l.Where(pt, l.Cluster(g.node)) + " to offset " + ledger.Num(g.to) +
			" during alignment and lost " + ledger.Contents(g.batch)
		has := l.Replica(pt, e.Peer) + " still has that batch"
		r.derived(l, pt).Violated(ExactCut, ledger.Complaint(what+", although the source "+has, what, has, g.index, e))
		if g.byPosition && g.batch.Base < max(pt.In[c].ForgottenEnd, pt.In[l.Cluster(e.Peer)].ForgottenEnd) {
			r.Excused(ExactCut, "the operator deleted the mirror whose last mirrored epoch covered the batch")
		}
		return
	}
}
