package intent_test

import (
	"testing"

	. "mirrorsim/checkers/internal/checks/checktest"
	"mirrorsim/checkers/property"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/record"
)

func TestReadOnlyDefectsAreReported(t *testing.T) {
	for _, d := range []Defect{
		{"append while mirroring", property.ReadOnly,
			[]string{"B/t-0 on b0 accepted a client write at offset 3 (leader epoch 0)",
				"although the broker knows that the topic is mirrored (desired state: mirroring) and last read the state MIRRORING"},
			func(*testing.T) []event.Event {
				b := Mirrored()
				b.Append(B0, b.Data(P2, 1, -1, -1), event.FromClient)
				return b.Events
			}},
		{"append before the state is read", property.ReadOnly, []string{"B/t-0 on b1 accepted a client write at offset 4 (leader epoch 2)",
			"although the broker knows that the topic is mirrored (desired state: stopped) and has not read the mirror state"},
			func(*testing.T) []event.Event {
				b := Stopped()
				b.Elect(ClusterB, B1, event.CleanElection)
				b.Append(B1, b.Data(P2, 1, -1, -1), event.FromClient)
				return b.Events
			}},
		{"acknowledged between PREPARING and STOPPED", property.ReadOnly,
			[]string{"B/t-0 acknowledged offset 3 to p2 with acks=all", "between PREPARING and STOPPED"},
			func(*testing.T) []event.Event {
				b := Mirrored()
				EditAll(b.Events, func(seen *typed.IntentSeen) { seen.Desired = record.WantNone })
				b.Produce(P2, ClusterB, b.Data(P2, 1, -1, -1))
				return b.Events
			}},
	} {
		t.Run(d.Name, Detects(d))
	}
}
