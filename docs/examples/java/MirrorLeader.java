import java.util.ArrayList;
import java.util.List;

/**
 * The leader of one mirrored partition, for one term of leadership, under mirrorsim's revision "hardened" of KIP-1279. It is a port of
 * model/leader/reference.go. Main.java has the values and connects it to the simulator, and `make java-leader` tests it.
 *
 * <p>It waits for one reply at a time:
 *
 * <pre>read the state -> store the next state -> do that state's work -> store the next state -> ...</pre>
 *
 * Each state has one method. It is first called with the reply to WRITE_STATE, and then with the reply to each of its requests.
 *
 * <p>Comments say where each step comes from. "KIP" is the text of KIP-1279, and "Prototype" is its implementation. "Safeguard" is ours,
 * and names the finding that it prevents: `mirrorsim run NAME --protocol aligned` shows the flaw, and FINDINGS.md explains it. Where the
 * flaw has no finding, it names the decision instead: see `mirrorsim protocols --explain NAME`.
 */
final class MirrorLeader {
    private final Config config;

    private StateRecord record = new StateRecord(); // as stored, plus whatever the next write will add
    private Lme lme;                                // stored by a stop of this run
    private Kind waiting;                           // the request whose reply continues the work
    private State storing;                          // the state that the last WRITE_STATE carried
    private Work work = new Work();

    private boolean verified;         // in this run, the source has found no divergence in this leader's log
    private boolean mustLower = true; // a group's offset may be above the LSO; the previous leader may have truncated and crashed
    private int requestedEpoch;       // the highest leader epoch asked for

    private View view;              // of the current input
    private List<Command> commands; // of the current output

    /** The progress within a state. It is never stored, so a new leader repeats the state from its first step. */
    private static final class Work {
        Lme ownLme;                          // PREPARING: how far this cluster has mirrored the source before
        boolean lookedUp;                    // PREPARING: truncateTo is known
        long divergesAt;                     // PREPARING: a divergence that the source will not report, or 0
        long truncateTo;                     // the offset of the next truncation
        long sourceStart;                    // the source's log start offset when it reported the divergence
        StopStep step = StopStep.RECORD_LME; // STOPPING: the current step
        boolean fenced;                      // STOPPING: the group coordinators reject the offset syncs in flight
        boolean appended;                    // STOPPING: the current step has changed the log
        boolean retryDue;                    // FAILED: the back-off is over
    }

    /** The steps of a failover, in the KIP's order. Its first step, removing the fetcher, is done by storing STOPPING. */
    private enum StopStep { RECORD_LME, BUMP_EPOCH, ABORT_TRANSACTIONS, RESET_PRODUCERS, DONE }

    MirrorLeader(Config config) {
        this.config = config;
    }

    Output step(Input in) {
        View before = view;
        view = in.view();
        commands = new ArrayList<>();
        if (in.kind() == Kind.ELECTED) {
            ask(Command.of(Kind.READ_STATE));
        } else if (in.kind() == Kind.CHANGED) {
            metadataChanged(view.leaderEpoch() != before.leaderEpoch());
        } else if (in.kind() == waiting) { // any other reply is to a bump in the background
            waiting = null;
            replied(in);
        }
        return new Output(acceptsProduce(), acceptsOffsetSync(), markerAccess(), commands);
    }

    /** Interrupts any work but a read or a write of the state, whose reply looks at the metadata again. */
    private void metadataChanged(boolean bumped) {
        if (stateInDoubt() || redirect()) return;
        if (bumped && record.state == State.MIRRORING) startFetching(); // the new epoch has an entry in the epoch cache
    }

    private void replied(Input in) {
        if (in.kind() == Kind.READ_STATE) {
            load(in);
        } else if (in.rejected() && in.kind() != Kind.APPEND) {
            // Safeguard (late-write-of-a-deposed-leader): another write came first, so nothing that this leader has cached can be trusted.
            ask(Command.of(Kind.READ_STATE).with("barrier", true).afterBackOff());
        } else if (in.kind() == Kind.WRITE_STATE) {
            stored(in);
        } else if (in.failure().equals("source-deleted")) {
            // Safeguard (source-deleted): promote the last copy of the topic. Only the controller can, so ask until it has.
            send(Command.of(Kind.STOP_TOPIC));
            askSourceAgain(in.kind());
        } else if (!in.failure().isEmpty()) {
            fail(in.failure());
        } else {
            continueWork(in);
        }
    }

