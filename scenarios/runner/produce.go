package runner

import (
	"slices"

	"mirrorsim/model/id"
	"mirrorsim/model/wire"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/calls"
	"mirrorsim/scenarios/internal/lists"
	"mirrorsim/scenarios/internal/traffic"
)

// A running producer writes one batch to each of its partitions in a round. Consecutive rounds overwrite one of its three keys. No step
// can name those, and no other producer has them.
const (
	roundRecords    = 2
	roundKeys       = 3
	firstRunningKey = 2_000_001
)

// produce writes the records of a step, or starts its running producer.
func (r *performer) produce(step int, a *format.Produce) done {
	partitions := a.Partitions(r.judge.view())
	switch {
	case len(partitions) == 0:
		r.failWithoutTopic()
		return atOnce
	case a.KeepsRunning():
		return r.startProducer(step, a, partitions)
	}
	batches, key := 0, a.Key
	for i, tp := range partitions[:min(len(partitions), a.Count)] {
		count := (a.Count - i + len(partitions) - 1) / len(partitions)
		r.send(a, tp, count, a.Batch, key)
		if batches += (count + a.Batch - 1) / a.Batch; key != 0 {
			key += count
		}
	}
	return r.asked(step, r.Node[a.Client], batches)
}

// send has the client of a step write records to one partition.
func (r *performer) send(a *format.Produce, tp format.TP, count, batch, key int) {
	c, p := r.partition(tp)
	outage, unreachable := r.World.Unreachable(r.Node[a.Client], r.brokersOf(c))
	disconnected := unreachable && outage > r.Settings.RetryBackoff // Java's producer notices at its next metadata request
	r.World.Inject(r.Node[a.Client], &wire.ProduceCommand{Cluster: c, Partition: p, Count: int32(count),
		Batch: int32(batch), Acks: a.Acks, ProducerID: a.PID, Key: uint32(key), Tombstone: a.Tombstone, Disconnected: disconnected})
}

// startProducer starts a running producer, and waits for its first round. An outage does not fail that step.
func (r *performer) startProducer(step int, a *format.Produce, partitions []format.TP) done {
	client := r.Node[a.Client]
	if r.World.Node(client) == nil {
		r.audience.tell(StepIneffective{"has no effect, because " + a.Client + " is down"})
		return atOnce
	}
	x := r.watchToChange().running.Start(traffic.Producer{Step: r.At.doing, Number: step, Client: client, Cluster: r.clusterOf(a.To.Cluster),
		Topics: lists.Distinct(partitions, func(tp format.TP) string { return tp.Topic })})
	r.writeRound(x, true)
	return r.flushed(client)
}

// closeProducer ends what a producer runs on a cluster, and waits for its last writes.
func (r *performer) closeProducer(a *format.Leave) done {
	client, c := r.layout.ClientOn(a.Client, a.On)
	own := lists.Filter(r.watch().running.Running(), func(x traffic.Producer) bool { return x.Client == client })
	switch {
	case len(r.watch().calls.Of(client)) == 0:
		r.audience.tell(StepIneffective{"does nothing, because no step has started " + a.Client})
		return atOnce
	case len(own) > 0 && !slices.ContainsFunc(own, func(x traffic.Producer) bool { return x.Cluster == c }):
		r.audience.tell(StepIneffective{"has no effect, because " + a.Client + " does not run on " + r.Names.Cluster(c)})
		return atOnce
	}
	r.watchToChange().running.Close(r.Ledger(), client, c)
	r.World.Inject(client, &wire.CloseCommand{})
	r.clock.runUntil(r.World.Now())
	return r.flushed(client)
}

// flushed waits until a producer has all its results, but no longer than Java's would.
func (r *performer) flushed(client id.Node) done {
	return done{limit: r.Settings.MaxBlock + r.Settings.DeliveryTimeout, orGoOn: true,
		met: func(v view) (string, bool) { return "", !v.watch().calls.Busy(client) }}
}

// writeRound has x write to each of its partitions. A transactional producer then commits, if it is to.
func (r *performer) writeRound(x traffic.Producer, commit bool) calls.Ticket {
	a := *x.Act()
	rounds := len(r.watch().calls.Of(x.Client))
	key, operations := firstRunningKey+x.Index*roundKeys+rounds%(roundKeys-roundRecords+1), 0
	for _, a.To.Topic = range x.Topics {
		for _, tp := range a.Partitions(r.judge.view()) {
			r.send(&a, tp, roundRecords, roundRecords, key)
			operations++
		}
	}
	if commit && r.layout.ClientIs(a.Client, format.Transactional) {
		r.World.Inject(x.Client, &wire.TransactionCommand{Cluster: x.Cluster, Commit: true})
		operations++
	}
	return r.watchToChange().calls.AskInBackground(x.Step, x.Number, x.Client, operations)
}
