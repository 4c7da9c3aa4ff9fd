package checkers

import (
	"mirrorsim/checkers/internal/committed"
	"mirrorsim/checkers/ledger"
	"mirrorsim/model/event"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// cleanSwitch: when a stop begins with the source quiet (nothing above its high watermark, no open transaction), lag 0 and
// every ISR member of the destination at the leader's log end, then nothing is lost at the failover and nothing is cut at
// the failback.
//
// What stood on both sides when STOPPING was stored must stand on the destination when STOPPED is, and must not be cut from the
// old source when it is aligned to the new one, and the destination has no gap, copied from what a cleaner had left, for what it
// has never had, and the source has not any more. What the old source takes later lies beyond and may be cut. The switch is given
// up, and not judged, when the destination becomes a mirror again or its mirror is deleted, and when the source's log is
// cut otherwise.
type cleanSwitch struct{ perCluster[cleanStop] }

// cleanStop is a stop that began clean, by its destination.
type cleanStop struct {
	stop   ledger.StopKey
	phase  uint8
	source id.Cluster
	mirror id.Mirror
	end    int64 // of both logs when the stop began
	index  uint64
}

// The phases of a clean stop.
const (
	notClean uint8 = iota
	cleanRequested
	cleanStopping
	cleanStopped
)

// Properties are those that this checker judges.
func (*cleanSwitch) Properties() []ID { return []ID{CleanSwitch} }

// Kinds are the events that it looks at.
func (*cleanSwitch) Kinds() []event.Kind {
	return []event.Kind{transition, event.StateStored, event.StateEntered, event.EntryRemoved, event.TopicRemoved, event.Truncated,
		event.MirrorFetched}
}

// Finish has nothing left to judge.
func (*cleanSwitch) Finish(*Ledger, *Reporter) {}

// Clone copies the clean stops.
func (c *cleanSwitch) Clone() Checker { return &cleanSwitch{c.clone()} }

// AppendState appends the clean stops.
func (c *cleanSwitch) AppendState(dst []byte) []byte {
	for i := range c.rows {
		x := &c.rows[i]
		dst = ledger.Words(dst, uint64(x.phase)<<16|uint64(x.source)<<8|uint64(x.mirror), uint64(x.end))
	}
	return dst
}

// Observe judges e.
func (c *cleanSwitch) Observe(l *Ledger, e *event.Event, r *Reporter) {
	pt, cl, ok := c.place(l, e)
	if !ok {
		return
	}
	switch e.Kind {
	case event.StateEntered:
		if record.State(e.To) == record.Stopping && pt.In[cl].Current(e.Node, pt.Replicas[e.Node]) {
			c.at(l, pt, cl).move(l, pt, cl, e, r)
		}
	case event.StateStored:
		if x := c.at(l, pt, cl); record.State(e.To) == record.Stopping && x.phase == notClean && !pt.In[cl].Stop.Active {
			x.request(l, pt, cl, e)
		}
	case transition:
		if e.From != e.To {
			c.at(l, pt, cl).move(l, pt, cl, e, r)
		}
	case event.EntryRemoved:
		*c.at(l, pt, cl) = cleanStop{}
	case event.Truncated:
		if len(l.Cut) > 0 && pt.In[cl].Current(e.Node, pt.Replicas[e.Node]) {
			c.sourceCut(l, pt, cl, e, r)
		}
	case event.MirrorFetched:
		c.failedBack(l, pt, cl, e, r)
	}
}

// move follows the state of a destination. A stop begins when STOPPING is stored, or entered where that comes first (D17).
func (x *cleanStop) move(l *Ledger, pt *ledger.Part, c id.Cluster, e *event.Event, r *Reporter) {
	switch record.State(e.To) {
	case record.Stopping:
		stop := pt.In[c].StopKey()
		if x.stop == stop {
			return
		}
		if x.phase != cleanRequested {
			x.request(l, pt, c, e)
		}
		if x.stop = stop; x.phase == cleanRequested {
			x.phase = cleanStopping
		}
	case record.Stopped:
		if x.phase == cleanStopping && x.mirror == e.Mirror {
			x.phase = cleanStopped
			x.lost(l, pt, c, e, r)
		}
	case record.Preparing:
		*x = cleanStop{}
	}
}

// request notes whether the stop that e asks for finds the mirror caught up. Its STOPPING may not be committed yet.
func (x *cleanStop) request(l *Ledger, pt *ledger.Part, c id.Cluster, e *event.Event) {
	*x = cleanStop{source: l.SourceCluster(c, e.Mirror), mirror: e.Mirror, index: e.Index}
	if end, clean := cleanNow(l, pt, c, x.source); clean && record.State(e.From) == record.Mirroring {
		x.phase, x.end = cleanRequested, end
	}
}

// cleanNow tells whether a stop of the mirror from source to cluster c would begin clean, and where both logs end.
func cleanNow(l *Ledger, pt *ledger.Part, c, source id.Cluster) (end int64, clean bool) {
	cp := pt.In[c]
	h := &cp.Heard
	if source == ledger.NoCluster || !cp.Aligned || !h.Known || h.LeaderEpoch != cp.LeaderEpoch || l.Cluster(h.Source) != source {
		return 0, false
	}
	d, s := l.LeaderLog(pt, c), pt.Replicas[h.Source]
	if s == nil || !cp.Current(h.Node, d) || h.Version != s.Version || !quietSource(l, pt, s, h) {
		return 0, false
	}
	if d.HighWatermark != s.End || d.End != s.End {
		return 0, false
	}
	for n, o := range pt.Replicas {
		if cp.ISR.Has(id.Node(n)) && (o == nil || o.End != d.End) {
			return 0, false
		}
	}
	return s.End, true
}

// lost checks, now that the destination is STOPPED, that it has every batch that the source had committed when the stop began.
func (x *cleanStop) lost(l *Ledger, pt *ledger.Part, c id.Cluster, e *event.Event, r *Reporter) {
	d, s := l.StandingLog(pt, c), l.StandingLog(pt, x.source)
	if d == nil || s == nil {
		x.phase = notClean
		return
	}
	r.Exercised(CleanSwitch)
	report := func(b *record.Batch, lacks string) {
		facts := [2]string{standingReplica(l, pt, x.source) + " has " + ledger.Contents(b), standingReplica(l, pt, c) + lacks}
		r.derived(l, pt).Violated(CleanSwitch, ledger.Complaint("the failover to "+l.Where(pt, c)+" began with no lag at offset "+ledger.Num(x.end)+
			" but lost records: "+facts[0]+", but "+facts[1], facts[0], facts[1], x.index, e))
	}
	for _, b := range pt.In[x.source].History.Below(x.end) {
		switch h := &pt.In[c].History; {
		case !b.Held || b.Emptied || b.Committed == 0 || b.Committed > x.index || h.Holds(b.Batch):
		case b.Expired && h.Has(b.Batch, func(y committed.Batch) bool { return y.Fate == committed.Deleted }):
			// The destination followed a deletion that the source's next leader never heard of.
		case b.Last >= d.Start:
			report(b.Batch, " does not")
		case b.IsData() && !l.WasTrimmed(pt, b.Batch):
			report(b.Batch, " starts at offset "+ledger.Num(d.Start)+" and never copied that batch")
		}
	}
	if b, offset, found := leftOut(l, d, s, x.end); found {
		report(b, " has a gap at offset "+ledger.Num(offset)+
			", where compaction removed it in favour of a record that the source no longer has")
	}
}

// sourceCut judges what the leader of an old source was cut of.
func (c *cleanSwitch) sourceCut(l *Ledger, pt *ledger.Part, source id.Cluster, e *event.Event, r *Reporter) {
	b := l.Cut[0].Batch
	for d := range pt.In {
		x := c.at(l, pt, id.Cluster(d))
		if x.phase == notClean || x.source != source || b.Last >= x.end {
			continue
		}
		back := x.phase == cleanStopped && pt.In[source].Mirrored && l.AligningTo(pt.In[source], source) == id.Cluster(d)
		if back {
			x.cutBack(l, pt, id.Cluster(d), e, r)
		}
		*x = cleanStop{}
	}
}

// cutBack judges a cut of the old source by its alignment to d. What lies below the new source's log start goes rightly, and what is
// copied again above a gap that compaction had left.
func (x *cleanStop) cutBack(l *Ledger, pt *ledger.Part, d id.Cluster, e *event.Event, r *Reporter) {
	o := l.StandingLog(pt, d)
	for i := range l.Cut {
		b := l.Cut[i].Batch
		if b.Last >= x.end || o == nil || l.ThinnedFor(o) {
			return
		}
		if b.Last < e.Offset && l.WasTrimmed(pt, b) {
			continue // the log restarts at the log start of the source's previous leader
		}
		if b.Last < o.Start || o.Cleaned(b) || l.Topology.MirroredAt(o, b) == nil { // or it was written after the old log was deleted
			continue
		}
		cut := "broker " + l.Name(e.Node) + " truncated " + l.Where(pt, l.Cluster(e.Node)) + " to offset " + ledger.Num(e.Offset) +
			" and lost " + ledger.Contents(b)
		clean := "the failover to " + l.Where(pt, d) + " began with no lag at offset " + ledger.Num(x.end)
		r.derived(l, pt).Violated(CleanSwitch, ledger.Complaint(clean+", but during failback "+cut, clean, cut, x.index, e))
		return
	}
}

// failedBack takes note that the old source was aligned to the destination of a clean stop, and nothing was cut.
func (c *cleanSwitch) failedBack(l *Ledger, pt *ledger.Part, source id.Cluster, e *event.Event, r *Reporter) {
	d := l.SourceCluster(source, e.Mirror)
	if d == ledger.NoCluster || len(c.rows) == 0 || !l.ProvesAligned(pt, source, e) {
		return
	}
	if x := c.at(l, pt, d); x.phase == cleanStopped && x.source == source {
		r.Exercised(CleanSwitch)
		*x = cleanStop{}
	}
}
