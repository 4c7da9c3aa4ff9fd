package audit

import (
	"hash/maphash"
	"maps"
	"slices"
	"strconv"
)

// maxPendingKeys bounds the memory of the key check. Beyond it the keys are split by hash over several passes.
const maxPendingKeys = 800_000

// keyHash stands for a key. A collision, one pair of keys in 2^64, could hide a missing key.
type keyHash uint64

var keySeed = maphash.MakeSeed()

func hashKey(key []byte) keyHash { return keyHash(maphash.Bytes(keySeed, key)) }

// shard is the keys whose hash has the given low bits.
type shard struct{ mask, bits keyHash }

func (s shard) has(h keyHash) bool { return h&s.mask == s.bits }

// absence is the newest record of a key that one log lacks.
type absence struct {
	offset    int64
	tombstone bool
	hasValue  bool // the log has the value that this tombstone deletes
	discarded bool // the log has a newer record of the key, but a failback discards it
	refetched bool // a failback copies a newer record of the key from the other log
}

// keySide is the state of the key check for one log.
type keySide struct {
	*cursor
	other      *keySide
	truncateTo int64 // where a failback truncates this log, or noOffset
	pending    map[keyHash]absence
	missing    int
	examples   []int64 // offsets of missing records, including the lowest maxListed
	undeleted  bool    // the log keeps a value and lacks its tombstone
	lacksValue bool    // the other log has a value in a gap of this one
}

// keyCheck decides whether compaction explains the gaps in two logs. The cleaner removes a record only if it is aborted,
// has a newer record with the same key in the same log, or is an expired tombstone whose value is gone.
type keyCheck struct {
	*comparison
	sides [2]keySide
	limit int
	shard shard   // of the current pass
	later []shard // left for further passes
}

func (c *comparison) checkKeys(limit int) {
	c.gaps = span{max(c.gaps.from, c.common.from), min(c.gaps.to, c.common.to)}
	if c.gaps.from >= c.gaps.to {
		return
	}
	k := keyCheck{comparison: c, limit: limit, later: []shard{{}}}
	for i, s := range []*scan{c.source, c.mirror} {
		k.sides[i] = keySide{other: &k.sides[1-i], truncateTo: noOffset, pending: map[keyHash]absence{}}
		if f := c.failback; f != nil && f.Truncates == s.Side {
			k.sides[i].truncateTo = f.TruncateTo
		}
	}
	for len(k.later) > 0 {
		k.shard, k.later = k.later[0], k.later[1:]
		k.pass()
	}
	for _, s := range k.sides {
		k.report(&s)
		s.log.replica.compacted = s.log.replica.compacted || s.lacksValue && s.missing == 0
	}
}

func (k *keyCheck) pass() {
	s, m := &k.sides[0], &k.sides[1]
	s.cursor, m.cursor = newCursor(k.source, k.gaps.from), newCursor(k.mirror, k.gaps.from)
	defer s.reader.Close()
	defer m.reader.Close()
	for {
		offset, pending := min(s.Offset, m.Offset), len(s.pending)+len(m.pending)
		if offset == noOffset || offset >= k.gaps.to && pending == 0 {
			break
		}
		if pending > k.limit {
			k.split()
		}
		alone := s.Offset != m.Offset && offset < k.gaps.to
		for _, side := range [...]*keySide{s, m} {
			if side.Offset == offset {
				if alone || len(side.pending) > 0 || offset >= side.other.truncateTo {
					k.visit(side, alone)
				}
				side.advance()
			}
		}
	}
	k.collect(s)
	k.collect(m)
}

// split leaves half of the current shard's keys for a later pass.
func (k *keyCheck) split() {
	bit := k.shard.mask + 1
	k.shard.mask |= bit
	k.later = append(k.later, shard{k.shard.mask, k.shard.bits | bit})
	for i := range k.sides {
		maps.DeleteFunc(k.sides[i].pending, func(h keyHash, _ absence) bool { return !k.shard.has(h) })
	}
}

