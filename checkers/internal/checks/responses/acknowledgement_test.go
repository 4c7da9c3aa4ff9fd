package responses_test

import (
	"testing"

	. "mirrorsim/checkers/internal/checks/checktest"
	"mirrorsim/checkers/property"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/wire"
)

func TestProduceDefectsAreReported(t *testing.T) {
	answered := func(nth int, with func(*typed.ProduceReturned)) func(*testing.T) []event.Event {
		return func(t *testing.T) []event.Event { return Change(t, nth, KindOn(event.ProduceReturned, P2), with) }
	}
	twice := func(*testing.T) []event.Event {
		b := Stopped()
		x := b.Data(P2, 2, 7, 0)
		op := b.Call(P2, ClusterB, x, wire.AcksAll)
		b.Append(B0, x, event.FromClient)
		b.Append(B0, x, event.FromClient)
		b.Replicate(ClusterB)
		b.Returned(P2, ClusterB, op, 4, wire.OK)
		return b.Events
	}
	atZero := answered(0, func(ack *typed.ProduceReturned) { ack.BaseOffset = 0 })
	for _, d := range []Defect{
		{"below the log end", property.AckOffset,
			[]string{"B/t-0 on b0 acknowledged a batch from p2 at offset 0, but the log end offset was already 4 when the batch was first " +
				"sent"}, atZero},
		{"where it was never appended", property.AckOffset,
			[]string{"B/t-0 on b0 acknowledged a batch from p2 (producer 7, sequence 0) at offset 9, but it was appended at offset 4 (leader" +
				" epoch 1)"},
			answered(0, func(ack *typed.ProduceReturned) { ack.BaseOffset = 9 })},
		{"inconsistent offset", property.LinearizableLog, []string{"inconsistent offset", "at offset 9"},
			answered(0, func(ack *typed.ProduceReturned) { ack.BaseOffset = 9 })},
		{"stands twice", property.AckOffset,
			[]string{"B/t-0 on b0 stored the same batch twice: producer 7, sequence 0, at offset 4 and again at 6"},
			twice},
		{"duplicate", property.LinearizableLog, []string{"duplicate: B/t-0 on b0", "at offset 4 and again at 6"}, twice},
		{"fresh producer stored twice", property.FreshProducer, []string{"at offset 4 and again at 6"}, twice},
		{"fresh producer deduplicated against the past", property.FreshProducer,
			[]string{"producer 7 started at sequence 0 after the reset marker at offset 3 of B/t-0, but its batch was acknowledged at offset" +
				" 0 without being stored there"}, atZero},
		{"fresh producer refused", property.FreshProducer,
			[]string{"producer 7 started at sequence 0 after the reset marker at offset 3 of B/t-0, but b0 rejected its batch with " +
				"OUT_OF_ORDER_SEQUENCE_NUMBER"},
			func(t *testing.T) []event.Event {
				b := Stopped()
				op := b.Call(P2, ClusterB, b.Data(P2, 1, 7, 0), wire.AcksAll)
				b.Returned(P2, ClusterB, op, -1, wire.OutOfOrderSequenceNumber)
				return b.Events
			}},
		{"against real time", property.LinearizableLog,
			[]string{"A/t-0 acknowledged offset 1 to p2, but an append ending at offset 3 was acknowledged before this one was sent"},
			func(*testing.T) []event.Event {
				b := Mirrored()
				op := b.Call(P2, ClusterA, b.Logs[A0][1], wire.AcksAll)
				b.Returned(P2, ClusterA, op, 1, wire.OK)
				return b.Events
			}},
	} {
		t.Run(d.Name, Detects(d))
	}
}
