package leader

import "mirrorsim/model/kip1279"

// Record is the partition's state in __mirror_state. Apart from the log and the LME, it is all that the next leader will know.
// A write replaces every field.
type Record struct {
	// State is the partition's actual state.
	State kip1279.State `json:"state"`
	// Previous is the state before the last write, or in FAILED the state that failed. The coordinator sets it.
	Previous kip1279.State `json:"previous,omitzero"`
	// LeaderEpoch is the writer's leader epoch. Under aligned, first and hardened the coordinator rejects a write in a lower one than it
	// has stored. Under add-remove it rejects any but the one in its own metadata, and under start-stop it rejects none.
	LeaderEpoch int32 `json:"leaderEpoch"`
	// StateEpoch counts the writes. A write carries the value last read or written. Under hardened the coordinator rejects any other.
	StateEpoch int32 `json:"stateEpoch"`

	// Run numbers the periods of mirroring. The Machine raises it by one each time that it starts PREPARING, also on a new leader.
	Run int32 `json:"run"`
	// Aligned says that PREPARING has finished in this run, so that every electable replica is a prefix of the source's log.
	Aligned bool `json:"aligned,omitzero"`
	// Intact says that the log is still as local clients left it: no leader has begun to truncate it since the last STOPPED. Its open
	// transactions then still belong to the local coordinators. Only hardened stores it.
	Intact bool `json:"intact,omitzero"`
	// SourceEpoch is the source's highest leader epoch so far. An earlier leader of the source may lack mirrored records. Only hardened
	// stores it.
	SourceEpoch int32 `json:"sourceEpoch,omitzero"`
	// SourceCreatedAt is the Fetched.CreatedAt of the topic that this run mirrors, or 0 before the first response.
	SourceCreatedAt int64 `json:"sourceCreatedAt,omitzero"`

	// Reason is why State is FAILED, and otherwise empty.
	Reason Reason `json:"reason,omitzero"`
	// Attempts counts consecutive failures. It is -1 if Reason is not retried.
	Attempts int16 `json:"attempts,omitzero"`
	// Recovery is the last View.Recovery that a leader has acted on.
	Recovery int32 `json:"recovery,omitzero"`
}

// Reason is why a request has failed, or why a partition is FAILED.
type Reason string

// The reasons that the host reports in Input.Failure.
const (
	SourceUnreachable Reason = "source-unreachable" // LookUp, FindSource: no source broker has answered for a long time
	SourceDeleted     Reason = "source-deleted"     // LookUp, FindSource: every source broker has said that the topic does not exist
	PartitionMissing  Reason = "partition-missing"  // LookUp, FindSource: the source's topic has fewer partitions
	SourceReplaced    Reason = "source-replaced"    // LookUp, FindSource: the source's brokers belong to another cluster
	ReverseActive     Reason = "reverse-active"     // LookUp: the source is still mirroring this cluster
	CorruptBatch      Reason = "corrupt-batch"      // Append, Fetch, Refill: a batch fails its CRC check
	StorageError      Reason = "storage-error"      // Append, Fetch, Refill: the disk is full
	AppendRejected    Reason = "append-rejected"    // Append: a batch conflicts with a transaction that is open in the log
)

// The reasons that only a Machine can find.
const (
	LMEMissing     Reason = "position-missing" // neither cluster has an LME, so truncating would remove records that were never mirrored
	EqualNumbers   Reason = "equal-numbers"    // the source has this cluster's number, so both may have written in one leader epoch
	SourceDiverged Reason = "source-diverged"  // the source has lost mirrored records, and the revision leaves that to the operator
	StaleSource    Reason = "stale-source"     // a batch has a higher epoch than the source's leader
	RemoteStorage  Reason = "remote-storage"   // the topic is Tiered
)

// Retryable reports whether a partition that has failed for this reason is retried without the operator.
func (r Reason) Retryable() bool {
	switch r {
	case SourceDeleted, SourceReplaced, SourceDiverged, RemoteStorage, LMEMissing, EqualNumbers:
		return false
	default:
		return true
	}
}
