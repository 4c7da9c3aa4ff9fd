package wire

import (
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// AddOffsetsToTxnRequest adds a group's partition of __consumer_offsets to the transaction of the sender, who is the transactional id.
type AddOffsetsToTxnRequest struct {
	Group         record.Group
	ProducerID    int64
	ProducerEpoch int16
	Correlation   uint32
}

// AddOffsetsToTxnResponse is sent once the transaction coordinator has stored the partition.
type AddOffsetsToTxnResponse struct {
	Code        Code
	Correlation uint32
}

// TxnOffsetCommitRequest commits an offset as part of a transaction. Member and Generation are those under which the records were
// polled, so a member that has been replaced cannot commit (KIP-447).
type TxnOffsetCommitRequest struct {
	Group         record.Group
	Member        uint32
	Generation    int32
	ProducerID    int64
	ProducerEpoch int16
	Partition     id.Partition
	Offset        int64 // the next one to read
	Epoch         int32 // the leader epoch of the record before it
	Correlation   uint32
}

// TxnOffsetCommitResponse is sent once the offset is below the high watermark. It takes effect with the transaction's COMMIT marker.
type TxnOffsetCommitResponse struct {
	Partition   id.Partition
	Code        Code
	Correlation uint32
}

// ProcessCommand has a processor read a partition, and write one result for each record to each of Outputs.
type ProcessCommand struct {
	Cluster    id.Cluster
	Partition  id.Partition
	Outputs    []id.Partition
	WholeTopic bool // the application is meant to process every partition of the topic
	Wake       bool // the command only ends the long pause of a processor whose transactions keep failing
}

// API implements Body.
func (*AddOffsetsToTxnRequest) API() API { return AddOffsetsToTxn }

// API implements Body.
func (*AddOffsetsToTxnResponse) API() API { return AddOffsetsToTxn + 1 }

// API implements Body.
func (*TxnOffsetCommitRequest) API() API { return TxnOffsetCommit }

// API implements Body.
func (*TxnOffsetCommitResponse) API() API { return TxnOffsetCommit + 1 }

// API implements Body.
func (*ProcessCommand) API() API { return ProcessCommandAPI }

// Words implements Body.
func (b *AddOffsetsToTxnRequest) Words(dst []uint64) []uint64 {
	return append(b.Group.Words(dst), uint64(b.ProducerID), uint64(b.ProducerEpoch))
}

// Words implements Body.
func (b *AddOffsetsToTxnResponse) Words(dst []uint64) []uint64 { return append(dst, uint64(b.Code)) }

// Words implements Body.
func (b *TxnOffsetCommitRequest) Words(dst []uint64) []uint64 {
	return append(b.Group.Words(dst), uint64(b.Member), uint64(b.Generation), uint64(b.ProducerID), uint64(b.ProducerEpoch),
		uint64(b.Partition.Word()), uint64(b.Offset), uint64(b.Epoch))
}

// Words implements Body.
func (b *TxnOffsetCommitResponse) Words(dst []uint64) []uint64 {
	return append(dst, uint64(b.Partition.Word()), uint64(b.Code))
}

// Words implements Body.
func (b *ProcessCommand) Words(dst []uint64) []uint64 {
	for _, p := range b.Outputs {
		dst = append(dst, uint64(p.Word()))
	}
	return append(dst, uint64(b.Cluster), uint64(b.Partition.Word()), id.Bit64(b.WholeTopic)|id.Bit64(b.Wake)<<1)
}
