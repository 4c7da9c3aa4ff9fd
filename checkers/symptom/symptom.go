package symptom

// Symptom is the way in which a property is violated. Its value is its name.
type Symptom string

// None is the symptom of a violation without facts, such as that of a custom invariant.
const None Symptom = ""

// The model and the KIP.
const (
	// FailedAssertion: an assertion of the model has failed, or a leader under test has broken its contract.
	FailedAssertion Symptom = "failed-assertion"
	// WrongStep: a numbered step of the KIP did not do what its text says.
	WrongStep Symptom = "wrong-step"
	// BusyLoop: a node repeats an attempt without a pause.
	BusyLoop Symptom = "busy-loop"
)

// Logs.
const (
	// DifferentRecords: two logs, or a log and an acknowledgement, disagree on the record at an offset.
	DifferentRecords Symptom = "different-records"
	// EpochOutOfOrder: a leader epoch or an offset went backwards, or a leader epoch was used twice.
	EpochOutOfOrder Symptom = "epoch-out-of-order"
	// WrongEpochCache: a leader epoch cache is out of order, or disagrees with its log.
	WrongEpochCache Symptom = "wrong-epoch-cache"
	// WrongTopic: a log holds a batch of another topic ID.
	WrongTopic Symptom = "wrong-topic"
	// WrongRefill: a compaction gap was filled with a batch other than the one that was there.
	WrongRefill Symptom = "wrong-refill"
	// UntruncatedReplica: a follower keeps a batch that its leader has truncated.
	UntruncatedReplica Symptom = "untruncated-replica"
	// NeedlessTruncation: a replica truncated a batch that its leader or its source has.
	NeedlessTruncation Symptom = "needless-truncation"
	// KeptGap: a mirror truncated the record that replaced a compacted one, and did not copy the compacted one again.
	KeptGap Symptom = "kept-gap"
	// EndlessDivergence: a mirror's fetch keeps diverging at one offset.
	EndlessDivergence Symptom = "endless-divergence"
	// WrongReport: what a broker reports of a partition contradicts what it has done.
	WrongReport Symptom = "wrong-report"
)

// Loss.
const (
	// MissingRecord: a log lacks a record that it has to keep.
	MissingRecord Symptom = "missing-record"
	// CompactedKey: compaction removed a record, and the newer record of its key is gone too.
	CompactedKey Symptom = "compacted-key"
	// HighLogStart: a log starts above a record that nobody asked to delete.
	HighLogStart Symptom = "high-log-start"
	// LostCommit: a transaction that was committed is not committed in the log.
	LostCommit Symptom = "lost-commit"
	// UnreadableRecord: a corrupt batch blocks the records after it.
	UnreadableRecord Symptom = "unreadable-record"
	// WrongDeletion: a cleaner or a deletion removed what it had to keep, or kept what it had to remove.
	WrongDeletion Symptom = "wrong-deletion"
	// UnsafeISR: a replica that may lack committed records is in the ISR, or was elected.
	UnsafeISR Symptom = "unsafe-isr"
	// PrematureCommit: a write counted as committed before the replicas had it.
	PrematureCommit Symptom = "premature-commit"
)

// The last mirrored epoch (LME) and the mirror state.
const (
	// LMENotFound: a lookup found no LME, although one is stored.
	LMENotFound Symptom = "lme-not-found"
	// WrongLME: a stop stored an LME other than that of its last mirrored batch, or the LME changed afterwards.
	WrongLME Symptom = "wrong-lme"
	// UnalignedLME: a stop that interrupted the alignment stored an LME up to which the logs are not known to match.
	UnalignedLME Symptom = "unaligned-lme"
	// IllegalTransition: a coordinator stored a state that may not follow the previous one.
	IllegalTransition Symptom = "illegal-transition"
	// StaleState: a coordinator accepted a write from a deposed leader, or returned a state that it did not have.
	StaleState Symptom = "stale-state"
	// GroundlessFailure: a partition became FAILED without a cause.
	GroundlessFailure Symptom = "groundless-failure"
	// RefusedStop: a failover was refused because the source cannot be reached.
	RefusedStop Symptom = "refused-stop"
	// LateMirroring: a leader kept mirroring after a pause or a stop.
	LateMirroring Symptom = "late-mirroring"
	// WriteToMirror: a read-only partition took a write.
	WriteToMirror Symptom = "write-to-mirror"
	// MirrorLoop: clusters mirror one another in a cycle.
	MirrorLoop Symptom = "mirror-loop"
)

// Producers and transactions.
const (
	// WrongOffset: a write was acknowledged at an offset where it is not, or out of order.
	WrongOffset Symptom = "wrong-offset"
	// DuplicateRecord: a record was stored, read or processed twice.
	DuplicateRecord Symptom = "duplicate-record"
	// RefusedWrite: a leader refused a write that it had to accept.
	RefusedWrite Symptom = "refused-write"
	// UnfencedWrite: a fenced producer or coordinator could still write.
	UnfencedWrite Symptom = "unfenced-write"
	// WrongProducerState: a producer's state disagrees with the log, or its ID was given out twice.
	WrongProducerState Symptom = "wrong-producer-state"
	// OpenTransaction: a transaction is still open when it has to be over.
	OpenTransaction Symptom = "open-transaction"
	// BlockedStop: a stop has given up because it cannot abort a transaction.
	BlockedStop Symptom = "blocked-stop"
	// UnfinishedTransaction: a coordinator has not written all the markers of a transaction that has ended.
	UnfinishedTransaction Symptom = "unfinished-transaction"
	// StuckLastStableOffset: the last stable offset does not advance.
	StuckLastStableOffset Symptom = "stuck-last-stable-offset"
)

