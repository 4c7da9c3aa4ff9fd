package checks

import (
	"cmp"

	"mirrorsim/checkers/internal/facts/committed"
	"mirrorsim/checkers/internal/facts/depend"
	"mirrorsim/checkers/ledger"
	"mirrorsim/checkers/property"
)

// An unclean election, or a power loss on a whole ISR, can remove committed batches. Kafka promises nothing about such damage.
// Checkers never look for it. They state the class of each check and what it depends on, and the Reporter applies one rule: damage
// excuses a violation only if the check depends on the damaged batch, and the damage could reach it before the observation.
//
//   - A structural check compares logs as they are, and depends on nothing. It may call the Reporter directly.
//   - A per-record check depends on its batches, on the transactional ids that wrote them, and on the mirror state that their partition
//     has had since they were committed.
//   - A derived check infers from an earlier event what must be so now. It depends on its partition's log and mirror state since that
//     event, and on the batches and keys that it names. Earlier damage is part of its input.
//   - A check of stored state depends only on the batches and keys that it names.

// Class reports the outcome of a check.
type Class struct {
	reporter *Reporter
	derived  bool
	excuse   string
	deferred string // the reason why its time bound has not passed yet; see Bounded
}

// Structural starts a check that nothing excuses.
func Structural(r *Reporter) Class { return Class{reporter: r} }

// Limit starts a check whose failure is a documented limit of the protocol, such as the consequence of an operator's request.
func Limit(r *Reporter, why string) Class { return Class{reporter: r, excuse: why} }

// PerRecord starts a check that concerns only the batches that evidence selects.
func PerRecord(r *Reporter, l *ledger.Ledger, at depend.Place, evidence committed.Evidence, more ...depend.Dependency) Class {
	var since uint64
	if pt := l.Seek(at.Partition); pt != nil {
		since = committed.FirstCommit(&pt.In[at.Cluster].History, evidence)
	}
	own := l.Histories.DamageTo(at.Log(evidence), depend.Since(at.MirrorStates(), since), at.Writers(evidence))
	return Class{reporter: r, excuse: cmp.Or(own, l.Histories.DamageTo(more...))}
}

// Derived starts a check of an operation that began at an event, and relies on all that has happened to a partition since.
func Derived(r *Reporter, l *ledger.Ledger, at depend.Place, began uint64, more ...depend.Dependency) Class {
	own := l.Histories.DamageTo(depend.Since(at.Log(committed.Any), began), depend.Since(at.MirrorStates(), began))
	return Class{reporter: r, derived: true, excuse: cmp.Or(own, l.Histories.DamageTo(more...))}
}

// Stored starts a check that relies only on its dependencies.
func Stored(r *Reporter, l *ledger.Ledger, dependencies ...depend.Dependency) Class {
	return Class{reporter: r, derived: true, excuse: l.Histories.DamageTo(dependencies...)}
}

// Exercised counts the check, and whether damage has made it blind.
func (c Class) Exercised(p property.ID) {
	if c.deferred != "" {
		return
	}
	c.reporter.Exercised(p)
	if c.derived && c.excuse != "" {
		x := &c.reporter.rows[p]
		x.blind++
		x.notJudged = cmp.Or(x.notJudged, c.excuse)
	}
}

// Violated reports a failure of the check.
func (c Class) Violated(p property.ID, v property.Violation) {
	if c.deferred != "" {
		Suspend(c.reporter, p, c.deferred)
		return
	}
	c.reporter.violatedUnless(c.excuse, p, v)
}

// Suspend records that a check of p was not made, and why.
func Suspend(r *Reporter, p property.ID, why string) {
	x := &r.rows[p]
	x.suspended++
	x.notJudged = cmp.Or(x.notJudged, why)
}
