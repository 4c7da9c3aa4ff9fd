package suitetest_test

import (
	"testing"

	. "mirrorsim/checkers"
	. "mirrorsim/checkers/internal/checks/checktest"
	"mirrorsim/checkers/ledger"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
)

// long is a history of some 100,000 events: produces on A under retention, mirrored to B, and read.
func long() []event.Event {
	b := &Builder{}
	b.Boot()
	b.Start(ClusterB, false, 0, event.AlignedToLME)
	sequence := int32(0)
	for len(b.Events) < 100_000 {
		for range 10 {
			b.Produce(P1, ClusterA, b.Data(P1, 1, 7, sequence))
			sequence++
		}
		b.CatchUp(ClusterB)
		for n := range b.Logs {
			if low := b.End(0) - 100; low > b.Starts[n] {
				for b.Logs[n][0].Last < low {
					b.Logs[n] = b.Logs[n][1:]
				}
				b.On(id.Node(n), typed.StartMoved{LogStart: low, LogStartBefore: b.Starts[n]})
				b.Starts[n] = low
			}
		}
	}
	return b.Events
}

// BenchmarkSuite is the cost of one event, with every checker.
func BenchmarkSuite(b *testing.B) {
	events := long()
	s, err := NewSuite(TwoClusters)
	if err != nil {
		b.Fatal(err)
	}
	i := 0
	b.ReportAllocs()
	for b.Loop() {
		if i == len(events) {
			b.StopTimer()
			i = 0
			s, _ = NewSuite(TwoClusters)
			b.StartTimer()
		}
		s.Observe(&events[i])
		i++
	}
}

// BenchmarkLedger is the cost of one event without checkers.
func BenchmarkLedger(b *testing.B) {
	events := long()
	l := ledger.NewLedger(TwoClusters)
	i := 0
	b.ReportAllocs()
	for b.Loop() {
		if i == len(events) {
			b.StopTimer()
			i = 0
			l = ledger.NewLedger(TwoClusters)
			b.StartTimer()
		}
		l.Fold(&events[i])
		i++
	}
}

// BenchmarkClone is the cost of a fork.
func BenchmarkClone(b *testing.B) {
	s, err := NewSuite(TwoClusters)
	if err != nil {
		b.Fatal(err)
	}
	events := F1().Events
	for i := range events {
		s.Observe(&events[i])
	}
	b.ReportAllocs()
	for b.Loop() {
		s.Clone()
	}
}