// Consumers and their offsets.
const (
	// UncommittedRead: a consumer received a record that is uncommitted or aborted.
	UncommittedRead Symptom = "uncommitted-read"
	// WrongRead: a consumer received records other than those in the log.
	WrongRead Symptom = "wrong-read"
	// SkippedRecords: a consumer moved past records that it never read.
	SkippedRecords Symptom = "skipped-records"
	// WithheldRecords: a read_committed consumer was denied committed records as aborted.
	WithheldRecords Symptom = "withheld-records"
	// EpochAhead: a consumer or its group holds a leader epoch above the partition's.
	EpochAhead Symptom = "epoch-ahead"
	// MissedTruncation: a consumer read on past a record that a truncation had replaced.
	MissedTruncation Symptom = "missed-truncation"
	// OverwrittenCommit: a mirror replaced an offset that was committed after the failover.
	OverwrittenCommit Symptom = "overwritten-commit"
	// CommitAboveHighWatermark: a mirror committed a group offset above the high watermark.
	CommitAboveHighWatermark Symptom = "commit-above-high-watermark"
	// CommitBelowLogStart: a mirror committed a group offset below the log start offset.
	CommitBelowLogStart Symptom = "commit-below-log-start"
	// CommitInOtherEpoch: a mirror committed a group offset with a leader epoch other than that of the preceding batch.
	CommitInOtherEpoch Symptom = "commit-in-other-epoch"
	// WrongCommit: a group has an offset that it should not have, for another reason.
	WrongCommit Symptom = "wrong-commit"
)

// The metadata sync and admin requests.
const (
	// UnsyncedMetadata: a config, an ACL, a partition count or a group offset has not reached the destination.
	UnsyncedMetadata Symptom = "unsynced-metadata"
	// SyncOfIdleTopic: the sync changed a topic that its mirror is not to mirror at present.
	SyncOfIdleTopic Symptom = "sync-of-idle-topic"
	// SyncOfExcluded: the sync changed something that the mirror's filters exclude.
	SyncOfExcluded Symptom = "sync-of-excluded"
	// OutdatedSync: the sync wrote an older value after it had applied newer metadata.
	OutdatedSync Symptom = "outdated-sync"
	// LateSync: a request of the sync took effect after a newer one had been acknowledged.
	LateSync Symptom = "late-sync"
	// ForeignValue: a cluster has a value that neither its source nor a request has given it.
	ForeignValue Symptom = "foreign-value"
	// UndoneChange: a mirror without topics undid a user's newer change.
	UndoneChange Symptom = "undone-change"
	// NeedlessSync: the sync made another change that nothing called for.
	NeedlessSync Symptom = "needless-sync"
	// PromotedWithoutConfig: a topic was promoted without a config of its source.
	PromotedWithoutConfig Symptom = "promoted-without-config"
	// DeletedWithoutConfig: a mirror's own retention deleted records before it had its source's configs.
	DeletedWithoutConfig Symptom = "deleted-without-config"
	// WrongResponse: an admin request was accepted or refused without a reason.
	WrongResponse Symptom = "wrong-response"
)

// Liveness.
const (
	// NoLeader: a partition has no leader.
	NoLeader Symptom = "no-leader"
	// WrongISR: the ISR has a dead broker, or lacks a live one.
	WrongISR Symptom = "wrong-isr"
	// WrongState: a partition has not reached its desired state.
	WrongState Symptom = "wrong-state"
	// UnstoppableFailure: a partition is FAILED for good, and cannot be stopped in that state.
	UnstoppableFailure Symptom = "unstoppable-failure"
	// Lag: a mirror does not catch up.
	Lag Symptom = "lag"
	// NotWritable: a leader rejects writes that it should take.
	NotWritable Symptom = "not-writable"
	// WritesTimeOut: a producer's writes keep timing out.
	WritesTimeOut Symptom = "writes-time-out"
	// StuckConsumer: a consumer does not reach the high watermark.
	StuckConsumer Symptom = "stuck-consumer"
)

// The linearizability check.
const (
	// UncommittedAcknowledgement: a write was acknowledged at an offset where it was never committed.
	UncommittedAcknowledgement Symptom = "uncommitted-acknowledgement"
	// NonlinearizableLog: no order explains the other operations on a partition's log.
	NonlinearizableLog Symptom = "nonlinearizable-log"
	// NonlinearizableState: no order explains the operations on an entry of __mirror_state.
	NonlinearizableState Symptom = "nonlinearizable-state"
	// NonlinearizableIntent: no order explains the requests for a topic's desired state.
	NonlinearizableIntent Symptom = "nonlinearizable-intent"
)
