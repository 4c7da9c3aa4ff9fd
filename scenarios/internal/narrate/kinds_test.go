package narrate

import (
	"reflect"
	"slices"
	"testing"

	"mirrorsim/model/event"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// silentKinds are the kinds that a trace leaves out on purpose.
var silentKinds = []event.Kind{
	// Internal progress of the simulator, the controller and the replicas.
	event.PointReached, event.ControllerElected, event.Recovered, event.BecameLeader, event.BecameFollower,
	event.HighWatermark, event.EpochAdded, event.IntentSeen, event.CoordinatorLoaded, event.MirrorFetched,

	// State dumps for the checkers.
	event.ReplicaReported, event.EpochReported, event.ProducerReported,

	// Coordinator reads and writes. The trace shows the value when it is returned or stored.
	event.StateReadCalled, event.StateWriteCalled, event.PositionWriteCalled, event.PositionWriteReturned,
	event.StateCommitted, event.PositionCommitted, event.OffsetCommitted,

	// The first steps of client operations. The trace shows the result.
	event.ProducerIdReceived, event.ProduceCalled, event.ProduceSent, event.ConsumerAssigned, event.GroupCalled, event.AdminCalled,
	event.ProcessorAssigned, event.BatchProcessed,

	// The contents of client and operator calls, recorded for the outside view.
	event.RecordingStarted, event.BatchSent, event.BatchPolled, event.LogCleaned, event.MirrorIncludes, event.MirrorValue,
	event.TopicValue, event.ConfigValue, event.ACLValue, event.OffsetValue, event.GroupFilterValue, event.ClusterRead, event.LogRead,
	event.TopicFilterValue,
}

// sampleEvent returns an event of the given kind that has a batch, and n in every integer field.
func sampleEvent(kind event.Kind, n int) *event.Event {
	batch := reflect.ValueOf(record.NewData(1, 0, 0, []record.Record{{Key: 1}}).At(0, 0))
	e := new(event.Event)
	for _, field := range reflect.ValueOf(e).Elem().Fields() {
		switch {
		case field.CanInt(), field.CanUint():
			field.Set(reflect.ValueOf(n).Convert(field.Type()))
		case field.Type() == batch.Type():
			field.Set(batch)
		}
	}
	e.Kind = kind
	return e
}

// Every kind of event has a sentence or is listed as silent. Some kinds have a sentence only for certain values, such as
// Started for a restart, so the test tries several. None of them may cause a panic.
func TestEveryKindIsTold(t *testing.T) {
	teller := &Teller{Names: &id.Names{}}
	for kind := event.Kind(1); int(kind) < event.Kinds; kind++ {
		told := false
		for n := range 5 {
			if teller.Sentence(sampleEvent(kind, n)) != "" {
				told = true
			}
		}
		switch silent := slices.Contains(silentKinds, kind); {
		case told && silent:
			t.Errorf("%v has a sentence: remove it from silentKinds", kind)
		case !told && !silent:
			t.Errorf("%v has no sentence: write one in the tell_*.go file of its group, or add the kind to silentKinds", kind)
		}
	}
}
