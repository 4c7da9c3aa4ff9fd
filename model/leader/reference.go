package leader

import (
	"cmp"
	"math"
	"slices"

	"mirrorsim/model/kip1279"
)

// The reference leader waits for one reply at a time:
//
//	read the state -> store the next state -> do that state's work -> store the next state -> ...
//
// Each state has one function below. It is first called with the reply to WriteState, and then with the reply to each of its requests.
//
// Comments say where each step comes from. "KIP" is the text of KIP-1279, and "Prototype" is its implementation. "Safeguard" is ours, and
// names the finding in FINDINGS.md that it prevents. Where the flaw has no finding, it names the decision instead: see
// `mirrorsim protocols --explain NAME`.

// NewReference returns the reference leader. It is safe with kip1279.Hardened. With other rules it has the flaws of those rules.
func NewReference(rules kip1279.Revision) Machine { return &reference{rules: &rules} }

// reference never changes anything that its fields point to, so a shallow copy is a clone.
type reference struct {
	rules  *kip1279.Revision
	config Config

	record  Record        // as stored, plus whatever the next write will add
	lme     *kip1279.LME  // stored by a stop of this run
	waiting Kind          // the request whose reply continues the work
	storing kip1279.State // the state that the last WriteState carried
	work    work

	verified       bool  // in this run, the source has found no divergence in this leader's log
	mustLower      bool  // a group's committed offset may be above the last stable offset
	requestedEpoch int32 // the highest leader epoch asked for

	view     View      // of the current input
	commands []Command // of the current output
}

// work is the progress within a state. It is never stored, so a new leader repeats the state from its first step.
type work struct {
	ownLME      *kip1279.LME // PREPARING: how far this cluster has mirrored the source before
	lookedUp    bool         // PREPARING: truncateTo is known
	divergesAt  int64        // PREPARING: a divergence that the source will not report, or 0
	truncateTo  int64        // the offset of the next truncation
	sourceStart int64        // the source's log start offset when it reported the divergence
	step        int          // STOPPING: the index of the current step
	fenced      bool         // STOPPING: the group coordinators reject the offset syncs in flight
	appended    bool         // STOPPING: the current step has changed the log
	retryDue    bool         // FAILED: the back-off is over
}

func (m *reference) Clone() Machine { return new(*m) }

func (m *reference) Step(in Input) Output {
	bumped := in.View.LeaderEpoch != m.view.LeaderEpoch
	m.view, m.commands = in.View, nil
	switch in.Kind {
	case Elected:
		m.config = *in.Config
		m.mustLower = true // the previous leader may have truncated and then crashed
		m.ask(Command{Kind: ReadState})
	case Changed:
		m.metadataChanged(bumped)
	case m.waiting:
		m.waiting = ""
		m.replied(in)
	default: // the reply to a bump in the background
	}
	return Output{Access: m.access(), Commands: m.commands}
}

// metadataChanged interrupts any work but a read or a write of the state, whose reply looks at the metadata again.
func (m *reference) metadataChanged(bumped bool) {
	if m.stateInDoubt() || m.redirect() {
		return
	}
	if bumped && m.record.State == kip1279.Mirroring {
		m.startFetching() // the new epoch has an entry in the epoch cache
	}
}

func (m *reference) replied(in Input) {
	switch {
	case in.Kind == ReadState:
		m.load(in)
	case in.Rejected && in.Kind != Append:
		// Safeguard (late-write-of-a-deposed-leader): another write came first, so nothing that this leader has cached can be trusted.
		m.ask(Command{Kind: ReadState, Barrier: true, BackOff: true})
	case in.Kind == WriteState:
		m.stored(in)
	case in.Failure == SourceDeleted:
		// Safeguard (source-deleted): promote the last copy of the topic. Only the controller can, so ask until it has.
		m.do(Command{Kind: StopTopic})
		m.askSourceAgain(in.Kind)
	case in.Failure != "":
		m.fail(in.Failure)
	default:
		m.continueWork(in)
	}
}

func (m *reference) continueWork(in Input) {
	switch m.record.State {
	case kip1279.Preparing:
		m.prepare(in)
	case kip1279.Mirroring:
		m.mirror(in)
	case kip1279.EpochFencing:
		m.fence(in)
	case kip1279.ULERecovery:
		m.recoverUnclean(in)
	case kip1279.Pausing:
		m.store(kip1279.Paused) // KIP: remove the fetcher. Storing PAUSING has cancelled the fetch
	case kip1279.Stopping:
		m.stop(in)
	case kip1279.Failed:
		m.retry(in)
	default: // PAUSED and STOPPED wait for the operator
	}
}

