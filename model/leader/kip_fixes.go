package leader

import (
	"slices"

	"mirrorsim/model/kip1279"
)

// This file has what the kip leader does beyond the text, if its rules ask for it. A comment starts with the option that selects a step.
// A method that returns true has handled the input, and the text's own step is left out.

// facts is what the fixes need to remember.
type facts struct {
	storedLME      *kip1279.LME // in this partition's entry of __mirror_state
	storedRun      int32        // under which storedLME was stored
	ownLME         *kip1279.LME // how far this cluster has mirrored the source before
	sourceEpoch    int32        // the highest leader epoch that the source has shown
	requestedEpoch int32        // the highest leader epoch asked for
	mustLower      bool         // a group's offset may be above the log end

	truncateTo  int64 // the offset of the fetcher's next truncation
	lmeDue      bool  // that is the truncation to the LME, and waits for a fetch response
	sourceStart int64 // the source's log start offset in the last fetch response
	blocked     int32 // the epoch of the batch that has led to EPOCH_FENCING
}

func (f *facts) note(in Input) {
	f.sourceEpoch = max(f.sourceEpoch, in.SourceEpoch)
	f.mustLower = f.mustLower || in.Removed
	switch in.Kind {
	case ReadState:
		f.storedLME, f.storedRun = in.LME, in.LMERun
		// The previous leader may have truncated and then crashed.
		f.mustLower = f.mustLower || in.Record.State != kip1279.Unknown && in.Record.State != kip1279.Stopped
	case LookUpOwn:
		f.ownLME = in.LME
	case LowerOffsets:
		f.mustLower = false
	case Fetch:
		if in.Fetched != nil {
			f.sourceStart = in.Fetched.LogStart
			f.sourceEpoch = max(f.sourceEpoch, lastEpoch(in.Fetched.Batches))
		}
	default:
	}
}

func (f *facts) sent(c Command) {
	switch c.Kind {
	case Bump:
		f.requestedEpoch = max(f.requestedEpoch, c.Epoch)
	case WriteLME:
		f.storedLME, f.storedRun = c.LME, c.Record.Run
	default:
	}
}

func lastEpoch(batches []kip1279.Batch) int32 {
	return kip1279.LastBatchEpoch(kip1279.Stop{Batches: batches})
}

// The state machine

// fixTransition completes a record that is about to be stored.
func (m *kip) fixTransition(r *Record) {
	if m.comparing() {
		m.removeFetcher()
	}
	m.facts.lmeDue = false
	switch {
	case r.State == kip1279.Preparing:
		r.Aligned = false
	case r.State == kip1279.Mirroring && m.record.State == kip1279.Preparing:
		r.Aligned = m.rules.Fixes.ComparesLogs // alignment-wait: a stop may record an LME from now on
	}
	if m.rules.Fixes.StoresSourceEpoch {
		r.SourceEpoch = max(r.SourceEpoch, m.facts.sourceEpoch)
	}
}

// fixWork does the work of the two states that the text lacks, and what the fixes add to PREPARING.
func (m *kip) fixWork(in Input) bool {
	switch m.record.State {
	case kip1279.Preparing:
		return m.fixPreparing(in)
	case kip1279.EpochFencing: // epoch-floor: a consumer that sees a batch above the leader epoch rejects this cluster's metadata
		if in.Kind == WriteState && m.facts.blocked > m.view.LeaderEpoch {
			target, _ := m.rules.Fetch.BumpAhead(m.facts.blocked, m.facts.sourceEpoch, m.view.LeaderEpoch)
			m.ask(Command{Kind: Bump, Epoch: target})
		} else {
			m.transition(kip1279.Mirroring)
		}
	case kip1279.ULERecovery: // divergence: truncate, and wait for all replicas, so that no election brings the lost records back
		if in.Kind == WriteState {
			m.createFetcher()
		} else {
			m.transition(kip1279.Mirroring)
		}
	default:
		return false
	}
	return true
}

