package checkers

import (
	"mirrorsim/checkers/internal/committed"
	"mirrorsim/checkers/ledger"
)

// An unclean election, or a power loss on a whole ISR, can remove committed batches. Kafka promises nothing about such damage.
// Checkers never look for it. They only state the class of each check, and the Reporter applies one rule:
//
//   - A structural check compares logs as they are, and is never excused. It may call the Reporter directly.
//   - A per-record check is excused if its batch is damaged.
//   - A derived check infers from the past what must be so now. It is excused once one of its partitions is damaged.
//
// Damage to an internal topic excuses both of the latter, because a coordinator has then lost committed state.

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
	return check{reporter: r, excuse: l.Damage(evidence, pt)}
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
