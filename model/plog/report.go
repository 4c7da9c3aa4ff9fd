package plog

import (
	"encoding/binary"

	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/node"
)

// Report emits what the replica holds, read from the real structures: one ReplicaReported with the digest of the log,
// then its cache entries, then its producer entries. An open transaction whose entry a reset removed has a row only if it began below the
// log start offset, where the batches of the log do not show it.
func (l *Log) Report(cause event.ReportCause, leaderEpoch int32, out *node.Effects) {
	l.checkReload(cause)
	orphans := l.deletedOrphans()
	out.Report(typed.ReplicaReported{
		Partition:       l.files.ID,
		LeaderEpoch:     leaderEpoch,
		LogStart:        l.files.Start,
		LogEnd:          l.files.End,
		HighWatermark:   l.hw,
		EpochEntries:    int32(len(l.files.Epochs)),
		ProducerEntries: int32(len(l.state.Producers) + len(orphans)),
		Cause:           cause,
		Digest:          l.digest(),
	}.Pack())
	for _, entry := range l.files.Epochs {
		out.Report(typed.EpochReported{Partition: l.files.ID, Epoch: entry.Epoch, Start: entry.Start}.Pack())
	}
	for i := range l.state.Producers {
		p := &l.state.Producers[i]
		out.Report(typed.ProducerReported{
			Partition:        l.files.ID,
			ProducerID:       p.ID,
			ProducerEpoch:    int32(p.Epoch),
			LastSequence:     lastBatchOf(p).LastSequence,
			TransactionStart: l.state.openStart(p.ID),
			LastOffset:       lastBatchOf(p).Last,
		}.Pack())
	}
	for _, orphan := range orphans {
		out.Report(orphan.Pack())
	}
}

// deletedOrphans returns a row for each open transaction that began below both the last reset marker and the log start offset.
func (l *Log) deletedOrphans() (rows []typed.ProducerReported) {
	for _, t := range l.state.Open {
		if t.Start < min(l.state.ResetEnd, l.files.Start) {
			rows = append(rows, typed.ProducerReported{
				Partition:        l.files.ID,
				ProducerID:       t.ProducerID,
				ProducerEpoch:    int32(t.ProducerEpoch),
				LastSequence:     -1,
				TransactionStart: t.Start,
				LastOffset:       -1,
				Orphaned:         true,
			})
		}
	}
	return rows
}

// reportReload reports the log after producer state was reloaded, if records have been deleted. Which producers of
// deleted records survive depends on snapshots and segments, which no other event shows.
func (l *Log) reportReload(leaderEpoch int32, out *node.Effects) {
	if l.files.Start > 0 {
		l.Report(event.ReportReloaded, leaderEpoch, out)
	}
}

// openStart is where the producer's open transaction starts, -1 if it has none above the newest reset.
func (s *producerState) openStart(id int64) int64 {
	if t := s.Current(id); t != nil {
		return t.Start
	}
	return -1
}

// digest is event.MixBatch over the batches from the log start, starting at 0: computed by walking the log, so that it
// says what is there and not what was believed to be appended.
func (l *Log) digest() uint64 {
	var h uint64
	for _, b := range l.files.Batches {
		h = event.MixBatch(h, b)
	}
	return h
}

// AppendState appends the state in memory in a canonical form for fingerprints; the disk appends the files.
func (l *Log) AppendState(dst []byte) []byte {
	dst = word(dst, l.hw)
	dst = l.state.AppendState(dst)
	dst = word(word(dst, l.firstUnstable), int64(len(l.unreplicated)))
	for _, t := range l.unreplicated {
		dst = word(word(dst, t.start), t.marker)
	}
	return dst
}

// AppendState appends what is known of producers.
func (s *producerState) AppendState(dst []byte) []byte {
	dst = word(word(word(dst, s.ResetEnd), int64(len(s.Producers))), int64(len(s.Open)))
	for i := range s.Producers {
		p := &s.Producers[i]
		dst = word(word(dst, p.ID), int64(p.CoordinatorEpoch)<<32|int64(uint16(p.Epoch))<<8|int64(p.Count))
		for _, a := range p.Recent[:p.Count] {
			dst = word(word(word(dst, int64(a.FirstSequence)<<32|int64(a.LastSequence)), a.Base), a.Last)
		}
	}
	for _, t := range s.Open {
		dst = word(word(word(dst, t.ProducerID), int64(t.CoordinatorEpoch)<<16|int64(uint16(t.ProducerEpoch))), t.Start)
	}
	return dst
}

func word(dst []byte, w int64) []byte { return binary.LittleEndian.AppendUint64(dst, uint64(w)) }
