package audit

import (
	"cmp"
	"math"
	"slices"

	"mirrorsim/model/record"
	"mirrorsim/scenarios/internal/kafka/logdir"
)

// account requires evidence for every offset that a replica has no batch for: retention below its first segment, a cleaner
// between its batches, and after them checkpoints that go no further.
func (a *partitionAudit) account() {
	withGaps := slices.DeleteFunc(slices.Clone(a.replicas), func(r *replicaDir) bool { return r.scan.lastGapEnd <= r.scan.cleanedTo })
	for _, r := range a.replicas {
		r.scan.accountForEnds()
		if len(withGaps) > 0 {
			r.scan.inferCleanedTo()
		}
	}
	slices.SortStableFunc(a.replicas, func(x, y *replicaDir) int { return cmp.Compare(x.scan.cleanedTo, y.scan.cleanedTo) })
	for _, r := range withGaps {
		r.scan.accountForGaps(a.replicas)
	}
}

func (s *scan) accountForEnds() {
	start, reached := s.replica.LogStart, max(s.replica.HighWatermark, s.replica.RecoveryPoint, s.replica.Cleaned)
	if epochs := s.files.Epochs; len(epochs) > 0 { // retention trims this file at once, and checkpoints the log start later
		start, reached = max(start, epochs[0].Start), max(reached, epochs[len(epochs)-1].Start)
	}
	if start != logdir.Unknown && start < s.LocalStart {
		s.result.doubt("the %s has no segment for offsets %d-%d: they are lost or in remote storage", s.name, start, s.LocalStart-1)
	}
	if s.End < reached {
		s.add(Problem{Kind: LostTail, Offset: s.End}, "the %s ends at offset %d, but its checkpoint files reach %d", s.name, s.End, reached)
	}
}

// The most that an empty mirror may lack while it is MIRRORING: one fetch of records that were written at about the same time.
const (
	firstFetchBytes  = 1 << 20
	firstFetchMillis = 60_000
)

// recentMillis is how much older than the source's newest record a new one can seem, as producers set the timestamps.
const recentMillis = 60 * 60_000

const sameDirectory = "the source and the mirror are the same directory"

// accountForOverlap reports whether the newest logs of the two sides overlap, or have evidence for why they do not.
func (a *partitionAudit) accountForOverlap(s, m *scan) bool {
	p := a.result
	switch {
	case s.replica.Resolved == m.replica.Resolved:
		p.doubt(sameDirectory)
	case m.Records == 0 && s.BelowOtherStart > 0:
		p.doubt("the mirror is empty: it has deleted or skipped %s that the source still has", plural(s.BelowOtherStart, "record"))
	case p.Compared || m.replica.unsupported || s.replica.unsupported:
		return p.Compared
	case max(s.LocalStart, m.LocalStart) != min(s.End, m.End):
		p.doubt("the logs have no batch in common, and neither starts where the other ends")
	case m.Records > 0 || m.End >= s.End:
		return true
	case m.awaitsFirstFetch(s):
		a.age.awaitsFetch = s.Ahead > 0
		return true
	default:
		p.doubtEmptyMirror()
	}
	return false
}

func (p *Partition) doubtEmptyMirror() {
	p.doubt("the mirror is empty and %s behind: it was emptied, or has not begun to copy", plural(p.Source.Ahead, "record"))
}

// age is what accountForAge needs of a partition.
type age struct {
	newest      int64 // the highest timestamp on the source
	awaitsFetch bool  // the mirror has no record, and one fetch would bring all that the source has
}

// accountForAge withdraws lag as the evidence for an empty mirror if the source has much newer records in another partition.
func (e *estate) accountForAge() {
	var newest int64
	for _, x := range e.ages {
		newest = max(newest, x.newest)
	}
	for i, x := range e.ages {
		if x.awaitsFetch && newest-x.newest > recentMillis {
			p := &e.Partitions[i]
			p.doubtEmptyMirror()
			p.Status = p.status(false)
		}
	}
}

// awaitsFirstFetch reports whether lag explains why a mirror has none of its source's records. One that may be working can be a batch
// behind. A longer lag looks like a wiped log, so it takes the state MIRRORING.
func (s *scan) awaitsFirstFetch(source *scan) bool {
	mirroring := s.result.MirrorState == record.Mirroring.String()
	if !mirroring && s.result.MirrorState != "" && source.Ahead > 0 {
		return false
	}
	var bytes int
	var began int64
	for b := range source.batchesFrom(source.indexAt(s.End)) {
		switch {
		case b.Last < s.End:
			continue
		case bytes == 0:
			began = b.MaxTimestamp()
		case !mirroring || bytes+len(b.Bytes) > firstFetchBytes || b.MaxTimestamp()-began > firstFetchMillis:
			return false
		}
		bytes += len(b.Bytes)
	}
	return true
}

// accountForLead requires evidence for the offsets beyond the source's end, which lag cannot explain. The mirror must have been
// promoted there, or the source must be failing back: it mirrors the topic, and the other side was promoted last.
func (c *comparison) accountForLead() {
	s, m, source := c.source, c.mirror, c.source.replica.in
	_, index, _ := logdir.SplitName(c.result.Partition)
	promotedAfter := func(in *input) int64 { // an LME counts if a reset marker follows it
		if lme, ok := in.stored[partitionID{m.files.TopicID, index}]; ok && (m.reset == nil || lme.Epoch < m.reset.epoch) {
			return int64(lme.Epoch)
		}
		return math.MinInt64
	}
	failingBack := source.stateComplete && source.mirrored[m.files.TopicID] && promotedAfter(m.replica.in) > promotedAfter(source)
	switch {
	case m.End <= s.End || c.diverged():
	case !failingBack && (s.Side == m.Side || !m.promotedAt(s.End)):
		c.result.doubt("the %s has offsets %d-%d beyond the end of the %s, and no promotion explains them: "+
			"that log lost them or was copied earlier, or the sides are swapped", m.name, s.End, m.End-1, s.name)
	case s.Side != m.Side:
		c.result.Promoted = true
		if c.result.MirrorState == record.Mirroring.String() {
			c.result.doubt("the mirror was promoted and has its own offsets %d-%d, but its state is MIRRORING", s.End, m.End-1)
		}
	}
}

// promotedAt reports whether the log continues at offset with the markers that a promotion writes: ABORTs, then a reset.
func (s *scan) promotedAt(offset int64) bool {
	for b := range s.batchesFrom(s.indexAt(offset)) {
		if b.Last >= offset && b.Control != record.Abort && b.Control != record.OtherControl {
			return b.Control == record.MirrorPidReset
		}
	}
	return false
}
