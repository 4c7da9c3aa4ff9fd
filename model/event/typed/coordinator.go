package typed

import (
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// StateReadCalled says that a partition's leader has asked the mirror coordinator for the mirror state.
//
//event:kind number=37 group=Mirror from=broker
type StateReadCalled struct {
	Partition   id.Partition
	Mirror      id.Mirror
	Op          uint32 // shared by the events of one request
	LeaderEpoch int32  `range:"-1.."` // the leader epoch that this replica is in
}

// StateReadReturned says that the leader has the response to a StateReadCalled. It has a state only if Code is OK.
//
//event:kind number=38 group=Mirror from=broker
type StateReadReturned struct {
	Partition  id.Partition
	Mirror     id.Mirror
	Op         uint32       // shared by the events of one request
	State      record.State `slot:"To"`       // the mirror state
	StateEpoch int32        `slot:"Sequence"` // counts the states stored so far
	Run        int32        `slot:"Offset"`   // counts the times that PREPARING was stored
	Code       wire.Code    `slot:"Cause"`    // the error code
}

// StateWriteCalled says that a partition's leader has asked the mirror coordinator to store a state.
//
//event:kind number=39 group=Mirror from=broker
type StateWriteCalled struct {
	Partition   id.Partition
	Mirror      id.Mirror
	Op          uint32       // shared by the events of one request
	State       record.State `slot:"To"`     // the mirror state
	LeaderEpoch int32        `range:"-1.."`  // the leader epoch that this replica is in
	Run         int32        `slot:"Offset"` // counts the times that PREPARING was stored
}

// StateWriteReturned says that the leader has the response to a StateWriteCalled.
//
//event:kind number=40 group=Mirror from=broker
type StateWriteReturned struct {
	Partition  id.Partition
	Mirror     id.Mirror
	Op         uint32       // shared by the events of one request
	State      record.State `slot:"To"`       // the mirror state
	StateEpoch int32        `slot:"Sequence"` // counts the states stored so far
	Code       wire.Code    `slot:"Cause"`    // the error code
}

// PositionWriteCalled says that a stopping leader has asked the mirror coordinator to store the last mirrored epoch and offset.
//
//event:kind number=41 group=Mirror from=broker
type PositionWriteCalled struct {
	Partition   id.Partition
	Mirror      id.Mirror
	Op          uint32 // shared by the events of one request
	Epoch       int32  `slot:"BatchEpoch" range:"-1.."` // the last mirrored epoch, or -1
	Offset      int64  `range:"-1.."`                   // the last mirrored offset (exclusive), or -1
	LeaderEpoch int32  `range:"-1.."`                   // the leader epoch that this replica is in
	Run         int32  `slot:"End"`                     // counts the times that PREPARING was stored
}

// PositionWriteReturned says that the leader has the response to a PositionWriteCalled.
//
//event:kind number=42 group=Mirror from=broker
type PositionWriteReturned struct {
	Partition id.Partition
	Mirror    id.Mirror
	Op        uint32    // shared by the events of one request
	Code      wire.Code `slot:"Cause"` // the error code
}

// StateStored says that the mirror coordinator has accepted a state and appended it to __mirror_state.
//
//event:kind number=43 group=Mirror from=broker
type StateStored struct {
	Partition   id.Partition
	Mirror      id.Mirror
	Writer      id.Node       `slot:"Peer"` // the leader that sent the request
	Op          uint32        // shared by the events of one request
	Before      record.State  `slot:"From"`                                      // the previous mirror state
	State       record.State  `slot:"To"`                                        // the mirror state
	LeaderEpoch int32         `range:"-1.."`                                     // the writer's leader epoch
	StateEpoch  int32         `slot:"Sequence"`                                  // counts the states stored so far
	Run         int32         `slot:"Offset"`                                    // counts the times that PREPARING was stored
	StoredAt    int64         `slot:"End"`                                       // the record's offset in __mirror_state
	Reason      record.Reason `slot:"Cause" file:",optional"`                    // why the partition failed
	Attempts    int16         `slot:"Digest" file:",optional" range:"-1..32767"` // failures in a row; -1 if not retryable
}

// StateCommitted says that a stored state is below the high watermark of __mirror_state.
//
//event:kind number=44 group=Mirror from=broker
type StateCommitted struct {
	Partition   id.Partition
	Mirror      id.Mirror
	StoredIn    id.Partition `slot:"Op"`       // the partition of __mirror_state
	State       record.State `slot:"To"`       // the mirror state
	LeaderEpoch int32        `range:"-1.."`    // the writer's leader epoch
	StateEpoch  int32        `slot:"Sequence"` // counts the states stored so far
	Run         int32        `slot:"Offset"`   // counts the times that PREPARING was stored
}

// PositionStored says that the mirror coordinator has appended a last mirrored epoch and offset to __mirror_state.
//
//event:kind number=45 group=Mirror from=broker
type PositionStored struct {
	Partition   id.Partition
	Mirror      id.Mirror
	Writer      id.Node `slot:"Peer"` // the leader that sent the request
	Op          uint32  // shared by the events of one request
	Epoch       int32   `slot:"BatchEpoch" range:"-1.."` // the last mirrored epoch, or -1
	Offset      int64   `range:"-1.."`                   // the last mirrored offset (exclusive), or -1
	LeaderEpoch int32   `range:"-1.."`                   // the writer's leader epoch
	Run         int32   `slot:"Sequence"`                // counts the times that PREPARING was stored
	StoredAt    int64   `slot:"End"`                     // the record's offset in __mirror_state
}

// PositionCommitted says that a stored last mirrored epoch and offset are below the high watermark of __mirror_state.
//
//event:kind number=46 group=Mirror from=broker
type PositionCommitted struct {
	Partition   id.Partition
	Mirror      id.Mirror
	StoredIn    id.Partition `slot:"Op"`                      // the partition of __mirror_state
	Epoch       int32        `slot:"BatchEpoch" range:"-1.."` // the last mirrored epoch, or -1
	Offset      int64        `range:"-1.."`                   // the last mirrored offset (exclusive), or -1
	LeaderEpoch int32        `range:"-1.."`                   // the writer's leader epoch
	Run         int32        `slot:"Sequence"`                // counts the times that PREPARING was stored
}

// EntryRemoved says that the mirror coordinator has stored a tombstone for an entry of a deleted mirror.
//
//event:kind number=47 group=Mirror from=broker
type EntryRemoved struct {
	Partition id.Partition
	Mirror    id.Mirror
	Entry     record.MirrorStateKind `slot:"From"` // the type of the entry
}

// CoordinatorLoaded says that a mirror coordinator has loaded a partition of __mirror_state.
//
//event:kind number=48 group=Mirror from=broker
type CoordinatorLoaded struct {
	Partition   id.Partition // the partition of __mirror_state
	LeaderEpoch int32        `range:"-1.."`    // the leader epoch that this replica is in
	Entries     int32        `slot:"Sequence"` // the number of entries loaded
}

// TransactionStored says that the transaction coordinator has appended a state to __transaction_state.
//
//event:kind number=59 group=Coordinator from=broker
type TransactionStored struct {
	TransactionalID  id.Node                 `slot:"Peer" role:"client"`       // the client that owns the id
	ProducerID       int64                   `range:"-1.."`                    // -1 if the producer is not idempotent
	ProducerEpoch    int32                   `slot:"BatchEpoch" range:"-1.."`  // the epoch of that producer id
	Before           record.TransactionState `slot:"From"`                     // the previous transaction state
	State            record.TransactionState `slot:"To"`                       // the transaction state
	CoordinatorEpoch int32                   `slot:"LeaderEpoch" range:"-1.."` // the leader epoch of the coordinator's partition
	Partitions       int32                   `slot:"Sequence"`                 // the number of partitions in the transaction
}

// GroupStored says that the group coordinator has appended a group's member and generation to __consumer_offsets.
//
//event:kind number=60 group=Coordinator from=broker
type GroupStored struct {
	Group            id.Node `slot:"Peer" role:"client"`       // the group, named by its client
	Generation       int32   `slot:"Sequence"`                 // the group's generation
	Active           bool    `slot:"To"`                       // the group has a member
	CoordinatorEpoch int32   `slot:"LeaderEpoch" range:"-1.."` // the leader epoch of the coordinator's partition
}

// OffsetFetchHeld says that the group coordinator has appended a barrier, and answers a member's offset fetch once that is committed.
//
//event:kind number=105 group=Coordinator from=broker
type OffsetFetchHeld struct {
	Partition id.Partition
	Group     id.Node `slot:"Peer" role:"client"` // the group, named by its client
}

// OffsetStored says that the group coordinator has appended a committed offset to __consumer_offsets.
//
//event:kind number=61 group=Coordinator from=broker
type OffsetStored struct {
	Partition        id.Partition
	Group            id.Node             `slot:"Peer" role:"client"`       // the group, named by its client
	Mirror           id.Mirror           `file:",optional"`                // the mirror that wrote it, if any
	Offset           int64               `range:"-1.."`                    // the next offset to read, or -1
	Epoch            int32               `slot:"BatchEpoch" range:"-1.."`  // the leader epoch of the previous record, or -1
	Generation       int32               `slot:"Sequence" range:"-1.."`    // the member's generation; -1 for a non-member
	Origin           record.CommitOrigin `slot:"Cause"`                    // who committed it
	Tombstone        bool                `slot:"To" file:",optional"`      // the offset is deleted
	StoredEnd        int64               `slot:"End"`                      // the next offset in __consumer_offsets
	CoordinatorEpoch int32               `slot:"LeaderEpoch" range:"-1.."` // the leader epoch of the coordinator's partition
}

// OffsetCommitted says that a stored group offset is below the high watermark of __consumer_offsets.
//
//event:kind number=62 group=Coordinator from=broker
type OffsetCommitted struct {
	Partition  id.Partition
	Group      id.Node             `slot:"Peer" role:"client"`      // the group, named by its client
	Mirror     id.Mirror           `file:",optional"`               // the mirror that wrote it, if any
	Offset     int64               `range:"-1.."`                   // the next offset to read, or -1
	Epoch      int32               `slot:"BatchEpoch" range:"-1.."` // the leader epoch of the previous record, or -1
	Generation int32               `slot:"Sequence" range:"-1.."`   // the member's generation; -1 for a non-member
	Origin     record.CommitOrigin `slot:"Cause"`                   // who committed it
	Tombstone  bool                `slot:"To" file:",optional"`     // the offset is deleted
	StoredEnd  int64               `slot:"End"`                     // the next offset in __consumer_offsets
}
