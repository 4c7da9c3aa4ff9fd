package intent_test

import (
	"testing"

	. "mirrorsim/checkers/internal/checks/checktest"
	"mirrorsim/checkers/internal/checks/intent"
	"mirrorsim/checkers/property"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

const (
	hotLoopBound     = intent.HotLoopBound
	eventsPerRequest = intent.EventsPerRequest
)

// nodeEvent is an event and the node that reports it.
type nodeEvent struct {
	node id.Node
	what typed.Event
}

// So many events of an attempt may a partition have in one virtual second, and no more; what records cost is not counted.
func TestNoHotLoop(t *testing.T) {
	answer := func(diverging bool) nodeEvent {
		return nodeEvent{A0, typed.FetchAnswered{To: A1, Diverging: diverging}}
	}
	stored := func(by record.CommitOrigin) nodeEvent {
		return nodeEvent{B0, typed.OffsetStored{Group: R1, Mirror: MirrorM, Origin: by}}
	}
	for _, c := range []struct {
		name  string
		event nodeEvent
		n     int
		apart id.Duration
		want  property.Status
	}{
		{"as many as may be", answer(true), hotLoopBound, id.Millisecond, property.Holds},
		{"one more", answer(true), hotLoopBound + 1, id.Millisecond, property.Violated},
		{"that many in two seconds", answer(true), 2 * hotLoopBound, 5 * id.Millisecond, property.Holds},
		{"answers that give something", answer(false), 3 * hotLoopBound, id.Millisecond, property.NotExercised},
		{"joins of a group", nodeEvent{R1, typed.GroupJoined{Cluster: ClusterA}}, hotLoopBound + 1, id.Millisecond, property.Violated},
		{"generations of a group", nodeEvent{A0, typed.GroupStored{Group: R1}}, hotLoopBound + 1, id.Millisecond, property.Violated},
		{"passes of a mirror", nodeEvent{B0, typed.MirrorSynced{Mirror: MirrorM}}, hotLoopBound + 1, id.Millisecond, property.Violated},
		{"commits of a mirror", stored(record.CommitMirror), hotLoopBound + 1, id.Millisecond, property.Violated},
		{"offsets that are lowered", stored(record.CommitLower), hotLoopBound + 1, id.Millisecond, property.Violated},
		{"commits of a member", stored(record.CommitMember), hotLoopBound + 1, id.Millisecond, property.Violated},
		{"commits of an admin", stored(record.CommitAdmin), hotLoopBound + 1, id.Millisecond, property.NotExercised},
	} {
		t.Run(c.name, func(t *testing.T) {
			b := Booted()
			first, at := len(b.Events), 100*id.Second
			for i := range c.n {
				e := b.On(c.event.node, c.event.what)
				e.At = at + id.Duration(i)*c.apart
			}
			before := VerdictOf(t, Judge(t, b.Events[:first]), property.NoHotLoop.String())
			v := VerdictOf(t, Judge(t, b.Events), property.NoHotLoop.String())
			if v.Occasions == before.Occasions {
				v.Status = property.NotExercised
			}
			if v.Status != c.want {
				t.Errorf("%v, want %v: %v", v.Status, c.want, v.Violations)
			}
		})
	}
}

// A loop is told once a second, with the partition and the broker.
func TestHotLoopIsTold(t *testing.T) {
	b := Booted()
	for range 3 * hotLoopBound {
		b.On(A1, typed.Truncated{Cause: event.Diverged}).At = 100 * id.Second
	}
	v := VerdictOf(t, Judge(t, b.Events), property.NoHotLoop.String())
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
		{nodeEvent{R1, typed.ConsumerMoved{Cluster: ClusterA}}, nodeEvent{A0, typed.Truncated{}},
			"A/t-0 is in a busy loop: more than 200 events during second 100 of the run; the last was 'consumer-moved' on r1"},
		{nodeEvent{R1, typed.ConsumerMoved{Cluster: ClusterA}}, nodeEvent{B0, typed.Truncated{}}, ""},
		{nodeEvent{A0, typed.GroupStored{Group: R1}}, nodeEvent{R1, typed.GroupJoined{Cluster: ClusterA}},
			"group r1 on A is in a busy loop: more than 200 events during second 100 of the run; the last was 'group-stored' on a0"},
		{nodeEvent{A0, typed.GroupStored{Group: R1}}, nodeEvent{R1, typed.GroupJoined{Cluster: ClusterB}}, ""},
		{nodeEvent{A0, typed.GroupStored{Group: R1}}, nodeEvent{A0, typed.GroupStored{Group: P1}}, ""},
		{nodeEvent{B0, typed.MirrorSynced{Mirror: MirrorM}}, nodeEvent{B1, typed.MirrorSynced{Mirror: MirrorM}},
			"the metadata sync of mirror m on B is in a busy loop: more than 200 events during second 100 of the run; the last was " +
				"'mirror-synced' on b0"},
	} {
		b := Booted()
		for range hotLoopBound/2 + 1 {
			b.On(c.event.node, c.event.what).At = 100 * id.Second
			b.On(c.other.node, c.other.what).At = 100 * id.Second
		}
		v := VerdictOf(t, Judge(t, b.Events), property.NoHotLoop.String())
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
			b := Booted()
			b.On(A1, typed.BecameFollower{}).Partition.Index = c.index
			for op := range uint32(requests) {
				b.On(P1, typed.AdminCalled{Op: op + 1, Cluster: ClusterA, Request: c.api, Topic: TopicT, Index: c.index}).At = start
				b.On(P1, typed.AdminReturned{Op: op + 1, Cluster: ClusterA, Topic: TopicT, Index: c.index}).At = start
			}
			for range c.events {
				b.On(A1, typed.Truncated{}).At = start + c.after
			}
			if v := VerdictOf(t, Judge(t, b.Events), property.NoHotLoop.String()); v.Count != c.want {
				t.Errorf("%d violations, want %d: %v", v.Count, c.want, v.Violations)
			}
		})
	}
}

func TestFetchesThatAdvanceAreNoLoop(t *testing.T) {
	for step, want := range map[int64]uint64{0: 1, 1: 0} {
		b := Booted()
		for i := range int64(2 * hotLoopBound) {
			b.On(B0, typed.MirrorFetched{Source: A0, Mirror: MirrorM, FetchOffset: 1 + i*step}).At = 100 * id.Second
		}
		if v := VerdictOf(t, Judge(t, b.Events), property.NoHotLoop.String()); v.Count != want {
			t.Errorf("step %d: %d violations, want %d", step, v.Count, want)
		}
	}
}
