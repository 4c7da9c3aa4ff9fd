package plog_test

import (
	"slices"

	"mirrorsim/model/disk"
	"mirrorsim/model/plog"
	"mirrorsim/model/record"
)

// plainLog is the specification that the property test compares the log with: a slice of batches from which everything
// is computed anew at every question.
type plainLog struct {
	clears         bool // D21
	start, end, hw int64
	gone           []*record.Batch // removed by retention: recovery still reads them
	batches        []*record.Batch
	epochs         []disk.Epoch

	applied    []*record.Batch           // the batches that producer state reflects
	snapshots  map[int64][]*record.Batch // applied, by offset
	loaded     int64                     // offset of the snapshot that was loaded last
	replayed   int64                     // log end at that time
	replicated int64                     // markers below it do not hold back the last stable offset
	unstable   int64
	aborts     []plog.AbortedTransaction
}

func (m *plainLog) add(b *record.Batch) {
	m.batches, m.applied = append(slices.Clip(m.batches), b), append(slices.Clip(m.applied), b)
	m.end = b.Last + 1
	m.addEpoch(b.LeaderEpoch, b.Base)
	m.indexAborts(b.Base)
	m.markReplicated(0)
}

func (m *plainLog) rejects(b *record.Batch) bool {
	return !b.Transactional && slices.ContainsFunc(m.transactions(), func(t span) bool {
		return t.producer == b.ProducerID && t.marker < 0 && t.start > m.lastReset()
	})
}

// reload starts from the newest usable snapshot.
func (m *plainLog) reload() {
	usable := map[int64][]*record.Batch{}
	m.loaded = 0
	for offset, applied := range m.snapshots {
		if offset > m.start && offset <= m.end {
			usable[offset], m.loaded = applied, max(m.loaded, offset)
		}
	}
	m.applied = slices.Concat(usable[m.loaded], m.read(m.loaded, m.end))
	usable[m.end] = m.applied
	m.snapshots, m.replicated, m.replayed = usable, m.loaded, m.end
}

func (m *plainLog) commit(hw int64) {
	m.hw = min(max(hw, m.start), m.end)
	m.markReplicated(m.hw)
}

// addEpoch keeps the entries that a new one leaves standing.
func (m *plainLog) addEpoch(epoch int32, start int64) {
	if n := len(m.epochs); n > 0 && m.epochs[n-1].Epoch == epoch && m.epochs[n-1].Start <= start {
		return
	}
	m.epochs = slices.DeleteFunc(slices.Clone(m.epochs), func(e disk.Epoch) bool {
		return e.Epoch >= epoch || e.Start >= start
	})
	m.epochs = append(m.epochs, disk.Epoch{Epoch: epoch, Start: start})
}

func (m *plainLog) dropEpochs() {
	m.epochs = slices.DeleteFunc(slices.Clone(m.epochs), func(e disk.Epoch) bool { return e.Start >= m.end })
}

func (m *plainLog) truncate(offset int64) {
	if offset < m.end {
		m.batches = slices.DeleteFunc(slices.Clone(m.batches), func(b *record.Batch) bool { return b.Last >= offset })
		m.gone = slices.DeleteFunc(slices.Clone(m.gone), func(b *record.Batch) bool { return b.Last >= offset })
		m.start, m.end = min(m.start, offset), offset
		m.reload()
		m.indexAborts(offset)
		if m.hw >= offset {
			m.commit(offset)
		}
	}
	m.dropEpochs()
}

func (m *plainLog) restart(offset int64) {
	*m = plainLog{clears: m.clears, start: offset, end: offset, hw: offset, unstable: offset}
}

func (m *plainLog) moveStart(offset int64) {
	offset = min(offset, m.hw)
	if offset <= m.start {
		return
	}
	m.start = offset
	for len(m.batches) > 0 && m.batches[0].Last < offset {
		m.gone = append(slices.Clip(m.gone), m.batches[0])
		m.batches = m.batches[1:]
	}
	m.markReplicated(offset)
	m.raiseEpochs(offset)
}

