package failover_test

import (
	"slices"
	"testing"

	"mirrorsim/checkers/internal/checks"
	. "mirrorsim/checkers/internal/checks/checktest"
	"mirrorsim/checkers/internal/checks/failover"
	"mirrorsim/checkers/ledger"
	"mirrorsim/checkers/property"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// absent is a failback during which a1 is out of the ISR: A's 3@0 was cut from a0, a1 holds it still, and a0 has caught up
// with B's 3 and 4.
func absent(b *Builder) {
	three(b)
	b.StopMirror(ClusterB)
	b.Produce(P2, ClusterB, b.Data(P2, 1, 7, 0))
	b.Produce(P1, ClusterA, b.Data(P1, 1, 7, 3))
	b.Register(ClusterA, event.IsrChange, id.SetOf(A0))
	b.Prepare(ClusterA)
	b.Truncate(A0, 3, event.AlignedToLME)
	b.Store(ClusterA, record.Mirroring)
	b.MirrorAlone()
}

// diverging is a failback that is MIRRORING when it finds that A's 3@0 is none of B's. The leader a0 is cut.
func diverging(b *Builder) {
	three(b)
	b.StopMirror(ClusterB)
	b.Produce(P1, ClusterA, b.Data(P1, 1, 7, 3))
	b.Prepare(ClusterA)
	b.Store(ClusterA, record.Mirroring)
	b.Fetch(ClusterA, true)
	b.Truncate(A0, 3, event.Diverged)
}

// supported has cluster A's topic support unclean elections.
func supported(b *Builder) {
	b.On(ALog, typed.TopicCreated{Partitions: 1, MinISR: 1, Flags: event.MirrorUncleanTopic})
}

var replicasAlignedCases = []StateCase{
	{"nothing was removed", property.NotExercised, "", three},
	{"the absent replica stays away", property.Holds, "", absent},
	{"the absent replica joins the ISR", property.Violated, "", func(b *Builder) {
		absent(b)
		b.Register(ClusterA, event.IsrChange, id.SetOf(A0, A1))
	}},
	{"the absent replica is cut and joins the ISR", property.Holds, "", func(b *Builder) {
		absent(b)
		b.Truncate(A1, 3, event.Diverged)
		b.Follow(A0, A1)
		b.Register(ClusterA, event.IsrChange, id.SetOf(A0, A1))
	}},
	{"the absent replica is alive, with unclean support", property.Violated, "", func(b *Builder) {
		supported(b)
		absent(b)
	}},
	{"the absent replica is down, with unclean support", property.Holds, "", func(b *Builder) {
		supported(b)
		b.Emit(A1, typed.Crashed{})
		absent(b)
	}},
	{"the absent replica leads after an unclean election", property.NotPromised, "unclean election of a1", func(b *Builder) {
		absent(b)
		b.Hw[A1] = 4
		b.Elect(ClusterA, A1, event.UncleanElection)
	}},
	{"the same with unclean support", property.Violated, "", func(b *Builder) {
		b.Emit(A1, typed.Crashed{})
		supported(b)
		absent(b)
		b.Hw[A1] = 4
		b.Elect(ClusterA, A1, event.UncleanElection)
	}},
	{"MIRRORING before the ISR has followed, and the follower leads", property.Violated, "", func(b *Builder) {
		three(b)
		b.StopMirror(ClusterB)
		b.Produce(P1, ClusterA, b.Data(P1, 1, 7, 3))
		b.Prepare(ClusterA)
		b.Truncate(A0, 3, event.AlignedToLME)
		b.Store(ClusterA, record.Mirroring)
		b.Elect(ClusterA, A1, event.CleanElection)
	}},
	{"a leader that has not followed a divergence yet", property.NotExercised, "", func(b *Builder) {
		diverging(b)
		b.Elect(ClusterA, A1, event.CleanElection)
		b.Fetch(ClusterA, true)
		b.Truncate(A1, 3, event.Diverged)
	}},
	{"a leader that has not followed a divergence, and the source sees none", property.Violated, "", func(b *Builder) {
		diverging(b)
		b.Elect(ClusterA, A1, event.CleanElection)
		b.Fetch(ClusterA, false)
	}},
	{"the high watermark passes a follower that has not followed", property.Violated, "", func(b *Builder) {
		diverging(b)
		b.MirrorAlone()
	}},
	{"what was removed comes back to a leader that had followed", property.Violated, "", func(b *Builder) {
		diverging(b)
		gone := b.Logs[A1][3]
		b.Truncate(A1, 3, event.Diverged)
		b.Append(A1, gone, event.FromLeader)
		b.Elect(ClusterA, A1, event.CleanElection)
		b.HighWatermark(A1, 4)
		b.Fetch(ClusterA, false)
	}},
	{"what was removed was mirrored again, and the source has lost it since", property.NotExercised, "", func(b *Builder) {
		three(b)
		b.Fetch(ClusterB, true)
		b.Cut(ClusterB, 2, event.Diverged)
		b.CatchUp(ClusterB)
		b.Cut(ClusterA, 2, event.Diverged)
		b.Elect(ClusterB, B1, event.CleanElection)
	}},
	{"a deposed leader mirrors it again and is elected, and the source has lost it since", property.NotExercised, "", func(b *Builder) {
		gone := deposedAfterTruncation(b)
		b.Append(B0, gone, event.FromMirror)
		b.Cut(ClusterA, 2, event.Diverged)
		b.Elect(ClusterB, B0, event.CleanElection)
		b.HighWatermark(B0, 3)
	}},
	{"a deposed leader appends it after the source has lost it, and is elected", property.Violated, "", func(b *Builder) {
		gone := deposedAfterTruncation(b)
		b.Cut(ClusterA, 2, event.Diverged)
		b.Append(B0, gone, event.FromMirror)
		b.Elect(ClusterB, B0, event.CleanElection)
		b.HighWatermark(B0, 3)
	}},
	{"a deposed leader mirrors it again, and keeps it below its successor's high watermark", property.Violated, "", func(b *Builder) {
		gone := deposedAfterTruncation(b)
		b.Append(B0, gone, event.FromMirror)
		b.Cut(ClusterA, 2, event.Diverged)
		b.Append(B1, b.Data(P1, 1, -1, -1).At(2, 0), event.FromMirror)
		b.HighWatermark(B1, 3)
	}},
	{"what was removed is the source's, and a leader that had not followed keeps it", property.Holds, "", func(b *Builder) {
		three(b)
		b.Fetch(ClusterB, true)
		b.Truncate(B0, 2, event.Diverged)
		b.Elect(ClusterB, B1, event.CleanElection)
		b.Fetch(ClusterB, false)
	}},
	{"what was removed is the source's again when the logs are aligned, and the source deletes it later",
		property.Holds, "", func(b *Builder) {
			three(b)
			b.Fetch(ClusterB, true)
			b.Truncate(B0, 2, event.Diverged)
			b.Elect(ClusterB, B1, event.CleanElection)
			b.Fetch(ClusterB, false)
			b.Trim(ClusterA, 3)
			b.Elect(ClusterB, B1, event.CleanElection)
		}},
	{"the source has deleted a common batch that one leader removed", property.Holds, "", func(b *Builder) {
		three(b)
		b.Fetch(ClusterB, true)
		b.Truncate(B0, 2, event.Diverged)
		b.Elect(ClusterB, B1, event.CleanElection)
		b.Trim(ClusterA, 3)
		b.Fetch(ClusterB, false)
	}},
	{"the absent replica joins the ISR in the next alignment", property.Holds, "", func(b *Builder) {
		absent(b)
		b.Store(ClusterA, record.Stopping)
		b.Store(ClusterA, record.Stopped)
		b.Prepare(ClusterA)
		b.Register(ClusterA, event.IsrChange, id.SetOf(A0, A1))
	}},
	{"what was removed is a gap where it is mirrored again, and the source has lost the gap since", property.Holds, "", func(b *Builder) {
		three(b)
		b.Produce(P1, ClusterA, b.Data(P1, 1, 7, 3))
		b.CatchUp(ClusterB)
		b.Fetch(ClusterB, true)
		b.Cut(ClusterB, 1, event.Diverged)
		b.Compact(A0, 0, 1)
		b.CatchUp(ClusterB)
		b.Trim(ClusterA, 4)
		b.Register(ClusterB, event.IsrChange, id.SetOf(B0, B1))
	}},
	{"the log is started anew where the source has deleted what it had, and the next leader has it",
		property.NotExercised, "", func(b *Builder) {
			startedAnew(b, true)
		}},
	{"the log is fully truncated, and the source deletes the common batches later", property.Holds, "",
		func(b *Builder) { startedAnew(b, false) }},
	{"what was removed is mirrored again", property.Holds, "", func(b *Builder) {
		three(b)
		b.Fetch(ClusterB, true)
		b.Cut(ClusterB, 2, event.Diverged)
		b.CatchUp(ClusterB)
		b.Produce(P1, ClusterA, b.Data(P1, 1, 7, 3))
		b.Fetch(ClusterB, true)
		b.Cut(ClusterB, 2, event.Diverged)
		b.Append(B0, b.Data(P1, 1, -1, -1).At(2, 0), event.FromMirror)
		b.Replicate(ClusterB)
	}},
}

// deposedAfterTruncation has B truncate its batch at offset 2, and elect b1 in place of b0. It returns that batch.
func deposedAfterTruncation(b *Builder) *record.Batch {
	three(b)
	gone := b.Logs[B0][2]
	b.Fetch(ClusterB, true)
	b.Cut(ClusterB, 2, event.Diverged)
	b.Elect(ClusterB, B1, event.CleanElection)
	return gone
}

// startedAnew has B's leader start its log anew at 4, above what it has mirrored, and b1, which has not, elected.
func startedAnew(b *Builder, deleted bool) {
	three(b)
	b.Produce(P1, ClusterA, b.Data(P1, 1, 7, 3))
	if deleted {
		b.Trim(ClusterA, 4)
	}
	b.On(B0, typed.Truncated{LeaderEpoch: b.Epoch[ClusterB], LogEnd: 4, LogEndBefore: 3, Cause: event.RestartedAt})
	if !deleted {
		b.Trim(ClusterA, 4)
	}
	b.Elect(ClusterB, B1, event.CleanElection)
	b.Fetch(ClusterB, false)
}

func TestReplicasAlignedStatus(t *testing.T) {
	RunStates(t, property.ReplicasAligned, replicasAlignedCases)
}

func TestReplicasAlignedSentence(t *testing.T) {
	b := &Builder{}
	b.Boot()
	absent(b)
	b.Register(ClusterA, event.IsrChange, id.SetOf(A0, A1))
	WantViolated(t, Judge(t, b.Events), property.ReplicasAligned.String(),
		"ISR member A/t-0 on a1 still has offset 3 (leader epoch 0, key=7 value=5) below the high watermark 5 of leader a0",
		"but the leader truncated that batch to match the source")
}

// What was removed is forgotten when it is below every log start.
func TestRemovalsAreForgotten(t *testing.T) {
	b := &Builder{}
	b.Boot()
	absent(b)
	for _, n := range slices.Concat(Brokers(ClusterB), Brokers(ClusterA)) {
		b.On(n, typed.StartMoved{LogStart: 4})
	}
	l, list := ledger.NewLedger(TwoClusters), failover.New()
	for i := range b.Events {
		e := failover.Stamp(l, &b.Events[i])
		l.Fold(e)
		list.Observe(l, e, new(checks.Reporter))
		if i == len(b.Events)-2 && list.Removed(l, ClusterA, T0) != 1 {
			t.Error("what was removed is forgotten while a log start is below it")
		}
	}
	if list.Removed(l, ClusterA, T0) != 0 {
		t.Error("what was removed is kept though every log start is above it")
	}
}
