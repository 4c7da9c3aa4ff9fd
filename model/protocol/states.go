package protocol

// PersistOrder is D17: the order of storing a state and acting on it.
type PersistOrder uint8

// The options of D17.
const (
	PersistFirst PersistOrder = iota // the action waits until the state is stored
	ActFirst                         // the action begins at once
)

func (PersistOrder) decision() Decision {
	return decide("D17", "persist-order", "Is a state stored before its action runs?",
		"add-remove text, Add 10; start-stop text, Pause 6; docs/protocol.md, section 3",
		option("persist-first", "Yes. The action waits for the coordinator's acknowledgement."),
		option("act-first", "No. The action runs while the state is being written."))
}

// PersistsFirst is D17 (persist-order; seed 000, Add, 10; section 3 of the design): true when a state's action runs once
// the coordinator has acknowledged the state (persist-first), false when it runs at once (act-first).
func (c *Config) PersistsFirst() bool { return c.PersistOrder == PersistFirst }

// SourceDeleted is D24: the source topic is deleted.
type SourceDeleted uint8

// The options of D24.
const (
	DeletedStops SourceDeleted = iota // the topic is stopped
	DeletedFails                      // FAILED, not retryable
	DeletedStays                      // the partition keeps its state
)

func (SourceDeleted) decision() Decision {
	return decide("D24", "source-deleted", "What happens when the source topic is deleted?",
		"docs/protocol.md, section 10",
		option("stop", "The topic is stopped and becomes writable."),
		option("fail", "The partition is FAILED with no retry."),
		option("stay", "The partition keeps its state."))
}

// OnSourceDeleted is D24 (source-deleted; sections 3 and 10 of the design): what the destination leader does when the
// source's brokers do not know the topic any more.
func (c *Config) OnSourceDeleted() SourceDeleted { return c.SourceDeleted }

// UnknownState is D26: a leader that does not know the stored state yet.
type UnknownState uint8

// The options of D26.
const (
	UnknownReadOnly UnknownState = iota // refuses client writes
	UnknownWritable                     // accepts them
)

func (UnknownState) decision() Decision {
	return decide("D26", "unknown-state", "Does a leader accept writes before it has read the mirror state?",
		"add-remove text, Remove 5; docs/protocol.md, section 11",
		option("read-only", "No. It returns READ_ONLY_TOPIC."),
		option("writable", "Yes."))
}

// UnknownIsWritable is D26 (unknown-state; seed 000, Remove, 5; section 11 of the design): true when a leader that
// does not know the stored state of a mirrored topic yet accepts client writes (writable), false when it refuses
// (read-only).
func (c *Config) UnknownIsWritable() bool { return c.UnknownState == UnknownWritable }

// StoppedWhen is D27: when STOPPED is stored.
type StoppedWhen uint8

// The options of D27.
const (
	StoppedAfterReset  StoppedWhen = iota // when the reset is acknowledged
	StoppedBeforeReset                    // right before the reset step
)

func (StoppedWhen) decision() Decision {
	return decide("D27", "stopped-when", "When is STOPPED stored?",
		"add-remove text, Remove 5; start-stop text, Stop 6; docs/protocol.md, section 7",
		option("after-reset", "After the reset marker is acknowledged."),
		option("before-reset", "Just before the reset marker is appended."))
}

// StoppedAfterReset is D27 (stopped-when; seed 000, Remove, 5; seed 004, Stop, 6; section 7 of the design): true when
// STOPPED is stored once the reset is acknowledged (after-reset), false when right before the reset (before-reset).
func (c *Config) StoppedAfterReset() bool { return c.StoppedWhen == StoppedAfterReset }

// FailureState is D36: a partition that cannot go on.
type FailureState uint8

// The options of D36.
const (
	FailureIsFailed  FailureState = iota // FAILED
	FailureIsInPlace                     // it keeps its state
)

func (FailureState) decision() Decision {
	return decide("D36", "failure-state", "What happens to a partition that hits an error?",
		"docs/protocol.md, section 3",
		option("failed", "It becomes FAILED and is retried with exponential backoff."),
		option("in-place", "It keeps its state and is retried with the same backoff."))
}

// FailureIsState is D36 (failure-state; section 3 of the design): true when a partition that cannot go on becomes FAILED
// (failed), false when it keeps its state (in-place). Both are retried with the same backoff.
func (c *Config) FailureIsState() bool { return c.FailureState == FailureIsFailed }

// UnknownStop is D46: a stop is desired while the stored state is UNKNOWN.
type UnknownStop uint8

// The options of D46.
const (
	UnknownStopIllegal UnknownStop = iota // it stays UNKNOWN
	UnknownStopStops                      // it goes to STOPPING
)

func (UnknownStop) decision() Decision {
	return decide("D46", "unknown-stop", "Can a partition in state UNKNOWN be stopped?",
		"docs/protocol.md, section 3",
		option("illegal", "No. It stays UNKNOWN and read-only."),
		option("stopping", "Yes. It goes to STOPPING. The check for a reverse mirror counts it as active until it is STOPPED."))
}

// StopsUnknown is D46 (unknown-stop; section 3 of the design): true when UNKNOWN goes to STOPPING where a stop is
// desired, and that edge is legal (stopping), false when the edge is illegal and the state stays (illegal).
func (c *Config) StopsUnknown() bool { return c.UnknownStop == UnknownStopStops }