func (m *kip) fixPreparing(in Input) bool {
	fixes := m.rules.Fixes
	switch {
	case in.Kind == WriteState && fixes.LooksUpOwnLME: // lookup-over: a stopped mirror that restarts shares records up to its own LME
		m.ask(Command{Kind: LookUpOwn})
	case in.Kind == LookUpOwn:
		m.ask(Command{Kind: LookUp})
	case in.Kind == LookUp && fixes != kip1279.Fixes{}:
		m.lookedUp(in)
	case in.Kind == Truncate && fixes.ComparesLogs: // alignment-wait: an LME alone does not prove that the logs agree
		m.createFetcher()
	default:
		return false
	}
	return true
}

// lookedUp starts the truncation to the LME.
func (m *kip) lookedUp(in Input) {
	log, fixes := m.view.Log, m.rules.Fixes
	hasLME := in.LME != nil || m.facts.ownLME != nil
	offset := m.rules.Truncate(log, latest(in.LME, m.facts.ownLME))
	switch {
	case fixes.KeepsUnmirroredRecords && !hasLME && slices.ContainsFunc(m.view.Tail, isClientBatch):
		m.fail(LMEMissing) // lookup-missing: never wipe records that nobody has mirrored
	case m.rules.OnlyAtDivergence && in.SourceNumber == m.config.ClusterNumber:
		m.fail(EqualNumbers) // alignment-truncation: a fetch cannot see two histories in one leader epoch
	case m.rules.OnlyAtDivergence && hasLME && in.SourceNumber != 0 && len(m.view.Tail) > 0:
		m.createFetcher() // alignment-truncation: the logs may agree beyond the LME, so let the source say where they differ
	case fixes.RefillsGaps && log.Start < offset && offset < log.End:
		m.facts.truncateTo, m.facts.lmeDue = offset, true // divergence=refill-first: a refill needs a fetch response
		m.createFetcher()
	default:
		m.ask(Command{Kind: Truncate, Offset: offset})
	}
}

// fixBeforeStep sends a request that must finish before a step of the stop. It is called again after the reply.
func (m *kip) fixBeforeStep(step kip1279.Step) bool {
	appends := step == kip1279.AbortTransactions || step == kip1279.ResetProducers
	switch {
	case step == kip1279.RecordLME && m.rules.Fixes.CommitsBeforeLME && !m.view.Replication.Committed:
		m.ask(Command{Kind: Await, Until: Replication{Committed: true}}) // position-end: the next leader may lack an uncommitted tail
	case appends && m.mustLower():
		m.ask(Command{Kind: LowerOffsets, Lower: true})
	default:
		return false
	}
	return true
}

// fixStop adds what the rules of marker-rerun and stop-bump read.
func (m *kip) fixStop(s kip1279.Stop) kip1279.Stop {
	s.RequestedEpoch = m.facts.requestedEpoch
	s.Cluster = m.config.ClusterNumber - 1
	s.Repeated = m.record.Previous == kip1279.Stopping
	if m.facts.storedRun == m.record.Run {
		s.Stored = m.facts.storedLME
	}
	return s
}

// fixWithholdsLME is alignment-wait: the source may lack records of a log that has not been compared with its own.
func (m *kip) fixWithholdsLME() bool { return m.rules.Fixes.ComparesLogs && !m.record.Aligned }

// mustLower is offset-reclamp: a group whose offset is above the log end would skip the next records.
func (m *kip) mustLower() bool { return m.rules.Fixes.LowersOffsets && m.facts.mustLower }

// The fetcher

// comparing reports whether the fetcher only truncates, until the source finds no divergence. It then appends nothing.
func (m *kip) comparing() bool {
	return m.record.State == kip1279.Preparing || m.record.State == kip1279.ULERecovery
}

// fixRequest completes a request of the fetcher.
func (m *kip) fixRequest(request Command) Command {
	switch {
	case request.Kind == FindSource && m.rules.Fixes.StoresSourceEpoch: // source-epoch: an earlier leader may lack mirrored records
		request.Epoch = max(m.record.SourceEpoch, m.facts.sourceEpoch)
	case request.Kind == Fetch && m.comparing():
		request.LongPoll = false
	}
	return request
}

