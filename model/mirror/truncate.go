package mirror

import (
	"mirrorsim/model/event"
	"mirrorsim/model/id"
	"mirrorsim/model/kip1279"
	"mirrorsim/model/protocol"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// divergence is the first offset at which the log differs from the source's, and the source's log start offset at that time.
type divergence struct{ offset, sourceStart int64 }

// truncate truncates the leader's log. Committed group offsets may then point past its end.
func (l leader) truncate(offset int64, cause event.TruncateCause) {
	end := l.replica.Log.End()
	l.mergeSideLog()
	l.replica.TruncateOwn(offset, cause, l.Env)
	if l.replica.Log.End() == end {
		return
	}
	l.offsets.truncated, l.offsets.due = true, true
	if log := l.replica.Log; l.Config.TruncatesOnlyAtDivergence() && log.LastBatch() == nil && log.Start() > 0 {
		l.restartLog(log.Start()) // the deleted batches may have diverged too, and recovery would read them again
	}
}

// dropUnusedEpochs truncates at the log end. That removes no record, only the epoch cache entries that start there.
func (l leader) dropUnusedEpochs() {
	if log := l.replica.Log.View(); len(log.Epochs) > 0 && log.Epochs[len(log.Epochs)-1].Start >= log.End {
		l.replica.Log.TruncateTo(log.End, l.epoch(), event.Diverged, l.Out)
	}
}

// restartLog discards the leader's log and starts it at offset.
func (l leader) restartLog(offset int64) { l.replica.RestartOwn(offset, l.Env) }

func (l leader) truncateDivergence(d divergence) {
	l.truncate(d.offset, event.Diverged)
	l.dropIfBelow(d.sourceStart)
}

// dropIfBelow discards a log that lies wholly below the source's log start offset (below-source-start=drop).
func (l leader) dropIfBelow(sourceStart int64) {
	if l.isBelow(sourceStart) {
		l.restartLog(sourceStart)
	}
}

func (l leader) isBelow(sourceStart int64) bool {
	return l.Config.FetchRules().Discards(l.replica.Log.View(), sourceStart)
}

// verifiesLog reports whether alignment-wait includes the source.
func (l leader) verifiesLog() bool {
	_, source := l.Config.AlignmentWaits(l.supportsUnclean())
	return source
}

// verifyLog fetches and truncates, appending nothing, until a source leader in minEpoch or later reports no divergence. It then
// resumes the activity.
func (l leader) verifyLog(minEpoch int32) {
	if !l.verifiesLog() {
		l.resume()
		return
	}
	l.wait.on = onVerification
	l.startFetcher()
	l.fetcher.epoch = minEpoch
}

// verify handles a fetch response for verifyLog.
func (l leader) verify(action kip1279.Action, res *wire.FetchResponse) nextFetch {
	switch action.Kind {
	case kip1279.Restart:
		l.restartLog(action.Offset)
	case kip1279.Truncate:
		if l.truncate(action.Offset, event.Diverged); res.Code == wire.OK {
			l.dropIfBelow(res.LogStart)
		}
	case kip1279.Retry:
		return fetchLater
	case kip1279.Append:
		l.stopFetcher()
		l.resume()
		return fetchNoMore
	}
	return fetchNow
}

// uncleanRecovery is the activity of ULE_RECOVERY, which follows an unclean leader election on the source. It truncates the records
// that the source lost and waits for every replica, even an offline one, so that no local election can bring them back.
type uncleanRecovery struct{ truncated bool }

func (r *uncleanRecovery) run(l leader) {
	if !r.truncated {
		l.stopFetcher()
		d := l.divergence
		if d != nil && l.refillsBeforeTruncating(d.offset, record.NoPosition) { // the cleaner has run since the fetcher found the divergence
			return
		}
		r.truncated = true
		if d == nil { // a new leader has to find the divergence again
			l.verifyLog(record.NoPosition)
			return
		}
		l.divergence = nil
		if l.Config.OnDivergence() != protocol.DivergenceFails { // under which the fetcher has truncated already
			l.truncateDivergence(*d)
		}
	}
	if l.replicated(l.replica.Laggard(protocol.WaitAll, l.Env) == id.None) {
		l.transitionTo(record.Mirroring)
	}
}
