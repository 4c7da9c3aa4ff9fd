package diagnose

import (
	"slices"
	"sync"

	"mirrorsim/model/event"
	"mirrorsim/scenarios/diagnose/internal/july"
	"mirrorsim/scenarios/diagnose/internal/obstacles"
	"mirrorsim/scenarios/diagnose/internal/timeline"
	"mirrorsim/scenarios/diagnose/result"
	"mirrorsim/scenarios/diagnose/warnings"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/lists"
	"mirrorsim/scenarios/runner"
)

// Observer follows one run for its diagnosis. [Policy.Run] is simpler, unless the caller records the run or takes it turn by turn.
type Observer struct {
	policy Policy
	run    runner.View

	// The stages, in order. Each reads only those above it.
	timeline  *timeline.Timeline
	july      *july.Watcher
	table     func() *result.Table // of the finished run, without remarks; it is built when first needed
	obstacles *obstacles.Tracker
	review    *warnings.Review

	failures []runner.Failure // as explained when they happened, in that order
	blockers map[timeline.Statement]result.Blockers
	found    []warnings.Warning
	remarks  warnings.Remarks
	ended    bool
}

// Observer returns an observer for one run.
func (p Policy) Observer() *Observer { return &Observer{policy: p} }

func (o *Observer) begin(v runner.View) {
	o.run, o.blockers = v, map[timeline.Statement]result.Blockers{}
	o.timeline = timeline.New(v)
	o.july = july.NewWatcher(o.timeline)
	o.table = sync.OnceValue(func() *result.Table { return result.New(v.Ledger(), o.timeline) })
	o.obstacles = obstacles.NewTracker(o.timeline)
	o.review = warnings.New(o.timeline, o.obstacles, o.isThorough())
}

// isThorough reports whether the run gets all warnings. A generated scenario's random faults and requests often have no effect.
func (o *Observer) isThorough() bool { return o.policy.Strict || !o.run.FromGenerator() }

// Event implements [runner.Observer].
func (o *Observer) Event(v runner.View, e *event.Event) {
	if v.Booted() {
		o.timeline.Event(e)
		o.july.Event(e)
		o.obstacles.Observe(e)
	}
	o.review.Observe(e)
}

// Step implements [runner.Observer].
func (o *Observer) Step(v runner.View, note runner.Note) {
	switch n := note.(type) {
	case runner.Prepared:
		o.begin(v)
	case runner.Failed:
		o.failures = append(o.failures, o.explain(n.Failure))
	case runner.FaultArmed:
		if !o.isThorough() { // the sentences about such a run cite no fault step
			return
		}
	}
	o.timeline.Step(note)
	o.review.Step(note)
}

// End implements [runner.Observer].
func (o *Observer) End(v runner.View) {
	o.ended = true
	o.timeline.End()
	if r := v.Result(); r.Breach == nil && !r.Stopped && !r.ReachedBound {
		o.found, o.remarks = o.review.Finish(o.table, o.july.Steps())
	}
}

// finalTable returns the result table with the remarks of the warnings. A July step gets a note unless it has a warning.
func (o *Observer) finalTable() *result.Table {
	var notes []string
	for _, x := range o.july.Steps() {
		if !slices.Contains(o.remarks.JulyWarned, x.Name) {
			notes = append(notes, lists.Join(": ", x.What, x.Detail))
		}
	}
	return o.table().With(append(notes, o.remarks.Notes...), o.remarks.Rejected)
}

// Diagnose returns the diagnosis of the finished run whose result is r. It completes the failures and the verdict of r, so it may be
// called only once. The result of any other run is left as it is.
func (o *Observer) Diagnose(r *runner.Result) *Diagnosis {
	d := &Diagnosis{Result: r, Strict: o.policy.Strict}
	if !o.ended || o.run.Result() != r {
		return d
	}
	d.table, d.blockers, d.inForce = sync.OnceValue(o.finalTable), o.blockers, o.remarks.InForce
	d.refusals = map[timeline.Statement]result.Explanation{}
	for _, x := range r.Refused {
		d.refusals[timeline.StatementOf(x)] = o.whyRefused(x)
	}
	o.completeFailures(r)
	for _, w := range o.found {
		o.judgeNoHarm(r, w)
		w.Fails = w.Class == warnings.Harm && (r.Class == format.Runbook || r.Class == format.Injected && w.Kind == warnings.RecordsLost)
		if !w.IsAmong(o.policy.Withdrawn) {
			d.Warnings = append(d.Warnings, w)
		}
	}
	r.Diagnosed = d.status()
	return d
}
