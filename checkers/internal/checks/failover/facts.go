package failover

import (
	"mirrorsim/checkers/ledger"
	"mirrorsim/model/event"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// Fact is a pointer to one of the types below. It is valid during the call that delivers it.
type Fact interface{ About() *Head }

// Entry identifies an entry of __mirror_state. A mirror or topic that is created again gets a new one.
type Entry struct {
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
	Entry
	Value   State
	From    record.State // the state before
	Request uint32
	Reason  record.Reason // of a FAILED that is stored
}

type (
	// StateRequested is a leader's write, before it reaches the coordinator. From is what that leader last knew.
	StateRequested StateFact
	// StateStored is the coordinator's append.
	StateStored StateFact
	// StateCommitted is its commit.
	StateCommitted StateFact
	// StateChanged says that a stored state has taken effect: it is committed, or a leader acts on it.
	StateChanged StateFact
	// StateEntered says that the current leader starts the action of a state.
	StateEntered StateFact
	// StateAssumed says that a broker starts the action of a state, whether or not it is still the leader.
	StateAssumed StateFact
	// ReadCalled is a leader's read.
	ReadCalled StateFact
	// ReadReturned is its successful response.
	ReadReturned StateFact
	// WriteReturned is the successful response to a leader's write.
	WriteReturned StateFact
)

// LMECommitted says that a coordinator has committed an LME. LeaderEpoch is the writer's, or -1 if a new coordinator has loaded it.
type LMECommitted struct {
	Head
	Entry
	LME         ledger.MirrorPosition
	LeaderEpoch int32
}

// LookedUp is the result of an LME lookup at the source, or at the leader's own coordinator if Local. Broker has answered it.
type LookedUp struct {
	Head
	Broker               id.Node
	Local, Failed, Found bool
	Stored               ledger.MirrorPosition // on Broker's cluster, by a current mirror of the other one
}

// CauseSeen says that a broker has met something that justifies FAILED with Reason.
type CauseSeen struct {
	Head
	Reason record.Reason
}

// StopBlocked says that a broker has given up a stop, because it cannot abort the open transaction of Producer.
type StopBlocked struct {
	Head
	Producer int64
}

// SourceResponded says that a broker has the source's response to an LME lookup or a fetch.
type SourceResponded struct {
	Head
	Matches bool // it is a fetch response that continues the broker's log
}

// Appended is an append to a replica's log. FromSource says that the batch was mirrored.
type Appended struct {
	Head
	Batch                *record.Batch
	FromSource, Follower bool
}

// Truncated is a truncation of a replica's log, or its restart at To.
type Truncated struct {
	Head
	From, To int64 // the log end offset before and after
	Cause    event.TruncateCause
	Removed  []ledger.Entry
}

// Rejected says that a broker of the source has sent the mirror a divergence or OFFSET_OUT_OF_RANGE. Node is that broker.
type Rejected struct{ Head }

// Accepted says that the source's current leader, Broker, has found no divergence in the log of the mirror's current leader.
type Accepted struct {
	Head
	Broker id.Node
	Offset int64 // of the fetch
}

// Covers reports whether the source could compare b: a fetch shows nothing below the source's log start offset.
func (f *Accepted) Covers(b *record.Batch) bool {
	source := f.Part.Replicas[f.Broker]
	return source == nil || b.Last >= source.Start
}

// Committed says that the leader's high watermark has risen from the given offset.
type Committed struct {
	Head
	From int64
}

// ReplicasChanged says that the leader or the ISR has changed in the metadata log (Registration), or that a replica has taken
// over, recovered or moved its log start offset.
type ReplicasChanged struct {
	Head
	Registration bool
}

// StepDone says that the current leader has finished a step of a stop.
type StepDone struct{ Head }

// Started says that the operator has started or resumed mirroring.
type Started struct{ Head }

// OffsetStored is a group coordinator's append of an offset, with the leader epoch of the record before it.
type OffsetStored struct {
	Head
	Group      id.Node
	Offset     int64
	Epoch      int32
	By         record.CommitOrigin
	CopiedFrom id.Cluster // the source, if By is a mirror
	Deposed    bool       // the coordinator is outside its ISR, so the offset cannot be committed
}

// OffsetBounded says that a leader has bounded a synced offset by its log, which had these offsets.
type OffsetBounded struct {
	Head
	Start, LastStable, HighWatermark int64
	LeaderEpoch                      int32
}

// Resumed says that a group has continued from a committed offset, or committed one that skips records.
// Ledger.Was.Resumed has the details.
type Resumed struct {
	Head
	Group id.Node
}

// Finished is the end of the run.
type Finished struct{ Head }
