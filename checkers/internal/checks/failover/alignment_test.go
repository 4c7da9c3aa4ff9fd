package failover_test

import (
	"testing"

	. "mirrorsim/checkers/internal/checks/checktest"
	"mirrorsim/checkers/property"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// three is three records on A and B's mirror of them, MIRRORING.
func three(b *Builder) {
	for i := range 3 {
		b.Produce(P1, ClusterA, b.Data(P1, 1, 7, int32(i)))
	}
	b.Start(ClusterB, false, 0, event.AlignedToLME)
	b.CatchUp(ClusterB)
}

// foreign has B append, as its source's, what its source never had.
func foreign(b *Builder) {
	b.Append(B0, b.Data(P1, 1, -1, -1), event.FromMirror)
	b.Replicate(ClusterB)
}

// unseen has B's leader and follower append the source's last record, and keeps the high watermark where it is.
func unseen(b *Builder) {
	b.Produce(P1, ClusterA, b.Data(P1, 1, 7, 3))
	b.Append(B0, b.Logs[A0][3], event.FromMirror)
	b.Follow(B0, B1)
}

var mirrorPrefixDefects = []Defect{
	{"another record", property.MirrorPrefix, []string{"B/t-0 on b0 has offset 1 (leader epoch 0, key=99 value=99)",
		"but that batch was never committed at offset 1 of the source A/t-0"},
		func(*testing.T) []event.Event { return Rewritten(1, OtherRecord, B0, B1) }},
	{"another epoch", property.MirrorPrefix, []string{"B/t-0 on b0 has offset 2 (leader epoch 1, key=7 value=3)",
		"but that batch was never committed at offset 2 of the source A/t-0"},
		func(*testing.T) []event.Event {
			return Rewritten(2, func(b *record.Batch) { b.LeaderEpoch = 1 }, B0, B1)
		}},
	{"something is missing", property.MirrorPrefix,
		[]string{"B/t-0 on b0 has a gap at offsets 3 to 3, but the source A/t-0 had records there"},
		func(*testing.T) []event.Event {
			b := Mirrored()
			b.Produce(P1, ClusterA, b.Data(P1, 1, 7, 3))
			b.Produce(P1, ClusterA, b.Data(P1, 1, 7, 4))
			b.Append(B0, b.Logs[A0][4], event.FromMirror)
			b.Replicate(ClusterB)
			return b.Events
		}},
	{"the first is missing", property.MirrorPrefix, []string{"B/t-0 on b0 has a gap at offsets 0 to 0"},
		func(*testing.T) []event.Event {
			b := &Builder{}
			b.Boot()
			b.Produce(P1, ClusterA, b.Data(P1, 1, 7, 0))
			b.Produce(P1, ClusterA, b.Data(P1, 1, 7, 1))
			b.Start(ClusterB, false, 0, event.AlignedToLME)
			b.Fetch(ClusterB, false)
			b.Append(B0, b.Logs[A0][1], event.FromMirror)
			b.Replicate(ClusterB)
			return b.Events
		}},
	{"it was never below the source's high watermark", property.MirrorPrefix,
		[]string{"B/t-0 on b0 has offset 3 (leader epoch 0, key=7 value=4)"},
		func(*testing.T) []event.Event {
			b := Mirrored()
			x := b.Append(A0, b.Data(P1, 1, 7, 3), event.FromClient)
			b.Append(B0, x, event.FromMirror)
			b.Replicate(ClusterB)
			return b.Events
		}},
	{"it was never below it, and the source has cut it since", property.MirrorPrefix,
		[]string{"B/t-0 on b0 has offset 3 (leader epoch 0, key=7 value=4)"},
		func(*testing.T) []event.Event {
			b := Mirrored()
			b.Append(B0, b.Append(A0, b.Data(P1, 1, 7, 3), event.FromClient), event.FromMirror)
			b.Follow(B0, B1)
			b.Truncate(A0, 3, event.Diverged)
			b.HighWatermark(B0, 4)
			return b.Events
		}},
	{"in PAUSED", property.MirrorPrefix, []string{"B/t-0 on b0 has offset 3 (leader epoch 0, key=7 value=4)"},
		func(*testing.T) []event.Event {
			b := Mirrored()
			b.Append(B0, b.Data(P1, 1, -1, -1), event.FromMirror)
			b.Store(ClusterB, record.Pausing)
			b.Store(ClusterB, record.Paused)
			b.Replicate(ClusterB)
			return b.Events
		}},
	{"in the second run, from its log start on", property.MirrorPrefix,
		[]string{"A/t-0 on a0 has offset 3 (leader epoch 0, key=7 value=4)",
			"but that batch was never committed at offset 3 of the source B/t-0"},
		func(*testing.T) []event.Event {
			b := Stopped()
			b.Produce(P1, ClusterA, b.Data(P1, 1, 7, 3))
			b.Start(ClusterA, true, 4, event.AlignedToLME)
			b.Fetch(ClusterA, false)
			return b.Events
		}},
}

func TestMirrorPrefixDefectsAreReported(t *testing.T) {
	for _, d := range mirrorPrefixDefects {
		t.Run(d.Name, Detects(d))
	}
}

var mirrorPrefixCases = []StateCase{
	{"no mirror", property.NotExercised, "", func(b *Builder) { b.Produce(P1, ClusterA, b.Data(P1, 1, 7, 0)) }},
	{"aligned by nobody", property.NotExercised, "", func(b *Builder) {
		b.Start(ClusterB, false, 0, event.AlignedToLME)
		foreign(b)
	}},
	{"the source has lost it since", property.Holds, "", func(b *Builder) {
		three(b)
		unseen(b)
		b.Truncate(A1, 3, event.Diverged)
		b.Elect(ClusterA, A1, event.UncleanElection)
		b.Truncate(A0, 3, event.Diverged)
		b.HighWatermark(B0, 4)
	}},
	{"the source has trimmed it since", property.Holds, "", func(b *Builder) {
		three(b)
		unseen(b)
		for _, n := range Brokers(ClusterA) {
			b.On(n, typed.StartMoved{LogStart: 4})
		}
		b.HighWatermark(B0, 4)
	}},
	{"the source's topic was deleted since", property.Holds, "", func(b *Builder) {
		three(b)
		unseen(b)
		b.On(ALog, typed.TopicRemoved{Topic: TopicT})
		for _, n := range Brokers(ClusterA) {
			b.On(n, typed.ReplicaRemoved{})
		}
		b.HighWatermark(B0, 4)
	}},
	{"while a divergence is being cut", property.Violated, "", func(b *Builder) {
		three(b)
		b.Fetch(ClusterB, true)
		foreign(b)
	}},
	{"when the divergence is cut", property.Violated, "", func(b *Builder) {
		three(b)
		b.Fetch(ClusterB, true)
		foreign(b)
		b.Fetch(ClusterB, false)
	}},
	{"what an unclean election brought, before the source has answered", property.Holds, "", func(b *Builder) {
		three(b)
		b.Append(B1, b.Data(P1, 1, -1, -1).At(3, 0), event.FromLeader)
		b.Elect(ClusterB, B1, event.UncleanElection)
		b.HighWatermark(B1, 4)
	}},
	{"a leader that has not followed the cut of the one before it", property.Holds, "", func(b *Builder) {
		diverging(b)
		b.Fetch(ClusterA, false)
		b.Elect(ClusterA, A1, event.CleanElection)
		b.HighWatermark(A1, 3)
		b.HighWatermark(A1, 4)
		b.Fetch(ClusterA, true)
		b.Truncate(A1, 3, event.Diverged)
		b.Fetch(ClusterA, false)
	}},
	{"a leader that has not followed, and the source sees no divergence", property.Violated, "", func(b *Builder) {
		diverging(b)
		b.Fetch(ClusterA, false)
		b.Elect(ClusterA, A1, event.CleanElection)
		b.HighWatermark(A1, 4)
		b.Fetch(ClusterA, false)
	}},
	{"a leader that has followed the cut of the one before it", property.Violated, "", func(b *Builder) {
		diverging(b)
		b.Truncate(A1, 3, event.Diverged)
		b.Fetch(ClusterA, false)
		b.Elect(ClusterA, A1, event.CleanElection)
		b.Append(A1, b.Data(P1, 1, -1, -1), event.FromMirror)
		b.HighWatermark(A1, 4)
	}},
	{"after the stop has begun", property.Violated, "", func(b *Builder) {
		three(b)
		b.Store(ClusterB, record.Stopping)
		foreign(b)
	}},
	{"another leader goes on", property.Holds, "", func(b *Builder) {
		three(b)
		b.Elect(ClusterB, B1, event.CleanElection)
		b.Produce(P1, ClusterA, b.Data(P1, 1, 7, 3))
		b.CatchUp(ClusterB)
	}},
}

func TestMirrorPrefixStatus(t *testing.T) { RunStates(t, property.MirrorPrefix, mirrorPrefixCases) }

// What D8 and D9 change of a mirrored batch is not compared.
func TestMirrorPrefixUnderRewriting(t *testing.T) {
	rewriting := TwoClusters
	rewriting.RewritesEpochs, rewriting.RewritesProducers = true, true
	for _, c := range []struct {
		name string
		with func(*record.Batch)
		want property.Status
	}{
		{"epoch and producer", func(b *record.Batch) { b.LeaderEpoch, b.ProducerID = 5, -9 }, property.Holds},
		{"records", OtherRecord, property.Violated},
	} {
		t.Run(c.name, func(t *testing.T) {
			b := &Builder{Events: Rewritten(1, c.with, B0, B1)}
			if v := b.Verdict(t, rewriting, property.MirrorPrefix); v.Status != c.want {
				t.Errorf("mirror-prefix is %v, want %v: %v", v.Status, c.want, v.Violations)
			}
		})
	}
}

// What is remembered of a source is forgotten when it is below every log start.
func TestPastIsForgotten(t *testing.T) {
	b := Mirrored()
	start := func(nodes ...id.Node) int {
		for _, n := range nodes {
			b.On(n, typed.StartMoved{LogStart: 2})
		}
		return len(Fold(b).Seek(T0).In[ClusterA].History.Below(2))
	}
	if n := start(A0, A1); n != 2 {
		t.Errorf("%d batches are remembered when the source has trimmed 2, want 2", n)
	}
	if n := start(B0, B1); n != 0 {
		t.Errorf("%d batches are remembered when every log has trimmed them", n)
	}
}