func (m *reference) access() Access {
	state := m.record.State
	known := m.waiting != ReadState
	leaving := m.waiting == WriteState && m.storing != state
	access := Access{
		// KIP: the partition is writable only once STOPPED is stored.
		Produce: !m.stateInDoubt() && kip1279.Writable(m.view.Desired, state),
		// Safeguard (commit-behind-the-stop): sync group offsets only against a log that is a settled copy.
		OffsetSync: known && state == kip1279.Mirroring && !leaving && !m.mustLower,
	}
	// Safeguard (cancelled-start): the open transactions of an intact log belong to the local coordinators, which may have
	// reported them as committed.
	switch {
	case !known, state == kip1279.Unknown, state == kip1279.Stopping, state == kip1279.Stopped:
		access.Markers = RetryMarkers
	case !m.record.Intact:
		access.Markers = RefuseMarkers // the transaction gets the source's outcome, or the next stop aborts it
	case state == kip1279.Failed && !m.stateInDoubt(), m.waiting == LookUp, m.waiting == LookUpOwn:
		access.Markers = AcceptMarkers // these waits can be long, and the transactional id is blocked meanwhile
	}
	return access
}

// The stored state

// load adopts the stored state.
func (m *reference) load(in Input) {
	cached, r := m.record, *in.Record
	r.Attempts = max(r.Attempts, 0)
	// What this leader knows about its own log holds, even if the write that said so was lost.
	sameRun := r.State != kip1279.Unknown && cached.Run >= r.Run
	r.Intact = r.Intact || cached.Intact && r.LeaderEpoch == m.view.LeaderEpoch
	r.Aligned = r.Aligned || sameRun && cached.Aligned
	m.verified = r.Aligned || sameRun && m.verified
	m.record, m.lme, m.work = r, nil, work{}
	if in.LMERun == r.Run {
		m.lme = in.LME // Safeguard (stop-that-runs-again): a repeated stop must know the LME of its first attempt
	}
	if !m.redirect() && r.State != kip1279.Unknown {
		m.store(r.State) // Safeguard (position-of-a-deposed-leader): a write in this leader epoch fences the previous leader
	}
}

// redirect abandons the current work if the metadata asks for another state, and reports whether it did.
func (m *reference) redirect() bool {
	r := &m.record
	if r.State == kip1279.Failed && m.record.takeRecoveryRequest(m.view) {
		m.work.retryDue = true
	}
	// KIP: the state follows the operator's request.
	// Safeguard (failover-with-dead-source): a stop interrupts every state, so a failover never waits for the source.
	next := m.rules.Machine.Next(m.view.Desired, r.State, kip1279.Failure{From: r.Previous, RetryDue: m.work.retryDue})
	switch {
	case next != r.State && m.rules.Machine.Legal(r.State, next):
		m.store(next)
	case m.view.Tiered && (r.State == kip1279.Preparing || r.State == kip1279.Mirroring):
		m.fail(RemoteStorage) // KIP: tiered storage is not supported
	default:
		return false
	}
	return true
}

// store abandons the current work and writes the next state.
// Safeguard (recovery-that-is-not-stored): that state's work starts only once the write is committed, so the next leader repeats it.
func (m *reference) store(next kip1279.State) {
	r := &m.record
	if r.State == kip1279.Unknown || r.State == kip1279.Stopped {
		r.Intact = true
	}
	switch {
	case next == kip1279.Preparing: // a new run
		m.verified = m.verified && (r.State == kip1279.Preparing || r.State == kip1279.Failed)
		r.Run++
		r.Aligned, r.SourceCreatedAt, m.lme = false, 0, nil
	case next == kip1279.Stopped, next == kip1279.Paused, next == kip1279.Mirroring && r.State == kip1279.Preparing:
		r.Attempts = 0
	}
	m.work = work{}
	m.write(m.recordFor(next))
}

func (m *reference) write(r *Record) {
	m.storing = r.State
	m.ask(Command{Kind: WriteState, Record: r})
}

// recordFor returns the record to write for a state.
func (m *reference) recordFor(state kip1279.State) *Record {
	r := m.record
	r.State, r.LeaderEpoch = state, m.view.LeaderEpoch
	if state != kip1279.Failed {
		r.Reason = ""
	} else if !r.Reason.Retryable() {
		r.Attempts = -1
	}
	return &r
}

