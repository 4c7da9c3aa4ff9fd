package warnings

import (
	"fmt"
	"slices"

	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/wire"
	"mirrorsim/scenarios/format"
)

// failuresToWarn is how many transactions must have failed in a row. The end of the run fails one, and a rebalance may fail another.
const failuresToWarn = 3

// failureStreak is the transactions of a client on a cluster that have failed since one succeeded or the client left.
type failureStreak struct {
	client  id.Node
	cluster id.Cluster
	count   int
	first   wire.Code
}

func (p *processors) observe(e *event.Event) {
	if e.Kind == event.GroupReturned {
		left := typed.AsGroupReturned(e)
		p.streaks = slices.DeleteFunc(p.streaks, func(x failureStreak) bool {
			return left.Leave && x.client == e.Node && x.cluster == left.Cluster
		})
	}
	if e.Kind != event.TransactionReturned {
		return
	}
	end := typed.AsTransactionReturned(e)
	switch i := p.streakOf(e.Node, end.Cluster); {
	case end.Code == wire.OK && i >= 0:
		p.streaks = slices.Delete(p.streaks, i, i+1)
	case i >= 0:
		p.streaks[i].count++
	case end.Code != wire.OK:
		p.streaks = append(p.streaks, failureStreak{e.Node, end.Cluster, 1, end.Code})
	}
}

func (p *processors) streakOf(client id.Node, c id.Cluster) int {
	return slices.IndexFunc(p.streaks, func(x failureStreak) bool { return x.client == client && x.cluster == c })
}

// checkStalledProcessors warns of a processor whose transactions were still failing when the run ended.
func (p *processors) checkStalledProcessors() {
	for _, x := range p.run.Calls().Assignments() {
		i := p.streakOf(x.Client, x.Cluster)
		if i < 0 || x.Step == nil || p.streaks[i].count < failuresToWarn {
			continue
		}
		if _, ok := x.Step.Do.(*format.Process); ok {
			detail := fmt.Sprintf("its last %d transactions failed, the first with %v",
				p.streaks[i].count, p.streaks[i].first)
			p.warn.harm(RequestFailed, x.Step.Line, string(x.Step.Do.AppendText(nil)), detailed("cannot write its results", detail,
				"keep its output topics writable, or `leave` the processor"))
		}
	}
}