    private void continueWork(Input in) {
        switch (record.state) {
            case PREPARING -> prepare(in);
            case MIRRORING -> mirror(in);
            case EPOCH_FENCING -> fence(in);
            case ULE_RECOVERY -> recoverUnclean(in);
            case PAUSING -> store(State.PAUSED); // KIP: remove the fetcher. Storing PAUSING has cancelled the fetch
            case STOPPING -> stop(in);
            case FAILED -> retry(in);
            default -> { } // PAUSED and STOPPED wait for the operator
        }
    }

    // Access by other clients of the partition

    /** KIP: the partition is writable only once STOPPED is stored. */
    private boolean acceptsProduce() {
        return !stateInDoubt() && view.desired() == Desired.STOPPED && record.state == State.STOPPED;
    }

    /** Safeguard (commit-behind-the-stop): sync group offsets only against a log that is a settled copy. */
    private boolean acceptsOffsetSync() {
        boolean leaving = waiting == Kind.WRITE_STATE && storing != record.state;
        return waiting != Kind.READ_STATE && record.state == State.MIRRORING && !leaving && !mustLower;
    }

    /**
     * Safeguard (cancelled-start): the open transactions of an intact log belong to the local coordinators, which may have
     * reported them as committed.
     */
    private MarkerAccess markerAccess() {
        if (waiting == Kind.READ_STATE || record.state.in(State.UNKNOWN, State.STOPPING, State.STOPPED)) return MarkerAccess.RETRY;
        if (!record.intact) return MarkerAccess.REFUSE; // the transaction gets the source's outcome, or the next stop aborts it
        boolean longWait = record.state == State.FAILED && !stateInDoubt() || waiting == Kind.LOOK_UP || waiting == Kind.LOOK_UP_OWN;
        return longWait ? MarkerAccess.ACCEPT : MarkerAccess.RETRY; // a retry blocks the transactional id
    }

    // The stored state

    /** Adopts the stored state. */
    private void load(Input in) {
        StateRecord cached = record;
        record = in.record();
        record.attempts = Math.max(record.attempts, 0);
        // What this leader knows about its own log holds, even if the write that said so was lost.
        boolean sameRun = record.state != State.UNKNOWN && cached.run >= record.run;
        record.intact |= cached.intact && record.leaderEpoch == view.leaderEpoch();
        record.aligned |= sameRun && cached.aligned;
        verified = record.aligned || sameRun && verified;
        // Safeguard (stop-that-runs-again): a repeated stop must know the LME of its first attempt.
        lme = in.lmeRun() == record.run ? in.lme() : null;
        work = new Work();
        if (!redirect() && record.state != State.UNKNOWN) {
            store(record.state); // Safeguard (position-of-a-deposed-leader): a write in this leader epoch fences the previous leader
        }
    }

    /** Abandons the current work if the metadata asks for another state, and returns whether it did. */
    private boolean redirect() {
        if (record.state == State.FAILED && takeRecoveryRequest()) work.retryDue = true;
        // KIP: the state follows the operator's request.
        // Safeguard (failover-with-dead-source): a stop interrupts every state, so a failover never waits for the source.
        State next = Rules.next(view.desired(), record.state, record.previous, work.retryDue);
        if (next != record.state && Rules.legal(record.state, next)) {
            store(next);
            return true;
        }
        if (view.tiered() && record.state.in(State.PREPARING, State.MIRRORING)) {
            fail("remote-storage"); // KIP: tiered storage is not supported
            return true;
        }
        return false;
    }

    /**
     * Abandons the current work and writes the next state.
     * Safeguard (recovery-that-is-not-stored): that state's work starts only once the write is committed, so the next leader repeats it.
     */
    private void store(State next) {
        if (record.state.in(State.UNKNOWN, State.STOPPED)) record.intact = true;
        if (next == State.PREPARING) { // a new run
            verified &= record.state.in(State.PREPARING, State.FAILED);
            record.run++;
            record.aligned = false;
            record.sourceCreatedAt = 0;
            lme = null;
        } else if (next.in(State.STOPPED, State.PAUSED) || next == State.MIRRORING && record.state == State.PREPARING) {
            record.attempts = 0;
        }
        work = new Work();
        write(recordFor(next));
    }

    private void write(StateRecord next) {
        storing = next.state;
        ask(Command.of(Kind.WRITE_STATE).with("record", next.toJson()));
    }

    /** Returns the record to write for a state. */
    private StateRecord recordFor(State state) {
        StateRecord next = record.copy();
        next.state = state;
        next.leaderEpoch = view.leaderEpoch();
        if (state != State.FAILED) {
            next.reason = "";
        } else if (!Rules.retryable(next.reason)) {
            next.attempts = -1;
        }
        return next;
    }

