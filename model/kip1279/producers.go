package kip1279

import (
	"math"
	"slices"
	"sort"
)

// ProducerState is what Kafka's ProducerStateManager knows at one offset of a log. The zero value is that of an empty log.
type ProducerState struct {
	Producers []Producer        // ascending by id
	Open      []OpenTransaction // ascending by producer id, then by start
	ResetEnd  int64             // the offset after the last MIRROR_PID_RESET, or 0
}

// Producer is Kafka's ProducerStateEntry.
type Producer struct {
	ID               int64
	CoordinatorEpoch int32 // of its last marker, or 0
	Epoch            int16
	Count            uint8            // how many of Recent are in use
	Recent           [5]BatchMetadata // its last data batches in Epoch, oldest first
}

// BatchMetadata identifies a batch, so that a retry is recognized.
type BatchMetadata struct {
	FirstSequence, LastSequence int32
	Base, Last                  int64
}

// ResetScope is what MIRROR_PID_RESET clears.
type ResetScope string

// The scopes.
const (
	// ExpireProducers removes every producer entry. An open transaction still holds back the last stable offset.
	ExpireProducers ResetScope = "producers"
	// ExpireProducersAndAbort also aborts the open transactions. A follower can have one that compaction has removed on its leader.
	ExpireProducersAndAbort ResetScope = "producers-and-abort"
)

// Clone returns an independent copy.
func (s *ProducerState) Clone() ProducerState {
	return ProducerState{slices.Clone(s.Producers), slices.Clone(s.Open), s.ResetEnd}
}

// Find returns the producer's entry, or nil.
func (s *ProducerState) Find(producerID int64) *Producer {
	if i, ok := s.index(producerID); ok {
		return &s.Producers[i]
	}
	return nil
}

func (s *ProducerState) index(producerID int64) (int, bool) {
	i := sort.Search(len(s.Producers), func(i int) bool { return s.Producers[i].ID >= producerID })
	return i, i < len(s.Producers) && s.Producers[i].ID == producerID
}

// Check validates a client's data batch before a leader appends it (ProducerAppendInfo). Mirrored and replicated batches are not
// checked. For a retry of a recent batch, duplicateOf is that batch's base offset and nothing is appended. Otherwise it is None.
func (s *ProducerState) Check(b Batch) (code Code, duplicateOf int64) {
	p := s.Find(b.ProducerID)
	if p == nil { // an unknown producer may start at any sequence
		return OK, None
	}
	next := int32(0)
	if b.ProducerEpoch == p.Epoch {
		for _, recent := range p.Recent[:p.Count] {
			if recent.FirstSequence == b.BaseSequence && recent.LastSequence == lastSequence(b) {
				return OK, recent.Base
			}
			next = addSequence(recent.LastSequence, 1)
		}
	}
	switch {
	case b.ProducerEpoch < p.Epoch:
		return InvalidProducerEpoch, None
	case b.BaseSequence != next:
		return OutOfOrderSequenceNumber, None
	case !b.Transactional && s.Current(b.ProducerID) != nil:
		return InvalidTxnState, None
	}
	return OK, None
}

// Apply updates the state with a batch that any replica appends, and returns the transactions that the batch ends.
func (s *ProducerState) Apply(b Batch, scope ResetScope) []EndedTransaction {
	switch {
	case b.Type == PIDReset:
		return s.reset(b.Base, scope)
	case b.ProducerID < 0:
		return nil
	}
	p := s.entry(b.ProducerID, b.ProducerEpoch)
	if b.Type != Data {
		p.CoordinatorEpoch = b.CoordinatorEpoch
		return s.end(b)
	}
	if int(p.Count) == len(p.Recent) {
		copy(p.Recent[:], p.Recent[1:])
		p.Count--
	}
	p.Recent[p.Count] = BatchMetadata{b.BaseSequence, lastSequence(b), b.Base, b.Last}
	p.Count++
	if b.Transactional {
		s.begin(b, p.CoordinatorEpoch)
	}
	return nil
}

// entry returns the producer's entry, creating it if necessary. Any other epoch, even a lower one, forgets the recent batches.
func (s *ProducerState) entry(producerID int64, epoch int16) *Producer {
	i, ok := s.index(producerID)
	if !ok {
		s.Producers = slices.Insert(s.Producers, i, Producer{ID: producerID, Epoch: epoch})
	}
	p := &s.Producers[i]
	if p.Epoch != epoch {
		p.Epoch, p.Count = epoch, 0
	}
	return p
}

func (s *ProducerState) reset(offset int64, scope ResetScope) (ended []EndedTransaction) {
	s.Producers = s.Producers[:0]
	s.ResetEnd = offset + 1
	if scope == ExpireProducersAndAbort {
		for _, t := range s.Open {
			ended = append(ended, EndedTransaction{t.ProducerID, t.Start, offset, true})
		}
		s.Open = s.Open[:0]
	}
	for i := range s.Open {
		s.Open[i].CoordinatorEpoch = 0 // it came from the entry
	}
	return ended
}

func lastSequence(b Batch) int32 { return addSequence(b.BaseSequence, b.Last-b.Base) }

// addSequence wraps from Integer.MAX_VALUE to 0.
func addSequence(sequence int32, n int64) int32 {
	return int32((int64(sequence) + n) % (math.MaxInt32 + 1))
}
