package responses_test

import (
	"testing"

	. "mirrorsim/checkers/internal/checks/checktest"
	"mirrorsim/checkers/property"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
)

func TestProducerDefectsAreReported(t *testing.T) {
	entry := func(with func(*typed.ProducerReported)) func(*testing.T) []event.Event {
		return func(t *testing.T) []event.Event { return Change(t, 0, KindOn(event.ProducerReported, B1), with) }
	}
	for _, d := range []Defect{
		{"an entry is left after the reset", property.ProducerReset,
			[]string{"B/t-0 on b1 still has 1 producer state entry after the reset marker at offset 3"},
			func(t *testing.T) []event.Event {
				return Change(t, 0, KindOn(event.ProducersReset, B1), func(reset *typed.ProducersReset) { reset.Entries = 1 })
			}},
		{"an entry from below the reset", property.ProducerReset,
			[]string{"B/t-0 on b1 has log end offset 5, past the reset marker at offset 3, but still has state for producer 7"},
			entry(func(p *typed.ProducerReported) { p.LastOffset = 2 })},
		{"another last sequence", property.ProducerReset,
			[]string{"B/t-0 on b1", "last sequence 0, but its producer state has epoch 0, last sequence 5"},
			entry(func(p *typed.ProducerReported) { p.LastSequence = 5 })},
		{"no entry of a producer", property.ProducerReset, []string{"B/t-0 on b1", "but its producer state has no entry for that producer"},
			entry(func(p *typed.ProducerReported) { p.ProducerID = 8 })},
	} {
		t.Run(d.Name, Detects(d))
	}
}
