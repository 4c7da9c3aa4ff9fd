package replica_test

import (
	"testing"

	"mirrorsim/model/event"
	"mirrorsim/model/node"
	"mirrorsim/model/record"
	"mirrorsim/model/replica"
	"mirrorsim/model/wire"
)

// The expected values in this file are Apache Kafka 4.4.0's.

func TestFollowerOutOfRangeKeepsItsLog(t *testing.T) {
	for _, desired := range []record.Desired{record.WantNone, record.WantMirroring} {
		l := newHost(t, a, spec{desired: desired}).hold(t, "0-9@0")
		l.register(a, 0, a)
		f := newHost(t, b, spec{desired: desired}).hold(t, "0-3@0 4@9")
		f.register(a, 0, a)
		for range 3 {
			req := f.request()
			equal(t, "fetch offset", req.FetchOffset, 5)
			l.Fetch(b, req, &l.env)
			res := l.response()
			equal(t, "code", res.Code, wire.OffsetOutOfRange)
			f.Fetched(a, res, &f.env)
		}
		equal(t, "log", f.strip(), "0-3@0 4@9")
		equal(t, "ISR changes", l.alters(), nil)
	}
}

func TestMinISRIsCappedAtTheReplicaCount(t *testing.T) {
	l := newHost(t, a, spec{minISR: 2})
	l.reg.Replicas = l.reg.Replicas[:1]
	l.register(a, 0, a)
	equal(t, "produce", codes(l.produce(wire.AcksAll, 1)), []wire.Code{wire.OK})
	equal(t, "markers and coordinator records", l.Refusal(&l.env), wire.OK)
}

func TestProduceWaitsThroughAnISRShrink(t *testing.T) {
	waiting := func() *host {
		l := newHost(t, a, spec{minISR: 2})
		l.register(a, 1, a, b)
		l.produce(wire.AcksAll, 2)
		l.register(a, 1, a)
		equal(t, "responses after the shrink", codes(l.produced()), nil)
		return l
	}
	l := waiting()
	l.fetch(b, 2, 1)
	l.register(a, 1, a, b)
	equal(t, "the follower is back", codes(l.produced()), []wire.Code{wire.OK})

	l = waiting().commit(2)
	l.register(a, 1, a)
	equal(t, "the high watermark has passed", codes(l.produced()), []wire.Code{wire.NotEnoughReplicasAfterAppend})
}

func TestProduceWaitsThroughATruncation(t *testing.T) {
	l := newHost(t, a, spec{})
	l.register(a, 1, a, b)
	l.produce(wire.AcksAll, 2)
	l.TruncateOwn(0, event.AlignedToLME, &l.env)
	equal(t, "responses after the truncation", codes(l.produced()), nil)
	equal(t, "timeout", l.timers[node.Timer{Kind: replica.TimerTruncated, Partition: testPartition}], l.settings.RequestTimeout)
	l.ExpireTruncated()
	equal(t, "responses after the timeout", codes(l.produced()), []wire.Code{wire.RequestTimedOut})
}

func (h *host) listOffsets(req wire.ListOffsetsRequest) *wire.ListOffsetsResponse {
	h.ListOffsets(client, &req, &h.env)
	h.settle()
	return h.answers[len(h.answers)-1].(*wire.ListOffsetsResponse)
}

func TestNewLeaderWithholdsTheLatestOffset(t *testing.T) {
	l := newHost(t, a, spec{}).hold(t, "0-9@0").commit(5)
	l.register(a, 1, a, b)
	l.fetch(b, 9, 0)
	equal(t, "latest", l.listOffsets(wire.ListOffsetsRequest{}).Code, wire.OffsetNotAvailable)
	equal(t, "last stable", l.listOffsets(wire.ListOffsetsRequest{ReadCommitted: true}).Code, wire.OffsetNotAvailable)
	equal(t, "earliest", l.listOffsets(wire.ListOffsetsRequest{Earliest: true}).Code, wire.OK)
	l.fetch(b, 10, 0)
	equal(t, "latest after the follower caught up", l.listOffsets(wire.ListOffsetsRequest{}).Offset, 10)
}

func TestListOffsetsEpochs(t *testing.T) {
	l := newHost(t, a, spec{}).hold(t, "0-29@0 30-39@2")
	l.register(a, 4, a)
	equal(t, "log start after DeleteRecords above the high watermark", l.DeleteRecords(1000, &l.env), 0)
	equal(t, "log start", l.DeleteRecords(22, &l.env), 22)
	equal(t, "earliest", l.listOffsets(wire.ListOffsetsRequest{Earliest: true}).LeaderEpoch, 0)
	equal(t, "latest", l.listOffsets(wire.ListOffsetsRequest{}).LeaderEpoch, 4)
}
