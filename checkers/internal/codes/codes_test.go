package codes

import (
	"testing"

	"mirrorsim/model/wire"
)

func TestCodesAreThoseOfTheWire(t *testing.T) {
	for code, want := range map[wire.Code]int{wire.OK: OK, wire.OutOfOrderSequenceNumber: OutOfOrderSequenceNumber,
		wire.InvalidProducerEpoch: InvalidProducerEpoch, wire.UnknownProducerId: UnknownProducerID,
		wire.OffsetOutOfRange: OffsetOutOfRange, wire.ReadOnlyTopic: ReadOnlyTopic, wire.RequestTimedOut: RequestTimedOut,
		wire.TopicAlreadyInClusterMirror: TopicAlreadyInClusterMirror,
		wire.InvalidClusterMirrorState:   InvalidClusterMirrorState,
		wire.TopicNotInClusterMirror:     TopicNotInClusterMirror} {
		if int(code) != want {
			t.Errorf("%v is %d, not %d", code, code, want)
		}
	}
	if wire.RecoverMirrorTopics != ActionRecover {
		t.Errorf("RecoverMirrorTopics is %d in an event, not %d", wire.RecoverMirrorTopics, ActionRecover)
	}
	if wire.StopMirrorTopics != ActionStop {
		t.Errorf("StopMirrorTopics is %d in an event, not %d", wire.StopMirrorTopics, ActionStop)
	}
	if wire.DescribeMirrors != APIDescribeMirrors {
		t.Errorf("DescribeMirrors is %d in an event, not %d", wire.DescribeMirrors, APIDescribeMirrors)
	}
	if wire.DeleteMirror != APIDeleteMirror {
		t.Errorf("DeleteMirror is %d in an event, not %d", wire.DeleteMirror, APIDeleteMirror)
	}
	if wire.ElectLeaders != APIElectLeaders {
		t.Errorf("ElectLeaders is %d in an event, not %d", wire.ElectLeaders, APIElectLeaders)
	}
	if wire.AlterPartitionReassignments != APIAlterPartitionReassignments {
		t.Errorf("AlterPartitionReassignments is %d in an event, not %d", wire.AlterPartitionReassignments, APIAlterPartitionReassignments)
	}
	if all := wire.AcksAll; uint8(all) != AcksAll {
		t.Errorf("acks=all is %d in an event, not %d", uint8(all), AcksAll)
	}
}

func TestName(t *testing.T) {
	for code, name := range names {
		if got, want := Name(uint8(code)), wire.Code(code).String(); name != "" && got != want {
			t.Errorf("Name(%d) = %s, want %s", code, got, want)
		}
	}
	if got := Name(200); got != "model error code 200" {
		t.Errorf("Name(200) = %s", got)
	}
}
