package audit

import (
	"slices"

	"mirrorsim/model/disk"
	"mirrorsim/model/mirror"
	"mirrorsim/model/node"
	"mirrorsim/model/plog"
	"mirrorsim/model/protocol"
	"mirrorsim/model/record"
	"mirrorsim/model/replica"
	"mirrorsim/scenarios/internal/kafka/logdir"
)

// lmeFromFlag is the Failback.LMEFrom of an LME in Options.LME.
const lmeFromFlag = "flag"

// predictFailback runs the truncation rules of the aligned revision on the two logs, if an LME is known. The truncated log then
// follows the promoted side's log start offset, as every mirror does.
func (c *comparison) predictFailback(given *LME) error {
	promoted, f := c.findLME(given)
	if f == nil {
		return nil
	}
	old := c.other(promoted)
	config, err := protocol.Revision("aligned")
	if err != nil {
		return err
	}
	offset := int64(record.NoPosition)
	if f.LME.Offset != nil && f.LME.Epoch >= 0 {
		offset = *f.LME.Offset
	} else {
		config.Marker = protocol.MarkerEpoch
	}
	log := old.modelLog(&config)
	f.Truncates, f.AlignedTo = old.Side, mirror.AlignmentOffset(log, &config, f.LME.Epoch, offset)
	f.TruncateTo, f.Stalls = fetchUntilAgreed(log, promoted.modelLog(&config), f.AlignedTo)
	kept := old.batchStart(f.TruncateTo) // truncation removes whole batches
	f.Discarded = old.recordsFrom(kept)
	if f.Survives = c.diverged() && kept > c.common.to; f.Survives {
		f.Surviving = old.recordsFrom(c.common.to) - f.Discarded
	}
	// A stalled fetch brings no log start offset. A log that ends below the leader's start is discarded without one.
	if start := c.logStartOf(promoted.Side); !f.Stalls || f.TruncateTo < start {
		f.Deleted = old.Records - old.recordsFrom(min(start, kept))
		if f.Deleted > 0 {
			f.DeletesBelow = start
		}
	}
	f.Lost = f.Discarded + f.Deleted - c.sharedRecordsFrom(old, max(kept, c.logStartOf(promoted.Side)))
	c.failback = f
	return nil
}

// sharedRecordsFrom counts the records of s from an offset on that the other log has too.
func (c *comparison) sharedRecordsFrom(s *scan, from int64) int64 {
	if from >= c.common.to {
		return 0
	}
	shared := s.recordsFrom(from) - s.recordsFrom(c.common.to)
	gaps := span{max(c.gaps.from, c.common.from, from), min(c.gaps.to, c.common.to)}
	if gaps.from >= gaps.to {
		return shared
	}
	own, other := newCursor(s, gaps.from), newCursor(c.other(s), gaps.from)
	defer own.reader.Close()
	defer other.reader.Close()
	for ; own.Offset < gaps.to; own.advance() {
		for other.Offset < own.Offset {
			other.advance()
		}
		if other.Offset != own.Offset {
			shared--
		}
	}
	return shared
}

// logStartOf returns the highest log start offset among a side's replicas, since any of them may lead.
func (a *partitionAudit) logStartOf(side Side) (start int64) {
	for _, r := range a.replicas {
		if r.in.side == side {
			start = max(start, r.localStart())
		}
	}
	return start
}

// fetchUntilAgreed truncates log from end until the leader accepts its last fetched epoch.
func fetchUntilAgreed(log, leader *plog.Log, end int64) (_ int64, stalls bool) {
	for end > log.Start() && log.EpochAt(end-1) >= 0 {
		epoch, epochEnd, ok := leader.EndOffsetFor(log.EpochAt(end - 1))
		next := leader.End() // after OFFSET_OUT_OF_RANGE
		if ok {
			next = replica.CutPoint(log, epoch, epochEnd)
		}
		if next >= end {
			return end, !ok
		}
		end = next
	}
	return end, false
}

