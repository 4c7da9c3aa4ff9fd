package scene

import (
	"cmp"
	"slices"

	"mirrorsim/checkers"
	"mirrorsim/checkers/property"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/wire"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/narrate"
	"mirrorsim/scenarios/report/internal/inspect"
	"mirrorsim/scenarios/runner"
)

// Observer follows a run or a history and captures a scene when a property is first violated. That is when its checker reports
// it, which can be later than the events that the violation cites.
type Observer struct {
	timeline   timeline
	requests   requests
	feed       *narrate.Feed
	ledger     *checkers.Ledger
	last       narrate.Line
	causes     []cause                   // of the errors that clients got, in order
	step       int                       // the one that began last
	alignments map[subject]Alignment     // the latest of each partition
	exchanges  map[string][]*inspect.Row // by partition, the last of a leader under test
	detected   []Violation               // in order of detection, each with its property's first violation
	scenario   *format.Scenario          // nil for a history
	usage      map[string]usage          // by client
	reads      map[reader]*readLog
	unmet      *Scene // at the first unmet expectation
	failures   int    // how many failures Unmet has seen
}

// NewObserver returns an observer that has seen nothing.
func NewObserver() *Observer {
	return &Observer{
		timeline:   timeline{entries: map[subject]map[class][]*entry{}, latest: map[subject]*entry{}},
		requests:   requests{open: map[call]string{}, asked: map[wish]asking{}},
		usage:      map[string]usage{},
		reads:      map[reader]*readLog{},
		alignments: map[subject]Alignment{},
		exchanges:  map[string][]*inspect.Row{},
	}
}

// Violation is a violated property with its worst violation.
type Violation struct {
	property.Verdict
	Worst property.Violation
	Order int // of detection
	Scene *Scene
}

// cause is the event behind an error that a client got during or after a step.
type cause struct {
	step int
	code wire.Code
	row  string
}

// Hooks returns the observer that feeds o from a run.
func (o *Observer) Hooks() runner.Hooks { return runner.Hooks{OnEvent: o.onEvent, OnStep: o.onStep} }

func (o *Observer) onEvent(v runner.View, e *event.Event) {
	switch {
	case !v.Booted():
	case v.StepsOver(): // the final checks make clients give up, which is no part of the story
		o.check(v.Suite(), nil)
	default:
		o.Unmet(v.Ledger(), v.Result())
		o.Observe(v.Suite(), e)
	}
}

func (o *Observer) onStep(v runner.View, note runner.Note) {
	if number, _, begins := runner.Heading(note); begins {
		o.Unmet(v.Ledger(), v.Result())
		o.step = number
		o.noteStep(v.Begun()[len(v.Begun())-1].Step.Do)
	}
	switch note.(type) {
	case runner.Prepared:
		o.scenario = v.Layout().Scenario
	case runner.StepsOver:
		o.Unmet(v.Ledger(), v.Result())
	}
}

// Observe takes an event that the suite has already seen.
func (o *Observer) Observe(suite *checkers.Suite, e *event.Event) {
	l := suite.Ledger()
	if o.feed == nil {
		o.feed = narrate.NewFeed(l.Topology.Cluster, o.take)
	}
	o.ledger = l
	o.feed.Add(l, e)
	o.noteCause(e)
	if e.Kind == event.LookupReturned && !failed(e) && importanceOf(l, e) == major {
		about := subjectOf(l.Topology.Names, e)
		o.alignments[about] = Alignment{e.Index, logsOf(l, about)}
	}
	o.check(suite, e)
}

func (o *Observer) take(x *narrate.Line) {
	o.last = *x
	o.last.Remark += o.requests.remark(o.ledger, &x.Event)
	o.timeline.add(o.ledger, &o.last)
	if x.Kind == event.ConsumerRead {
		o.noteRead(x)
	}
}

// check captures the scenes of the properties that are newly violated. trigger is the event that revealed them, or nil.
func (o *Observer) check(suite *checkers.Suite, trigger *event.Event) {
	known := len(o.detected)
	if suite.Fallen() <= known {
		return
	}
	o.Notice(suite.Ledger(), suite.Verdicts())
	for _, v := range o.detected[known:] {
		if trigger != nil && o.last.Index == trigger.Index {
			v.Scene.include(trigger.Index, (&entry{Line: o.last}).format(suite.Ledger()))
		}
	}
}

