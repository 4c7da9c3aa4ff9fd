package client

import (
	"slices"
	"testing"

	"mirrorsim/model/node"
	"mirrorsim/model/wire"
)

// invalidMetadata has the codes of the model whose exceptions extend InvalidMetadataException in kafka-clients 4.4.0.
var invalidMetadata = []string{
	"ELECTION_NOT_NEEDED", "ELIGIBLE_LEADERS_NOT_AVAILABLE", "FENCED_LEADER_EPOCH", "INCONSISTENT_TOPIC_ID", "KAFKA_STORAGE_ERROR",
	"LEADER_NOT_AVAILABLE", "NOT_LEADER_OR_FOLLOWER", "UNKNOWN_TOPIC_OR_PARTITION",
}

func (d *driver) askedForMetadata() bool {
	return slices.ContainsFunc(d.sent, func(s node.Send) bool { return s.Body.API() == (&wire.MetadataRequest{}).API() })
}

// plainInFlight returns a producer without idempotence that has sent one batch to broker 0.
func plainInFlight(tb testing.TB, acks int8) (*driver, *wire.ProduceRequest) {
	tb.Helper()
	d := drive(tb, NewProducer(ProducerSpec{Clusters: clusters, Settings: &settings}))
	d.command(&wire.ProduceCommand{Partition: tp, Count: 1, Batch: 1, Acks: acks, ProducerID: -1})
	d.leader(0, 0, 3)
	return d, request[*wire.ProduceRequest](d, 0)
}

// awaitingResponse has each kind of producer with a batch in flight. A processor sends through a transactional producer.
var awaitingResponse = map[string]func(testing.TB) (*driver, *wire.ProduceRequest){
	"acks=1": func(tb testing.TB) (*driver, *wire.ProduceRequest) { tb.Helper(); return plainInFlight(tb, 1) },
	"acks=all": func(tb testing.TB) (*driver, *wire.ProduceRequest) {
		tb.Helper()
		return plainInFlight(tb, wire.AcksAll)
	},
	"transactional": begun,
	"idempotent": func(tb testing.TB) (*driver, *wire.ProduceRequest) {
		tb.Helper()
		d := idempotent(tb)
		return d, pinned(d, 1)[0]
	},
	"aborting, so that the batch is not retried": func(tb testing.TB) (*driver, *wire.ProduceRequest) {
		tb.Helper()
		d, batch := begun(tb)
		d.end(0, false)
		return d, batch
	},
}

func TestAProducerRefreshesItsMetadataAfterTheSameErrorsAsJavas(t *testing.T) {
	for name, start := range awaitingResponse {
		for code := wire.OK; code.String() != "?"; code++ {
			d, batch := start(t)
			d.produced(batch, code, -1)
			if got, want := d.askedForMetadata(), slices.Contains(invalidMetadata, code.String()); got != want {
				t.Errorf("%s, after %v: refreshed is %v, want %v", name, code, got, want)
			}
		}
	}
}

func TestAProducerRefreshesItsMetadataAfterItsOwnTimeout(t *testing.T) {
	for name, start := range awaitingResponse {
		d, _ := start(t)
		d.fire(requestTimer)
		if !d.askedForMetadata() {
			t.Errorf("%s: no metadata request", name)
		}
	}
}

// Any refusal closes the connection, even one that would not invalidate the metadata of a producer that awaits responses.
func TestAProducerWithoutAcksFindsTheNewLeaderAfterARefusal(t *testing.T) {
	for _, code := range []wire.Code{wire.NotLeaderOrFollower, wire.KafkaStorageError, wire.ReadOnlyTopic} {
		d, batch := plainInFlight(t, 0)
		d.produced(batch, code, -1)
		d.leader(1, 1, 4)
		d.command(&wire.ProduceCommand{Partition: tp, Count: 1, Batch: 1, Acks: 0, ProducerID: -1})
		request[*wire.ProduceRequest](d, 1)
	}
}
