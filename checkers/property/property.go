package property

// ID is a property's place in the table; ID.String is the name by which output, scenario files and the command line
// know it.
type ID uint8

// The properties that are judged.
const (
	EpochOrder ID = iota
	LeaderEpoch
	EraBoundary
	LogMatching
	MirrorPrefix
	Convergence
	ExactCut
	ReplicasAligned
	Durability
	LossAccounted
	CleanSwitch
	AckOffset
	ReadOnly
	StopKeepsMirrored
	IntentObeyed
	OneWritableSide
	NoLoop
	TopicIdentity
	MetadataSync
	ClientEpoch
	GroupOffset
	ProducerReset
	FreshProducer
	NoOpenTransaction
	TransactionIsolation
	LegalState
	PositionDurable
	NoHotLoop
	Assertion
	LinearizableLog
	ReachesDesired
	LagDrains
	BecomesWritable
	IsrHeals
	ConsumerProgress
	FaultIsolation
	Crossed
	FailoverAvailable
	SafeDiscovery
	PromotedConfigs
	ClientRecords
	ClientTransactions
	ClientMetadata
	MirrorComplete
	FollowerKeepsShared
	PromotionKeeps
	ElectableComplete
	ExactlyOnce
	KIPStep
	Count int = iota
)

// Property is one row of the table of properties.
type Property struct {
	ID       string
	Doc      string // what is promised, in one sentence
	Asked    string // of a liveness property: of what it is asked, and when it is met
	Liveness bool   // judged in the second phase of a run; without one there is no verdict on it
	Beside   bool   // checked only in situations that few runs reach, so a sweep may never check it
	Sampled  bool   // judged by a CrossCheck, in the runs that ask for it; in others there is no verdict on it
	Harm     Harm   // of a violation that states no other; every property must have one
}

