package responses_test

import (
	"testing"

	. "mirrorsim/checkers/internal/checks/checktest"
	"mirrorsim/checkers/property"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
)

func TestReadDefectsAreReported(t *testing.T) {
	reading := func(from int64, with func(*typed.ConsumerRead)) func(*testing.T) []event.Event {
		return func(*testing.T) []event.Event {
			b := Stopped()
			b.Consume(R1, ClusterB, 0)
			b.Produce(P2, ClusterB, b.Data(P2, 1, 7, 0))
			b.Produce(P2, ClusterB, b.Data(P2, 1, 7, 1))
			b.Consume(R1, ClusterB, from)
			Edit(&b.Events[len(b.Events)-1], with)
			return b.Events
		}
	}
	none := func(*typed.ConsumerRead) {}
	for _, d := range []Defect{
		{"unseen", property.LinearizableLog, []string{"unseen: r1 read offsets 4 to 6 of B/t-0 on b0"},
			reading(4, func(read *typed.ConsumerRead) { read.Digest++ })},
		{"poll skip", property.LinearizableLog, []string{"poll skip: r1 read offsets 5 to 6",
			"the consumer was at offset 4 and the log has offset 4 (leader epoch 1)"},
			reading(5, none)},
		{"non-monotonic poll", property.LinearizableLog, []string{"non-monotonic poll: r1 read offsets 3 to 6", "the consumer was at offset 4"},
			reading(3, none)},
		{"unstable read", property.LinearizableLog, []string{"unstable read: r1", "the high watermark is 6"},
			reading(4, func(read *typed.ConsumerRead) { read.To = 7 })},
		{"aborted read", property.LinearizableLog, []string{"aborted read: r1", "the last stable offset is 4"},
			func(*testing.T) []event.Event {
				b := Stopped()
				x := b.Data(P2, 1, 7, 0)
				x.Transactional = true
				b.Produce(P2, ClusterB, x.Sealed())
				b.Consume(R1, ClusterB, 0)
				Edit(&b.Events[len(b.Events)-1], func(read *typed.ConsumerRead) { read.ReadCommitted = true })
				return b.Events
			}},
	} {
		t.Run(d.Name, Detects(d))
	}
}
