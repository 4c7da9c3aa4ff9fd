package failover

import (
	"mirrorsim/checkers/ledger"
	"mirrorsim/model/event"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// fact is a pointer to one of the types below. It is valid during the call that delivers it.
type fact interface{ About() *Head }

// entry identifies an entry of __mirror_state. A mirror or topic that is created again gets a new one.
type entry struct {
	Mirror id.Mirror
	Life   int64
}

// State is a value of an entry.
type State struct {
	State                        record.State
	StateEpoch, Run, LeaderEpoch int32
}

// StateFact is the part common to the facts about an entry's state. A field that the event does not have is zero.
type StateFact struct {
	Head
	entry
	Value   State
	From    record.State // the state before
	Request uint32
	Reason  record.Reason // of a FAILED that is stored
}

type (
	// stateRequested is a leader's write, before it reaches the coordinator. From is what that leader last knew.
	stateRequested StateFact
	// stateStored is the coordinator's append.
	stateStored StateFact
	// stateCommitted is its commit.
	stateCommitted StateFact
	// stateChanged says that a stored state has taken effect: it is committed, or a leader acts on it.
	stateChanged StateFact
	// stateEntered says that the current leader starts the action of a state.
	stateEntered StateFact
	// stateAssumed says that a broker starts the action of a state, whether or not it is still the leader.
	stateAssumed StateFact
	// readCalled is a leader's read.
	readCalled StateFact
	// readReturned is its successful response.
	readReturned StateFact
	// writeReturned is the successful response to a leader's write.
	writeReturned StateFact
)

// lmeCommitted says that a coordinator has committed an LME. LeaderEpoch is the writer's, or -1 if a new coordinator has loaded it.
type lmeCommitted struct {
	Head
	entry
	LME         ledger.MirrorPosition
	LeaderEpoch int32
}

// lookedUp is the result of an LME lookup at the source, or at the leader's own coordinator if Local. Broker has answered it.
type lookedUp struct {
	Head
	Broker               id.Node
	Local, Failed, Found bool
	Stored               ledger.MirrorPosition // on Broker's cluster, by a current mirror of the other one
}

// causeSeen says that a broker has met something that justifies FAILED with Reason.
type causeSeen struct {
	Head
	Reason record.Reason
}

// stopBlocked says that a broker has given up a stop, because it cannot abort the open transaction of Producer.
type stopBlocked struct {
	Head
	Producer int64
}

// sourceResponded says that a broker has the source's response to an LME lookup or a fetch.
type sourceResponded struct {
	Head
	Matches bool // it is a fetch response that continues the broker's log
}

// batchAppended is an append to a replica's log. FromSource says that the batch was mirrored.
type batchAppended struct {
	Head
	Batch                *record.Batch
	FromSource, Follower bool
}

// truncated is a truncation of a replica's log, or its restart at To.
type truncated struct {
	Head
	From, To int64 // the log end offset before and after
	Cause    event.TruncateCause
	Removed  []ledger.Entry
}

// rejected says that a broker of the source has sent the mirror a divergence or OFFSET_OUT_OF_RANGE. Node is that broker.
type rejected struct{ Head }

// accepted says that the source's current leader, Broker, has found no divergence in the log of the mirror's current leader.
type accepted struct {
	Head
	Broker id.Node
	Offset int64 // of the fetch
}

// covers reports whether the source could compare b: a fetch shows nothing below the source's log start offset.
func (f *accepted) covers(b *record.Batch) bool {
	source := f.Part.Replicas[f.Broker]
	return source == nil || b.Last >= source.Start
}

// highWatermarkRose says that the leader's high watermark has risen from the given offset.
type highWatermarkRose struct {
	Head
	From int64
}

// replicasChanged says that the leader or the ISR has changed in the metadata log (Registration), or that a replica has taken
// over, recovered or moved its log start offset.
type replicasChanged struct {
	Head
	Registration bool
}

// stepDone says that the current leader has finished a step of a stop.
type stepDone struct{ Head }

// mirroringStarted says that the operator has started or resumed mirroring.
type mirroringStarted struct{ Head }

// offsetStored is a group coordinator's append of an offset, with the leader epoch of the record before it.
type offsetStored struct {
	Head
	Group      id.Node
	Offset     int64
	Epoch      int32
	By         record.CommitOrigin
	CopiedFrom id.Cluster // the source, if By is a mirror
	Deposed    bool       // the coordinator is outside its ISR, so the offset cannot be committed
}

// offsetBounded says that a leader has bounded a synced offset by its log, which had these offsets.
type offsetBounded struct {
	Head
	Start, LastStable, HighWatermark int64
	LeaderEpoch                      int32
}

// resumed says that a group has continued from a committed offset, or committed one that skips records.
// Ledger.Was.Resumed has the details.
type resumed struct {
	Head
	Group id.Node
}

// finished is the end of the run.
type finished struct{ Head }
