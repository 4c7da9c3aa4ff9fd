package generate

import (
	"slices"

	"mirrorsim/model/id"
	"mirrorsim/scenarios/format"
)

// transactional returns a random transactional producer of a cluster, or "" if it has none.
func (g *generator) transactional(cluster string) string {
	if names := g.clients(format.Transactional, cluster); len(names) > 0 {
		return pick(g, whichClient, names...)
	}
	return ""
}

// writeInTransaction writes to tp, and often to a second partition.
func (g *generator) writeInTransaction(client string, tp format.TP) {
	g.do(g.writeAs(client, tp, 3))
	g.now += id.Millisecond * id.Duration(g.ask(offsetOf, 20))
	if g.chance(transactionsOf, 50) {
		tp.Partition = (tp.Partition + 1) % g.s.Topics[0].Partitions
		g.do(g.writeAs(client, tp, 3))
	}
}

func (g *generator) endTransaction(client string) {
	g.do(pick[format.Act](g, endOf, &format.Commit{Client: client}, &format.Abort{Client: client}))
}

// interleaveTransactions has most transactional producers of a cluster write at once. Some leave their transaction open.
func (g *generator) interleaveTransactions(tp format.TP) {
	var end id.Duration
	for _, client := range g.clients(format.Transactional, tp.Cluster) {
		if g.chance(transactionsOf, 20) {
			continue
		}
		begin := g.now
		g.now += g.shortGap() / 2
		g.writeInTransaction(client, tp)
		g.now += roundTrips/2 + g.shortGap()
		if g.chance(endOf, 60) {
			g.endTransaction(client)
		}
		g.now, end = begin, max(end, g.now)
	}
	g.now = max(g.now, end)
}

// transact adds transactions at some time of the current window.
func (g *generator) transact(cluster string) {
	end := g.now
	g.now = g.some()
	if !g.full() {
		g.interleaveTransactions(g.anyPartition(cluster))
	}
	g.now = max(g.now, end)
}

// detachTransactions keeps steps from waiting for a transactional producer, by having them wait for a describe request instead.
// The producer retries the end of a transaction forever, so it could hold back the very step that heals its fault.
func (g *generator) detachTransactions() {
	producers := g.clients(format.Transactional, "")
	for i := len(g.s.Steps) - 1; i > 0; i-- {
		if before := g.s.Steps[i-1]; g.s.Steps[i].When.Kind != format.At && slices.Contains(producers, clientOf(before.Do)) {
			g.s.Steps = slices.Insert(g.s.Steps, i, format.Step{When: before.When, Do: describe(g.anyPartition("B"))})
		}
	}
}

// clientOf returns the client of a produce, commit or abort, and "" for other actions.
func clientOf(act format.Act) string {
	switch a := act.(type) {
	case *format.Produce:
		return a.Client
	case *format.Commit:
		return a.Client
	case *format.Abort:
		return a.Client
	}
	return ""
}