func (m *plainLog) raiseEpochs(offset int64) {
	var left []disk.Epoch
	for i, e := range m.epochs {
		if i+1 == len(m.epochs) || m.epochs[i+1].Start > offset {
			left = append(left, disk.Epoch{Epoch: e.Epoch, Start: e.Start})
		}
	}
	if len(left) > 0 {
		left[0].Start = max(left[0].Start, offset)
	}
	m.epochs = left
}

// recover keeps what a power loss left: the first batches and entries. hw and start are the checkpoints.
func (m *plainLog) recover(batches, entries int, hw, start int64) {
	m.batches, m.epochs = m.batches[:batches], m.epochs[:entries]
	if batches > 0 {
		start = min(m.start, max(start, m.batches[0].Base))
		if entries > 0 && m.epochs[0].Start == m.start {
			m.epochs[0].Start = start
		}
		m.start = start
	}
	m.applied, m.end = slices.Concat(m.gone, m.batches), 0
	for _, b := range m.applied {
		m.end = b.Last + 1
		if n := len(m.epochs); n == 0 || b.LeaderEpoch > m.epochs[n-1].Epoch {
			m.addEpoch(b.LeaderEpoch, b.Base)
		}
	}
	if m.end < m.start {
		m.restart(m.start)
	}
	m.dropEpochs()
	m.raiseEpochs(m.start)
	m.indexAborts(0)
	m.snapshots = map[int64][]*record.Batch{m.end: m.applied}
	m.reload()
	m.commit(hw)
}

func (m *plainLog) epochAt(offset int64) int32 {
	epoch := int32(-1)
	for _, e := range m.epochs {
		if e.Start <= offset {
			epoch = e.Epoch
		}
	}
	return epoch
}

// endOffsetFor is section 4 of the design, sentence by sentence.
func (m *plainLog) endOffsetFor(epoch int32) answer {
	n := len(m.epochs)
	switch {
	case epoch == -1 || n == 0:
		return answer{-1, -1, false}
	case epoch == m.epochs[n-1].Epoch:
		return answer{epoch, m.end, true}
	case epoch < m.epochs[0].Epoch:
		return answer{epoch, m.epochs[0].Start, true}
	case epoch > m.epochs[n-1].Epoch:
		return answer{-1, -1, false}
	}
	var found answer
	for i := range n - 1 {
		if m.epochs[i].Epoch <= epoch {
			found = answer{m.epochs[i].Epoch, m.epochs[i+1].Start, true}
		}
	}
	return found
}

func (m *plainLog) lastReset() int64 {
	at := int64(-1)
	for _, b := range m.applied {
		if b.Control == record.MirrorPidReset {
			at = b.Base
		}
	}
	return at
}

// producers is the ids with a batch above the newest reset.
func (m *plainLog) producers() []int64 {
	var ids []int64
	for _, b := range m.applied {
		if b.HasProducer() && b.Base > m.lastReset() {
			ids = append(ids, b.ProducerID)
		}
	}
	slices.Sort(ids)
	return slices.Compact(ids)
}

// newest is the newest data batches of a producer in its newest epoch, at most five, oldest first.
func (m *plainLog) newest(producer int64) (epoch int16, batches []*record.Batch) {
	var loaded []*record.Batch
	for _, b := range m.applied {
		if b.ProducerID != producer || b.Base <= m.lastReset() {
			continue
		}
		if b.ProducerEpoch != epoch || b.IsData() && b.Last < m.loaded {
			batches = nil
		}
		epoch = b.ProducerEpoch
		if b.IsData() {
			batches = append(batches, b)
		}
		if b.Last < m.loaded {
			loaded = batches
		} else if b == m.lastReplayed(producer) && len(loaded) > 0 &&
			loaded[0].ProducerEpoch == epoch && !slices.Contains(batches, loaded[0]) {
			batches = slices.Concat(loaded, batches) // the replay ended in the snapshot's epoch
		}
	}
	return epoch, batches[max(0, len(batches)-5):]
}