// Table describes each property, indexed by ID. It is read-only.
var Table = [Count]Property{
	EpochOrder: {ID: "epoch-order", Harm: Hazard,
		Doc: "leader epochs never decrease along a log, and the leader epoch cache matches the log"},
	LeaderEpoch: {ID: "leader-epoch", Harm: Hazard,
		Doc: "a partition's leader epoch never decreases, and at most one leader appends in each epoch"},
	EraBoundary: {ID: "era-boundary", Harm: Hazard,
		Doc: "after a failover, local writes use a leader epoch above every mirrored or previously used epoch"},
	LogMatching: {ID: "log-matching", Harm: LogsDiverged,
		Doc: "logs match below a fetch that reports no divergence, and ISR members match below the high watermark"},
	MirrorPrefix: {ID: "mirror-prefix", Harm: LogsDiverged,
		Doc: "every committed batch on a destination was committed at the same offset on its source, with no gaps"},
	Convergence: {ID: "convergence", Harm: LogsDiverged,
		Doc: "when the source is idle and the lag is 0, the source and destination logs match"},
	ExactCut: {ID: "exact-cut", Harm: LogsDiverged,
		Doc: "a mirror truncates every record that differs from the source and none that the logs share, " +
			"and leaves no compaction gap where the source has records"},
	ReplicasAligned: {ID: "replicas-aligned", Harm: LogsDiverged,
		Doc: "no in-sync replica keeps, below the high watermark, records that its leader truncated to match the source"},
	Durability: {ID: "durability", Harm: DataLost,
		Doc: "a record acknowledged with acks=all stays in the leader's log until retention or alignment removes it"},
	LossAccounted: {ID: "loss-accounted", Harm: DataLost,
		Doc: "every lost acknowledged record is explained by a failover and listed in the loss report"},
	CleanSwitch: {ID: "clean-switch", Harm: DataLost,
		Doc: "with an idle source, no lag and a caught-up ISR, failover loses nothing and failback truncates nothing"},
	AckOffset: {ID: "ack-offset", Harm: DataLost,
		Doc: "a batch is stored at its acknowledged offset, and an idempotent batch is stored only once; " +
			"a leader does not refuse the retry of one of a producer's last five batches as out of order"},
	ReadOnly: {ID: "read-only", Harm: LogsDiverged,
		Doc: "a broker that knows a topic is mirrored rejects client writes until the partition is STOPPED, and a copy " +
			"takes no markers from its own cluster's transaction coordinator"},
	StopKeepsMirrored: {ID: "stop-keeps-mirrored", Harm: DataLost,
		Doc: "a failover removes no records below the high watermark, except those of open transactions"},
	IntentObeyed: {ID: "intent-obeyed", Harm: Hazard,
		Doc: "a pause or stop takes effect in bounded time, and nothing is mirrored after it does"},
	OneWritableSide: {ID: "one-writable-side", Harm: Hazard,
		Doc: "once one cluster mirrors a partition from another, they do not both accept writes"},
	NoLoop: {ID: "no-loop", Harm: Hazard,
		Doc: "a record is never mirrored back to a partition that it is still being mirrored from"},
	TopicIdentity: {ID: "topic-identity", Harm: LogsDiverged,
		Doc: "a log never mixes records of different topic ids"},
	MetadataSync: {ID: "metadata-sync", Harm: Hazard,
		Doc: "partition counts, configs, ACLs and group offsets sync in bounded time, once, and not while paused or stopped; " +
			"no sync restores an older config, ACL or group offset of its source, or copies an offset that a changed filter rejects, " +
			"and a mirror that copies no topic undoes no user's newer ACL change"},
	ClientEpoch: {ID: "client-epoch", Harm: ConsumersAffected,
		Doc: "the epoch of a consumer's position or committed offset never exceeds the partition's leader epoch; " +
			"a consumer does not read on past a record that a higher epoch has replaced"},
	GroupOffset: {ID: "group-offset", Harm: ConsumersAffected,
		Doc: "synced group offsets are valid in the log, overwrite no commit made after failover, and skip no records"},
	ProducerReset: {ID: "producer-reset", Harm: Hazard,
		Doc: "a reset marker clears all earlier producer state, and producer state matches the log"},
	FreshProducer: {ID: "fresh-producer", Harm: DataLost,
		Doc: "a producer that starts at sequence 0 after a reset marker is accepted, and its records are stored once"},
	NoOpenTransaction: {ID: "no-open-transaction", Harm: ConsumersAffected,
		Doc: "a failover leaves no transaction open, and the last stable offset passes the reset marker"},
	TransactionIsolation: {ID: "transaction-isolation", Harm: ConsumersAffected,
		Doc: "a read_committed consumer receives every committed record, and none from open or aborted transactions"},
	LegalState: {ID: "legal-state", Harm: Hazard,
		Doc: "mirror state transitions are legal, FAILED has a cause, reads are linearizable, and writes from stale leaders are fenced"},
	PositionDurable: {ID: "position-durable", Harm: Hazard,
		Doc: "the correct last mirrored epoch is stored before STOPPED is visible, and is kept until the next stop"},
	NoHotLoop: {ID: "no-hot-loop", Harm: Hazard,
		Doc: "retries, truncations, state reads and elections never repeat in a busy loop"},
	Assertion: {ID: "assertion", Harm: Hazard,
		Doc: "no assertion in the model fails"},
	LinearizableLog: {ID: "linearizable-log", Harm: ConsumersAffected,
		Doc: "acknowledged appends keep their offsets and real-time order, and reads return what the log holds"},
	ReachesDesired: {ID: "reaches-desired", Harm: Unavailable, Liveness: true,
		Asked: "each mirrored partition is in its desired state, or is FAILED and recoverable",
		Doc:   "in the liveness phase, every partition reaches its desired state or a recoverable FAILED state"},
	LagDrains: {ID: "lag-drains", Harm: Unavailable, Liveness: true,
		Asked: "each partition that should be mirroring and is not FAILED has a known lag of 0",
		Doc:   "in the liveness phase, the lag of every mirroring partition returns to 0"},
	BecomesWritable: {ID: "becomes-writable", Harm: Unavailable, Liveness: true,
		Asked: "the leader of each partition that should be stopped accepts client writes, even if the source is lost",
		Doc:   "in the liveness phase, every stopped or excluded partition becomes writable, even if its source is lost"},
	IsrHeals: {ID: "isr-heals", Harm: Unavailable, Liveness: true,
		Asked: "each partition, including those of internal topics, has a leader and all its live replicas in the ISR",
		Doc:   "in the liveness phase, every partition has a leader and every live replica rejoins the ISR"},
	ConsumerProgress: {ID: "consumer-progress", Harm: ConsumersAffected, Liveness: true,
		Asked: "each consumer is at the high watermark; no open transaction holds back a read_committed consumer",
		Doc:   "in the liveness phase, every consumer reaches the end of the log, including with read_committed"},
	FaultIsolation: {ID: "fault-isolation", Harm: Unavailable, Liveness: true, Beside: true,
		Asked: "while one partition is blocked (by a corrupt batch, a deleted source topic, FAILED, a dead replica or a " +
			"leaderless __consumer_offsets partition), each other mirroring partition in the cluster reaches lag 0 " +
			"and does not fail with the blocked partition's error",
		Doc: "a blocked partition does not stall or fail the other mirrored partitions"},
	Crossed: {ID: "cross-check", Harm: Hazard, Sampled: true,
		Doc: "the operations on each log, mirror state and desired state are linearizable"},
	FailoverAvailable: {ID: "failover-available", Harm: Unavailable, Beside: true,
		Doc: "a stop is not refused because of a partition whose source is unreachable"},
	SafeDiscovery: {ID: "safe-discovery", Harm: Unavailable, Beside: true,
		Doc: "an include pattern never turns a writable topic into a mirror of its own copy"},
	PromotedConfigs: {ID: "promoted-configs", Harm: Hazard, Beside: true,
		Doc: "a copy has the configs that its source had when mirroring started, before it is promoted or its retention deletes records"},
	ExactlyOnce: {ID: "exactly-once", Harm: ConsumersAffected, Beside: true,
		Doc: "while a processor depends on one cluster alone, each input has one result in each output topic, and each result has its input"},
	KIPStep: {ID: "kip-step", Harm: Hazard, Beside: true,
		Doc: "each numbered step of the KIP does what its text says, given what the node knew"},
	ClientRecords: {ID: "client-records", Harm: ConsumersAffected,
		Doc: "consumers and every replica return the records that producers were acknowledged for, once, in order and at the same offsets"},
	ClientTransactions: {ID: "client-transactions", Harm: ConsumersAffected,
		Doc: "read_committed reads agree with the outcomes that producers were told and reach the end of a quiet log, " +
			"fenced producers cannot commit, and producer ids are unique"},
	ClientMetadata: {ID: "client-metadata", Harm: Hazard,
		Doc: "group offsets, topics, configs, ACLs and mirror descriptions follow from the accepted requests, and refusals have a reason"},
	FollowerKeepsShared: {ID: "follower-keeps-shared", Harm: NeedlessRecopy, Beside: true,
		Doc: "a follower discards no records that it shares with its leader, except to copy older records that it lacks"},
	PromotionKeeps: {ID: "promotion-keeps", Harm: DataLost,
		Doc: "a cluster that becomes writable serves every record that it has committed, unless a failover left it behind, " +
			"it was deleted, or a newer value replaced it"},
	ElectableComplete: {ID: "electable-complete", Harm: Hazard,
		Doc: "every ISR member and eligible leader replica has every committed record, or after compaction a newer value of its key; " +
			"a broker that has lost writes is exempt until it is unfenced again"},
	MirrorComplete: {ID: "mirror-complete", Harm: Hazard,
		Doc: "once quiet, a mirrored topic has its source's records, log start offsets, partitions, configs, ACLs and group offsets"},
}

// String is the property's id.
func (p ID) String() string { return Table[p].ID }

// Properties is the table of properties, in the order in which verdicts are given.
func Properties() []Property { return append([]Property(nil), Table[:]...) }
