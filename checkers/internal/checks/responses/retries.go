package responses

import (
	"cmp"
	"slices"

	"mirrorsim/checkers/internal/checks"
	"mirrorsim/checkers/ledger"
	"mirrorsim/checkers/property"
	"mirrorsim/checkers/spell"
	"mirrorsim/checkers/symptom"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// producerWindow is how many of a producer's batches a Kafka leader recognizes (ProducerStateEntry.NUM_BATCHES_TO_RETAIN).
const producerWindow = 5

// retryRecognition checks, for ack-offset, that a retry is not refused with OUT_OF_ORDER_SEQUENCE_NUMBER by a leader that has the batch
// among its producer's last five. The producer would write it twice, abort its transaction, or retry until it times out.
//
// Only the producer reports the refusal, so the leader must have had the batch from the time that the retry was sent until that report.
// A producer snapshot keeps only the last batch of each producer, so the window starts again when a replica reloads its producer state.
type retryRecognition struct {
	checks.Defaults
	reloads []reload // ordered by replica
	retries []retry  // ordered by op
}

// reload is the offset at which a replica's log ended when it last restarted or truncated.
type reload struct {
	replica uint64 // the partition and the broker
	end     int64
}

// retry is the last attempt of a produce, if its receiver had the batch when it was sent and has only appended to its log since. Appends
// never bring a batch back into the window, so a batch that is in the window now was in it at the refusal.
type retry struct {
	op        uint32
	partition id.Partition
	broker    id.Node
	base      int64
}

func replicaWord(p id.Partition, broker id.Node) uint64 { return uint64(p.Word())<<8 | uint64(broker) }

func (*retryRecognition) Properties() []property.ID { return []property.ID{property.AckOffset} }

func (*retryRecognition) Kinds() []event.Kind {
	return []event.Kind{event.Recovered, event.ReplicaRemoved, event.Truncated, event.ProduceSent, event.ProduceReturned}
}

func (c *retryRecognition) Clone() checks.Checker {
	return &retryRecognition{reloads: slices.Clone(c.reloads), retries: slices.Clone(c.retries)}
}

func (c *retryRecognition) AppendState(dst []byte) []byte {
	for _, x := range c.reloads {
		dst = checks.AppendInts(dst, int64(x.replica), x.end)
	}
	for _, x := range c.retries {
		dst = checks.AppendInts(dst, int64(replicaWord(x.partition, x.broker)), x.base)
	}
	return dst
}

func (c *retryRecognition) Observe(l *ledger.Ledger, e *event.Event, r *checks.Reporter) {
	switch e.Kind {
	case event.Recovered, event.ReplicaRemoved:
		c.reloaded(l, e)
	case event.Truncated:
		if cut := typed.AsTruncated(e); cut.LogEnd < cut.LogEndBefore {
			c.reloaded(l, e)
		}
	case event.ProduceSent:
		attempt := typed.AsProduceSent(e)
		if previous, ok := c.take(attempt.Op); ok && attempt.OutOfOrder {
			c.judgeRefusal(l, previous, e, r)
		}
		c.sent(l, attempt)
	case event.ProduceReturned:
		result := typed.AsProduceReturned(e)
		if last, ok := c.take(result.Op); ok && l.Was.Closed && result.Code == wire.OutOfOrderSequenceNumber {
			c.judgeRefusal(l, last, e, r)
		}
	}
}

// reloaded starts the windows of a replica again. One with fewer than two batches has nothing to forget.
// The new log does not show what the replica knew when it answered an earlier retry.
func (c *retryRecognition) reloaded(l *ledger.Ledger, e *event.Event) {
	c.retries = slices.DeleteFunc(c.retries, func(x retry) bool { return x.partition == e.Partition && x.broker == e.Node })
	replica, log := replicaWord(e.Partition, e.Node), l.Log(e.Node, e.Partition)
	i, found := c.findReload(replica)
	if found {
		c.reloads = slices.Delete(c.reloads, i, i+1)
	}
	if log != nil && len(log.Log) > 1 && !l.Topic(l.Seek(e.Partition)).Internal {
		c.reloads = slices.Insert(c.reloads, i, reload{replica, log.End})
	}
}

func (c *retryRecognition) findReload(replica uint64) (int, bool) {
	return slices.BinarySearchFunc(c.reloads, replica, func(x reload, replica uint64) int { return cmp.Compare(x.replica, replica) })
}

func (c *retryRecognition) findRetry(op uint32) (int, bool) {
	return slices.BinarySearchFunc(c.retries, op, func(x retry, op uint32) int { return cmp.Compare(x.op, op) })
}

// take removes and returns the last attempt of op.
func (c *retryRecognition) take(op uint32) (last retry, found bool) {
	i, found := c.findRetry(op)
	if found {
		last = c.retries[i]
		c.retries = slices.Delete(c.retries, i, i+1)
	}
	return last, found
}

// sent keeps an attempt whose receiver has the batch already.
func (c *retryRecognition) sent(l *ledger.Ledger, attempt typed.ProduceSent) {
	log := l.Log(attempt.Broker, attempt.Partition)
	for _, b := range l.Was.Op.Stored {
		if b != nil && b.HasProducer() && log != nil && log.Holds(b) {
			i, _ := c.findRetry(attempt.Op)
			c.retries = slices.Insert(c.retries, i, retry{attempt.Op, attempt.Partition, attempt.Broker, b.Base})
			return
		}
	}
}

// judgeRefusal reports the refusal of x, which the producer's event e has shown, unless the leader can have forgotten the batch.
func (c *retryRecognition) judgeRefusal(l *ledger.Ledger, x retry, e *event.Event, r *checks.Reporter) {
	log := l.Log(x.broker, e.Partition)
	if log == nil {
		return
	}
	entry := log.At(x.base)
	if entry == nil || entry.Now == nil || entry.Batch.CRC != l.Was.Op.Crc {
		return
	}
	window := producerWindow
	if i, found := c.findReload(replicaWord(e.Partition, x.broker)); found && x.base < c.reloads[i].end {
		window = 1
	}
	if later, known := laterBatches(log, entry.Batch); !known || later >= window {
		return
	}
	subject := checks.Replica(l, symptom.RefusedWrite, l.Seek(e.Partition), x.broker).Client(e.Node).Batch(entry.Batch)
	refused := subject.Replica() + " refused a retry of " + l.Name(e.Node) + " with OUT_OF_ORDER_SEQUENCE_NUMBER"
	holds := "its log has that batch at " + spell.Batch(entry.Batch) + ", among the last five of producer " +
		spell.Num(entry.Batch.ProducerID)
	v := subject.Complaint("unrecognized retry: "+refused+", although "+holds, holds, refused, entry.Index, e)
	checks.Structural(r).Violated(property.AckOffset, checks.WithHarm(property.ConsumersAffected, v))
}

// laterBatches counts the data batches of b's producer above b. known is false if a reset marker or another producer epoch has made the
// replica forget b.
func laterBatches(log *ledger.Shadow, b *record.Batch) (count int, known bool) {
	for _, entry := range log.Log[log.Position(b.Last+1):] {
		switch x := entry.Batch; {
		case x.Control == record.MirrorPidReset, x.ProducerID == b.ProducerID && x.ProducerEpoch != b.ProducerEpoch:
			return 0, false
		case x.ProducerID == b.ProducerID && x.IsData():
			count++
		}
	}
	return count, true
}
