package leader

import (
	"math"

	"mirrorsim/model/kip1279"
)

// This leader takes the steps of KIP-1279 in the text's order. It has no safeguards, so it has the text's flaws. In Stop 5.2 it
// follows the prototype: the text stores "the current leader epoch", and this leader stores the latest entry of the leader epoch cache.
// Its rules can add fixes to the text. Those are all in kip_fixes.go, and this file reaches them only through the methods named fix...,
// which do nothing under the text's own rules.
//
// A comment that starts with a procedure and a number marks that step of the text. "Add" and "Remove" are from the early text, the
// revision add-remove. "Stop", "Pause" and "Resume" are from the later one, start-stop. The steps that are not here belong to the
// controller and the metadata sync. "Not in the text" marks what a leader needs in order to run at all.
//
// Like a Kafka broker, the leader has two parts that run side by side. The state machine stores a state and then does that state's
// work, one request at a time. The fetcher runs from MIRRORING until it is removed.

// NewKIP returns the leader of the KIP as published. rules must be those of [kip1279.AddRemove] or [kip1279.StartStop], perhaps
// with other values or with [kip1279.Fixes].
func NewKIP(rules kip1279.Revision) Machine { return &kip{rules: &rules} }

// kip never changes anything that its fields point to, so a shallow copy is a clone.
type kip struct {
	rules  *kip1279.Revision
	config Config

	record   Record // as last read or stored, plus whatever the next write will add
	waiting  Kind   // the state machine's outstanding request, or ""
	fetching Kind   // the fetcher's outstanding request, or "" if there is no fetcher
	step     int    // in STOPPING: the index of the next step
	retryDue bool   // in FAILED: the back-off is over
	facts    facts  // for the rules that the text does not have

	view     View      // of the current input
	commands []Command // of the current output
}

func (m *kip) Clone() Machine { return new(*m) }

func (m *kip) Step(in Input) Output {
	m.view, m.commands = in.View, nil
	m.facts.note(in)
	switch in.Kind {
	case Elected:
		if in.Config.Revision == "aligned" || in.Config.Revision == "hardened" {
			panic("leader.NewKIP implements add-remove and start-stop, not " + in.Config.Revision)
		}
		m.config = *in.Config
		m.ask(Command{Kind: ReadState}) // Add 5, Remove 3: query the partition's state from the coordinator
	case Changed:
		if !m.stateInDoubt() { // otherwise the coordinator's reply looks at mirror.name again
			m.followMirrorName()
		}
	case m.waiting:
		m.waiting = ""
		m.replied(in)
	case m.fetching:
		m.fetch(in)
	default: // the reply to a request for which nothing waits
	}
	return Output{Access: m.access(), Commands: m.commands}
}

func (m *kip) access() Access {
	return Access{
		// Remove 5, Stop 6: a STOPPED partition is writable. Pause 5: a PAUSED one remains read-only.
		Produce: !m.stateInDoubt() && kip1279.Writable(m.view.Desired, m.record.State),
		// Add 11, Resume 6: group offsets are synchronized. Pause 5: that is halted. The sync asks only with offset-after-stop=fenced.
		OffsetSync: !m.stateInDoubt() && m.record.State == kip1279.Mirroring,
	}
}

// The state machine

func (m *kip) replied(in Input) {
	switch {
	case in.Rejected: // not in the text: another leader has written, so start again from what is stored
		m.removeFetcher()
		m.ask(Command{Kind: ReadState, BackOff: true})
	case in.Failure != "":
		m.sourceFailed(in, m.ask)
	case in.Kind == ReadState:
		m.record = *in.Record
		if !m.followMirrorName() && m.record.State != kip1279.Unknown {
			m.transition(m.record.State) // not in the text: a new leader repeats its predecessor's state from the first step
		}
	case in.Kind == WriteState:
		m.record = *in.Record
		if m.record.State == kip1279.Pausing || !m.followMirrorName() { // PAUSING waits for nothing, so nothing interrupts it
			m.work(in)
		}
	default:
		m.work(in)
	}
}

// followMirrorName starts the transition that the suffix of mirror.name asks for, and reports whether there was one.
//
//	Add 6:             no suffix  UNKNOWN or STOPPED -> PREPARING
//	Remove 3, Stop 4:  .removed or .stopped          -> STOPPING
//	Pause 3:           .paused    MIRRORING          -> PAUSING
//	Resume 3, 4:       no suffix  PAUSED             -> MIRRORING, with no truncation
func (m *kip) followMirrorName() bool {
	state := m.record.State
	if state == kip1279.Failed && m.record.takeRecoveryRequest(m.view) {
		m.retryDue = true
	}
	next := m.rules.Machine.Next(m.view.Desired, state, kip1279.Failure{From: m.record.Previous, RetryDue: m.retryDue})
	switch {
	case next != state && m.rules.Machine.Legal(state, next):
		m.transition(next)
	case m.view.Tiered && (state == kip1279.Preparing || state == kip1279.Mirroring):
		m.fail(RemoteStorage) // the KIP excludes tiered storage
	default:
		return false
	}
	return true
}

