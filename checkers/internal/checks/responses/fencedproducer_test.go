package responses_test

import (
	"testing"

	. "mirrorsim/checkers/internal/checks/checktest"
	"mirrorsim/checkers/property"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// A producer that its transaction coordinator has fenced between its batch and the answer is refused, though the log has nothing of it
// since the reset. One of a live epoch, or of which only another cluster's coordinator tells, is not.
func TestFreshProducerThatWasFenced(t *testing.T) {
	stored := func(c id.Cluster, client id.Node, producer int64, epoch int32) func(*Builder) {
		return func(b *Builder) {
			b.Emit(Brokers(c)[0], typed.TransactionStored{
				TransactionalID: client,
				ProducerID:      producer,
				ProducerEpoch:   epoch,
				State:           record.PrepareAbort,
			})
		}
	}
	for _, c := range []struct {
		name string
		then func(*Builder)
		code wire.Code
		want property.Status
	}{
		{"nobody has fenced it", func(*Builder) {}, wire.InvalidProducerEpoch, property.Violated},
		{"a higher epoch", stored(ClusterB, P2, 7, 1), wire.InvalidProducerEpoch, property.NotExercised},
		{"another producer id", stored(ClusterB, P2, 8, 0), wire.InvalidProducerEpoch, property.NotExercised},
		{"a higher epoch, and a gap in the sequence", stored(ClusterB, P2, 7, 1), wire.OutOfOrderSequenceNumber, property.Violated},
		{"the epoch of the batch", stored(ClusterB, P2, 7, 0), wire.InvalidProducerEpoch, property.Violated},
		{"another client's", stored(ClusterB, P1, 7, 1), wire.InvalidProducerEpoch, property.Violated},
		{"another cluster's", stored(ClusterA, P2, 7, 1), wire.InvalidProducerEpoch, property.Violated},
	} {
		t.Run(c.name, func(t *testing.T) {
			b := Stopped()
			op := b.Call(P2, ClusterB, b.Data(P2, 1, 7, 0), wire.AcksAll)
			c.then(b)
			b.Returned(P2, ClusterB, op, -1, c.code)
			if v := VerdictOf(t, Judge(t, b.Events), property.FreshProducer.String()); v.Status != c.want {
				t.Errorf("%v, want %v: %v", v.Status, c.want, v.Violations)
			}
		})
	}
}
