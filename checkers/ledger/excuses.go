package ledger

import (
	"cmp"

	"mirrorsim/checkers/internal/facts/committed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// Damage describes a fault outside the fault model that has damaged an internal topic, or else the evidence in one of the
// partitions. It returns "" if there is none.
//
// Deprecated: it includes damage that is unrelated to the partitions. The checkers use [Ledger.DamageTo].
func (l *Ledger) Damage(evidence committed.Evidence, parts ...*Part) string {
	why := l.internalDamage
	for _, pt := range parts {
		why = cmp.Or(why, pt.Fault(0, evidence))
	}
	return why
}

// Fault describes a fault outside the fault model that damaged the evidence on any cluster after the event since, or returns "".
func (pt *Part) Fault(since uint64, evidence committed.Evidence) (why string) {
	for _, cp := range pt.In {
		why = cmp.Or(why, cp.History.Fault(since, evidence))
	}
	return why
}

// InternalFault is like [Part.Fault] for the internal topics of cluster c.
func (l *Ledger) InternalFault(c id.Cluster, since uint64, evidence committed.Evidence) (why string) {
	for i := 0; l.internalDamage != "" && i < len(l.Parts); i++ {
		if pt := l.Parts[i]; l.Topics[pt.Topic].Internal {
			why = cmp.Or(why, pt.In[c].History.Fault(since, evidence))
		}
	}
	return why
}

// InternalDamage is like [Ledger.InternalFault] for all clusters and the whole run.
//
// Deprecated: it includes clusters that no mirror connects. The checkers use [Ledger.DamageTo].
func (l *Ledger) InternalDamage(evidence committed.Evidence) (why string) {
	for c := range l.Clusters {
		why = cmp.Or(why, l.InternalFault(id.Cluster(c), 0, evidence))
	}
	return why
}

// TransactionFault returns the damage to pt, on which the outcome of its transactions depends.
//
// Deprecated: the checkers use [Ledger.DamageTo].
func (l *Ledger) TransactionFault(pt *Part, _ *txn) string { return l.Damage(committed.Any, pt) }

func produced(x committed.Batch) bool { return x.Produced }

// StateExcuse describes a fault outside the fault model that damaged the __mirror_state topic of cluster c, or returns "".
func (l *Ledger) StateExcuse(c id.Cluster) string {
	return l.InternalFault(c, 0, func(b *record.Batch) bool { return len(b.States) > 0 })
}

// TransactionExcuse is like StateExcuse for __transaction_state.
func (l *Ledger) TransactionExcuse(c id.Cluster) string {
	return l.InternalFault(c, 0, func(b *record.Batch) bool { return len(b.Transactions) > 0 })
}
