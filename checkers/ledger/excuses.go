package ledger

import (
	"cmp"
	"slices"

	"mirrorsim/checkers/internal/committed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// Fault describes a fault outside the fault model that damaged the evidence on any cluster after the event since, or returns "".
func (pt *Part) Fault(since uint64, evidence committed.Evidence) (why string) {
	for _, cp := range pt.In {
		why = cmp.Or(why, cp.History.Fault(since, evidence))
	}
	return why
}

// InternalFault is like [Part.Fault] for the internal topics of cluster c.
func (l *Ledger) InternalFault(c id.Cluster, since uint64, evidence committed.Evidence) (why string) {
	for _, pt := range l.Parts {
		if l.Topics[pt.Topic].Internal {
			why = cmp.Or(why, pt.In[c].History.Fault(since, evidence))
		}
	}
	return why
}

// TransactionFault is like [Part.Fault] for the batches, the marker and the coordinator's records of a transaction. It also
// covers a lost reset marker, which may end a mirrored transaction and keeps a mirrored producer of the same id from fencing a
// local one, and a lost mirror state, without which a stop takes a mirrored transaction for a local one.
func (l *Ledger) TransactionFault(pt *Part, x *txn) string {
	evidence := committed.Transaction(x.producer, x.epoch)
	why := pt.Fault(0, func(b *record.Batch) bool {
		// Its own marker, which has the next epoch, can lie below x.First if the log has lost its first batches.
		return evidence(b) && (b.Last >= x.First || !b.IsData() && int32(b.ProducerEpoch) > x.epoch)
	})
	for c, cp := range pt.In {
		at := cp.History.At(x.First) // empty once every log has deleted the batch
		local := slices.ContainsFunc(at, produced)
		if local || len(at) == 0 {
			why = cmp.Or(why, l.InternalFault(id.Cluster(c), 0, evidence))
		}
		if !local {
			why = cmp.Or(why, cp.ResetSkipped())
		}
		sameID := func(b committed.Batch) bool { return b.Mirrored > 0 && b.ProducerID == x.producer }
		if !local && l.Topology.ResetClosesTransactions || slices.ContainsFunc(cp.History.Below(x.First), sameID) {
			why = cmp.Or(why, cp.ResetGone(l.StandingLog(pt, id.Cluster(c))))
		}
	}
	return why
}

func produced(x committed.Batch) bool { return x.Produced }

// StateExcuse describes a fault outside the fault model that damaged the __mirror_state topic of cluster c, or returns "".
func (l *Ledger) StateExcuse(c id.Cluster) string {
	return l.InternalFault(c, 0, func(b *record.Batch) bool { return len(b.States) > 0 })
}

// TransactionExcuse is like StateExcuse for __transaction_state.
func (l *Ledger) TransactionExcuse(c id.Cluster) string {
	return l.InternalFault(c, 0, func(b *record.Batch) bool { return len(b.Transactions) > 0 })
}
