package mirror

import (
	"mirrorsim/model/protocol"
	"mirrorsim/model/record"
	"mirrorsim/model/replica"
	"mirrorsim/model/wire"
)

// followSource applies a fetch response to the log. It is all that MIRRORING does.
func (l leader) followSource(res *wire.FetchResponse) nextFetch {
	log, outOfRange := l.replica.Log, res.Code == wire.OffsetOutOfRange
	switch {
	case res.Code == wire.OK && !res.Diverging:
		return l.appendFetched(res)
	case l.state != record.Mirroring: // a stop that removes the fetcher late must not lose its markers
	case res.Code == wire.OK:
		return l.diverged(divergence{replica.CutPoint(log, res.DivergingEpoch, res.DivergingOffset), res.LogStart})
	case outOfRange && l.endsBelow(res.LogStart):
		return l.restartAt(res.LogStart)
	case outOfRange && res.LogEnd < log.End():
		return l.diverged(divergence{res.LogEnd, res.LogStart})
	}
	return fetchLater
}

// appendFetched appends the batches and follows the source's log start offset: up to the local high watermark, or at once under
// below-source-start=drop.
func (l leader) appendFetched(res *wire.FetchResponse) nextFetch {
	if len(res.Batches) > 0 && l.replica.AwaitsTruncation(l.Env) {
		return fetchLater
	}
	log := l.replica.Log
	if l.Config.DropsBelowSourceStart() {
		log.MoveStart(res.LogStart, l.Out) // first, because a reset marker would expose transactions that the source has deleted
	}
	for _, b := range res.Batches {
		if !l.admit(b) {
			return fetchLater
		}
		if l.replica.StartsInside(b) {
			l.restartLog(b.Base)
		}
		b = asMirrored(l.Config, b, l.epoch())
		l.replica.PrepareCopy(b, res, l.Env)
		l.replica.AppendMirrored(b, l.Env)
		if log.End() <= b.Base {
			l.fail(record.AppendRejected)
			return fetchLater
		}
	}
	if start := min(res.LogStart, log.HighWatermark()); start > log.Start() {
		log.MoveStart(start, l.Out)
	}
	if len(res.Batches) == 0 {
		// MirrorFetcherThread.validateLeaderEpoch takes an empty response as epoch -1, which is near local epochs 0 and 1.
		l.admitEpoch(record.NoPosition)
	}
	l.fetcher.stale = false
	l.clearFailures()
	return fetchNow
}

// admit reports whether b may be appended. It fails the partition if fetching b again would not help.
func (l leader) admit(b *record.Batch) bool {
	switch {
	case b.Base < l.replica.Log.End() && (l.state != record.Mirroring || !l.replica.StartsInside(b)): // overlaps the log
	case !b.Intact():
		l.fail(record.CorruptBatch)
	case l.DiskFull:
		l.fail(record.StorageError)
	case b.LeaderEpoch > l.fetcher.epoch && (l.fetcher.stale || l.Config.FailsOnFirstError()):
		l.fail(record.StaleSource)
	case b.LeaderEpoch > l.fetcher.epoch:
		l.fetcher.stale = true // refresh the source's metadata once
	default:
		return l.admitEpoch(l.Config.MirroredEpoch(b.LeaderEpoch, l.epoch()))
	}
	return false
}

// asMirrored returns b as the destination stores it: unchanged, unless batch-epoch or producer-ids rewrites it.
func asMirrored(c *protocol.Config, b *record.Batch, leaderEpoch int32) *record.Batch {
	epoch := c.MirroredEpoch(b.LeaderEpoch, leaderEpoch)
	producer, _ := c.MirroredProducer(b.ProducerID)
	if epoch == b.LeaderEpoch && producer == b.ProducerID {
		return b
	}
	if producer != b.ProducerID {
		b = b.WithProducer(producer)
	}
	return b.At(b.Base, epoch)
}

// diverged handles local records that the source does not have, as the divergence option says.
func (l leader) diverged(d divergence) nextFetch {
	option := l.Config.OnDivergence()
	if option == protocol.DivergenceFails {
		l.truncateDivergence(d) // the prototype's fetcher truncates before it reports the divergence
		l.stopFetcher()
	}
	switch {
	case option >= protocol.DivergenceFails && l.supportsUnclean():
		if !l.leaving() {
			l.divergence = &d
			l.transitionTo(record.UleRecovery)
		}
	case option == protocol.DivergenceFails:
		l.fail(record.SourceDiverged)
	case option == protocol.DivergenceTruncates, option == protocol.DivergenceRecovers:
		l.truncateDivergence(d)
		return fetchNow
	}
	return fetchLater
}

// restartAt discards the log, because the source has deleted the records that would follow it. The discarded records may have
// diverged unnoticed, so they go through ULE_RECOVERY where the topic and the options allow it.
func (l leader) restartAt(sourceStart int64) nextFetch {
	recovers := l.supportsUnclean() && l.Config.OnDivergence() == protocol.DivergenceRecovers && l.Config.DropsBelowSourceStart()
	if log := l.replica.Log; recovers && log.Start() < log.End() {
		return l.diverged(divergence{log.End(), sourceStart})
	}
	l.restartLog(sourceStart)
	return fetchNow
}
