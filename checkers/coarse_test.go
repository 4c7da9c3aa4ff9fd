package checkers_test

import (
	"testing"

	. "mirrorsim/checkers/internal/checktest"
	"mirrorsim/checkers/ledger"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/protocol"
	"mirrorsim/model/record"
)

// recordStepDone is the end of the stop's record step on n, the leader of A.
func recordStepDone(b *Builder, n id.Node) typed.StopStepDone {
	return typed.StopStepDone{Mirror: MirrorM, Step: protocol.StepRecord, LeaderEpoch: b.Epoch[ClusterA], LogEnd: b.End(n)}
}

// What a partition is like on A after a small history, in words; who its brokers are makes no difference.
func TestCoarse(t *testing.T) {
	for _, c := range []struct {
		name    string
		history func(b *Builder, n, other id.Node)
		want    string
	}{
		{"an empty log", func(b *Builder, n, other id.Node) {}, "UNKNOWN: leader; follower"},
		{"a follower behind", func(b *Builder, n, _ id.Node) { b.Append(n, b.Data(P1, 1, -1, -1), event.FromClient) },
			"UNKNOWN: leader, HW below LEO; follower, behind"},
		{"a follower ahead", func(b *Builder, n, other id.Node) {
			b.Append(n, b.Data(P1, 1, -1, -1), event.FromClient)
			b.Follow(n, other)
			b.Truncate(n, 0, event.Diverged)
		}, "UNKNOWN: leader; follower, ahead, HW below LEO"},
		{"two logs", func(b *Builder, n, other id.Node) {
			b.Append(n, b.Data(P1, 1, -1, -1), event.FromClient)
			b.Append(other, b.Data(P1, 1, -1, -1), event.FromClient)
		}, "UNKNOWN: leader, HW below LEO; follower, diverged, HW below LEO"},
		{"one history", func(b *Builder, n, other id.Node) {
			b.Append(n, b.Data(P1, 1, -1, -1), event.FromClient)
			b.Replicate(ClusterA)
		}, "UNKNOWN: leader; follower"},
		{"a leader that was not told of its epoch", func(b *Builder, n, _ id.Node) {
			b.Epoch[ClusterA]++
			b.Register(ClusterA, event.EpochBump, 0b11)
		}, "UNKNOWN: leader of an old epoch; follower of an old epoch"},
		{"out of the ISR", func(b *Builder, n, _ id.Node) { b.Register(ClusterA, event.IsrChange, id.Set(0).With(n)) },
			"UNKNOWN: leader; follower, out of the ISR"},
		{"a crash", func(b *Builder, _, other id.Node) { b.Emit(other, typed.Crashed{}) },
			"UNKNOWN: without a role; leader"},
		{"a stop under way", func(b *Builder, n, _ id.Node) {
			b.Intent(ClusterA, record.WantStopped)
			b.Store(ClusterA, record.Stopping)
			b.On(n, recordStepDone(b, n))
		}, "STOPPING after record: leader; follower"},
		{"a stop that begins anew", func(b *Builder, n, _ id.Node) {
			b.Intent(ClusterA, record.WantStopped)
			b.Store(ClusterA, record.Stopping)
			b.On(n, recordStepDone(b, n))
			b.Store(ClusterA, record.Stopping)
		}, "STOPPING: leader; follower"},
	} {
		t.Run(c.name, func(t *testing.T) {
			var states []ledger.Coarse
			for _, leader := range []id.Node{A0, A1} {
				b := &Builder{}
				b.Boot()
				b.Elect(ClusterA, leader, event.CleanElection)
				c.history(b, leader, b.Other(leader))
				l := ledger.NewLedger(TwoClusters)
				for i := range b.Events {
					l.Fold(&b.Events[i])
				}
				x := l.Coarse(ClusterA, T0)
				if x.String() != c.want {
					t.Errorf("led by %d it is %q, want %q", leader, x, c.want)
				}
				if clone := l.Clone().Coarse(ClusterA, T0); clone != x {
					t.Errorf("a clone of the ledger has %q", clone)
				}
				states = append(states, x)
			}
			if states[0] != states[1] {
				t.Errorf("it is %q led by one, and %q led by the other", states[0], states[1])
			}
		})
	}
}

// What has no coarse state: internal topics, and what is not registered.
func TestCoarseOfNothing(t *testing.T) {
	b := &Builder{}
	b.Boot()
	l := ledger.NewLedger(TwoClusters)
	for i := range b.Events {
		l.Fold(&b.Events[i])
	}
	for _, p := range []id.Partition{{Topic: TopicT, Index: 7}, {Topic: id.NewTopic(ClusterA, 9)}} {
		if x := l.Coarse(ClusterA, p); x != 0 || x.String() != "no state" {
			t.Errorf("%v is %v", p, x)
		}
	}
	if x := l.Coarse(9, T0); x != 0 {
		t.Errorf("on no cluster it is %v", x)
	}
}