    /** Enters the state that the coordinator has committed. */
    private void stored(Input in) {
        if (in.record().state != storing) { // the coordinator has ignored the transition
            ask(Command.of(Kind.READ_STATE).afterBackOff());
            return;
        }
        record.state = in.record().state;
        record.previous = in.record().previous;
        record.stateEpoch = in.record().stateEpoch;
        if (!redirect()) continueWork(in); // the metadata may have changed during the write
    }

    // PREPARING

    /**
     * Makes the log a prefix of the source's, on the leader and its followers. In a failback it removes the records that this cluster
     * accepted after the other one had stopped mirroring it.
     */
    private void prepare(Input in) {
        switch (in.kind()) {
            case WRITE_STATE -> {
                // Safeguard (older-position): a stopped mirror that restarts shares records up to its own LME.
                if (!work.lookedUp) ask(Command.of(Kind.LOOK_UP_OWN));
                else truncateToLme();
            }
            case LOOK_UP_OWN -> {
                work.ownLme = in.lme();
                ask(Command.of(Kind.LOOK_UP)); // KIP: ask the source for the last mirrored epoch
            }
            case LOOK_UP -> lookedUp(in);
            default -> {
                // KIP: wait for the ISR to truncate, or for all replicas if the topic supports unclean elections.
                Condition scope = view.unclean() ? Condition.ALL_TRUNCATED : Condition.ISR_TRUNCATED;
                if (verify(in) && await(Condition.MIN_ISR, Condition.ISR_TRUNCATED, scope)) {
                    record.aligned = true;
                    store(State.MIRRORING);
                }
            }
        }
    }

    /** Decides where to truncate. */
    private void lookedUp(Input in) {
        boolean hasLme = in.lme() != null || work.ownLme != null;
        if (in.sourceNumber() == config.clusterNumber()) {
            fail("equal-numbers"); // Safeguard (chain-across-a-failback): a fetch cannot see two histories in one leader epoch
            return;
        }
        if (!hasLme && view.tail().stream().anyMatch(Batch::fromClient)) {
            fail("position-missing"); // Safeguard (first-mirror-over-own-records): never wipe records that nobody has mirrored
            return;
        }
        record.sourceEpoch = Math.max(record.sourceEpoch, in.sourceEpoch());
        work.lookedUp = true;
        long offset = Rules.truncationOffset(view.log(), Lme.NOTHING.max(in.lme()).max(work.ownLme));
        boolean sharesRecords = hasLme && !view.tail().isEmpty();
        if (sharesRecords && in.sourceNumber() != 0) {
            // Safeguard (promoted-before-the-recopy): the logs may agree beyond the LME, so leave it to verify to find where they differ.
            work.truncateTo = Long.MAX_VALUE;
        } else if (sharesRecords && view.log().start() < offset && offset < view.log().end()) {
            // An unmodified source reports no divergence for an epoch above its own, so the LME stands in for one.
            // Safeguard (cut-into-a-gap): leave the truncation to verify, which refills first.
            work.divergesAt = offset;
            work.truncateTo = Long.MAX_VALUE;
        } else {
            work.truncateTo = offset; // KIP: truncate to the LME
        }
        if (!record.intact) {
            truncateToLme();
            return;
        }
        // Safeguard (cancelled-start): the next leader must know that this one may have truncated.
        StateRecord next = recordFor(State.PREPARING);
        next.intact = false;
        write(next);
    }

    private void truncateToLme() {
        record.intact = false; // even if nothing is removed, because the log now counts as a copy
        // Unless this is the first run here, an earlier leader may have truncated without lowering the group offsets.
        mustLower = record.run > 1 || work.ownLme != null;
        ask(Command.at(Kind.TRUNCATE, Math.min(work.truncateTo, view.log().end())));
    }

    /**
     * Fetches and truncates, appending nothing, until the source finds no divergence. Returns whether that is so.
     * Safeguard (stop-before-the-logs-are-compared): an LME alone does not prove that the logs agree.
     */
    private boolean verify(Input in) {
        switch (in.kind()) {
            case REFILL -> refilled(in);
            case TRUNCATE -> {
                truncated(in);
                ask(findSource());
            }
            case FIND_SOURCE -> {
                record.sourceEpoch = in.sourceEpoch();
                ask(Command.of(Kind.FETCH));
            }
            case FETCH -> compare(in);
            default -> { // the reply to compare's AWAIT, or to the caller's
                return true;
            }
        }
        return false;
    }

