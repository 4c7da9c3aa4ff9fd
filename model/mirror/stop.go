package mirror

import (
	"slices"

	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/internal/plain"
	"mirrorsim/model/kip1279"
	"mirrorsim/model/point"
	"mirrorsim/model/protocol"
	"mirrorsim/model/record"
	"mirrorsim/model/replica"
	"mirrorsim/model/wire"
)

// stop is the activity of STOPPING: the failover. It runs the steps of kip1279.StopRules, each to completion, and then stores
// STOPPED, which makes the partition writable. A start request waits until then. The hardened revision also fences the group offsets
// before it ends the transactions (lower.go), and may skip the markers (intact.go).
//
// No progress is stored but the LME. A new leader repeats every step on its own log, which may already hold markers.
type stop struct {
	index   int // of the current step in stop-order
	pending stopWait
	rerun   bool        // the stored state was already STOPPING
	fenced  bool        // the group coordinators reject this run's offset syncs
	lme     kip1279.LME // recorded, or being recorded
	end     int64       // the log end offset after the step's append
}

// stopWait is the part of the current step that is in progress.
type stopWait uint8

const (
	stepNotStarted stopWait = iota
	awaitHighWatermark
	awaitLMEWrite
	awaitBump
	awaitTruncation
	awaitGroupOffsets
	awaitAppend
	awaitNewLeader // the stop has given up
)

func (s *stop) run(l leader) {
	switch s.pending {
	case stepNotStarted:
		s.startStep(l)
	case awaitHighWatermark:
		if s.logCommitted(l) {
			s.startStep(l)
		}
	case awaitLMEWrite:
		s.writeLME(l)
	case awaitBump:
		l.requestBump(s)
	case awaitTruncation:
		s.finishTruncation(l)
	case awaitGroupOffsets:
		l.sendLowerOffsets()
	case awaitNewLeader:
	case awaitAppend: // timed out, but the batches are in the log and may still be replicated
		if !s.skipFailedAbort(l) {
			l.wait.expect(l, l.Settings.RequestTimeout)
		}
	}
}

func (s *stop) startStep(l leader) {
	s.pending = stepNotStarted
	steps := l.Config.StopRules().Steps
	if s.index == len(steps) || steps[s.index] == "" {
		s.finish(l)
		return
	}
	switch step := steps[s.index]; {
	case step == kip1279.RemoveFetchers:
		l.stopFetcher()
		s.stepDone(l)
	case l.replica.AwaitsTruncation(l.Env): // the ISR has yet to follow an interrupted alignment (append-wait)
		l.wait.backOff(l)
	case step == kip1279.RecordLME:
		s.recordLME(l)
	case step == kip1279.BumpEpoch:
		s.bumpEpoch(l)
	case l.Config.FencesOffsets() && l.Image.GroupTopic != nil && !s.fenced:
		s.pending = awaitGroupOffsets
		l.lowerOffsets()
	case l.keepsTransactions():
		if s.logCommitted(l) { // or the next leader could see other transactions open
			s.stepDone(l)
		}
	case step == kip1279.AbortTransactions:
		s.abortTransactions(l)
	case step == kip1279.TruncateToLSO:
		s.truncateToLSO(l)
	case step == kip1279.ResetProducers:
		s.resetProducers(l)
	default: // open-transactions=leave
		s.stepDone(l)
	}
}

var failpointAfter = [...]point.Point{
	protocol.StepFetchers:     point.FetcherRemoved,
	protocol.StepRecord:       point.PositionRecorded,
	protocol.StepBump:         point.EpochBumped,
	protocol.StepTransactions: point.TransactionsDone,
	protocol.StepReset:        point.ProducersReset,
}

func (s *stop) stepDone(l leader) {
	step, _ := l.Config.StopStep(s.index)
	l.Out.Report(typed.StopStepDone{
		Partition:      l.id,
		Mirror:         l.mirror,
		Step:           step,
		LeaderEpoch:    l.epoch(),
		LogEnd:         l.replica.Log.End(),
		LastBatchEpoch: l.replica.Log.LastBatchEpoch(),
	}.Pack())
	s.index, s.pending, s.end = s.index+1, stepNotStarted, 0
	l.yield(failpointAfter[step])
}

// requestDone ends a step that was waiting for a request.
func (s *stop) requestDone(l leader) {
	l.wait.done(l)
	s.stepDone(l)
}

func (s *stop) finish(l leader) {
	if !l.stoppedEarly() {
		l.transitionTo(record.Stopped)
		return
	}
	l.setActivity(nil)
	l.enter(record.Stopping)
	l.reconcile()
}

