package kipsteps

import (
	"slices"

	"mirrorsim/model/event/typed"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// leader is what the leader of a mirrored partition has been told, and how far it has come. It is reset when the broker steps down.
type leader struct {
	hasRead    bool
	stored     record.State        // as it has last read or written it
	entered    record.State        // the state whose action it runs
	desired    set[record.Desired] // that it has seen since it learned of stored, and so may be acting on
	unprepared bool                // it has entered PREPARING since it read the state, and has not finished it
	resumed    bool                // it has entered MIRRORING from PAUSED
	chosen     record.State        // that it has asked to store
	write      write               // of chosen

	prepare preparation
	fetcher fetcher
	stop    stop
	step    progress
}

// write is the leader's latest write of a state, or of an LME, to the coordinator.
type write struct {
	op       uint32
	appended bool // by the coordinator, with the value that was sent
}

// suffixDetected checks a broker's reading of mirror.name. The broker replays the metadata log in order, so it must see a value that
// the controller has written and that it has not yet passed. Those are ahead, and previous is the one before them.
func (j *judge) suffixDetected(previous intent, ahead []intent, seen intent) {
	next, s := ahead[0], detectStart
	switch {
	case next.desired == record.WantStopped:
		s = detectStop
	case next.desired == record.WantPaused:
		s = detectPause
	case previous.desired == record.WantPaused:
		s = detectResume
	}
	j.require(s, slices.Contains(ahead, seen), "expected it to see the topic as %s, but it sees it as %s", j.spell(next), j.spell(seen))
}

// requested returns the state to which a desired state leads from a stored one, and the step that says so.
func (j *judge) requested(from record.State, desired record.Desired) (record.State, step) {
	switch {
	case desired == record.WantStopped && from == record.Unknown && j.option("unknown-stop", "illegal"):
		return from, detectStop
	case desired == record.WantStopped && from != record.Stopped:
		return record.Stopping, detectStop
	case desired == record.WantStopped:
		return from, becomeWritable
	case from == record.Unknown, from == record.Stopped:
		return record.Preparing, enterPreparing
	case from == record.Preparing:
		return record.Mirroring, enterMirroring
	case from == record.Stopping:
		return record.Stopped, becomeWritable
	case from == record.Pausing, from == record.Paused && desired == record.WantPaused:
		return record.Paused, enterPaused
	case from == record.Paused:
		return record.Mirroring, resumeDirectly
	case desired == record.WantPaused:
		return record.Pausing, detectPause
	}
	return from, detectStart
}

// inText are the states that the texts have. legal-state checks the transitions to and from the others.
var inText = setOf(record.Unknown, record.Preparing, record.Mirroring, record.Pausing, record.Paused, record.Stopping, record.Stopped)

// stateChosen checks the state that a leader asks its coordinator to store. Either an action has finished, or the desired state
// calls for it.
func (j *judge) stateChosen(x *leader, call typed.StateWriteCalled) {
	from, to := x.stored, call.State
	x.chosen, x.write = to, write{op: call.Op}
	if !j.option("persist-order", "persist-first") {
		return
	}
	j.require(detectStart, x.hasRead, "expected it to read the stored state first, but it stores %s", j.name(to))
	switch {
	case from == record.Failed && to == record.Mirroring:
		j.require(enterMirroring, !x.unprepared, "expected it to finish PREPARING, in which it failed, but it stores MIRRORING")
	case from == to, !inText.has(from), !inText.has(to):
	case from == record.Preparing && to == record.Mirroring:
		j.require(enterMirroring, x.prepare.phase == prepared, "expected PREPARING to be complete, but the leader %v", x.prepare.phase)
	case from == record.Pausing && to == record.Paused:
		j.require(haltFetcher, !x.fetcher.running, "expected no fetcher at the end of PAUSING, but one is running")
		j.exercise(enterPaused)
	case from == record.Stopping && to == record.Stopped:
		j.stopFinished(x)
	default:
		want, s := j.requested(from, j.desiredSeen())
		for _, desired := range []record.Desired{record.WantMirroring, record.WantPaused, record.WantStopped} {
			if earlier, by := j.requested(from, desired); x.desired.has(desired) && earlier == to {
				want, s = earlier, by
			}
		}
		j.require(s, to == want, "expected %s after %s with the desired state %v, but it stores %s",
			j.name(want), j.name(from), j.desiredSeen(), j.name(to))
	}
}

// stateWritten checks that the coordinator has stored the state that it acknowledges.
func (j *judge) stateWritten(x *leader, result typed.StateWriteReturned) {
	if result.Code != wire.OK {
		return
	}
	if j.option("persist-order", "persist-first") && j.option("illegal-edge", "error") {
		j.require(persistState, x.write.appended, "expected %s in __mirror_state, but it was acknowledged without that", j.name(result.State))
	}
	j.stateLearned(x, result.State)
}

func (j *judge) stateRead(x *leader, read typed.StateReadReturned) {
	if read.Code == wire.OK {
		x.unprepared = false
		j.stateLearned(x, read.State)
	}
}

func (j *judge) stateLearned(x *leader, state record.State) {
	x.hasRead, x.stored, x.desired = true, state, setOf(j.desiredSeen())
}

// stateEntered checks that a state is stored before its action runs, and begins that action.
func (j *judge) stateEntered(x *leader, entered typed.StateEntered) {
	if j.option("persist-order", "persist-first") && j.option("stopped-when", "after-reset") {
		j.require(persistState, entered.State == x.stored,
			"expected it to store %s before it acts on it, but the stored state is %s", j.name(entered.State), j.name(x.stored))
	}
	x.entered, x.prepare, x.stop, x.step = entered.State, preparation{}, stop{}, progress{}
	switch entered.State {
	case record.Preparing:
		j.beginPreparing(x)
	case record.Stopping:
		stored := j.partitionOn(j.cluster).entry(entered.Mirror)
		x.stop = stop{from: entered.Before, mayHaveLME: stored.lmeRun >= entered.Run, aligned: stored.alignedRun == entered.Run}
		x.step.leaderEpoch = entered.LeaderEpoch
	case record.Mirroring:
		x.resumed = entered.Before == record.Paused
	}
}

// madeWritable checks that only a stopped partition accepts writes. read-only checks the writes themselves.
func (j *judge) madeWritable(x *leader) {
	if j.option("persist-order", "persist-first") && j.option("stopped-when", "after-reset") {
		j.require(becomeWritable, x.entered == record.Stopped && x.desired.has(record.WantStopped),
			"expected it to be read-only in %s with the desired state %v, but it accepts writes", j.name(x.entered), j.desiredSeen())
	}
}
