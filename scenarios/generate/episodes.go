package generate

import (
	"mirrorsim/faults"
	"mirrorsim/model/id"
	"mirrorsim/model/wire"
	"mirrorsim/scenarios/format"
)

// episode builds up some state around a partition, has the brokers reload or lose it, and then does work that depends on it.
// It starts at the generator's current time and advances it.
type episode func(*generator, format.TP)

// roundTrips is enough time for a healthy client to find a leader or coordinator and complete a request.
const roundTrips = 400 * id.Millisecond

// chooseEpisodes enables a random subset of the episodes that the scenario has clients for.
func (g *generator) chooseEpisodes() {
	if !g.level.Budget().Portfolio {
		return
	}
	all := []episode{(*generator).retryWrite, (*generator).compactAndReread, (*generator).failOverController, (*generator).reloadMirrorState,
		(*generator).truncateAndLead, (*generator).shrinkISR}
	if g.x.committed {
		all = append(all, (*generator).interruptTransaction, (*generator).interruptTransactionEnd)
	}
	if len(g.groups()) > 0 {
		all = append(all, (*generator).resumeGroup)
	}
	for _, e := range all {
		if g.chance(episodeOf, 40) {
			g.episodes = append(g.episodes, e)
		}
	}
}

// play adds one of the enabled episodes.
func (g *generator) play(tp format.TP) {
	if len(g.episodes) > 0 {
		pick(g, episodeOf, g.episodes...)(g, tp)
	}
}

// playInWindow may add an episode at some time of the current window, and extends the window to its end.
func (g *generator) playInWindow(cluster string) {
	if g.full() || !g.chance(episodeOf, 60) {
		return
	}
	end := g.now
	g.now = g.some()
	g.play(g.anyPartition(cluster))
	g.now = max(g.now, end)
}

// doAndWait adds an action and gives it time to complete.
func (g *generator) doAndWait(act format.Act) {
	g.do(act)
	g.now += roundTrips
}

// disturb delays or duplicates a node's next message of one of the given types, or drops it.
func (g *generator) disturb(node faults.Target, apis ...wire.API) {
	f := faults.Fault{Kind: pick(g, episodeOf, faults.Twice, faults.Twice, faults.Late, faults.Drop), Target: node,
		API: pick(g, episodeOf, apis...), Nth: pick[uint32](g, episodeOf, 1, 1, 2)}
	if f.Kind.Takes() {
		f.Amount = int64(roundTrips * pick[id.Duration](g, episodeOf, 1, 2, 3, 4, 6, 10))
	}
	g.inject(f)
}

// retryWrite has batches arrive again at a leader that has rebuilt its producer state.
func (g *generator) retryWrite(tp format.TP) {
	client := g.producer(tp.Cluster)
	if g.chance(episodeOf, 50) {
		g.inject(faults.Fault{Kind: faults.Drop, Target: faults.Target{Node: client}, API: wire.Produce + 1, For: roundTrips})
	} else {
		g.disturb(faults.Target{Node: client}, wire.Produce)
	}
	g.doAndWait(g.writeAs(client, tp, 7))
	if g.chance(episodeOf, 40) {
		g.doAndWait(g.writeAs(g.producer(tp.Cluster), tp, 4))
	}
	if g.chance(episodeOf, 15) {
		g.doAndWait(&format.DeleteRecords{Partition: tp, Before: -1})
	}
	g.reload(tp)
	g.do(g.writeAs(client, tp, 3))
}

// holdReplication keeps the next appends of tp's leader from its followers for a moment.
func (g *generator) holdReplication(tp format.TP) {
	g.inject(faults.Fault{Kind: faults.Late, Target: leaderOf(tp), API: wire.Fetch + 1, Amount: int64(3 * roundTrips), For: 2 * roundTrips})
}