// stoppedEarly reports whether an unfinished stop is storing STOPPED or has stored it (stopped-when=before-reset).
func (p *partition) stoppedEarly() bool {
	if t, ok := p.activity.(*transition); ok {
		return t.resume != nil && t.to == record.Stopped
	}
	_, stopping := p.activity.(*stop)
	return stopping && p.state == record.Stopped
}

// stopAwaiting returns the current stop if it waits for w, or nil.
func (p *partition) stopAwaiting(w stopWait) *stop {
	if s, ok := p.activity.(*stop); ok && s.pending == w {
		return s
	}
	return nil
}

// logCommitted reports whether the high watermark has reached the log end. If not, the step starts again once it has.
func (s *stop) logCommitted(l leader) bool {
	s.pending = awaitHighWatermark
	l.replica.CommitWaiting(l.Env)
	return l.replicated(l.replica.Log.HighWatermark() == l.replica.Log.End())
}

func (s *stop) recordLME(l leader) {
	byEpoch, byOffset := l.Config.MarkerParts()
	state := l.stopState()
	lme, write := l.Config.StopRules().LME(state)
	s.lme = kip1279.NoLME()
	switch {
	case !byEpoch && !byOffset, !write:
		s.stepDone(l)
	case l.verifiesLog() && !l.run.verified: // the log may hold records that the source lacks, so the stored LME stands
		s.stepDone(l)
	case len(state.Batches) == 0 && lme == kip1279.NoLME():
		s.writeLME(l)
	case byOffset && l.Config.PositionAwaitsHW() && !s.logCommitted(l): // the next leader may lack an uncommitted tail
	default:
		s.lme = l.customLME(lme)
		s.writeLME(l)
	}
}

func (s *stop) writeLME(l leader) {
	s.pending = awaitLMEWrite
	r, n := l.newRecord(), l.request(l.coordinator())
	r.Kind, r.Epoch, r.Offset = record.LastMirroredEpochs, s.lme.Epoch, s.lme.Offset
	l.Out.Report(typed.PositionWriteCalled{
		Partition:   l.id,
		Mirror:      l.mirror,
		Op:          l.op(n),
		Epoch:       r.Epoch,
		Offset:      r.Offset,
		LeaderEpoch: r.LeaderEpoch,
		Run:         r.Run,
	}.Pack())
	state := l.stopState()
	state.Repeated = s.rerun && s.index <= 1 && l.Config.AwaitsPosition() // so no marker can have preceded the LME
	overwrite := l.Config.StopRules().ReplacesLME(state)
	l.send(l.coordinator(), &wire.WriteMirrorStatesRequest{Record: r, KeepFirst: !overwrite, Correlation: n})
	if l.coordinator() != l.Self && !l.Config.AwaitsPosition() { // marker-write=fire-and-forget
		s.requestDone(l)
	}
}

func (s *stop) lmeWritten(l leader, res *wire.WriteMirrorStatesResponse) {
	l.Out.Report(typed.PositionWriteReturned{Partition: l.id, Mirror: l.mirror, Op: l.op(res.Correlation), Code: res.Code}.Pack())
	if res.Code != wire.OK {
		l.writeFailed(res.Code)
		return
	}
	s.lme = kip1279.LME{Epoch: res.Stored.Epoch, Offset: res.Stored.Offset} // the coordinator may have kept an earlier one
	l.run.lme, l.run.hasLME = s.lme, true
	l.last.Position, l.last.HasPosition = res.Stored, true
	s.requestDone(l)
}

func (s *stop) bumpEpoch(l leader) {
	target, needed := l.bumpTarget(s.lme)
	if !needed {
		s.stepDone(l)
		return
	}
	s.pending, l.bumps.awaited = awaitBump, target
	l.requestBump(s)
}

func (s *stop) bumping() bool   { return s.pending == awaitBump }
func (s *stop) bumped(l leader) { s.requestDone(l) }

// abortTransactions appends an ABORT marker for each open transaction. A rerun also waits for the previous attempt's markers.
func (s *stop) abortTransactions(l leader) {
	log := l.replica.Log
	switch {
	case s.blockedByOrphan(l):
	case len(l.abortable()) == 0 && (!s.rerun || log.HighWatermark() == log.End()):
		s.stepDone(l)
	case l.replica.Refusal(l.Env) != wire.OK: // the ISR is too small or the disk is full
		if !s.skipFailedAbort(l) {
			l.wait.backOff(l)
		}
	default:
		l.appendMarkers(kip1279.AbortTransactions)
		s.replicate(l)
	}
}

