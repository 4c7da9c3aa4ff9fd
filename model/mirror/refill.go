package mirror

import (
	"mirrorsim/model/kip1279"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// Under divergence=refill-first the leader refills its compaction gaps from the source before it truncates. Package refill explains why.

// refillsBefore reports whether the fetcher has to fill the side log before it acts on a response.
func (l leader) refillsBefore(action kip1279.Action, res *wire.FetchResponse) bool {
	log := l.replica.Log
	switch {
	case !l.Config.RefillsGaps(), l.wait.on != onVerification && l.state != record.Mirroring:
		return false
	case action.Kind == kip1279.Truncate:
		return l.side.Defers(log, action.Offset, res)
	case action.Kind != kip1279.Append:
		return false
	case l.side.Defers(log, log.End(), res):
		return true
	}
	l.mergeSideLog()
	return false
}

// refillsBeforeTruncating reports whether the activity has to wait for the side log before it truncates. It runs again when a source
// leader in minEpoch or later has filled that.
func (l leader) refillsBeforeTruncating(offset int64, minEpoch int32) bool {
	if !l.Config.RefillsGaps() || !l.side.DefersTruncation(l.replica.Log, offset, 0) {
		return false
	}
	l.wait.on = onRefill
	l.startFetcher()
	l.fetcher.epoch = minEpoch
	return true
}

// fillSideLog handles the response to a fetch for the side log.
func (l leader) fillSideLog(res *wire.FetchResponse) nextFetch {
	l.source.timeouts = 0
	switch {
	case res.Code != wire.OK && res.Code != wire.OffsetOutOfRange:
		return fetchLater
	case l.side.NeedsCorrupt(l.replica.Log, res):
		l.fail(record.CorruptBatch)
		return fetchNoMore
	case l.DiskFull:
		l.fail(record.StorageError)
		return fetchNoMore
	case !l.side.Add(l.replica.Log, res, res.HighWatermark):
		return fetchLater
	case l.side.Filling() || l.wait.on != onRefill:
		return fetchNow
	}
	l.stopFetcher()
	l.resume()
	return fetchNoMore
}

// mergeSideLog restores the records of the side log, if there is one.
func (l leader) mergeSideLog() {
	if l.side.MergeInto(l.replica.Log, l.Out) {
		l.replica.Rewritten(l.Env)
	}
}
