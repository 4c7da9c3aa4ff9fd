package runner

import (
	"mirrorsim/checkers/liveness"
	"mirrorsim/model/id"
	"mirrorsim/scenarios/format"
)

// condition tells whether something is so in a run by now; if not, it says in words what is so instead. It works on the run that
// it is given: that may be a fork of the one in which it was made.
type condition func(view) (string, bool)

var (
	always condition = func(view) (string, bool) { return "", true }
	never  condition = func(view) (string, bool) { return "", false }
	quiet  condition = view.Quiet
)

// done says when an act has completed, and how long that may take.
type done struct {
	met   condition
	holds func(view) bool  // met without the cost of its message; may be nil
	cond  format.Condition // of an until step; nil for any other
	limit id.Duration

	orGoOn bool // one that has not completed by then is no failure
	atRest bool // the run need not go on behind it

	recheckAt uint64          // the condition is known to be false while the history has fewer events
	obstacle  format.Obstacle // why the condition was false when it was last evaluated; may be nil
}

var (
	atOnce    = done{met: always}
	onceQuiet = done{met: quiet, holds: view.isQuiet}
)

// over reports whether the wait's condition is met. Conditions read only facts derived from the history, so a condition is
// evaluated again only after a new event.
func (d *done) over(v view) bool {
	_, events, _ := v.World.Count()
	if events < d.recheckAt {
		return false
	}
	met := d.evaluate(v)
	if !met {
		d.recheckAt = events + 1
	}
	return met
}

// evaluate reports whether the condition is met now. Of a wait for whole topics, it looks only at the partition that failed last,
// until that one passes.
func (d *done) evaluate(v view) bool {
	if d.holds != nil {
		return d.holds(v)
	}
	if d.obstacle != nil {
		if d.obstacle = d.obstacle(v); d.obstacle != nil {
			return false
		}
	}
	_, met := d.met(v)
	if !met {
		d.obstacle = format.FindObstacle(d.cond, v)
	}
	return met
}

// predicate returns a test for the most common conditions that formats no message, and nil for the others.
func predicate(c format.Condition) func(view) bool {
	switch c := c.(type) {
	case format.StateIs:
		return func(v view) bool { return v.State(c.TP) == c.State }
	case format.ReadIs:
		return func(v view) bool { return v.Read(c.Client) >= c.N }
	case format.Quiet:
		return view.isQuiet
	case format.LagIs:
		return func(v view) bool {
			lag, known := v.Lag(c.TP)
			return known && lag == c.N
		}
	}
	return nil
}

// isQuiet is the condition quiet without its message. The run keeps the hint, because forks share the ledger and must not write to it.
func (v view) isQuiet() (met bool) {
	met, v.At.quietHint = liveness.QuietFrom(v.Ledger(), v.At.quietHint)
	return met
}

// found says what is so instead of what a condition waits for.
func (v view) found(met condition) string {
	if text, failed := v.World.Failure(); failed {
		return "a failed model assertion ended the run: " + text
	}
	waits, _ := met(v)
	return waits
}

// stepLimit bounds a step that waits for operations of clients: longer than delivery.timeout.ms and the admin's time-out.
const stepLimit = 10 * id.Minute

// settleLimit bounds how long a run goes on behind its last step until nothing is pending.
const settleLimit = 2 * id.Minute