func (m *plainLog) lastReplayed(producer int64) (last *record.Batch) {
	for _, b := range m.applied {
		if b.ProducerID == producer && b.Last < m.replayed {
			last = b
		}
	}
	return last
}

// span is one transaction: between two resets each producer has one at a time.
type span struct {
	producer      int64
	epoch         int16
	start, marker int64 // marker is -1 while it is open
	aborted       bool
}

// transactions walks the log and pairs each transactional batch with the marker that ends it.
func (m *plainLog) transactions() []span {
	var all []span
	resetAt := int64(-1)
	for _, b := range m.applied {
		if b.Control == record.MirrorPidReset {
			resetAt = b.Base
			if m.clears {
				all = slices.DeleteFunc(all, func(t span) bool { return t.marker < 0 })
			}
		}
		if !b.Transactional || !b.HasProducer() {
			continue
		}
		mine := func(t span) bool { return t.producer == b.ProducerID && t.marker < 0 }
		if b.IsData() {
			i := slices.IndexFunc(all, func(t span) bool { return mine(t) && t.start > resetAt })
			if i < 0 {
				all = append(all, span{b.ProducerID, b.ProducerEpoch, b.Base, -1, false})
			} else {
				all[i].epoch = b.ProducerEpoch
			}
			continue
		}
		best := -1
		for i, t := range all {
			if mine(t) && t.epoch == b.ProducerEpoch {
				best = i
			}
		}
		for i := len(all) - 1; i >= 0 && best < 0; i-- {
			if mine(all[i]) && all[i].epoch < b.ProducerEpoch {
				best = i
			}
		}
		if best < 0 {
			best = slices.IndexFunc(all, func(t span) bool { return mine(t) && t.start > resetAt })
		}
		if best >= 0 {
			all[best].marker, all[best].aborted = b.Base, b.Control == record.Abort
		}
	}
	return all
}

func (m *plainLog) lastStable() int64 { return min(m.hw, m.unstable) }

func (m *plainLog) markReplicated(offset int64) {
	m.replicated, m.unstable = max(m.replicated, offset), m.end
	for _, t := range m.transactions() {
		if t.marker < 0 || t.marker >= m.replicated {
			m.unstable = min(m.unstable, t.start)
		}
	}
	if m.unstable < m.start {
		m.unstable = m.end
		if len(m.batches) > 0 {
			m.unstable = m.batches[0].Base
		}
	}
}

func (m *plainLog) openStarts() [][2]int64 {
	var open [][2]int64
	for _, t := range m.transactions() {
		if t.marker < 0 {
			open = append(open, [2]int64{t.producer, t.start})
		}
	}
	slices.SortFunc(open, func(a, b [2]int64) int { return slices.Compare(a[:], b[:]) })
	return open
}

// indexAborts rebuilds the index for the markers at or after from.
func (m *plainLog) indexAborts(from int64) {
	m.aborts = slices.DeleteFunc(m.aborts, func(t plog.AbortedTransaction) bool { return t.Last >= from })
	for _, t := range m.transactions() {
		if t.aborted && t.marker >= from {
			m.aborts = append(m.aborts, plog.AbortedTransaction{ProducerID: t.producer, First: t.start, Last: t.marker})
		}
	}
	slices.SortFunc(m.aborts, func(a, b plog.AbortedTransaction) int { return int(a.Last - b.Last) })
}

func (m *plainLog) aborted() []plog.AbortedTransaction {
	for i, t := range m.aborts {
		if t.Last >= m.start {
			return m.aborts[i:]
		}
	}
	return nil
}

// read is the whole batches below bound that hold an offset at or above from.
func (m *plainLog) read(from, bound int64) []*record.Batch {
	var found []*record.Batch
	for _, b := range m.batches {
		if b.Last >= from && b.Last < bound {
			found = append(found, b)
		}
	}
	return found
}
