package loss

import (
	"fmt"
	"slices"

	"mirrorsim/checkers/internal/about"
	"mirrorsim/checkers/internal/checks"
	"mirrorsim/checkers/internal/facts/book"
	"mirrorsim/checkers/internal/facts/committed"
	"mirrorsim/checkers/ledger"
	"mirrorsim/checkers/property"
	"mirrorsim/checkers/spell"
	"mirrorsim/checkers/symptom"
	"mirrorsim/model/event"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// lossAccountedChecker checks that every loss in the ledger's account has a justified fate. An unexplained record violates the property,
// and so does an acknowledged one that a fault removed, unless that fault is its excuse.
type lossAccountedChecker struct{ checks.Defaults }

func (lossAccountedChecker) Properties() []property.ID { return []property.ID{property.LossAccounted} }

func (lossAccountedChecker) Kinds() []event.Kind { return nil }

func (c lossAccountedChecker) Clone() checks.Checker { return c }

func (lossAccountedChecker) Observe(*ledger.Ledger, *event.Event, *checks.Reporter) {}

// Finish judges every partition that was failed over or has lost records.
func (lossAccountedChecker) Finish(l *ledger.Ledger, r *checks.Reporter) {
	for _, report := range l.LossReports() {
		pt := l.Seek(report.Partition)
		if !pt.Loss.Judged(pt) && len(report.Unexplained) == 0 {
			continue
		}
		for range report.Promised {
			r.Exercised(property.LossAccounted)
		}
		for _, x := range report.Missing {
			switch {
			case x.Fate == book.Unexplained:
				reportMissing(l, pt, x, recordAndSuccessors(l.Logs.OfCluster(pt, x.On), x.LostRecord), r)
			case x.Fate == book.Faulted && x.Acknowledged:
				reportMissing(l, pt, x, committed.Offsets(x.Offset, x.Offset), r)
			}
		}
	}
}

// reportMissing reports a record that a cluster has in a transaction that its log does not commit, or else lacks. In that case, damage to
// the given evidence excuses it.
func reportMissing(l *ledger.Ledger, pt *ledger.Part, x ledger.AccountEntry, evidence committed.Evidence, r *checks.Reporter) {
	if b := batchWith(l.Logs.OfCluster(pt, x.On), x.LostRecord); b != nil {
		lossCheck(r, l, pt, x, committed.Producer(b.ProducerID)).Violated(property.LossAccounted, uncommittedBatch(l, pt, x, b))
		return
	}
	lossCheck(r, l, pt, x, evidence).Violated(property.LossAccounted, missingRecord(l, pt, x))
}

// recordAndSuccessors selects x. If the cleaner of the log has removed x, it also selects the markers of the transactions that have a
// newer record of its key, because those decide whether x is superseded. The log may be nil.
func recordAndSuccessors(log *ledger.Shadow, x ledger.LostRecord) committed.Evidence {
	own := committed.Record(x.Key, x.Value)
	if log == nil || log.Outlived() || x.Offset < log.Start {
		return own
	}
	rest := log.Log[log.Position(x.Offset):]
	if len(rest) == 0 || !contains(rest[0].Batch, x) || contains(rest[0].Now, x) {
		return own
	}
	var producers []int64
	for _, entry := range rest {
		for k := range book.KeysOf(entry.Now) {
			if k.Key == x.Key && k.Offset > x.Offset && entry.Batch.Transactional {
				producers = append(producers, entry.Batch.ProducerID)
			}
		}
	}
	return func(b *record.Batch) bool {
		return own(b) || !b.IsData() && b.Base > x.Offset && slices.Contains(producers, b.ProducerID)
	}
}

// batchWith returns the batch in which a log has x, or had it until compaction removed it as aborted. Otherwise it returns nil. The log
// may be nil.
func batchWith(log *ledger.Shadow, x ledger.LostRecord) *record.Batch {
	if log == nil || log.Outlived() || x.Offset < log.Start {
		return nil
	}
	rest := log.Log[log.Position(x.Offset):]
	if len(rest) == 0 || !contains(rest[0].Batch, x) {
		return nil
	}
	if entry := rest[0]; contains(entry.Now, x) || ledger.AbortedIn(rest, entry.Batch) {
		return entry.Batch
	}
	return nil
}

// contains reports whether a batch, which may be nil, has x.
func contains(b *record.Batch, x ledger.LostRecord) bool {
	return b != nil && b.Base <= x.Offset && x.Offset <= b.Last && slices.Contains(b.Records, record.Record{Key: x.Key, Value: x.Value})
}

// acknowledgement returns the acks=all acknowledgement of x and the cluster that gave it, or nil if the ledger has none.
func acknowledgement(pt *ledger.Part, x ledger.LostRecord) (ack *ledger.Ack, by id.Cluster) {
	for c, cp := range pt.In {
		for i := range cp.Acked {
			if contains(cp.Acked[i].Batch, x) {
				ack, by = &cp.Acked[i], id.Cluster(c)
			}
		}
	}
	return ack, by
}

// lostSubject starts the subject of a violation by the loss of x, which the final log of another cluster may show.
func lostSubject(l *ledger.Ledger, s symptom.Symptom, pt *ledger.Part, x ledger.AccountEntry) about.Subject {
	return checks.Partition(l, s, pt, x.Cluster).ComparedWith(x.On).On(checks.StandingBroker(l, pt, x.On))
}

func missingRecord(l *ledger.Ledger, pt *ledger.Part, x ledger.AccountEntry) property.Violation {
	lost := record.Record{Key: x.Key, Value: x.Value}
	b := &record.Batch{Base: x.Offset, Last: x.Offset, LeaderEpoch: x.Epoch, Records: []record.Record{lost}}
	what := spell.Contents(b)
	v := lostSubject(l, symptom.MissingRecord, pt, x).Batch(b).Violation("", [2]string{}, [2]uint64{})
	v.Site = property.Site{Check: "truncated", Cluster: x.Cluster, Partition: pt.ID}
	v.Facts[0] = l.Where(pt, x.Cluster) + " committed " + what
	removed := ""
	if ack, by := acknowledgement(pt, x.LostRecord); ack != nil {
		v.Facts[0], v.Events[0] = l.Where(pt, by)+" acknowledged "+what+" to "+l.Name(ack.Client), ack.Index
		if x.Cluster != by && x.Cluster != x.On {
			removed = "was removed from " + l.Where(pt, x.Cluster) + " and "
		}
	}
	why := "no failover explains the loss"
	if s := l.Logs.OfCluster(pt, x.On); s != nil && x.Offset < s.Start {
		v.Detail.Symptom = symptom.HighLogStart
		v.Site.Check, why = "below-log-start", "no failover or retention explains why that log starts at offset "+spell.Num(s.Start)
	}
	v.Facts[1] = "the batch " + removed + "is missing from the final log of " + checks.StandingReplica(l, pt, x.On)
	v.Sentence = v.Facts[0] + ", but " + v.Facts[1] + ": " + why
	return v
}

// uncommittedBatch says that a client committed the transaction of b, and that the final log does not.
func uncommittedBatch(l *ledger.Ledger, pt *ledger.Part, x ledger.AccountEntry, b *record.Batch) property.Violation {
	v := lostSubject(l, symptom.LostCommit, pt, x).Batch(b).Violation("", [2]string{}, [2]uint64{})
	v.Site.Check = "uncommitted"
	client := "its producer"
	if ack, _ := acknowledgement(pt, x.LostRecord); ack != nil {
		client, v.Events[0] = l.Name(ack.Client), ack.Index
	}
	v.Facts[0] = client + " was told that the transaction committed"
	v.Facts[1] = "the transaction is not committed in the final log of " + checks.StandingReplica(l, pt, x.On)
	v.Sentence = fmt.Sprintf("%s stored %s in a transaction (producer %d, epoch %d) that %s committed successfully, but %s, "+
		"and no failover explains that", l.Where(pt, x.Cluster), spell.Contents(b), b.ProducerID, b.ProducerEpoch, client, v.Facts[1])
	return v
}
