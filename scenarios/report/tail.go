package report

import (
	"mirrorsim/model/event"
	"mirrorsim/scenarios/internal/narrate"
	"mirrorsim/scenarios/runner"
)

// tailRows is how many acts a Tail keeps.
const tailRows = 20

// Tail keeps the last acts of a run that nobody tells, up to its first violation: what led to it, as a Story would tell it.
// Use it for one run.
type Tail struct {
	feed   *narrate.Feed
	rows   []string
	frozen bool
}

// Rows are the acts, oldest first, in columns of virtual time, node and act. The caller must not change them.
func (t *Tail) Rows() []string { return t.rows }

// Event implements [runner.Observer].
func (t *Tail) Event(v runner.View, e *event.Event) { addToTrace(t.feed, v, e) }

// Step implements [runner.Observer].
func (t *Tail) Step(v runner.View, note runner.Note) {
	switch note.(type) {
	case runner.Prepared:
		t.feed = newTrace(v, func(row string) { t.add(v, row) })
	case runner.StepsOver:
		t.feed.Flush()
	}
}

// End implements [runner.Observer].
func (*Tail) End(runner.View) {}

func (t *Tail) add(v runner.View, row string) {
	if !t.frozen {
		t.rows = append(t.rows[max(0, len(t.rows)+1-tailRows):], row)
		t.frozen = v.Booted() && v.Suite().Violated()
	}
}
