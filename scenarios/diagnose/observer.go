package diagnose

import (
	"mirrorsim/model/event"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
	"mirrorsim/scenarios/diagnose/effect"
	"mirrorsim/scenarios/diagnose/obstacles"
	"mirrorsim/scenarios/diagnose/result"
	"mirrorsim/scenarios/diagnose/warnings"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/layout"
	"mirrorsim/scenarios/internal/strike"
	"mirrorsim/scenarios/runner"
)

// Observer follows one run for its diagnosis. [Policy.Run] is simpler, unless the caller records the run or takes it turn by turn.
type Observer struct {
	policy Policy
	run    runner.View

	journal   *result.Journal
	effects   *effect.Tracker
	obstacles *obstacles.Tracker
	review    *warnings.Review

	failures []runner.Failure // as explained when they happened, in that order
	found    []warnings.Warning
	ended    bool
}

// Observer returns an observer for one run.
func (p Policy) Observer() *Observer { return &Observer{policy: p} }

func (o *Observer) begin(v runner.View) {
	o.run = v
	shared, layout := analysed{v, o}, v.Layout()
	o.obstacles, o.effects = obstacles.NewTracker(shared), effect.NewTracker(shared)
	// a generated scenario's random faults and requests often have no effect
	o.review = warnings.New(shared, o.policy.Strict || !v.FromGenerator())
	o.journal = result.NewJournal(layout.Scenario, shared)
	if layout.Protocol.SaysLogAlignment() { // only aligned does
		o.journal.CompareWithPrototype(layout.Protocol.SyncsStopped())
	}
	o.noteInitialOffsets()
}

// Event implements [runner.Observer].
func (o *Observer) Event(v runner.View, e *event.Event) {
	if !v.Booted() {
		o.review.Observe(e)
		return
	}
	o.obstacles.Observe(e) // before the review, which asks about the event
	o.review.Observe(e)
	o.journal.Observe(v.Ledger(), e)
	o.effects.Observe(e)
}

// Step implements [runner.Observer].
func (o *Observer) Step(v runner.View, note runner.Note) {
	switch n := note.(type) {
	case runner.Prepared:
		o.begin(v)
	case runner.StepBegun:
		o.journal.Begin(n.Due, v.World().Now())
	case runner.Failed:
		o.failures = append(o.failures, o.explain(n.Failure))
	case runner.Judged:
		if n.Outcome == runner.Met {
			o.journal.Expect(v.Losses().Stated(n.Do))
			o.journal.ExpectReads(o.exactlyCountedBy(n.Do))
		}
	}
	o.review.Step(note)
}

// End implements [runner.Observer].
func (o *Observer) End(v runner.View) {
	r, expectations := v.Result(), v.Layout().Scenario.Expect
	o.ended = true
	o.journal.End(v.Ledger(), v.World().Now(), v.Losses().Accepted(expectations), v.Losses().Bounded(expectations, v.Checked()))
	for _, x := range r.Refused {
		o.journal.Refuse(x.Step, x.Line, x.Text, o.whyRefused(x))
	}
	if r.Breach == nil && !r.Stopped && !r.ReachedBound {
		o.found = o.review.Finish(r)
	}
}

// Diagnose returns the diagnosis of the finished run whose result is r. It completes the failures and the verdict of r, so it may be
// called only once. The result of any other run is left as it is.
func (o *Observer) Diagnose(r *runner.Result) *Diagnosis {
	d := &Diagnosis{Result: r, Strict: o.policy.Strict}
	if !o.ended || o.run.Result() != r {
		return d
	}
	d.journal = o.journal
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

// analysed is a run with the analysers that ask each other.
type analysed struct {
	runner.View
	o *Observer
}

func (h analysed) Effects() *effect.Tracker                 { return h.o.effects }
func (h analysed) Table() *result.Table                     { return result.New(h.Ledger(), h.o.journal) }
func (h analysed) Journal() *result.Journal                 { return h.o.journal }
func (h analysed) Note(sentence string)                     { h.o.journal.AddNote(sentence) }
func (h analysed) NoteFaultsInForce(x result.FaultsInForce) { h.o.journal.NoteFaultsInForce(x) }
func (h analysed) Situations() *obstacles.Tracker           { return h.o.obstacles }
func (h analysed) Obstacles(c id.Cluster, p id.Partition) result.Obstacles {
	return h.o.journal.Obstacles(h.Ledger(), c, p)
}

func (h analysed) FailureOf(step *format.Step, ops []uint32, topic string) wire.Code {
	return h.o.effects.FailureOf(step, ops, topic)
}

func (h analysed) StopThatMissed(source id.Cluster, p id.Partition) *format.Step {
	return h.o.obstacles.StopThatMissed(source, p)
}

func (h analysed) OffsetsRetention() (limit id.Duration, expires bool) {
	return h.Layout().Settings.OffsetsRetention, h.Layout().Settings.RetentionCheck > 0
}

func (h analysed) SyncsConfig(ref format.MirrorRef, key record.ConfigKey) bool {
	return !layout.ExcludesConfig(h.Layout().Scenario.FindMirror(ref), key)
}

func (h analysed) FetchTimeout() id.Duration   { return h.Layout().Settings.FetchTimeout }
func (h analysed) TopicName(t id.Topic) string { return h.Layout().TopicName(t) }

func (h analysed) RanInOutage(step *format.Step, source, standby id.Cluster, p id.Partition) bool {
	return h.o.journal.RanInOutage(h.Ledger(), step, source, standby, p)
}

func (h analysed) FaultsInForce(match func(*strike.Use) bool) []*format.Step {
	return h.o.review.FaultsInForce(match)
}
