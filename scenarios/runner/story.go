package runner

import (
	"fmt"
	"io"
	"strings"

	"mirrorsim/model/event"
	"mirrorsim/model/id"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/narrate"
)

// Narrator tells a run while it goes on: a Story, or a Tail.
type Narrator interface {
	listen(r *Execution)                        // before the world is made
	step(r *Execution, number int, text string) // a step begins
	end(r *Execution)                           // the last step is over
}

// Story tells a run step by step: who did what, in columns of time, node and act, and after each step the logs as strips.
type Story struct {
	out    io.Writer
	feed   *narrate.Feed
	strips string // as printed last
}

// NewStory is a story that is written to out.
func NewStory(out io.Writer) *Story { return &Story{out: out} }

// listen has the story told of what the run does.
func (t *Story) listen(r *Execution) {
	t.feed = r.narrate(func(row string) { fmt.Fprintln(t.out, row) })
}

// narrate calls emit with each line of the run's trace.
func (r *Execution) narrate(emit func(row string)) *narrate.Feed {
	teller := narrate.Teller{Names: &r.Names}
	feed := narrate.NewFeed(r.Cluster, func(x *narrate.Line) {
		if who, what := teller.Tell(x); what != "" {
			emit(narrate.Columns(x.At, who, what))
		}
	})
	r.AlsoListen(func(e *event.Event) {
		if r.World == nil {
			feed.Add(nil, e)
		} else if r.At.Phase != Finished { // later events belong to the final checks
			feed.Add(r.Ledger(), e)
		}
	})
	return feed
}

// AlsoListen has f hear every event, after whoever listens already.
func (r *Execution) AlsoListen(f func(*event.Event)) { r.Options.Listen = both(r.Options.Listen, f) }

// step ends the step before it with the strips, if they have changed, and begins the next.
func (t *Story) step(r *Execution, number int, text string) {
	t.end(r)
	fmt.Fprintf(t.out, "\n%d. %s\n", number, text)
}

func (t *Story) end(r *Execution) {
	t.feed.Flush()
	if s := strips(r); s != t.strips {
		fmt.Fprint(t.out, s)
		t.strips = s
	}
}

// strips are the logs of every data partition, as a person would draw them; followers only where they differ.
func strips(r *Execution) string {
	var b strings.Builder
	for _, p := range r.Ledger().Partitions() {
		if format.Internal(r.Names.Topic(p.Topic)) {
			continue
		}
		for c := range r.Names.Clusters {
			b.WriteString(logStrip(r, id.Cluster(c), p, r.Names.Partition(p), format.Strip))
		}
	}
	return b.String()
}