    /** Handles a fetch response for verify. */
    private void compare(Input in) {
        Rules.Action action = actionFor(in);
        if (work.divergesAt > 0 && in.error().isEmpty()) action = new Rules.Action(Rules.ActionKind.TRUNCATE, work.divergesAt, true);
        if (action.kind() != Rules.ActionKind.RETRY && record.state == State.PREPARING) verified = action.kind() == Rules.ActionKind.APPEND;
        switch (action.kind()) {
            case RETRY -> askSourceAgain(Kind.FIND_SOURCE);
            case TRUNCATE -> refill(action.offset(), in.fetched().logStart());
            case RESTART -> {
                send(Command.at(Kind.RESTART, action.offset()));
                ask(Command.of(Kind.FETCH));
            }
            case APPEND -> {
                discardBelow(in.fetched().logStart());
                ask(Command.of(Kind.AWAIT)); // for a view of the replicas after that
            }
        }
    }

    // Fetching and truncating, for PREPARING, MIRRORING and ULE_RECOVERY

    /** Safeguard (deposed-source-after-alignment): never go back to an earlier leader of the source, which may lack mirrored records. */
    private Command findSource() {
        return Command.of(Kind.FIND_SOURCE).with("epoch", record.sourceEpoch);
    }

    /** Repeats LOOK_UP or FIND_SOURCE after a back-off. */
    private void askSourceAgain(Kind kind) {
        ask((kind == Kind.FIND_SOURCE ? findSource() : Command.of(kind)).afterBackOff());
    }

    /** Applies the rules to the reply to a fetch. */
    private Rules.Action actionFor(Input in) {
        if (!in.error().isEmpty()) return Rules.Action.RETRY;
        long createdAt = in.fetched().createdAt();
        if (createdAt != 0 && createdAt != record.sourceCreatedAt) {
            if (record.sourceCreatedAt != 0 && record.state != State.PREPARING) {
                // Safeguard (recreated-topic): the topic was deleted and created again. Following it would wipe the last copy.
                // A lower value is from a stale broker, which still leads the deleted topic.
                if (createdAt > record.sourceCreatedAt) send(Command.of(Kind.STOP_TOPIC));
                return Rules.Action.RETRY;
            }
            record.sourceCreatedAt = createdAt;
        }
        return Rules.onFetch(view.log(), in.fetched());
    }

    /**
     * Starts the truncation of a divergence.
     * Safeguard (cut-into-a-gap): first read back the records that the cleaner removed in favour of those that are about to go.
     */
    private void refill(long offset, long sourceStart) {
        work.truncateTo = offset;
        work.sourceStart = sourceStart;
        ask(Command.at(Kind.REFILL, offset));
    }

    private void refilled(Input in) {
        if (in.error().isEmpty()) ask(Command.at(Kind.TRUNCATE, work.truncateTo));
        else askSourceAgain(Kind.FIND_SOURCE); // the next fetch reports the divergence again
    }

    /** Finishes any truncation. */
    private void truncated(Input in) {
        mustLower |= in.removed();
        if (in.removed()) work.divergesAt = 0;
        if (in.removed() && view.tail().isEmpty() && view.log().start() > 0) {
            // Safeguard (alignment-truncation): the deleted batches may have diverged too, so forget their epochs and producers.
            send(Command.at(Kind.RESTART, view.log().start()));
        }
        discardBelow(work.sourceStart);
        work.sourceStart = 0;
    }

    /** Safeguard (mirroring-below-a-log-start): the source cannot verify a log that lies wholly below its log start offset. */
    private void discardBelow(long sourceStart) {
        if (Rules.discards(view.log(), sourceStart)) send(Command.at(Kind.RESTART, sourceStart));
    }

    // MIRRORING

    /** Copies the source's log. KIP: fetch like a consumer, and append the batches unchanged. */
    private void mirror(Input in) {
        switch (in.kind()) {
            case WRITE_STATE -> startFetching();
            case REFILL -> refilled(in);
            case TRUNCATE -> {
                truncated(in);
                resumeFetching();
            }
            case LOWER_OFFSETS -> {
                mustLower = false;
                resumeFetching();
            }
            case FIND_SOURCE -> sourceFound(in.sourceEpoch());
            case FETCH -> follow(in);
            case APPEND -> {
                if (in.rejected()) askSourceAgain(Kind.FIND_SOURCE);
                else fetchSucceeded();
            }
            default -> fetch(); // AWAIT
        }
    }