// stored enters the state that the coordinator has committed.
func (m *reference) stored(in Input) {
	if in.Record.State != m.storing { // the coordinator has ignored the transition
		m.ask(Command{Kind: ReadState, BackOff: true})
		return
	}
	r := &m.record
	r.State, r.Previous, r.StateEpoch = in.Record.State, in.Record.Previous, in.Record.StateEpoch
	if !m.redirect() { // the metadata may have changed during the write
		m.continueWork(in)
	}
}

// PREPARING

// prepare makes the log a prefix of the source's, on the leader and its followers. In a failback it removes the records that this cluster
// accepted after the other one had stopped mirroring it.
func (m *reference) prepare(in Input) {
	switch {
	case in.Kind == WriteState && !m.work.lookedUp:
		m.ask(Command{Kind: LookUpOwn}) // Safeguard (older-position): a stopped mirror that restarts shares records up to its own LME
	case in.Kind == LookUpOwn:
		m.work.ownLME = in.LME
		m.ask(Command{Kind: LookUp}) // KIP: ask the source for the last mirrored epoch
	case in.Kind == LookUp:
		m.lookedUp(in)
	case in.Kind == WriteState:
		m.truncateToLME()
	case m.verify(in):
		// KIP: wait for the ISR to truncate, or for all replicas if the topic supports unclean elections.
		if m.await(Replication{MinISR: true, ISRTruncated: true, AllTruncated: m.view.Unclean}) {
			m.record.Aligned = true
			m.store(kip1279.Mirroring)
		}
	}
}

// lookedUp decides where to truncate.
func (m *reference) lookedUp(in Input) {
	hasLME := in.LME != nil || m.work.ownLME != nil
	if m.rules.OnlyAtDivergence && in.SourceNumber == m.config.ClusterNumber {
		m.fail(EqualNumbers) // Safeguard (chain-across-a-failback): a fetch cannot see two histories in one leader epoch
		return
	}
	if !hasLME && slices.ContainsFunc(m.view.Tail, isClientBatch) {
		m.fail(LMEMissing) // Safeguard (first-mirror-over-own-records): never wipe records that nobody has mirrored
		return
	}
	m.record.SourceEpoch = max(m.record.SourceEpoch, in.SourceEpoch)
	m.work.lookedUp = true
	m.work.truncateTo = m.rules.Truncate(m.view.Log, latest(in.LME, m.work.ownLME)) // KIP: truncate to the LME
	switch offset, log := m.work.truncateTo, m.view.Log; {
	case !m.rules.OnlyAtDivergence || !hasLME || len(m.view.Tail) == 0:
	case in.SourceNumber != 0:
		// Safeguard (promoted-before-the-recopy): the logs may agree beyond the LME, so leave it to verify to find where they differ.
		m.work.truncateTo = math.MaxInt64
	case log.Start < offset && offset < log.End:
		// An unmodified source reports no divergence for an epoch above its own, so the LME stands in for one.
		// Safeguard (cut-into-a-gap): leave the truncation to verify, which refills first.
		m.work.divergesAt, m.work.truncateTo = offset, math.MaxInt64
	}
	if !m.record.Intact {
		m.truncateToLME()
		return
	}
	// Safeguard (cancelled-start): the next leader must know that this one may have truncated.
	r := m.recordFor(kip1279.Preparing)
	r.Intact = false
	m.write(r)
}

func (m *reference) truncateToLME() {
	m.record.Intact = false // even if nothing is removed, because the log now counts as a copy
	// Unless this is the first run here, an earlier leader may have truncated without lowering the group offsets.
	m.mustLower = m.record.Run > 1 || m.work.ownLME != nil
	m.ask(Command{Kind: Truncate, Offset: min(m.work.truncateTo, m.view.Log.End)})
}

// isClientBatch reports whether b is anything but a marker that a stop could have appended.
func isClientBatch(b kip1279.Batch) bool { return b.Type == kip1279.Data || b.Type == kip1279.Commit }

// latest returns the highest of the LMEs that exist.
func latest(candidates ...*kip1279.LME) kip1279.LME {
	best := kip1279.NoLME()
	for _, lme := range candidates {
		if lme != nil && (lme.Epoch > best.Epoch || lme.Epoch == best.Epoch && lme.Offset > best.Offset) {
			best = *lme
		}
	}
	return best
}

