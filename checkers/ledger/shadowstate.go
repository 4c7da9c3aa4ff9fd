package ledger

import (
	"slices"

	"mirrorsim/checkers/internal/facts/retention"
	"mirrorsim/model/id"
)

func (s *Shadow) appendState(dst []byte) []byte {
	if s == nil {
		return append(dst, 0)
	}
	sum, content := s.sums(len(s.Log))
	dst = Words(append(dst, 1), uint64(s.Start), uint64(s.End), uint64(s.HighWatermark), sum-s.below.sum,
		content-s.below.content, uint64(uint32(s.LeaderEpoch))<<32|uint64(s.Leader)<<24|uint64(s.Role)<<16|
			uint64(s.Known)<<8|id.Bit64(s.Corrupt)<<3|id.Bit64(s.deleted)<<2|id.Bit64(s.Knows)<<1|id.Bit64(s.Writable), uint64(s.LostEnd),
		uint64(min(s.lostStart, s.LostEnd)), uint64(s.settled), id.Bit64(s.Compacted))
	for i := range s.Log {
		for x := &s.Log[i]; x != nil && x.Now != x.Batch; x = x.earlier {
			dst = Words(dst, uint64(x.Batch.Base), uint64(x.Cleaned)<<2|flagBits(x.Now == nil, x.Copied))
			if x.Now != nil {
				dst = Words(dst, uint64(x.Now.CRC))
			}
		}
	}
	if s.check != (retention.Check{}) {
		limit, cleanup := s.check.Policy.RetentionMs, s.check.Policy.CleanupPolicy
		dst = Words(dst, uint64(s.check.At), uint64(limit.Number), uint64(cleanup.Number), flagBits(limit.Set, cleanup.Set))
	}
	for _, x := range s.corruptions {
		dst = Words(dst, uint64(x.base)<<1|id.Bit64(s.stillHas(x)))
	}
	for _, x := range s.epochs {
		dst = Words(dst, uint64(x.Epoch), uint64(x.Start))
	}
	for i := range s.Open {
		dst = s.Open[i].appendState(dst)
	}
	for i := range s.Ended {
		dst = s.Ended[i].appendState(dst)
	}
	return Words(dst, uint64(len(s.epochs)), uint64(len(s.Open)), uint64(len(s.Ended)))
}

// unshare completes a copy of s. It shares the lists that are only appended to, up to their present ends.
func (s *Shadow) unshare() {
	s.Log, s.epochs, s.Ended = slices.Clip(s.Log), slices.Clip(s.epochs), slices.Clip(s.Ended)
	s.Open = slices.Clone(s.Open)
}
