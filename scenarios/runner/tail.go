package runner

import (
	"mirrorsim/model/event"
	"mirrorsim/scenarios/internal/narrate"
)

// tailRows is how many acts a Tail keeps.
const tailRows = 20

// Tail keeps the last acts of a run that nobody tells, up to its first violation: what led to it, as a Story would tell it.
// Use it for one run.
type Tail struct {
	tell   *narrate.Teller
	rows   []string
	frozen bool
}

// Rows are the acts, oldest first, in columns of virtual time, node and act. The caller must not change them.
func (t *Tail) Rows() []string { return t.rows }

func (t *Tail) listen(r *Execution) {
	t.tell = &narrate.Teller{Names: &r.Names}
	idle := narrate.NewIdle(r.Cluster)
	r.AlsoListen(func(e *event.Event) {
		text := t.tell.Sentence(e)
		if idle.Pass(e) || t.frozen || text == "" {
			return
		}
		if len(t.rows) == tailRows {
			t.rows = append(t.rows[:0], t.rows[1:]...)
		}
		t.rows = append(t.rows, t.tell.Row(e, text))
		t.frozen = r.World != nil && r.watch().suite.Violated()
	})
}

func (t *Tail) step(*Execution, int, string) {}

func (t *Tail) end(*Execution) {}
