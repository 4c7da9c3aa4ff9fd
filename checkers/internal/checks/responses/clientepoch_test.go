package responses_test

import (
	"testing"

	. "mirrorsim/checkers/internal/checks/checktest"
	"mirrorsim/checkers/property"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
)

func TestClientEpochDefectsAreReported(t *testing.T) {
	// B's own leader epoch stays 0 while the records come from epoch 1.
	ahead := func() *Builder {
		b := &Builder{}
		b.Boot()
		b.Elect(ClusterA, A1, event.CleanElection)
		b.Produce(P1, ClusterA, b.Data(P1, 1, 7, 0))
		b.Start(ClusterB, false, 0, event.AlignedToLME)
		b.CatchUp(ClusterB)
		return b
	}
	for _, d := range []Defect{
		{"by reading", property.ClientEpoch,
			[]string{"r1 received leader epoch 1 for offset 1 of B/t-0, but the partition's leader epoch is only 0"},
			func(*testing.T) []event.Event {
				b := ahead()
				b.Consume(R1, ClusterB, 0)
				return b.Events
			}},
		{"by locating an end", property.ClientEpoch,
			[]string{"r1 received leader epoch 1 for offset 1 of B/t-0, but the partition's leader epoch is only 0"},
			func(*testing.T) []event.Event {
				b := ahead()
				b.On(R1, typed.ConsumerMoved{Cluster: ClusterB, Position: 1, Epoch: 1})
				return b.Events
			}},
	} {
		t.Run(d.Name, Detects(d))
	}
	for _, c := range []struct {
		name string
		want property.Status
		then func(b *Builder)
	}{
		{"B's leader epoch is as high", property.Holds, func(b *Builder) {
			b.Elect(ClusterB, B0, event.EpochBump)
			b.Consume(R1, ClusterB, 0)
		}},
		{"A is no mirror", property.NotExercised, func(b *Builder) { b.Consume(R1, ClusterA, 0) }},
		{"no record below the position", property.NotExercised, func(b *Builder) {
			b.On(R1, typed.ConsumerMoved{Cluster: ClusterB, Epoch: -1})
		}},
	} {
		t.Run(c.name, func(t *testing.T) {
			b := ahead()
			c.then(b)
			if v := VerdictOf(t, Judge(t, b.Events), property.ClientEpoch.String()); v.Status != c.want {
				t.Errorf("%v, want %v: %v", v.Status, c.want, v.Violations)
			}
		})
	}
}
