package checkers

import (
	"cmp"
	"fmt"

	"mirrorsim/checkers/internal/committed"
	"mirrorsim/checkers/internal/owed"
	"mirrorsim/checkers/ledger"
	"mirrorsim/model/record"
)

// checkPromotion reports the owed records that a leader does not serve when it becomes writable. Each loss is reported once.
func (c *promotionKeeps) checkPromotion(e replicaEvent, r *Reporter) {
	records := c.list(e).All()
	if len(records) > 0 {
		r.Exercised(PromotionKeeps)
	}
	var lost, damaged []owed.Record
	var excuse string
	newest := newestOfKeys{log: e.log, records: records}
	for i := range records {
		switch x := &records[i]; {
		case x.Status == owed.Deleted:
		case serves(e.log, x): // even if an earlier leader had released it
			x.Status, x.Dropped = owed.Owed, nil
		case x.Status == owed.Released:
		case c.deletedOnSource(e, x):
			x.Status = owed.Deleted
		case wasCompacted(e, x) && newest.supersedes(x):
			x.Dropped = nil
		default:
			x.Status = owed.Released
			if why := damageTo(e, x); why != "" {
				damaged, excuse = append(damaged, *x), cmp.Or(excuse, why)
			} else {
				lost = append(lost, *x)
			}
		}
	}
	if len(lost) > 0 {
		r.Violated(PromotionKeeps, lostAtPromotion(e, lost))
	}
	if len(damaged) > 0 {
		r.limit(excuse).Violated(PromotionKeeps, lostAtPromotion(e, damaged))
	}
}

// deletedOnSource reports whether the source has deleted x since the cluster dropped it.
func (c *promotionKeeps) deletedOnSource(e replicaEvent, x *owed.Record) bool {
	if x.Dropped == nil || x.Dropped.Source == ledger.NoCluster {
		return false
	}
	theirs := c.at(e.ledger, e.part, x.Dropped.Source).Find(x.Offset, x.Record)
	return theirs == nil || theirs.Status == owed.Deleted // the source owed it at the drop, so only a deletion can have ended the entry
}

// wasCompacted reports whether a cleaner is the reason why the leader's log lacks x. It may be that of a log which this one has copied.
func wasCompacted(e replicaEvent, x *owed.Record) bool {
	if e.log.Mirrors(x.Batch) {
		return !e.log.At(x.Batch.Base).HoldsAt(x.Offset)
	}
	for _, cp := range e.part.In {
		if x.Offset < e.log.End && cp.History.Has(x.Batch, func(b committed.Batch) bool { return b.Emptied }) {
			return true
		}
	}
	return false
}

// newestOfKeys finds the newest committed record of each key. It reads the log only if it is asked.
type newestOfKeys struct {
	log     *Shadow
	records []owed.Record
	offsets map[uint64]int64
}

// supersedes reports whether x's key has a newer record that the log serves, or that was deleted from it on purpose.
func (n *newestOfKeys) supersedes(x *owed.Record) bool {
	if n.offsets == nil {
		n.offsets = map[uint64]int64{}
		for _, entry := range n.log.Log {
			if entry.Now != nil && !n.log.Hidden(entry.Batch) {
				for i, r := range entry.Now.Records {
					n.offsets[r.Key] = entry.Now.OffsetOf(i)
				}
			}
		}
		for _, y := range n.records {
			if y.Status == owed.Deleted && n.log.Mirrors(y.Batch) {
				n.offsets[y.Key] = max(n.offsets[y.Key], y.Offset)
			}
		}
	}
	return n.offsets[x.Key] > x.Offset
}

// damageTo describes the damage that can explain the loss of x, or returns "". That is damage to x itself, to its COMMIT marker, to
// the record that it was compacted in favour of, or to the stored state by which it was truncated.
func damageTo(e replicaEvent, x *owed.Record) string {
	compacted := wasCompacted(e, x)
	why := e.part.Fault(0, func(b *record.Batch) bool {
		endsTransaction := x.Batch.Transactional && b.Control == record.Commit && b.ProducerID == x.Batch.ProducerID && b.Base > x.Offset
		return committed.SameRecords(b, x.Batch) || endsTransaction || compacted && committed.Supersedes(x.Key, x.Offset)(b)
	})
	if x.Dropped != nil {
		return cmp.Or(why, x.Dropped.Excuse)
	}
	return why
}

func lostAtPromotion(e replicaEvent, lost []owed.Record) Violation {
	l, first := e.ledger, &lost[0]
	what := ledger.Contents(&record.Batch{Base: first.Offset, Last: first.Offset, LeaderEpoch: first.Batch.LeaderEpoch,
		Records: []record.Record{first.Record}})
	promoted := fmt.Sprintf("%s became writable without %s that the cluster had committed", l.Replica(e.part, e.Node),
		ledger.Several(len(lost), "record", "records"))
	how, since := "is missing from its log", first.Committed
	switch {
	case wasCompacted(e, first):
		how = "was compacted, and no newer record of its key is left"
	case e.log.Mirrors(first.Batch) && first.Offset >= e.log.Start:
		how = "has lost its COMMIT marker"
	case first.Dropped != nil:
		how = "was dropped by broker " + l.Name(first.Dropped.Leader) + " and not copied again"
	}
	if first.Dropped != nil {
		since = first.Dropped.Index
	}
	return ledger.Complaint(promoted+": "+what+" "+how, what+" "+how, promoted, since, e.Event)
}
