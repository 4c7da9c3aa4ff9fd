package audit

import (
	"bytes"
	"fmt"
	"sort"

	"mirrorsim/model/disk"
	"mirrorsim/model/record"
	"mirrorsim/scenarios/internal/kafka/logdir"
)

// comparison walks two logs in offset order. Batches with equal bytes are never decompressed. Within one cluster, source
// is the newest replica and mirror is another.
type comparison struct {
	*partitionAudit
	source, mirror *scan
	shared         sharedTransactions
	common         span   // offsets within both logs and before any divergence
	difference     string // at the end of common; empty unless the logs diverge
	gaps           span   // covers the data records that only one log has within common
	matchedEnd     int64  // end of the last batch found in both logs
	matchedEpoch   int32  // its leader epoch
	matchedRecords int64
	failback       *Failback
}

func (c *comparison) other(s *scan) *scan {
	if s == c.source {
		return c.mirror
	}
	return c.source
}

func (c *comparison) diverged() bool { return c.difference != "" }

// compare reads both logs to their ends. The names are for messages.
func (a *partitionAudit) compare(source, mirror *replicaDir, sourceName, mirrorName string) *comparison {
	c := &comparison{partitionAudit: a, shared: sharedTransactions{}, gaps: span{from: noOffset}, matchedEpoch: -1}
	s, m := a.newScan(source, sourceName, &a.buffers[0], c), a.newScan(mirror, mirrorName, &a.buffers[1], c)
	c.source, c.mirror, c.common = s, m, span{max(s.LocalStart, m.LocalStart), noOffset}
	if x, y := s.files.TopicID, m.files.TopicID; x != y && x != "" && y != "" {
		c.result.add(Problem{Kind: TopicIDMismatch},
			"the topic id is %q on the %s and %q on the %s; every copy keeps the id", x, s.name, y, m.name)
	}
	for s.head != nil && m.head != nil && !c.diverged() {
		c.step(s.head, m.head)
	}
	walked := min(s.End, m.End)
	s.finish()
	m.finish()
	c.compareLastEpoch(s)
	// A copy whose empty epoch is older than the source's latest is a former leader that has yet to catch up.
	if m.End > 0 && m.lastEpoch().Epoch > s.lastEpoch().Epoch {
		c.compareLastEpoch(m)
	}
	if !c.diverged() {
		c.common.to = min(s.End, m.End)
	}
	if end := min(c.common.to, s.End, m.End); walked < end { // a log may end with a gap and an empty segment
		c.noteGap(walked, end)
	}
	c.accountForLead()
	c.compareUnfinished()
	c.summarize(s)
	c.summarize(m)
	return c
}

// step consumes at least one of the two heads, or finds the divergence.
func (c *comparison) step(s, m *logdir.Batch) {
	switch {
	case s.Last < c.common.from:
		c.source.advance(nil)
	case m.Last < c.common.from:
		c.mirror.advance(nil)
	case s.Last < m.Base:
		c.stepAlone(c.source)
	case m.Last < s.Base:
		c.stepAlone(c.mirror)
	case c.sameBatch(s, m):
		if s.Transactional && s.Control == record.Data && s.Count > 0 && m.Count > 0 {
			c.shareTransaction(s)
		}
		c.matchedEnd, c.matchedEpoch = s.Last+1, s.LeaderEpoch
		c.source.advance(nil)
		c.mirror.advance(c.source.head)
	}
}

// stepAlone consumes a batch that lies in a gap of the other log. It cannot have been compacted away there if the other
// log continues in an older epoch, or has already begun a newer one.
func (c *comparison) stepAlone(s *scan) {
	b, other := s.head, c.other(s)
	if b.LeaderEpoch > other.head.LeaderEpoch {
		c.divergeAtHeads(b.Base)
		return
	}
	epochs := other.files.Epochs
	if i := sort.Search(len(epochs), func(i int) bool { return epochs[i].Start > b.Base }); i > 0 && b.LeaderEpoch < epochs[i-1].Epoch {
		c.divergeByEpoch(s, b, epochs[i-1])
		return
	}
	if b.Control == record.Data {
		c.noteGap(b.Base, b.Last+1)
	}
	s.advance(nil)
}

// compareLastEpoch finds the divergence that an unclean election leaves before the new leader writes: s has begun an
// epoch without batches, and the other log goes on in an older one. After a promotion the two clusters count epochs separately.
func (c *comparison) compareLastEpoch(s *scan) {
	e, other := s.lastEpoch(), c.other(s)
	if c.diverged() || e.Epoch <= s.epoch || s.Side != other.Side && other.promotedAt(e.Start) {
		return
	}
	for b := range other.batchesFrom(other.indexAt(e.Start)) {
		if b.Last >= max(e.Start, other.LocalStart) {
			if b.LeaderEpoch < e.Epoch {
				c.divergeByEpoch(other, b, e)
			}
			return
		}
	}
}

