package broker_test

import (
	"testing"

	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// readFirstRecord writes a record to p, and fetches it as a read_committed consumer.
func (r *rig) readFirstRecord(p id.Partition) {
	r.t.Helper()
	r.produce(wire.ProduceRequest{Partition: p, Acks: 1, Batch: plain()})
	r.message(client, &wire.FetchRequest{Partition: p, Replica: id.None, LastFetchedEpoch: -1, ReadCommitted: true})
}

func TestReadWaitsForAMetadataFetchThatFollowsIt(t *testing.T) {
	r := running(t, "revision", "hardened")
	earlier := r.fetches
	r.readFirstRecord(tp1)
	r.message(bLog, &wire.MetadataFetchResponse{Base: r.length, Controller: c0, ControllerEpoch: 1, Correlation: earlier})
	same(t, "answered after an earlier fetch", sends[*wire.FetchResponse](r), false)
	r.meta()
	res, _ := take[*wire.FetchResponse](r)
	same(t, "batches", len(res.Batches), 1)
}

func TestReadsOfAllPartitionsAreHeld(t *testing.T) {
	const topics, partitions = 6, 200
	r := running(t, "revision", "hardened")
	var led []id.Partition
	var records []record.Metadata
	for n := range topics {
		topic := id.NewTopic(0, uint16(10+n))
		records = append(records, &record.TopicRecord{Topic: topic, Name: string(rune('a' + n)), Partitions: partitions, MinISR: 1})
		for p := (id.Partition{Topic: topic}); p.Index < partitions; p.Index++ {
			led = append(led, p)
			records = append(records, &record.PartitionRecord{Partition: p, Replicas: []id.Node{b0}, ISR: id.SetOf(b0), Leader: b0})
		}
	}
	r.meta(records...)
	for _, p := range led {
		r.readFirstRecord(p)
	}
	r.meta() // releases the first read, which caused this fetch
	r.meta()
	for _, p := range led {
		res, _ := take[*wire.FetchResponse](r)
		same(t, "partition", res.Partition, p)
	}
}
