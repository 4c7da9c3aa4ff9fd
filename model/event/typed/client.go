package typed

import (
	"mirrorsim/model/id"
	"mirrorsim/model/wire"
)

// ProducerIdReceived says that a producer has received its producer id and epoch.
//
//event:kind number=63 group=Client from=client
type ProducerIdReceived struct {
	Cluster       id.Cluster `slot:"From"`                    // the cluster addressed
	ProducerID    int64      `range:"-1.."`                   // -1 if the producer is not idempotent
	ProducerEpoch int32      `slot:"BatchEpoch" range:"-1.."` // the epoch of that producer id
}

// ProduceCalled says that a producer starts to write a batch.
//
//event:kind number=64 group=Client from=client
type ProduceCalled struct {
	Partition     id.Partition `form:"clientPartition"`
	Op            uint32       // shared by the events of one request
	Cluster       id.Cluster   `slot:"From"`                                  // the cluster addressed
	ProducerID    int64        `range:"-1.."`                                 // -1 if the producer is not idempotent
	ProducerEpoch int32        `slot:"BatchEpoch" range:"-1.."`               // the epoch of that producer id
	BaseSequence  int32        `slot:"Sequence" file:"sequence" range:"-1.."` // the batch's first sequence number
	Records       int64        `slot:"End"`                                   // the number of records
	CRC           uint32       `slot:"Digest" range:"0..4294967295"`          // the batch's checksum
	Acks          int8         `slot:"To" form:"acks"`                        // the producer's acks
}

// ProduceSent says that a producer has sent one attempt of a ProduceCalled.
//
//event:kind number=65 group=Client from=client
type ProduceSent struct {
	Partition  id.Partition `form:"clientPartition"`
	Op         uint32       // shared by the events of one request
	Cluster    id.Cluster   `slot:"From"`                // the cluster addressed
	Broker     id.Node      `slot:"Peer"`                // the receiver
	Attempt    int32        `slot:"Sequence"`            // counts from 0
	OutOfOrder bool         `slot:"To" file:",optional"` // the previous attempt was refused with OUT_OF_ORDER_SEQUENCE_NUMBER
}

// ProduceReturned is the outcome of a ProduceCalled.
//
//event:kind number=66 group=Client from=client
type ProduceReturned struct {
	Partition  id.Partition `form:"clientPartition"`
	Op         uint32       // shared by the events of one request
	Cluster    id.Cluster   `slot:"From"`                  // the cluster addressed
	Broker     id.Node      `slot:"Peer" file:",optional"` // the broker of the last attempt; none if there was no attempt
	BaseOffset int64        `slot:"Offset" range:"-1.."`   // the batch's first offset, or -1
	Code       wire.Code    `slot:"To"`                    // the error code
}

// ConsumerRead says that a consumer has read a range of offsets.
//
//event:kind number=67 group=Client from=client
type ConsumerRead struct {
	Partition     id.Partition
	Cluster       id.Cluster `slot:"From"`   // the cluster addressed
	Broker        id.Node    `slot:"Peer"`   // the broker that served the fetch
	From          int64      `slot:"Offset"` // the consumer's position before the read
	To            int64      `slot:"End"`    // its position after the read
	LeaderEpoch   int32      // the leader epoch of the last batch read
	ReadCommitted bool       `slot:"To"` // isolation.level is read_committed
	Digest        uint64     // a hash of the batches that the application got
}

// ConsumerMoved says that a consumer's position was reset, or that the consumer has stopped with an error.
//
//event:kind number=68 group=Client from=client
type ConsumerMoved struct {
	Partition      id.Partition `form:"clientPartition"`
	Cluster        id.Cluster   `slot:"From"`                        // the cluster addressed
	Position       int64        `slot:"Offset" range:"-1.."`         // the next offset to read
	Epoch          int32        `slot:"LeaderEpoch" range:"-1.."`    // the leader epoch of the previous record, or -1
	Code           wire.Code    `slot:"To"`                          // the error code
	ReadCommitted  bool         `slot:"Cause"`                       // isolation.level is read_committed
	ResetsToLatest bool         `slot:"Sequence" file:",optional"`   // auto.offset.reset is latest
	Seek           bool         `slot:"BatchEpoch" file:",optional"` // the application chose the position, as with KafkaConsumer.seek
}

// TransactionCalled says that a producer asks to commit or abort its transaction.
//
//event:kind number=69 group=Client from=client
type TransactionCalled struct {
	Op            uint32     // shared by the events of one request
	Cluster       id.Cluster `slot:"From"`                    // the cluster addressed
	ProducerID    int64      `range:"-1.."`                   // -1 if the producer is not idempotent
	ProducerEpoch int32      `slot:"BatchEpoch" range:"-1.."` // the epoch of that producer id
	Commit        bool       `slot:"To"`                      // false for an abort
}

// TransactionReturned is the outcome of a TransactionCalled.
//
//event:kind number=70 group=Client from=client
type TransactionReturned struct {
	Op            uint32     // shared by the events of one request
	Cluster       id.Cluster `slot:"From"`                      // the cluster addressed
	ProducerID    int64      `range:"-1.."`                     // -1 if the producer is not idempotent
	ProducerEpoch int32      `slot:"BatchEpoch" range:"-1.."`   // the epoch of that producer id
	Code          wire.Code  `slot:"To"`                        // the error code
	Commit        bool       `slot:"Cause"`                     // false for an abort
	Fatal         bool       `slot:"Sequence" file:",optional"` // the application closes the producer, and goes on with a new one
}

// ConsumerAssigned says that a group's member is to read a partition, and has no position in it yet.
//
//event:kind number=71 group=Client from=client
type ConsumerAssigned struct {
	Partition id.Partition `form:"clientPartition"`
	Cluster   id.Cluster   `slot:"From"` // the cluster addressed
}

// GroupJoined says that a consumer has joined its group.
//
//event:kind number=72 group=Client from=client
type GroupJoined struct {
	Cluster    id.Cluster `slot:"From"`     // the cluster addressed
	Generation int32      `slot:"Sequence"` // the group's generation
}

// GroupCalled says that a group's member starts to commit its positions, or to leave the group.
//
//event:kind number=73 group=Client from=client
type GroupCalled struct {
	Op      uint32     // shared by the events of one request
	Cluster id.Cluster `slot:"From"` // the cluster addressed
	Leave   bool       `slot:"To"`   // false for a commit
}

// GroupReturned is the outcome of a GroupCalled.
//
//event:kind number=74 group=Client from=client
type GroupReturned struct {
	Op      uint32     // shared by the events of one request
	Cluster id.Cluster `slot:"From"`  // the cluster addressed
	Code    wire.Code  `slot:"To"`    // the error code
	Leave   bool       `slot:"Cause"` // false for a commit
}

// OffsetFetched is the committed offset from which a group's member resumes.
//
//event:kind number=75 group=Client from=client
type OffsetFetched struct {
	Partition id.Partition `form:"clientPartition"`
	Cluster   id.Cluster   `slot:"From"`                    // the cluster addressed
	Offset    int64        `range:"-1.."`                   // the next offset to read, or -1
	Epoch     int32        `slot:"BatchEpoch" range:"-1.."` // the leader epoch of the previous record, or -1
}