// Notice captures a scene for each newly violated property.
func (o *Observer) Notice(l *checkers.Ledger, verdicts []property.Verdict) {
	for _, v := range verdicts {
		if v.Status == property.Violated && o.orderOf(v.Property) < 0 {
			first := v.Violations[0]
			o.detected = append(o.detected, Violation{Verdict: v, Worst: first, Scene: o.captureViolation(l, v.Property, &first)})
		}
	}
}

func (o *Observer) orderOf(property string) int {
	return slices.IndexFunc(o.detected, func(v Violation) bool { return v.Property == property })
}

// Violations returns the violated properties among the final verdicts: the worst harm first, and then in order of detection. The
// first one is the run's lead violation.
func (o *Observer) Violations(l *checkers.Ledger, verdicts []property.Verdict) []Violation {
	o.Notice(l, verdicts)
	var all []Violation
	for _, v := range verdicts {
		if v.Status != property.Violated {
			continue
		}
		x := Violation{Verdict: v, Order: o.orderOf(v.Property)}
		x.Worst = slices.MaxFunc(v.Violations, func(a, b property.Violation) int { return cmp.Compare(a.Harm, b.Harm) })
		if x.Scene = o.detected[x.Order].Scene; x.Worst != v.Violations[0] {
			x.Scene = o.captureViolation(l, v.Property, &x.Worst)
		}
		all = append(all, x)
	}
	isStep := func(v Violation) uint8 { return id.Bit(v.Property == property.KIPStep.String()) } // it leads, as in Result.Ranked
	slices.SortFunc(all, func(a, b Violation) int {
		return cmp.Or(cmp.Compare(isStep(b), isStep(a)), cmp.Compare(b.Worst.Harm, a.Worst.Harm), a.Order-b.Order)
	})
	return all
}

// Unmet returns the scene of the first unmet expectation, or nil. It is captured at the first call that has one.
func (o *Observer) Unmet(l *checkers.Ledger, r *runner.Result) *Scene {
	if len(r.Failures) > o.failures {
		lead := runner.LossFirst(r.Failures)[0]
		if !slices.ContainsFunc(r.Failures[:o.failures], lead.Is) {
			o.unmet = o.captureFailure(l, lead)
		}
		o.failures = len(r.Failures)
	}
	return o.unmet
}

// End returns the scene of the most eventful partition at the end of the run.
func (o *Observer) End(l *checkers.Ledger) *Scene { return o.capture(l, o.queryOf(l, nil)) }

// noteCause keeps the cause of the first error of each code in each step.
func (o *Observer) noteCause(e *event.Event) {
	returned := e.Kind == event.ProduceReturned || e.Kind == event.TransactionReturned ||
		e.Kind == event.AdminReturned || e.Kind == event.GroupReturned
	code, _ := typed.Code(e)
	if !returned || code == wire.OK || o.causeOf(o.step, code) != nil {
		return
	}
	c := cause{step: o.step, code: code}
	if x := o.timeline.cause(o.ledger, e, code); x != nil {
		if line := x.format(o.ledger); line.Text != "" {
			c.row = line.String()
		}
	}
	o.causes = append(o.causes, c)
}

func (o *Observer) causeOf(step int, code wire.Code) *cause {
	for i := range o.causes {
		if c := &o.causes[i]; c.step >= step && c.code == code {
			return c
		}
	}
	return nil
}

// CauseOf returns the row of the event that explains the error of a step, or "".
func (o *Observer) CauseOf(step int, code wire.Code) string {
	return cmp.Or(o.causeOf(step, code), &cause{}).row
}

// keptExchanges bounds the exchanges that are kept of each partition's leaders.
const keptExchanges = 30

// NoteExchange keeps the last exchanges of each partition's leaders. Of an unbroken fetch loop it keeps only the latest round.
// It never changes a list that a scene holds.
func (o *Observer) NoteExchange(r *inspect.Row) {
	if r.Idle {
		return
	}
	partition := r.About[0].Partition
	rows := slices.Clone(tail(o.exchanges[partition], keptExchanges))
	if n := len(rows); n >= 2 && r.Routine && rows[n-1].Routine && rows[n-2].Routine && rows[n-2].Node == r.Node {
		rows = slices.Delete(rows, n-2, n-1)
	}
	o.exchanges[partition] = append(rows, r)
}
