package failover_test

import (
	"testing"

	. "mirrorsim/checkers/internal/checks/checktest"
	"mirrorsim/checkers/property"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/record"
)

func TestStateDefectsAreReported(t *testing.T) {
	for _, d := range []Defect{
		{"illegal edge", property.LegalState,
			[]string{"B/t-0: coordinator b1 stored MIRRORING → PREPARING for leader epoch 0, but that is an illegal transition"},
			func(*testing.T) []event.Event {
				b := Mirrored()
				b.Store(ClusterB, record.Preparing)
				return b.Events
			}},
		{"stale read", property.LegalState,
			[]string{"B/t-0: b0 read the mirror state PREPARING#1, but during the read the stored state was only ever STOPPED#4",
				"but during the read the stored state was only ever STOPPED#4"},
			func(*testing.T) []event.Event {
				b := Stopped()
				b.State[ClusterB], b.Version[ClusterB] = record.Preparing, 1
				b.Read(B0)
				return b.Events
			}},
		{"state of an older leader", property.LegalState,
			[]string{"a write from leader epoch 1 was committed, but a stale write of MIRRORING from leader epoch 0 took effect after it"},
			func(*testing.T) []event.Event {
				b := Stopped()
				stale := typed.StateStored{Mirror: MirrorM, State: record.Mirroring, LeaderEpoch: 0, StateEpoch: 9}
				b.On(B1, stale)
				b.On(B1, StateCommitted(stale))
				return b.Events
			}},
		{"position of an older leader", property.LegalState,
			[]string{"a stale write of last mirrored epoch 4 from leader epoch 0 took effect after it"},
			func(*testing.T) []event.Event {
				b := Stopped()
				stale := typed.PositionStored{Mirror: MirrorM, Epoch: 4, LeaderEpoch: 0, Run: 9}
				b.On(B1, stale)
				b.On(B1, PositionCommitted(stale))
				return b.Events
			}},
		{"assertion", property.Assertion, []string{"a model assertion failed on b0"},
			func(*testing.T) []event.Event {
				b := Mirrored()
				b.Emit(B0, typed.Asserted{})
				return b.Events
			}},
	} {
		t.Run(d.Name, Detects(d))
	}
}
