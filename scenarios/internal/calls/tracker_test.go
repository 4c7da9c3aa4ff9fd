package calls

import (
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"

	"mirrorsim/faults"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/wire"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/layout"
)

const node id.Node = 0

func observe(t *Tracker, events ...typed.Event) {
	for _, x := range events {
		e := x.Pack()
		e.Node = node
		t.Observe(&e)
	}
}

func requireResult(t *testing.T, tracker *Tracker, number int, code wire.Code, done bool) {
	t.Helper()
	if gotCode, gotDone := tracker.Result(number); gotCode != code || gotDone != done {
		t.Errorf("step %d: got %v and done=%t, want %v and done=%t", number, gotCode, gotDone, code, done)
	}
}

func TestOperationsAreCreditedInOrder(t *testing.T) {
	tracker := New(1)
	tracker.Ask(nil, 1, node, 2)
	tracker.Ask(nil, 2, node, 1)
	observe(&tracker, typed.ProduceCalled{}, typed.ProduceCalled{}, typed.ProduceCalled{}, typed.ProduceReturned{})
	requireResult(t, &tracker, 1, wire.OK, false)
	observe(&tracker, typed.ProduceReturned{}, typed.ProduceReturned{Code: wire.ReadOnlyTopic})
	requireResult(t, &tracker, 1, wire.OK, true)
	requireResult(t, &tracker, 2, wire.ReadOnlyTopic, true)
	requireResult(t, &tracker, 3, wire.OK, false)
}

func TestOperationsLostInACrashHoldUpNoLaterStep(t *testing.T) {
	tracker := New(1)
	tracker.Ask(nil, 1, node, 1)
	observe(&tracker, typed.GroupCalled{}, typed.Crashed{})
	tracker.Ask(nil, 2, node, 1) // while the client is down
	observe(&tracker, typed.Started{})
	tracker.Ask(nil, 3, node, 1)
	requireResult(t, &tracker, 3, wire.OK, false)
	observe(&tracker, typed.GroupCalled{}, typed.GroupReturned{Code: wire.IllegalGeneration})
	requireResult(t, &tracker, 1, wire.OK, false)
	requireResult(t, &tracker, 2, wire.OK, false)
	requireResult(t, &tracker, 3, wire.IllegalGeneration, true)
}

func TestARenumberedBatchTakesItsFirstResultBack(t *testing.T) {
	tracker := New(1)
	tracker.Ask(nil, 1, node, 1)
	observe(&tracker, typed.ProduceCalled{}, typed.ProduceReturned{}, typed.ProduceCalled{})
	if !tracker.Busy(node) {
		t.Error("the producer is idle while it resends")
	}
}

func TestAdminResultsAreMatchedByOperation(t *testing.T) {
	tracker := New(1)
	tracker.Ask(nil, 1, node, 1)
	tracker.Ask(nil, 2, node, 1)
	observe(&tracker, typed.AdminCalled{Op: 7}, typed.AdminCalled{Op: 8}, typed.AdminReturned{Op: 8, Code: wire.InvalidConfig})
	requireResult(t, &tracker, 1, wire.OK, false)
	requireResult(t, &tracker, 2, wire.InvalidConfig, true)
}

func TestAnExpectedErrorIsNoRefusal(t *testing.T) {
	tracker := New(1)
	for number := 1; number <= 2; number++ {
		tracker.Ask(&format.Step{Do: &format.Commit{Client: "tx"}}, number, node, 1)
		observe(&tracker, typed.TransactionCalled{}, typed.TransactionReturned{Code: wire.InvalidTxnState})
	}
	layout := &layout.Layout{Scenario: &format.Scenario{Expect: []format.Expect{{Do: format.ErrorIs{Step: 1}}}}}
	want := []Refusal{{Step: 2, Text: "commit tx", Code: wire.InvalidTxnState}}
	if diff := cmp.Diff(want, tracker.Refusals(layout)); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}

func TestOnlyTheLastMirrorRequestsAreRemembered(t *testing.T) {
	tracker := New(1)
	for n := 1; n <= faults.MostRepeated+1; n++ {
		tracker.Remember(node, &wire.MirrorTopicsRequest{}, n)
		tracker.Remember(node, &wire.DeleteRecordsRequest{}, 0)
	}
	for nth, want := range map[int]int{1: faults.MostRepeated + 1, faults.MostRepeated: 2, faults.MostRepeated + 1: 0} {
		if _, results := tracker.Remembered(node, nth); results != want {
			t.Errorf("request %d from the end has %d results, want %d", nth, results, want)
		}
	}
}

func TestACloneIsIndependent(t *testing.T) {
	tracker := New(1)
	tracker.Ask(nil, 1, node, 1)
	tracker.Assign(Assignment{Number: 2, Client: node})
	clone := tracker.Clone()
	observe(&clone, typed.ProduceCalled{}, typed.ProduceReturned{}, typed.ConsumerMoved{Code: wire.OffsetOutOfRange})
	requireResult(t, &clone, 2, wire.OffsetOutOfRange, true)
	requireResult(t, &tracker, 1, wire.OK, false)
	requireResult(t, &tracker, 2, wire.OK, true)
	if slices.Equal(tracker.AppendState(nil), clone.AppendState(nil)) {
		t.Error("a result is missing from the fingerprint")
	}
}
