package checkers

import (
	"slices"

	"mirrorsim/checkers/internal/committed"
	"mirrorsim/checkers/ledger"
	"mirrorsim/model/event"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// replicasAligned: from the entry into MIRRORING to the next alignment no ISR member, and with unclean support no live
// replica, holds below the leader's high watermark a batch that an alignment or a later divergence has removed from the
// leader's log, however it came back. What the leader appends anew is not removed any more, and neither is what its source
// has: that is how a batch comes back rightly.
//
// ULE_RECOVERY is such an alignment: it waits for all replicas. A stop that comes meanwhile waits for none, as in PREPARING, and
// one outside the ISR may come back later with what was removed, until it has followed.
//
// A divergence is being cut until every ISR member has followed. A new leader that has not followed yet leads with what is
// to be cut, and is cut in its turn: this is no coming back, unless the source answers it without divergence.
//
// It is judged for all replicas when MIRRORING is stored, when leader or ISR change and when a replica has recovered, and
// for what the leader's high watermark passes when it moves. Without unclean support, or before ULE_RECOVERY has waited for all,
// an unclean election makes a replica the ISR of which nothing is promised.
type replicasAligned struct{ perCluster[removals] }

// removals is what was removed from the leaders' logs of a partition.
type removals struct {
	open       bool // MIRRORING is stored, and no PREPARING since
	waits      bool // ULE_RECOVERY is stored, and no MIRRORING since: replicas outside the ISR need not have followed
	elected    bool // the leader has changed, and the source has not answered the new one without divergence yet
	unpromised bool
	gone       []removed // by base offset
}

type removed struct {
	batch  *record.Batch
	left   bool   // every ISR member has followed: it must not come back
	behind id.Set // ISR members that lacked it then: a fetch response with it may have been in flight
	index  uint64 // of Truncated
}

// Properties are those that this checker judges.
func (*replicasAligned) Properties() []ID { return []ID{ReplicasAligned} }

// Kinds are the events that it looks at.
func (*replicasAligned) Kinds() []event.Kind {
	return []event.Kind{transition, event.Truncated, event.Appended, event.HighWatermark, event.PartitionChanged,
		event.BecameLeader, event.Recovered, event.StartMoved, event.MirrorFetched, event.TopicRemoved}
}

// Finish has nothing left to judge.
func (*replicasAligned) Finish(*Ledger, *Reporter) {}

// Clone copies what was removed.
func (c *replicasAligned) Clone() Checker {
	d := &replicasAligned{c.clone()}
	for i := range d.rows {
		d.rows[i].gone = slices.Clone(d.rows[i].gone)
	}
	return d
}

// AppendState appends what was removed.
func (c *replicasAligned) AppendState(dst []byte) []byte {
	for i := range c.rows {
		x := &c.rows[i]
		dst = append(dst, id.Bit(x.open)|id.Bit(x.unpromised)<<1|id.Bit(x.elected)<<2|id.Bit(x.waits)<<3)
		for _, g := range x.gone {
			dst = ledger.Words(dst, uint64(g.batch.Base)<<1|id.Bit64(g.left), uint64(g.batch.CRC), uint64(g.behind))
		}
		dst = ledger.Words(dst, uint64(len(x.gone)))
	}
	return dst
}

// Observe judges e.
func (c *replicasAligned) Observe(l *Ledger, e *event.Event, r *Reporter) {
	pt, cl, ok := c.place(l, e)
	if !ok {
		return
	}
	cp := pt.In[cl]
	if cp.Era == 0 {
		return // it was never aligned
	}
	x := c.at(l, pt, cl)
	switch e.Kind {
	case transition:
		if e.From == e.To {
			return
		}
		switch record.State(e.To) {
		case record.Preparing:
			x.open, x.waits = false, false
		case record.UleRecovery:
			x.waits = true
		case record.Mirroring:
			x.open, x.waits = true, false
			if from := record.State(e.From); from == record.Preparing || from == record.UleRecovery {
				x.settle(l, pt, cl, r)
				x.unpromised = x.unpromised && e.LeaderEpoch < cp.ExcusedBelow // unless it was elected since, it has followed
			}
			x.judgeAll(l, pt, cl, e, r)
		}
		return
	case event.Truncated:
		x.remove(l, pt, cl, e)
		x.follow(pt, cl, e.Offset)
		return
	}
	if len(x.gone) > 0 {
		x.observe(l, pt, cl, e, r)
	}
}

// observe goes on where something was removed.
func (x *removals) observe(l *Ledger, pt *ledger.Part, c id.Cluster, e *event.Event, r *Reporter) {
	cp := pt.In[c]
	switch e.Kind {
	case event.Appended:
		if event.Origin(e.Cause) != event.FromLeader && cp.Current(e.Node, pt.Replicas[e.Node]) {
			x.takeBack(&l.Topology, e.Batch)
		} else if i, found := x.find(&l.Topology, e.Batch); found && x.gone[i].behind.Has(e.Node) {
			x.gone[i].left, x.gone[i].behind = false, x.gone[i].behind.Without(e.Node)
		}
	case event.HighWatermark:
		if s := pt.Replicas[e.Node]; x.open && cp.Current(e.Node, s) && s.HighWatermark > l.Was.HW {
			x.judge(l, pt, c, e, l.Was.HW, r)
		}
	case event.StartMoved:
		x.prune(l, pt, c)
	case event.MirrorFetched:
		if !x.elected || !l.ProvesAligned(pt, c, e) {
			break
		}
		if x.dropShared(l, pt, c, r); !x.waits {
			x.elected = false
			for i := range x.gone { // followers may still be truncating, but the leader is done
				x.gone[i].left = x.gone[i].left || pt.Replicas[e.Node].Holds(x.gone[i].batch)
			}
			x.follow(pt, c, 0)
			x.judgeAll(l, pt, c, e, r)
		}
	case event.PartitionChanged:
		x.elected = x.elected || event.ChangeCause(e.Cause) != event.IsrChange
		if event.ChangeCause(e.Cause) == event.UncleanElection && (x.waits || !l.UncleanSupport(pt, c)) {
			x.unpromised = true
		}
		x.judgeAll(l, pt, c, e, r)
		x.follow(pt, c, 0)
	default:
		x.judgeAll(l, pt, c, e, r)
	}
}

// remove takes what the leader has cut from its log while it is aligned to another cluster, or follows it. What its source had
// and has deleted is not cut as another history, where the log is started anew at the source's log start: it may come back as it
// does where a replica is elected uncleanly that has not heard of a log start.
func (x *removals) remove(l *Ledger, pt *ledger.Part, c id.Cluster, e *event.Event) {
	cp := pt.In[c]
	if !cp.Mirrored || event.TruncateCause(e.Cause) == event.CutToLastStable || !cp.Current(e.Node, pt.Replicas[e.Node]) {
		return
	}
	for i := range l.Cut {
		b := l.Cut[i].Batch
		if event.TruncateCause(e.Cause) == event.RestartedAt && b.Last < e.Offset && l.WasTrimmed(pt, b) {
			continue
		}
		if at, found := x.find(&l.Topology, b); !found {
			behind := cp.ISR.Without(e.Node)
			for n, s := range pt.Replicas {
				if s != nil && s.Holds(b) {
					behind = behind.Without(id.Node(n))
				}
			}
			x.gone = slices.Insert(x.gone, at, removed{batch: b, behind: behind, index: e.Index})
		}
	}
}

// dropShared forgets the removed batches that both the leader and its source have. They have come back rightly, even if the source
// loses them again later.
func (x *removals) dropShared(l *Ledger, pt *ledger.Part, c id.Cluster, r *Reporter) {
	if leader := l.LeaderLog(pt, c); leader != nil {
		n := len(x.gone)
		x.gone = slices.DeleteFunc(x.gone, func(g removed) bool {
			return leader.Holds(g.batch) && shared(l, pt, c, g.batch)
		})
		if len(x.gone) < n {
			r.Exercised(ReplicasAligned)
		}
	}
}

// settle notes that every replica that had to follow the truncation has done so.
func (x *removals) settle(l *Ledger, pt *ledger.Part, c id.Cluster, r *Reporter) {
	x.dropShared(l, pt, c, r)
	for i := range x.gone {
		x.gone[i].left = true
	}
}

// follow marks the removed batches from offset on that neither an ISR member nor the newest leader holds.
func (x *removals) follow(pt *ledger.Part, c id.Cluster, offset int64) {
	for i := x.from(offset); i < len(x.gone); i++ {
		g := &x.gone[i]
		held := pt.In[c].History.Holds(g.batch)
		for n, s := range pt.Replicas {
			held = held || s != nil && pt.In[c].ISR.Has(id.Node(n)) && s.Holds(g.batch)
		}
		g.left = g.left || !held
	}
}

// find is the place of b among what was removed.
func (x *removals) find(t *Topology, b *record.Batch) (int, bool) {
	at := x.from(b.Base)
	for i := at; i < len(x.gone) && x.gone[i].batch.Base == b.Base; i++ {
		if t.Mirrors(x.gone[i].batch, b) {
			return i, true
		}
	}
	return at, false
}

// from is the index of the first removed batch that starts at or beyond offset.
func (x *removals) from(offset int64) int {
	at, _ := slices.BinarySearchFunc(x.gone, offset, func(g removed, o int64) int { return int(g.batch.Base - o) })
	return at
}

// takeBack takes note that the leader has appended b anew.
func (x *removals) takeBack(t *Topology, b *record.Batch) {
	if i, found := x.find(t, b); found {
		x.gone = slices.Delete(x.gone, i, i+1)
	}
}

// prune drops what is below every log start of the cluster.
func (x *removals) prune(l *Ledger, pt *ledger.Part, c id.Cluster) {
	low, held := int64(0), false
	for n, s := range pt.Replicas {
		if s != nil && l.Nodes[n].Cluster == c && len(s.Log) > 0 && (!held || s.Start < low) {
			low, held = s.Start, true
		}
	}
	if held {
		x.gone = slices.DeleteFunc(x.gone, func(g removed) bool { return g.batch.Last < low })
	}
}

// judgeAll judges whatever is below the high watermark of the present leader.
func (x *removals) judgeAll(l *Ledger, pt *ledger.Part, c id.Cluster, e *event.Event, r *Reporter) {
	if len(x.gone) > 0 && x.open {
		x.judge(l, pt, c, e, 0, r)
	}
}

// judge looks for removed batches that end at or beyond offset low, on each replica that must not hold them. A gap that compaction has
// left, and the source's as it was mirrored, holds nothing.
func (x *removals) judge(l *Ledger, pt *ledger.Part, c id.Cluster, e *event.Event, low int64, r *Reporter) {
	cp := pt.In[c]
	leader := l.LeaderLog(pt, c)
	if leader == nil || !cp.Current(cp.Leader, leader) {
		return
	}
	i := x.from(low)
	for i > 0 && x.gone[i-1].batch.Last >= low {
		i--
	}
	for ; i < len(x.gone) && x.gone[i].batch.Base < leader.HighWatermark; i++ {
		b := x.gone[i].batch
		if b.Last >= leader.HighWatermark || b.Base < leader.Start || !x.gone[i].left && leader.Holds(b) {
			continue
		}
		r.Exercised(ReplicasAligned)
		for n, s := range pt.Replicas {
			if s != nil && x.bound(l, pt, c, id.Node(n)) && s.Holds(b) && !s.Cleaned(b) && !shared(l, pt, c, b) {
				x.complain(l, pt, c, id.Node(n), i, e, r)
			}
		}
	}
}

// shared reports whether the cluster that c mirrored last has b, or had it until retention or compaction removed it.
func shared(l *Ledger, pt *ledger.Part, c id.Cluster, b *record.Batch) bool {
	cp := pt.In[c]
	source := l.AligningTo(cp, c)
	if source == ledger.NoCluster && cp.Stop.Active {
		source = l.SourceCluster(c, cp.Stop.Mirror)
	}
	return source != ledger.NoCluster && pt.In[source].History.Has(b, func(x committed.Batch) bool {
		return (x.Held || x.Fate == committed.Deleted || x.Fate == committed.Compacted) && l.Topology.Mirrors(x.Batch, b)
	})
}

// bound tells whether replica n must not hold what was removed.
func (x *removals) bound(l *Ledger, pt *ledger.Part, c id.Cluster, n id.Node) bool {
	return l.Nodes[n].Cluster == c && (pt.In[c].ISR.Has(n) || l.UncleanSupport(pt, c) && !x.waits && !l.Nodes[n].Down)
}

func (x *removals) complain(l *Ledger, pt *ledger.Part, c id.Cluster, n id.Node, i int, e *event.Event, r *Reporter) {
	g, who := x.gone[i], "live replica "
	if pt.In[c].ISR.Has(n) {
		who = "ISR member "
	}
	holds := who + l.Replica(pt, n) + " still has " + ledger.Contents(g.batch)
	gone := "the leader truncated that batch to match the source"
	r.Violated(ReplicasAligned, ledger.Complaint(holds+" below the high watermark "+ledger.Num(l.LeaderLog(pt, c).HighWatermark)+" of leader "+
		l.Name(pt.In[c].Leader)+", although "+gone, gone, holds, g.index, e))
	if fault := pt.In[c].History.Fault(g.index, committed.Is(g.batch)); x.unpromised && fault != "" {
		r.Excused(ReplicasAligned, fault)
	}
}
