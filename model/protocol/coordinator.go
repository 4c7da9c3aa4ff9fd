package protocol

// CoordinatorFence is D16: what the mirror coordinator checks of a writer.
type CoordinatorFence uint8

// The options of D16.
const (
	FenceNone                CoordinatorFence = iota // nothing
	FenceLeaderEpochEqual                            // its leader epoch is the one that the coordinator knows
	FenceLeaderEpoch                                 // its leader epoch is not below the highest seen
	FenceLeaderAndStateEpoch                         // that, and it has read the stored state
	FenceCompareAndSet                               // its state epoch equals the stored one, for an LME too
)

func (CoordinatorFence) decision() Decision {
	return decide("D16", "coordinator-fence", "How does the coordinator fence a stale writer?",
		"docs/protocol.md, section 8",
		option("none", "It does not."),
		option("leader-epoch-equal", "The writer's leader epoch must equal the one in the coordinator's metadata."),
		option("leader-epoch", "The writer's leader epoch must be at least the highest one stored. A new leader first stores the state "+
			"again in its own epoch."),
		option("leader-and-state-epoch", "As leader-epoch, and the writer's state epoch must be at least the stored one."),
		option("compare-and-set", "As leader-epoch, and the state epochs must be equal, for an LME too. A leader stores the state "+
			"again after every read."))
}

// WriteFenced is D16 (coordinator-fence; section 8 of the design): whether a write is refused with
// FENCED_LEADER_EPOCH, and whether with FENCED_STATE_EPOCH. writerLeader is the writer's leader epoch for the data
// partition, highestLeader the highest that a stored record carries (-1: none), and knownLeader the one in the
// coordinator's own metadata. writerState is the state epoch that the writer has read last and storedState the one that
// is stored.
//
// none refuses nothing; leader-epoch-equal a leader epoch other than the known; leader-epoch one below the highest;
// leader-and-state-epoch that, and a state epoch below the stored one; compare-and-set any other state epoch.
func (c *Config) WriteFenced(writerLeader, highestLeader, knownLeader, writerState, storedState int32) (
	byLeaderEpoch, byStateEpoch bool) {
	switch c.WriteFence() {
	case FenceLeaderEpochEqual:
		return writerLeader != knownLeader, false
	case FenceLeaderEpoch:
		return writerLeader < highestLeader, false
	case FenceLeaderAndStateEpoch:
		return writerLeader < highestLeader, writerState < storedState
	case FenceCompareAndSet:
		return writerLeader < highestLeader, writerState != storedState
	}
	return false, false
}

// WriteFence returns how the coordinator fences stale writers (D16).
func (c *Config) WriteFence() CoordinatorFence { return c.CoordinatorFence }

// PositionFence is D39: whether a write of the last mirrored position is fenced.
type PositionFence uint8

// The options of D39.
const (
	PositionFencedAsState PositionFence = iota // as D16 says for a state
	PositionNotFenced                          // never
)

func (PositionFence) decision() Decision {
	return decide("D39", "position-fence", "Is a write of the LME fenced?",
		"docs/protocol.md, section 8",
		option("as-state", "Yes, by leader epoch, like a state write (see coordinator-fence)."),
		option("none", "No."))
}

// FencesPosition is D39 (position-fence; section 8 of the design): true when a write of the position is checked as a
// write of a state is (as-state), false when it is accepted from whoever sends it (none).
func (c *Config) FencesPosition() bool { return c.PositionFence == PositionFencedAsState }

// CoordinatorAck is D29: when the coordinator answers a write.
type CoordinatorAck uint8

// The options of D29.
const (
	AckAfterCommit  CoordinatorAck = iota // when its high watermark has passed the record
	AckBeforeCommit                       // when it has appended the record
)

func (CoordinatorAck) decision() Decision {
	return decide("D29", "coordinator-ack", "When does the coordinator acknowledge a write?",
		"add-remove text, Add 10; start-stop text, Pause 6; docs/protocol.md, section 8",
		option("after-commit", "When the high watermark of __mirror_state has passed it."),
		option("before-commit", "As soon as it is appended."))
}

