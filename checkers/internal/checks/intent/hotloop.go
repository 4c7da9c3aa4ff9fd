package intent

import (
	"cmp"
	"slices"

	"mirrorsim/checkers/internal/about"
	"mirrorsim/checkers/internal/checks"
	"mirrorsim/checkers/ledger"
	"mirrorsim/checkers/property"
	"mirrorsim/checkers/spell"
	"mirrorsim/checkers/symptom"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// hotLoopBound is how many events of the kinds that noHotLoop counts a partition may have on one cluster in one virtual second.
// A message inside a cluster takes half a millisecond, so that a loop without a pause makes some thousand; what has a back-off
// makes ten, and a busy second of elections, stops and repeats stays below a hundred.
const hotLoopBound = 200

// noHotLoop: nobody does the same again and again without a pause. Counted by partition, cluster and virtual second are the events
// that tell of an attempt: a fetch answered with an error or a divergence, a log that is cut, elections, reads and writes of mirror
// states and positions, what the state machine begins and ends, a consumer that moves on that cluster, committed offsets but an
// admin's. Counted so by group and cluster are its joins and what its coordinator stores of its member, and by mirror and cluster
// the passes of mirror-wide work. What a record costs is not counted, as there may be any number of them. Each second in which
// there is such an event is an occasion. The work that requests explain comes on top of the bound.
type noHotLoop struct {
	checks.Defaults
	checks.PerCluster[busySecond]
	beside []besidePartitions // ordered by cluster, mirror and group

	requests requestedWork
}

// besidePartitions is the newest second of a mirror or a group on a cluster.
type besidePartitions struct {
	cluster id.Cluster
	mirror  id.Mirror // 0: it is a group
	group   id.Node   // its only member, the client
	busySecond
}

// busySecond is how many events there were in the newest second in which there was one.
type busySecond struct {
	second    id.Duration // in whole seconds since the start, from 1
	count     int
	elections int
	first     uint64 // the index of the first of them
	reported  bool
	fetched   int64 // the highest offset of a successful mirror fetch
}

// attempts are the kinds that are counted, FetchAnswered only where it gives nothing.
var attempts = []event.Kind{event.PartitionChanged, event.BecameLeader, event.BecameFollower, event.Truncated,
	event.FetchAnswered, event.StateReadCalled, event.StateReadReturned, event.StateWriteCalled, event.StateWriteReturned,
	event.PositionWriteCalled, event.PositionWriteReturned, event.StateStored, event.PositionStored, event.StateEntered,
	event.LookupReturned, event.Aligned, event.MirrorFetchStarted, event.MirrorFetched, event.MirrorFetchStopped, event.StopStepDone,
	event.WritableChanged, event.CoordinatorLoaded, event.ConsumerMoved, event.OffsetStored, event.GroupStored, event.GroupJoined,
	event.MirrorSynced}

// Properties are those that this checker judges.
func (*noHotLoop) Properties() []property.ID { return []property.ID{property.NoHotLoop} }

// Kinds are the events that it looks at.
func (*noHotLoop) Kinds() []event.Kind { return slices.Concat(attempts, requestKinds) }

// Clone copies the counts.
func (c *noHotLoop) Clone() checks.Checker {
	return &noHotLoop{PerCluster: c.Copy(), beside: slices.Clone(c.beside), requests: slices.Clone(c.requests)}
}

// AppendState appends the counts.
func (c *noHotLoop) AppendState(dst []byte) []byte {
	for i := range c.Rows {
		x := &c.Rows[i]
		dst = ledger.Words(dst, uint64(x.count)<<1|id.Bit64(x.reported), uint64(x.elections), uint64(x.fetched))
	}
	for i := range c.beside {
		x := &c.beside[i]
		dst = ledger.Words(dst, uint64(x.cluster)<<32|uint64(x.mirror)<<16|uint64(x.group), uint64(x.count)<<1|id.Bit64(x.reported))
	}
	return c.requests.appendState(dst)
}

// Observe counts e. A second that has too many is reported once.
func (c *noHotLoop) Observe(l *ledger.Ledger, e *event.Event, r *checks.Reporter) {
	if c.requests.observe(l, e) {
		return
	}
	cl := triesOn(l, e)
	if cl == ledger.NoCluster {
		return
	}
	x := c.of(l, cl, e)
	if second := e.At/id.Second + 1; x.second != second {
		*x = busySecond{second: second, first: e.Index}
		r.Exercised(property.NoHotLoop)
	}
	if e.Kind == event.MirrorFetched {
		if fetch := typed.AsMirrorFetched(e); fetch.Code == wire.OK && !fetch.Diverging && fetch.FetchOffset > x.fetched {
			x.fetched = fetch.FetchOffset
			return // the previous fetch brought records
		}
	}
	if electsLeader(e) && x.count < hotLoopBound {
		x.count = x.elections // the work that each election causes is not a repetition; the elections themselves still add up
		x.elections++
	}
	if x.count++; x.count <= hotLoopBound || x.reported {
		return
	}
	if bound := hotLoopBound + c.requests.allowance(cl, e.Partition, e.At); x.count > bound {
		x.reported = true
		subject, name := looping(l, cl, e)
		more := "more than " + spell.Num(int64(bound)) + " events during second " + spell.Num(int64(x.second)-1)
		r.Violated(property.NoHotLoop, subject.On(e.Node).Complaint(name+" is in a busy loop: "+more+" of the run; the last was '"+
			e.Kind.String()+"' on "+l.Name(e.Node),
			"the first event of that second", more, x.first, e))
	}
}

// electsLeader reports whether e is a clean or unclean election.
func electsLeader(e *event.Event) bool {
	if e.Kind != event.PartitionChanged {
		return false
	}
	cause := typed.AsPartitionChanged(e).Cause
	return cause == event.CleanElection || cause == event.UncleanElection
}

// triesOn is the cluster on which e tells of an attempt, ledger.NoCluster where it tells of none. A client's home is not where it tries.
func triesOn(l *ledger.Ledger, e *event.Event) id.Cluster {
	switch e.Kind {
	case event.FetchAnswered:
		if fetch := typed.AsFetchAnswered(e); fetch.Code == wire.OK && !fetch.Diverging {
			return ledger.NoCluster
		}
	case event.OffsetStored:
		if typed.AsOffsetStored(e).Origin == record.CommitAdmin {
			return ledger.NoCluster
		}
	case event.ConsumerMoved:
		return typed.AsConsumerMoved(e).Cluster
	case event.GroupJoined:
		return typed.AsGroupJoined(e).Cluster
	}
	return l.Cluster(e.Node)
}

// of is the second in which e counts: its partition's, or its group's or mirror's.
func (c *noHotLoop) of(l *ledger.Ledger, cl id.Cluster, e *event.Event) *busySecond {
	x := besidePartitions{cluster: cl}
	switch e.Kind {
	case event.MirrorSynced:
		x.mirror = e.Mirror
	case event.GroupStored:
		x.group = typed.AsGroupStored(e).Group
	case event.GroupJoined:
		x.group = e.Node
	default:
		return c.At(l, l.Seek(e.Partition), cl)
	}
	i, found := slices.BinarySearchFunc(c.beside, x, func(x, y besidePartitions) int {
		return cmp.Or(cmp.Compare(x.cluster, y.cluster), cmp.Compare(x.mirror, y.mirror), cmp.Compare(x.group, y.group))
	})
	if !found {
		c.beside = slices.Insert(c.beside, i, x)
	}
	return &c.beside[i].busySecond
}

// looping returns what e counts for, and its name.
func looping(l *ledger.Ledger, cl id.Cluster, e *event.Event) (subject about.Subject, name string) {
	subject, on := about.Cluster(symptom.BusyLoop, cl), " on "+l.Topology.Names.Cluster(cl)
	switch e.Kind {
	case event.MirrorSynced:
		return subject, "the metadata sync of mirror " + l.Topology.Names.Mirror(e.Mirror) + on
	case event.GroupStored:
		group := typed.AsGroupStored(e).Group
		return subject.Client(group), "group " + l.Name(group) + on
	case event.GroupJoined:
		return subject.Client(e.Node), "group " + l.Name(e.Node) + on
	}
	subject = checks.Partition(l, symptom.BusyLoop, l.Seek(e.Partition), cl)
	return subject, subject.Where()
}
