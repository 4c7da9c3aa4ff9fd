package plog

import (
	"cmp"
	"slices"

	"mirrorsim/model/disk"
	"mirrorsim/model/kip1279"
	"mirrorsim/model/record"
)

// Kafka takes an epoch that is not in the cache to end where the next higher one starts. That is right only if a truncation is followed by
// higher epochs. A mirror can fill the offsets again with lower ones, and a consumer with a position in the truncated epoch would then skip
// them. So a log remembers each epoch that a mirror has discarded, until that epoch is in the cache again.

// DiscardedEpochs returns the epochs that a mirror has truncated away whole, ascending. The slice is never changed in place.
func (l *Log) DiscardedEpochs() []record.DiscardedEpoch { return l.files.Discarded }

// NoteDiscarded records that a mirror has truncated or restarted the log, which was before until then. Epochs that were discarded earlier
// now end no higher than this truncation.
func (l *Log) NoteDiscarded(before kip1279.Log) {
	kept := l.End()
	if l.Start() > before.Start { // a restart keeps nothing
		kept = before.Start
	}
	for _, e := range l.files.Discarded {
		l.discard(record.DiscardedEpoch{Epoch: e.Epoch, Offset: kept, AndLower: kept < before.Start})
	}
	for _, e := range before.Epochs {
		l.discard(record.DiscardedEpoch{Epoch: e.Epoch, Offset: kept, AndLower: kept < before.Start})
	}
}

// CopyDiscarded adds the discarded epochs of the log that this one copies. It may have missed the truncation, or never have had them.
func (l *Log) CopyDiscarded(epochs []record.DiscardedEpoch) {
	for _, e := range epochs {
		l.discard(e)
	}
}

// EndOffsetForReader is EndOffsetFor for a consumer that validates its position. A discarded epoch ends where it was discarded, and the
// answer names the epoch of the record before that, if there is one.
func (l *Log) EndOffsetForReader(epoch int32) (e int32, end int64, ok bool) {
	e, end, ok = l.EndOffsetFor(epoch)
	offset, discarded := l.discardedAt(epoch)
	if !discarded {
		return e, end, ok
	}
	if !ok {
		end = l.End()
	}
	if end = min(end, offset); end <= l.Start() {
		return epoch, l.Start(), true
	}
	return l.EpochAt(end - 1), end, true
}

func (l *Log) discardedAt(epoch int32) (offset int64, ok bool) {
	i, found := l.findDiscarded(epoch)
	if found {
		return l.files.Discarded[i].Offset, true
	}
	for _, higher := range l.files.Discarded[i:] {
		if higher.AndLower {
			return higher.Offset, epoch >= 0 && !l.hasEpoch(epoch)
		}
	}
	return 0, false
}

// discard records e, unless the cache has its epoch. Of two claims about an epoch, the one that sends more consumers further back counts.
func (l *Log) discard(e record.DiscardedEpoch) {
	i, found := l.findDiscarded(e.Epoch)
	if !found {
		if !l.hasEpoch(e.Epoch) {
			l.files.Discarded = slices.Insert(slices.Clone(l.files.Discarded), i, e)
		}
		return
	}
	known := l.files.Discarded[i]
	e.Offset, e.AndLower = min(e.Offset, known.Offset), e.AndLower || known.AndLower
	if e != known {
		l.files.Discarded = slices.Clone(l.files.Discarded)
		l.files.Discarded[i] = e
	}
}

// forgetDiscarded removes an epoch that enters the cache.
func (l *Log) forgetDiscarded(epoch int32) {
	if i, found := l.findDiscarded(epoch); found {
		l.files.Discarded = slices.Delete(slices.Clone(l.files.Discarded), i, i+1)
	}
}

func (l *Log) findDiscarded(epoch int32) (int, bool) {
	return slices.BinarySearchFunc(l.files.Discarded, epoch, func(e record.DiscardedEpoch, x int32) int { return cmp.Compare(e.Epoch, x) })
}

func (l *Log) hasEpoch(epoch int32) bool {
	return slices.ContainsFunc(l.files.Epochs, func(e disk.Epoch) bool { return e.Epoch == epoch })
}
