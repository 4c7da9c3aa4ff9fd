package replication_test

import (
	"slices"
	"testing"

	. "mirrorsim/checkers/internal/checks/checktest"
	"mirrorsim/checkers/property"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
)

// five is five batches of two records on A, which its leader, or both replicas, have compacted to the first and the last.
func five(b *Builder, both bool) {
	b.Boot()
	for i := range 5 {
		b.Produce(P1, ClusterA, b.Data(P1, 2, 7, int32(2*i)))
	}
	for _, n := range []id.Node{A0, A1} {
		if n == A0 || both {
			b.Compact(n, 0, 2, 6)
			b.Compact(n, 1, 4)
		}
	}
}

// copyOf has B copy what A's leader holds, but for the batches at these offsets.
func copyOf(b *Builder, without ...int64) {
	b.Start(ClusterB, false, 0, event.AlignedToLME)
	b.Fetch(ClusterB, false)
	for _, x := range b.Logs[A0] {
		if !slices.Contains(without, x.Base) {
			b.Append(B0, x, event.FromMirror)
		}
	}
	b.Replicate(ClusterB)
	b.Fetch(ClusterB, false)
}

// What compaction removed, on one replica or on all, is no difference between logs, on either side of a mirror, before or
// after it was copied; nothing that was acknowledged is missed.
func TestCompactedLogsMatch(t *testing.T) {
	for name, build := range map[string]func(b *Builder){
		"the source": func(b *Builder) { five(b, true); copyOf(b) },
		"its leader": func(b *Builder) { five(b, false); copyOf(b) },
		"the source, and a new leader": func(b *Builder) {
			five(b, true)
			copyOf(b)
			b.Elect(ClusterA, A1, event.CleanElection)
			b.Elect(ClusterB, B1, event.CleanElection)
			b.Fetch(ClusterB, false)
		},
		"the source, of which another replica begins above": func(b *Builder) {
			five(b, true)
			b.On(A0, typed.StartMoved{LogStart: 8})
			b.Elect(ClusterA, A1, event.CleanElection)
			b.Starts[A0], b.Logs[A0] = 8, b.Logs[A0][len(b.Logs[A0])-1:]
			b.Start(ClusterB, false, 0, event.AlignedToLME)
			b.CatchUp(ClusterB)
		},
		"both, one after the other": func(b *Builder) { five(b, true); copyOf(b); b.Compact(B0, 0, 4); b.Fetch(ClusterB, false) },
		"the source, again": func(b *Builder) {
			five(b, true)
			copyOf(b)
			b.Compact(A0, 0, 4)
			b.Fetch(ClusterB, false)
			b.Elect(ClusterB, B1, event.CleanElection)
			b.Fetch(ClusterB, false)
		},
		"the copy alone": func(b *Builder) {
			b.Boot()
			for i := range 3 {
				b.Produce(P1, ClusterA, b.Data(P1, 1, 7, int32(i)))
			}
			copyOf(b)
			b.Compact(B0, 0, 0, 1)
			b.Fetch(ClusterB, false)
			b.Elect(ClusterB, B1, event.CleanElection)
			b.Fetch(ClusterB, false)
		},
	} {
		t.Run(name, func(t *testing.T) {
			b := &Builder{}
			build(b)
			b.Report(event.ReportEnd, B0)
			for _, propertyName := range []property.ID{property.LogMatching, property.MirrorPrefix, property.Convergence,
				property.ExactCut, property.Durability, property.LossAccounted, property.LinearizableLog,
				property.EpochOrder} {
				if v := b.Verdict(t, TwoClusters, propertyName); v.Status == property.Violated {
					t.Errorf("%s", v.Violations[0].Sentence)
				}
			}
			if v := b.Verdict(t, TwoClusters, property.MirrorPrefix); v.Occasions == 0 {
				t.Error("mirror-prefix had no occasion")
			}
		})
	}
}

func TestCompactionDefectsAreReported(t *testing.T) {
	history := func(build func(b *Builder)) func(*testing.T) []event.Event {
		return func(*testing.T) []event.Event {
			b := &Builder{}
			build(b)
			return b.Events
		}
	}
	for _, d := range []Defect{
		{"a gap that compaction does not explain", property.MirrorPrefix, []string{"B/t-0 on b0 has a gap at offsets 2 to 7",
			"but the source A/t-0 had records there"},
			history(func(b *Builder) { five(b, true); copyOf(b, 4) })},
		{"and the logs differ", property.LogMatching, []string{"but their logs differ"},
			history(func(b *Builder) { five(b, true); copyOf(b, 4) })},
		{"above the last stable offset", property.Durability,
			[]string{"A/t-0 on a0 was compacted up to offset 4, beyond its last stable offset 2"},
			history(func(b *Builder) {
				b.Boot()
				b.Produce(P1, ClusterA, b.Data(P1, 2, 7, 0))
				b.Append(A0, b.Data(P1, 2, 7, 2), event.FromClient)
				b.Compact(A0, 1, 2)
			})},
		{"a read that shows what was removed", property.LinearizableLog, []string{"unseen"},
			history(func(b *Builder) {
				five(b, true)
				b.Logs[A0][1] = b.Logs[A0][0] // not what is left
				b.Consume(R1, ClusterA, 0)
			})},
	} {
		t.Run(d.Name, Detects(d))
	}
}
