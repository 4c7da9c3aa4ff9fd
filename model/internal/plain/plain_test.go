package plain_test

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"mirrorsim/model/internal/plain"
	"mirrorsim/model/kip1279"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

func TestStatesCorrespond(t *testing.T) {
	states := [record.States]kip1279.State{record.Unknown: kip1279.Unknown, record.Preparing: kip1279.Preparing,
		record.EpochFencing: kip1279.EpochFencing, record.UleRecovery: kip1279.ULERecovery, record.Mirroring: kip1279.Mirroring,
		record.Pausing: kip1279.Pausing, record.Paused: kip1279.Paused, record.Stopping: kip1279.Stopping, record.Stopped: kip1279.Stopped,
		record.Failed: kip1279.Failed}
	for i, want := range states {
		if s := record.State(i); plain.State(s) != want || plain.RecordState(want) != s {
			t.Errorf("%v does not correspond to %q", s, want)
		}
	}
	for d, want := range map[record.Desired]kip1279.Desired{record.WantNone: kip1279.NotMirrored, record.WantMirroring: kip1279.WantMirroring,
		record.WantPaused: kip1279.WantPaused, record.WantStopped: kip1279.WantStopped} {
		if got := plain.Desired(d); got != want {
			t.Errorf("%v is %q, want %q", d, got, want)
		}
	}
}

func TestCodesCorrespond(t *testing.T) {
	for code, want := range map[kip1279.Code]wire.Code{kip1279.OK: wire.OK, kip1279.UnknownTopicOrPartition: wire.UnknownTopicOrPartition,
		kip1279.InvalidMirrorState: wire.InvalidClusterMirrorState, kip1279.TopicAlreadyInMirror: wire.TopicAlreadyInClusterMirror,
		kip1279.TopicNotInMirror: wire.TopicNotInClusterMirror, kip1279.TopicAlreadyPaused: wire.MirrorTopicAlreadyPaused,
		kip1279.TopicNotPaused: wire.MirrorTopicNotPaused, kip1279.TopicBeingStopped: wire.MirrorTopicBeingStopped,
		kip1279.TopicNotStopped: wire.MirrorTopicNotStopped, kip1279.InvalidProducerEpoch: wire.InvalidProducerEpoch,
		kip1279.OutOfOrderSequenceNumber: wire.OutOfOrderSequenceNumber, kip1279.InvalidTxnState: wire.InvalidTxnState} {
		if got := plain.WireCode(code); got != want {
			t.Errorf("%s is %v, want %v", code, got, want)
		}
	}
}

// What the simulator appends is what the rule asked for.
func TestMarkersKeepTheirHeaders(t *testing.T) {
	open := []kip1279.OpenTransaction{{ProducerID: 7, ProducerEpoch: 2, CoordinatorEpoch: 3}}
	for _, step := range []kip1279.Step{kip1279.AbortTransactions, kip1279.ResetProducers} {
		want := kip1279.Markers(step, 9, 4, open)[0]
		if d := cmp.Diff(want, plain.Header(plain.Marker(want).At(9, 4))); d != "" {
			t.Errorf("%s (-rule +appended):\n%s", step, d)
		}
	}
}
