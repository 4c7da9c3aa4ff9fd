package mirror

import (
	"mirrorsim/model/kip1279"
	"mirrorsim/model/protocol"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// followSource applies a fetch response to the log. It is all that MIRRORING does.
func (l leader) followSource(action kip1279.Action, res *wire.FetchResponse) nextFetch {
	switch {
	case action.Kind == kip1279.Append && l.keepsDeletedTransaction(res.LogStart):
		l.replica.Log.MoveStart(res.LogStart, l.Out) // the records are deleted, not truncated
		l.restartLog(res.LogStart)
		return fetchNow
	case action.Kind == kip1279.Append:
		return l.appendFetched(res)
	case l.state != record.Mirroring: // a stop that removes the fetcher late must not lose its markers
	case action.Kind == kip1279.Truncate:
		return l.diverged(divergence{action.Offset, res.LogStart}, action.Next)
	case action.Kind == kip1279.Restart && action.Next == kip1279.ULERecovery: // whose truncation then discards the log
		return l.diverged(divergence{l.replica.Log.End(), res.LogStart}, action.Next)
	case action.Kind == kip1279.Restart:
		l.restartLog(action.Offset)
		return fetchNow
	}
	return fetchLater
}

// keepsDeletedTransaction reports whether a transaction is open in a log that shares no offset with the source's. The source may have
// restarted its log there with another history, so the marker may never come (below-source-start=drop-transactions).
func (l leader) keepsDeletedTransaction(sourceStart int64) bool {
	log := l.replica.Log
	return sourceStart >= log.End() && l.state == record.Mirroring && l.Config.DropsDeletedTransactions() && log.OpenTransactions() != nil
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
	before := log.End()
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
	log.FinishAppend(before)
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

// diverged truncates local records that the source does not have, and moves the partition to the next state.
func (l leader) diverged(d divergence, next kip1279.State) nextFetch {
	switch l.Config.OnDivergence() {
	case protocol.DivergenceIgnored:
		return fetchLater
	case protocol.DivergenceFails:
		l.truncateDivergence(d) // the prototype's fetcher truncates before it reports the divergence
		l.stopFetcher()
	}
	switch {
	case next == kip1279.Mirroring:
		l.truncateDivergence(d)
		return fetchNow
	case next == kip1279.Failed:
		l.fail(record.SourceDiverged)
	case !l.leaving():
		l.divergence = &d
		l.transitionTo(record.UleRecovery)
	}
	return fetchLater
}
