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

func (r *Review) observeFailureStreaks(e *event.Event) {
	if e.Kind == event.GroupReturned {
		left := typed.AsGroupReturned(e)
		r.streaks = slices.DeleteFunc(r.streaks, func(x failureStreak) bool {
			return left.Leave && x.client == e.Node && x.cluster == left.Cluster
		})
	}
	if e.Kind != event.TransactionReturned {
		return
	}
	end := typed.AsTransactionReturned(e)
	switch i := r.streakOf(e.Node, end.Cluster); {
	case end.Code == wire.OK && i >= 0:
		r.streaks = slices.Delete(r.streaks, i, i+1)
	case i >= 0:
		r.streaks[i].count++
	case end.Code != wire.OK:
		r.streaks = append(r.streaks, failureStreak{e.Node, end.Cluster, 1, end.Code})
	}
}

func (r *Review) streakOf(client id.Node, c id.Cluster) int {
	return slices.IndexFunc(r.streaks, func(x failureStreak) bool { return x.client == client && x.cluster == c })
}

// checkStalledProcessors warns of a processor whose transactions were still failing when the run ended.
func (r *Review) checkStalledProcessors() {
	for _, x := range r.Calls().Assignments() {
		i := r.streakOf(x.Client, x.Cluster)
		if i < 0 || x.Step == nil || r.streaks[i].count < failuresToWarn {
			continue
		}
		if _, ok := x.Step.Do.(*format.Process); ok {
			problem := fmt.Sprintf("cannot write its results: its last %d transactions failed, the first with %v",
				r.streaks[i].count, r.streaks[i].first)
			r.harm(RequestFailed, x.Step.Line, string(x.Step.Do.AppendText(nil)), problem,
				"keep its output topics writable, or `leave` the processor")
		}
	}
}
