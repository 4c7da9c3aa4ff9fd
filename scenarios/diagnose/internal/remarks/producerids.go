package remarks

import (
	"fmt"
	"slices"

	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
	"mirrorsim/scenarios/diagnose/result"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/lists"
	"mirrorsim/scenarios/runner"
)

// producerStateCodes are the errors with which a leader refuses a batch that does not fit the state of its producer id.
var producerStateCodes = []wire.Code{wire.OutOfOrderSequenceNumber, wire.InvalidProducerEpoch, wire.InvalidTxnState}

// producerIDs follows the ids under which the clients write.
type producerIDs struct {
	run *run

	inUse      map[place]map[id.Node]int64 // since the last reset marker
	collisions []idCollision
}

// idCollision is a write that was refused while a client of another cluster used the same producer id on its partition.
type idCollision struct {
	place
	code           wire.Code
	producerID     int64
	refused, other *format.Client
}

func (p *producerIDs) observe(e *event.Event) {
	switch e.Kind {
	case event.ProduceCalled:
		if call := typed.AsProduceCalled(e); call.ProducerID != record.NoProducer {
			p.use(place{Cluster: call.Cluster, Partition: call.Partition}, e.Node, call.ProducerID)
		}
	case event.Appended:
		if a := typed.AsAppended(e); a.Origin == event.FromStop && a.Batch.Control == record.MirrorPidReset {
			delete(p.inUse, p.run.placeOfEvent(e))
		}
	case event.ProduceReturned:
		if x := typed.AsProduceReturned(e); slices.Contains(producerStateCodes, x.Code) {
			p.noteCollision(place{Cluster: x.Cluster, Partition: x.Partition}, e.Node, x.Code)
		}
	}
}

func (p *producerIDs) use(at place, client id.Node, producerID int64) {
	if p.inUse[at] == nil {
		p.inUse[at] = map[id.Node]int64{}
	}
	p.inUse[at][client] = producerID
}

// noteCollision records the refusal of a client's write, if the client shares its producer id.
func (p *producerIDs) noteCollision(at place, client id.Node, code wire.Code) {
	refused := p.run.Layout().Client(p.run.Layout().Names.Node(client))
	own, known := p.inUse[at][client]
	if !known || refused == nil {
		return
	}
	for _, other := range p.run.Layout().Scenario.Clients {
		if theirs, writes := p.inUse[at][p.run.Layout().Node[other.Name]]; writes && theirs == own && other.On != refused.On {
			p.collisions = append(p.collisions, idCollision{at, code, own, refused, &other})
			return
		}
	}
}

// explainRefusal explains a write that was refused for a producer id that two clients share. It says nothing of any other.
func (p *producerIDs) explainRefusal(a *format.Produce, code wire.Code) result.Explanation {
	c := p.collisionOf(a, code)
	if c == nil {
		return result.Explanation{}
	}
	moved, other := c.refused, c.other
	if moved.On == a.To.Cluster {
		moved, other = other, moved
	}
	return sharedID(moved, c.producerID, other.Name, a.To.Cluster)
}

// ExplainProbe explains a write of an outcome check that was refused for the state of its producer id, if a client of another cluster
// writes to that partition under the id that it got there. It says nothing of any other failure.
func (o *Observer) ExplainProbe(f runner.Failure) result.Explanation {
	isFound := func(code wire.Code) bool { return f.Found.Name == code.String() }
	if len(f.Partitions) == 0 || !slices.ContainsFunc(producerStateCodes, isFound) {
		return result.Explanation{}
	}
	tp, layout := f.Partitions[0], o.run.Layout()
	c, partition := o.run.Partition(tp)
	inUse := o.producerIDs.inUse[place{Cluster: c, Partition: partition}]
	for i, client := range layout.Scenario.Clients {
		if producerID, writes := inUse[layout.Node[client.Name]]; writes && client.On != tp.Cluster {
			return sharedID(&layout.Scenario.Clients[i], producerID, "a new producer", tp.Cluster)
		}
	}
	return result.Explanation{}
}

func sharedID(moved *format.Client, producerID int64, other, cluster string) result.Explanation {
	return result.Explanation{Finding: "moved-producer-id",
		Fact: fmt.Sprintf("%s has kept producer id %d from %s, and %s has the same id on %s", moved.Name, producerID, moved.On, other, cluster)}
}

// collisionOf returns the collision for which a step was refused, or nil. An id that the step chooses with pid= is not due to a move.
func (p *producerIDs) collisionOf(a *format.Produce, code wire.Code) *idCollision {
	if a.PID >= 0 {
		return nil
	}
	return lists.Find(p.collisions, func(c idCollision) bool {
		tp := p.run.tpOf(c.place)
		samePlace := tp.Cluster == a.To.Cluster && p.run.Layout().Scenario.Covers(a.To, tp.Topic, tp.Partition)
		return samePlace && c.refused.Name == a.Client && c.code == code
	})
}
