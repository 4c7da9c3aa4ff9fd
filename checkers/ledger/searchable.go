package ledger

import (
	"mirrorsim/checkers/internal/facts/book"
	"mirrorsim/checkers/internal/facts/delivery"
	"mirrorsim/model/record"
)

// presence says whether a log has a record.
type presence uint8

const (
	absent  presence = iota // the offset is outside the log, or has another record
	cleaned                 // the offset lies in a compaction gap
	held                    // the log has the record, whatever has become of its transaction
)

// searchable answers many questions about the records of one log, which may be nil and must not change meanwhile.
type searchable struct {
	*Shadow
	keys map[uint64]keyState // built on demand
}

// keyState is what a log says of a key, without open and aborted transactions.
type keyState struct {
	newest int64 // the offset of its newest record, even if compaction has removed that
	value  int64 // the offset of the value that a consumer ends up with, or -1
}

// find says whether the log has w. The entry is the one that lists it, or nil.
func (s *searchable) find(w *book.Write) (presence, *Entry) {
	if s.Shadow == nil || s.deleted || w.Offset < s.Start || w.Offset >= s.End {
		return absent, nil
	}
	i := s.Position(w.Offset)
	if i == len(s.Log) || s.Log[i].Batch.Base > w.Offset {
		return unlisted(w), nil
	}
	entry := &s.Log[i]
	for k := range book.KeysOf(entry.Batch) {
		switch {
		case k != w.ID():
		case entry.Now == entry.Batch || entry.HoldsAt(w.Offset):
			return held, entry
		default:
			return cleaned, entry
		}
	}
	if SameRecords(entry.Batch, w.Batch) { // it was copied without the record
		return unlisted(w), entry
	}
	return absent, nil
}

// unlisted is the presence of w in a gap of which the ledger does not know the contents.
func unlisted(w *book.Write) presence {
	if w.Compacted {
		return cleaned
	}
	return absent
}

// supersedes reports whether the log has, or has had, a newer committed record of the key of w.
func (s *searchable) supersedes(w *book.Write) bool {
	state, known := s.key(w.Key)
	return known && state.newest > w.Offset
}

// servesOlderValue reports whether a consumer ends up with a value of the key of w that was written before w.
func (s *searchable) servesOlderValue(w *book.Write) bool {
	state, known := s.key(w.Key)
	return known && 0 <= state.value && state.value < w.Offset
}

func (s *searchable) key(key uint64) (keyState, bool) {
	if s.keys == nil && s.Shadow != nil {
		s.keys = map[uint64]keyState{}
		for i := range s.Log {
			s.addKeys(&s.Log[i])
		}
	}
	state, known := s.keys[key]
	return state, known
}

func (s *searchable) addKeys(entry *Entry) {
	if entry.Now != nil && s.Hidden(entry.Now) || entry.Now == nil && s.aborts(entry) {
		return
	}
	for k := range book.KeysOf(entry.Batch) {
		state, known := s.keys[k.Key]
		if !known {
			state.value = -1
		}
		state.newest = k.Offset
		if k.Offset >= s.Start && entry.HoldsAt(k.Offset) {
			if state.value = k.Offset; k.Tombstone() {
				state.value = -1
			}
		}
		s.keys[k.Key] = state
	}
}

// aborts reports whether the log aborts the transaction of an entry. It also knows that of a batch which compaction has removed.
func (s *searchable) aborts(entry *Entry) bool {
	return AbortedIn(s.Log[s.Position(entry.Batch.Base):], entry.Batch)
}

// drops reports whether a reset marker follows the transactional batch of an entry before any marker of its producer does.
func (s *searchable) drops(entry *Entry) bool {
	for _, x := range s.Log[s.Position(entry.Batch.Last+1):] {
		if m := x.Batch; m.Control == record.MirrorPidReset || !m.IsData() && m.ProducerID == entry.Batch.ProducerID {
			return m.Control == record.MirrorPidReset
		}
	}
	return false
}

// outcomeOf returns what the log shows of the transaction of w.
func (s *searchable) outcomeOf(w *book.Write) book.Outcome {
	if !w.Batch.Transactional {
		return book.Committed
	}
	switch found, entry := s.find(w); {
	case entry == nil:
		return book.InDoubt
	case s.aborts(entry):
		return book.Aborted
	case found == cleaned || s.standingOf(entry.Now) == delivery.Committed: // the cleaner stays below the last stable offset
		return book.Committed
	}
	return book.InDoubt
}
