package wire

import "mirrorsim/model/id"

// OffsetForLeaderEpochRequest asks a partition's leader where a leader epoch ends. A consumer validates its position with it (KIP-320).
type OffsetForLeaderEpochRequest struct {
	Partition          id.Partition
	CurrentLeaderEpoch int32
	LeaderEpoch        int32
	Correlation        uint32
}

// OffsetForLeaderEpochResponse has the largest epoch of the log at or below the requested one, and the offset at which it ends.
// Both are -1 if the requested epoch is above all of the log's. An epoch that a mirror has discarded ends where the log was truncated
// (offset-reclamp=all-and-fence).
type OffsetForLeaderEpochResponse struct {
	Partition   id.Partition
	Code        Code
	LeaderEpoch int32
	EndOffset   int64
	Correlation uint32
}

// API of the message.
func (*OffsetForLeaderEpochRequest) API() API { return OffsetForLeaderEpoch }

// API of the message.
func (*OffsetForLeaderEpochResponse) API() API { return OffsetForLeaderEpoch + 1 }

// Words of the message; see Body.
func (b *OffsetForLeaderEpochRequest) Words(dst []uint64) []uint64 {
	return append(dst, uint64(b.Partition.Word()), uint64(b.CurrentLeaderEpoch), uint64(b.LeaderEpoch))
}

// Words of the message; see Body.
func (b *OffsetForLeaderEpochResponse) Words(dst []uint64) []uint64 {
	return append(dst, uint64(b.Partition.Word()), uint64(b.Code), uint64(b.LeaderEpoch), uint64(b.EndOffset))
}
