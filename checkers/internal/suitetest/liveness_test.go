package suitetest_test

import (
	"fmt"
	"testing"

	"github.com/google/go-cmp/cmp"

	. "mirrorsim/checkers"
	. "mirrorsim/checkers/internal/checks/checktest"
	"mirrorsim/checkers/liveness"
	"mirrorsim/checkers/property"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// wholeCore is all brokers.
var wholeCore = id.SetOf(A0, A1, B0, B1)

// besides is B/t-0 with lag 1, and a partition beside it that B does not mirror yet.
func besides() *Builder {
	b := Mirrored()
	b.Want(ClusterB, record.WantMirroring)
	b.Produce(P1, ClusterA, b.Data(P1, 1, 7, 3))
	b.On(B0, typed.MirrorFetched{Mirror: MirrorM, Source: A0, FetchOffset: 3, SourceHighWatermark: 4})
	for c := ClusterA; c <= ClusterB; c++ {
		n := Brokers(c)[0]
		p := id.Partition{Topic: TopicT, Index: 1}
		b.On(LogOf(c), typed.PartitionChanged{Partition: p, Leader: n, ISR: id.SetOf(n), Replicas: id.SetOf(n)})
		b.On(n, typed.BecameLeader{Partition: p})
	}
	return b
}

// awaitsCoordinator is besides where B/t-1 is MIRRORING and has not heard its source; leader leads __consumer_offsets-0 of B.
func awaitsCoordinator(leader id.Node) *Builder {
	b := besides()
	b.On(B0, typed.StateCommitted{Partition: id.Partition{Topic: TopicT, Index: 1}, Mirror: MirrorM, State: record.Mirroring})
	offsets := id.Partition{Topic: TopicOffsets}
	b.On(LogOf(ClusterB), typed.TopicCreated{Topic: offsets.Topic, Partitions: 1, MinISR: 1, Flags: event.ConsumerOffsetsTopic})
	b.On(LogOf(ClusterB), typed.PartitionChanged{Partition: offsets, Leader: leader, ISR: id.SetOf(B1), Replicas: id.SetOf(B1)})
	return b
}

// pendings are histories with a core, and what is pending there.
var pendings = []struct {
	name string
	make func() *Builder
	core id.Set
	want []string
}{
	{"all done", Mirrored, wholeCore, nil},
	{"stopped", Stopped, wholeCore, nil},
	{"a replica is out of the ISR", func() *Builder {
		b := Mirrored()
		b.Register(ClusterB, event.IsrChange, id.SetOf(B0))
		return b
	}, wholeCore, []string{"isr-heals: B/t-0 is missing b1 from its ISR, which is b0"}},
	{"that replica is not in the core", func() *Builder {
		b := Mirrored()
		b.Register(ClusterB, event.IsrChange, id.SetOf(B0))
		return b
	}, wholeCore.Without(B1), nil},
	{"nobody leads", func() *Builder {
		b := Mirrored()
		b.Leader[ClusterA] = id.None
		b.Register(ClusterA, event.NoLeader, id.SetOf(A1))
		return b
	}, wholeCore, []string{"isr-heals: A/t-0 has no leader; its electable replicas are a1"}},
	{"records that are not mirrored", func() *Builder {
		b := Mirrored()
		b.Want(ClusterB, record.WantMirroring)
		b.Produce(P1, ClusterA, b.Data(P1, 1, 7, 3))
		b.On(B0, typed.MirrorFetched{Source: A0, FetchOffset: 3, SourceHighWatermark: 4})
		return b
	}, wholeCore, []string{"lag-drains: B/t-0 has lag 1 and last fetched from a0"}},
	{"a new leader that has had no fetch response from its source", func() *Builder {
		b := Mirrored()
		b.Elect(ClusterB, B1, event.CleanElection)
		return b
	}, wholeCore, []string{"lag-drains: B/t-0 has had no fetch response from its source in leader epoch 1"}},
	{"nothing is asked of the lag of a topic that its source has deleted", func() *Builder {
		b := Mirrored()
		b.Elect(ClusterB, B1, event.CleanElection)
		b.On(ALog, typed.TopicRemoved{Topic: TopicT})
		return b
	}, wholeCore, nil},
	{"nothing is asked of the lag when the source is lost", func() *Builder {
		b := Mirrored()
		b.Elect(ClusterB, B1, event.CleanElection)
		return b
	}, id.SetOf(B0, B1), nil},
	{"a stop that has not begun", func() *Builder {
		b := Mirrored()
		b.Want(ClusterB, record.WantStopped)
		return b
	}, wholeCore, []string{"reaches-desired: B/t-0 is MIRRORING instead of STOPPED",
		"becomes-writable: B/t-0 should be stopped but is not writable: b0 is the leader in epoch 0 and rejects writes"}},
	{"the same when the source is lost", func() *Builder {
		b := Mirrored()
		b.Want(ClusterB, record.WantStopped)
		return b
	}, id.SetOf(B0, B1), []string{"reaches-desired: B/t-0 is MIRRORING instead of STOPPED",
		"becomes-writable: B/t-0 should be stopped but is not writable: b0 is the leader in epoch 0 and rejects writes"}},
	{"a stopped topic with a new leader", func() *Builder {
		b := Stopped()
		b.Elect(ClusterB, B1, event.CleanElection)
		return b
	}, wholeCore, []string{"becomes-writable: B/t-0 should be stopped but is not writable: b1 is the leader in epoch 2 and rejects writes"}},
	{"beside a corrupt batch", func() *Builder {
		b := besides()
		b.Emit(A0, typed.Corrupted{Partition: id.Partition{Topic: TopicT, Index: 1}, Corrupt: true})
		return b
	}, wholeCore, []string{"lag-drains: B/t-0 has lag 1 and last fetched from a0",
		"fault-isolation: B/t-0 has lag 1 and last fetched from a0, while B/t-1 has a corrupt batch at its source",
		"reaches-desired: B/t-1 is UNKNOWN instead of MIRRORING",
		"lag-drains: B/t-1 has had no fetch response from its source in leader epoch 0"}},
	{"beside one that is whole again", func() *Builder {
		b := besides()
		for _, corrupt := range []bool{true, false} {
			b.Emit(A0, typed.Corrupted{Partition: id.Partition{Topic: TopicT, Index: 1}, Corrupt: corrupt})
		}
		return b
	}, wholeCore, []string{"lag-drains: B/t-0 has lag 1 and last fetched from a0", "reaches-desired: B/t-1 is UNKNOWN instead of MIRRORING",
		"lag-drains: B/t-1 has had no fetch response from its source in leader epoch 0"}},
	{"beside one that waits for a group coordinator", func() *Builder { return awaitsCoordinator(id.None) }, wholeCore,
		[]string{"lag-drains: B/t-0 has lag 1 and last fetched from a0",
			"fault-isolation: B/t-0 has lag 1 and last fetched from a0, while B/t-1 is waiting for a leader of B/__consumer_offsets-0 " +
				"to lower group offsets that are above its log end offset",
			"lag-drains: B/t-1 has had no fetch response from its source in leader epoch 0",
			"isr-heals: B/__consumer_offsets-0 has no leader; its electable replicas are b1"}},
	{"beside one that waits for a live one", func() *Builder { return awaitsCoordinator(B1) }, wholeCore,
		[]string{"lag-drains: B/t-0 has lag 1 and last fetched from a0",
			"lag-drains: B/t-1 has had no fetch response from its source in leader epoch 0"}},
	{"a lost cluster is asked nothing", func() *Builder {
		b := Mirrored()
		b.Want(ClusterB, record.WantStopped)
		b.Register(ClusterB, event.NoLeader, id.SetOf(B1))
		return b
	}, id.SetOf(A0, A1), nil},
}

func TestPending(t *testing.T) {
	for _, c := range pendings {
		t.Run(c.name, func(t *testing.T) {
			l := Judge(t, c.make().Events).Ledger()
			var got []string
			for _, p := range liveness.NewJudge(l, c.core).Pending() {
				got = append(got, fmt.Sprintf("%v: %s/%s %s", p.Property, l.Topology.Names.Cluster(p.Cluster),
					l.Topology.Names.Partition(p.Partition), p.Why))
				if p.Facts[0] == "" || p.Facts[1] == "" {
					t.Errorf("%v names the facts %q", p.Property, p.Facts)
				}
			}
			if d := cmp.Diff(c.want, got); d != "" {
				t.Errorf("(-want +got)\n%s", d)
			}
		})
	}
}

func TestJudgeLive(t *testing.T) {
	b := Mirrored()
	b.Want(ClusterB, record.WantStopped)
	s, err := NewSuite(TwoClusters)
	if err != nil {
		t.Fatal(err)
	}
	for i := range b.Events {
		s.Observe(&b.Events[i])
	}
	for _, v := range s.Verdicts() {
		if v.Property == "isr-heals" {
			t.Error("a run without a second phase has a verdict on isr-heals")
		}
	}
	s.JudgeLive(wholeCore, 90*id.Second, []string{"b0 says: B/t-0 in MIRRORING: the controller's answer", "b1 says: B/t-00: nothing"})
	s.Finish()
	want := map[string]string{
		"reaches-desired": "after a liveness phase of 90s, B/t-0 is MIRRORING instead of STOPPED; " +
			"b0 says: B/t-0 in MIRRORING: the controller's answer",
		"becomes-writable": "after a liveness phase of 90s, B/t-0 should be stopped but is not writable: " +
			"b0 is the leader in epoch 0 and rejects writes; b0 says: B/t-0 in MIRRORING: the controller's answer",
	}
	occasions := map[string]uint64{}
	got := map[string]string{}
	for _, v := range s.Clone().Verdicts() {
		for _, p := range property.Properties() {
			if p.ID == v.Property && p.Liveness {
				occasions[p.ID] = v.Occasions
				for _, x := range v.Violations {
					got[p.ID] += x.Sentence
				}
			}
		}
	}
	if d := cmp.Diff(want, got); d != "" {
		t.Errorf("(-want +got)\n%s", d)
	}
	if d := cmp.Diff(map[string]uint64{"reaches-desired": 1, "becomes-writable": 1, "isr-heals": 2, "lag-drains": 0,
		"consumer-progress": 0, "fault-isolation": 0}, occasions); d != "" {
		t.Errorf("occasions (-want +got)\n%s", d)
	}
}

func TestSpared(t *testing.T) {
	crash := func(n id.Node, cause event.CrashCause) func(*Builder) {
		return func(b *Builder) { b.Emit(n, typed.Crashed{Cause: cause}) }
	}
	table := []struct {
		name string
		then func(*Builder)
		node id.Node
		want bool
	}{
		{"both in the ISR", func(*Builder) {}, B0, true},
		{"the other one is down", crash(B1, event.ProcessCrash), B0, false},
		{"the other side is down", crash(A1, event.ProcessCrash), B0, true},
		{"the other one has lost its tail", func(b *Builder) {
			crash(B1, event.PowerLoss)(b)
			b.Emit(B1, typed.Started{})
		}, B0, false},
		{"alone in the ISR", func(b *Builder) { b.Register(ClusterB, event.IsrChange, id.SetOf(B0)) }, B0, false},
		{"not in the ISR", func(b *Builder) { b.Register(ClusterB, event.IsrChange, id.SetOf(B0)) }, B1, true},
	}
	for _, c := range table {
		t.Run(c.name, func(t *testing.T) {
			b := Mirrored()
			c.then(b)
			if got := Judge(t, b.Events).Ledger().Logs.ISRSurvivesLossOf(c.node); got != c.want {
				t.Errorf("spared: %v, want %v", got, c.want)
			}
		})
	}
}

// A partition that is FAILED for good has a way out where a stop is accepted of it; one that is tried again has one anyhow.
func TestFailedWithoutAWayOut(t *testing.T) {
	for _, c := range []struct {
		name             string
		refuses, forGood bool
		stuck            bool
	}{
		{"for good, and a stop is refused", true, true, true},
		{"for good, and a stop is accepted", false, true, false},
		{"tried again, and a stop is refused", true, false, false},
	} {
		t.Run(c.name, func(t *testing.T) {
			b := Mirrored()
			b.Want(ClusterB, record.WantMirroring)
			attempts := int16(3)
			if c.forGood {
				attempts = record.NotRetryable
			}
			failed := typed.StateStored{
				Mirror:      MirrorM,
				Before:      record.Mirroring,
				State:       record.Failed,
				Reason:      record.SourceDeleted,
				Attempts:    attempts,
				Run:         b.Run[ClusterB],
				LeaderEpoch: b.Epoch[ClusterB],
			}
			b.On(B1, failed)
			b.On(B1, StateCommitted(failed))
			l := Fold(b)
			l.Topology.RefusesFailed = c.refuses
			var got []string
			for _, p := range liveness.NewJudge(l, wholeCore).Pending() {
				got = append(got, p.Property.String()+": "+p.Why)
			}
			var want []string
			if c.stuck {
				want = []string{"reaches-desired: is permanently FAILED because the source has deleted the topic, and cannot be stopped in that state"}
			}
			if d := cmp.Diff(want, got); d != "" {
				t.Error(d)
			}
		})
	}
}