// sameBatch reports whether two overlapping batches are equal, or can be what the cleaner left of one batch. Otherwise it
// records the divergence. The cleaner may recompress a batch and rebase its timestamps, so records are compared decoded.
func (c *comparison) sameBatch(s, m *logdir.Batch) bool {
	if bytes.Equal(s.Bytes, m.Bytes) {
		c.countMatched(s, s.Count)
		return true
	}
	if s.Base != m.Base || s.Last != m.Last || s.LeaderEpoch != m.LeaderEpoch || s.Transactional != m.Transactional ||
		s.ProducerID != m.ProducerID || s.ProducerEpoch != m.ProducerEpoch || s.BaseSequence != m.BaseSequence ||
		(s.Control == record.Data) != (m.Control == record.Data) || s.LogAppendTime() != m.LogAppendTime() {
		c.divergeAtHeads(min(s.Base, m.Base))
		return false
	}
	a, b := c.source.records, c.mirror.records
	a.Reset(s)
	b.Reset(m)
	var equal int64
	for more := a.Next() && b.Next(); more && !c.diverged(); {
		switch {
		case a.Offset < b.Offset:
			more = a.Next()
		case b.Offset < a.Offset:
			more = b.Next()
		case a.Offset < c.common.from || a.Equal(&b.Record):
			equal++
			more = a.Next() && b.Next()
		default:
			c.divergeAtHeads(a.Offset)
		}
	}
	c.source.report(a.Err(), s.Base)
	c.mirror.report(b.Err(), m.Base)
	if s.Control == record.Data && equal < max(s.Count, m.Count) && !c.diverged() {
		c.noteGap(s.Base, s.Last+1)
	}
	c.countMatched(s, equal)
	return !c.diverged()
}

func (c *comparison) countMatched(b *logdir.Batch, records int64) {
	if b.Control == record.Data {
		c.matchedRecords += min(records, b.Last+1-c.common.from)
	}
}

func (c *comparison) noteGap(from, to int64) {
	c.gaps = span{min(c.gaps.from, from), max(c.gaps.to, to)}
}

func (c *comparison) divergeAtHeads(offset int64) {
	if s, m := describe(c.source.head), describe(c.mirror.head); s == m {
		c.diverge(offset, "the %s and the %s both have %s, with different contents", c.source.name, c.mirror.name, s)
	} else {
		c.diverge(offset, "the %s has %s, the %s has %s", c.source.name, s, c.mirror.name, m)
	}
}

// divergeByEpoch records that s has batch b where the other log has begun the newer epoch e.
func (c *comparison) divergeByEpoch(s *scan, b *logdir.Batch, e disk.Epoch) {
	c.diverge(max(b.Base, e.Start), "the %s began leader epoch %d at offset %d, the %s has %s",
		c.other(s).name, e.Epoch, e.Start, s.name, describe(b))
}

func (c *comparison) diverge(offset int64, format string, args ...any) {
	c.common.to, c.difference = max(offset, c.common.from), fmt.Sprintf(format, args...)
	if c.matchedEnd == 0 && c.common.from > 0 {
		c.result.warn("the logs may have diverged earlier: offsets below %d cannot be compared", c.common.from)
	}
}

func describe(b *logdir.Batch) string {
	if b.Control == record.Data {
		return fmt.Sprintf("batch %d-%d (leader epoch %d)", b.Base, b.Last, b.LeaderEpoch)
	}
	return fmt.Sprintf("%v marker %d (leader epoch %d)", b.Control, b.Base, b.LeaderEpoch)
}

// summarize explains the records that only s has.
func (c *comparison) summarize(s *scan) {
	other := c.other(s)
	if other.Start > s.LocalStart {
		s.BelowOtherStart = s.Records - s.recordsFrom(other.Start)
	}
	if !c.diverged() {
		s.Ahead = s.recordsFrom(other.End)
	} else if hw := s.HighWatermark; hw != nil && *hw <= c.common.to && c.common.to < s.End {
		c.result.warn("the %s's divergent tail is above its checkpointed high watermark of %d: "+
			"this may be a stale replica whose tail was never committed", s.name, *hw)
	}
	if s.End < other.Start {
		c.result.warn("offsets %d-%d are in neither log: the %s deleted them before the %s had them",
			s.End, other.Start-1, other.name, s.name)
	}
}