// verify fetches and truncates, appending nothing, until the source finds no divergence. It reports whether that is so.
// Safeguard (stop-before-the-logs-are-compared): an LME alone does not prove that the logs agree.
func (m *reference) verify(in Input) bool {
	switch in.Kind {
	case Refill:
		m.refilled(in)
	case Truncate:
		m.truncated(in)
		m.findSource()
	case FindSource:
		m.record.SourceEpoch = in.SourceEpoch
		m.ask(Command{Kind: Fetch})
	case Fetch:
		m.compare(in)
	default: // the reply to compare's Await, or to the caller's
		return true
	}
	return false
}

// compare handles a fetch response for verify.
func (m *reference) compare(in Input) {
	action := m.actionFor(in)
	if m.work.divergesAt > 0 && in.Error == "" {
		action = kip1279.Action{Kind: kip1279.Truncate, Offset: m.work.divergesAt}
	}
	if action.Kind != kip1279.Retry && m.record.State == kip1279.Preparing {
		m.verified = action.Kind == kip1279.Append
	}
	switch action.Kind {
	case kip1279.Retry:
		m.askSourceAgain(FindSource)
	case kip1279.Truncate:
		m.refill(action.Offset, in.Fetched.LogStart)
	case kip1279.Restart:
		m.do(Command{Kind: Restart, Offset: action.Offset})
		m.ask(Command{Kind: Fetch})
	case kip1279.Append:
		m.discardBelow(in.Fetched.LogStart)
		m.ask(Command{Kind: Await}) // for a view of the replicas after that
	}
}

// Fetching and truncating, for PREPARING, MIRRORING and ULE_RECOVERY

// findSource asks for the source's leader.
// Safeguard (deposed-source-after-alignment): never go back to an earlier one, which may lack records that were mirrored.
func (m *reference) findSource() { m.ask(Command{Kind: FindSource, Epoch: m.record.SourceEpoch}) }

// askSourceAgain repeats LookUp or FindSource after a back-off.
func (m *reference) askSourceAgain(kind Kind) {
	again := Command{Kind: kind, BackOff: true}
	if kind == FindSource {
		again.Epoch = m.record.SourceEpoch
	}
	m.ask(again)
}

// actionFor applies the rules to the reply to a fetch.
func (m *reference) actionFor(in Input) kip1279.Action {
	retry := kip1279.Action{Kind: kip1279.Retry}
	if in.Error != "" {
		return retry
	}
	r, createdAt := &m.record, in.Fetched.CreatedAt
	switch {
	case createdAt == 0, createdAt == r.SourceCreatedAt:
	case r.SourceCreatedAt == 0, r.State == kip1279.Preparing:
		r.SourceCreatedAt = createdAt
	case createdAt > r.SourceCreatedAt:
		// Safeguard (recreated-topic): the topic was deleted and created again. Following it would wipe the last copy.
		m.do(Command{Kind: StopTopic})
		return retry
	default: // a stale broker, which still leads the deleted topic
		return retry
	}
	return m.rules.Fetch.OnFetch(m.view.Log, in.Fetched.FetchResponse, m.view.Unclean)
}

// refill starts the truncation of a divergence.
// Safeguard (cut-into-a-gap): first read back the records that the cleaner removed in favour of those that are about to go.
func (m *reference) refill(offset, sourceStart int64) {
	m.work.truncateTo, m.work.sourceStart = offset, sourceStart
	m.ask(Command{Kind: Refill, Offset: offset})
}

func (m *reference) refilled(in Input) {
	if in.Error != "" {
		m.askSourceAgain(FindSource) // the next fetch reports the divergence again
		return
	}
	m.ask(Command{Kind: Truncate, Offset: m.work.truncateTo})
}

// truncated finishes any truncation.
func (m *reference) truncated(in Input) {
	if in.Removed {
		m.mustLower, m.work.divergesAt = true, 0
	}
	if start := m.view.Log.Start; m.rules.OnlyAtDivergence && in.Removed && len(m.view.Tail) == 0 && start > 0 {
		// Safeguard (alignment-truncation): the deleted batches may have diverged too, so forget their epochs and producers.
		m.do(Command{Kind: Restart, Offset: start})
	}
	m.discardBelow(m.work.sourceStart)
	m.work.sourceStart = 0
}

