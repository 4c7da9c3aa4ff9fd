package linearize

import (
	"mirrorsim/checkers/internal/facts/committed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// transactionalID is a client's key in __transaction_state on one cluster. Client 0 stands for the records whose key the history omits.
type transactionalID struct {
	cluster id.Cluster
	client  id.Node
}

// lose notes that a fault outside the fault model has left the committed batches out of the current branch of p. Any of them can have
// held state that decides whether a leader takes a batch for a duplicate.
func (c *CrossCheck) lose(p *partition, batches ...*record.Batch) {
	for _, b := range batches {
		p.damaged = true
		for _, s := range b.States {
			c.partition(p.cluster, s.Partition).damaged = true // its next stop may append no reset marker
		}
		for _, t := range b.Transactions {
			if committed.Opaque(t) {
				c.forgotten[transactionalID{cluster: p.cluster}] = true
			} else {
				c.forgotten[transactionalID{p.cluster, t.Client}] = true // it may be given an epoch twice
			}
		}
	}
}

// producerStateDamaged reports whether a fault can have removed a reset marker of p, or an epoch bump of the producer.
func (c *CrossCheck) producerStateDamaged(p *partition, producer id.Node) bool {
	return p.damaged || c.forgotten[transactionalID{p.cluster, producer}] || c.forgotten[transactionalID{cluster: p.cluster}]
}
