package failover_test

import (
	"testing"

	. "mirrorsim/checkers"
	. "mirrorsim/checkers/internal/checks/checktest"
	"mirrorsim/checkers/property"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/protocol"
	"mirrorsim/model/record"
)

func TestStopKeepsMirroredDefectsAreReported(t *testing.T) {
	for _, d := range []Defect{
		{"a plain batch", property.StopKeepsMirrored,
			[]string{"broker b0 truncated B/t-0 to offset 2 during failover and lost offset 2 (leader epoch 0, key=7 value=3), " +
				"but the batch was below the high watermark 3 and not part of an open transaction"},
			func(*testing.T) []event.Event {
				b := Mirrored()
				dirtyCut(b)
				return b.Events
			}},
	} {
		t.Run(d.Name, Detects(d))
	}
}

// mirrorAll gives A the batches, and lets B mirror them.
func mirrorAll(b *Builder, batches ...*record.Batch) {
	for _, x := range batches {
		b.Append(A0, x, event.FromClient)
	}
	b.Replicate(ClusterA)
	b.Start(ClusterB, false, 0, event.AlignedToLME)
	b.CatchUp(ClusterB)
}

var stopKeepsCases = []StateCase{
	{"no stop", property.NotExercised, "", three},
	{"a stop that cuts nothing", property.Holds, "", func(b *Builder) { three(b); b.StopMirror(ClusterB) }},
	{"a leader with a lower high watermark begins again", property.Violated, "", func(b *Builder) {
		three(b)
		b.Hw[B1] = 2
		b.Store(ClusterB, record.Stopping)
		b.On(B0, typed.StopStepDone{Mirror: MirrorM, Step: protocol.StepFetchers, LogEnd: 3})
		b.Elect(ClusterB, B1, event.CleanElection)
		b.On(B1, typed.StopStepDone{Mirror: MirrorM, Step: protocol.StepFetchers, LogEnd: 3})
		b.Truncate(B1, 2, event.CutToLastStable)
	}},
	{"a stop that fails and goes on cuts more", property.Violated, "", func(b *Builder) {
		three(b)
		b.Store(ClusterB, record.Stopping)
		b.On(B0, typed.StopStepDone{Mirror: MirrorM, Step: protocol.StepFetchers, LogEnd: 3})
		b.Store(ClusterB, record.Failed)
		b.Store(ClusterB, record.Stopping)
		b.Truncate(B0, 2, event.CutToLastStable)
	}},
	{"the second stop keeps what was mirrored since the first", property.Violated, "", func(b *Builder) {
		three(b)
		b.StopMirror(ClusterB)
		for i := range 3 {
			b.Produce(P1, ClusterA, b.Data(P1, 1, 7, int32(3+i)))
		}
		b.Start(ClusterB, true, 3, event.AlignedToLME)
		b.CatchUp(ClusterB)
		b.Store(ClusterB, record.Stopping)
		b.On(B0, typed.StopStepDone{Mirror: MirrorM, Step: protocol.StepFetchers, LogEnd: 6})
		b.Truncate(B0, 4, event.CutToLastStable)
	}},
	{"an open transaction", property.Holds, "", func(b *Builder) {
		mirrorAll(b, b.Data(P1, 2, -1, -1), b.Data(P1, 2, 7, 0).InTransaction())
		dirtyCut(b)
	}},
	{"a plain batch behind it", property.Violated, "", func(b *Builder) {
		mirrorAll(b, b.Data(P1, 2, -1, -1), b.Data(P1, 2, 7, 0).InTransaction(), b.Data(P1, 1, -1, -1))
		dirtyCut(b)
	}},
	{"a transaction that has ended", property.Violated, "", func(b *Builder) {
		mirrorAll(b, b.Data(P1, 2, -1, -1), b.Data(P1, 2, 7, 0).InTransaction(), record.NewMarker(record.Commit, 7, 0, 0))
		dirtyCut(b)
	}},
	{"a transaction whose marker is above the high watermark", property.Holds, "", func(b *Builder) {
		mirrorAll(b, b.Data(P1, 2, -1, -1), b.Data(P1, 2, 7, 0).InTransaction())
		b.Append(B0, record.NewMarker(record.Commit, 7, 0, 0), event.FromMirror)
		dirtyCut(b)
	}},
	{"what is above the high watermark", property.Holds, "", func(b *Builder) {
		mirrorAll(b, b.Data(P1, 2, -1, -1))
		b.Append(B0, b.Data(P1, 1, -1, -1), event.FromMirror)
		dirtyCut(b)
	}},
	{"a batch of the stop itself", property.Holds, "", func(b *Builder) {
		mirrorAll(b, b.Data(P1, 2, -1, -1))
		b.Store(ClusterB, record.Stopping)
		b.On(B0, typed.StopStepDone{Mirror: MirrorM, Step: protocol.StepFetchers, LogEnd: 2})
		b.Append(B0, record.NewReset(), event.FromStop)
		b.Replicate(ClusterB)
		b.Truncate(B0, 2, event.Diverged)
	}},
}

func TestStopKeepsMirroredStatus(t *testing.T) {
	RunStates(t, property.StopKeepsMirrored, stopKeepsCases)
}

// Under reset-scope=producers-and-transactions a mirrored reset has closed the transactions below it.
func TestStopKeepsWhatAResetClosed(t *testing.T) {
	for _, closes := range []bool{false, true} {
		b := &Builder{}
		b.Boot()
		b.Append(A0, b.Data(P1, 2, -1, -1), event.FromClient)
		b.Append(A0, b.Data(P1, 2, 7, 0).InTransaction(), event.FromClient)
		b.Append(A0, record.NewReset(), event.FromStop)
		b.Replicate(ClusterA)
		b.Start(ClusterB, false, 0, event.AlignedToLME)
		b.CatchUp(ClusterB)
		dirtyCut(b)
		with := TwoClusters
		with.ResetClosesTransactions = closes
		want := "lost offset 4 (leader epoch 0, reset marker)"
		if closes {
			want = "lost offsets 2-3 (leader epoch 0, key=7 value=3)"
		}
		s, err := NewSuite(with)
		if err != nil {
			t.Fatal(err)
		}
		for i := range b.Events {
			s.Observe(&b.Events[i])
		}
		WantViolated(t, s, property.StopKeepsMirrored.String(), want)
	}
}
