package loss

import (
	"slices"

	"mirrorsim/checkers/internal/checks"
	"mirrorsim/checkers/ledger"
	"mirrorsim/checkers/property"
	"mirrorsim/checkers/spell"
	"mirrorsim/checkers/symptom"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// checkCleaner verifies, for durability, what a cleaner has removed from one batch. The batch must be below the last stable offset,
// and each removed record must be aborted or superseded. A scenario that lists the offsets to keep is held only to the first rule.
// It may also expire a transaction marker, once no batch of the transaction is left. A tombstone must take the older values
// of its key with it, whenever it is removed.
func checkCleaner(l *ledger.Ledger, pt *ledger.Part, e *event.Event, r *checks.Reporter) {
	r.Exercised(property.Durability)
	cleaned := typed.AsCompacted(e)
	s, where := pt.Replicas[e.Node], l.Replica(pt, e.Node)
	stable := s.LastStable()
	if len(l.Cut) > 0 && l.Cut[0].Batch.Transactional && s.InOpenTransaction(l.Cut[0].Batch) {
		stable = min(stable, max(l.Cut[0].Batch.Base, s.Start)) // LastStable no longer sees the batch that e removed
	}
	if cleaned.End > stable {
		subject := checks.Replica(l, symptom.WrongDeletion, pt, e.Node).At(cleaned.End)
		r.Violated(property.Durability,
			checks.WithHarm(property.Hazard, subject.Complaint(where+" was compacted up to offset "+spell.Num(cleaned.End)+
				", beyond its last stable offset "+spell.Num(stable), "the last stable offset is "+spell.Num(stable),
				"compaction removed records up to offset "+spell.Num(cleaned.End), 0, e)))
		return
	}
	var why string
	switch {
	case len(l.Cut) == 0 || l.Cut[0].Now == nil:
	case cleaned.ByKey:
		why = wronglyCleaned(s, l.Cut[0].Now, cleaned.Batch, stable)
	case !l.Cut[0].Now.IsData():
		why = wronglyExpired(s, l.Cut[0].Now)
	default:
		why = wronglyRevived(s, removedTombstones(l, pt, e, cleaned))
	}
	if why != "" {
		subject := checks.Replica(l, symptom.WrongDeletion, pt, e.Node).Batch(l.Cut[0].Now)
		did := "the cleaner of " + where + " compacted " + spell.Contents(l.Cut[0].Now)
		r.Violated(property.Durability, subject.Complaint(did+", but "+why, why, did, l.Cut[0].Index, e))
	}
}

// wronglyCleaned says why b may not be reduced to left, which is nil if nothing is left. It returns "" if it may.
func wronglyCleaned(s *ledger.Shadow, b, left *record.Batch, stable int64) string {
	switch {
	case !b.IsData():
		return "markers must be kept"
	case left != nil && (!b.Covers(left) || left.LeaderEpoch != b.LeaderEpoch || left.ProducerID != b.ProducerID):
		return "the remaining batch differs from the original"
	case s.Hidden(b):
		return ""
	}
	for i := range b.Size() {
		offset := b.OffsetOf(i)
		kept := left != nil && (left.Deltas == nil || slices.Contains(left.Deltas, int32(offset-b.Base)))
		if !kept && offset >= s.Start && !superseded(s, keyOf(b, i), offset, stable) {
			return "offset " + spell.Num(offset) + " held the newest committed value of its key"
		}
	}
	return ""
}

// wronglyExpired says why a control batch may not be removed. It returns "" if it may.
func wronglyExpired(s *ledger.Shadow, marker *record.Batch) string {
	if marker.Control != record.Commit && marker.Control != record.Abort {
		return "only transaction markers expire"
	}
	if left := s.BatchesEndedBy(marker); len(left) > 0 {
		return "its transaction still has " + spell.Batch(left[0])
	}
	return ""
}

// superseded reports whether s has a committed record with that key above offset and below stable.
func superseded(s *ledger.Shadow, key recordKey, offset, stable int64) bool {
	for _, x := range s.Log[s.Position(offset):s.Position(stable)] {
		for i := 0; x.Now != nil && i < x.Now.Size(); i++ {
			if x.Now.OffsetOf(i) > offset && keyOf(x.Now, i) == key && !s.Hidden(x.Now) {
				return true
			}
		}
	}
	return false
}

// recordKey is a compaction key. It is derived here, not in the model, so that a cleaner with the wrong key is caught.
type recordKey struct {
	kind      uint8
	name      uint64
	partition id.Partition
}

func keyOf(b *record.Batch, i int) recordKey {
	switch {
	case i < len(b.States):
		return recordKey{uint8(b.States[i].Kind), uint64(b.States[i].Mirror), b.States[i].Partition}
	case i < len(b.Transactions):
		return recordKey{name: uint64(b.Transactions[i].Client)}
	case i < len(b.Groups):
		return recordKey{uint8(b.Groups[i].Kind), uint64(b.Groups[i].Group.Client), b.Groups[i].Partition}
	case i < len(b.Records):
		return recordKey{name: b.Records[i].Key}
	}
	return recordKey{}
}
