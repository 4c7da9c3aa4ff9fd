package failover

import (
	"fmt"
	"slices"

	"mirrorsim/checkers/internal/checks"
	"mirrorsim/checkers/internal/facts/committed"
	"mirrorsim/checkers/internal/facts/depend"
	"mirrorsim/checkers/ledger"
	"mirrorsim/checkers/property"
	"mirrorsim/checkers/symptom"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// positionDurable checks the last mirrored epoch (LME) that a stop stores for a later failback:
//   - By the time STOPPED is committed or read, the LME is committed too.
//   - It is the epoch and the end offset of the last mirrored batch, or nothing if no batch was mirrored.
//   - It does not change until the next stop, even if the coordinator does.
//
// A stop that interrupts alignment may keep the earlier LME, or store the end of any batch from where the logs are known to match.
// They are known to match no further than the log reached when the stop first committed an LME, although a later leader may have more.
type positionDurable struct {
	sealed   []sealedLME
	recorded bool  // a stop that is under way has committed an LME
	logEnd   int64 // at that time
}

// sealedLME is the LME of an entry that was visibly STOPPED.
type sealedLME struct {
	entry entry
	lme   ledger.MirrorPosition
	index uint64
}

func (x *positionDurable) observe(f fact, r *checks.Reporter) {
	switch f := f.(type) {
	case *stateChanged:
		if f.Value.State == record.Stopping && f.From != record.Stopping {
			x.sealed = slices.DeleteFunc(x.sealed, func(s sealedLME) bool { return s.entry.Mirror == f.Mirror })
			x.recorded, x.logEnd = false, 0
		}
	case *stateCommitted:
		x.seal((*StateFact)(f), r)
	case *readReturned:
		x.seal((*StateFact)(f), r)
	case *lmeCommitted:
		if s := x.find(f.entry); s != nil {
			class := checks.Stored(r, f.Ledger, depend.Since(f.place().MirrorEntry(f.Mirror), s.index))
			class.Exercised(property.PositionDurable)
			if !sameLME(f.Ledger, f.LME, s.lme) {
				subject := f.subject(symptom.WrongLME)
				claim := fmt.Sprintf("the __mirror_state entry of %s had %s at STOPPED", f, describeLME(f.Ledger, s.lme))
				contradiction := fmt.Sprintf("now it has %s at coordinator %s", describeLME(f.Ledger, f.LME), f.Ledger.Name(f.Node))
				class.Violated(property.PositionDurable, f.violation(subject, s.index, claim, contradiction))
			}
			s.lme = f.LME
		} else if log := f.Log(); log != nil && !x.recorded {
			x.recorded, x.logEnd = true, log.End
		}
	}
}

func (x *positionDurable) find(entry entry) *sealedLME {
	if i := slices.IndexFunc(x.sealed, func(s sealedLME) bool { return s.entry == entry }); i >= 0 {
		return &x.sealed[i]
	}
	return nil
}

// seal checks the LME when the latest stop first shows as STOPPED.
func (x *positionDurable) seal(f *StateFact, r *checks.Reporter) {
	l, log, stop := f.Ledger, f.Log(), f.Stop
	if f.Value.State != record.Stopped || f.Mirrored || f.Value.Run != stop.Run || x.find(f.entry) != nil {
		return
	}
	stored := f.ClusterPart.Entry(f.Mirror).Position
	x.sealed = append(x.sealed, sealedLME{f.entry, stored, f.Index})
	recorded, logEnd := x.recorded, x.logEnd
	x.recorded, x.logEnd = false, 0
	if !stop.Active || stop.Mirror != f.Mirror || !showsFailoverOffset(log, f.ClusterPart) {
		return
	}
	began := f.Began // an unfinished alignment decides the LME too
	if f.Aligned {
		began = stop.Index
	}
	class := checks.Derived(r, l, f.place(), began)
	class.Exercised(property.PositionDurable)
	failover := log.End
	if i := slices.IndexFunc(log.Log, func(e ledger.Entry) bool { return f.sinceStop(e.Batch) }); i >= 0 {
		failover = log.Log[i].Batch.Base
	}
	s, matched, where := symptom.WrongLME, failover, fmt.Sprintf("the failover offset is %d", failover)
	if !f.Aligned {
		if recorded {
			matched = min(matched, logEnd)
		}
		s, matched = symptom.UnalignedLME, f.knownCommon(matched)
		where = fmt.Sprintf("alignment did not finish and the logs are known to match up to offset %d", matched)
	}
	want, current := expectedLME(l, log, matched), stored.Known && stored.Run == stop.Run
	keptEarlier, exact := !f.Aligned && !current, (current || stored.Nothing()) && sameLME(l, stored, want)
	if keptEarlier || exact || current && endsMirroredBatch(f.at, stored, matched, failover) { // which covers a deleted last batch too
		return
	}
	stores := describeLME(l, stored)
	if stored.Known && !current {
		stores += fmt.Sprintf(" from the earlier mirroring run %d", stored.Run)
	}
	subject := f.subject(s).At(matched)
	claim := fmt.Sprintf("%s is STOPPED and stores %s", f, stores)
	contradiction := where + ", so it should store " + describeLME(l, want)
	class.Violated(property.PositionDurable, f.violation(subject, 0, claim, contradiction))
}

// showsFailoverOffset reports whether log still has the part around the failover offset of the latest stop. A deletion can remove that
// part. So can a fault outside the fault model, and only the next leader shows what that has removed.
func showsFailoverOffset(log *ledger.Shadow, cp *ledger.ClusterPart) bool {
	return log != nil && !cp.DamagePending() && (!cp.Stop.Fixed || cp.Stop.Boundary >= log.Start)
}

// expectedLME returns the LME of a log that was mirrored up to offset end.
func expectedLME(l *ledger.Ledger, log *ledger.Shadow, end int64) ledger.MirrorPosition {
	mirrored := ledger.There(log.Log[:log.Position(end)])
	if len(mirrored) == 0 || !l.Topology.PositionEpoch && !l.Topology.PositionOffset {
		return ledger.MirrorPosition{}
	}
	return ledger.MirrorPosition{Epoch: mirrored[len(mirrored)-1].Now.LeaderEpoch, Offset: end, Known: true}
}

// endsMirroredBatch reports whether lme is the end of a mirrored batch between two offsets, which the log may have deleted by now.
func endsMirroredBatch(a at, lme ledger.MirrorPosition, from, to int64) bool {
	l, batches := a.Ledger, a.History.Below(to)
	if lme.Nothing() || !l.Topology.PositionEpoch && !l.Topology.PositionOffset {
		return false
	}
	// Every log has deleted the batches below it, so there only the offset can be wrong.
	deletedBelow := committed.ForgottenBelow(&a.History, to)
	if len(batches) == 0 && !l.Topology.PositionOffset {
		return to > 0
	}
	if l.Topology.PositionOffset && max(from, 1) <= lme.Offset && lme.Offset <= deletedBelow {
		return true
	}
	return slices.ContainsFunc(batches, func(b committed.Batch) bool {
		return b.Last+1 >= from && (b.Held || l.Histories.WasBelowLogStart(a.Part, b.Batch)) && (a.Aligned || a.sourceHas(b.Batch)) &&
			sameLME(l, lme, ledger.MirrorPosition{Epoch: b.LeaderEpoch, Offset: b.Last + 1, Known: true})
	})
}

// sameLME compares the parts that the revision stores.
func sameLME(l *ledger.Ledger, a, b ledger.MirrorPosition) bool {
	return describeLME(l, a) == describeLME(l, b)
}

func describeLME(l *ledger.Ledger, p ledger.MirrorPosition) string {
	switch {
	case p.Nothing():
		return "nothing"
	case !l.Topology.PositionOffset:
		return fmt.Sprintf("last mirrored epoch %d", p.Epoch)
	case !l.Topology.PositionEpoch:
		return fmt.Sprintf("last mirrored offset %d", p.Offset)
	}
	return fmt.Sprintf("last mirrored epoch %d, offset %d", p.Epoch, p.Offset)
}

func (x *positionDurable) appendState(dst []byte) []byte {
	for _, s := range x.sealed {
		dst = checks.AppendInts(s.lme.Append(dst), int64(s.entry.Mirror))
	}
	if x.recorded {
		dst = checks.AppendInts(dst, x.logEnd)
	}
	return append(dst, byte(len(x.sealed))|id.Bit(x.recorded)<<7)
}
