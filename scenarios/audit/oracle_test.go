package audit

import (
	"fmt"
	"math"
	"slices"

	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// The oracle of TestGeneratedDamage. It looks at the images offset by offset, and shares no code with the audit or its file reader.

func (m *image) batches() (all []*record.Batch) {
	for _, s := range m.segments {
		all = append(all, s.batches...)
	}
	return all
}

func (m *image) start() int64 { return max(m.logStart, m.segments[0].base) }

func (m *image) end() int64 {
	end := max(m.start(), m.segments[len(m.segments)-1].base)
	for _, b := range m.batches() {
		end = max(end, b.Last+1)
	}
	return end
}

// at returns the batch that spans an offset, or nil.
func (m *image) at(offset int64) *record.Batch {
	for _, s := range m.segments {
		for _, b := range s.batches {
			if b.Base <= offset && offset <= b.Last {
				return b
			}
		}
	}
	return nil
}

// recordAt returns the data record at an offset of the log.
func (m *image) recordAt(offset int64) (record.Record, bool) {
	if b := m.at(offset); b != nil && offset >= m.start() {
		for i, r := range b.Records {
			if b.OffsetOf(i) == offset {
				return r, true
			}
		}
	}
	return record.Record{}, false
}

func (m *image) hasRecords(from, to int64) bool {
	for offset := from; offset < to; offset++ {
		if _, ok := m.recordAt(offset); ok {
			return true
		}
	}
	return false
}

// content describes what the log has at an offset, or is empty.
func (m *image) content(offset int64) string {
	r, isRecord := m.recordAt(offset)
	if b := m.at(offset); isRecord || b != nil && !b.IsData() && offset >= m.start() {
		return fmt.Sprint(b.Base, b.Last, b.LeaderEpoch, b.ProducerID, b.Control, r)
	}
	return ""
}

// marker returns the marker that ends the transaction of a data batch, or nil.
func (m *image) marker(b *record.Batch) *record.Batch {
	for _, later := range m.batches() {
		if b.Transactional && later.Base > b.Base && !later.IsData() && later.ProducerID == b.ProducerID {
			return later
		}
	}
	return nil
}

// epochAt returns the epoch that the checkpoint gives an offset, or none.
func (m *image) epochAt(offset int64) int32 {
	epoch := int32(none)
	for _, e := range m.epochs {
		if e.Start <= offset {
			epoch = e.Epoch
		}
	}
	return epoch
}

// unexplained returns something in the files that lag, retention, a cleaner and a promotion cannot have caused, or "".
func (s *snapshot) unexplained() string {
	for _, rule := range []struct {
		name   string
		broken func(*image) bool
	}{
		{"an invalid file", invalidFile}, {"a lost head or tail", lostEnd}, {"a wrong epoch", wrongEpoch},
		{"a wrong transaction index", wrongTxnIndex}, {"a lost offset", s.lostOffset}, {"a lost key", s.lostKey}, {"a difference", s.differs},
	} {
		if i := slices.IndexFunc(s.replicas, rule.broken); i >= 0 {
			return rule.name + " on " + s.replicas[i].broker
		}
	}
	if s.mirrorLeads() && !s.mayFailBack() {
		return "a mirror that is ahead"
	}
	if s.local != nil && !s.provesUnmirrored(s.local.topic) {
		return "a topic on one side only"
	}
	return ""
}

// stored returns the live records of one kind that a side's __mirror_state has for a topic.
func (s *snapshot) stored(side Side, kind record.MirrorStateKind, topic id.Topic) (live []record.MirrorState) {
	for _, m := range s.state {
		for _, b := range m.batches() {
			for _, x := range b.States {
				if m.side == side && !m.absent && x.Kind == kind && x.Partition.Topic == topic {
					live = slices.DeleteFunc(live, func(y record.MirrorState) bool { return x.Mirror == y.Mirror && x.Partition == y.Partition })
					live = append(live, x)
				}
			}
		}
	}
	return slices.DeleteFunc(live, func(x record.MirrorState) bool { return x.Tombstone })
}

func (s *snapshot) stores(side Side, kind record.MirrorStateKind, topic id.Topic) bool {
	return len(s.stored(side, kind, topic)) > 0
}

func (s *snapshot) isIn(side Side, state record.State) bool {
	p := s.replicas[0]
	return slices.ContainsFunc(s.stored(side, record.MirrorPartitionState, p.topic), func(x record.MirrorState) bool {
		return x.Partition.Index == p.index && x.State == state
	})
}

// provesUnmirrored: the mirror's __mirror_state shows no sign of being partial, and does not have the topic.
func (s *snapshot) provesUnmirrored(topic id.Topic) bool {
	var skipped bool
	for _, m := range s.state {
		if m.side == Mirror && (m.garble != nil || skipped && !m.absent) {
			return false
		}
		skipped = m.side == Mirror && m.absent
	}
	return s.stores(Mirror, record.MirrorPartitionState, s.replicas[0].topic) && !s.stores(Mirror, record.MirrorPartitionState, topic)
}

func invalidFile(m *image) bool {
	var next int64
	for i, s := range m.segments {
		for _, b := range s.batches {
			if b.Base < next || b.Last < s.base || i+1 < len(m.segments) && b.Base >= m.segments[i+1].base {
				return true
			}
			next = b.Last + 1
		}
	}
	return m.garble != nil || len(m.segments) == 0 || slices.ContainsFunc(m.segments, func(s segmentImage) bool { return s.lost })
}

// lostEnd: the checkpoints cover offsets outside the segments.
func lostEnd(m *image) bool {
	first, last := m.logStart, max(m.watermark, m.recoveryPoint, m.cleaned)
	if n := len(m.epochs); n > 0 {
		first, last = max(first, m.epochs[0].Start), max(last, m.epochs[n-1].Start)
	}
	return first != none && first < m.start() || last > m.end()
}

// wrongEpoch: a batch contradicts the one before it, or a checkpoint that is not merely out of date.
func wrongEpoch(m *image) bool {
	previous := int32(none)
	for _, b := range m.batches() {
		if b.Base < m.start() {
			continue
		}
		listed := m.epochAt(b.Base)
		if b.LeaderEpoch < max(previous, listed) || listed != none && listed < b.LeaderEpoch && listed != m.epochAt(math.MaxInt64) {
			return true
		}
		previous = b.LeaderEpoch
	}
	return false
}

// wrongTxnIndex: an entry has no marker, or a read_committed fetch of some batch would not agree with the markers.
func wrongTxnIndex(m *image) bool {
	for i, s := range m.segments {
		for _, e := range s.aborted {
			if e[2] >= m.start() && !slices.ContainsFunc(s.batches, func(b *record.Batch) bool {
				return b.Base == e[2] && b.Control == record.Abort && b.ProducerID == e[0]
			}) {
				return true
			}
		}
		for _, b := range s.batches {
			end := m.marker(b)
			aborted := end != nil && end.Control == record.Abort
			hasTxnRecords := b.Transactional && len(b.Records) > 0 && b.Last >= m.start()
			if hasTxnRecords && skipped(m.segments[i:], b, max(b.Base, m.start())) != aborted {
				return true
			}
		}
	}
	return false
}

// skipped searches the transaction indexes as a broker does for a fetch of one batch.
func skipped(segments []segmentImage, b *record.Batch, fetchOffset int64) bool {
	for _, s := range segments {
		for _, e := range s.aborted {
			if e[0] == b.ProducerID && e[1] <= b.Last && fetchOffset <= e[2] {
				return true
			}
			if e[3] > b.Last && e[2] >= fetchOffset {
				return false
			}
		}
	}
	return false
}

// lostOffset: no replica that lacks an offset of the log shows that it was compacted that far.
func (s *snapshot) lostOffset(m *image) bool {
	for offset := m.start(); offset < m.end(); offset++ {
		compacted := func(x *image) bool { return x.at(offset) == nil && s.cleanedPast(x, offset) }
		if m.at(offset) == nil && !slices.ContainsFunc(s.replicas, compacted) {
			return true
		}
	}
	return false
}

// cleanedPast goes by the checkpoint and by batches that have lost records. Without the checkpoint, the log must have lost such
// records or a value that another replica has, and must have no duplicate key up to the offset.
func (s *snapshot) cleanedPast(m *image, offset int64) bool {
	var ran bool
	for _, b := range m.batches() {
		if b.IsData() && int64(len(b.Records)) < b.Count() {
			if ran = true; b.Last >= offset {
				return true
			}
		}
	}
	if m.cleaned != none {
		return m.cleaned > offset
	}
	keys := map[uint64]bool{}
	for o := m.start(); o < m.end(); o++ {
		r, has := m.recordAt(o)
		if has && o < offset && m.committed(o) {
			if keys[r.Key] {
				return false
			}
			keys[r.Key] = true
		}
		ran = ran || !has && slices.ContainsFunc(s.replicas, func(x *image) bool { r, has := x.recordAt(o); return has && !r.Tombstone() })
	}
	return ran && offset < m.end()
}

func (m *image) committed(offset int64) bool {
	b := m.at(offset)
	end := m.marker(b)
	return !b.Transactional || end != nil && end.Control == record.Commit
}

// lostKey: all other replicas reach the log's end and have a committed value that it lacks, and it has nothing newer for the key.
func (s *snapshot) lostKey(m *image) bool {
	others := slices.DeleteFunc(slices.Clone(s.replicas), func(x *image) bool { return x == m })
	for offset := m.start(); offset < m.end(); offset++ {
		var key uint64
		lost := m.content(offset) == "" && !slices.ContainsFunc(others, func(x *image) bool {
			r, has := x.recordAt(offset)
			key = r.Key
			return !has || r.Tombstone() || !x.committed(offset) || x.end() < m.end()
		})
		for later := offset; lost && later < m.end(); later++ {
			lost = !slices.ContainsFunc(s.replicas, func(x *image) bool {
				r, has := x.recordAt(later)
				return has && r.Key == key && (x == m || r.Tombstone())
			})
		}
		if lost {
			return true
		}
	}
	return false
}

// differs: another replica has something else at an offset, and every replica that has nothing there merely lags.
func (s *snapshot) differs(m *image) bool {
	for offset := m.start(); offset < m.end(); offset++ {
		conflict, hidden := false, false
		for _, x := range s.replicas {
			other := x.content(offset)
			conflict, hidden = conflict || other != m.content(offset) && other != "", hidden || other == "" && offset < x.end()
		}
		if conflict && !hidden {
			return true
		}
	}
	return false
}

func (s *snapshot) longest(side Side) (longest *image) {
	for _, m := range s.replicas {
		if m.side == side && (longest == nil || m.end() > longest.end()) {
			longest = m
		}
	}
	return longest
}

// promotedAt reports whether the log goes on from an offset with ABORT markers, if any, and a reset marker.
func (m *image) promotedAt(offset int64) bool {
	for ; offset < m.end(); offset++ {
		if b := m.at(offset); b != nil && b.Control != record.Abort {
			return b.Control == record.MirrorPidReset
		}
	}
	return false
}

func (s *snapshot) mirrorLeads() bool {
	from, m := s.longest(Source).end(), s.longest(Mirror)
	return from < m.end() && !m.promotedAt(from)
}

func (s *snapshot) mayFailBack() bool {
	topic := s.replicas[0].topic
	return s.stores(Mirror, record.LastMirroredEpochs, topic) && s.stores(Source, record.MirrorPartitionState, topic)
}

// failsBack reports whether the source is copying from a promoted mirror that still has its reset marker.
func (s *snapshot) failsBack() bool {
	return s.mayFailBack() && s.isIn(Source, record.Mirroring) && s.isIn(Mirror, record.Stopped) &&
		slices.ContainsFunc(s.longest(Mirror).batches(), func(b *record.Batch) bool { return b.Control == record.MirrorPidReset })
}

// illness returns why a run has not left a healthy mirror, or "". A failover leaves records behind, a broker that is down keeps a
// stale tail, and a snapshot may have the sides swapped.
func (s *snapshot) illness() string {
	source, mirror := s.longest(Source), s.longest(Mirror)
	for _, m := range s.replicas {
		for _, x := range s.replicas {
			for offset := max(m.start(), x.start()); offset <= m.end() && offset < x.end(); offset++ {
				if a, b := m.content(offset), x.content(offset); a != "" && b != "" && a != b {
					return "different records"
				}
				retired := offset == m.end() && m.side != x.side && x.promotedAt(offset)
				if m.epochAt(offset) > x.epochAt(offset) && x.epochAt(offset) != none && !retired {
					return "different epochs"
				}
			}
		}
	}
	overlaps := func(b *record.Batch) bool { return b.Last >= mirror.start() && source.content(b.Last) != "" }
	switch {
	case s.mirrorLeads() && !s.failsBack():
		return "mirror ahead"
	case !slices.ContainsFunc(mirror.batches(), overlaps):
		return "no overlap"
	case s.isIn(Source, record.Failed) || s.isIn(Mirror, record.Failed):
		return "failed"
	case !mirror.hasRecords(mirror.start(), mirror.end()) && source.hasRecords(source.start(), mirror.start()):
		return "emptied"
	}
	return ""
}
