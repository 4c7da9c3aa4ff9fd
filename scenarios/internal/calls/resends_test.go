package calls

import (
	"slices"
	"testing"

	"mirrorsim/model/event/typed"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/layout"
)

// attempt is one operation of a producer: the value of its batch's record, and its result.
type attempt struct {
	value uint64
	code  wire.Code
}

// produce has a step ask for two batches, and observes the attempts.
func produce(attempts ...attempt) *Tracker {
	tracker := New(1)
	tracker.Ask(&format.Step{Do: &format.Produce{Client: "p"}}, 1, node, 2)
	for i, a := range attempts {
		send(&tracker, uint32(i+1), a)
	}
	return &tracker
}

func send(tracker *Tracker, op uint32, a attempt) {
	batch := record.NewData(0, 0, 0, []record.Record{{Key: 1, Value: a.value}})
	observe(tracker, typed.ProduceCalled{Op: op}, typed.BatchSent{Op: op, Batch: batch}, typed.ProduceReturned{Op: op, Code: a.code})
}

func isRefused(tracker *Tracker) bool {
	return len(tracker.Refusals(&layout.Layout{Scenario: &format.Scenario{}})) > 0
}

func TestAWriteIsRefusedUnlessEveryBatchIsAcknowledged(t *testing.T) {
	const outOfOrder = wire.OutOfOrderSequenceNumber
	bothFail := []attempt{{1, outOfOrder}, {2, outOfOrder}}
	for name, c := range map[string]struct {
		resends []attempt
		refused bool
	}{
		"both are stored":           {[]attempt{{1, wire.OK}, {2, wire.OK}}, false},
		"one needs a third attempt": {[]attempt{{1, wire.OK}, {2, outOfOrder}, {2, wire.OK}}, false},
		"none is resent":            {nil, true},
		"one is resent":             {[]attempt{{1, wire.OK}}, true},
		"one resend fails":          {[]attempt{{1, wire.OK}, {2, wire.RequestTimedOut}}, true},
		"other records are stored":  {[]attempt{{3, wire.OK}, {4, wire.OK}}, true},
	} {
		t.Run(name, func(t *testing.T) {
			tracker := produce(slices.Concat(bothFail, c.resends)...)
			if got := isRefused(tracker); got != c.refused {
				t.Errorf("got refused=%t, want %t", got, c.refused)
			}
			requireResult(t, tracker, 1, outOfOrder, true) // `expect error` sees the first error in every case
		})
	}
}

func TestAResendInACloneLeavesTheOriginal(t *testing.T) {
	original := produce(attempt{1, wire.OK}, attempt{2, wire.UnknownProducerId})
	clone := original.Clone()
	for _, tracker := range []*Tracker{&clone, original} {
		if !isRefused(tracker) {
			t.Error("no refusal before the resend")
		}
		if send(tracker, 3, attempt{2, wire.OK}); isRefused(tracker) {
			t.Error("a refusal after the resend")
		}
	}
}
