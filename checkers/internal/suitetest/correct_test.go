package suitetest_test

import (
	"slices"
	"testing"

	. "mirrorsim/checkers"
	. "mirrorsim/checkers/internal/checks/checktest"
	"mirrorsim/checkers/property"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// What Kafka rightly does, and a careless checker would report.
type correctCase struct {
	name  string
	build func(b *Builder)
}

var correctReplication = []correctCase{
	{"a deposed leader that does not know it appends and acknowledges acks=1", func(b *Builder) {
		b.Produce(P1, ClusterA, b.Data(P1, 1, 7, 0))
		b.Leader[ClusterA], b.Epoch[ClusterA] = A1, 1
		b.Register(ClusterA, event.CleanElection, id.SetOf(A1))
		b.On(A1, typed.BecameLeader{LeaderEpoch: 1, LogEnd: 1, HighWatermark: 1})
		b.AddEpoch(A1, 1, 1)
		x := b.Data(P2, 1, -1, -1)
		b.On(P2, typed.ProduceCalled{
			Op:           1 << 24,
			ProducerID:   -1,
			BaseSequence: -1,
			Records:      1,
			CRC:          x.CRC,
			Acks:         1,
		})
		b.Append(A1, b.Data(P1, 1, 7, 1), event.FromClient)
		b.Append(A1, b.Data(P1, 1, 7, 2), event.FromClient)
		b.On(P2, typed.ProduceSent{Op: 1 << 24, Broker: A0})
		x = x.At(1, 0)
		b.On(A0, typed.Appended{LeaderEpoch: 0, BaseOffset: 1, LogEnd: 2, Batch: x})
		b.On(P2, typed.ProduceReturned{Op: 1 << 24, Broker: A0, BaseOffset: 1})
		// It learns of the election, is cut and follows.
		b.On(A0, typed.BecameFollower{LeaderEpoch: 1, Leader: A1})
		b.On(A0, typed.Truncated{LeaderEpoch: 1, LogEnd: 1, LogEndBefore: 2})
		b.Replicate(ClusterA)
	}},
	{"a fetch that was sent before the log grew is answered late, and its duplicate by a deposed leader", func(b *Builder) {
		b.Produce(P1, ClusterA, b.Data(P1, 1, 7, 0))
		b.On(A0, typed.FetchAnswered{To: A1, LeaderEpoch: 0, LastFetchedEpoch: -1, FetchOffset: 0})
		b.Elect(ClusterA, A1, event.CleanElection)
		b.Append(A1, b.Data(P1, 1, 7, 1), event.FromClient)
		b.On(A0, typed.FetchAnswered{To: A1, LeaderEpoch: 0, LastFetchedEpoch: 0, FetchOffset: 2})
		b.Replicate(ClusterA)
	}},
	{"an uncommitted tail is lost in an election, and its acks=all producer tries again", func(b *Builder) {
		b.Produce(P1, ClusterA, b.Data(P1, 1, 7, 0))
		x := b.Data(P1, 1, 7, 1)
		op := b.Call(P1, ClusterA, x, wire.AcksAll)
		b.Append(A0, x, event.FromClient)
		b.Append(A0, b.Data(P2, 1, -1, -1), event.FromClient)
		b.Elect(ClusterA, A1, event.CleanElection)
		b.Append(A1, b.Data(P2, 1, -1, -1), event.FromClient)
		b.Truncate(A0, 1, event.Diverged)
		x = b.Append(A1, x, event.FromClient)
		b.Replicate(ClusterA)
		b.Returned(P1, ClusterA, op, x.Base, wire.OK)
	}},
	{"an ISR member loses its tail with the power and catches up again", func(b *Builder) {
		b.Produce(P1, ClusterA, b.Data(P1, 2, 7, 0))
		b.Emit(A1, typed.Crashed{Cause: event.PowerLoss})
		b.Logs[A1], b.Hw[A1], b.Epochs[A1] = nil, 0, nil
		b.Emit(A1, typed.Started{})
		b.On(A1, typed.Recovered{})
		b.HighWatermark(A0, 1)
		b.HighWatermark(A0, 2)
		b.On(A1, typed.BecameFollower{LeaderEpoch: 0, Leader: A0})
		// A fetch from before the crash is answered once more.
		b.On(A0, typed.FetchAnswered{To: A1, LeaderEpoch: 0, LastFetchedEpoch: 0, FetchOffset: 2, End: 2})
		b.Replicate(ClusterA)
		b.Produce(P1, ClusterA, b.Data(P1, 1, 7, 2))
	}},
}

var correctMirroring = []correctCase{
	{"a second divergence after the source has changed", func(b *Builder) {
		b.Append(A0, b.Data(P1, 1, -1, -1), event.FromClient)
		b.Replicate(ClusterA)
		b.Start(ClusterB, false, 0, event.AlignedToLME)
		b.CatchUp(ClusterB)
		b.Fetch(ClusterB, true)
		b.Produce(P1, ClusterA, b.Data(P1, 1, -1, -1))
		b.HighWatermark(A0, 1)
		b.Fetch(ClusterB, true)
	}},
	{"a new coordinator commits anew what was committed", func(b *Builder) {
		b.Start(ClusterB, false, 0, event.AlignedToLME)
		i := slices.IndexFunc(b.Events, func(e event.Event) bool { return e.Kind == event.StateCommitted })
		first := typed.AsStateCommitted(&b.Events[i])
		b.StopMirror(ClusterB)
		b.On(B1, first)
		b.Read(B0)
	}},
	{"what an earlier era held is judged by the loss report", func(b *Builder) {
		*b = *F1()
		b.StopMirror(ClusterA)
		b.Produce(P1, ClusterA, b.Data(P1, 1, 7, 0))
		b.Elect(ClusterA, A0, event.EpochBump)
	}},
	{"an answer to a consumer arrives when the log that gave it has been cut", func(b *Builder) {
		b.Start(ClusterB, false, 0, event.AlignedToLME)
		b.StopMirror(ClusterB)
		b.Append(A0, b.Data(P1, 1, -1, -1), event.FromClient)
		b.Replicate(ClusterA)
		b.Consume(R1, ClusterA, 0)
		read := b.Events[len(b.Events)-1]
		b.Events = b.Events[:len(b.Events)-1]
		b.Intent(ClusterA, record.WantMirroring)
		b.Store(ClusterA, record.Preparing)
		b.Cut(ClusterA, 0, event.AlignedToLME)
		b.Add(read)
	}},
	{"the source was cut and has grown again since its last answer", func(b *Builder) {
		for range 3 {
			b.Append(A0, b.Data(P1, 1, -1, -1), event.FromClient)
		}
		b.Replicate(ClusterA)
		b.Start(ClusterB, false, 0, event.AlignedToLME)
		b.CatchUp(ClusterB)
		b.Prepare(ClusterA)
		b.Cut(ClusterA, 2, event.Diverged)
		b.Append(A0, b.Logs[B0][2], event.FromLeader)
		b.Append(A0, b.Data(P1, 1, -1, -1), event.FromMirror)
		b.Replicate(ClusterA)
	}},
	{"retention has removed records from the authority's log", func(b *Builder) {
		for i := range 3 {
			b.Produce(P1, ClusterA, b.Data(P1, 1, 7, int32(i)))
		}
		b.Start(ClusterB, false, 0, event.AlignedToLME)
		b.CatchUp(ClusterB)
		b.StopMirror(ClusterB)
		for _, n := range Brokers(ClusterB) {
			b.On(n, typed.StartMoved{LogStart: 2})
		}
	}},
	{"a stopped mirror is started again in the same direction, and what was not mirrored at the stop comes", func(b *Builder) {
		for i := range 3 {
			b.Produce(P1, ClusterA, b.Data(P1, 1, 7, int32(i)))
		}
		b.Start(ClusterB, false, 0, event.AlignedToLME)
		b.Produce(P1, ClusterA, b.Data(P1, 1, 7, 3))
		b.Append(B0, b.Logs[A0][0], event.FromMirror)
		b.Replicate(ClusterB)
		b.StopMirror(ClusterB)
		b.Produce(P2, ClusterB, b.Data(P2, 1, 7, 0))
		b.Start(ClusterB, true, 1, event.AlignedToLME)
		b.CatchUp(ClusterB)
	}},
	{"a batch is mirrored but not acknowledged, and its retry after the reset stands twice", func(b *Builder) {
		for i := range 2 {
			b.Produce(P1, ClusterA, b.Data(P1, 1, 9, int32(38+i)))
		}
		b.Start(ClusterB, false, 0, event.AlignedToLME)
		b.CatchUp(ClusterB)
		b.StopMirror(ClusterB)
		for i := range 2 {
			again := b.Logs[A0][i].At(0, -1)
			b.Produce(P1, ClusterB, again)
		}
		b.Produce(P1, ClusterB, b.Data(P1, 1, 9, 40))
	}},
	{"recovery rebuilds the leader-epoch cache, and mirrored batches go on below an epoch without a batch", func(b *Builder) {
		b.Produce(P1, ClusterA, b.Data(P1, 1, 7, 0))
		b.Elect(ClusterA, A0, event.EpochBump)
		b.Produce(P1, ClusterA, b.Data(P1, 1, 7, 1))
		b.On(A1, typed.Crashed{})
		b.On(A1, typed.Recovered{LogEnd: 2, Digest: event.MixBatch(event.MixBatch(0, b.Logs[A1][0]), b.Logs[A1][1])})
		b.Hw[A1] = 0
		b.HighWatermark(A1, 2)
		b.On(A1, typed.EpochAdded{Epoch: 0, Start: 0})
		b.On(A1, typed.EpochAdded{Epoch: 1, Start: 1})
		b.Epoch[ClusterB] = 8
		b.Elect(ClusterB, B0, event.EpochBump)
		b.Start(ClusterB, false, 0, event.AlignedToLME)
		b.CatchUp(ClusterB)
		b.Report(event.ReportEnd, A0, A1, B0, B1)
	}},
	{"the leader of an aligned cluster dies before its follower has followed the cut", func(b *Builder) {
		b.Start(ClusterB, false, 0, event.AlignedToLME)
		b.StopMirror(ClusterB)
		for i := range 3 {
			b.Produce(P1, ClusterA, b.Data(P1, 1, 7, int32(i)))
		}
		b.Intent(ClusterA, record.WantMirroring)
		b.Store(ClusterA, record.Preparing)
		b.Truncate(A0, 1, event.AlignedToLME)
		b.Elect(ClusterA, A1, event.CleanElection)
		b.Read(A1)
	}},
	{"a leader of the era before the stop appends when the stop has begun", func(b *Builder) {
		b.Produce(P1, ClusterA, b.Data(P1, 1, 7, 0))
		b.Start(ClusterB, false, 0, event.AlignedToLME)
		b.CatchUp(ClusterB)
		b.Elect(ClusterB, B1, event.CleanElection)
		b.Read(B1)
		b.Intent(ClusterB, record.WantStopped)
		b.Store(ClusterB, record.Stopping)
		// b0 was cut off before the start and has seen nothing of it.
		b.On(B0, typed.IntentSeen{Topic: TopicT})
		x := b.Data(P2, 1, -1, -1).At(1, 0)
		b.On(B0, typed.Appended{LeaderEpoch: 0, BaseOffset: 1, LogEnd: 2, Batch: x})
	}},
	{"a position is written again as it was", func(b *Builder) {
		b.Produce(P1, ClusterA, b.Data(P1, 1, 7, 0))
		b.Start(ClusterB, false, 0, event.AlignedToLME)
		b.CatchUp(ClusterB)
		b.Position(ClusterB, 0)
		b.StopMirror(ClusterB)
		stored := typed.PositionStored{Mirror: MirrorM, Writer: B0, Offset: 1, LeaderEpoch: 1, Run: b.Run[ClusterB]}
		b.On(B1, stored)
		b.On(B1, PositionCommitted(stored))
	}},
}

func TestCorrectBehaviourIsNotReported(t *testing.T) {
	for _, c := range append(correctReplication, correctMirroring...) {
		t.Run(c.name, func(t *testing.T) {
			b := &Builder{}
			b.Boot()
			c.build(b)
			s, err := NewSuite(TwoClusters)
			if err != nil {
				t.Fatal(err)
			}
			for i := range b.Events {
				s.Observe(&b.Events[i])
			}
			s.Finish()
			WantClean(t, s)
		})
	}
}

func TestBeyondTheBudgetNothingIsPromised(t *testing.T) {
	for _, c := range []struct {
		name, why string
		build     func(b *Builder)
	}{
		{"unclean election", "unclean election of a1 removed offset 2 (leader epoch 0) of A/t-0", func(b *Builder) {
			b.Truncate(A1, 2, event.Diverged)
			b.Elect(ClusterA, A1, event.UncleanElection)
		}},
		{"power loss on the whole ISR",
			"loss of power or disk on every in-sync or eligible replica removed offset 2 (leader epoch 0) of A/t-0",
			func(b *Builder) {
				for _, n := range []id.Node{A0, A1} {
					b.Emit(n, typed.Crashed{Cause: event.PowerLoss})
					b.Truncate(n, 2, event.Diverged)
					b.Events[len(b.Events)-1].Kind = event.PointReached
				}
				b.On(A1, typed.Recovered{LogEnd: 2, Digest: event.MixBatch(event.MixBatch(0, b.Logs[A1][0]), b.Logs[A1][1])})
				b.Elect(ClusterA, A1, event.CleanElection)
			}},
	} {
		t.Run(c.name, func(t *testing.T) {
			b := Mirrored()
			c.build(b)
			s := Judge(t, b.Events)
			for _, p := range []property.ID{property.Durability, property.LinearizableLog} {
				if v := VerdictOf(t, s, p.String()); v.Status != property.NotPromised || v.Why != c.why {
					t.Errorf("%s is %v because %q, want not promised because %q", p, v.Status, v.Why, c.why)
				}
			}
		})
	}
}
