package outages

// The subjects that are not a mirror state. Stored scenarios have these numbers.
const (
	StepBegun uint32 = 16 // a step of the scenario has begun
	Degraded  uint32 = 17 // the ISR of a partition has fallen below min.insync.replicas
	Committed uint32 = 18 // a group's member has committed an offset of a partition that another cluster is mirroring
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

// Fault is a fault that a broker keeps, and that Kafka survives.
type Fault uint32

// The faults. Stored scenarios have these numbers, so a new one needs answers of its own above [Answers].
const (
	FailedDisk Fault = iota
	FullDisk
	Pause
	Isolation
	CannotSend
	Slowness
	LostController
	CannotAppend // as a follower it keeps fetching, but never gets a batch
	Faults
)

var faultNames = [Faults]string{
	FailedDisk:     "failed disk",
	FullDisk:       "full disk",
	Pause:          "pause",
	Isolation:      "isolation",
	CannotSend:     "one-way cut",
	Slowness:       "slowness",
	LostController: "lost controller",
	CannotAppend:   "stalled follower",
}

// String returns the name that reports use.
func (f Fault) String() string { return faultNames[f] }

// Role selects the broker of a cluster that keeps the fault: the leader of the partition, or one of the other brokers.
type Role int

// The roles. Those above Leader count the other brokers in order, and wrap around.
const (
	Leader Role = iota
	FirstOther
	SecondOther
)

// Lasting is a fault and the brokers that keep it.
type Lasting struct {
	Fault Fault
	Roles
}

// Roles has the role for the cluster in production, and the one for every other cluster.
type Roles struct{ Production, Standby Role }

// roles mostly pairs a leader with another broker, so that one failover and failback meet the fault in both roles.
var roles = [...]Roles{
	{Leader, FirstOther}, {Leader, SecondOther}, {FirstOther, Leader}, {SecondOther, Leader},
	{Leader, FirstOther}, {Leader, SecondOther}, {FirstOther, Leader},
	{Leader, Leader}, {SecondOther, FirstOther},
}

// Answers is the number of answers to a question with the subject [StepBegun] or [Degraded].
const Answers = 1 + uint32(Faults)*uint32(len(roles))

// LastingOf decodes a nonzero answer to such a question.
func LastingOf(answer uint32) Lasting {
	return Lasting{Fault((answer - 1) % uint32(Faults)), roles[(answer-1)/uint32(Faults)%uint32(len(roles))]}
}
