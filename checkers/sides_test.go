package checkers

import (
	"strings"
	"testing"

	"mirrorsim/checkers/ledger"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

func TestSideDefectsAreReported(t *testing.T) {
	for _, d := range []defect{
		{"a mirror says that it takes client writes", OneWritableSide,
			[]string{"B/t-0 mirrors cluster A, where a0 accepts client writes, but B/t-0 on b0 also accepts them, in leader epoch 0"},
			func(*testing.T) []event.Event {
				b := mirrored()
				b.on(b0, typed.WritableChanged{Mirror: mirrorM, Writable: true})
				return b.events
			}},
		{"a new leader that knows no state takes a client's batch", OneWritableSide,
			[]string{"but B/t-0 on b1 also accepts them, in leader epoch 1"}, func(*testing.T) []event.Event {
				b := mirrored()
				b.elect(clusterB, b1, event.CleanElection)
				b.append(b1, b.data(p2, 1, -1, -1), event.FromClient)
				return b.events
			}},
		{"the old source stays writable when it is fenced", OneWritableSide,
			[]string{"A/t-0 mirrors cluster B, where b0 accepts client writes, but A/t-0 on a0 also accepts them, in leader epoch 0"},
			func(*testing.T) []event.Event {
				b := stopped()
				b.start(clusterA, true, 3, event.Diverged)
				b.on(a0, typed.WritableChanged{Mirror: mirrorM, Writable: true})
				return b.events
			}},
		{"the source takes a batch only afterwards", OneWritableSide, []string{"but B/t-0 on b0 also accepts them, in leader epoch 0"},
			func(*testing.T) []event.Event {
				b := mirrored()
				b.leader[clusterA] = id.None
				b.register(clusterA, event.NoLeader, id.SetOf(a0))
				b.on(b0, typed.WritableChanged{Mirror: mirrorM, Writable: true})
				b.elect(clusterA, a0, event.CleanElection)
				return b.events
			}},
	} {
		t.Run(d.name, d.run)
	}
}

func TestSidesAreNotReported(t *testing.T) {
	for _, c := range []struct {
		name  string
		want  Status
		build func(b *builder)
	}{
		{"after a stop both sides are writable", Holds, func(b *builder) { b.stopMirror(clusterB) }},
		{"a deposed leader does not know it", Holds, func(b *builder) {
			x := b.data(p2, 1, -1, -1)
			b.elect(clusterB, b1, event.CleanElection)
			b.on(b0, typed.WritableChanged{Mirror: mirrorM, Writable: true})
			b.append(b0, x, event.FromClient)
		}},
		{"the other side has no leader", Holds, func(b *builder) {
			b.leader[clusterA] = id.None
			b.register(clusterA, event.NoLeader, id.SetOf(a0))
			b.on(b0, typed.WritableChanged{Mirror: mirrorM, Writable: true})
			b.on(b0, typed.WritableChanged{Mirror: mirrorM})
		}},
	} {
		t.Run(c.name, func(t *testing.T) {
			b := mirrored()
			c.build(b)
			if v := verdictOf(t, judge(t, b.events), OneWritableSide.String()); v.Status != c.want {
				t.Errorf("%v, want %v: %v", v.Status, c.want, v.Violations)
			}
		})
	}
	b := &builder{}
	b.boot()
	b.produce(p1, clusterA, b.data(p1, 1, 7, 0))
	if v := verdictOf(t, judge(t, b.events), OneWritableSide.String()); v.Status != NotExercised {
		t.Errorf("without a mirror: %v", v.Status)
	}
}

// Both sides are writable from the stop until the old source is fenced.
func TestBothWritable(t *testing.T) {
	b := mirrored()
	if d := fold(b).LossReport(t0).BothWritable; d != 0 {
		t.Errorf("both sides writable for %v before the stop", d)
	}
	b.stopMirror(clusterB)
	from := b.events[find(t, b.events, 0, kindOn(event.WritableChanged, b0))].At
	b.later(5*id.Second, func() { b.produce(p1, clusterA, b.data(p1, 1, 7, 3)) })
	if d, want := fold(b).LossReport(t0).BothWritable, b.events[len(b.events)-1].At-from; d != want {
		t.Errorf("both sides writable for %v, want %v", d, want)
	}
	b.later(9*id.Second, func() { b.intent(clusterA, record.WantMirroring) })
	until := b.events[find(t, b.events, 0, func(e *event.Event) bool {
		return e.Kind == event.IntentSeen && e.Node == a0 && typed.AsIntentSeen(e).Desired == record.WantMirroring
	})].At
	r := fold(b).LossReport(t0)
	if r.BothWritable != until-from {
		t.Errorf("both sides writable for %v, want %v", r.BothWritable, until-from)
	}
	if want := "  both clusters were writable for " + ledger.SpellAge(until-from) +
		"\n"; !strings.Contains(string(r.AppendText(nil, topology.Names)), want) {
		t.Errorf("no line %q in\n%s", want, r.AppendText(nil, topology.Names))
	}
}

func TestLoopsAreReported(t *testing.T) {
	// Case F7 with reverse-check=unchecked: A is made a mirror of B while B mirrors A, is cut to nothing, and copies its own.
	loop := func(*testing.T) []event.Event {
		b := mirrored()
		b.start(clusterA, false, 0, event.AlignedToLME)
		b.catchUp(clusterA)
		return b.events
	}
	d := defect{"both mirrors run", NoLoop,
		[]string{"A/t-0 on a0 appended offset 0 (leader epoch 0, key=7 value=1) from its source B, but the batch has come back through a " +
			"mirror loop: A→B→A"}, loop}
	t.Run(d.name, d.run)
	for _, c := range []struct {
		name  string
		want  Status
		build func(b *builder)
	}{
		{"a failback copies what is A's own", Holds, func(b *builder) {
			b.stopMirror(clusterB)
			b.start(clusterA, false, 0, event.AlignedToLME)
			b.catchUp(clusterA)
		}},
		{"the opposite mirror's PREPARING is merely stored", Holds, func(b *builder) {
			b.stopMirror(clusterB)
			b.storeOnly(clusterB, record.Preparing)
			b.produce(p2, clusterB, b.data(p2, 1, 7, 0))
			b.start(clusterA, true, 3, event.AlignedToLME)
			b.catchUp(clusterA)
		}},
		{"no mirror leads back", NotExercised, func(b *builder) { b.mirrorOne() }},
	} {
		t.Run(c.name, func(t *testing.T) {
			b := mirrored()
			c.build(b)
			if v := verdictOf(t, judge(t, b.events), NoLoop.String()); v.Status != c.want {
				t.Errorf("%v, want %v: %v", v.Status, c.want, v.Violations)
			}
		})
	}
	// B's own record goes to A while the opposite mirror begins: it did not come from A.
	b := &builder{}
	b.boot()
	b.produce(p2, clusterB, b.data(p2, 1, 7, 0))
	b.start(clusterB, false, 1, event.AlignedToLME)
	b.start(clusterA, false, 0, event.AlignedToLME)
	b.catchUp(clusterA)
	if v := verdictOf(t, judge(t, b.events), NoLoop.String()); v.Status != Holds {
		t.Errorf("a record of B's own: %v %v", v.Status, v.Violations)
	}
}

func TestTopicIdentityDefectsAreReported(t *testing.T) {
	other := id.Partition{Topic: id.NewTopic(clusterA, 2)}
	strayed := func(n id.Node, origin event.Origin) func(*testing.T) []event.Event {
		return func(*testing.T) []event.Event {
			b := mirrored()
			x := b.data(p1, 1, 7, 0)
			b.on(p1, typed.ProduceCalled{
				Partition:  other,
				Op:         1,
				ProducerID: 7,
				CRC:        x.CRC,
				Records:    1,
				Acks:       wire.AcksAll,
			})
			x = x.At(3, 0)
			for _, m := range []id.Node{a0, b0} { // which lead both partitions
				b.on(m, typed.Appended{Partition: other, LogEnd: 4, Batch: x})
			}
			b.append(n, x, origin)
			return b.events
		}
	}
	for _, d := range []defect{
		{"a client's batch", TopicIdentity,
			[]string{"A/t-0 on a0 appended offset 3 (leader epoch 0, key=7 value=4) from A/topic2-0, which has a different topic id (2, not 1)",
				"which has a different topic id (2, not 1)"},
			strayed(a0, event.FromClient)},
		{"a mirrored batch", TopicIdentity,
			[]string{"B/t-0 on b0 appended offset 3 (leader epoch 0, key=7 value=4) from A/topic2-0, which has a different topic id (2, not 1)"},
			strayed(b0, event.FromMirror)},
		{"a replicated batch", TopicIdentity,
			[]string{"B/t-0 on b1 appended offset 3 (leader epoch 0, key=7 value=4) from B/topic2-0, which has a different topic id (2, not 1)"},
			strayed(b1, event.FromLeader)},
	} {
		t.Run(d.name, d.run)
	}
	b := mirrored()
	b.append(b0, b.data(p1, 1, 7, 3).At(3, 0), event.FromMirror)
	if v := verdictOf(t, judge(t, b.events), TopicIdentity.String()); v.Status != Holds {
		t.Errorf("a batch that its source has lost since: %v %v", v.Status, v.Violations)
	}
	events := mirrored().events
	for i := range events {
		if events[i].Kind == event.TopicCreated && typed.AsTopicCreated(&events[i]).Flags == event.MirrorStateTopic {
			events[i] = event.Event{Index: events[i].Index, Kind: event.PointReached}
		}
	}
	if v := verdictOf(t, judge(t, events), TopicIdentity.String()); v.Status != NotExercised {
		t.Errorf("with one topic: %v", v.Status)
	}
}

func TestClientEpochDefectsAreReported(t *testing.T) {
	// B's own leader epoch stays 0 while the records come from epoch 1.
	ahead := func() *builder {
		b := &builder{}
		b.boot()
		b.elect(clusterA, a1, event.CleanElection)
		b.produce(p1, clusterA, b.data(p1, 1, 7, 0))
		b.start(clusterB, false, 0, event.AlignedToLME)
		b.catchUp(clusterB)
		return b
	}
	for _, d := range []defect{
		{"by reading", ClientEpoch, []string{"r1 received leader epoch 1 for offset 1 of B/t-0, but the partition's leader epoch is only 0"},
			func(*testing.T) []event.Event {
				b := ahead()
				b.consume(r1, clusterB, 0)
				return b.events
			}},
		{"by locating an end", ClientEpoch,
			[]string{"r1 received leader epoch 1 for offset 1 of B/t-0, but the partition's leader epoch is only 0"},
			func(*testing.T) []event.Event {
				b := ahead()
				b.on(r1, typed.ConsumerMoved{Cluster: clusterB, Position: 1, Epoch: 1})
				return b.events
			}},
	} {
		t.Run(d.name, d.run)
	}
	for _, c := range []struct {
		name string
		want Status
		then func(b *builder)
	}{
		{"B's leader epoch is as high", Holds, func(b *builder) {
			b.elect(clusterB, b0, event.EpochBump)
			b.consume(r1, clusterB, 0)
		}},
		{"A is no mirror", NotExercised, func(b *builder) { b.consume(r1, clusterA, 0) }},
		{"no record below the position", NotExercised, func(b *builder) {
			b.on(r1, typed.ConsumerMoved{Cluster: clusterB, Epoch: -1})
		}},
	} {
		t.Run(c.name, func(t *testing.T) {
			b := ahead()
			c.then(b)
			if v := verdictOf(t, judge(t, b.events), ClientEpoch.String()); v.Status != c.want {
				t.Errorf("%v, want %v: %v", v.Status, c.want, v.Violations)
			}
		})
	}
}
