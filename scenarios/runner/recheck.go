package runner

import "mirrorsim/scenarios/format"

// over reports whether the wait's condition is met. Conditions read only facts derived from the history, so a condition is
// evaluated again only after a new event.
func (d *done) over(r *Execution) bool {
	_, events, _ := r.World.Count()
	if events < d.recheckAt {
		return false
	}
	var met bool
	if d.holds != nil {
		met = d.holds(r)
	} else {
		_, met = d.met(r)
	}
	if !met {
		d.recheckAt = events + 1
	}
	return met
}

// predicate returns a test for the most common conditions that formats no message, and nil for the others.
func predicate(c format.Condition) func(*Execution) bool {
	switch c := c.(type) {
	case format.StateIs:
		return func(r *Execution) bool { return view{r}.State(c.TP) == c.State }
	case format.Quiet:
		return (*Execution).isQuiet
	case format.LagIs:
		return func(r *Execution) bool {
			lag, known := view{r}.Lag(c.TP)
			return known && lag == c.N
		}
	}
	return nil
}

// isQuiet is the condition quiet without its message. The run keeps the hint, because forks share the ledger and must not write to it.
func (r *Execution) isQuiet() (met bool) {
	met, r.quietHint = r.Ledger().QuietFrom(r.quietHint)
	return met
}