// discardBelow discards a log that lies wholly below the source's log start offset.
// Safeguard (mirroring-below-a-log-start): the source cannot verify it, so it may hold records that the source never had.
func (m *reference) discardBelow(sourceStart int64) {
	if m.rules.Fetch.Discards(m.view.Log, sourceStart) {
		m.do(Command{Kind: Restart, Offset: sourceStart})
	}
}

// MIRRORING

// mirror copies the source's log. KIP: fetch like a consumer, and append the batches unchanged.
func (m *reference) mirror(in Input) {
	switch in.Kind {
	case WriteState:
		m.startFetching()
	case Refill:
		m.refilled(in)
	case Truncate:
		m.truncated(in)
		m.resumeFetching()
	case LowerOffsets:
		m.mustLower = false
		m.resumeFetching()
	case FindSource:
		m.sourceFound(in.SourceEpoch)
	case Fetch:
		m.follow(in)
	case Append:
		m.appended(in)
	default: // Await
		m.fetch()
	}
}

func (m *reference) startFetching() {
	log := m.view.Log
	if n := len(log.Epochs); n > 0 && log.Epochs[n-1].Start >= log.End {
		// Prototype: drop the cache entry of the local leader epoch, which no mirrored batch will have. This removes no record.
		m.ask(Command{Kind: Truncate, Offset: log.End})
		return
	}
	m.resumeFetching()
}

func (m *reference) resumeFetching() {
	if m.mustLower {
		// Safeguard (group-that-reads-on-at-the-source): a group whose offset is above the log end would skip the next records.
		// Safeguard (group-skips-a-commit): one above the last stable offset would skip a transaction whose ABORT was truncated.
		m.ask(Command{Kind: LowerOffsets, Lower: true})
		return
	}
	m.findSource()
}

func (m *reference) sourceFound(epoch int32) {
	if epoch > m.record.SourceEpoch {
		m.record.SourceEpoch = epoch
		m.store(kip1279.Mirroring) // Safeguard (deposed-source-after-alignment): store the epoch before appending anything from it
		return
	}
	m.fetch()
}

func (m *reference) fetch() { m.ask(Command{Kind: Fetch, LongPoll: true}) }

// follow handles a fetch response for mirror.
func (m *reference) follow(in Input) {
	switch action := m.actionFor(in); {
	case in.Error == TimedOut:
		m.fail(SourceUnreachable) // Prototype: fail at the first error, and retry from FAILED
	case action.Kind == kip1279.Retry:
		m.askSourceAgain(FindSource)
	case action.Kind == kip1279.Append:
		m.append(in.Fetched)
	case action.Next == kip1279.ULERecovery:
		m.store(kip1279.ULERecovery)
	case action.Next == kip1279.Failed: // Prototype: truncate, and leave the rest to the operator
		m.do(Command{Kind: Truncate, Offset: action.Offset})
		m.mustLower = true
		m.fail(SourceDiverged)
	case action.Kind == kip1279.Restart:
		m.do(Command{Kind: Restart, Offset: action.Offset})
		m.fetch()
	default: // Safeguard (chain-that-hears-nothing): the source has truncated, so follow it
		m.refill(action.Offset, in.Fetched.LogStart)
	}
}

// append copies the source's log start offset and the batches that the leader epoch admits.
func (m *reference) append(res *Fetched) {
	log := m.view.Log
	if res.LogStart >= log.End && len(m.view.Open) > 0 {
		// Safeguard (below-source-start): the source may have restarted its log here, and then no marker will come.
		m.do(Command{Kind: MoveStart, Offset: res.LogStart})
		m.do(Command{Kind: Restart, Offset: res.LogStart})
		m.fetch()
		return
	}
	// Safeguard (position-below-the-next-leaders-log): the log must not grow before the ISR has followed its last truncation.
	if len(res.Batches) > 0 && !m.await(Replication{ISRFetched: true}) {
		return
	}
	if res.LogStart > log.Start {
		m.do(Command{Kind: MoveStart, Offset: res.LogStart})
	}
	count := 0
	for count < len(res.Batches) && m.admits(res.Batches[count]) {
		count++
	}
	switch {
	case count > 0:
		m.ask(Command{Kind: Append, Count: count})
	case len(res.Batches) == 0:
		m.fetchSucceeded()
	case res.Batches[0].LeaderEpoch > m.record.SourceEpoch:
		m.fail(StaleSource)
	default:
		m.store(kip1279.EpochFencing)
	}
}