// findLME returns the promoted side and its LME, or nil. A reset marker or stored LME is obsolete once both logs share
// later batches: that failback has already happened.
func (c *comparison) findLME(given *LME) (promoted *scan, _ *Failback) {
	if given != nil {
		return c.mirror, &Failback{LME: *given, LMEFrom: lmeFromFlag}
	}
	candidates := []*scan{c.mirror, c.source}
	for _, s := range candidates {
		if s.reset != nil && s.reset.offset >= c.matchedEnd && (promoted == nil || s.reset.epoch > promoted.reset.epoch) {
			promoted = s
		}
	}
	if promoted != nil {
		candidates = []*scan{promoted}
	}
	_, index, named := logdir.SplitName(c.result.Partition)
	for _, s := range candidates {
		stored, ok := s.replica.in.stored[partitionID{s.files.TopicID, index}]
		if named && ok && (s == promoted || c.matchedEnd > 0 && stored.Epoch >= c.matchedEpoch) {
			f := &Failback{LME: LME{Epoch: stored.Epoch}, LMEFrom: mirrorStateTopic}
			if stored.Offset >= 0 {
				f.LME.Offset = &stored.Offset
			}
			return s, f
		}
	}
	if promoted == nil || promoted.reset.lme < 0 && promoted.reset.offset > 0 { // the mirrored batches are gone
		return nil, nil
	}
	return promoted, &Failback{LME: LME{Epoch: promoted.reset.lme}, LMEFrom: "reset marker"}
}

// modelLog returns a log of the model with the same offsets and leader epochs, and one batch for each epoch.
func (s *scan) modelLog(config *protocol.Config) *plog.Log {
	epochs := s.epochCache()
	files := &disk.Partition{Start: s.Start, StartCheckpoint: s.Start, End: s.End, Epochs: slices.Clone(epochs)}
	for i, e := range epochs {
		end := s.End
		if i+1 < len(epochs) {
			end = epochs[i+1].Start
		}
		if e.Start < end {
			files.Batches = append(files.Batches, &record.Batch{Base: e.Start, Last: end - 1, LeaderEpoch: e.Epoch, ProducerID: record.NoProducer})
		}
	}
	var ignored node.Effects
	log := plog.Open(files, config, &ignored)
	if n := len(epochs); n > 0 && epochs[n-1].Start == s.End { // a leader that has not written yet
		log.AssignEpoch(epochs[n-1].Epoch, log.End(), &ignored)
	}
	return log
}

// epochCache returns the leader epoch cache. The checkpoint knows where an epoch began before compaction; the batches
// supply the epochs that a missing or stale checkpoint lacks.
func (s *scan) epochCache() []disk.Epoch {
	var cache []disk.Epoch
	for i, e := range slices.Concat(s.files.Epochs, s.epochs) {
		checkpointed := i < len(s.files.Epochs)
		if e.Start <= s.End && (checkpointed || len(cache) == 0 || e.Epoch > cache[len(cache)-1].Epoch) {
			cache = assignEpoch(cache, disk.Epoch{Epoch: e.Epoch, Start: max(e.Start, s.Start)})
		}
	}
	return cache
}

// lastEpoch returns the last entry of the leader epoch cache, or epoch -1.
func (s *scan) lastEpoch() disk.Epoch {
	if cache := s.epochCache(); len(cache) > 0 {
		return cache[len(cache)-1]
	}
	return disk.Epoch{Epoch: -1}
}

// assignEpoch appends e and keeps the cache strictly increasing, as Kafka's LeaderEpochFileCache does.
func assignEpoch(cache []disk.Epoch, e disk.Epoch) []disk.Epoch {
	if e.Epoch < 0 {
		return cache
	}
	n := len(cache)
	for n > 0 && (cache[n-1].Epoch >= e.Epoch || cache[n-1].Start >= e.Start) {
		n--
	}
	return append(cache[:n], e)
}
