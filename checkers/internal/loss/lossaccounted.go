package loss

import (
	"slices"

	"mirrorsim/checkers/internal/check"
	"mirrorsim/checkers/internal/committed"
	"mirrorsim/checkers/ledger"
	"mirrorsim/checkers/property"
	"mirrorsim/model/event"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// lossAccountedChecker checks that the active cluster lacks no committed record without a justified fate: the loss report lists nothing as
// unexplained. A record can also be in the log and lost to a read_committed consumer, so a transaction that a client committed must
// be committed in the active cluster's log, unless the report lists it as aborted by a failover, as hanging, or as uncommitted
// because its marker expired.
type lossAccountedChecker struct{ check.Defaults }

func (lossAccountedChecker) Properties() []property.ID { return []property.ID{property.LossAccounted} }

func (lossAccountedChecker) Kinds() []event.Kind { return nil }

func (c lossAccountedChecker) Clone() check.Checker { return c }

func (lossAccountedChecker) Observe(*ledger.Ledger, *event.Event, *check.Reporter) {}

// Finish judges every partition that was failed over or has lost records.
func (lossAccountedChecker) Finish(l *ledger.Ledger, r *check.Reporter) {
	for _, x := range l.Index {
		pt := l.Parts[x.Slot]
		if !pt.Loss.Judged(pt) || l.Topics[pt.Topic].Internal {
			continue
		}
		report := l.LossReport(pt.ID)
		for _, lost := range report.Unexplained {
			lossCheck(r, l, pt, lost.Cluster, committed.Record(lost.Key, lost.Value)).Violated(property.LossAccounted, unaccounted(l, pt, lost))
		}
		for _, lost := range report.Faulted {
			if lost.Acknowledged {
				lossCheck(r, l, pt, lost.Cluster, committed.Offsets(lost.Offset, lost.Offset)).
					Violated(property.LossAccounted, unaccounted(l, pt, lost))
			}
		}
		if pt.Loss.Authority != ledger.NoCluster {
			checkOutcomes(l, pt, r)
		}
	}
}

func unaccounted(l *ledger.Ledger, pt *ledger.Part, x ledger.LostRecord) property.Violation {
	lost := record.Record{Key: x.Key, Value: x.Value}
	what := ledger.Contents(&record.Batch{Base: x.Offset, Last: x.Offset, LeaderEpoch: x.Epoch, Records: []record.Record{lost}})
	v := property.Violation{Site: property.Site{Check: "truncated", Cluster: x.Cluster, Partition: pt.ID}}
	v.Facts[0] = l.Where(pt, x.Cluster) + " committed " + what
	for c, cp := range pt.In {
		for _, a := range cp.Acked {
			if a.Batch.Base <= x.Offset && x.Offset <= a.Batch.Last && slices.Contains(a.Batch.Records, record.Record{Key: x.Key, Value: x.Value}) {
				v.Facts[0], v.Events[0] = l.Where(pt, id.Cluster(c))+" acknowledged "+what+" to "+l.Name(a.Client), a.Index
			}
		}
	}
	active, why := pt.Loss.Authority, "no failover explains the loss"
	if active == ledger.NoCluster {
		active = x.Cluster
	}
	if s := l.StandingLog(pt, active); s != nil && x.Offset < s.Start {
		v.Site.Check, why = "below-log-start", "no failover or retention explains why that log starts at offset "+ledger.Num(s.Start)
	}
	v.Facts[1] = "the batch is missing from the final log of " + check.StandingReplica(l, pt, active)
	v.Sentence = v.Facts[0] + ", but " + v.Facts[1] + ": " + why
	return v
}

// checkOutcomes compares the commits that clients were told of with the log of the active cluster.
func checkOutcomes(l *ledger.Ledger, pt *ledger.Part, r *check.Reporter) {
	final := l.StandingLog(pt, pt.Loss.Authority)
	for c, cp := range pt.In {
		for _, a := range cp.Acked {
			r.Exercised(property.LossAccounted)
			if final == nil || !cp.Told(a.Batch) || !final.Mirrors(a.Batch) {
				continue
			}
			b := final.At(a.Batch.Base).Batch
			if final.Hidden(b) && !final.Cleaned(b) && !markerExpired(final, b) && !l.AccountsOutcome(pt, final, b) {
				lossCheck(r, l, pt, id.Cluster(c), committed.Producer(a.Batch.ProducerID)).Violated(property.LossAccounted,
					turnedUntold(&pt.Loss, l, pt, id.Cluster(c), &a))
			}
		}
	}
}

// turnedUntold says that a's transaction is not committed in the final log, and that nobody tells.
func turnedUntold(x *ledger.Losses, l *ledger.Ledger, pt *ledger.Part, c id.Cluster, a *ledger.Ack) property.Violation {
	final := check.StandingReplica(l, pt, x.Authority)
	return property.Violation{
		Site: property.Site{Check: "uncommitted"},
		Sentence: l.Where(pt, c) + " stored " + ledger.Contents(a.Batch) + " in a transaction (producer " + ledger.Num(a.Batch.ProducerID) +
			", epoch " + ledger.Num(int64(a.Batch.ProducerEpoch)) + ") that " + l.Name(a.Client) +
			" committed successfully, but the transaction is not committed in the final log of " + final +
			", and no failover explains that",
		Facts: [2]string{l.Name(a.Client) + " was told that the transaction committed",
			"the transaction is not committed in the final log of " + final},
		Events: [2]uint64{a.Index, 0}}
}