func (m *reference) admits(b kip1279.Batch) bool {
	return b.LeaderEpoch <= m.record.SourceEpoch && m.rules.Fetch.AdmitsEpoch(b.LeaderEpoch, m.view.LeaderEpoch)
}

func (m *reference) appended(in Input) {
	if in.Rejected {
		m.askSourceAgain(FindSource)
		return
	}
	m.fetchSucceeded()
}

func (m *reference) fetchSucceeded() {
	// Prototype: keep the leader epoch ahead of the source's, without waiting, so that EPOCH_FENCING is rare.
	// Safeguard (stop-bump): only a batch calls for that, or two clusters that mirror each other would raise their epochs forever.
	closeTo := m.record.SourceEpoch
	if m.rules.Fetch.BumpsOnlyForBatches {
		closeTo = kip1279.LastBatchEpoch(kip1279.Stop{Batches: m.view.Tail})
	}
	if target, needed := m.epochAbove(closeTo); needed && target > max(m.requestedEpoch, m.view.LeaderEpoch) {
		m.requestedEpoch = target
		m.do(Command{Kind: Bump, Epoch: target})
	}
	if m.record.Attempts > 0 {
		m.record.Attempts = 0
		m.store(kip1279.Mirroring)
		return
	}
	m.fetch()
}

// EPOCH_FENCING

// fence bumps the leader epoch above the source's.
// Prototype (consumer-ahead-of-the-epoch): a consumer that sees a batch from a higher epoch rejects this cluster's metadata as stale.
func (m *reference) fence(in Input) {
	if target, needed := m.epochAbove(m.record.SourceEpoch); needed && in.Kind == WriteState {
		m.bump(target)
		return
	}
	m.store(kip1279.Mirroring)
}

// epochAbove returns a leader epoch above the source's, and reports whether the present one is too close to epoch.
func (m *reference) epochAbove(epoch int32) (target int32, needed bool) {
	return m.rules.Fetch.BumpAhead(epoch, m.record.SourceEpoch, m.view.LeaderEpoch)
}

func (m *reference) bump(minimum int32) {
	m.requestedEpoch = max(m.requestedEpoch, minimum)
	m.ask(Command{Kind: Bump, Epoch: minimum})
}

// ULE_RECOVERY

// recoverUnclean truncates the records that the source lost in an unclean leader election.
// Prototype (replica-that-was-away): it waits for every replica, even an offline one, so that no local election can bring them back.
func (m *reference) recoverUnclean(in Input) {
	if in.Kind == WriteState {
		m.findSource()
	} else if m.verify(in) && m.await(Replication{AllTruncated: true}) {
		m.store(kip1279.Mirroring)
	}
}

// STOPPING

// stop is the failover. KIP: run the steps in order, and then store STOPPED, which makes the partition writable.
// Safeguard (position-not-waited-for): each step is durable before the next one starts.
func (m *reference) stop(in Input) {
	finished := m.stepReplied(in)
	for steps := m.rules.Stop.Steps; m.work.step < len(steps); m.work.step++ {
		if !finished && !m.runStep(steps[m.work.step]) {
			return
		}
		finished, m.work.appended = false, false
	}
	m.store(kip1279.Stopped)
}

// stepReplied notes a reply, and reports whether it finishes the current step.
func (m *reference) stepReplied(in Input) bool {
	switch in.Kind {
	case WriteLME:
		m.lme = in.LME // the coordinator may have kept an earlier one
		return true
	case Bump:
		return true
	case LowerOffsets:
		m.work.fenced, m.mustLower = true, false
	case AppendMarkers:
		m.work.appended = true
	case Truncate:
		m.mustLower, m.work.fenced = true, false
	default:
	}
	return false
}

// runStep reports whether a step is finished. If not, it has sent a request, and runs again after the reply.
func (m *reference) runStep(step kip1279.Step) bool {
	switch {
	case step == kip1279.RemoveFetchers: // storing STOPPING has cancelled the fetch
		return true
	case m.work.appended:
		// Safeguard (abort-that-failed): the markers count only once the ISR has them, as with acks=all.
		return m.await(Replication{Committed: true, MinISR: true})
	case !m.await(Replication{ISRFetched: true}):
		return false // Safeguard (position-below-the-next-leaders-log): the ISR has yet to follow an interrupted PREPARING
	case step == kip1279.RecordLME:
		return m.recordLME()
	case step == kip1279.BumpEpoch:
		return m.bumpEpoch()
	case !m.work.fenced:
		// Safeguard (commit-behind-the-stop): fence the offset syncs, and lower the offsets, before the log grows again.
		m.ask(Command{Kind: LowerOffsets, Lower: m.mustLower})
		return false
	default:
		return m.endProducers(step)
	}
}

