package leader

// Machine is the leader of one mirrored partition, for one term of leadership. An epoch bump does not end that term.
// It must be deterministic: the same inputs give the same outputs. It reads no clock and does no I/O.
type Machine interface {
	// Step handles one input. It must not change anything that the input or an earlier output points to.
	Step(Input) Output
	// Clone returns an independent copy. The simulator forks runs.
	Clone() Machine
}

// Kind names an input or a command.
type Kind string

// The inputs that are not replies.
const (
	// Elected is the first input. It has Config. The Machine knows no state yet, so it normally answers with ReadState.
	Elected Kind = "elected"
	// Changed says that Desired, LeaderEpoch, Recovery, Unclean or Tiered has changed in the View. It precedes any reply whose View shows
	// the change. The Machine's own Bump causes one too.
	Changed Kind = "changed"
)

// The requests. Each gets one reply, an Input of the same Kind, unless it is cancelled. At most one request of each Kind is outstanding:
// another replaces it, as if by Cancel. Only Fetch and Refill give up at the first error.
const (
	// ReadState reads the partition's entry in __mirror_state. It uses Barrier. The reply has Record, whose State is UNKNOWN if nothing is
	// stored, and LME and LMERun if an LME is stored. It waits for as long as the coordinator is unavailable.
	ReadState Kind = "read-state"
	// WriteState stores Record. The reply comes once the write is committed. It has Rejected, or the Record as stored, with its new
	// StateEpoch. The coordinator may ignore a transition that kip1279.Machine.Legal refuses; the reply then has the old State.
	// It is illegal to go from STOPPING to STOPPED without a MIRROR_PID_RESET marker, unless the Record is Intact.
	WriteState Kind = "write-state"
	// WriteLME stores LME for a later failback, under the Run and the epochs of Record. It uses KeepFirst, and does not change the state or
	// its StateEpoch. The reply comes once the write is committed. It has Rejected, or the LME that is now stored.
	WriteLME Kind = "write-lme"

	// LookUpOwn asks how far this cluster has mirrored the source before, in any mirror. The reply has LME if one is stored.
	LookUpOwn Kind = "look-up-own"
	// LookUp asks the source how far it has mirrored this cluster. The reply has Failure, or SourceEpoch, SourceNumber and, if the source
	// has one, LME. The host also copies the topic's configs before it replies.
	LookUp Kind = "look-up"
	// FindSource finds the source's leader, for Fetch and Refill. It uses Epoch, and waits until a leader in that epoch or a later one is
	// known. The reply has Failure or SourceEpoch.
	FindSource Kind = "find-source"
	// Fetch sends one fetch from the log end to the leader that FindSource found last. It is illegal before any has been found. It uses
	// LongPoll, and changes nothing by itself. The reply has Fetched, Error, or rarely Failure.
	Fetch Kind = "fetch"
	// Refill prepares a truncation to Offset, after a Fetch. The cleaner may have removed records below Offset in favour of
	// records above it. Refill reads those from the source again, and the next Truncate restores them. It is illegal before any Fetch has
	// succeeded. The reply has Error, Failure or neither, and comes at once if there is nothing to read.
	Refill Kind = "refill"

	// Append appends the first Count batches of the last Fetched, unchanged. It is illegal if there are fewer. The reply comes at once,
	// before the followers have the batches. It has Failure, Rejected if the batches overlap the log, or neither.
	Append Kind = "append"
	// AppendMarkers appends Markers in the current leader epoch. It waits until the ISR meets min.insync.replicas and the disk has space.
	// The reply comes once the markers are in the leader's own log. Use Await to wait for the followers.
	AppendMarkers Kind = "append-markers"
	// Truncate removes the batches that end at or above Offset, and the epoch cache entries that start there. The followers learn of it by
	// fetching. The reply comes at once, and has Removed.
	Truncate Kind = "truncate"

	// Bump asks the controller for a leader epoch of at least Epoch. The reply comes once the View shows such an epoch.
	Bump Kind = "bump"
	// LowerOffsets has every group coordinator reject the offset syncs that are in flight. With Lower it also lowers each group's committed
	// offset to the first offset of the oldest open transaction, or else to the log end. The reply comes once all coordinators have answered.
	LowerOffsets Kind = "lower-offsets"
	// Await waits until the conditions in Until hold at the same time. With no condition the reply comes at once, with a new View.
	Await Kind = "await"
	// Sleep waits for Millis of simulated time, plus up to a fifth.
	Sleep Kind = "sleep"
)

// The commands without a reply.
const (
	// Restart discards the whole log, with its epoch cache and producer state, and starts an empty one at Offset.
	Restart Kind = "restart"
	// MoveStart raises the log start offset to Offset, or to the high watermark if that is lower. It never lowers it.
	MoveStart Kind = "move-start"
	// StopTopic tells the controller that the source has deleted the topic, which sets Desired to stopped. It is sent once and may be lost.
	StopTopic Kind = "stop-topic"
	// Cancel stops repeating the request of kind Of and drops its reply. An attempt that is already in flight may still take effect.
	Cancel Kind = "cancel"
)