// blockedByOrphan gives up the stop if the producer of an open transaction has no entry, and reports whether it did. The prototype
// takes each marker's epochs from that entry, and throws a NullPointerException before it has appended any.
func (s *stop) blockedByOrphan(l leader) bool {
	if !l.Config.TransactionsNeedEntries() {
		return false
	}
	log := l.replica.Log
	producers := log.ProducerState()
	for _, t := range producers.Open {
		if log.Orphaned(t) && producers.Find(t.ProducerID) == nil {
			s.pending = awaitNewLeader
			l.wait.done(l)
			l.Out.Report(typed.StopBlocked{Partition: l.id, Mirror: l.mirror, ProducerID: t.ProducerID, FirstOffset: t.Start}.Pack())
			return true
		}
	}
	return false
}

// abortable returns the open transactions that an ABORT marker would end.
func (l leader) abortable() []kip1279.OpenTransaction {
	return slices.DeleteFunc(l.replica.Log.OpenTransactions(), l.replica.Log.Orphaned)
}

// skipFailedAbort moves on without the ABORT markers under abort-failure=ignore, and reports whether it did.
func (s *stop) skipFailedAbort(l leader) bool {
	if step, _ := l.Config.StopStep(s.index); step != protocol.StepTransactions || l.Config.RetriesAbort() {
		return false
	}
	s.requestDone(l)
	return true
}

// truncateToLSO removes the open transactions, and every record after the first of them.
func (s *stop) truncateToLSO(l leader) {
	if l.Config.CutAwaitsDrain() && !s.logCommitted(l) {
		return
	}
	if log := l.replica.Log; log.LastStable() < log.End() {
		l.truncate(log.LastStable(), event.CutToLastStable)
	}
	s.pending = awaitTruncation
	s.finishTruncation(l)
}

func (s *stop) finishTruncation(l leader) {
	switch {
	case !l.replicated(l.replica.Laggard(protocol.WaitISR, l.Env) == id.None):
	case l.mustLowerOffsets():
		s.pending = awaitGroupOffsets
		l.lowerOffsets()
	default:
		s.stepDone(l)
	}
}

// offsetsLowered starts the step that waited for the fence, or ends the truncation to the LSO.
func (s *stop) offsetsLowered(l leader) {
	l.wait.done(l)
	if l.Config.FencesOffsets() && !s.fenced {
		s.fenced = true
		s.startStep(l)
	} else {
		s.stepDone(l)
	}
}

// resetProducers appends MIRROR_PID_RESET. If the log ends in one, only a rerun may reuse it (reset-rerun): on the first attempt it
// was certainly mirrored from the source.
func (s *stop) resetProducers(l leader) {
	switch _, resets := l.Config.MirroredProducer(record.NoProducer); {
	case !l.Config.StoppedAfterReset() && !l.stoppedEarly():
		l.startTransition(&transition{to: record.Stopped, resume: s})
	case !resets:
		s.stepDone(l)
	case l.replica.Refusal(l.Env) != wire.OK:
		l.wait.backOff(l)
	default:
		if last := l.replica.Log.LastBatch(); !s.rerun || l.Config.ResetsAgain(last != nil && last.Control == record.MirrorPidReset) {
			l.appendMarkers(kip1279.ResetProducers)
		}
		s.replicate(l)
	}
}

func (l leader) appendMarkers(step kip1279.Step) {
	for _, m := range kip1279.Markers(step, l.replica.Log.End(), l.epoch(), l.abortable()) {
		l.replica.AppendOwn(plain.Marker(m), event.FromStop, l.Env)
	}
}

// replicate waits for the ISR to reach the current log end, like a produce with acks=all.
func (s *stop) replicate(l leader) {
	s.pending, s.end = awaitAppend, l.replica.Log.End()
	l.wait.expect(l, l.Settings.RequestTimeout)
	l.replica.Wait(s.end)
}

// AppendDone handles the outcome of a stop's append.
func (m *Manager) AppendDone(x id.Partition, c replica.Completion, env *replica.Env) {
	l, ok := m.leader(x, env)
	if !ok {
		return
	}
	switch s := l.stopAwaiting(awaitAppend); {
	case s == nil || s.end != c.End:
	case c.Code == wire.OK:
		s.requestDone(l)
	default:
		s.replicate(l) // the wait failed, but this broker still leads
	}
}
