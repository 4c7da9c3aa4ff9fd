package loss_test

import (
	"testing"

	. "mirrorsim/checkers/internal/checks/checktest"
	"mirrorsim/checkers/property"
	"mirrorsim/model/event"
	"mirrorsim/model/id"
)

func TestLossesAreReported(t *testing.T) {
	cutByLeader := func(*testing.T) []event.Event {
		b := Mirrored()
		b.Truncate(A0, 2, event.Diverged)
		return b.Events
	}
	for _, d := range []Defect{
		{"leader cuts an acknowledged batch", property.Durability,
			[]string{"leader A/t-0 on a0 is missing the batch at offset 2 (leader epoch 0), which was acknowledged to p1 with acks=all"},
			cutByLeader},
		{"lost write", property.LinearizableLog, []string{"lost write: leader A/t-0 on a0 is missing the batch at offset 2 (leader epoch 0)"},
			cutByLeader},
		{"clean election of a short replica", property.Durability,
			[]string{"leader A/t-0 on a1 is missing the batch at offset 2 (leader epoch 0)"},
			func(*testing.T) []event.Event {
				b := Mirrored()
				b.Truncate(A1, 2, event.Diverged)
				b.Elect(ClusterA, A1, event.CleanElection)
				return b.Events
			}},
		{"lost at the end", property.Durability, []string{"leader A/t-0 on a1 is missing the batch at offset 2 (leader epoch 0)"},
			func(*testing.T) []event.Event {
				b := Mirrored()
				b.Truncate(A1, 2, event.Diverged)
				b.Leader[ClusterA] = A1
				b.Register(ClusterA, event.CleanElection, id.SetOf(A0, A1))
				return b.Events
			}},
		{"acknowledged and gone without a line", property.LossAccounted,
			[]string{"A/t-0 acknowledged offset 1 (leader epoch 0, key=7 value=2) to p1, but the batch is missing from the final log of B/t-0 " +
				"on b0"},
			func(*testing.T) []event.Event { return Rewritten(1, OtherRecord, B0, B1) }},
	} {
		t.Run(d.Name, Detects(d))
	}
}
