package audit

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	"mirrorsim/model/record"
	"mirrorsim/scenarios/internal/kafka/logdir"
)

// sharedTransactions holds, by producer id, the transactions that have records in both logs and have not ended in both.
type sharedTransactions map[int64]sharedTransaction

type sharedTransaction struct {
	first          int64
	source, mirror outcome
}

// outcome is the control batch that ended a transaction. The zero value means that it is open.
type outcome struct {
	marker record.Control
	offset int64
}

func (o outcome) ended() bool { return o.marker != record.Data }

func (o outcome) String() string {
	switch o.marker {
	case record.Commit:
		return fmt.Sprint("committed at ", o.offset)
	case record.Abort:
		return fmt.Sprint("aborted at ", o.offset)
	}
	return "open"
}

func (s *scan) trackTransaction(b *logdir.Batch) {
	if b.Control != record.Data {
		s.matchMarker(b)
	}
	switch _, open := s.open[b.ProducerID]; {
	case open && b.Control != record.Data:
		s.endTransaction(b.ProducerID, outcome{b.Control, b.Base})
	case !open && b.Control == record.Data && b.Count > 0:
		s.open[b.ProducerID] = b.Base
	}
}

func (s *scan) endTransaction(producer int64, o outcome) {
	if o.marker != record.Commit {
		s.uncommitted[producer] = append(s.uncommitted[producer], span{s.open[producer], o.offset})
	}
	delete(s.open, producer)
	c := s.pair
	if c == nil {
		return
	}
	t, ok := c.shared[producer]
	own := &t.source
	if s == c.mirror {
		own = &t.mirror
	}
	if !ok || own.ended() {
		return
	}
	*own = o
	switch {
	case o.marker == record.OtherControl: // an emptied marker does not say how the transaction ended
		delete(c.shared, producer)
	case t.source.ended() && t.mirror.ended():
		c.compareOutcomes(producer, t)
		delete(c.shared, producer)
	default:
		c.shared[producer] = t
	}
}

// openProducers returns the producers with an open transaction, oldest transaction first.
func (s *scan) openProducers() []int64 {
	return slices.SortedFunc(maps.Keys(s.open), func(a, b int64) int { return cmp.Compare(s.open[a], s.open[b]) })
}

// reportOpenAt reports the transactions that are open at a reset. The promoted cluster has no coordinator for them.
func (s *scan) reportOpenAt(reset int64) {
	for _, producer := range s.openProducers() {
		s.addOnce(Problem{Kind: OpenAcrossReset, Offset: s.open[producer], ProducerID: new(producer)},
			"the transaction of producer %d from offset %d is still open at the %s's reset marker at offset %d, "+
				"which blocks read_committed consumers", producer, s.open[producer], s.name, reset)
		s.endTransaction(producer, outcome{record.MirrorPidReset, reset})
	}
}

// abandonTransactions treats the open transactions as uncommitted.
func (s *scan) abandonTransactions() {
	for producer, first := range s.open {
		s.uncommitted[producer] = append(s.uncommitted[producer], span{first, s.End})
	}
	clear(s.open)
}

// forgetTransactions also excludes the open transactions from the comparison of outcomes.
func (s *scan) forgetTransactions() {
	if s.pair != nil {
		for producer := range s.open {
			delete(s.pair.shared, producer)
		}
	}
	s.abandonTransactions()
}

// shareTransaction notes that both logs hold the transactional data batch b.
func (c *comparison) shareTransaction(b *logdir.Batch) {
	t, ok := c.shared[b.ProducerID]
	if ok && !t.source.ended() && !t.mirror.ended() {
		return
	}
	if ok { // one log lacks the marker of the producer's previous transaction
		c.compareOutcomes(b.ProducerID, t)
	}
	c.shared[b.ProducerID] = sharedTransaction{first: b.Base}
}

// compareUnfinished reports the transactions that ended in one log only, unless lag explains it.
func (c *comparison) compareUnfinished() {
	for _, producer := range slices.Sorted(maps.Keys(c.shared)) {
		if t := c.shared[producer]; c.diverged() || max(t.source.offset, t.mirror.offset) < c.common.to {
			c.compareOutcomes(producer, t)
		}
	}
}

func (c *comparison) compareOutcomes(producer int64, t sharedTransaction) {
	if t.source.marker != t.mirror.marker && t.source.String() != t.mirror.String() {
		c.result.add(Problem{Kind: TransactionOutcome, Offset: t.first, ProducerID: new(producer)},
			"the transaction of producer %d from offset %d is %v on the %s and %v on the %s",
			producer, t.first, t.source, c.source.name, t.mirror, c.mirror.name)
	}
}
