package typed

import (
	"mirrorsim/model/event"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// Recovered says that a broker has loaded a replica's log from disk.
//
//event:kind number=20 group=Replica from=broker
type Recovered struct {
	Partition id.Partition
	LogStart  int64  `slot:"Offset"` // the log start offset
	LogEnd    int64  `slot:"End"`    // the log end offset
	Digest    uint64 // a hash of the log's batches
}

// BecameLeader says that a replica has started to lead.
//
//event:kind number=21 group=Replica from=broker
type BecameLeader struct {
	Partition     id.Partition
	LeaderEpoch   int32 // the new leader epoch
	LogEnd        int64 `slot:"Offset"` // the log end offset
	HighWatermark int64 `slot:"End"`    // the replica's high watermark
}

// BecameFollower says that a replica has started to follow.
//
//event:kind number=22 group=Replica from=broker
type BecameFollower struct {
	Partition   id.Partition
	LeaderEpoch int32   // the new leader epoch
	Leader      id.Node `slot:"Peer" file:",optional"` // none if the partition is offline
}

// Appended says that a replica has appended a batch to its log.
//
//event:kind number=23 group=Replica from=broker
type Appended struct {
	Partition    id.Partition
	LeaderEpoch  int32         `range:"-1.."` // the leader epoch that this replica is in
	Origin       event.Origin  `slot:"Cause"` // where the batch came from
	Batch        *record.Batch // as it is in the log
	BatchEpoch   int32         `file:"-"`                 // the leader epoch in the batch
	BaseOffset   int64         `slot:"Offset" file:"-"`   // the batch's first offset
	LogEnd       int64         `slot:"End" file:"-"`      // the log end offset after the append
	ProducerID   int64         `file:"-"`                 // the producer id in the batch
	BaseSequence int32         `slot:"Sequence" file:"-"` // the batch's first sequence number
}

// Truncated says that a replica's log was truncated. It lost records only if LogEnd is below LogEndBefore.
//
//event:kind number=24 group=Replica from=broker
type Truncated struct {
	Partition    id.Partition
	LeaderEpoch  int32               `range:"-1.."`  // the leader epoch that this replica is in
	LogEnd       int64               `slot:"Offset"` // the log end offset
	LogEndBefore int64               `slot:"End"`    // the log end offset before the truncation
	Cause        event.TruncateCause // why it was truncated
}

// StartMoved says that a replica's log start offset has changed.
//
//event:kind number=25 group=Replica from=broker
type StartMoved struct {
	Partition      id.Partition
	LogStart       int64 `slot:"Offset"` // the log start offset
	LogStartBefore int64 `slot:"End"`    // its previous value
}

// Compacted says that the log cleaner has removed some or all records of a batch.
//
//event:kind number=26 group=Replica from=broker
type Compacted struct {
	Partition   id.Partition
	BaseOffset  int64         `slot:"Offset"` // the batch's first offset
	End         int64         // the offset after the batch
	Batch       *record.Batch `file:",optional"`              // the remainder; none if the whole batch was removed
	ByKey       bool          `slot:"Cause" file:",optional"` // the records were chosen by key, so each removal is verified
	RecordsLeft int32         `slot:"Sequence" file:"-"`      // the number of records in the remainder
}

// HighWatermark says that a replica's high watermark has moved.
//
//event:kind number=27 group=Replica from=broker
type HighWatermark struct {
	Partition     id.Partition
	LeaderEpoch   int32 `range:"-1.."`  // the leader epoch that this replica is in
	HighWatermark int64 `slot:"Offset"` // the replica's high watermark
	LogEnd        int64 `slot:"End"`    // the log end offset
}

// EpochAdded says that a replica's leader epoch cache got an entry.
//
//event:kind number=28 group=Replica from=broker
type EpochAdded struct {
	Partition id.Partition
	Epoch     int32 `slot:"BatchEpoch"`                // the entry's leader epoch
	Start     int64 `slot:"Offset"`                    // the first offset of that epoch
	Entries   int32 `slot:"Sequence" range:"0..65535"` // the size of the cache, with this entry
}

// ProducersReset says that a replica has appended a MIRROR_PID_RESET marker and dropped its producer state.
//
//event:kind number=29 group=Replica from=broker
type ProducersReset struct {
	Partition id.Partition
	Offset    int64 // the marker's offset
	Entries   int32 `slot:"Sequence" range:"0..65535"` // the number of producers left
}

// TransactionForgotten says that a restarted replica no longer knows a transaction that has no marker in its log.
//
//event:kind number=103 group=Replica from=broker
type TransactionForgotten struct {
	Partition   id.Partition
	ProducerID  int64 // the transaction's producer
	FirstOffset int64 `slot:"Offset"` // the transaction's first offset
}

// FetchAnswered says that a leader has responded to a fetch of a follower, mirror fetcher or consumer.
//
//event:kind number=30 group=Replica from=broker
type FetchAnswered struct {
	Partition        id.Partition
	To               id.Node       `slot:"Peer" role:"fetcher"`     // the node that fetched
	Fetcher          event.Fetcher `slot:"From"`                    // its role
	LeaderEpoch      int32         `range:"-1.."`                   // the leader epoch in the response
	FetchOffset      int64         `slot:"Offset"`                  // the first offset requested
	LastFetchedEpoch int32         `slot:"BatchEpoch" range:"-1.."` // the leader epoch of the fetcher's last batch
	Code             wire.Code     `slot:"To"`                      // the error code
	End              int64         // the log end offset; if diverging, the end offset of the diverging epoch
	Diverging        bool          `slot:"Cause" file:",optional"`                 // the response has a diverging epoch
	DivergingEpoch   int32         `slot:"Sequence" file:",optional" range:"-1.."` // 0 unless diverging
}

// ReplicaRemoved says that a broker has deleted its replica.
//
//event:kind number=31 group=Replica from=broker
type ReplicaRemoved struct {
	Partition  id.Partition
	Reassigned bool `slot:"Cause" file:",optional"` // false if the topic was deleted
}

// ReplicaFailed says that a replica's log directory has failed. The replica is offline until the broker restarts.
//
//event:kind number=32 group=Replica from=broker
type ReplicaFailed struct {
	Partition id.Partition
}

// ReplicaReported describes a replica's log. Its EpochReported and ProducerReported events follow.
//
//event:kind number=33 group=Replica from=broker
type ReplicaReported struct {
	Partition       id.Partition
	LeaderEpoch     int32             `range:"-1.."`                     // the leader epoch that this replica is in
	LogStart        int64             `slot:"Offset"`                    // the log start offset
	LogEnd          int64             `slot:"End"`                       // the log end offset
	HighWatermark   int64             `slot:"ProducerID"`                // the replica's high watermark
	EpochEntries    int32             `slot:"Sequence" range:"0..65535"` // the number of epoch reports that follow
	ProducerEntries int32             `slot:"Op" range:"0..65535"`       // the number of producer reports that follow
	Cause           event.ReportCause // why the replica reports
	Digest          uint64            // a hash of the log's batches
}

// EpochReported is one entry of the leader epoch cache of the preceding ReplicaReported.
//
//event:kind number=34 group=Replica from=broker
type EpochReported struct {
	Partition id.Partition
	Epoch     int32 `slot:"BatchEpoch"` // the entry's leader epoch
	Start     int64 `slot:"Offset"`     // the first offset of that epoch
}

// ProducerReported is one entry of the producer state of the preceding ReplicaReported.
//
//event:kind number=35 group=Replica from=broker
type ProducerReported struct {
	Partition        id.Partition
	ProducerID       int64 `range:"-1.."`                   // -1 if the producer is not idempotent
	ProducerEpoch    int32 `slot:"BatchEpoch" range:"-1.."` // the epoch of that producer id
	LastSequence     int32 `slot:"Sequence" range:"-1.."`   // the last sequence number of the producer's last batch
	TransactionStart int64 `slot:"Offset" range:"-1.."`     // the first offset of its open transaction, or -1
	LastOffset       int64 `slot:"End" range:"-1.."`        // the last offset of its last batch
	Orphaned         bool  `slot:"To" file:",optional"`     // not an entry, but an open transaction whose entry a reset has removed
}

// IntentSeen says that a broker's metadata image shows a new desired mirror state for a topic.
//
//event:kind number=36 group=Replica from=broker
type IntentSeen struct {
	Topic   id.Topic
	Mirror  id.Mirror
	Desired record.Desired `slot:"To"` // the desired state
}

// Refilled says that records which compaction had removed were fetched again, and are back in their batch.
//
//event:kind number=91 group=Replica from=broker
type Refilled struct {
	Partition  id.Partition
	Batch      *record.Batch // with the restored records
	BaseOffset int64         `slot:"Offset" file:"-"` // the batch's first offset
	End        int64         `file:"-"`               // the offset after the batch
}
