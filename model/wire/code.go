package wire

import (
	"slices"

	"mirrorsim/model/internal/wirenames"
)

// Code is Kafka's error code of an answer. OK is NONE.
type Code uint8

// The error codes, by Kafka's names (section 2 of the design).
const (
	OK Code = iota
	UnknownTopicOrPartition
	UnsupportedVersion
	NotController
	NotCoordinator
	CoordinatorLoadInProgress
	RequestTimedOut
	NotLeaderOrFollower
	FencedLeaderEpoch
	UnknownLeaderEpoch
	FencedStateEpoch
	OffsetOutOfRange
	NotEnoughReplicas
	NotEnoughReplicasAfterAppend
	OutOfOrderSequenceNumber
	InvalidProducerEpoch
	UnknownProducerId
	InvalidTxnState
	CorruptMessage
	ReadOnlyTopic
	InvalidClusterMirrorName
	ClusterMirrorAlreadyExists
	UnknownClusterMirror
	ClusterMirrorNotEmpty
	TopicAlreadyInClusterMirror
	TopicNotInClusterMirror
	InvalidClusterMirrorState
	MirrorTopicNotStopped
	MirrorTopicBeingStopped
	MirrorTopicAlreadyPaused
	MirrorTopicNotPaused
	InconsistentTopicId
	TopicAlreadyExists
	InvalidRequest
	ElectionNotNeeded
	EligibleLeadersNotAvailable
	InvalidUpdateVersion
	StaleBrokerEpoch
	LeaderNotAvailable
	IneligibleReplica       // an ISR change names a fenced broker, or one that is not a replica
	LogTruncation           // a consumer without a reset policy found its history truncated (KIP-320)
	CoordinatorNotAvailable // nobody leads the transactional id's partition of __transaction_state, or the group's of __consumer_offsets
	ConcurrentTransactions  // the transaction before is still being ended
	ProducerFenced          // another producer has the transactional id now
	InvalidProducerIdMapping
	TransactionCoordinatorFenced // the marker is of an older coordinator than the newest that the partition has heard
	UnknownMemberId              // the group has another member, or none; or it is active and the commit is foreign
	IllegalGeneration            // the group has had a join since
	InvalidConfig
	KafkaStorageError  // the disk of this broker cannot take or read the log
	OffsetNotAvailable // a new leader's high watermark is below the start of its epoch (KIP-207)
	PolicyViolation    // DeleteRecords on a compact-only topic
	InvalidPartitions  // CreatePartitions does not increase the count
	UnknownServerError // a reassignment would elect a broker that it adds
	codes
)

var codeNames = [codes]string(wirenames.Codes()) // compiles only if every code has a name

// String is Kafka's name of the code.
func (c Code) String() string {
	if c < codes {
		return codeNames[c]
	}
	return "?"
}

// ParseCode is the code of that name.
func ParseCode(s string) (Code, bool) {
	i := slices.Index(codeNames[:], s)
	return Code(max(i, 0)), i >= 0
}

// Retriable tells whether a client tries again after this code, as Kafka's clients do.
func (c Code) Retriable() bool {
	switch c {
	case UnknownTopicOrPartition, NotController, NotCoordinator, CoordinatorLoadInProgress, RequestTimedOut,
		NotLeaderOrFollower, FencedLeaderEpoch, UnknownLeaderEpoch, NotEnoughReplicas, NotEnoughReplicasAfterAppend,
		LeaderNotAvailable, StaleBrokerEpoch, CoordinatorNotAvailable, ConcurrentTransactions, KafkaStorageError, OffsetNotAvailable:
		return true
	}
	return false
}
