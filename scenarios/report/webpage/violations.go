package webpage

import (
	"cmp"
	"slices"
	"sort"

	"mirrorsim/checkers/property"
	"mirrorsim/model/id"
	"mirrorsim/scenarios/report/internal/inspect"
	"mirrorsim/scenarios/report/internal/scene"
	"mirrorsim/scenarios/runner"
)

// violation is the worst violation of one property.
type violation struct {
	Property, Sentence, Promise string
	Harm                        property.Harm
	Event                       int // its entry in trace.Events
}

// opening is what the page shows first.
type opening struct {
	Event     int      `json:"event"`     // index into Events
	Partition int      `json:"partition"` // index into Partitions
	Failure   string   `json:"failure"`   // the name on the leading failure's pin
	Brokers   []string `json:"brokers"`   // that the failure names; the sequence diagram has their lanes there
}

// keyEvent is a row of the summary that mirrorsim run prints.
type keyEvent struct {
	Number uint64
	Text   string
	Event  int // its entry in trace.Events
}

// keyEvents is as many as the summary has at most.
const keyEvents = 14

// failures is what the page says of a failed run.
type failures struct {
	Violations []violation // the lead violation first
	KeyEvents  []keyEvent  // of the lead violation, or else of the first unmet expectation
}

// pinFailures inserts an entry for each failure where run --trace has it, and has the page open at the cause of the leading one.
func (t *trace) pinFailures(r *runner.Result) (f failures) {
	violated := t.observer.Violations(r.Ledger, r.Verdicts)
	for _, v := range violated {
		row := t.noticed[v.Property]
		if row == nil || v.Worst != v.Violations[0] {
			index := min(t.probe.Cited(&v.Worst), t.probe.LastEvent())
			row = &inspect.Row{Event: index, At: t.times[index]}
		}
		t.pin(row, v.Property, v.Property+" is violated ("+v.Worst.Harm.String()+"): "+v.Worst.Sentence, v.Scene)
	}
	unmet := t.observer.Unmet(r.Ledger, r)
	if len(r.Failures) > 0 {
		row := cmp.Or(t.noticed[runner.Expectation], &inspect.Row{Event: t.probe.LastEvent(), At: r.Virtual}) // some are judged last
		t.pin(row, runner.Expectation, "not as expected: "+r.Failures[0].Text+": "+r.Failures[0].Message(), unmet)
	}
	for _, v := range violated {
		f.Violations = append(f.Violations, violation{Property: v.Property, Sentence: v.Worst.Sentence, Promise: promiseOf(v.Property),
			Harm: v.Worst.Harm, Event: t.pinOf(v.Property)})
	}
	switch {
	case len(violated) > 0:
		f.KeyEvents = t.openAt(violated[0].Scene, t.pinOf(violated[0].Property))
	case len(r.Failures) > 0:
		f.KeyEvents = t.openAt(unmet, t.pinOf(runner.Expectation))
	default:
		t.Opening = opening{Event: len(t.Events) - 1, Brokers: []string{}}
	}
	return f
}

func promiseOf(id string) string {
	for _, p := range property.Properties() {
		if p.ID == id {
			return p.Doc
		}
	}
	return ""
}

// pin inserts the entry of a failure at the event and the time of row.
func (t *trace) pin(row *inspect.Row, name, text string, s *scene.Scene) {
	index, at := row.Event, seconds(row.At)
	position := sort.Search(len(t.Events), func(k int) bool { return t.Events[k].Index > index || t.Events[k].Seconds > at })
	t.Events = slices.Insert(t.Events, position, entry{Index: index, Seconds: at, Kind: kindViolation, Node: "⚑", Verb: name, Text: text,
		Partition: t.named(s.Partition), Offset: none})
}

func (t *trace) pinOf(name string) int {
	return slices.IndexFunc(t.Events, func(e entry) bool { return e.Kind == kindViolation && e.Verb == name })
}

// entryOf returns the position of the event with that index, or none.
func (t *trace) entryOf(index uint64) int {
	return slices.IndexFunc(t.Events, func(e entry) bool { return e.Index == index && e.ofHistory })
}

// openAt has the page open at the pivot of s, or else at the failure's pin, and returns the key events of s.
func (t *trace) openAt(s *scene.Scene, pin int) (rows []keyEvent) {
	t.Opening = opening{Event: pin, Partition: max(0, t.Events[pin].Partition), Failure: t.Events[pin].Verb, Brokers: []string{}}
	if at := t.entryOf(s.Pivot); at != none && s.Pivot != 0 {
		if p := t.Events[at].Partition; p != none {
			t.Opening.Partition = p // a recreated topic has several partitions of one name
		}
		t.Opening.Event = t.reaction(at, t.Opening.Partition)
	}
	for n := range id.Node(t.run.Layout().Brokers) {
		if s.Brokers.Has(n) {
			t.Opening.Brokers = append(t.Opening.Brokers, t.run.Layout().Names.Node(n))
		}
	}
	key, widths := s.Key(keyEvents)
	for _, row := range key {
		if at := t.entryOf(row.Index); at != none {
			rows = append(rows, keyEvent{row.Index, widths.Format(row.Cells), at})
		}
	}
	return rows
}

// reaction returns the entry at which a broker acts on a decision about a partition or its topic. Until then the brokers'
// logs and states do not show that decision. It returns at for any other entry, and if no broker acts soon.
func (t *trace) reaction(at, partition int) int {
	const soon = 1.0 // seconds
	decision := &t.Events[at]
	if !decision.decides {
		return at
	}
	later := slices.IndexFunc(t.Events[at+1:], func(e entry) bool {
		byBroker := e.ofHistory && int(e.node) < t.run.Layout().Brokers && t.run.Layout().Cluster[e.node] == t.run.Layout().Cluster[decision.node]
		return byBroker && e.Partition == partition && e.Seconds <= decision.Seconds+soon
	})
	return at + 1 + later // later is -1 if none does
}

// named returns the first partition with that name, or none.
func (t *trace) named(name string) int {
	return slices.IndexFunc(t.Partitions, func(p *partition) bool { return p.Name == name })
}
