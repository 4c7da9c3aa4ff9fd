package scene

import (
	"fmt"

	"mirrorsim/checkers"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/narrate"
)

// subject is what an event is about: a partition, a topic, or (the zero value) a node. It holds the topic's name rather than
// its ID, so that a recreated topic is the same subject.
type subject struct {
	topic     string
	partition int
}

const wholeTopic = -1

func partitionSubject(names *id.Names, p id.Partition) subject {
	return subject{names.Topic(p.Topic), int(p.Index)}
}

func (s subject) String() string { return fmt.Sprintf("%s-%d", s.topic, s.partition) }

// entry is a line of a timeline: one event, consecutive appends, or links that changed together.
type entry struct {
	narrate.Line
	importance importance
	class      class
	cluster    id.Cluster
	lastIndex  uint64 // of the last merged event
	lastOffset int64  // of merged appends or polls
}

// timeline keeps the latest entries of each subject and class, so its size does not depend on the length of the run and a
// retry loop cannot push out the event that started it.
type timeline struct {
	entries map[subject]map[class][]*entry
	latest  map[subject]*entry
}

// entriesPerClass is deep enough to keep the events that a violation cites, although it may be detected only at the end of the run.
const entriesPerClass = 256

// importance is the base cost of showing an entry. Each later entry adds 1, and each later one of its class adds repeatCost.
type importance int

const (
	omitted importance = 0
	major   importance = 1
	normal  importance = 20
	minor   importance = 40

	evidenceOnly importance = -1 // shown only for a failure that it can explain
	citedOnly    importance = -2 // shown only for a violation that cites it

	repeatCost = 8
)

func importanceOf(l *checkers.Ledger, e *event.Event) importance {
	when := func(condition bool, then, otherwise importance) importance {
		if condition {
			return then
		}
		return otherwise
	}
	switch e.Kind {
	case event.IntentChanged, event.PositionStored, event.TopicRemoved, event.TopicGrown, event.MirrorRemoved, event.Crashed, event.Asserted:
		return major
	case event.Started, event.LinkSet, event.NodeSet, event.Corrupted, event.ReplicaFailed, event.TopicCreated, event.Compacted,
		event.Refilled:
		return normal
	case event.Appended:
		return when(typed.AsAppended(e).Origin == event.FromLeader, citedOnly, normal)
	case event.Truncated:
		cut := typed.AsTruncated(e)
		return when(cut.LogEnd == cut.LogEndBefore, citedOnly, when(byLeader(l, e), major, minor))
	case event.StartMoved:
		move := typed.AsStartMoved(e)
		return when(move.LogStart == move.LogStartBefore, citedOnly, when(byLeader(l, e), major, minor))
	case event.LookupReturned:
		log := l.Log(e.Node, e.Partition)
		return when(log != nil && log.End > 0, major, minor)
	case event.PartitionChanged:
		cause := typed.AsPartitionChanged(e).Cause
		return when(cause == event.UncleanElection || narrate.EntersOwnRange(l, e), major, when(cause == event.EpochBump, minor, normal))
	case event.StateStored:
		state := typed.AsStateStored(e).State
		return when(state == record.Stopped || state == record.Failed || state == record.Paused, normal, minor)
	case event.AdminReturned, event.ProduceReturned, event.ConsumerMoved, event.TransactionReturned:
		return when(failed(e), normal, citedOnly)
	case event.OffsetStored, event.OffsetFetched, event.ConsumerRead, event.ConfigChanged, event.AclChanged, event.TransactionCalled,
		event.Caught:
		return minor
	case event.GroupStored, event.ProducersReset:
		return evidenceOnly
	case event.StateEntered, event.Aligned, event.WritableChanged:
		return citedOnly
	}
	return omitted
}

// byLeader reports whether e comes from the leader of its partition.
func byLeader(l *checkers.Ledger, e *event.Event) bool {
	leader, _ := l.Leader(l.Topology.Cluster[e.Node], e.Partition)
	return leader == e.Node
}

// failed reports whether e is a response with an error code.
func failed(e *event.Event) bool {
	code, ok := typed.Code(e)
	return ok && code != wire.OK
}

func subjectOf(names *id.Names, e *event.Event) subject {
	switch {
	case e.Partition.Topic == 0:
		return subject{}
	case narrate.AboutTopic(e.Kind):
		return subject{names.Topic(e.Partition.Topic), wholeTopic}
	}
	return partitionSubject(names, e.Partition)
}

func (t *timeline) add(l *checkers.Ledger, line *narrate.Line) {
	e := &line.Event
	rank := importanceOf(l, e)
	if line.Remark != "" && rank == omitted {
		rank = evidenceOnly
	}
	if rank == omitted {
		return
	}
	about := subjectOf(l.Topology.Names, e)
	if format.Internal(about.topic) || t.latest[about].merge(e) {
		return
	}
	if t.entries[about] == nil {
		t.entries[about] = map[class][]*entry{}
	}
	x := &entry{Line: *line, importance: rank, class: classOf(e, rank), cluster: l.ClusterOfEvent(e), lastIndex: e.Index}
	if e.Kind == event.Appended {
		x.lastOffset = typed.AsAppended(e).Batch.Last
	}
	t.entries[about][x.class] = tail(append(t.entries[about][x.class], x), entriesPerClass)
	if rank != citedOnly {
		t.latest[about] = x
	}
}

func tail[T any](list []T, n int) []T { return list[max(0, len(list)-n):] }

// merge adds e to x if it continues x.
func (x *entry) merge(e *event.Event) bool {
	if x == nil || x.Kind != event.Appended || e.Kind != event.Appended || x.Node != e.Node {
		return false
	}
	first, next := typed.AsAppended(&x.Event), typed.AsAppended(e)
	sameWriter := first.Origin == next.Origin && first.BatchEpoch == next.BatchEpoch
	sameType := first.Batch.IsData() && next.Batch.IsData() && first.Batch.Transactional == next.Batch.Transactional
	if !sameWriter || !sameType || x.lastOffset+1 != next.Batch.Base {
		return false
	}
	x.lastOffset, x.lastIndex = next.Batch.Last, e.Index
	return true
}

// format returns the line for x. It has no text if traces omit the event. A metadata record is attributed to its cluster.
func (x *entry) format(l *checkers.Ledger) narrate.Cells {
	teller, line := narrate.Teller{Names: l.Topology.Names}, x.Line
	if x.Kind == event.Appended {
		merged := typed.AsAppended(&x.Event)
		merged.Batch = new(*merged.Batch)
		merged.Batch.Last = max(merged.Batch.Last, x.lastOffset)
		line.Event = merged.Pack()
		line.Node = x.Node
	}
	if x.Kind == event.ConsumerRead {
		merged := typed.AsConsumerRead(&x.Event)
		merged.To = max(merged.To, x.lastOffset+1)
		line.Event = merged.Pack()
		line.Node = x.Node
	}
	who, text := teller.Tell(&line)
	if x.Kind.Group() == event.MetadataEvents {
		who = teller.Names.Cluster(l.Topology.Cluster[x.Node]) + " controller"
	}
	return narrate.Cells{At: x.At, Who: who, Text: text}
}
