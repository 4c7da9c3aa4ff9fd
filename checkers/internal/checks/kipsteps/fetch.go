package kipsteps

import (
	"fmt"
	"slices"

	"mirrorsim/checkers/ledger"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// fetcher is a leader's mirror fetcher.
type fetcher struct {
	running   bool
	answers   answers // that the source has sent since the last one was applied
	sourceHW  int64   // the source's highest high watermark at any answer to this fetcher
	responded bool    // it has had a response since it found the source's leader
	due       truncation
}

// answers is a source's response to a mirror fetch. With duplicated or late requests there can be several.
type answers struct {
	count            uint8 // 2 stands for any that differ, and then nobody knows which one the fetcher gets
	lastEpoch        int32 // in the request
	position         position
	logStart, logEnd int64 // the bounds of the source's log, if the position is out of range
}

// position is what a leader tells a fetcher about the end of the fetcher's log (KIP-595).
type position struct {
	outOfRange, diverging bool
	epoch                 int32 // the last one that the logs may share, if diverging
	end                   int64 // where it ends on the leader
}

func (p position) String() string {
	switch {
	case p.outOfRange:
		return "OFFSET_OUT_OF_RANGE"
	case p.diverging:
		return fmt.Sprintf("a divergence where epoch %d ends, at offset %d", p.epoch, p.end)
	}
	return "no divergence"
}

// truncation is what the last response requires of the log.
type truncation struct {
	needed, known bool
	offset        int64
}

// endOfEpoch returns the largest epoch of a log at or below the given one, and where that ends. ok is false for an epoch above them all.
func endOfEpoch(log *ledger.Shadow, epoch int32) (found int32, end int64, ok bool) {
	if newest := log.NewestEpoch().Epoch; epoch >= newest {
		return epoch, log.End, epoch == newest
	}
	epochs := log.Epochs()
	i := slices.IndexFunc(epochs, func(e ledger.Epoch) bool { return e.Epoch > epoch })
	if i > 0 {
		epoch = epochs[i-1].Epoch
	}
	return epoch, epochs[i].Start, true
}

// sourceAnswered checks the source's half of Add 8: it reports the exact offset where its epoch ends.
func (j *judge) sourceAnswered(log *ledger.Shadow, answer typed.FetchAnswered) position {
	got := position{outOfRange: answer.Code == wire.OffsetOutOfRange}
	if answer.Diverging {
		got = position{diverging: true, epoch: answer.DivergingEpoch, end: answer.End}
	}
	var want position
	switch epoch, end, ok := endOfEpoch(log, answer.LastFetchedEpoch); {
	case answer.FetchOffset < log.Start:
		want.outOfRange = true
	case answer.LastFetchedEpoch < 0:
		want.outOfRange = answer.FetchOffset > log.End
	case !ok && !j.option("fetch-above", "out-of-range"):
		return got
	case !ok:
		want.outOfRange = true
	case epoch < answer.LastFetchedEpoch || end < answer.FetchOffset:
		want = position{diverging: true, epoch: epoch, end: end}
	}
	if want == (position{}) && !j.option("stop-bump", "plus-one", "above-log", "above-position", "if-not-above") {
		return got // with own-era, the source also compares the last batches
	}
	j.require(reportDivergence, got == want, "expected %v for a fetch from offset %d in epoch %d, but the answer was %v",
		want, answer.FetchOffset, answer.LastFetchedEpoch, got)
	return got
}

// mayFetch checks that only MIRRORING fetches, and a stop until its first step.
func (j *judge) mayFetch(x *leader) {
	switch x.entered {
	case record.Pausing, record.Paused:
		j.require(haltFetcher, false, "expected no fetcher in %s, but it fetches", j.name(x.entered))
	case record.Stopping, record.Stopped:
		j.require(removeFetchers, x.entered == record.Stopping && !x.stop.fetcherRemoved, "expected no fetcher, but it fetches")
	case record.Preparing:
		compares := j.option("alignment-wait", "source-then-isr-or-all") || j.option("divergence", "refill-first")
		j.require(enterMirroring, compares && j.e.Kind != event.Appended, "expected no fetcher before MIRRORING, but it fetches")
	}
}

func (j *judge) fetcherStarted(x *leader, log *ledger.Shadow, start typed.MirrorFetchStarted) {
	j.mayFetch(x)
	j.fetchesFromEnd(x, log, start.FetchOffset)
	x.fetcher.running, x.fetcher.responded, x.fetcher.answers = true, false, answers{}
}

// fetchStep returns the step that has started the fetcher.
func fetchStep(x *leader) step {
	if x.resumed {
		return resumeFetcher
	}
	return fetchAsConsumer
}

func (j *judge) fetchesFromEnd(x *leader, log *ledger.Shadow, offset int64) {
	j.require(fetchStep(x), offset == log.End, "expected a fetch from offset %d, but it is from %d", log.End, offset)
}

// fetched checks a fetch when its response arrives, and works out the truncation that the response requires.
func (j *judge) fetched(x *leader, log *ledger.Shadow, response typed.MirrorFetched) {
	f := &x.fetcher
	j.mayFetch(x)
	j.require(truncateDivergence, !f.due.needed, "expected a truncation to offset %d, but it fetches from %d", f.due.offset, log.End)
	a := f.answers
	f.answers, f.responded, f.due = answers{}, true, truncation{}
	if response.Code != wire.OK && response.Code != wire.OffsetOutOfRange {
		return
	}
	j.require(fetchAsConsumer, a.count > 0, "expected a consumer's fetch, but the source answered none from this mirror")
	if a.count != 1 || !j.truncatesLikeFollower() {
		return
	}
	j.fetchesFromEnd(x, log, response.FetchOffset)
	if last := log.Newest(); last != nil {
		j.require(truncateDivergence, a.lastEpoch == last.LeaderEpoch,
			"expected the fetch to name the last batch's epoch %d, but it names %d", last.LeaderEpoch, a.lastEpoch)
	}
	f.due = truncation{known: true, offset: divergenceOffset(log, a)}
	f.due.needed = f.due.offset < log.End && x.entered == record.Mirroring && x.stored == record.Mirroring
}

// divergenceOffset is the destination's half of Add 8: it truncates to where the source's epoch ends, or its own if that is lower
// (KIP-279). It returns the log end offset if nothing is to be removed.
func divergenceOffset(log *ledger.Shadow, a answers) int64 {
	if a.position.outOfRange && log.End >= a.logStart {
		return min(a.logEnd, log.End)
	}
	if !a.position.diverging {
		return log.End
	}
	switch epoch, end, ok := endOfEpoch(log, a.position.epoch); {
	case !ok:
		return min(a.position.end, log.End)
	case epoch == a.position.epoch:
		return min(a.position.end, end, log.End)
	default: // this log lacks the epoch, and the next fetch asks about an earlier one
		return min(end, log.End)
	}
}

// truncatesLikeFollower is false under the options that refill compaction gaps first, or ignore a divergence.
func (j *judge) truncatesLikeFollower() bool {
	return j.option("divergence", "truncate", "fail-or-recover")
}

// truncatedByFetcher checks that in MIRRORING only a response removes records, and exactly those that it requires.
func (j *judge) truncatedByFetcher(x *leader, cut typed.Truncated) {
	due, removes := &x.fetcher.due, cut.LogEnd < cut.LogEndBefore
	if removes && x.entered == record.Mirroring && j.truncatesLikeFollower() {
		j.require(fetchStep(x), x.fetcher.responded, "expected a fetch from offset %d, but it truncated to offset %d first",
			cut.LogEndBefore, cut.LogEnd)
	}
	if due.known && cut.Cause == event.Diverged && (due.needed || removes) {
		j.require(truncateDivergence, cut.LogEnd == due.offset, "expected offset %d, but it truncated to offset %d", due.offset, cut.LogEnd)
	}
	*due = truncation{}
}

// batchMirrored checks a batch that the leader has copied. A consumer reads only below the high watermark, and the batch keeps its epoch.
func (j *judge) batchMirrored(x *leader, b *record.Batch) {
	j.mayFetch(x)
	j.require(fetchAsConsumer, b.Last < x.fetcher.sourceHW,
		"expected only batches below the source's high watermark %d, but it appended offset %d", x.fetcher.sourceHW, b.Last)
	if original := j.original(b); original != nil && j.option("batch-epoch", "preserve") {
		j.require(keepBatchEpoch, b.LeaderEpoch == original.LeaderEpoch,
			"expected offset %d in the source's epoch %d, but it is in epoch %d", b.Base, original.LeaderEpoch, b.LeaderEpoch)
	}
}
