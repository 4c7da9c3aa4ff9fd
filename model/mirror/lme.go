package mirror

import (
	"math"
	"slices"

	"mirrorsim/model/plog"
	"mirrorsim/model/protocol"
	"mirrorsim/model/record"
)

// position is a last mirrored epoch (LME) and the offset after the last mirrored record. A stop records it. The two clusters' logs
// agree up to there, so a later mirror between them truncates only the rest. A part that the marker option omits is -1.
type position struct {
	epoch  int32
	offset int64
}

// noPosition means that nothing was mirrored.
var noPosition = position{record.NoPosition, record.NoPosition}

func later(x, y position) position {
	if y.epoch > x.epoch || y.epoch == x.epoch && y.offset > x.offset {
		return y
	}
	return x
}

// AlignmentOffset returns the offset to which alignment truncates log: the end of the last mirrored epoch in log, or the last
// mirrored offset if that is lower. It returns 0 if nothing was mirrored, and under lookup-above=cut-all if the LME is above every
// epoch in log.
func AlignmentOffset(log *plog.Log, config *protocol.Config, epoch int32, offset int64) int64 {
	byEpoch, byOffset := config.MarkerParts()
	at := log.End()
	switch {
	case !byEpoch && !byOffset:
		return at
	case position{epoch: epoch, offset: offset} == noPosition:
		return 0
	}
	if byEpoch {
		switch _, epochEnd, ok := log.EndOffsetFor(epoch); {
		case ok:
			at = min(at, epochEnd)
		case log.LatestEpoch() >= 0 && !config.AboveKeepsAll(): // the LME is above every local epoch
			at = 0
		}
	}
	if byOffset {
		at = min(at, max(offset, 0))
	}
	return at
}

// truncationOffset is AlignmentOffset, unless a custom rule overrides it.
func truncationOffset(c *protocol.Config, log *plog.Log, lme position) int64 {
	offset := AlignmentOffset(log, c, lme.epoch, lme.offset)
	if c.Rules != nil && c.Rules.TruncationOffset != nil {
		in := protocol.TruncationInput{Log: log, LastMirroredEpoch: lme.epoch, LastMirroredOffset: lme.offset, Default: offset}
		return min(max(c.Rules.TruncationOffset(in), 0), log.End())
	}
	return offset
}

// holdsRecords reports whether log has a batch other than the markers that a stop appends.
func holdsRecords(log *plog.Log) bool {
	return log.LastMirroredEpoch() >= 0
}

// stopRules holds the inputs from which a stop computes its LME and its new leader epoch.
type stopRules struct {
	config      *protocol.Config
	epochRange  uint8 // which of the 16 ranges of stop-bump=own-era is this cluster's
	log         *plog.Log
	leaderEpoch int32
	run         mirrorRun
}

// hasNoEpoch reports whether there is no epoch to record. The epoch cache keeps its last entry when every record is deleted, and
// epoch-source=cache records that.
func (r stopRules) hasNoEpoch() bool {
	const none = record.NoPosition
	return r.log.LastBatch() == nil && (r.log.End() == 0 || r.config.RecordedEpoch(none, none, r.log.LatestEpoch(), none) < 0)
}

// lme returns the position to record for a log that is not empty. The epoch is that of the newest batch other than an ABORT or reset
// marker, because those could be an earlier attempt's own. A lower epoch is safe: the failback only copies more again.
func (r stopRules) lme() position {
	if r.run.hasLME && r.recomputesLME() {
		lme := r.endOfMirrored()
		if lme != noPosition {
			lme.epoch = r.recordedEpoch(lme.epoch)
		}
		return lme
	}
	lme := noPosition
	byEpoch, byOffset := r.config.MarkerParts()
	if byEpoch {
		lme.epoch = r.recordedEpoch(r.log.LastMirroredEpoch())
		if custom := r.config.Rules; custom != nil && custom.LastMirroredEpoch != nil {
			lme.epoch = max(-1, custom.LastMirroredEpoch(r.input(lme.epoch)))
		}
	}
	if byOffset {
		lme.offset = r.log.End()
	}
	return lme
}

