package failover

import (
	"fmt"
	"slices"

	"mirrorsim/checkers/internal/checks"
	"mirrorsim/checkers/internal/facts/committed"
	"mirrorsim/checkers/property"
	"mirrorsim/checkers/spell"
	"mirrorsim/checkers/symptom"
	"mirrorsim/model/event"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// replicasAligned checks that followers follow a truncation by a mirror's leader:
//   - A leader asks for MIRRORING after an alignment only once no ISR member has a truncated batch.
//   - From then on none has such a batch below the leader's high watermark, unless the source has it too.
//   - With mirror.unclean.leader.election.enable that holds even after an unclean election, and for every live replica that has
//     been assigned since the truncation.
type replicasAligned struct {
	aligning bool // PREPARING is stored, and MIRRORING is not
	removed  []truncatedBatch
}

type truncatedBatch struct {
	batch      *record.Batch
	index      uint64
	followed   bool   // every electable replica has dropped it. Until then a new leader may still have it, and truncates it in turn
	everywhere bool   // it must be gone from replicas outside the ISR too
	recopied   bool   // a deposed leader has mirrored it again while the source had it, so it may rightly return with an election
	assigned   id.Set // the replicas that the leader could wait for
}

func (x *replicasAligned) observe(f fact, r *checks.Reporter) {
	h := f.About()
	x.removed = slices.DeleteFunc(x.removed, func(g truncatedBatch) bool { return g.recopied && h.History.Holds(g.batch) })
	switch f := f.(type) {
	case *stateChanged:
		x.stateChanged(f, r)
	case *truncated:
		if f.Leads && f.Mirrored && f.Cause != event.CutToLastStable {
			x.noteRemoved(f)
		}
		x.noteFollowed(h.at)
	}
	if len(x.removed) == 0 {
		return
	}
	switch f := f.(type) {
	case *stateRequested:
		if f.Leads && f.Value.State == record.Mirroring && (f.From == record.Preparing || f.From == record.UleRecovery) {
			x.checkWaited(h, r)
		}
	case *batchAppended:
		if i := x.find(f.Batch); i >= 0 && f.Follower {
			x.removed[i].followed = false // from a fetch response that was in flight
		} else if i >= 0 && f.Leads {
			x.removed = slices.Delete(x.removed, i, i+1)
		} else if i >= 0 && f.FromSource && f.sourceHas(f.Batch) {
			x.removed[i].recopied = true
		}
	case *accepted:
		x.dropShared(h.at, r)
		for i, g := range x.removed { // the leader has had its chance to truncate them
			x.removed[i].followed = g.followed || h.Log().Holds(g.batch) && f.covers(g.batch)
		}
		x.check(h, 0, r)
	case *highWatermarkRose:
		x.check(h, f.From, r)
	case *replicasChanged:
		x.removed = slices.DeleteFunc(x.removed, func(g truncatedBatch) bool { return h.History.Find(g.batch) == nil }) // deleted everywhere
		for i := range x.removed {
			x.removed[i].assigned &= h.Ledger.Replicas(h.Cluster, h.Part.ID)
		}
		x.check(h, 0, r)
		x.noteFollowed(h.at)
	}
}

func (x *replicasAligned) find(b *record.Batch) int {
	return slices.IndexFunc(x.removed, func(g truncatedBatch) bool { return g.batch.Base == b.Base && committed.Same(g.batch, b) })
}

func (x *replicasAligned) stateChanged(f *stateChanged, r *checks.Reporter) {
	if x.aligning = f.Value.State == record.Preparing || x.aligning && f.Value.State != record.Mirroring; f.Value.State != record.Mirroring {
		return
	}
	if f.From == record.Preparing || f.From == record.UleRecovery {
		x.dropShared(f.at, r)
		for i := range x.removed {
			x.removed[i].followed, x.removed[i].everywhere = true, f.Ledger.Metadata.MirrorsUncleanElections(f.Part, f.Cluster)
		}
	}
	x.check(&f.Head, 0, r)
}

// noteRemoved skips what the source has deleted. That is no other history, and may return with an unclean election.
func (x *replicasAligned) noteRemoved(f *truncated) {
	everywhere := f.Ledger.Metadata.MirrorsUncleanElections(f.Part, f.Cluster) && f.State == record.Mirroring && f.Leaving < 0
	for _, e := range f.Removed {
		if b := e.Batch; (b.Last >= f.To || !f.Ledger.Histories.WasBelowLogStart(f.Part, b)) && x.find(b) < 0 {
			x.removed = append(x.removed, truncatedBatch{
				batch:      b,
				index:      f.Index,
				everywhere: everywhere,
				assigned:   f.Ledger.Replicas(f.Cluster, f.Part.ID),
			})
		}
	}
}

func (x *replicasAligned) noteFollowed(a at) {
	for i := range x.removed {
		g := &x.removed[i]
		g.followed = g.followed || !a.History.Holds(g.batch) && holder(a, g.batch, a.Electable()) == id.None
	}
}

// dropShared forgets the batches that both the leader and its source have. They have come back rightly.
func (x *replicasAligned) dropShared(a at, r *checks.Reporter) {
	n := len(x.removed)
	x.removed = slices.DeleteFunc(x.removed, func(g truncatedBatch) bool { return a.History.Holds(g.batch) && a.sourceHas(g.batch) })
	if len(x.removed) < n {
		r.Exercised(property.ReplicasAligned)
	}
}

// holder returns one of the brokers whose replica has b, or id.None.
func holder(a at, b *record.Batch, brokers id.Set) id.Node {
	for i, s := range a.Part.Replicas {
		if s != nil && brokers.Has(id.Node(i)) && !s.Outlived() && s.Holds(b) && !s.Cleaned(b) {
			return id.Node(i)
		}
	}
	return id.None
}

func (x *replicasAligned) checkWaited(f *Head, r *checks.Reporter) {
	r.Exercised(property.ReplicasAligned)
	for _, g := range x.removed {
		if n := holder(f.at, g.batch, f.ISR); n != id.None && !f.History.Holds(g.batch) && !f.sourceHas(g.batch) {
			subject := f.subject(symptom.UntruncatedReplica).On(f.Node, n).Batch(g.batch)
			v := f.violation(subject, g.index, subject.Replica()+" asked to store MIRRORING",
				fmt.Sprintf("ISR member %s has not yet truncated %s", f.Ledger.Name(n), spell.Contents(g.batch)))
			v.Harm = property.Hazard
			checks.Derived(r, f.Ledger, f.place(), g.index).Violated(property.ReplicasAligned, v)
			return
		}
	}
}

// check looks at the truncated batches between offset from and the leader's high watermark.
func (x *replicasAligned) check(f *Head, from int64, r *checks.Reporter) {
	l, leader := f.Ledger, f.Ledger.Logs.OfLeader(f.Part, f.Cluster)
	if x.aligning || !f.Current(f.Leader, leader) {
		return
	}
	for _, g := range x.removed {
		b := g.batch
		if b.Last < from || b.Last >= leader.HighWatermark || b.Base < leader.Start || !g.followed && leader.Holds(b) {
			continue
		}
		r.Exercised(property.ReplicasAligned)
		brokers := f.ISR
		if g.everywhere {
			brokers |= g.assigned & l.Metadata.Up()
		}
		if n := holder(f.at, b, brokers); n != id.None && !f.sourceHas(b) {
			who, class := "live replica", checks.PerRecord(r, l, f.place(), committed.Is(b))
			if f.ISR.Has(n) {
				who = "ISR member"
			}
			if g.everywhere || !leader.Holds(b) { // only a batch that is back on the leader can be damage
				class = checks.Structural(r)
			}
			subject := f.subject(symptom.UntruncatedReplica).On(n, f.Leader).Batch(b)
			claim := fmt.Sprintf("%s %s still has %s below the high watermark %d of leader %s",
				who, subject.Replica(), spell.Contents(b), leader.HighWatermark, l.Name(f.Leader))
			class.Violated(property.ReplicasAligned, f.violation(subject, g.index, claim, "the leader truncated that batch to match the source"))
		}
	}
}

func (x *replicasAligned) appendState(dst []byte) []byte {
	for _, g := range x.removed {
		dst = checks.AppendInts(dst, g.batch.Base<<3|checks.Bits(g.followed, g.everywhere, g.recopied), int64(g.batch.CRC))
		dst = checks.AppendInts(dst, int64(g.assigned), int64(g.batch.LeaderEpoch))
	}
	return checks.AppendInts(dst, int64(len(x.removed))<<1|checks.Bits(x.aligning))
}
