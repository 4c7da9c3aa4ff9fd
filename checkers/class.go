package checkers

import (
	"cmp"
	"slices"

	"mirrorsim/checkers/internal/committed"
	"mirrorsim/checkers/ledger"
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
// check only if that state can have affected the record.

// check reports the outcome of a per-record or derived check.
type check struct {
	reporter *Reporter
	derived  bool
	excuse   string
}

func (r *Reporter) structural() check { return check{reporter: r} }

// limit starts a check whose failure is a documented limit of the protocol, such as the consequence of an operator's request.
func (r *Reporter) limit(why string) check { return check{reporter: r, excuse: why} }

// perRecord starts a check that concerns only the batches of pt that evidence selects.
func (r *Reporter) perRecord(l *Ledger, pt *ledger.Part, evidence committed.Evidence) check {
	return check{reporter: r, excuse: cmp.Or(pt.Fault(0, evidence), l.InternalDamage(affects(pt, evidence)))}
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

// derived starts a check that relies on the history of the given partitions, and on the coordinators.
func (r *Reporter) derived(l *Ledger, parts ...*ledger.Part) check {
	return check{reporter: r, derived: true, excuse: l.Damage(committed.Any, parts...)}
}

// Exercised counts the check, and whether damage has made it blind.
func (c check) Exercised(p ID) {
	c.reporter.Exercised(p)
	if c.derived && c.excuse != "" {
		c.reporter.rows[p].blind++
	}
}

// Violated reports a failure of the check.
func (c check) Violated(p ID, v Violation) { c.reporter.violatedUnless(c.excuse, p, v) }
