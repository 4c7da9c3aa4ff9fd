package wire

import (
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// ProduceRequest appends one batch. It carries no leader epoch: a deposed leader that does not know it yet takes it.
type ProduceRequest struct {
	Partition   id.Partition
	Acks        int8 // 0, 1 or -1 (all)
	Batch       *record.Batch
	Correlation uint32
}

// AcksAll is the acks of a producer that waits for the whole ISR.
const AcksAll int8 = -1

// ProduceResponse answers with the base offset of the batch. With acks=0 only an error is sent, which stands for a closed connection.
type ProduceResponse struct {
	Partition   id.Partition
	Code        Code
	Base        int64
	Correlation uint32
}

// FetchRequest reads one partition: a follower, a mirror fetcher or a consumer.
type FetchRequest struct {
	Partition          id.Partition
	Replica            id.Node // None: a consumer or a mirror fetcher
	CurrentLeaderEpoch int32   // -1: not known, not checked
	LastFetchedEpoch   int32   // -1: the fetcher's log is empty, or it is a consumer
	FetchOffset        int64
	LogStart           int64       // of a follower
	MaxWait            id.Duration // how long the leader may hold the request when there is nothing to read
	ReadCommitted      bool        // bounded by the last stable offset
	NewSession         bool        // of a read_committed consumer: it has had no response since it began to read the partition (KIP-227)
	Mirror             bool        // a mirror fetcher's; the source treats it as a consumer's
	CreatedAt          int64       // of a follower: where its metadata log created the topic; 0: not said. The id may come again
	Cut                uint32      // the newest cut of the leader's own log that the follower has heard of (FetchResponse.Cut)
	BrokerEpoch        uint32      // of a follower (KIP-903); 0: not checked
	Tail               LogTail     // of a follower, with absent-replica=realign; of a mirror, with stop-bump=own-era
	HasProducers       bool        // of a follower, with follower-restart=any-topic: it has producer state
	Refill             bool        // divergence=refill-first: the fetcher reads offsets again, so FetchOffset is not its log end offset
	Surplus            *Surplus    // of a follower, with divergence=refill-first; nil if it has none
	Correlation        uint32
}

// Surplus holds a follower's records that its leader lacks below FetchResponse.SuspectEnd, and that nothing supersedes on the follower.
type Surplus struct{ Batches []*record.Batch }

// LogTail identifies the end of a follower's log by content. Markers alone do not, because two clusters can write equal ones.
type LogTail struct {
	LastData, Last *record.Batch // nil if the log has none
}

// FetchResponse answers data, or a divergence, or an error. Batches is a view of the leader's log, never written to.
type FetchResponse struct {
	Partition       id.Partition
	Code            Code
	LeaderEpoch     int32 // of the answering leader
	FetchOffset     int64 // echoed: what the batches continue
	Mirrored        bool  // follower-restart=no-overlap: the topic is in a mirror, which the follower may not know yet
	InISR           bool  // the leader counts the follower as an ISR member, which the follower may not know yet
	Eligible        bool  // likewise as an eligible leader replica
	Realigns        bool  // absent-replica=realign: leader epochs do not show the divergence, so committed records may lie above it
	Diverging       bool
	DivergingEpoch  int32 // the leader's answer to endOffsetFor(last fetched epoch)
	DivergingOffset int64
	HighWatermark   int64
	LastStable      int64
	LogStart        int64
	CreatedAt       int64 // recreated-topic=fenced: the metadata offset at which the topic was created
	CleanedEnd      int64 // divergence=truncate-or-recover: see plog.Log.CleanedEnd
	SuspectEnd      int64 // divergence=refill-first: see plog.Log.SuspectEnd
	LogEnd          int64
	Cut             uint32 // how often this leader has truncated its own log since it was elected
	Batches         []*record.Batch
	GapEpochs       []EpochStart            // divergence=truncate-or-recover: the leader epochs of the compaction gaps before Batches
	Discarded       []record.DiscardedEpoch // offset-reclamp=all-and-fence: see plog.Log.DiscardedEpochs
	Aborted         []AbortedTransaction    // in what is read, for a reader in read_committed
	Correlation     uint32
}

// EpochStart is the first offset of a leader epoch. An unmodified broker reveals it through OffsetsForLeaderEpoch.
type EpochStart struct {
	Epoch int32
	Start int64
}

// AbortedTransaction tells a reader in read_committed to skip a producer's transactional batches from First on, up to its
// ABORT marker.
type AbortedTransaction struct {
	ProducerID int64
	First      int64
}

// ListOffsetsRequest asks for an end of the log.
type ListOffsetsRequest struct {
	Partition     id.Partition
	Earliest      bool // the log start; otherwise the end that ReadCommitted names
	ReadCommitted bool
	Correlation   uint32
}

// ListOffsetsResponse answers the offset with a leader epoch: that of the earliest offset (-1 if unknown), or for the latest
// offset the current one.
type ListOffsetsResponse struct {
	Partition   id.Partition
	Code        Code
	Offset      int64
	LeaderEpoch int32
	Correlation uint32
}

// MetadataRequest asks any broker for what it believes of one partition.
type MetadataRequest struct {
	Partition   id.Partition
	Correlation uint32
	Confirm     bool // of a mirror: the broker must catch up before it reports a missing partition (source-lacks=confirm)
}

// MetadataResponse is what the broker's image holds; it may be old.
type MetadataResponse struct {
	Partition   id.Partition
	Code        Code // UnknownTopicOrPartition, LeaderNotAvailable
	Leader      id.Node
	LeaderEpoch int32
	Partitions  uint16 // of the topic
	Name        string // of the topic
	Cluster     id.Cluster
	Brokers     id.Set // the live ones
	Correlation uint32

	// CreatedAt is the metadata offset at which the topic was created, and orders topics that have had the same id. It is 0 without
	// source-leader=synced, and from an unmodified broker.
	CreatedAt int64
}

// InitProducerIdRequest asks any broker for a producer id, or the coordinator of a transactional id for the id and the
// epoch under which its transactions go on; ProducerID and ProducerEpoch are then those that the client has, -1 at first. Client
// is the transactional id where it is Transactional: the asker, or who an admin fences (Kafka's Admin.fenceProducers, KIP-588),
// as another instance of the same application would.
type InitProducerIdRequest struct {
	Client        id.Node
	Transactional bool
	ProducerID    int64
	ProducerEpoch int16
	Correlation   uint32
}

// InitProducerIdResponse gives a producer id of the cluster's own allocator with producer epoch 0, or the pair of a
// transactional id.
type InitProducerIdResponse struct {
	Code          Code
	ProducerID    int64
	ProducerEpoch int16
	Correlation   uint32
}

// API of each message.
func (*ProduceRequest) API() API         { return Produce }
func (*ProduceResponse) API() API        { return Produce + 1 }
func (*FetchRequest) API() API           { return Fetch }
func (*FetchResponse) API() API          { return Fetch + 1 }
func (*ListOffsetsRequest) API() API     { return ListOffsets }
func (*ListOffsetsResponse) API() API    { return ListOffsets + 1 }
func (*MetadataRequest) API() API        { return Metadata }
func (*MetadataResponse) API() API       { return Metadata + 1 }
func (*InitProducerIdRequest) API() API  { return InitProducerId }
func (*InitProducerIdResponse) API() API { return InitProducerId + 1 }