// useClients has each kind of client change something: the partition, a transaction and a group's offsets.
func (g *generator) useClients(tp format.TP) {
	g.do(g.writeAs(g.producer(tp.Cluster), tp, 4))
	if client := g.transactional(tp.Cluster); client != "" {
		if g.chance(endOf, 60) {
			g.endTransaction(client)
		}
		g.writeInTransaction(client, tp)
	}
	for _, group := range g.groups() {
		g.do(&format.Commit{Client: group, On: g.elsewhere(tp.Cluster)})
	}
	g.now += roundTrips
}

// truncateAndLead deposes a leader or coordinator that has unreplicated appends, and often elects it again after it has
// truncated them.
func (g *generator) truncateAndLead(tp format.TP) {
	logs := []format.TP{tp, tp}
	if g.transactional(tp.Cluster) != "" {
		logs = append(logs, g.internal(tp.Cluster, format.TransactionTopic))
	}
	if len(g.groups()) > 0 {
		logs = append(logs, g.internal(tp.Cluster, format.GroupTopic))
	}
	log := pick(g, episodeOf, logs...)
	g.useClients(tp)
	g.holdReplication(log)
	g.useClients(tp)
	g.do(&format.Elect{Partition: log})
	g.reread(tp)
	g.now += g.shortGap() + roundTrips*id.Duration(g.ask(episodeOf, 6))
	g.do(&format.Elect{Partition: log})
	g.useClients(tp)
}

// shrinkISR takes a broker down while appends wait for it, and again while it rejoins the ISR.
func (g *generator) shrinkISR(tp format.TP) {
	down := faults.Fault{Kind: faults.Shutdown, Target: faults.Target{Node: g.broker(tp.Cluster, g.ask(whichBroker, 6))}, For: roundTrips}
	g.holdReplication(tp)
	g.useClients(tp)
	g.disturb(down.Target, wire.BrokerHeartbeat)
	g.disturb(leaderOf(tp), wire.AlterPartition, wire.AlterPartition+1)
	for range 2 {
		g.inject(down)
		g.useClients(tp)
		g.now += roundTrips + g.shortGap()
	}
	g.do(&format.Elect{Partition: tp})
}

// compactAndReread compacts a mix of plain writes and committed, aborted and open transactions, and reads what is left.
func (g *generator) compactAndReread(tp format.TP) {
	for range 2 {
		g.do(g.writeAs(g.producer(tp.Cluster), tp, 4))
		g.interleaveTransactions(tp)
		g.now += roundTrips
	}
	g.doAndWait(g.writeAs(g.producer(tp.Cluster), tp, 2))
	g.do(&format.Compact{Partition: tp})
	if g.chance(episodeOf, 50) {
		tp.Cluster = pick(g, sideOf, "A", "B")
		g.reload(tp)
	}
	g.reread(tp)
}

// reread has a consumer start again from the log start offset.
func (g *generator) reread(tp format.TP) {
	client := pick(g, whichClient, g.clients(format.Consumer, "")...)
	g.do(&format.Consume{Client: client, From: tp, ReadCommitted: client == committedReader})
}

// interruptTransaction reloads the coordinator or the partition in the middle of a transaction. The producer carries on,
// even if it has been fenced.
func (g *generator) interruptTransaction(tp format.TP) {
	client := g.transactional(tp.Cluster)
	if client == "" {
		return
	}
	g.disturb(faults.Target{Node: client}, wire.Produce, wire.Produce, wire.AddPartitionsToTxn, wire.InitProducerId)
	if g.chance(episodeOf, 40) {
		g.disturb(leaderOf(tp), wire.AddPartitionsToTxn+1) // the verification of the first batch
	}
	g.writeInTransaction(client, tp)
	g.now += roundTrips
	if g.chance(episodeOf, 50) {
		g.interleaveTransactions(tp)
	}
	if g.chance(episodeOf, 40) {
		g.inject(faults.Fault{Kind: faults.FenceProducer, Target: faults.Target{Node: client}})
		g.now += g.shortGap()
	}
	g.reload(pick(g, episodeOf, tp, g.internal(tp.Cluster, format.TransactionTopic)))
	if g.chance(episodeOf, 70) {
		g.writeInTransaction(client, tp)
	}
	g.endTransaction(client)
}