    private void startFetching() {
        List<EpochEntry> epochs = view.log().epochs();
        if (!epochs.isEmpty() && epochs.get(epochs.size() - 1).start() >= view.log().end()) {
            // Prototype: drop the cache entry of the local leader epoch, which no mirrored batch will have. This removes no record.
            ask(Command.at(Kind.TRUNCATE, view.log().end()));
            return;
        }
        resumeFetching();
    }

    private void resumeFetching() {
        // Safeguard (group-that-reads-on-at-the-source): a group whose offset is above the log end would skip the next records.
        // Safeguard (group-skips-a-commit): one above the last stable offset would skip a transaction whose ABORT was truncated.
        ask(mustLower ? Command.of(Kind.LOWER_OFFSETS).with("lower", true) : findSource());
    }

    private void sourceFound(int epoch) {
        if (epoch > record.sourceEpoch) {
            record.sourceEpoch = epoch;
            store(State.MIRRORING); // Safeguard (deposed-source-after-alignment): store the epoch before appending anything from it
            return;
        }
        fetch();
    }

    private void fetch() {
        ask(Command.of(Kind.FETCH).with("longPoll", true));
    }

    /** Handles a fetch response for mirror. */
    private void follow(Input in) {
        Rules.Action action = actionFor(in);
        if (in.error().equals("REQUEST_TIMED_OUT")) {
            fail("source-unreachable"); // Prototype: fail at the first error, and retry from FAILED
            return;
        }
        if (action.losesRecords() && view.unclean()) {
            store(State.ULE_RECOVERY);
            return;
        }
        switch (action.kind()) {
            case RETRY -> askSourceAgain(Kind.FIND_SOURCE);
            case APPEND -> append(in.fetched());
            case RESTART -> {
                send(Command.at(Kind.RESTART, action.offset()));
                fetch();
            }
            // Safeguard (chain-that-hears-nothing): the source has truncated, so follow it.
            case TRUNCATE -> refill(action.offset(), in.fetched().logStart());
        }
    }

    /** Copies the source's log start offset and the batches that the leader epoch admits. */
    private void append(Fetched response) {
        List<Batch> batches = response.batches();
        if (response.logStart() >= view.log().end() && !view.open().isEmpty()) {
            // Safeguard (below-source-start): the source may have restarted its log here, and then no marker will come.
            send(Command.at(Kind.MOVE_START, response.logStart()));
            send(Command.at(Kind.RESTART, response.logStart()));
            fetch();
            return;
        }
        // Safeguard (position-below-the-next-leaders-log): the log must not grow before the ISR has followed its last truncation.
        if (!batches.isEmpty() && !await(Condition.ISR_FETCHED)) return;
        if (response.logStart() > view.log().start()) send(Command.at(Kind.MOVE_START, response.logStart()));
        int highestEpoch = Math.min(record.sourceEpoch, view.leaderEpoch());
        int count = 0;
        while (count < batches.size() && batches.get(count).leaderEpoch() <= highestEpoch) count++;
        if (count > 0) ask(Command.of(Kind.APPEND).with("count", count));
        else if (batches.isEmpty()) fetchSucceeded();
        else if (batches.get(0).leaderEpoch() > record.sourceEpoch) fail("stale-source");
        else store(State.EPOCH_FENCING);
    }

    private void fetchSucceeded() {
        // Prototype: keep the leader epoch ahead of the source's, without waiting, so that EPOCH_FENCING is rare.
        // Safeguard (stop-bump): only a batch calls for that, or two clusters that mirror each other would raise their epochs forever.
        int target = record.sourceEpoch + Rules.EPOCH_HEADROOM;
        if (closeTo(view.lastBatchEpoch()) && target > Math.max(requestedEpoch, view.leaderEpoch())) send(bump(target));
        if (record.attempts > 0) {
            record.attempts = 0;
            store(State.MIRRORING);
            return;
        }
        fetch();
    }

    // EPOCH_FENCING

    /**
     * Bumps the leader epoch above the source's.
     * Prototype (consumer-ahead-of-the-epoch): a consumer that sees a batch from a higher epoch rejects this cluster's metadata as stale.
     */
    private void fence(Input in) {
        if (in.kind() == Kind.WRITE_STATE && closeTo(record.sourceEpoch)) ask(bump(record.sourceEpoch + Rules.EPOCH_HEADROOM));
        else store(State.MIRRORING);
    }

