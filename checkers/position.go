package checkers

import (
	"slices"

	"mirrorsim/checkers/internal/codes"
	"mirrorsim/checkers/internal/committed"
	"mirrorsim/checkers/ledger"
	"mirrorsim/model/event"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// positionDurable: when STOPPED is visible the last mirrored position is stored and is the boundary, which is where the
// successor's log ended after any truncation by the stop and before its first own batch; and it does not change until the
// next stop, or until the mirror is deleted.
//
// The boundary is read off the log in charge: it is where the first batch stands that a leader appended for this stop. The
// epoch that is right is that of the newest batch below it, the offset is the boundary. Where no batch is below it nothing
// may be stored, or what reads as -1. A stop that comes before the source has agreed to the log records either nothing, so
// that the position of the run before it stays, or how far the logs are in common.
//
// STOPPED is visible once it is committed, or was read from a coordinator that has replayed it. That the position stays is
// judged at each commit, and whenever a new coordinator has replayed that partition of __mirror_state. With marker=none
// nothing may be stored.
type positionDurable struct {
	own     perCluster[ownBatch]
	entries []storedPosition // by entry number
}

// ownBatch is the first batches that were appended for a stop, of each leader whose log held none of those before. Which one
// of them counts shows when STOPPED is visible: the log in charge holds one. Never changed in place.
type ownBatch struct {
	stop  ledger.StopKey
	first []*record.Batch
}

// in is the one that stands in log s, nil if none does.
func (x *ownBatch) in(s *Shadow) *record.Batch {
	var found *record.Batch
	for _, b := range x.first {
		if s.Holds(b) && (found == nil || b.Base < found.Base) {
			found = b
		}
	}
	return found
}

// storedPosition is what a visible STOPPED has made of an entry's position.
type storedPosition struct {
	sealed bool
	at     ledger.MirrorPosition
	index  uint64       // of the event that made STOPPED visible
	home   id.Partition // of __mirror_state; where the position was stored last
}

// Properties are those that this checker judges.
func (*positionDurable) Properties() []ID { return []ID{PositionDurable} }

// Kinds are the events that it looks at.
func (*positionDurable) Kinds() []event.Kind {
	return []event.Kind{event.Appended, transition, event.StateCommitted, event.StateReadReturned,
		event.PositionStored, event.PositionCommitted, event.EntryRemoved, event.CoordinatorLoaded,
		event.TopicRemoved, event.MirrorRemoved}
}

// Finish has nothing left to judge.
func (*positionDurable) Finish(*Ledger, *Reporter) {}

// Clone copies what was stored.
func (c *positionDurable) Clone() Checker {
	return &positionDurable{own: c.own.clone(), entries: slices.Clone(c.entries)}
}

// AppendState appends what must not change.
func (c *positionDurable) AppendState(dst []byte) []byte {
	for i := range c.own.rows {
		list := c.own.rows[i].first
		for _, b := range list {
			dst = ledger.Words(dst, uint64(b.Base), uint64(b.CRC))
		}
		dst = append(dst, byte(len(list)))
	}
	for i := range c.entries {
		x := &c.entries[i]
		dst = ledger.Words(x.at.Append(dst), uint64(x.home.Word())<<1|id.Bit64(x.sealed))
	}
	return dst
}

// Observe judges e.
func (c *positionDurable) Observe(l *Ledger, e *event.Event, r *Reporter) {
	for _, number := range deletedEntries(l, e) {
		c.entry(number).sealed = false // a coordinator may load the tombstone before any has reported it
	}
	if e.Kind == event.MirrorRemoved || e.Kind == event.Appended && event.Origin(e.Cause) != event.FromStop {
		return
	}
	pt, cl, ok := c.own.place(l, e)
	if !ok {
		return
	}
	cp := pt.In[cl]
	switch e.Kind {
	case event.Appended:
		c.appended(l, pt, cl, e)
		return
	case event.CoordinatorLoaded:
		if !cp.Deposed(e.Node) {
			c.loaded(l, pt, cl, e, r)
		}
		return
	}
	m := l.Entry(cp, e.Mirror)
	x := c.entry(m.Number)
	if l.ToldLate(cl, e) {
		return
	}
	switch e.Kind {
	case transition:
		if record.State(e.To) == record.Stopping && e.From != e.To {
			x.sealed = false
		}
	case event.StateCommitted, event.StateReadReturned:
		visible := e.Kind == event.StateCommitted || e.Cause == codes.OK
		if record.State(e.To) == record.Stopped && visible && !x.sealed && l.Stored(cp, e) {
			c.seal(l, pt, cl, m, e, r)
		}
	case event.PositionStored:
		if home := l.Nodes[e.Node].States; home != nil {
			x.home = *home
		}
	case event.PositionCommitted:
		if x.sealed {
			x.changed(l, pt, cl, m.Position, e, r)
		}
	case event.EntryRemoved:
		x.sealed = false
	}
}

func (c *positionDurable) entry(number int) *storedPosition {
	for len(c.entries) <= number {
		c.entries = append(c.entries, storedPosition{})
	}
	return &c.entries[number]
}

// appended keeps the first batch that a leader has appended for the stop, if its log holds none yet. A leader that has been
// deposed and does not know may append one as well: it counts if that leader, with its log, is elected again.
func (c *positionDurable) appended(l *Ledger, pt *ledger.Part, cl id.Cluster, e *event.Event) {
	s := pt.Replicas[e.Node]
	if s == nil || e.LeaderEpoch < pt.In[cl].EraFloor {
		return
	}
	if x := c.ownBatch(l, pt, cl); x.in(s) == nil {
		x.first = append(x.first[:len(x.first):len(x.first)], e.Batch)
	}
}

// ownBatch is that of the present stop.
func (c *positionDurable) ownBatch(l *Ledger, pt *ledger.Part, cl id.Cluster) *ownBatch {
	x := c.own.at(l, pt, cl)
	if stop := pt.In[cl].StopKey(); x.stop != stop {
		*x = ownBatch{stop: stop}
	}
	return x
}

// seal judges the position at the moment at which STOPPED became visible.
func (c *positionDurable) seal(l *Ledger, pt *ledger.Part, cl id.Cluster, m *ledger.MirrorEntry, e *event.Event, r *Reporter) {
	cp, x := pt.In[cl], c.entry(m.Number)
	x.sealed, x.at, x.index = true, m.Position, e.Index
	s := l.StandingLog(pt, cl)
	if s == nil || !cp.Stop.Active || cp.Stop.Mirror != m.Mirror || cp.Stop.Run != m.Run {
		return
	}
	if !cp.Aligned && l.Topics[pt.Topic].Desired[cl] == record.WantNone && l.SourceCluster(cl, m.Mirror) == ledger.NoCluster {
		return // a late read of a deleted mirror, whose source is no longer known
	}
	if own := c.ownBatch(l, pt, cl); own.in(s) == nil && slices.ContainsFunc(own.first, func(b *record.Batch) bool { return b.Last < s.Start }) {
		return // the partition is writable already, and the records at the boundary are deleted
	}
	r.Exercised(PositionDurable)
	boundary := s.End
	if first := c.ownBatch(l, pt, cl).in(s); first != nil {
		boundary = first.Base
	}
	end, where := boundary, "the failover offset is "+ledger.Num(boundary)
	if !cp.Aligned {
		boundary = agreed(l, pt, cl, s, boundary)
		where = "alignment did not finish and the logs are known to match up to offset " + ledger.Num(boundary)
	}
	want := ledger.MirrorPosition{}
	if !l.Topology.PositionEpoch && !l.Topology.PositionOffset {
		where = "the protocol has marker=none"
	} else if i := len(ledger.There(s.Log[:s.Position(boundary)])); i > 0 {
		want = ledger.MirrorPosition{Epoch: ledger.There(s.Log[:s.Position(boundary)])[i-1].Now.LeaderEpoch, Offset: boundary, Mirror: m.Mirror, Known: true, Run: m.Run}
	}
	has := m.Position
	if !cp.Aligned && (!has.Known || has.Run != m.Run) || positionIs(&l.Topology, has, want, m.Run) ||
		(l.Topology.PositionEpoch || l.Topology.PositionOffset) && !has.Nothing() && has.Run == m.Run && endsMirrored(l, pt, cl, has, boundary, end) {
		return
	}
	stores := "stores " + spellPosition(&l.Topology, has)
	if has.Known && has.Run != m.Run {
		stores += " from the earlier mirroring run " + ledger.Num(int64(has.Run))
	}
	right := where + ", so it should store " + spellPosition(&l.Topology, want)
	r.derived(l, pt).Violated(PositionDurable,
		ledger.Complaint(l.Where(pt, cl)+" is STOPPED and "+stores+", but "+right, right, "the coordinator "+stores, 0, e))
}

// endsMirrored reports whether p is the end of a batch between the offsets from and to that cluster c shares with its source.
// The history knows
// such a batch after a log has lost it. Once every log has deleted it, nothing contradicts p.
func endsMirrored(l *Ledger, pt *ledger.Part, c id.Cluster, p ledger.MirrorPosition, from, to int64) bool {
	below := pt.In[c].History.Below(to)
	if len(below) == 0 {
		return to > 0 && (!l.Topology.PositionOffset || p.Offset == to)
	}
	return slices.ContainsFunc(below, func(b committed.Batch) bool {
		end := ledger.MirrorPosition{Epoch: b.LeaderEpoch, Offset: b.Last + 1, Known: true}
		return end.Offset >= from && (b.Held || l.WasTrimmed(pt, b.Batch)) && positionIs(&l.Topology, p, end, p.Run) &&
			(pt.In[c].Aligned || shared(l, pt, c, b.Batch))
	})
}

// agreed is up to where log s of cluster c, which was stopped before it was aligned, is that of its source.
func agreed(l *Ledger, pt *ledger.Part, c id.Cluster, s *Shadow, boundary int64) int64 {
	source := l.SourceCluster(c, pt.In[c].Stop.Mirror)
	if source == ledger.NoCluster {
		return s.Start
	}
	if o := l.StandingLog(pt, source); o != nil {
		return l.Common(s, o, boundary, false)
	}
	return boundary
}

// positionIs tells whether a stored position is the right one of the run, in what D1 stores of it.
func positionIs(t *Topology, has, want ledger.MirrorPosition, run int32) bool {
	if has.Nothing() || !want.Known {
		return has.Nothing() && !want.Known
	}
	return has.Run == run && (!t.PositionEpoch || has.Epoch == want.Epoch) && (!t.PositionOffset || has.Offset == want.Offset)
}

// spellPosition says what D1 stores of p.
func spellPosition(t *Topology, p ledger.MirrorPosition) string {
	switch {
	case p.Nothing():
		return "nothing"
	case !t.PositionOffset:
		return "last mirrored epoch " + ledger.Num(int64(p.Epoch))
	case !t.PositionEpoch:
		return "last mirrored offset " + ledger.Num(p.Offset)
	}
	return "last mirrored epoch " + ledger.Num(int64(p.Epoch)) + ", offset " + ledger.Num(p.Offset)
}

// changed judges what the position is now against what it was when STOPPED became visible.
func (x *storedPosition) changed(l *Ledger, pt *ledger.Part, c id.Cluster, now ledger.MirrorPosition, e *event.Event, r *Reporter) {
	r.Exercised(PositionDurable)
	if now == x.at {
		return
	}
	was, is := "the entry had "+spellPosition(&l.Topology, x.at)+" at STOPPED", "now it has "+spellPosition(&l.Topology, now)
	r.derived(l, pt).Violated(PositionDurable, ledger.Complaint("the __mirror_state entry of "+l.Where(pt, c)+" changed after the failover: "+was+
		", and "+is+" at coordinator "+l.Name(e.Node), was, is, x.index, e))
	x.at = now
}

// loaded judges what a new coordinator has replayed of the positions that it must have.
func (c *positionDurable) loaded(l *Ledger, pt *ledger.Part, cl id.Cluster, e *event.Event, r *Reporter) {
	s := pt.Replicas[e.Node]
	if s == nil {
		return
	}
	for _, y := range l.Index {
		data := l.Parts[y.Slot]
		for _, m := range data.In[cl].Mirrors {
			if x := c.entry(m.Number); x.sealed && x.at.Known && x.home == pt.ID {
				x.changed(l, data, cl, positionOf(s, m.Mirror, data.ID), e, r)
			}
		}
	}
}

// positionOf is the newest position of p under mirror m that this log of __mirror_state holds.
func positionOf(s *Shadow, m id.Mirror, p id.Partition) ledger.MirrorPosition {
	for i := len(s.Log) - 1; i >= 0; i-- {
		for k := len(s.Log[i].Batch.States) - 1; k >= 0; k-- {
			if x := &s.Log[i].Batch.States[k]; x.Kind == record.LastMirroredEpochs && x.Mirror == m && x.Partition == p {
				if x.Tombstone {
					return ledger.MirrorPosition{}
				}
				return ledger.MirrorPosition{Epoch: x.Epoch, Offset: x.Offset, Mirror: m, Known: true, Run: x.Run}
			}
		}
	}
	return ledger.MirrorPosition{}
}
