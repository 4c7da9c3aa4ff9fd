package check

import (
	"cmp"
	"slices"

	"mirrorsim/checkers/internal/committed"
	"mirrorsim/checkers/ledger"
	"mirrorsim/checkers/property"
	"mirrorsim/model/record"
)

// An unclean election, or a power loss on a whole ISR, can remove committed batches. Kafka promises nothing about such damage.
// Checkers never look for it. They only state the class of each check, and the Reporter applies one rule:
//
//   - A structural check compares logs as they are, and is never excused. It may call the Reporter directly.
//   - A per-record check is excused if its batch is damaged.
//   - A derived check infers from the past what must be so now. It is excused once one of its partitions is damaged.
//
// Damage to an internal topic means that a coordinator has lost committed state. It excuses every derived check, but a per-record
// Class only if that state can have affected the record.

// Class reports the outcome of a per-record or derived check.
type Class struct {
	reporter *Reporter
	derived  bool
	excuse   string
}

// Structural starts a check that nothing excuses.
func Structural(r *Reporter) Class { return Class{reporter: r} }

// Limit starts a check whose failure is a documented limit of the protocol, such as the consequence of an operator's request.
func Limit(r *Reporter, why string) Class { return Class{reporter: r, excuse: why} }

// PerRecord starts a check that concerns only the batches of pt that evidence selects.
func PerRecord(r *Reporter, l *ledger.Ledger, pt *ledger.Part, evidence committed.Evidence) Class {
	return Class{reporter: r, excuse: cmp.Or(pt.Fault(0, evidence), l.InternalDamage(affects(pt, evidence)))}
}

// affects selects the batches of internal topics on which the records of pt that evidence selects depend: the partition's mirror state,
// by which its log is truncated, and for a record of a transaction the transaction state. Group offsets affect no record.
func affects(pt *ledger.Part, evidence committed.Evidence) committed.Evidence {
	transactional := func(cp *ledger.ClusterPart) bool {
		return slices.ContainsFunc(cp.History.Batches, func(x committed.Batch) bool { return x.Transactional && evidence(x.Batch) })
	}
	return func(b *record.Batch) bool {
		return committed.MirrorEntry(pt.ID)(b) || len(b.Transactions) > 0 && slices.ContainsFunc(pt.In, transactional)
	}
}

// Derived starts a check that relies on the history of the given partitions, and on the coordinators.
func Derived(r *Reporter, l *ledger.Ledger, parts ...*ledger.Part) Class {
	return Class{reporter: r, derived: true, excuse: l.Damage(committed.Any, parts...)}
}

// Exercised counts the check, and whether damage has made it blind.
func (c Class) Exercised(p property.ID) {
	c.reporter.Exercised(p)
	if c.derived && c.excuse != "" {
		c.reporter.rows[p].blind++
	}
}

// Violated reports a failure of the check.
func (c Class) Violated(p property.ID, v property.Violation) {
	c.reporter.violatedUnless(c.excuse, p, v)
}