    private boolean closeTo(int epoch) {
        return view.leaderEpoch() - epoch < Rules.EPOCH_MARGIN;
    }

    private Command bump(int minimum) {
        requestedEpoch = Math.max(requestedEpoch, minimum);
        return Command.of(Kind.BUMP).with("epoch", minimum);
    }

    // ULE_RECOVERY

    /**
     * Truncates the records that the source lost in an unclean leader election.
     * Prototype (replica-that-was-away): it waits for every replica, even an offline one, so that no local election can bring them back.
     */
    private void recoverUnclean(Input in) {
        if (in.kind() == Kind.WRITE_STATE) ask(findSource());
        else if (verify(in) && await(Condition.ALL_TRUNCATED)) store(State.MIRRORING);
    }

    // STOPPING

    /**
     * The failover. KIP: run the steps in order, and then store STOPPED, which makes the partition writable.
     * Safeguard (position-not-waited-for): each step is durable before the next one starts.
     */
    private void stop(Input in) {
        switch (in.kind()) {
            case WRITE_LME -> {
                lme = in.lme(); // the coordinator may have kept an earlier one
                nextStep();
            }
            case BUMP -> nextStep();
            case LOWER_OFFSETS -> {
                work.fenced = true;
                mustLower = false;
            }
            case APPEND_MARKERS -> work.appended = true;
            default -> { }
        }
        while (work.step != StopStep.DONE) {
            if (!runStep()) return;
            nextStep();
        }
        store(State.STOPPED);
    }

    private void nextStep() {
        work.step = StopStep.values()[work.step.ordinal() + 1];
        work.appended = false;
    }

    /** Returns whether the current step is finished. If not, it has sent a request. */
    private boolean runStep() {
        // Safeguard (abort-that-failed): the markers count only once the ISR has them, as with acks=all.
        if (work.appended) return await(Condition.COMMITTED, Condition.MIN_ISR);
        // Safeguard (position-below-the-next-leaders-log): the ISR may have yet to follow an interrupted PREPARING.
        if (!await(Condition.ISR_FETCHED)) return false;
        if (work.step == StopStep.RECORD_LME) return recordLme();
        if (work.step == StopStep.BUMP_EPOCH) {
            ask(bump(Rules.epochAfterStop(view, cluster(), requestedEpoch))); // KIP: local records get a higher epoch than mirrored ones
            return false;
        }
        if (!work.fenced) {
            // Safeguard (commit-behind-the-stop): fence the offset syncs, and lower the offsets, before the log grows again.
            ask(Command.of(Kind.LOWER_OFFSETS).with("lower", mustLower));
            return false;
        }
        return endProducers();
    }

    /** Stores how far the log is a copy of the source's. KIP: a later failback truncates the other cluster to there. */
    private boolean recordLme() {
        // Safeguard (stop-before-the-logs-are-compared): the source may lack records of an unverified log.
        if (!verified) return true;
        // Safeguard (offset-of-records-of-one-replica): the next leader may lack an uncommitted tail.
        if (!await(Condition.COMMITTED)) return false;
        long end = Rules.mirroredEnd(view, cluster(), lme);
        Lme value = view.tail().isEmpty() || end == Rules.NONE ? Lme.NOTHING : new Lme(view.lastBatchEpoch(), end);
        // The first LME of a stop stays, unless this leader has mirrored more or less than the one that wrote it. A repeated stop that
        // has read no LME has no markers yet, so it beats a write of the previous leader that is still in flight.
        boolean replaces = lme == null ? record.previous == State.STOPPING : end != lme.offset();
        ask(Command.of(Kind.WRITE_LME)
            .with("record", recordFor(State.STOPPING).toJson())
            .with("lme", value.toJson())
            .with("keepFirst", !replaces));
        return false;
    }

    /** Runs a step on the mirrored producers. KIP: abort their open transactions, and then reset the producer state. */
    private boolean endProducers() {
        // Safeguard (cancelled-start): if nothing was mirrored, the transactions are local, and their coordinators end them.
        boolean local = record.intact && !view.open().isEmpty();
        List<Json> markers = work.step == StopStep.ABORT_TRANSACTIONS
            ? view.open().stream().map(OpenTransaction::abortMarker).toList()
            : List.of(Batch.pidResetMarker());
        if (!local && !markers.isEmpty()) {
            ask(Command.of(Kind.APPEND_MARKERS).with("markers", markers));
            return false;
        }
        return await(Condition.COMMITTED, Condition.ISR_TRUNCATED); // or the next leader could see other transactions open
    }

