package kipsteps

import (
	"slices"
	"strings"

	"mirrorsim/checkers/ledger"
	"mirrorsim/checkers/spell"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/protocol"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// stop is a leader's progress through STOPPING. The texts order the steps differently, and stop-order says which order applies:
//
//	Remove 4  fetchers, bump, transactions (truncate to the LSO), record, reset
//	Stop 5    fetchers, record, bump, transactions (ABORT markers), reset
type stop struct {
	from           record.State // STOPPING if the stop is repeated, as by a new leader
	mayHaveLME     bool         // an earlier attempt at this stop may have recorded one
	aligned        bool         // the run that it ends has finished PREPARING
	done           int          // the number of finished steps
	fetcherRemoved bool
}

// progress is what has happened in the current step of a stop.
type progress struct {
	leaderEpoch int32 // when it began
	lastStable  int64 // before the current event; see remember
	removesAll  bool  // lastStable is the log start offset
	open        int   // the number of open transactions before the current event
	effects     int32 // the writes, truncations or markers so far
	lme         lme   // that the leader has sent
	write       write // of that LME
	acked       bool  // the coordinator has acknowledged it
}

// copied reports whether the partition was past PREPARING when it was stopped.
func (s *stop) copied() bool {
	return s.aligned && setOf(record.Mirroring, record.Pausing, record.Paused).has(s.from)
}

const noStep = "no step"

// stepDue returns the step that the leader has to run now, as stop-order spells it.
func (j *judge) stepDue(x *leader) string {
	order := strings.Split(j.l.Topology.Options["stop-order"], ",")
	if x.entered != record.Stopping || x.stop.done >= len(order) {
		return noStep
	}
	return "the step " + order[x.stop.done]
}

// inStep checks that an effect belongs to the step that is due.
func (j *judge) inStep(x *leader, s protocol.Step) {
	due := j.stepDue(x)
	j.require(stopInOrder, due == "the step "+s.String(), "expected %s in %s, but it runs the step %v", due, j.name(x.entered), s)
}

// stepDone checks that a step has had its whole effect before the next one starts.
func (j *judge) stepDone(x *leader, log *ledger.Shadow, done typed.StopStepDone) {
	j.inStep(x, done.Step)
	switch done.Step {
	case protocol.StepFetchers:
		j.require(removeFetchers, !x.fetcher.running, "expected no fetcher, but one is running")
		x.stop.fetcherRemoved = true
	case protocol.StepRecord:
		j.lmeRecorded(x, log)
	case protocol.StepBump:
		j.epochBumped(x, log, done.LeaderEpoch)
	case protocol.StepTransactions:
		j.transactionsEnded(x, log)
	case protocol.StepReset:
		j.producersReset(x, log)
	}
	x.stop.done++
	x.step = progress{leaderEpoch: done.LeaderEpoch}
}

func (j *judge) stopFinished(x *leader) {
	if due := j.stepDue(x); j.option("stopped-when", "after-reset") {
		j.require(becomeWritable, x.entered == record.Stopping && due == noStep, "expected %s first, but it stores STOPPED", due)
	}
}

// lmeOf returns the LME of a log. Remove 4.4 does not say which epoch that is, and Stop 5.2 says "the current leader epoch".
// epoch-source selects the reading. ok is false where an option replaces the step.
func (j *judge) lmeOf(x *leader, log *ledger.Shadow) (want lme, ok bool) {
	want, last := noLME, log.Newest()
	switch {
	case !j.option("marker", "epoch", "epoch-and-offset"), x.stop.mayHaveLME && j.option("marker-rerun", "keep-longest"):
		return noLME, false
	case j.option("epoch-source", "cache"):
		want.epoch = log.NewestEpoch().Epoch
	case !j.option("epoch-source", "log", "leader"):
		return noLME, false
	case last != nil && j.option("epoch-source", "log"):
		want.epoch = last.LeaderEpoch
	case last != nil:
		want.epoch = log.LeaderEpoch
	}
	if j.option("marker", "epoch-and-offset") && (last != nil || want != noLME) {
		want.offset = log.End
	}
	return want, true
}

func (j *judge) lmeSent(x *leader, log *ledger.Shadow, call typed.PositionWriteCalled) {
	j.inStep(x, protocol.StepRecord)
	sent := lme{call.Epoch, call.Offset}
	want, ok := j.lmeOf(x, log)
	if x.step.effects > 0 { // a retry
		want = x.step.lme
	}
	if ok {
		j.require(recordLME, sent == want, "expected %v, but it records %v", want, sent)
		empty := want == noLME && log.Newest() == nil
		j.require(recordLME, !empty || !j.option("marker-rerun", "overwrite"), "expected none for an empty log, but it records %v", sent)
	}
	x.step.write, x.step.lme = write{op: call.Op}, sent
	x.step.effects++
}

func (j *judge) lmeWritten(x *leader, result typed.PositionWriteReturned) {
	if x.step.acked = result.Code == wire.OK; x.step.acked {
		j.require(recordLME, x.step.write.appended, "expected %v in __mirror_state, but it was acknowledged without that", x.step.lme)
	}
}

func (j *judge) lmeRecorded(x *leader, log *ledger.Shadow) {
	mayKeepOld := j.option("alignment-wait", "source-then-isr-or-all") && !x.stop.copied() // the source has not compared the logs
	if want, ok := j.lmeOf(x, log); ok && want != noLME && !mayKeepOld {
		j.require(recordLME, x.step.effects > 0, "expected %v, but it records none", want)
	}
	if x.step.effects > 0 && j.option("marker-write", "await") {
		j.require(recordLME, x.step.acked, "expected it to wait until %v is stored, but it goes on", x.step.lme)
	}
}

// epochBumped checks that new records will be in a higher epoch than the mirrored ones, and than the leader's before the bump.
func (j *judge) epochBumped(x *leader, log *ledger.Shadow, epoch int32) {
	if !x.stop.fetcherRemoved || !j.option("bump-done", "metadata") {
		return
	}
	if j.option("stop-bump", "plus-one", "above-log", "above-position", "own-era") {
		j.require(bumpEpoch, epoch > x.step.leaderEpoch, "expected a leader epoch above %d, but it is %d", x.step.leaderEpoch, epoch)
	}
	if last := log.Newest(); last != nil && j.option("stop-bump", "if-not-above", "above-log", "above-position", "own-era") {
		j.require(bumpEpoch, epoch > last.LeaderEpoch,
			"expected a leader epoch above the last batch's %d, but it is %d", last.LeaderEpoch, epoch)
	}
}

// truncatedToLSO checks Remove 4.3. A transaction that began below the log start offset removes every batch, from whatever offset.
func (j *judge) truncatedToLSO(x *leader, log *ledger.Shadow, cut typed.Truncated) {
	j.inStep(x, protocol.StepTransactions)
	j.require(truncateToLSO, j.option("open-transactions", "truncate-to-lso"), "expected no truncation, but it truncated to %d", cut.LogEnd)
	if j.knowsTransactions(log) {
		j.require(truncateToLSO, cut.LogEnd == x.step.lastStable || x.step.removesAll && log.Newest() == nil,
			"expected offset %d, but it truncated to offset %d", x.step.lastStable, cut.LogEnd)
	}
	x.step.effects++
}

// markerAppended checks an ABORT or MIRROR_PID_RESET marker. Both are in the leader's current epoch, which the texts have bumped by then.
func (j *judge) markerAppended(x *leader, log *ledger.Shadow, b *record.Batch) {
	const wrongEpoch = "expected a marker in epoch %d, but it is in epoch %d"
	x.step.effects++
	if b.Control == record.MirrorPidReset {
		j.inStep(x, protocol.StepReset)
		j.require(resetProducers, b.LeaderEpoch == log.LeaderEpoch, wrongEpoch, log.LeaderEpoch, b.LeaderEpoch)
		j.require(resetProducers, x.step.effects == 1, "expected one reset marker, but it appended %d", x.step.effects)
		return
	}
	j.inStep(x, protocol.StepTransactions)
	j.require(abortTransactions, b.Control == record.Abort && j.option("open-transactions", "abort"),
		"expected no such marker, but it appended %s", spell.Batch(b))
	j.require(abortTransactions, b.LeaderEpoch == log.LeaderEpoch, wrongEpoch, log.LeaderEpoch, b.LeaderEpoch)
	if j.knowsTransactions(log) {
		j.require(abortTransactions, len(log.Open) < x.step.open && endedInItsEpoch(log, b),
			"expected a marker for an open transaction, but producer %d has none in epoch %d", b.ProducerID, b.ProducerEpoch)
	}
}

// endedInItsEpoch reports whether the marker has the producer epoch of the transaction that ended last. The log does not show that epoch
// for a transaction that began below its start offset.
func endedInItsEpoch(log *ledger.Shadow, marker *record.Batch) bool {
	if len(log.Ended) == 0 {
		return false
	}
	t := &log.Ended[len(log.Ended)-1]
	return t.Epoch() == int32(marker.ProducerEpoch) || t.First < log.Start
}

// transactionsEnded checks that the step has left nothing out. A fetcher that is still running can open another transaction at any time.
func (j *judge) transactionsEnded(x *leader, log *ledger.Shadow) {
	idle := x.step.effects == 0
	if !x.stop.fetcherRemoved || !j.knowsTransactions(log) || idle && j.mayKeepTransactions(x, log) {
		return
	}
	if last := log.Newest(); j.option("open-transactions", "truncate-to-lso") && idle {
		j.require(truncateToLSO, last == nil || last.Last < log.LastStable(),
			"expected offset %d, but the log still ends at %d", log.LastStable(), log.End)
	}
	gaveUp := idle && j.option("abort-failure", "ignore") && j.mayRefuseAppends(log)
	if j.option("open-transactions", "abort") && !gaveUp {
		open := j.abortable(log)
		j.require(abortTransactions, open == 0, "expected an ABORT marker for each open transaction, but %d of %d got none",
			open, open+int(x.step.effects))
		if !idle && j.option("abort-failure", "retry") {
			j.markersCommitted(abortTransactions, log)
		}
	}
}

// abortable counts the open transactions that the leader must know of. It need not know one of which no batch is left.
func (j *judge) abortable(log *ledger.Shadow) (n int) {
	for _, t := range log.Open {
		belongs := func(e ledger.Entry) bool {
			return e.Now != nil && e.Now.IsData() && e.Now.Transactional && e.Now.ProducerID == t.Producer()
		}
		// The prototype cannot abort a transaction below a reset marker, which may have been deleted since.
		reachable := t.First > log.Reset && t.First >= log.Start || j.option("orphaned-transaction", "abort")
		if reachable && slices.ContainsFunc(log.Log[log.Position(t.First):], belongs) {
			n++
		}
	}
	return n
}

func (j *judge) producersReset(x *leader, log *ledger.Shadow) {
	idle := x.step.effects == 0
	mayReuse := x.stop.from == record.Stopping && j.option("reset-rerun", "skip-if-last-batch-is-reset")
	if !j.option("producer-ids", "keep-and-reset", "own-range") || idle && (mayReuse || j.mayKeepTransactions(x, log)) {
		return
	}
	j.require(resetProducers, !idle, "expected a MIRROR_PID_RESET marker, but it appended none")
	if x.stop.fetcherRemoved {
		j.markersCommitted(resetProducers, log)
	}
}

// producersExpired checks the effect of a reset marker on any replica.
func (j *judge) producersExpired(reset typed.ProducersReset) {
	j.require(resetProducers, reset.Entries == 0, "expected no producer state after the marker, but %d entries are left", reset.Entries)
}

func (j *judge) markersCommitted(s step, log *ledger.Shadow) {
	j.require(s, log.HighWatermark == log.End,
		"expected it to wait for the high watermark %d, but it goes on at %d", log.End, log.HighWatermark)
}

// mayKeepTransactions reports whether cancelled-start may leave the open transactions to their coordinators, and append no marker.
func (j *judge) mayKeepTransactions(x *leader, log *ledger.Shadow) bool {
	return j.option("cancelled-start", "keep-transactions") && !x.stop.copied() && len(log.Open) > 0
}

// knowsTransactions reports whether the history shows which transactions the leader takes for open. A log keeps none for negative
// producer ids. After compaction, they depend on the snapshot from which the leader last rebuilt its producer state.
func (j *judge) knowsTransactions(log *ledger.Shadow) bool {
	return !j.option("producer-ids", "map-negative") && !log.Compacted
}
