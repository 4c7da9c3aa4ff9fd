package ledger

import (
	"slices"

	"mirrorsim/checkers/internal/facts/atomicity"
	"mirrorsim/checkers/internal/facts/processing"
	"mirrorsim/model/event"
)

// Records keeps the book of each partition: every record that a producer has sent, what the producer was told, and who deleted the record
// on purpose. It also follows the transaction coordinators and the processors.
//
// It draws no conclusion. [Accounting] compares the books with the logs.
type Records struct {
	ledger *Ledger

	openWrites   []openWrite       // never changed in place
	Transactions []Coordinated     // by cluster and transactional id
	atomicity    atomicity.Tracker // never changed in place
	apps         []processing.App  // the processors that have been started
}

// unshare completes a copy of rs.
func (rs *Records) unshare() {
	rs.Transactions = slices.Clone(rs.Transactions)
	rs.apps = slices.Clone(rs.apps)
	for i := range rs.apps {
		rs.apps[i] = rs.apps[i].Clone()
	}
}

// appendState leaves out the books, which are appended with their partitions.
func (rs *Records) appendState(dst []byte, l *Ledger) []byte {
	var open uint64
	for _, x := range rs.openWrites {
		open += event.MixBatch(uint64(x.client)<<40|uint64(x.cluster)<<32|uint64(l.Parts[x.slot].ID.Word()), x.batch)
	}
	dst = rs.atomicity.AppendState(Words(dst, open))
	for _, x := range rs.Transactions {
		dst = Words(dst, uint64(x.Cluster)<<16|uint64(x.Client)<<8|uint64(x.state), uint64(x.Producer), uint64(uint32(x.Epoch)))
	}
	for i := range rs.apps {
		dst = rs.apps[i].AppendState(dst)
	}
	return dst
}
