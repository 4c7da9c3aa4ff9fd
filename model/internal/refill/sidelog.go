package refill

import (
	"encoding/binary"
	"math"
	"slices"

	"mirrorsim/model/event"
	"mirrorsim/model/id"
	"mirrorsim/model/node"
	"mirrorsim/model/plog"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// SideLog holds what a fetcher has read again of the offsets that it already has. The zero value is empty. A copy is independent.
type SideLog struct {
	from, to int64 // the range to read, which is empty unless a truncation was deferred
	next     int64 // the range has been read up to here
	batches  []*record.Batch
	read     version // of the log that batches come from

	followed version // of the last response that the fetcher acted on
	compared comparison
}

// version identifies a leader's log up to appends and compaction. The zero value is no log's.
type version struct {
	known       bool
	leaderEpoch int32
	truncations uint32
	suspectEnd  int64
}

func versionOf(res *wire.FetchResponse) version {
	return version{true, res.LeaderEpoch, res.Cut, res.SuspectEnd}
}

// Filling reports whether the next fetch is for the side log.
func (s *SideLog) Filling() bool { return s.next < s.to }

// FetchOffset returns the offset of the next fetch.
func (s *SideLog) FetchOffset(log *plog.Log) int64 {
	if s.Filling() {
		return s.next
	}
	return log.End()
}

// Redirect turns a fetch from the log end into one for the side log, while that is being filled. Such a fetch needs no divergence
// check, because plog.Log.Refill takes only the batches that belong to the local log's history. Any other fetch carries the surplus.
func (s *SideLog) Redirect(req *wire.FetchRequest) {
	if s.Filling() {
		req.FetchOffset, req.LastFetchedEpoch, req.Tail = s.next, -1, wire.LogTail{}
		req.Refill, req.ReadCommitted, req.MaxWait = true, false, 0
	} else if len(s.compared.surplus) > 0 {
		req.Surplus = &wire.Surplus{Batches: s.compared.surplus}
	}
}

// Defers reports whether gaps have to be refilled before the fetcher acts on res, and if so starts filling. res answers a fetch from
// the log end, and keep is the offset to which it makes the log truncate, or the log end offset.
func (s *SideLog) Defers(log *plog.Log, keep int64, res *wire.FetchResponse) bool {
	if s.read != versionOf(res) {
		s.empty()
	}
	if res.Diverging || s.compared.with != versionOf(res) {
		s.compared = comparison{}
	}
	if s.DefersTruncation(log, keep, res.LogStart) ||
		s.distrustsGaps(log, res) && s.start(log, log.FirstGap(res.LogStart), keep) ||
		s.followed != versionOf(res) && s.start(log, log.FirstGap(res.LogStart), min(keep, log.SuspectEnd())) {
		return true
	}
	s.followed = versionOf(res)
	log.ShareGaps(res.LogStart, res.CleanedEnd, res.SuspectEnd)
	return false
}

// distrustsGaps reports whether a gap of log may rely on a record that log has not copied yet, and that the leader has truncated since.
// No fetch would diverge then.
func (s *SideLog) distrustsGaps(log *plog.Log, res *wire.FetchResponse) bool {
	return log.CleanedEnd() >= log.End() && s.followed != versionOf(res)
}

// DefersTruncation is like Defers, for a truncation that no response has just asked for. Gaps below sourceStart cannot be refilled.
func (s *SideLog) DefersTruncation(log *plog.Log, offset, sourceStart int64) bool {
	cutsCause := offset < log.End() && endBelow(log, offset) < log.CleanedEnd()
	return cutsCause && s.start(log, log.FirstGap(sourceStart), offset)
}

// endBelow returns where the batches below offset end. A mirror that truncates into a gap goes back to there.
func endBelow(log *plog.Log, offset int64) int64 {
	if kept := log.Read(log.Start(), offset, math.MaxInt32); len(kept) > 0 {
		return kept[len(kept)-1].Last + 1
	}
	return log.Start()
}

// start begins to read a range, and reports whether it has to: the range may be empty, or have been read already. It reads the range
// again if a batch of log has become corrupt since, and blocks the merge.
func (s *SideLog) start(log *plog.Log, from, to int64) bool {
	if from >= to || s.hasRead(from, to) && !slices.ContainsFunc(s.batches, log.BlocksRefill) {
		return false
	}
	s.empty()
	s.from, s.next, s.to = from, from, to
	return true
}

func (s *SideLog) hasRead(from, to int64) bool { return !s.Filling() && s.from <= from && to <= s.to }

// empty discards what has been read.
func (s *SideLog) empty() { s.from, s.to, s.next, s.batches, s.read = 0, 0, 0, nil, version{} }

// Drop discards what has been read, and forgets which log was followed. The next one may be another cluster's with an equal version.
func (s *SideLog) Drop() { *s = SideLog{} }

// NeedsCorrupt reports whether res has a corrupt batch that may hold a record which log lacks, or a batch that cannot be merged
// with log's corrupt copy. No other corrupt batch blocks a refill.
func (s *SideLog) NeedsCorrupt(log *plog.Log, res *wire.FetchResponse) bool {
	return slices.ContainsFunc(res.Batches, func(b *record.Batch) bool {
		return b.Last < s.to && log.EpochAt(b.Last) == b.LeaderEpoch && (intactCopy(log, b) == nil || log.BlocksRefill(b))
	})
}

// intactCopy returns b if it is intact, or else log's own copy if that has every record of b, or else nil. The side log has to keep
// such a copy, because the cleaner may remove it from log before the merge.
func intactCopy(log *plog.Log, b *record.Batch) *record.Batch {
	if b.Intact() {
		return b
	}
	for _, own := range log.Read(max(b.Base, log.Start()), math.MaxInt64, 1) {
		if own.Base == b.Base && own.Last == b.Last && own.Intact() && (!own.Compacted() || own.CRC == b.CRC) {
			return own
		}
	}
	return nil
}

// Add takes the response to a redirected fetch, whose code is OK or OFFSET_OUT_OF_RANGE and for which NeedsCorrupt is false. visibleEnd
// is the offset up to which the leader lets this fetcher read. Add reports false if the fetcher has to wait for that offset to rise.
func (s *SideLog) Add(log *plog.Log, res *wire.FetchResponse, visibleEnd int64) bool {
	if s.read.known && s.read != versionOf(res) { // the leader may have refilled its own log in the range that was read
		s.batches, s.next, s.read = nil, s.from, version{}
		return true
	}
	s.read = versionOf(res)
	switch {
	case s.next < res.LogStart:
		s.next = res.LogStart
	case len(res.Batches) > 0:
		s.next = res.Batches[len(res.Batches)-1].Last + 1
		s.batches = slices.Clip(s.batches) // copies share the array
		for _, b := range res.Batches {
			if c := intactCopy(log, b); c != nil && c.Last < s.to {
				s.batches = append(s.batches, c)
			}
		}
	case visibleEnd < min(s.to, res.LogEnd):
		return false
	default: // the leader has nothing more in the range
		s.next = s.to
	}
	return true
}

// MergeInto restores what log lacks of a completely read range, and empties the side log. It reports whether log has changed.
func (s *SideLog) MergeInto(log *plog.Log, out *node.Effects) bool {
	changed := !s.Filling() && len(s.batches) > 0 && log.Refill(s.batches, out)
	s.empty()
	return changed
}

// AppendState appends the side log in a canonical form.
func (s *SideLog) AppendState(dst []byte) []byte {
	var digest uint64
	for _, b := range slices.Concat(s.batches, s.compared.surplus) {
		digest = event.MixBatch(digest, b)
	}
	for _, v := range [...]int64{s.from, s.to, s.next, int64(digest), int64(len(s.batches)), s.compared.openBelow} {
		dst = binary.AppendVarint(dst, v)
	}
	for _, v := range [...]version{s.read, s.followed, s.compared.with} {
		dst = binary.AppendVarint(append(dst, id.Bit(v.known)), int64(v.leaderEpoch))
		dst = binary.AppendVarint(binary.AppendUvarint(dst, uint64(v.truncations)), v.suspectEnd)
	}
	return dst
}