// transition abandons the current work. Add 10, Pause 6: each state is persisted to __mirror_state. Its work starts at the reply.
func (m *kip) transition(next kip1279.State) {
	m.step, m.retryDue = 0, false
	r := m.record
	r.State, r.LeaderEpoch = next, m.view.LeaderEpoch
	if next != kip1279.Failed {
		r.Reason = ""
	}
	if next == kip1279.Preparing {
		r.Run++ // not in the text: the checkers tell one period of mirroring from the next by this number
		r.Attempts = 0
	}
	m.fixTransition(&r)
	m.ask(Command{Kind: WriteState, Record: &r})
}

// work is first called with the reply to WriteState, and then with the reply to each request of that state.
func (m *kip) work(in Input) {
	if m.fixWork(in) {
		return
	}
	switch m.record.State {
	case kip1279.Preparing:
		m.prepare(in)
	case kip1279.Mirroring:
		m.createFetcher() // Add 8, Resume 5
	case kip1279.Pausing:
		m.removeFetcher()            // Pause 4
		m.transition(kip1279.Paused) // Pause 5
	case kip1279.Stopping:
		m.stop(in)
	case kip1279.Failed:
		m.awaitRetry(in)
	default: // PAUSED and STOPPED wait for the operator
	}
}

// prepare is the work of PREPARING.
func (m *kip) prepare(in Input) {
	switch in.Kind {
	case WriteState:
		m.ask(Command{Kind: LookUp}) // Add 7: ask the source for the last mirrored epoch (LME)
	case LookUp:
		// Add 7: truncate at the start of the first epoch beyond the LME. If the source has none, truncate everything.
		lme := kip1279.NoLME()
		if in.LME != nil {
			lme = *in.LME
		}
		m.ask(Command{Kind: Truncate, Offset: m.rules.Truncate(m.view.Log, lme)})
	case Truncate:
		m.awaitFollowers()
	default:
		m.transition(kip1279.Mirroring) // Add 8
	}
}

// awaitFollowers is the end of Add 7: wait until the ISR has truncated, or all replicas with mirror.support.unclean.leader.election.
func (m *kip) awaitFollowers() {
	m.ask(Command{Kind: Await, Until: Replication{ISRTruncated: true, AllTruncated: m.view.Unclean}})
}

// stop is the work of STOPPING. Remove 4, Stop 5: the steps run one after the other, in the order of the revision.
//
//	                   Remove  Stop
//	RemoveFetchers     4.1     5.1
//	RecordLME          4.4     5.2
//	BumpEpoch          4.2     5.3
//	TruncateToLSO      4.3
//	AbortTransactions          5.4
//	ResetProducers     4.5     5.5
func (m *kip) stop(in Input) {
	if in.Kind == AppendMarkers { // like any write with acks=all, markers are written once the ISR has them
		m.ask(Command{Kind: Await, Until: Replication{Committed: true}})
		return
	}
	for m.waiting == "" {
		if m.step == len(m.rules.Stop.Steps) {
			m.transition(kip1279.Stopped) // Remove 5, Stop 6
			return
		}
		step := m.rules.Stop.Steps[m.step]
		if m.fixBeforeStep(step) {
			return
		}
		m.startStep(step)
		m.step++
	}
}

// startStep sends the request of a step, unless the step has nothing to wait for.
func (m *kip) startStep(step kip1279.Step) {
	view := m.view
	stop := m.fixStop(kip1279.Stop{Log: view.Log, Batches: view.Tail, LeaderEpoch: view.LeaderEpoch})
	switch step {
	case kip1279.RemoveFetchers: // Remove 4.1, Stop 5.1
		m.removeFetcher()
	case kip1279.RecordLME: // Remove 4.4, Stop 5.2: persist the LME in __mirror_state, for a later failback
		// Under start-stop the epoch comes from the leader epoch cache. The option epoch-source=leader is the text as written.
		if lme, exists := m.rules.Stop.LME(stop); exists && !m.fixWithholdsLME() {
			r := m.record
			r.LeaderEpoch = view.LeaderEpoch
			m.ask(Command{Kind: WriteLME, Record: &r, LME: &lme, KeepFirst: !m.rules.Stop.ReplacesLME(stop)})
		}
	case kip1279.BumpEpoch: // Remove 4.2, Stop 5.3: local records get a higher leader epoch than mirrored ones
		if epoch, needed := m.rules.Stop.Bump(stop); needed {
			m.ask(Command{Kind: Bump, Epoch: epoch})
		}
	case kip1279.TruncateToLSO: // Remove 4.3
		if view.LastStable < view.Log.End {
			m.ask(Command{Kind: Truncate, Offset: view.LastStable})
		}
	case kip1279.AbortTransactions, // Stop 5.4: an ABORT marker for each ongoing transaction, in the new leader epoch
		kip1279.ResetProducers: // Remove 4.5, Stop 5.5: a MIRROR_PID_RESET batch expires all producer state
		if markers := kip1279.Markers(step, view.Log.End, view.LeaderEpoch, view.Open); len(markers) > 0 {
			m.ask(Command{Kind: AppendMarkers, Markers: markers})
		}
	}
}

