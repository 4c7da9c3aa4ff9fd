package audit

import (
	"bytes"
	"fmt"

	"mirrorsim/model/record"
	"mirrorsim/scenarios/internal/kafkalog"
)

// comparison walks two logs in offset order. Batches with equal bytes are never decompressed.
type comparison struct {
	result         *Partition
	source, mirror *scan
	shared         sharedTransactions
	common         span  // offsets within both logs and before any divergence
	gaps           span  // covers the data records that only one log has within common
	matchedEnd     int64 // end of the last batch found in both logs
	matchedEpoch   int32 // its leader epoch
}

func (c *comparison) other(s *scan) *scan {
	if s == c.source {
		return c.mirror
	}
	return c.source
}

func (c *comparison) diverged() bool { return c.result.FirstDifferingOffset != nil }

func (c *comparison) run() {
	s, m := c.source, c.mirror
	c.common, c.gaps, c.matchedEpoch = span{max(s.Start, m.Start), noOffset}, span{from: noOffset}, -1
	if a, b := s.files.TopicID, m.files.TopicID; a != b && a != "" && b != "" {
		c.result.add(Problem{Kind: TopicIDMismatch}, "the topic id is %q on the source and %q on the mirror; mirroring preserves it", a, b)
	}
	for s.head != nil && m.head != nil && !c.diverged() {
		c.step(s.head, m.head)
	}
	walked := min(s.End, m.End)
	s.finish()
	m.finish()
	c.common.to = min(c.common.to, s.End, m.End)
	if !c.diverged() && walked < c.common.to { // a log may end with a gap and an empty segment
		c.noteGap(walked, c.common.to)
	}
	c.compareUnfinished()
	c.count()
}

// step consumes at least one of the two heads, or finds the divergence.
func (c *comparison) step(s, m *kafkalog.Batch) {
	switch {
	case s.Last < c.common.from:
		c.source.advance(nil)
	case m.Last < c.common.from:
		c.mirror.advance(nil)
	case s.Last < m.Base:
		c.stepAlone(c.source)
	case m.Last < s.Base:
		c.stepAlone(c.mirror)
	case bytes.Equal(s.Bytes, m.Bytes) || c.sameBeforeCompaction(s, m):
		if s.Transactional && s.Control == record.Data && s.Count > 0 && m.Count > 0 {
			c.shareTransaction(s)
		}
		c.matchedEnd, c.matchedEpoch = s.Last+1, s.LeaderEpoch
		c.source.advance(nil)
		c.mirror.advance(c.source.head)
	}
}

// stepAlone consumes a batch that lies in a gap of the other log. It cannot have been compacted away there if the other
// log continues in an older epoch.
func (c *comparison) stepAlone(s *scan) {
	b := s.head
	if b.LeaderEpoch > c.other(s).head.LeaderEpoch {
		c.diverge(b.Base)
		return
	}
	if b.Control == record.Data {
		c.noteGap(b.Base, b.Last+1)
	}
	s.advance(nil)
}

// sameBeforeCompaction reports whether two overlapping batches can be what the cleaner left of one batch. Otherwise it
// records the divergence. The cleaner may recompress a batch and rebase its timestamps, so records are compared decoded.
func (c *comparison) sameBeforeCompaction(s, m *kafkalog.Batch) bool {
	if s.Base != m.Base || s.Last != m.Last || s.LeaderEpoch != m.LeaderEpoch || s.Transactional != m.Transactional ||
		s.ProducerID != m.ProducerID || s.ProducerEpoch != m.ProducerEpoch || s.BaseSequence != m.BaseSequence ||
		(s.Control == record.Data) != (m.Control == record.Data) {
		c.diverge(min(s.Base, m.Base))
		return false
	}
	a, b := &c.source.records, &c.mirror.records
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
			c.diverge(a.Offset)
		}
	}
	c.source.report(a.Err(), s.Base)
	c.mirror.report(b.Err(), m.Base)
	if s.Control == record.Data && equal < max(s.Count, m.Count) && !c.diverged() {
		c.noteGap(s.Base, s.Last+1)
	}
	return !c.diverged()
}

func (c *comparison) noteGap(from, to int64) {
	c.gaps = span{min(c.gaps.from, from), max(c.gaps.to, to)}
}

func (c *comparison) diverge(offset int64) {
	offset = max(offset, c.common.from)
	c.common.to, c.result.FirstDifferingOffset = offset, &offset
	if s, m := describe(c.source.head), describe(c.mirror.head); s == m {
		c.result.Difference = fmt.Sprintf("both have %s, with different contents", s)
	} else {
		c.result.Difference = fmt.Sprintf("the source has %s, the mirror has %s", s, m)
	}
	if c.matchedEnd == 0 && c.common.from > 0 {
		c.result.warn("the logs may have diverged earlier: offsets below %d cannot be compared", c.common.from)
	}
}

func describe(b *kafkalog.Batch) string {
	if b.Control == record.Data {
		return fmt.Sprintf("batch %d-%d (leader epoch %d)", b.Base, b.Last, b.LeaderEpoch)
	}
	return fmt.Sprintf("%v marker %d (leader epoch %d)", b.Control, b.Base, b.LeaderEpoch)
}

func (c *comparison) count() {
	if c.diverged() {
		c.result.OnlyOnSource, c.result.OnlyOnMirror = c.source.recordsFrom(c.common.to), c.mirror.recordsFrom(c.common.to)
	}
	for _, s := range []*scan{c.source, c.mirror} {
		other := c.other(s)
		if other.Start > s.Start {
			s.BelowOtherStart = s.Records - s.recordsFrom(other.Start)
		}
		if !c.diverged() {
			s.Ahead = s.recordsFrom(other.End)
		}
		if s.End < other.Start {
			c.result.warn("offsets %d-%d are in neither log: the %s deleted them before the %s had them",
				s.End, other.Start-1, other.side, s.side)
		}
	}
}
