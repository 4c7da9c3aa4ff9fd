package replication_test

import (
	"testing"

	. "mirrorsim/checkers/internal/checks/checktest"
	"mirrorsim/checkers/property"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
)

func TestLogDefectsAreReported(t *testing.T) {
	mirrorDiffers := func(*testing.T) []event.Event { return Rewritten(1, OtherRecord, B0, B1) }
	for _, d := range []Defect{
		{"follower differs", property.LogMatching,
			[]string{"A/t-0 on a0 reported no divergence to A/t-0 on a1 at fetch offset 2, but their logs differ",
				"A/t-0 on a1 has offset 1 (leader epoch 0, key=99 value=99)"},
			func(*testing.T) []event.Event { return Rewritten(1, OtherRecord, A1) }},
		{"ISR member differs", property.LogMatching, []string{"ISR member A/t-0 on a1 differs from leader a0 below the high watermark 2"},
			func(*testing.T) []event.Event { return Rewritten(1, OtherRecord, A1) }},
		{"high watermark over a short follower", property.LogMatching,
			[]string{"leader A/t-0 on a0 raised its high watermark to 3, but the log of ISR member a1 ends at offset 2"},
			func(t *testing.T) []event.Event {
				events := F1().Events
				i := Find(t, events, 0, func(e *event.Event) bool {
					return e.Kind == event.Appended && e.Node == A1 && typed.AsAppended(e).BaseOffset == 2
				})
				events[i].Kind = event.PointReached
				return events
			}},
		{"high watermark over a follower that has caught up and is cut", property.LogMatching,
			[]string{"leader A/t-0 on a0 raised its high watermark to 4, but the log of ISR member a1 ends at offset 2"},
			func(*testing.T) []event.Event {
				b := Mirrored()
				b.Append(A0, b.Data(P1, 1, -1, -1), event.FromClient)
				b.Append(A0, b.Data(P1, 1, -1, -1), event.FromClient)
				b.Follow(A0, A1)
				b.Truncate(A1, 2, event.Diverged) // the power took the tail
				b.Events[len(b.Events)-1] = EventOn(A1, typed.Recovered{
					Partition: T0,
					LogEnd:    2,
					Digest:    event.MixBatch(event.MixBatch(0, b.Logs[A1][0]), b.Logs[A1][1]),
				})
				b.On(A1, typed.BecameFollower{Leader: A0})
				b.Follow(A0, A1)
				b.Truncate(A1, 2, event.Diverged)
				b.HighWatermark(A0, 4)
				return b.Events
			}},
		{"mirror differs", property.LogMatching,
			[]string{"A/t-0 on a0 reported no divergence to B/t-0 on b0 at fetch offset 3, but their logs differ",
				"B/t-0 on b0 has offset 1 (leader epoch 0, key=99 value=99)"}, mirrorDiffers},
		{"replica is not what its events told", property.LogMatching, []string{"B/t-0 on b1 reports offsets 0 to 4",
			"high watermark 4 with different batches"},
			func(t *testing.T) []event.Event {
				return Change(t, 0, KindOn(event.ReplicaReported, B1), func(report *typed.ReplicaReported) { report.Digest++ })
			}},
		{"lag 0 over different logs", property.Convergence,
			[]string{"B/t-0 on b0 is MIRRORING with lag 0 at offset 3, but differs from its source A/t-0 on a0", "key=99 value=99"}, mirrorDiffers},
		{"a divergence that leads to nothing", property.Convergence,
			[]string{"B/t-0 on b0 is MIRRORING with high watermark 3 and shows no lag behind its source A/t-0 on a0 (high watermark 3), but " +
				"its fetch at offset 3 keeps diverging"},
			func(*testing.T) []event.Event {
				b := Mirrored()
				b.Fetch(ClusterB, true)
				b.Fetch(ClusterB, true)
				return b.Events
			}},
	} {
		t.Run(d.Name, Detects(d))
	}
}
