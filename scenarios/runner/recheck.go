package runner

import (
	"mirrorsim/model/id"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/clock"
)

// over reports whether the wait's condition is met. Conditions read only facts derived from the history, so a condition is
// evaluated again only after a new event.
func (d *done) over(r *Execution) bool {
	_, events, _ := r.World.Count()
	if events < d.recheckAt {
		return false
	}
	met := d.evaluate(r)
	if !met {
		d.recheckAt = events + 1
	}
	return met
}

// evaluate reports whether the condition is met now. Of a wait for whole topics, it looks only at the partition that failed last,
// until that one passes.
func (d *done) evaluate(r *Execution) bool {
	if d.holds != nil {
		return d.holds(r)
	}
	if d.obstacle != nil && d.obstacle(view{r}) {
		return false
	}
	_, met := d.met(r)
	if !met {
		d.obstacle = format.Obstacle(d.cond, view{r})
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

// earliestEndOfWait returns a time before which polls alone cannot end the current wait. They can end only a wait for metadata syncs.
func (r *Execution) earliestEndOfWait() id.Duration {
	if r.At.Phase != UnderWay {
		return clock.Never
	}
	until, ok := r.At.Steps[r.At.Next].Step.Do.(*format.Until)
	if !ok {
		return clock.Never
	}
	syncs, ok := until.Cond.(format.PassesAre)
	if !ok {
		return clock.Never
	}
	done, _ := view{r}.Passes(syncs.Mirror)
	return r.World.Now() + id.Duration(int(syncs.N)-done-1)*r.Settings.MetadataRefresh
}
