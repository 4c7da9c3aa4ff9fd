package report

import (
	"fmt"
	"slices"

	"mirrorsim/scenarios/internal/inspect"
	"mirrorsim/scenarios/internal/narrate"
	"mirrorsim/scenarios/runner"
)

// Attach sets o.Story to [Summary.Narrator]. If o has a leader under test, a failure's summary also shows that leader's last inputs and
// commands. The run and its hash do not change.
func (s *Summary) Attach(o *runner.Options) {
	o.Story = s.Narrator()
	inspect.WatchLeader(o, s.observer.noteExchange)
}

// noteExchange keeps the last exchanges of each partition's leaders. Of an unbroken fetch loop it keeps only the latest round.
// It never changes a list that a snapshot holds.
func (o *observer) noteExchange(r *inspect.Row) {
	if r.Idle {
		return
	}
	partition := r.About[0].Partition
	rows := slices.Clone(tail(o.exchanges[partition], verboseLayout.events))
	if n := len(rows); n >= 2 && r.Routine && rows[n-1].Routine && rows[n-2].Routine && rows[n-2].Node == r.Node {
		rows = slices.Delete(rows, n-2, n-1)
	}
	o.exchanges[partition] = append(rows, r)
}

// writeExchanges shows what the partition's leaders did last before a failure.
func (s *screen) writeExchanges(x *snapshot) {
	if len(x.exchanges) == 0 || len(s.violations)+len(s.failures) == 0 {
		return
	}
	s.say(fmt.Sprintf("Last inputs (<-) and commands (->) of the leaders of %v:", x.about))
	for _, r := range tail(x.exchanges, s.events/2) {
		s.lines = append(s.lines, narrate.Wrap(narrate.Columns(r.At, r.Node+" "+r.Role, r.Text), narrate.TextColumn)...)
	}
}

func tail(rows []*inspect.Row, n int) []*inspect.Row { return rows[max(0, len(rows)-n):] }
