package ledger

import (
	"slices"

	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// unmarked returns the records that a replica holds without the marker that ended their transaction, and with another outcome.
// A cleaner removed that marker before the replica copied it, so the transaction stayed open until the producer's next marker.
// The replica's shadow lists such a marker, but does not hold it.
func (a *audit) unmarked(marker record.Control) []LostRecord {
	var all LossList
	outcome := committedTxn
	if marker == record.Abort {
		outcome = aborted
	}
	for n, s := range a.pt.Replicas {
		for i := 0; s != nil && s.Compacted && i < len(s.Log); i++ {
			x := &s.Log[i]
			if x.Now != nil || x.Batch.Control != marker {
				continue
			}
			for _, b := range s.BatchesEndedBy(x.Batch) {
				if t := s.TransactionOf(b); t == nil || a.outcomeOf(t) != outcome {
					all.Add(a.Cluster(id.Node(n)), b)
				}
			}
		}
	}
	return distinct(a.records(all.Live))
}

// outcomeOf returns how t has ended for a consumer of its log.
func (a *audit) outcomeOf(t *Transaction) ending {
	if t.How == dropped && a.Topology.ResetAbortsTransactions {
		return aborted
	}
	return t.How
}

// markerExpired reports whether a cleaner removed the COMMIT marker of the transaction of b before the log copied it.
func (s *Shadow) markerExpired(b *record.Batch) bool {
	for _, x := range s.Log[s.Position(b.Last+1):] {
		if m := x.Batch; m.ProducerID == b.ProducerID && (m.Control == record.Commit || m.Control == record.Abort) {
			return m.Control == record.Commit && x.Now == nil
		}
	}
	return false
}

// BatchesEndedBy returns the batches of the transaction that marker ended, as far as compaction has left them.
func (s *Shadow) BatchesEndedBy(marker *record.Batch) (batches []*record.Batch) {
	for _, x := range slices.Backward(s.Log[:s.Position(marker.Base)]) {
		switch b := x.Batch; {
		case b.ProducerID != marker.ProducerID || !b.Transactional:
		case !b.IsData():
			return batches
		case x.Now != nil:
			batches = append(batches, x.Now)
		}
	}
	return batches
}
