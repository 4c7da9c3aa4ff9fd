package faults

// This file defines the questions with the label choice.Outage and their answers. The runner asks them, and rapid and the fuzzer
// answer them.
//
// The subject says what has just happened, and answer 0 tries nothing. If the subject is a mirror state that a partition has entered, the
// answer is a [Blocker], which goes down for good. If it is [StepBegun] or [Degraded], the answer is a [Lasting] fault. If it is
// [Committed], the answer selects a source broker that the destination can then no longer reach.

// The subjects that are not a mirror state. Stored scenarios have these numbers.
const (
	OutageAtStep       uint32 = 16 // a step of the scenario has begun
	OutageWhenDegraded uint32 = 17 // the ISR of a partition has fallen below min.insync.replicas
	OutageAtCommit     uint32 = 18 // a group's member has committed an offset of a partition that another cluster is mirroring
)

// Bystanders is the number of answers to a question with the subject [Committed].
const Bystanders = 3

// Blocker is the answer to a question about a mirror state.
type Blocker uint32

// The blockers.
const (
	NoBlocker Blocker = iota
	ReplicaBlocks
	SourceBlocks
	CoordinatorBlocks
	Blockers
)

// LastingKind is a fault that a broker keeps, and that Kafka survives.
type LastingKind uint32

// The faults. Stored scenarios have these numbers, so a new one needs answers of its own above [Answers].
const (
	LastingFailedDisk LastingKind = iota
	LastingFullDisk
	LastingPause
	LastingIsolation
	LastingCannotSend
	LastingSlowness
	LastingLostController
	LastingCannotAppend // as a follower it keeps fetching, but never gets a batch
	LastingKinds
)

var faultNames = [LastingKinds]string{
	LastingFailedDisk:     "failed disk",
	LastingFullDisk:       "full disk",
	LastingPause:          "pause",
	LastingIsolation:      "isolation",
	LastingCannotSend:     "one-way cut",
	LastingSlowness:       "slowness",
	LastingLostController: "lost controller",
	LastingCannotAppend:   "stalled follower",
}

// String returns the name that reports use.
func (f LastingKind) String() string { return faultNames[f] }

// LastingRole selects the broker of a cluster that keeps the fault: the leader of the partition, or one of the other brokers.
type LastingRole int

// The roles. Those above Leader count the other brokers in order, and wrap around.
const (
	LeaderRole LastingRole = iota
	FirstOtherRole
	SecondOtherRole
)

// Lasting is a fault and the brokers that keep it.
type Lasting struct {
	Fault LastingKind
	LastingRoles
}

// LastingRoles has the role for the cluster in production, and the one for every other cluster.
type LastingRoles struct{ Production, Standby LastingRole }

// roles mostly pairs a leader with another broker, so that one failover and failback meet the fault in both roles.
var roles = [...]LastingRoles{
	{LeaderRole, FirstOtherRole}, {LeaderRole, SecondOtherRole}, {FirstOtherRole, LeaderRole}, {SecondOtherRole, LeaderRole},
	{LeaderRole, FirstOtherRole}, {LeaderRole, SecondOtherRole}, {FirstOtherRole, LeaderRole},
	{LeaderRole, LeaderRole}, {SecondOtherRole, FirstOtherRole},
}

// OutageAnswers is the number of answers to a question with the subject [StepBegun] or [Degraded].
const OutageAnswers = 1 + uint32(LastingKinds)*uint32(len(roles))

// LastingOf decodes a nonzero answer to such a question.
func LastingOf(answer uint32) Lasting {
	return Lasting{LastingKind((answer - 1) % uint32(LastingKinds)), roles[(answer-1)/uint32(LastingKinds)%uint32(len(roles))]}
}
