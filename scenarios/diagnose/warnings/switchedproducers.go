package warnings

import (
	"fmt"

	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/scenarios/diagnose/result"
	"mirrorsim/scenarios/format"
)

// initializedProducers maps each transactional client to the cluster that gave its running producer an id.
type initializedProducers map[id.Node]id.Cluster

// observeSwitchedProducers warns of a transactional producer that gets an id from a second cluster. Java's would keep the first one.
func (r *Review) observeSwitchedProducers(e *event.Event) {
	switch e.Kind {
	case event.Crashed:
		delete(r.initialized, e.Node)
	case event.TransactionReturned:
		if typed.AsTransactionReturned(e).Fatal {
			delete(r.initialized, e.Node)
		}
	case event.ProducerIdReceived:
		r.producerInitialized(e.Node, typed.AsProducerIdReceived(e).Cluster)
	}
}

func (r *Review) producerInitialized(producer id.Node, on id.Cluster) {
	names := r.Layout().Names
	if c := r.declaredClient(names.Node(producer)); c == nil || c.Kind != format.Transactional || !r.isRunbook() {
		return
	}
	if before, running := r.initialized[producer]; running && before != on {
		r.notModelled(format.SwitchedProducer,
			fmt.Sprintf("would not work on Kafka, because %s was not restarted: it keeps writing to %s, "+
				"and once that is dead, fails with a fatal INVALID_PRODUCER_ID_MAPPING", names.Node(producer), names.Cluster(before)),
			result.UseClientOn(names.Cluster(on))+", which stands for a new producer")
	}
	r.initialized[producer] = on
}
