package report

import (
	"cmp"
	"fmt"
	"slices"

	"mirrorsim/checkers"
	"mirrorsim/model/event"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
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
	lastIndex  uint64 // of the last merged event
	lastOffset int64  // of merged appends
}

// class groups entries that say the same kind of thing, such as the retries of one request.
type class struct {
	kind      event.Kind
	node      id.Node
	cause, to uint8
}

// timeline keeps the latest entries of each subject and class, so its size does not depend on the length of the run and a
// retry loop cannot push out the event that started it.
type timeline struct {
	entries map[subject]map[class][]*entry
	latest  map[subject]*entry
}

const entriesPerClass = 4

// importance is the base cost of showing an entry. Each later entry adds 1, and each later one of its class adds repeatCost.
type importance int

const (
	omitted importance = 0
	major   importance = 1
	normal  importance = 20
	minor   importance = 40

	evidenceOnly importance = -1 // shown only for a failure that it can explain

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
		return when(event.Origin(e.Cause) == event.FromLeader, omitted, normal)
	case event.Truncated, event.StartMoved:
		leader, _ := l.Leader(l.Topology.Cluster[e.Node], e.Partition)
		return when(e.Offset == e.End, omitted, when(leader == e.Node, major, minor))
	case event.LookupReturned:
		log := l.Log(e.Node, e.Partition)
		return when(log != nil && log.End > 0, major, minor)
	case event.PartitionChanged:
		cause := event.ChangeCause(e.Cause)
		return when(cause == event.UncleanElection, major, when(cause == event.EpochBump, minor, normal))
	case event.StateStored:
		state := record.State(e.To)
		return when(state == record.Stopped || state == record.Failed || state == record.Paused, normal, minor)
	case event.AdminReturned, event.ProduceReturned, event.ConsumerMoved, event.TransactionReturned:
		return when(e.To != 0, normal, omitted)
	case event.OffsetStored, event.OffsetFetched, event.ConsumerRead, event.ConfigChanged, event.AclChanged, event.TransactionCalled,
		event.Caught:
		return minor
	case event.GroupStored, event.ProducersReset:
		return evidenceOnly
	}
	return omitted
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
	if line.Remark != "" {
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
	x := &entry{Line: *line, importance: rank, lastIndex: e.Index}
	if e.Kind == event.Appended {
		x.lastOffset = e.Batch.Last
	}
	list := append(t.entries[about][x.class()], x)
	t.entries[about][x.class()], t.latest[about] = list[max(0, len(list)-entriesPerClass):], x
}

func (x *entry) class() class { return class{x.Kind, x.Node, x.Cause, x.To} }

// merge adds e to x if it continues x.
func (x *entry) merge(e *event.Event) bool {
	if x == nil || x.Kind != event.Appended || e.Kind != event.Appended || x.Node != e.Node || x.Cause != e.Cause || x.BatchEpoch != e.BatchEpoch ||
		!x.Batch.IsData() || !e.Batch.IsData() || x.Batch.Transactional != e.Batch.Transactional || x.lastOffset+1 != e.Batch.Base {
		return false
	}
	x.lastOffset, x.lastIndex = e.Batch.Last, e.Index
	return true
}

// row is a formatted entry. Rows with a lower cost are shown first.
type row struct {
	index uint64
	text  string
	cost  int
}

// rows formats the entries about a partition, its topic and the nodes, oldest first. The cited events cost nothing, and
// the latest of each kind and cause that can explain the failure costs little.
func (t *timeline) rows(l *checkers.Ledger, about subject, failure string, cited []uint64) []row {
	var all []*entry
	for s, classes := range t.entries {
		if s == about || s == (subject{about.topic, wholeTopic}) || s == (subject{}) {
			for _, list := range classes {
				all = append(all, list...)
			}
		}
	}
	slices.SortFunc(all, func(a, b *entry) int { return cmp.Compare(b.Index, a.Index) })
	var rows []row
	later, kinds := map[class]int{}, evidenceFor(failure)
	for _, x := range all {
		text, rank := x.format(l), x.importance
		explains := slices.Contains(kinds, x.Kind)
		if explains {
			rank = major
		} else if rank == evidenceOnly {
			continue
		}
		cost := int(rank) + later[x.class()]*repeatCost + len(rows)
		later[x.class()]++
		if cause := (class{kind: x.Kind, node: id.None, cause: x.Cause}); explains && later[cause] == 0 {
			cost, later[cause] = int(major), 1
		}
		if slices.ContainsFunc(cited, func(i uint64) bool { return i == x.Index || i == x.lastIndex }) {
			cost = 0
		}
		if text != "" {
			rows = append(rows, row{x.Index, text, cost})
		}
	}
	slices.Reverse(rows)
	return rows
}

// format returns the line for x, or "" if traces omit the event. A metadata record is attributed to its cluster.
func (x *entry) format(l *checkers.Ledger) string {
	teller, line := narrate.Teller{Names: l.Topology.Names}, x.Line
	if x.Kind == event.Appended {
		line.Batch = new(*x.Batch)
		line.Batch.Last = max(x.Batch.Last, x.lastOffset)
	}
	who, text := teller.Tell(&line)
	if text == "" {
		return ""
	}
	if x.Kind >= event.TopicCreated && x.Kind <= event.ControllerElected {
		who = teller.Names.Cluster(l.Topology.Cluster[x.Node]) + " controller"
	}
	return narrate.Columns(x.At, who, text)
}

// cheapest returns the n rows with the lowest cost, oldest first.
func cheapest(rows []row, n int) []row {
	rows = slices.Clone(rows)
	slices.SortStableFunc(rows, func(a, b row) int { return cmp.Compare(a.cost, b.cost) })
	rows = rows[:min(n, len(rows))]
	slices.SortFunc(rows, func(a, b row) int { return cmp.Compare(a.index, b.index) })
	return rows
}
