package checkers

import (
	"testing"

	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// nodeEvent is an event and the node that reports it.
type nodeEvent struct {
	node id.Node
	what typed.Event
}

// So many events of an attempt may a partition have in one virtual second, and no more; what records cost is not counted.
func TestNoHotLoop(t *testing.T) {
	answer := func(diverging bool) nodeEvent {
		return nodeEvent{a0, typed.FetchAnswered{To: a1, Diverging: diverging}}
	}
	stored := func(by record.CommitOrigin) nodeEvent {
		return nodeEvent{b0, typed.OffsetStored{Group: r1, Mirror: mirrorM, Origin: by}}
	}
	for _, c := range []struct {
		name  string
		event nodeEvent
		n     int
		apart id.Duration
		want  Status
	}{
		{"as many as may be", answer(true), hotLoopBound, id.Millisecond, Holds},
		{"one more", answer(true), hotLoopBound + 1, id.Millisecond, Violated},
		{"that many in two seconds", answer(true), 2 * hotLoopBound, 5 * id.Millisecond, Holds},
		{"answers that give something", answer(false), 3 * hotLoopBound, id.Millisecond, NotExercised},
		{"joins of a group", nodeEvent{r1, typed.GroupJoined{Cluster: clusterA}}, hotLoopBound + 1, id.Millisecond, Violated},
		{"generations of a group", nodeEvent{a0, typed.GroupStored{Group: r1}}, hotLoopBound + 1, id.Millisecond, Violated},
		{"passes of a mirror", nodeEvent{b0, typed.MirrorSynced{Mirror: mirrorM}}, hotLoopBound + 1, id.Millisecond, Violated},
		{"commits of a mirror", stored(record.CommitMirror), hotLoopBound + 1, id.Millisecond, Violated},
		{"offsets that are lowered", stored(record.CommitLower), hotLoopBound + 1, id.Millisecond, Violated},
		{"commits of a member", stored(record.CommitMember), hotLoopBound + 1, id.Millisecond, Violated},
		{"commits of an admin", stored(record.CommitAdmin), hotLoopBound + 1, id.Millisecond, NotExercised},
	} {
		t.Run(c.name, func(t *testing.T) {
			b := booted()
			first, at := len(b.events), 100*id.Second
			for i := range c.n {
				e := b.on(c.event.node, c.event.what)
				e.At = at + id.Duration(i)*c.apart
			}
			before := verdictOf(t, judge(t, b.events[:first]), NoHotLoop.String())
			v := verdictOf(t, judge(t, b.events), NoHotLoop.String())
			if v.Occasions == before.Occasions {
				v.Status = NotExercised
			}
			if v.Status != c.want {
				t.Errorf("%v, want %v: %v", v.Status, c.want, v.Violations)
			}
		})
	}
}

// A loop is told once a second, with the partition and the broker.
func TestHotLoopIsTold(t *testing.T) {
	b := booted()
	for range 3 * hotLoopBound {
		b.on(a1, typed.Truncated{Cause: event.Diverged}).At = 100 * id.Second
	}
	v := verdictOf(t, judge(t, b.events), NoHotLoop.String())
	if v.Count != 1 || v.Violations[0].Sentence != "A/t-0 is in a busy loop: more than 200 events during second 100 of the run; "+
		"the last was 'truncated' on a1" {
		t.Errorf("%d violations: %v", v.Count, v.Violations)
	}
}

// What a client does counts on the cluster on which it does so, and not at its home; groups and mirrors count by themselves.
func TestHotLoopIsToldWhereItIs(t *testing.T) {
	for _, c := range []struct {
		event, other nodeEvent // of each half of a second's events
		words        string    // "" where it is no loop
	}{
		{nodeEvent{r1, typed.ConsumerMoved{Cluster: clusterA}}, nodeEvent{a0, typed.Truncated{}},
			"A/t-0 is in a busy loop: more than 200 events during second 100 of the run; the last was 'consumer-moved' on r1"},
		{nodeEvent{r1, typed.ConsumerMoved{Cluster: clusterA}}, nodeEvent{b0, typed.Truncated{}}, ""},
		{nodeEvent{a0, typed.GroupStored{Group: r1}}, nodeEvent{r1, typed.GroupJoined{Cluster: clusterA}},
			"group r1 on A is in a busy loop: more than 200 events during second 100 of the run; the last was 'group-stored' on a0"},
		{nodeEvent{a0, typed.GroupStored{Group: r1}}, nodeEvent{r1, typed.GroupJoined{Cluster: clusterB}}, ""},
		{nodeEvent{a0, typed.GroupStored{Group: r1}}, nodeEvent{a0, typed.GroupStored{Group: p1}}, ""},
		{nodeEvent{b0, typed.MirrorSynced{Mirror: mirrorM}}, nodeEvent{b1, typed.MirrorSynced{Mirror: mirrorM}},
			"the metadata sync of mirror m on B is in a busy loop: more than 200 events during second 100 of the run; the last was " +
				"'mirror-synced' on b0"},
	} {
		b := booted()
		for range hotLoopBound/2 + 1 {
			b.on(c.event.node, c.event.what).At = 100 * id.Second
			b.on(c.other.node, c.other.what).At = 100 * id.Second
		}
		v := verdictOf(t, judge(t, b.events), NoHotLoop.String())
		switch {
		case c.words == "" && v.Count > 0:
			t.Errorf("%v and %v: %v", c.event.what, c.other.what, v.Violations)
		case c.words != "" && (v.Count != 1 || v.Violations[0].Sentence != c.words):
			t.Errorf("%v and %v: %v, want %q", c.event.what, c.other.what, v.Violations, c.words)
		}
	}
}

// A request explains a bounded number of events, on the partitions that it concerns, until shortly after its response.
func TestRequestsDoNotHideALoop(t *testing.T) {
	const requests, start = 5, 100 * id.Second
	const explained = hotLoopBound + requests*eventsPerRequest
	for _, c := range []struct {
		name   string
		api    event.AdminRequest
		index  uint16 // of the partition that the requests name
		after  id.Duration
		events int
		want   uint64
	}{
		{"requested work", event.AdminRequest(wire.ElectLeaders), 0, 0, explained, 0},
		{"more than requested", event.AdminRequest(wire.ElectLeaders), 0, 0, explained + 1, 1},
		{"after the requests", event.AdminRequest(wire.ElectLeaders), 0, id.Second, hotLoopBound + 1, 1},
		{"elections of another partition", event.AdminRequest(wire.ElectLeaders), 1, 0, hotLoopBound + 1, 1},
		{"stops of the topic", event.AdminRequest(wire.StopMirrorTopics), 1, 0, explained, 0},
		{"descriptions", event.AdminRequest(wire.DescribeMirrors), 0, 0, hotLoopBound + 1, 1},
	} {
		t.Run(c.name, func(t *testing.T) {
			b := booted()
			b.on(a1, typed.BecameFollower{}).Partition.Index = c.index
			for op := range uint32(requests) {
				b.on(p1, typed.AdminCalled{Op: op + 1, Cluster: clusterA, Request: c.api, Topic: topicT, Index: c.index}).At = start
				b.on(p1, typed.AdminReturned{Op: op + 1, Cluster: clusterA, Topic: topicT, Index: c.index}).At = start
			}
			for range c.events {
				b.on(a1, typed.Truncated{}).At = start + c.after
			}
			if v := verdictOf(t, judge(t, b.events), NoHotLoop.String()); v.Count != c.want {
				t.Errorf("%d violations, want %d: %v", v.Count, c.want, v.Violations)
			}
		})
	}
}

func TestFetchesThatAdvanceAreNoLoop(t *testing.T) {
	for step, want := range map[int64]uint64{0: 1, 1: 0} {
		b := booted()
		for i := range int64(2 * hotLoopBound) {
			b.on(b0, typed.MirrorFetched{Source: a0, Mirror: mirrorM, FetchOffset: 1 + i*step}).At = 100 * id.Second
		}
		if v := verdictOf(t, judge(t, b.events), NoHotLoop.String()); v.Count != want {
			t.Errorf("step %d: %d violations, want %d", step, v.Count, want)
		}
	}
}
