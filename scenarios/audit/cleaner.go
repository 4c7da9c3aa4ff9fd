package audit

import (
	"fmt"
	"slices"

	"mirrorsim/scenarios/internal/kafka/logdir"
)

// sampledKeys is how many keys at the start of a log are searched for a duplicate.
const sampledKeys = 100_000

// inferCleanedTo adds the cleaning that cleaner-offset-checkpoint does not show, because the file is missing or a pass is unfinished.
func (s *scan) inferCleanedTo() {
	if at := s.files.CleaningAt; at > s.cleanedTo && s.lastGapEnd > s.cleanedTo {
		s.cleanedTo = at
		s.result.warn("the %s was being compacted: its files show a cleaner at offset %d, beyond its checkpoint", s.name, at)
	}
	if s.replica.Cleaned == logdir.Unknown && (s.cleanedTo > 0 || s.replica.compacted) {
		s.cleanedTo = max(s.cleanedTo, s.sampleKeys().end)
	}
}

// keySample describes the start of a log. A pass begins at the first segment, so no cleaner on any broker has passed a record that
// repeats a key or has none.
type keySample struct {
	end         int64 // the keys before this offset are distinct
	duplicateAt int64 // the first repeated key, or noOffset
	keylessAt   int64 // the first record without a key, or noOffset
}

func (s *scan) sampleKeys() *keySample {
	if s.sample != nil {
		return s.sample
	}
	s.sample = &keySample{duplicateAt: noOffset, keylessAt: noOffset}
	seen := map[keyHash]bool{}
	at := newCursor(s, s.LocalStart)
	defer at.reader.Close()
	for ; at.Offset != noOffset && len(seen) < sampledKeys; at.advance() {
		if !at.committed {
			continue
		}
		if at.Key == nil {
			s.sample.keylessAt = min(s.sample.keylessAt, at.Offset)
			continue
		}
		h := hashKey(at.Key)
		if seen[h] {
			s.sample.duplicateAt = at.Offset
			break
		}
		seen[h] = true
	}
	s.sample.end = min(at.Offset, s.End)
	return s.sample
}

// ownCleanerAt returns how far this broker's cleaner has come. That says nothing about the gaps that the replica has copied.
func (s *scan) ownCleanerAt() int64 { return max(s.replica.Cleaned, s.files.CleaningAt, 0) }

// absentOffsets sums up gaps in ascending order.
type absentOffsets struct {
	span
	count int64
}

func (a *absentOffsets) add(gap span) {
	if a.count == 0 {
		a.from = gap.from
	}
	a.to = gap.to
	a.count += gap.to - gap.from
}

func (a absentOffsets) String() string {
	return fmt.Sprintf("%s at offsets %d-%d", plural(a.count, "record"), a.from, a.to-1)
}

// accountForGaps requires a cleaner for every gap between batches. Replication and mirroring copy gaps, so the cleaner of any
// replica counts, if that replica has no batch there either. The replicas are ordered by cleanedTo.
func (s *scan) accountForGaps(replicas []*replicaDir) {
	start := max(s.LocalStart, s.cleanedTo)
	seek := map[*scan]func(int64) span{}
	for _, r := range replicas {
		reader := logdir.NewReader(r.files.Segments, r.scan.indexAt(start).position)
		defer reader.Close()
		seek[r.scan] = r.scan.seeker(reader)
	}
	var lost, unproven absentOffsets
	for ; start < s.lastGapEnd; start = seek[s](start).to {
		gap := span{start, min(seek[s](start).from, s.End)}
		var lacking, holding []*scan
		for _, r := range replicas {
			if gap.from >= gap.to {
				break
			}
			if next := seek[r.scan](gap.from).from; next > gap.from {
				gap.from = max(gap.from, min(r.scan.cleanedTo, next))
				lacking = append(lacking, r.scan)
			} else {
				holding = append(holding, r.scan)
			}
		}
		switch {
		case gap.from >= gap.to || s.unreadable.contain(gap.from):
		case s.mayBeCompaction(gap, lacking, holding):
			unproven.add(gap)
		default:
			lost.add(gap)
		}
	}
	if lost.count > 0 {
		s.add(Problem{Kind: UncleanedGap, Offset: lost.from}, "the %s lacks %v, and no cleaner has reached them", s.name, lost)
	}
	if unproven.count > 0 {
		s.result.doubt("the %s lacks %v, and no cleaner-offset-checkpoint shows that a cleaner removed them: "+
			"a reassignment may have copied a compacted log, or a cleaning may have been interrupted; "+
			"audit again when the cleaner has passed offset %d", s.name, unproven, unproven.to-1)
	}
}

// mayBeCompaction reports whether a cleaner that left no checkpoint among the inputs can have made a gap. A checkpoint stays behind
// when a replica moves, so only the logs can rule that out. The replicas that lack the gap's first offset include s.
func (s *scan) mayBeCompaction(gap span, lacking, holding []*scan) bool {
	// Records that another replica still has must not contradict a checkpoint. A cleaner never touches its own active segment.
	beyondOwnCleaner := s.ownCleanerAt() > 0 && gap.to > s.files.Segments[len(s.files.Segments)-1].Base
	if slices.ContainsFunc(holding, func(r *scan) bool { return beyondOwnCleaner || r.replica.Cleaned >= s.End }) {
		return false
	}
	copied := s.lastInnerGapEnd > max(s.ownCleanerAt(), s.LocalStart) && s.sampleKeys().keylessAt >= gap.to
	return slices.ContainsFunc(lacking, func(r *scan) bool {
		covers := r.LocalStart <= gap.from && gap.to <= r.End
		plausible := copied || r.replica.compacted || r.replica.Cleaned == logdir.Unknown
		return covers && plausible && r.sampleKeys().duplicateAt >= gap.to
	})
}

// seeker returns a function that finds the first batch that ends above an offset. The offsets must not descend.
func (s *scan) seeker(r *logdir.Reader) func(offset int64) span {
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