// AcksAfterCommit is D29 (coordinator-ack; seed 000, Add, 10; section 8 of the design): true when a write is answered
// once the high watermark has passed it (after-commit), false when it is answered at its append (before-commit).
func (c *Config) AcksAfterCommit() bool { return c.CoordinatorAck == AckAfterCommit }

// IllegalEdge is D38: the coordinator's answer to the write of an illegal edge.
type IllegalEdge uint8

// The options of D38.
const (
	EdgeError   IllegalEdge = iota // INVALID_CLUSTER_MIRROR_STATE
	EdgeIgnored                    // success, and nothing is written
)

func (IllegalEdge) decision() Decision {
	return decide("D38", "illegal-edge", "How does the coordinator answer an illegal state transition?",
		"docs/protocol.md, section 3",
		option("error", "With INVALID_CLUSTER_MIRROR_STATE."),
		option("ignore", "With success, but it writes nothing."))
}

// IllegalEdgeIsError is D38 (illegal-edge; section 3 of the design): true when the write of an illegal edge is answered
// with INVALID_CLUSTER_MIRROR_STATE (error), false when it is answered as a success without a record (ignore).
func (c *Config) IllegalEdgeIsError() bool { return c.IllegalEdge == EdgeError }

// LoadingAnswer is D42: what the coordinator answers to a read while it loads.
type LoadingAnswer uint8

// The options of D42.
const (
	LoadingError      LoadingAnswer = iota // COORDINATOR_LOAD_IN_PROGRESS
	LoadingFromMemory                      // what it has read so far
)

func (LoadingAnswer) decision() Decision {
	return decide("D42", "loading-answer", "How does a loading coordinator answer a read?",
		"docs/protocol.md, section 8",
		option("error", "With COORDINATOR_LOAD_IN_PROGRESS."),
		option("from-memory", "From the records it has replayed so far."))
}

// ReadsWhileLoading is D42 (loading-answer; section 8 of the design): true when a coordinator that loads answers a read
// from what it has so far (from-memory), false when it answers COORDINATOR_LOAD_IN_PROGRESS (error).
func (c *Config) ReadsWhileLoading() bool { return c.LoadingAnswer == LoadingFromMemory }

// CoordinatorRead is D54: which of its records the coordinator answers a read from.
type CoordinatorRead uint8

// The options of D54.
const (
	ReadCommitted    CoordinatorRead = iota // those below the high watermark
	ReadLocal                               // all that it has appended
	ReadAfterBarrier                        // as ReadCommitted, and an LME lookup first commits a barrier
)

func (CoordinatorRead) decision() Decision {
	return decide("D54", "coordinator-read", "Which records does the coordinator serve reads from?",
		"docs/protocol.md, section 8",
		option("committed", "Those below the high watermark of __mirror_state."),
		option("local", "All that it has appended."),
		option("barrier", "As committed. For an LME lookup or the deletion of a mirror, or after a rejected write, it first "+
			"commits an empty batch, which a deposed coordinator cannot do."))
}

// ReadsCommitted is D54 (coordinator-read; section 8 of the design): true when a read is answered from what is below
// the high watermark (committed, barrier), false when the coordinator's own uncommitted records count too (local).
func (c *Config) ReadsCommitted() bool { return c.ReadRule() != ReadLocal }

// ReadRule returns how the coordinator serves reads (D54).
func (c *Config) ReadRule() CoordinatorRead { return c.CoordinatorRead }

// CoordinatorMove is D60: which leaders repeat their state's action when the coordinator moves?
type CoordinatorMove uint8

// The options of D60.
const (
	MoveRerunsAll   CoordinatorMove = iota // all-leaders
	MoveRerunsLocal                        // local-leader
)

func (CoordinatorMove) decision() Decision {
	return decide("D60", "coordinator-move", "Which leaders repeat their state's action when the coordinator moves?",
		"docs/protocol.md, section 8",
		option("all-leaders", "All of them. A stop in progress restarts from its first step."),
		option("local-leader", "Only a leader on the new coordinator's broker. Others just retry a pending request."))
}

// RerunsRemoteLeaders reports whether a new coordinator makes leaders on other brokers repeat their state's action (D60).
func (c *Config) RerunsRemoteLeaders() bool { return c.CoordinatorMove == MoveRerunsAll }
