package replication_test

import (
	"testing"

	. "mirrorsim/checkers/internal/checks/checktest"
	"mirrorsim/checkers/property"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

var epochDefects = []Defect{
	{"batch epoch falls", property.EpochOrder, []string{"B/t-0 on b0 has offset 4 in leader epoch 0, after the higher epoch 1 at offset 3"},
		func(*testing.T) []event.Event {
			return Rewritten(4, func(b *record.Batch) { b.LeaderEpoch = 0 }, B0)
		}},
	{"batch below the log end", property.EpochOrder, []string{"A/t-0 on a0 appended offset 1 (leader epoch 0) below its log end offset 2"},
		func(t *testing.T) []event.Event {
			return Rewritten(2, func(b *record.Batch) { b.Base, b.Last = 1, 1 }, A0)
		}},
	{"cache entry not above the newest", property.EpochOrder,
		[]string{"A/t-0 on a0 added the leader epoch cache entry (epoch 0, start offset 2) after (epoch 0, start offset 0)"},
		func(*testing.T) []event.Event {
			b := Mirrored()
			b.On(A0, typed.EpochAdded{Epoch: 0, Start: 2, Entries: 2})
			return b.Events
		}},
	{"cache not increasing", property.EpochOrder,
		[]string{"B/t-0 on b0 has the leader epoch cache entry (epoch 1, start offset 0) after (epoch 0, start offset 0)"},
		func(t *testing.T) []event.Event {
			return Change(t, 0, func(e *event.Event) bool {
				return e.Kind == event.EpochReported && e.Node == B0 && typed.AsEpochReported(e).Epoch == 1
			}, func(entry *typed.EpochReported) { entry.Start = 0 })
		}},
	{"cache does not name the epoch", property.EpochOrder,
		[]string{"B/t-0 on b0 has offset 3 in leader epoch 1, but its leader epoch cache has the entry (epoch 0, start offset 0)"},
		func(t *testing.T) []event.Event {
			return Change(t, 0, func(e *event.Event) bool {
				return e.Kind == event.EpochReported && e.Node == B0 && typed.AsEpochReported(e).Epoch == 1
			}, func(entry *typed.EpochReported) { entry.Start = 4 })
		}},
	{"leader epoch falls", property.LeaderEpoch, []string{"B/t-0 went from leader epoch 1 back to 0"},
		func(*testing.T) []event.Event {
			b := Stopped()
			b.Epoch[ClusterB] = 0
			b.Register(ClusterB, event.IsrChange, id.SetOf(B0, B1))
			return b.Events
		}},
	{"two leaders in one epoch", property.LeaderEpoch, []string{"A/t-0", "a0 and a1 both appended as leader in leader epoch 0"},
		func(*testing.T) []event.Event {
			b := Mirrored()
			b.Append(A1, b.Data(P2, 1, -1, -1), event.FromClient)
			return b.Events
		}},
	{"no bump at the stop", property.EraBoundary,
		[]string{"B/t-0 on b0 wrote offset 3, its first local batch after the failover, in leader epoch 0, which is not above epoch 0 at" +
			" offset 2"},
		func(*testing.T) []event.Event {
			return Rewritten(3, func(b *record.Batch) {
				if b.Control == record.MirrorPidReset {
					b.LeaderEpoch = 0
				}
			}, B0)
		}},
	{"two eras with one epoch", property.EraBoundary,
		[]string{"A/t-0 on a0 wrote offset 5, its first batch since becoming writable, in leader epoch 2, but cluster A was writable " +
			"before and already used epochs up to 2"},
		func(*testing.T) []event.Event {
			b := Stopped()
			b.Produce(P2, ClusterB, b.Data(P2, 1, 7, 0))
			b.Elect(ClusterA, A0, event.EpochBump)
			b.Elect(ClusterA, A0, event.EpochBump)
			b.Produce(P1, ClusterA, b.Data(P1, 1, 7, 3))
			b.Start(ClusterA, true, 3, event.Diverged)
			b.CatchUp(ClusterA)
			b.Intent(ClusterA, record.WantStopped)
			b.Store(ClusterA, record.Stopping)
			b.Append(A0, record.NewReset(), event.FromStop) // stop-bump=if-not-above: epoch 2 is above 1
			return b.Events
		}},
}

func TestEpochDefectsAreReported(t *testing.T) {
	for _, d := range epochDefects {
		t.Run(d.Name, Detects(d))
	}
}