// recordLME stores how far the log is a copy of the source's. KIP: a later failback truncates the other cluster to there.
func (m *reference) recordLME() bool {
	stop := m.stopState()
	lme, write := m.rules.Stop.LME(stop)
	if !write || !m.verified {
		return true // Safeguard (stop-before-the-logs-are-compared): the source may lack records of an unverified log
	}
	// Safeguard (offset-of-records-of-one-replica): the next leader may lack an uncommitted tail.
	if m.await(Replication{Committed: true}) {
		m.ask(Command{Kind: WriteLME, Record: m.recordFor(kip1279.Stopping), LME: &lme, KeepFirst: !m.rules.Stop.ReplacesLME(stop)})
	}
	return false
}

// bumpEpoch waits for a new leader epoch. KIP: local records get a higher epoch than mirrored ones.
func (m *reference) bumpEpoch() bool {
	target, needed := m.rules.Stop.Bump(m.stopState())
	if needed {
		m.bump(target)
	}
	return !needed
}

// endProducers runs a step on the mirrored producers. KIP: end their open transactions, and then reset the producer state.
func (m *reference) endProducers(step kip1279.Step) bool {
	open := m.view.Open
	markers := kip1279.Markers(step, m.view.Log.End, m.view.LeaderEpoch, open)
	switch {
	case m.record.Intact && len(open) > 0:
		// Safeguard (cancelled-start): nothing was mirrored, so these are local transactions. Their coordinators end them.
	case step == kip1279.TruncateToLSO && len(open) > 0:
		first := slices.MinFunc(open, func(a, b kip1279.OpenTransaction) int { return cmp.Compare(a.Start, b.Start) })
		if first.Start < m.view.Log.End {
			m.ask(Command{Kind: Truncate, Offset: first.Start})
			return false
		}
	case len(markers) > 0:
		m.ask(Command{Kind: AppendMarkers, Markers: markers})
		return false
	}
	return m.await(Replication{Committed: true, ISRTruncated: true}) // or the next leader could see other transactions open
}

func (m *reference) stopState() kip1279.Stop {
	return kip1279.Stop{
		Log:            m.view.Log,
		Batches:        m.view.Tail,
		LeaderEpoch:    m.view.LeaderEpoch,
		RequestedEpoch: m.requestedEpoch,
		Cluster:        m.config.ClusterNumber - 1,
		Stored:         m.lme,
		Repeated:       m.record.Previous == kip1279.Stopping && m.work.step <= 1,
	}
}

// FAILED

func (m *reference) fail(reason Reason) {
	m.record.takeRecoveryRequest(m.view) // a request from before this failure must not end it
	m.record.Reason = reason
	m.record.Attempts = min(m.record.Attempts, math.MaxInt16-1) + 1
	m.store(kip1279.Failed)
}

// retry backs off. Prototype: without a retry it takes RecoverMirrorTopics or a stop.
func (m *reference) retry(in Input) {
	if in.Kind == Sleep {
		m.work.retryDue = true
		m.redirect()
	} else if millis, retries := m.config.retryDelay(m.record); retries {
		m.ask(Command{Kind: Sleep, Millis: millis})
	}
}

// Requests

// ask sends the request that the leader then waits for. It cancels the previous one, so that no late reply can act in another state.
func (m *reference) ask(request Command) {
	if m.waiting != "" {
		m.do(Command{Kind: Cancel, Of: m.waiting})
	}
	m.waiting = request.Kind
	m.do(request)
}

// do sends a command, and ignores its reply if it has one.
func (m *reference) do(command Command) { m.commands = append(m.commands, command) }

// await reports whether the conditions hold. If not, a reply comes when they do.
func (m *reference) await(until Replication) bool {
	if m.view.Replication.Meets(until) {
		return true
	}
	m.ask(Command{Kind: Await, Until: until})
	return false
}

// stateInDoubt reports whether the stored state is being read or written.
func (m *reference) stateInDoubt() bool { return m.waiting == ReadState || m.waiting == WriteState }
