package refill

import (
	"slices"

	"mirrorsim/model/node"
	"mirrorsim/model/plog"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// A leader's suspect gap may hide a key's only value, which a follower that has not compacted it still has. An election would then make
// the key appear or vanish. Such records are the follower's surplus. It sends them with its next fetch, and the leader restores them.

// comparison is the result of comparing a follower's log with the suspect range of its leader's.
type comparison struct {
	with    version
	surplus []*record.Batch // until the leader has responded to it; never changed in place

	// openBelow is the end of the compared range if a transaction was open in it, or else 0. Its records may yet become a surplus.
	openBelow int64
}

// DefersAppend merges the side log, and reports whether a follower has to fetch again before it appends the batches of res: to read the
// leader's suspect range, or to send its surplus. res continues the log, and Defers has let it pass.
func (s *SideLog) DefersAppend(log *plog.Log, res *wire.FetchResponse, out *node.Effects) bool {
	from, to := max(log.Start(), res.LogStart), min(log.End(), res.SuspectEnd)
	decided := s.compared.openBelow > 0 && !log.IsOpenBelow(s.compared.openBelow)
	theirs, complete := s.batches, s.hasRead(from, to)
	s.MergeInto(log, out)
	switch {
	case from >= to:
		s.compared = comparison{with: versionOf(res)}
	case s.compared.with == versionOf(res) && !decided:
		s.compared.surplus = nil
	case !complete:
		return s.start(log, from, to)
	default:
		lacking := func(offset int64) bool { return !holds(theirs, offset) }
		s.compared = comparison{with: versionOf(res), surplus: log.NewestValues(from, to, lacking)}
		if log.IsOpenBelow(to) {
			s.compared.openBelow = to
		}
	}
	return len(s.compared.surplus) > 0
}

// holds reports whether one of batches, which are in offset order, has a record at offset.
func holds(batches []*record.Batch, offset int64) bool {
	i, _ := slices.BinarySearchFunc(batches, offset, func(b *record.Batch, offset int64) int { return int(b.Last - offset) })
	if i == len(batches) || offset < batches[i].Base {
		return false
	}
	return !batches[i].Compacted() || slices.Contains(batches[i].Deltas, int32(offset-batches[i].Base))
}
