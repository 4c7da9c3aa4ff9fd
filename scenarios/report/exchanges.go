package report

import (
	"fmt"

	"mirrorsim/scenarios/internal/narrate"
	"mirrorsim/scenarios/report/internal/inspect"
	"mirrorsim/scenarios/report/internal/scene"
	"mirrorsim/scenarios/runner"
)

// Attach lets the summary follow the run of o. If o has a leader under test, a failure's summary also shows that leader's last inputs and
// commands. The run and its hash do not change.
func (p *Printer) Attach(o *runner.Options) {
	p.observer = scene.NewObserver()
	*o = o.With(p.observer.Hooks())
	inspect.WatchLeader(o, p.observer.NoteExchange)
}

// writeExchanges shows what the partition's leaders did last before a failure.
func (s *screen) writeExchanges(x *scene.Scene) {
	if len(x.Exchanges) == 0 || len(s.violations)+len(s.failures) == 0 {
		return
	}
	s.say(fmt.Sprintf("Last inputs (<-) and commands (->) of the leaders of %v:", x.Partition))
	var lines []narrate.Cells
	for _, r := range x.Exchanges[max(0, len(x.Exchanges)-s.events/2):] {
		lines = append(lines, narrate.Cells{At: r.At, Who: r.Node + " " + r.Role, Text: r.Text})
	}
	widths := narrate.WidthsOf(lines)
	for _, line := range lines {
		s.lines = append(s.lines, widths.Wrap(line)...)
	}
}