// recordedEpoch returns the epoch of the last mirrored batch, or the substitute that epoch-source selects.
func (r stopRules) recordedEpoch(mirrored int32) int32 {
	return r.config.RecordedEpoch(mirrored, r.log.LastBatchEpoch(), r.log.LatestEpoch(), r.leaderEpoch)
}

// recomputesLME reports whether a repeated stop can derive the exact LME from its own log. This needs marker-rerun=keep-longest,
// position-end=hw, and stop-bump=own-era, whose epochs tell the stop's own markers from mirrored ones.
func (r stopRules) recomputesLME() bool {
	byEpoch, byOffset := r.config.MarkerParts()
	_, longest := r.config.KeepsFirstPosition()
	_, ownEpochs := r.config.OwnsEpoch(0, r.epochRange)
	return byEpoch && byOffset && longest && ownEpochs && r.config.PositionAwaitsHW()
}

// endOfMirrored returns the end of the log without the markers of an earlier attempt at this stop.
func (r stopRules) endOfMirrored() position {
	for _, b := range slices.Backward(r.log.Read(r.log.Start(), r.log.End(), math.MaxInt32)) {
		if own, _ := r.config.OwnsEpoch(b.LeaderEpoch, r.epochRange); !own || b.LeaderEpoch <= r.run.lme.epoch {
			return position{b.LeaderEpoch, b.Last + 1}
		}
		if b.Base == r.run.lme.offset {
			return r.run.lme // the markers start there, even if the cleaner has since removed the aborted batches before them
		}
	}
	return noPosition
}

// overwritesLME reports whether the write replaces an LME that this run has already recorded (marker-rerun). Keeping the first is
// normally right, because the log may by now end in the stop's own markers. It is wrong if this leader mirrored a different amount
// than the one that recorded it. earlyRerun says that the stop is repeated and that no step before this one appends.
func (r stopRules) overwritesLME(earlyRerun bool) bool {
	keeps, longest := r.config.KeepsFirstPosition()
	switch {
	case !keeps:
		return true
	case !r.run.hasLME: // so this log has no markers yet, and its LME beats a write of the previous leader that is still in flight
		return earlyRerun && r.config.AwaitsPosition() && r.recomputesLME()
	case r.recomputesLME(): // this leader's log decides, whether it is longer or shorter
		return r.endOfMirrored().offset != r.run.lme.offset
	}
	_, byOffset := r.config.MarkerParts() // otherwise only evidence that more was mirrored counts
	return holdsRecords(r.log) && (r.run.lme == noPosition || longest && byOffset && r.log.MirroredEnd() > r.run.lme.offset)
}

// bumpTarget returns the leader epoch that the stop asks for (stop-bump). requested is the target of this leader's last bump.
func (r stopRules) bumpTarget(lme, requested int32) (target int32, needed bool) {
	epoch := r.leaderEpoch
	if own, ownEpochs := r.config.OwnsEpoch(requested, r.epochRange); ownEpochs && !own {
		epoch = max(epoch, requested) // a bump into the source's range may still be in flight
	}
	last := r.log.LastBatchEpoch()
	if r.config.StopBump == protocol.BumpIfNotAbove { // upstream reads the cache, which has a new leader's own epoch
		last = max(last, r.log.LatestEpoch())
	}
	target, needed = r.config.BumpTarget(epoch, last, lme, r.epochRange)
	if custom := r.config.Rules; custom != nil && custom.BumpEpoch != nil {
		target = custom.BumpEpoch(r.input(target))
		needed = target > r.leaderEpoch
	}
	return target, needed
}

func (r stopRules) input(epoch int32) protocol.StopInput {
	return protocol.StopInput{Log: r.log, LeaderEpoch: r.leaderEpoch, Default: epoch}
}
