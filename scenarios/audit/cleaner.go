package audit

import (
	"fmt"

	"mirrorsim/scenarios/internal/kafkalog"
)

// sampledKeys is how many keys at the start of a log are searched for a duplicate.
const sampledKeys = 100_000

// inferCleanedTo adds the cleaning that cleaner-offset-checkpoint does not show, because the file is missing or a pass is unfinished.
// A pass starts at the first segment, so it has reached no further than the first duplicate key.
func (s *scan) inferCleanedTo() {
	if at := s.files.CleaningAt; at > s.cleanedTo && s.lastGapEnd > s.cleanedTo {
		s.cleanedTo = at
		s.result.warn("the %s was being compacted: its files show a cleaner at offset %d, beyond its checkpoint", s.name, at)
	}
	switch {
	case s.replica.Cleaned == kafkalog.Unknown:
		end := s.findDuplicate()
		if s.cleanedTo > 0 || s.replica.compacted {
			s.cleanedTo = max(s.cleanedTo, end)
		}
	case s.replica.compacted && s.lastGapEnd > s.cleanedTo:
		// A broker that stops during a pass leaves no such files. The cleaner never touches the active segment.
		s.findDuplicate()
		s.mayBeCleanedTo = min(s.duplicateAt, s.files.Segments[len(s.files.Segments)-1].Base)
	}
}

// findDuplicate sets duplicateAt, and returns the offset up to which it has found the keys distinct.
func (s *scan) findDuplicate() int64 {
	seen := map[keyHash]bool{}
	at := newCursor(s, s.LocalStart)
	defer at.reader.Close()
	for ; at.Offset != noOffset && len(seen) < sampledKeys; at.advance() {
		if h := hashKey(at.Key); at.committed && at.Key != nil {
			if seen[h] {
				s.duplicateAt = at.Offset
				break
			}
			seen[h] = true
		}
	}
	return min(at.Offset, s.End)
}

// accountForGaps requires a cleaner for every gap between batches. Replication and mirroring copy gaps, so the cleaner of any
// replica counts, if that replica has no batch there either. The replicas are ordered by cleanedTo.
func (s *scan) accountForGaps(replicas []*replicaDir) {
	start, lost, count, certain := max(s.LocalStart, s.cleanedTo), span{from: noOffset}, int64(0), false
	seek := map[*scan]func(int64) span{}
	for _, r := range replicas {
		reader := kafkalog.NewReader(r.files.Segments, r.scan.indexAt(start).position)
		defer reader.Close()
		seek[r.scan] = r.scan.seeker(reader)
	}
	for ; start < s.lastGapEnd; start = seek[s](start).to {
		gap, checkpointed := span{start, min(seek[s](start).from, s.End)}, true
		for _, r := range replicas {
			if gap.from < gap.to && seek[r.scan](gap.from).from > gap.from {
				gap.from = max(gap.from, min(r.scan.cleanedTo, seek[r.scan](gap.from).from))
				checkpointed = checkpointed && r.Cleaned != kafkalog.Unknown && r.scan.mayBeCleanedTo < gap.to
			}
		}
		if gap.from < gap.to && !s.unreadable.contain(gap.from) {
			lost, count, certain = span{min(lost.from, gap.from), gap.to}, count+gap.to-gap.from, certain || checkpointed
		}
	}
	lacks := fmt.Sprintf("the %s lacks %s at offsets %d-%d", s.name, plural(count, "record"), lost.from, lost.to-1)
	if certain || s.duplicateAt < lost.to {
		s.add(Problem{Kind: UncleanedGap, Offset: lost.from}, "%s, and no cleaner has reached them", lacks)
	} else if count > 0 {
		s.result.doubt("%s, and no cleaner-offset-checkpoint shows that a cleaner removed them; "+
			"a cleaning may have been interrupted", lacks)
	}
}

// seeker returns a function that finds the first batch that ends above an offset. The offsets must not descend.
func (s *scan) seeker(r *kafkalog.Reader) func(offset int64) span {
	var batch span
	return func(offset int64) span {
		for batch.to <= offset {
			batch = span{noOffset, noOffset}
			if b := s.reread(r); b != nil {
				batch = span{b.Base, b.Last + 1}
			}
		}
		return batch
	}
}
