package generate

import (
	"mirrorsim/checkers/ledger"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/setting"
	"mirrorsim/model/wire"
)

// The situations that depend on how Kafka maintains the ISR.
const (
	silentElected   = "the election of a follower that has not fetched for the lag time"
	removedTogether = "two followers that leave the ISR together"
	leftWaiting     = "records that a lowered minimum leaves uncommitted"
)

// isrSituations finds those situations in the events of one run.
type isrSituations struct {
	found     map[string]bool
	previous  map[replicaOn]typed.PartitionChanged // by the node of the metadata log
	lastFetch map[replicaOn]id.Duration
}

type replicaOn struct {
	node      id.Node
	partition id.Partition
}

func (x *isrSituations) deliver(at id.Duration, from id.Node, body wire.Body) {
	if fetch, ok := body.(*wire.FetchRequest); ok {
		x.lastFetch[replicaOn{from, fetch.Partition}] = at
	}
}

func (x *isrSituations) look(l *ledger.Ledger, e *event.Event) {
	note := func(situation string, met bool) { x.found[situation] = x.found[situation] || met }
	if e.Kind != event.PartitionChanged {
		return
	}
	pt := l.Seek(e.Partition)
	if pt == nil || l.Topic(pt).Internal {
		return
	}
	key, now := replicaOn{e.Node, e.Partition}, typed.AsPartitionChanged(e)
	before := x.previous[key]
	x.previous[key] = now
	fetchedAt, hasFetched := x.lastFetch[replicaOn{now.Leader, e.Partition}]
	wasFollower := before.Leader != id.None && before.Leader != now.Leader && before.ISR.Has(now.Leader)
	note(silentElected, wasFollower && hasFetched && e.At-fetchedAt > setting.Default().ReplicaLag)
	note(removedTogether, now.Cause == event.IsrChange && before.ISR.Len()-now.ISR.Len() == 2)
	note(leftWaiting, pt.AwaitsWriteToCommit(l, l.Cluster(e.Node)))
}
