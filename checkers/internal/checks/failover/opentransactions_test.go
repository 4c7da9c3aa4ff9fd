package failover_test

import (
	"testing"

	. "mirrorsim/checkers/internal/checks/checktest"
	"mirrorsim/checkers/property"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

func TestOpenTransactionDefectsAreReported(t *testing.T) {
	for _, d := range []Defect{
		{"left open at the stop", property.NoOpenTransaction, []string{
			"B/t-0 is STOPPED at offset 7, but on ISR member b0 the transaction of producer 7 (epoch 0, first offset 6) is still " +
				"open"},
			func(*testing.T) []event.Event {
				b := MirroredTransactions()
				b.StopMirror(ClusterB)
				return b.Events
			}},
		{"open on a follower only", property.NoOpenTransaction, []string{"on ISR member b1 the transaction of producer 7"},
			func(t *testing.T) []event.Event {
				b := MirroredTransactions()
				b.StopWith(ClusterB, b.AbortByStop(ClusterB, 7))
				i := Find(t, b.Events, 0, func(e *event.Event) bool {
					if e.Kind != event.Appended || e.Node != B1 {
						return false
					}
					batch := typed.AsAppended(e).Batch
					return batch.Control == record.Abort && batch.ProducerID == 7
				})
				other := record.NewMarker(record.Abort, 8, 0, 0)
				Edit(&b.Events[i], func(appended *typed.Appended) {
					appended.Batch = other.At(appended.Batch.Base, appended.Batch.LeaderEpoch)
				})
				return b.Events
			}},
		{"open on a replica that joins the ISR later", property.NoOpenTransaction, []string{"on ISR member b1 the transaction of producer 7"},
			func(*testing.T) []event.Event {
				b := MirroredTransactions()
				b.StopWith(ClusterB, func() {
					b.Register(ClusterB, event.IsrChange, id.SetOf(B0))
					b.AbortByStop(ClusterB, 7)()
				})
				b.Truncate(B1, 7, event.Diverged)
				b.Register(ClusterB, event.IsrChange, id.SetOf(B0, B1))
				return b.Events
			}},
		{"the last stable offset does not pass", property.NoOpenTransaction, []string{
			"the last stable offset of B/t-0 on b0 is still 5, 199999ms after STOPPED was stored, but it should have reached offset 8"},
			func(*testing.T) []event.Event {
				b := MirroredTransactions()
				b.StopWith(ClusterB, b.AbortByStop(ClusterB, 7))
				return append(b.Events, b.HighWatermarkAfter(B0, 5, 200*id.Second))
			}},
	} {
		t.Run(d.Name, Detects(d))
	}
}

func TestOpenTransactionIsNotReported(t *testing.T) {
	for _, c := range []struct {
		name   string
		closes bool
		want   property.Status
		build  func(b *Builder)
	}{
		{"the reset closes it (D21)", true, property.Holds, func(b *Builder) { b.StopMirror(ClusterB) }},
		{"it is begun above the reset", false, property.Holds, func(b *Builder) {
			b.StopWith(ClusterB, b.AbortByStop(ClusterB, 7))
			b.Produce(P2, ClusterB, b.InTransaction(7, 0, 0))
			b.Register(ClusterB, event.IsrChange, id.SetOf(B0, B1))
		}},
		{"an unclean election took the marker", false, property.NotPromised, func(b *Builder) {
			b.StopWith(ClusterB, b.AbortByStop(ClusterB, 7))
			b.Truncate(B1, 7, event.Diverged)
			b.Elect(ClusterB, B1, event.UncleanElection)
			b.Register(ClusterB, event.IsrChange, id.SetOf(B1))
		}},
		{"the topic is started again", false, property.Holds, func(b *Builder) {
			b.StopWith(ClusterB, b.AbortByStop(ClusterB, 7))
			b.Start(ClusterB, true, 7, event.Diverged)
			b.Register(ClusterB, event.IsrChange, id.SetOf(B0, B1))
		}},
		{"it was never stopped", false, property.NotExercised, func(*Builder) {}},
	} {
		t.Run(c.name, func(t *testing.T) {
			b := MirroredTransactions()
			c.build(b)
			rules := TwoClusters
			rules.ResetClosesTransactions = c.closes
			if v := VerdictOf(t, JudgeBy(t, rules, b.Events), property.NoOpenTransaction.String()); v.Status != c.want {
				t.Errorf("%v, want %v: %v", v.Status, c.want, v.Violations)
			}
		})
	}
}