    private int cluster() {
        return config.clusterNumber() - 1;
    }

    // FAILED

    private void fail(String reason) {
        takeRecoveryRequest(); // a request from before this failure must not end it
        record.reason = reason;
        record.attempts = Math.min(record.attempts + 1, Short.MAX_VALUE);
        store(State.FAILED);
    }

    /** Backs off, twice as long after each consecutive failure. Prototype: without a retry it takes RecoverMirrorTopics or a stop. */
    private void retry(Input in) {
        if (in.kind() == Kind.SLEEP) {
            work.retryDue = true;
            redirect();
        } else if (Rules.retryable(record.reason) && record.attempts <= config.retryAttempts()) {
            int doublings = Math.min(Math.max(record.attempts - 1, 0), 20);
            ask(Command.of(Kind.SLEEP).with("millis", Math.min(config.retryMillis() << doublings, config.retryMaxMillis())));
        }
    }

    /** Resets the failure count if there is a new RecoverMirrorTopics request, and returns whether there was. */
    private boolean takeRecoveryRequest() {
        if (view.recovery() <= record.recovery) return false;
        record.attempts = 0;
        record.recovery = view.recovery();
        return true;
    }

    // Requests

    /** Sends the request that the leader then waits for. It cancels the previous one, so that no late reply can act in another state. */
    private void ask(Command request) {
        if (waiting != null) send(Command.of(Kind.CANCEL).with("of", waiting.json));
        waiting = request.kind();
        send(request);
    }

    /** Sends a command, and ignores its reply if it has one. */
    private void send(Command command) {
        commands.add(command);
    }

    /** Returns whether the conditions hold. If not, a reply comes when they do. */
    private boolean await(Condition... conditions) {
        if (view.replication().containsAll(List.of(conditions))) return true;
        Json until = new Json();
        for (Condition condition : conditions) until.put(condition.json, true);
        ask(Command.of(Kind.AWAIT).with("until", until));
        return false;
    }

    /** Returns whether the stored state is being read or written. */
    private boolean stateInDoubt() {
        return waiting == Kind.READ_STATE || waiting == Kind.WRITE_STATE;
    }
}

/** The rules of kip1279.Hardened() that a leader needs. Each comment starts with the name of the rule in package kip1279. */
final class Rules {
    /** A missing epoch, offset or producer id. */
    static final int NONE = -1;

    /** BumpAhead: a leader epoch that is less than the margin above the source's is bumped to the headroom above it. */
    static final int EPOCH_MARGIN = 3, EPOCH_HEADROOM = 10;

    /** A leader epoch is generation << 20 | cluster << 16 | elections. Generation 0 belongs to no cluster. */
    private static final int CLUSTER_SHIFT = 16, GENERATION_SHIFT = 20, LAST_GENERATION = 2047;

    enum ActionKind { APPEND, TRUNCATE, RESTART, RETRY }

    /** What to do with a fetch response. losesRecords says that it removes records which the source lacks or cannot verify. */
    record Action(ActionKind kind, long offset, boolean losesRecords) {
        static final Action APPEND = new Action(ActionKind.APPEND, NONE, false);
        static final Action RETRY = new Action(ActionKind.RETRY, NONE, false);
    }

    private Rules() { }

    /** Machine.Legal: whether the coordinator may store one state over another. */
    static boolean legal(State from, State to) {
        if (from == to) return to != State.UNKNOWN;
        return switch (to) {
            case UNKNOWN -> false;
            case PREPARING -> from.in(State.UNKNOWN, State.STOPPED, State.FAILED);
            case MIRRORING -> from.in(State.PREPARING, State.EPOCH_FENCING, State.ULE_RECOVERY, State.PAUSED, State.FAILED);
            case EPOCH_FENCING, ULE_RECOVERY, PAUSING -> from == State.MIRRORING;
            case PAUSED -> from == State.PAUSING;
            case STOPPING, FAILED -> from != State.STOPPED;
            case STOPPED -> from == State.STOPPING;
        };
    }

    /** Machine.Next: the state to move to, or the actual one if its work should continue. */
    static State next(Desired desired, State actual, State failedIn, boolean retryDue) {
        if (actual != State.FAILED || desired == Desired.STOPPED) return towards(desired, actual);
        if (!retryDue) return State.FAILED;
        State from = failedIn.in(State.EPOCH_FENCING, State.ULE_RECOVERY, State.PAUSING) ? State.MIRRORING : failedIn;
        State to = towards(desired, from);
        return legal(State.FAILED, to) ? to : from;
    }

