package readback

import (
	"slices"

	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// contents is a log as a consumer sees it at one isolation level.
type contents struct {
	earliest, latest int64
	batches          []*record.Batch
}

// readLog reports a broker's log at both isolation levels. read_committed comes first, so that the second read has every
// marker that the first depended on.
func (r *Reader) readLog(p id.Partition, broker id.Node) bool {
	var logs [2]contents
	if !r.fetchAll(&logs[0], p, broker, true) || !r.fetchAll(&logs[1], p, broker, false) {
		return false
	}
	for i, log := range logs {
		for _, b := range log.batches {
			r.report(typed.BatchPolled{Batch: b}.Pack())
		}
		r.report(typed.LogRead{Partition: p, Broker: broker, ReadCommitted: i == 0, Earliest: log.earliest, Latest: log.latest}.Pack())
	}
	return true
}

// fetchAll reads from the earliest offset to the latest. It fails on an error response or a corrupt batch.
func (r *Reader) fetchAll(log *contents, p id.Partition, broker id.Node, committed bool) bool {
	for i, offset := range []*int64{&log.earliest, &log.latest} {
		res, ok := call[*wire.ListOffsetsResponse](r, broker,
			&wire.ListOffsetsRequest{Partition: p, Earliest: i == 0, ReadCommitted: committed, Correlation: r.correlation})
		if !ok || res.Code != wire.OK {
			return false
		}
		*offset = res.Offset
	}
	for next, limit := log.earliest, 1; next < log.latest; limit++ {
		res, ok := call[*wire.FetchResponse](r, broker, &wire.FetchRequest{Partition: p, Replica: id.None, CurrentLeaderEpoch: -1,
			LastFetchedEpoch: -1, FetchOffset: next, ReadCommitted: committed, Correlation: r.correlation})
		if !ok || res.Code != wire.OK {
			return false
		}
		// Taking only a few batches makes later fetches start inside transactions, which tests the aborted transaction index.
		batches := res.Batches
		if committed {
			batches = batches[:min(limit, len(batches))]
		}
		if len(batches) == 0 || batches[len(batches)-1].Last < next {
			break
		}
		if slices.ContainsFunc(batches, func(b *record.Batch) bool { return !b.Intact() }) {
			return false
		}
		next = batches[len(batches)-1].Last + 1
		if committed {
			batches = WithoutAborted(batches, res.Aborted)
		}
		log.batches = append(log.batches, batches...)
	}
	return true
}

// WithoutAborted returns the batches that a read_committed consumer hands to its application.
func WithoutAborted(batches []*record.Batch, aborted []wire.AbortedTransaction) (visible []*record.Batch) {
	aborted = slices.Clone(aborted)
	for _, b := range batches {
		covers := func(t wire.AbortedTransaction) bool {
			return b.HasProducer() && t.ProducerID == b.ProducerID && t.First <= b.Last
		}
		if b.Control == record.Abort {
			aborted = slices.DeleteFunc(aborted, covers)
		}
		if b.IsData() && (!b.Transactional || !slices.ContainsFunc(aborted, covers)) {
			visible = append(visible, b)
		}
	}
	return visible
}
