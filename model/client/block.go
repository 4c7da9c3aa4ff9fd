package client

import (
	"slices"

	"mirrorsim/model/id"
	"mirrorsim/model/node"
)

// Java's send() blocks while the producer has no metadata of the topic, and gives up after max.block.ms (KafkaProducer.waitOnMetadata).
// delivery.timeout.ms starts only when it returns. A blocked batch is queued like any other, and its delivery timer serves both limits.

// reconnectBackoff is reconnect.backoff.max.ms. A blocked producer finds a broker that has come back within this time.
const reconnectBackoff = id.Second

// rebootstrap drops the metadata of a cluster, as Java's client does when it can connect to none of the brokers.
func (p *producer) rebootstrap(c id.Cluster) {
	for i := range p.accumulators {
		if m := &p.accumulators[i].metadata; m.cluster == c {
			m.forget()
		}
	}
}

// knowsTopic reports whether the producer has metadata of any partition of a's topic, on a's cluster.
func (p *producer) knowsTopic(a *accumulator) bool {
	for i := range p.accumulators {
		if m := &p.accumulators[i].metadata; m.isOf(a.metadata.cluster, a.metadata.partition.Topic) && m.listed() {
			return true
		}
	}
	return false
}

// blocked reports whether a send() to the partition waits for metadata.
func (a *accumulator) blocked() bool {
	return slices.ContainsFunc(a.queue, func(b producerBatch) bool { return b.blocked })
}

// unblock starts the delivery timeout of the batches that have waited for metadata.
func (p *producer) unblock(a *accumulator, out *node.Effects) {
	for i := range a.queue {
		b := &a.queue[i]
		if b.blocked && (i == 0 || a.queue[i-1].group != b.group) { // the batches of a command are adjacent, and share a timer
			out.Arm(a.timer(deliveryTimer, b.group), p.settings.DeliveryTimeout, 0)
		}
		b.blocked = false
	}
}
