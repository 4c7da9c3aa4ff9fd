package event

import "mirrorsim/model/wire"

// Stage says how a client or operator knows a value.
type Stage uint8

// The stages.
const (
	Declared     Stage = iota // the run starts with it
	Requested                 // a request carries it
	Acknowledged              // a group member's last commit of the partition succeeded
	Described                 // the read-back returned it
)

// Cleaning says how the records of a LogCleaned are removed.
type Cleaning uint8

// The ways to remove records.
const (
	DeleteBefore    Cleaning = iota // DeleteRecords or retention
	CompactByKey                    // the log cleaner
	CompactByOffset                 // a cleaner that is told which offsets to keep
)

// Origin says by whom a batch was appended.
type Origin uint8

// The origins of a batch on one replica.
const (
	FromClient      Origin = iota // by a leader, for a producer
	FromMirror                    // by a destination leader, from a mirror fetch
	FromStop                      // by a leader in STOPPING: an ABORT marker or the reset
	FromLeader                    // by a follower, from its leader
	FromInternal                  // by a leader, for a coordinator
	FromCoordinator               // by a leader, for the transaction coordinator: a COMMIT or ABORT marker
)

// Creates reports whether an append of this origin creates a batch instead of copying one.
func (o Origin) Creates() bool { return o != FromMirror && o != FromLeader }

// TruncateCause is the Cause of Truncated.
type TruncateCause uint8

// Why a log was truncated.
const (
	Diverged        TruncateCause = iota // a fetch was answered with a diverging epoch
	AlignedToLME                         // PREPARING cut it at the last mirrored position
	CutToLastStable                      // STOPPING cut it to the last stable offset
	BeyondLeader                         // OFFSET_OUT_OF_RANGE: the log was longer than the leader's
	RestartedAt                          // fully truncated, and started at the leader's log start
)

// ChangeCause is the Cause of PartitionChanged.
type ChangeCause uint8

// Why a partition's registration changed.
const (
	PartitionCreated ChangeCause = iota
	CleanElection
	UncleanElection
	NoLeader
	EpochBump
	IsrChange  // or another change that leaves the leader and its epoch
	Reassigned // a reassignment completed, and the leader stays
)

// ReportCause is the Cause of ReplicaReported.
type ReportCause uint8

// When replicas report.
const (
	ReportStopped ReportCause = iota
	ReportAligned
	ReportEnd
	ReportReloaded   // a truncation or restart reloaded producer state, in a log with deleted records
	ReportOffsetSync // the leader bounds a group offset that the mirror synchronizes
)

// CrashCause is the Cause of Crashed.
type CrashCause uint8

// How a node went down.
const (
	ProcessCrash CrashCause = iota
	PowerLoss
	CleanShutdown
	DiskLost      // the broker will restart with empty logs. It may have been down already
	FullDiskHalt  // the broker has halted because it could not write. It starts again when its disk has space
	DiskErrorHalt // the broker has ended because of a failed log directory. It starts again when its disk is repaired
)

// LosesWrites reports whether the node may come back with less than it had written.
func (c CrashCause) LosesWrites() bool { return c == PowerLoss || c == DiskLost }

// Hindrance is the fault of a NodeSet.
type Hindrance uint8

// What hinders a node.
const (
	Paused      Hindrance = iota // it handles nothing
	SlowInputs                   // it handles every input later
	SlowAnswers                  // its answers leave later
	DiskFull                     // no batch can be appended to its logs
	DiskBroken                   // the log of the partition, or every log, can be neither read nor written
	Hindrances  int       = iota
)

// Catch is the fate of the message of a Caught.
type Catch uint8

// What became of a message that was caught.
const (
	Lost Catch = iota
	Late
	Twice // it comes a second time, later
)

// Fetcher is the role of the node that sent a fetch.
type Fetcher uint8

// The kinds of fetchers.
const (
	Follower Fetcher = iota
	MirrorFetcher
	Consumer
)

// TopicFlags are the properties of a new topic, one per bit.
type TopicFlags uint8

// The properties of a topic.
const (
	MirrorStateTopic      TopicFlags = 1 << iota // it is __mirror_state
	UncleanTopic                                 // unclean.leader.election.enable
	MirrorUncleanTopic                           // mirror.unclean.leader.election.enable
	TransactionStateTopic                        // it is __transaction_state
	ConsumerOffsetsTopic                         // it is __consumer_offsets
)

// Has reports whether any of the flags is set.
func (f TopicFlags) Has(flags TopicFlags) bool { return f&flags != 0 }

// AdminRequest is an operator's request: a wire.MirrorAction, or else the wire.API of the request. The APIs that share their numbers
// with the actions are not admin requests. Convert either type to get an AdminRequest.
type AdminRequest uint8

// Action returns the mirror action that r is, if it is one.
func (r AdminRequest) Action() (wire.MirrorAction, bool) {
	action := wire.MirrorAction(r)
	return action, action <= wire.RecoverMirrorTopics
}

// IsAction reports whether r is that mirror action.
func (r AdminRequest) IsAction(action wire.MirrorAction) bool { return wire.MirrorAction(r) == action }

// Is reports whether r is a request of that API.
func (r AdminRequest) Is(api wire.API) bool {
	_, isAction := r.Action()
	return !isAction && wire.API(r) == api
}

// OpOf is the Op of the n-th operation of a node.
func OpOf(node uint8, n uint32) uint32 { return uint32(node)<<24 | n&0xffffff }