// visit handles the current record of s. If alone, the other log has a gap at its offset.
func (k *keyCheck) visit(s *keySide, alone bool) {
	other := s.other
	absent := alone && !other.unreadable(s.Offset)
	if firstPass := k.shard.bits == 0; absent && firstPass {
		s.log.InOtherGaps++
		if s.Key == nil && s.committed && other.log.cleanedTo == 0 { // the cleaner drops every record without a key
			other.miss(s.Offset)
		}
		other.lacksValue = other.lacksValue || s.Value != nil
	}
	if !s.committed || s.Key == nil {
		return
	}
	h := hashKey(s.Key)
	if !k.shard.has(h) {
		return
	}
	own, lacksOlder := s.pending[h]
	if lacksOlder && !own.tombstone && s.Offset >= s.truncateTo && own.offset < s.truncateTo {
		own.discarded = true
		s.pending[h] = own
	} else if lacksOlder {
		delete(s.pending, h)
	}
	switch {
	case absent:
		other.pending[h] = absence{offset: s.Offset, tombstone: s.Value == nil}
	case alone:
		delete(other.pending, h)
	case s.Offset >= other.truncateTo:
		if a, ok := other.pending[h]; ok {
			a.refetched = true
			other.pending[h] = a
		}
	}
}

// findUndeleted marks the absent tombstones whose value the log still has. The cleaner removes the value first.
func (k *keyCheck) findUndeleted(s *keySide) {
	var end int64
	for _, a := range s.pending {
		if a.tombstone {
			end = max(end, a.offset)
		}
	}
	if end == 0 {
		return
	}
	at := newCursor(s.log, s.log.LocalStart)
	defer at.reader.Close()
	for ; at.Offset < end; at.advance() {
		h := hashKey(at.Key)
		if a := s.pending[h]; a.tombstone && at.committed && at.Key != nil {
			a.hasValue = at.Value != nil
			s.pending[h] = a
		}
	}
}

// collect counts the absences that nothing in the log explained.
func (k *keyCheck) collect(s *keySide) {
	k.findUndeleted(s)
	for _, a := range s.pending {
		switch {
		case a.tombstone && !a.hasValue: // it expired
		case !a.discarded:
			s.miss(a.offset)
			s.undeleted = s.undeleted || a.tombstone
		case !a.refetched:
			k.failback.LostKeys++
		}
	}
	clear(s.pending)
}

func (s *keySide) miss(offset int64) {
	s.missing++
	if s.examples = append(s.examples, offset); len(s.examples) > 2*maxListed {
		s.trimExamples()
	}
}

func (s *keySide) trimExamples() {
	slices.Sort(s.examples)
	s.examples = s.examples[:min(len(s.examples), maxListed)]
}

func (k *keyCheck) report(s *keySide) {
	lacks, has := s.log, s.other.log
	s.trimExamples()
	switch {
	case s.missing == 0 || lacks.replica.unsupported: // the batches that were not read may have newer records
		return
	case lacks.lastGapEnd > k.common.to && !s.undeleted:
		k.result.warn("the %s lacks %s that the %s has, the first at offset %d; expired tombstones at or after offset %d may explain this",
			lacks.name, plural(s.missing, "key"), has.name, s.examples[0], k.common.to)
		return
	}
	for _, offset := range s.examples {
		at := newCursor(has, offset)
		at.reader.Close()
		p := Problem{Kind: MissingKey, Offset: offset}
		if at.Key == nil {
			lacks.add(p, "the record at offset %d, which has no key, is missing on the %s", offset, lacks.name)
			continue
		}
		quoted := strconv.Quote(string(at.Key[:min(len(at.Key), 64)]))
		p.Key = quoted[1 : len(quoted)-1]
		if at.Value == nil {
			lacks.add(p, "the tombstone of key %s at offset %d is missing on the %s, which still has the deleted value", quoted, offset, lacks.name)
		} else {
			lacks.add(p, "key %s at offset %d is missing on the %s, which has no newer record for it", quoted, offset, lacks.name)
		}
	}
	k.result.ProblemCounts[MissingKey] += s.missing - len(s.examples)
}