// The fetcher

// createFetcher replaces the fetcher, if there is one. Add 8, Resume 5: it fetches like a consumer, from the log end.
func (m *kip) createFetcher() {
	m.removeFetcher()
	m.askSource(Command{Kind: FindSource})
}

// fetch handles the reply to the fetcher's request.
func (m *kip) fetch(in Input) {
	switch {
	case in.Failure != "":
		m.sourceFailed(in, m.askSource)
	case in.Error != "", in.Rejected:
		m.askSource(Command{Kind: FindSource, BackOff: true})
	case m.fixFetcher(in):
	case in.Kind == FindSource, in.Kind == Truncate:
		m.askSource(Command{Kind: Fetch, LongPoll: true})
	case in.Kind == Fetch:
		m.follow(in.Fetched)
	default: // Append
		m.fetchSucceeded()
	}
}

// follow applies a fetch response to the log, as a follower does.
func (m *kip) follow(res *Fetched) {
	switch action := m.rules.Fetch.OnFetch(m.view.Log, res.FetchResponse, m.view.Unclean); action.Kind {
	case kip1279.Append:
		m.append(res)
	case kip1279.Truncate: // Add 8: truncate to the exact offset at which the source's epoch ends
		m.askSource(Command{Kind: Truncate, Offset: action.Offset})
	case kip1279.Restart:
		m.do(Command{Kind: Restart, Offset: action.Offset})
		m.askSource(Command{Kind: Fetch, LongPoll: true})
	case kip1279.Retry:
		m.askSource(Command{Kind: FindSource, BackOff: true})
	}
}

func (m *kip) append(res *Fetched) {
	if res.LogStart > m.view.Log.Start {
		m.do(Command{Kind: MoveStart, Offset: res.LogStart})
	}
	if len(res.Batches) == 0 {
		m.fetchSucceeded()
		return
	}
	m.askSource(Command{Kind: Append, Count: len(res.Batches)}) // Add 9: each batch retains its leader epoch
}

func (m *kip) fetchSucceeded() {
	m.askSource(Command{Kind: Fetch, LongPoll: true})
	if m.record.Attempts > 0 && !m.stateInDoubt() { // not in the text: only consecutive failures count
		m.record.Attempts = 0
		m.transition(kip1279.Mirroring)
	}
}

// askSource sends the fetcher's next request.
func (m *kip) askSource(request Command) {
	m.fetching = request.Kind
	m.do(m.fixRequest(request))
}

func (m *kip) removeFetcher() {
	if m.fetching != "" {
		m.do(Command{Kind: Cancel, Of: m.fetching})
		m.fetching = ""
	}
}

// Failures. None of this is in the text that we have seen. It follows the prototype.

// sourceFailed handles a request on which the host has given up. send is ask or askSource, whichever sent it.
func (m *kip) sourceFailed(in Input, send func(Command)) {
	if in.Failure == SourceDeleted { // promote the last copy of the topic. Only the controller can, so ask until it has
		m.do(Command{Kind: StopTopic})
		send(Command{Kind: in.Kind, BackOff: true})
		return
	}
	m.fail(in.Failure)
}

func (m *kip) fail(reason Reason) {
	m.removeFetcher()
	if m.stateInDoubt() { // the fetcher has failed on the way to another state
		return
	}
	m.record.takeRecoveryRequest(m.view) // a request from before this failure must not end it
	m.record.Reason = reason
	if reason.Retryable() {
		m.record.Attempts = min(m.record.Attempts, math.MaxInt16-1) + 1
	} else {
		m.record.Attempts = -1
	}
	m.transition(kip1279.Failed)
}

// awaitRetry is the work of FAILED. Without a retry, the partition waits for RecoverMirrorTopics or a stop.
func (m *kip) awaitRetry(in Input) {
	if in.Kind == Sleep {
		m.retryDue = true
		m.followMirrorName()
	} else if millis, retries := m.config.retryDelay(m.record); retries {
		m.ask(Command{Kind: Sleep, Millis: millis})
	}
}

// Requests

// ask sends the state machine's next request. It cancels the previous one, so that no late reply can act in another state.
func (m *kip) ask(request Command) {
	if m.waiting != "" {
		m.do(Command{Kind: Cancel, Of: m.waiting})
	}
	m.waiting = request.Kind
	m.do(request)
}

func (m *kip) do(command Command) {
	m.facts.sent(command)
	m.commands = append(m.commands, command)
}

// stateInDoubt reports whether the stored state is being read or written.
func (m *kip) stateInDoubt() bool { return m.waiting == ReadState || m.waiting == WriteState }
