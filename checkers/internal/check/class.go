package check

import (
	"cmp"

	"mirrorsim/checkers/internal/committed"
	"mirrorsim/checkers/internal/depend"
	"mirrorsim/checkers/ledger"
	"mirrorsim/checkers/property"
)

// An unclean election, or a power loss on a whole ISR, can remove committed batches. Kafka promises nothing about such damage.
// Checkers never look for it. They state the class of each check and what it depends on, and the Reporter applies one rule: damage
// excuses a violation only if the check depends on the damaged batch, and the damage could reach it before the observation.
//
//   - A structural check compares logs as they are, and depends on nothing. It may call the Reporter directly.
//   - A per-record check depends on its batches, on the transactional ids that wrote them, and on their partition's mirror state.
//   - A derived check infers from the past what must be so now. It depends on its partition's log and mirror state, and on the keys of
//     other internal topics that it names.
//   - A check of stored state depends only on the keys that it names.

// Class reports the outcome of a check.
type Class struct {
	reporter *Reporter
	derived  bool
	excuse   string
}

// Structural starts a check that nothing excuses.
func Structural(r *Reporter) Class { return Class{reporter: r} }

// Limit starts a check whose failure is a documented limit of the protocol, such as the consequence of an operator's request.
func Limit(r *Reporter, why string) Class { return Class{reporter: r, excuse: why} }

// PerRecord starts a check that concerns only the batches that evidence selects.
func PerRecord(r *Reporter, l *ledger.Ledger, at depend.Place, evidence committed.Evidence, more ...depend.Dependency) Class {
	own := l.DamageTo(at.Log(evidence), at.MirrorStates(), at.Writers(evidence))
	return Class{reporter: r, excuse: cmp.Or(own, l.DamageTo(more...))}
}

// Derived starts a check that relies on the whole history of a partition.
func Derived(r *Reporter, l *ledger.Ledger, at depend.Place, more ...depend.Dependency) Class {
	own := l.DamageTo(at.Log(committed.Any), at.MirrorStates())
	return Class{reporter: r, derived: true, excuse: cmp.Or(own, l.DamageTo(more...))}
}

// Stored starts a check that relies on what coordinators have stored, and on no partition's log.
func Stored(r *Reporter, l *ledger.Ledger, dependencies ...depend.Dependency) Class {
	return Class{reporter: r, derived: true, excuse: l.DamageTo(dependencies...)}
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