    private static State towards(Desired desired, State actual) {
        if (desired == Desired.STOPPED) return actual == State.STOPPED ? actual : State.STOPPING;
        if (actual.in(State.UNKNOWN, State.STOPPED)) return State.PREPARING; // for a pause too, which is reached through MIRRORING
        if (desired == Desired.PAUSED && actual == State.MIRRORING) return State.PAUSING;
        if (desired == Desired.MIRRORING && actual == State.PAUSED) return State.MIRRORING;
        return actual;
    }

    /** leader.Reason.Retryable: whether a failure is retried without the operator. */
    static boolean retryable(String reason) {
        return switch (reason) {
            case "source-deleted", "source-replaced", "source-diverged", "remote-storage", "position-missing", "equal-numbers" -> false;
            default -> true;
        };
    }

    /** TruncateToEpochAndOffset: the end of the LME's epoch, or its offset if that is lower. */
    static long truncationOffset(Log log, Lme lme) {
        EpochEnd found = log.endOffsetFor(lme.epoch());
        long endOfEpoch = found == null ? log.end() : Math.min(found.end(), log.end());
        return Math.min(endOfEpoch, Math.max(lme.offset(), 0));
    }

    /** FetchRules.OnFetch. */
    static Action onFetch(Log log, Fetched response) {
        if (response.diverging() != null) return new Action(ActionKind.TRUNCATE, divergence(log, response.diverging()), true);
        if (!response.outOfRange()) {
            // ReportedOrHiddenDivergence: a fetch from an empty log has no epoch, so the source cannot notice that it skips records.
            boolean hidden = log.start() == log.end() && response.logStart() < log.start();
            return hidden ? new Action(ActionKind.TRUNCATE, response.logStart(), true) : Action.APPEND;
        }
        if (discards(log, response.logStart()) && log.start() < log.end()) return new Action(ActionKind.RESTART, response.logStart(), true);
        if (log.end() < response.logStart()) return new Action(ActionKind.RESTART, response.logStart(), false);
        if (log.end() > response.logEnd()) return new Action(ActionKind.TRUNCATE, response.logEnd(), true);
        return Action.RETRY;
    }

    /** ReportedDivergence, which is AbstractFetcherThread.getOffsetTruncationState. */
    private static long divergence(Log log, EpochEnd source) {
        EpochEnd own = log.endOffsetFor(source.epoch());
        if (own == null) return Math.min(source.end(), log.end());
        // If this log lacks the epoch, the next fetch asks about an earlier one.
        return Math.min(own.epoch() == source.epoch() ? Math.min(own.end(), source.end()) : own.end(), log.end());
    }

    /** DiscardBelowSourceStart. */
    static boolean discards(Log log, long sourceStart) {
        return log.end() <= sourceStart && log.start() < sourceStart;
    }

    /** EpochAndMirroredEnd: the end of the log without the markers of an earlier attempt at this stop, or NONE if nothing else is left. */
    static long mirroredEnd(View view, int cluster, Lme stored) {
        if (stored == null) return view.log().end(); // markers follow the LME, so there are none yet
        long end = NONE, firstMarker = NONE;
        for (int i = view.tail().size() - 1; i >= 0; i--) {
            Batch batch = view.tail().get(i);
            if (!ownsEpoch(cluster, batch.leaderEpoch()) || batch.leaderEpoch() <= stored.epoch()) {
                end = batch.lastOffset() + 1;
                break;
            }
            firstMarker = batch.baseOffset();
            if (firstMarker == stored.offset()) break;
        }
        return end <= stored.offset() && stored.offset() <= firstMarker ? stored.offset() : end; // the cleaner may have left a gap there
    }

    /** BumpToOwnRange: the first epoch of this cluster's range in the next generation, so that no two clusters write in one epoch. */
    static int epochAfterStop(View view, int cluster, int requestedEpoch) {
        int highest = Math.max(view.leaderEpoch(), view.lastBatchEpoch());
        if (!ownsEpoch(cluster, requestedEpoch)) highest = Math.max(highest, requestedEpoch); // that bump may still be in flight
        int generation = highest >> GENERATION_SHIFT;
        return generation < LAST_GENERATION ? (generation + 1) << GENERATION_SHIFT | cluster << CLUSTER_SHIFT : highest + 1;
    }

    private static boolean ownsEpoch(int cluster, int epoch) {
        return epoch >> GENERATION_SHIFT > 0 && (epoch >> CLUSTER_SHIFT & 15) == cluster;
    }
}