// interruptTransactionEnd reloads the coordinator or the partition while a transaction ends. Its delayed requests and markers
// then meet the producer's next transaction.
func (g *generator) interruptTransactionEnd(tp format.TP) {
	client := g.transactional(tp.Cluster)
	if client == "" {
		return
	}
	g.writeInTransaction(client, tp)
	g.now += roundTrips
	g.disturb(faults.Target{Node: client}, wire.EndTxn, wire.EndTxn, wire.EndTxn+1)
	g.disturb(leaderOf(tp), wire.WriteTxnMarkers, wire.WriteTxnMarkers, wire.WriteTxnMarkers+1)
	g.endTransaction(client)
	g.now += g.shortGap()
	if g.chance(episodeOf, 70) {
		g.reload(pick(g, episodeOf, tp, g.internal(tp.Cluster, format.TransactionTopic)))
	}
	g.writeInTransaction(client, tp)
	g.now += 5 * roundTrips
	g.endTransaction(client)
	g.reread(tp)
}

// resumeGroup has a group fetch its offsets from a coordinator that has just loaded them.
func (g *generator) resumeGroup(tp format.TP) {
	group, on := pick(g, whichClient, g.groups()...), g.elsewhere(tp.Cluster)
	g.join(group, tp, g.do)
	g.disturb(faults.Target{Node: group}, wire.OffsetCommit, wire.OffsetCommit, wire.JoinGroup, wire.LeaveGroup)
	for range 2 {
		g.doAndWait(g.writeAs(g.producer(tp.Cluster), tp, 3))
		g.do(&format.Commit{Client: group, On: on})
	}
	if g.chance(episodeOf, 70) {
		g.doAndWait(&format.Leave{Client: group, On: on})
	} else if g.chance(episodeOf, 50) {
		g.fault(g.now, faults.Fault{Kind: faults.Pause, Target: faults.Target{Node: group}, For: 50 * id.Second}) // its session expires
	}
	reset := &format.ResetOffset{Client: group, Partition: tp, To: int64(g.ask(countOf, 12))}
	if g.chance(episodeOf, 25) {
		g.doAndWait(reset)
	}
	g.reload(g.internal(tp.Cluster, format.GroupTopic))
	if g.chance(episodeOf, 25) {
		g.doAndWait(reset)
	}
	g.join(group, tp, g.do)
}

// failOverController replaces the active controller between metadata changes, and sends the new one an old request.
func (g *generator) failOverController(tp format.TP) {
	tp.Cluster = pick(g, sideOf, "A", "B")
	c := g.clusterNamed(tp.Cluster)
	g.disturb(leaderOf(tp), wire.AlterPartition, wire.BrokerHeartbeat, wire.AllocateProducerIds)
	g.disturb(faults.Target{Node: c.Log()}, wire.AppendMetadata, wire.AppendMetadata+1)
	g.do(g.change(c.Name))
	g.now += g.shortGap()
	if c.Controllers > 1 {
		g.inject(faults.Fault{Kind: faults.MoveController, Target: faults.Target{Node: c.Name}})
	} else {
		g.inject(faults.Fault{Kind: faults.Crash, Target: faults.Target{Node: c.Controller(0)}, For: roundTrips})
	}
	g.do(g.change(c.Name))
	g.inject(faults.Fault{Kind: faults.RepeatRequest, Target: faults.Target{Node: c.Name}, Nth: 1})
	g.reload(tp)
}

// reloadMirrorState has a new partition leader and the operator read from a mirror coordinator that has just loaded.
func (g *generator) reloadMirrorState(tp format.TP) {
	tp.Cluster = pick(g, sideOf, "A", "B")
	g.reload(g.internal(tp.Cluster, format.StateTopic))
	g.do(&format.Elect{Partition: tp})
	g.do(describe(tp))
}
