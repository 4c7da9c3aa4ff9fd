package checks

import (
	"mirrorsim/checkers/ledger"
	"mirrorsim/checkers/property"
	"mirrorsim/model/id"
)

// After returns a time bound for [Class.Bounded] that passes once limit has.
func After(l *ledger.Ledger, limit id.Duration) func(from id.Duration) bool {
	return func(from id.Duration) bool { return l.Now-from > limit }
}

// Bounded gives the check a time bound on work that could begin at the time began. hasPassed reports whether the bound has passed if it
// counts from a given time. due is false if it has not passed since began.
//
// The bound counts only from the last fault or change of leadership that can have delayed w. If that defers it, the class counts a
// failure as a suspended check, and not as a violation.
func (c Class) Bounded(l *ledger.Ledger, w Work, began id.Duration, hasPassed func(from id.Duration) bool) (_ Class, due bool) {
	if !hasPassed(began) {
		return c, false
	}
	if end, fault := w.FaultsEnd(l); !hasPassed(end) {
		c.deferred = "its time bound was suspended by a fault of " + l.Name(fault.From)
		if fault.From != fault.To {
			c.deferred = "its time bound was suspended by a fault of the link from " + l.Name(fault.From) + " to " + l.Name(fault.To)
		}
	} else if !hasPassed(w.lastChange(l)) {
		c.deferred = "its time bound began again when a leader, an ISR, a registration or the controller changed"
	}
	return c, true
}

// Elapsed reports whether w has had more than limit since began, undisturbed. If only a disturbance makes that false, it records a
// suspended check of p.
func Elapsed(r *Reporter, p property.ID, l *ledger.Ledger, w Work, began, limit id.Duration) bool {
	class, due := Structural(r).Bounded(l, w, began, After(l, limit))
	if class.deferred != "" {
		Suspend(r, p, class.deferred)
	}
	return due && class.deferred == ""
}
