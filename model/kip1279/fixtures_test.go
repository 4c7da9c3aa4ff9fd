package kip1279

import (
	"slices"

	"pgregory.net/rapid"
)

var revisions = map[string]Revision{"add-remove": AddRemove(), "start-stop": StartStop(), "aligned": Aligned(), "hardened": Hardened()}

var (
	allStates  = []State{Unknown, Preparing, EpochFencing, ULERecovery, Mirroring, Pausing, Paused, Stopping, Stopped, Failed}
	allDesired = []Desired{NotMirrored, WantMirroring, WantPaused, WantStopped}
)

// records is a log in full: the leader epoch of the record at each offset, from 0. The rules see only its bounds and its epoch cache,
// so the tests can judge their results against the records.
type records []int32

func (r records) log() Log { return r.logFrom(0) }

// logFrom returns the log once the records below start have been deleted.
func (r records) logFrom(start int64) Log {
	log := Log{Start: start, End: int64(len(r))}
	for offset := start; offset < log.End; offset++ {
		if offset == start || r[offset] != r[offset-1] {
			log.Epochs = append(log.Epochs, EpochEntry{r[offset], offset})
		}
	}
	return log
}

// stop returns the state of a leader that has these records, one per batch.
func (r records) stop(leaderEpoch int32) Stop {
	s := Stop{Log: r.log(), LeaderEpoch: leaderEpoch}
	for offset, epoch := range r {
		s.Batches = append(s.Batches, Batch{Type: Data, Base: int64(offset), Last: int64(offset), LeaderEpoch: epoch})
	}
	return s
}

// drawRecords returns a short log whose epochs come from a list.
func drawRecords(t *rapid.T, label string, epochs ...int32) records {
	r := rapid.SliceOfN(rapid.SampledFrom(epochs), 0, 8).Draw(t, label)
	slices.Sort(r)
	return r
}

// elected returns the log after an election or a bump, which adds a cache entry without records.
func elected(log Log, epoch int32) Log {
	log.Epochs = append(slices.Clone(log.Epochs), EpochEntry{epoch, log.End})
	return log
}

func emptyLogAt(offset int64) Log { return Log{Start: offset, End: offset} }

// fetchUntilAppend returns the records that the mirror still has when it first appends. Every earlier fetch must shorten its log.
func fetchUntilAppend(t *rapid.T, rules FetchRules, source Log, mirror records) records {
	for {
		log := mirror.log()
		action := rules.OnFetch(log, rules.Answer(source, FetchRequest{log.End, log.LatestEpoch()}), false)
		if action.Kind == Append {
			return mirror
		}
		if action.Kind != Truncate || action.Offset >= log.End {
			t.Fatalf("%v makes no progress on %v", action, mirror)
		}
		mirror = mirror[:action.Offset]
	}
}

// producerLog numbers batches as a log does, and keeps their producer state.
type producerLog struct {
	ProducerState
	scope ResetScope
	next  int64 // the log end offset
}

// append returns the batch's base offset, and the transactions that the batch ends.
func (l *producerLog) append(b Batch) (base int64, ended []EndedTransaction) {
	b = l.atEnd(b)
	l.next = b.Last + 1
	return b.Base, l.Apply(b, l.scope)
}

func (l *producerLog) check(b Batch) (code Code, duplicateOf int64) { return l.Check(l.atEnd(b)) }

func (l *producerLog) atEnd(b Batch) Batch {
	b.Base, b.Last = l.next, l.next+b.Last-b.Base
	return b
}

func logOf(scope ResetScope, batches ...Batch) *producerLog {
	l := &producerLog{scope: scope}
	for _, b := range batches {
		l.append(b)
	}
	return l
}

func idempotent(producerID int64, epoch int16, sequence int32, count int64) Batch {
	return Batch{Type: Data, Last: count - 1, ProducerID: producerID, ProducerEpoch: epoch, BaseSequence: sequence}
}

func transactional(producerID int64, epoch int16, sequence int32) Batch {
	return Batch{Type: Data, ProducerID: producerID, ProducerEpoch: epoch, BaseSequence: sequence, Transactional: true}
}

func txnMarker(kind BatchType, producerID int64, epoch int16, coordinatorEpoch int32) Batch {
	return Batch{Type: kind, ProducerID: producerID, ProducerEpoch: epoch, BaseSequence: None, Transactional: true,
		CoordinatorEpoch: coordinatorEpoch}
}

var resetMarker = Batch{Type: PIDReset, ProducerID: None, ProducerEpoch: None, BaseSequence: None}

// drawTransactions returns a log in which a few producers interleave their transactions. Some of them are still open.
func drawTransactions(t *rapid.T, scope ResetScope) *producerLog {
	l := logOf(scope)
	for range rapid.IntRange(0, 12).Draw(t, "batches") {
		producerID := rapid.Int64Range(0, 3).Draw(t, "producer id")
		epoch := int16(producerID) + 1
		if kind := rapid.SampledFrom([]BatchType{Data, Data, Commit, Abort}).Draw(t, "type"); kind == Data {
			l.append(transactional(producerID, epoch, int32(l.next)))
		} else {
			l.append(txnMarker(kind, producerID, epoch, 9))
		}
	}
	return l
}