// fixFetcher handles a successful reply to the fetcher.
func (m *kip) fixFetcher(in Input) bool {
	switch {
	case in.Kind == FindSource && m.rules.Fixes.StoresSourceEpoch && in.SourceEpoch > m.record.SourceEpoch && !m.comparing():
		m.interruptFetcher(kip1279.Mirroring) // source-epoch: store it before appending anything from that leader
	case in.Kind == Fetch:
		return m.fixResponse(in.Fetched)
	case in.Kind == Refill:
		m.facts.lmeDue = false
		m.askSource(Command{Kind: Truncate, Offset: m.facts.truncateTo})
	case in.Kind == Truncate && m.discard(), in.Kind == LowerOffsets:
		m.askSource(Command{Kind: Fetch, LongPoll: true})
	default:
		return false
	}
	return true
}

func (m *kip) fixResponse(res *Fetched) bool {
	action := m.rules.Fetch.OnFetch(m.view.Log, res.FetchResponse, m.view.Unclean)
	switch {
	case m.facts.lmeDue:
		m.askSource(Command{Kind: Refill, Offset: m.facts.truncateTo})
	case action.Kind == kip1279.Append && m.comparing():
		m.logsAgree()
	case action.Kind == kip1279.Append:
		return m.fixBeforeAppend(lastEpoch(res.Batches))
	case action.Next == kip1279.ULERecovery && !m.comparing():
		m.interruptFetcher(kip1279.ULERecovery) // divergence: store the state first, so that the next leader waits too
	case action.Next == kip1279.Failed && !m.comparing() && m.stateInDoubt():
		m.removeFetcher()
	case action.Next == kip1279.Failed && !m.comparing(): // divergence=fail-or-recover
		m.do(Command{Kind: Truncate, Offset: action.Offset})
		m.fail(SourceDiverged)
	case action.Kind == kip1279.Truncate && m.rules.Fixes.RefillsGaps:
		m.facts.truncateTo = action.Offset // divergence=refill-first: the cleaner may have relied on the records that are about to go
		m.askSource(Command{Kind: Refill, Offset: action.Offset})
	default:
		return false
	}
	return true
}

// fixBeforeAppend drops a response whose batches cannot be appended yet. batchEpoch is that of its last batch, or None.
func (m *kip) fixBeforeAppend(batchEpoch int32) bool {
	target, needed := m.rules.Fetch.BumpAhead(batchEpoch, m.facts.sourceEpoch, m.view.LeaderEpoch)
	switch {
	case m.mustLower():
		m.askSource(Command{Kind: LowerOffsets, Lower: true})
		return true
	case !m.rules.Fetch.AdmitsEpoch(batchEpoch, m.view.LeaderEpoch):
		m.facts.blocked = batchEpoch
		m.interruptFetcher(kip1279.EpochFencing)
		return true
	case needed && target > max(m.facts.requestedEpoch, m.view.LeaderEpoch):
		m.do(Command{Kind: Bump, Epoch: target}) // epoch-floor=fenced: stay ahead of the source, without waiting
	}
	return false
}

// logsAgree ends the comparison, and hands back to the state machine.
func (m *kip) logsAgree() {
	m.removeFetcher()
	m.discard()
	if m.record.State == kip1279.ULERecovery {
		m.ask(Command{Kind: Await, Until: Replication{AllTruncated: true}})
		return
	}
	m.awaitFollowers()
}

// discard is below-source-start: the source cannot verify a log that lies wholly below its log start offset.
func (m *kip) discard() bool {
	discards := m.rules.Fetch.Discards(m.view.Log, m.facts.sourceStart)
	if discards {
		m.do(Command{Kind: Restart, Offset: m.facts.sourceStart})
	}
	return discards
}

// interruptFetcher removes the fetcher and stores a state. If another write is outstanding, the next fetcher finds the cause again.
func (m *kip) interruptFetcher(next kip1279.State) {
	m.removeFetcher()
	if !m.stateInDoubt() {
		m.transition(next)
	}
}
