package client

import (
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// txnOffsets is a call of sendOffsetsToTransaction. The transaction cannot commit while one of its offsets is unacknowledged.
type txnOffsets struct {
	group      record.Group
	member     uint32
	generation int32
	added      bool        // the transaction coordinator has added the group's partition of __consumer_offsets
	left       []nextInput // unacknowledged, in order; never changed in place
}

// nextInput is the position after the records of a partition that a transaction has processed.
type nextInput struct {
	partition id.Partition
	offset    int64
	epoch     int32
}

// request returns the next request for the offsets, or nil if all are acknowledged.
func (o *txnOffsets) request(as identity, correlation uint32) wire.Body {
	switch {
	case len(o.left) == 0:
		return nil
	case !o.added:
		return &wire.AddOffsetsToTxnRequest{Group: o.group, ProducerID: as.id, ProducerEpoch: as.epoch, Correlation: correlation}
	}
	return &wire.TxnOffsetCommitRequest{
		Group:         o.group,
		Member:        o.member,
		Generation:    o.generation,
		ProducerID:    as.id,
		ProducerEpoch: as.epoch,
		Partition:     o.left[0].partition,
		Offset:        o.left[0].offset,
		Epoch:         o.left[0].epoch,
		Correlation:   correlation,
	}
}

func (o *txnOffsets) appendState(dst []byte) []byte {
	dst = word(dst, uint64(o.member)<<32|uint64(uint32(o.generation)))
	dst = word(dst, uint64(len(o.left))<<1|flags(o.added))
	for _, x := range o.left {
		dst = x.appendState(dst)
	}
	return dst
}

func (x nextInput) appendState(dst []byte) []byte {
	return word(word(dst, uint64(x.partition.Word())<<32|uint64(uint32(x.epoch))), uint64(x.offset))
}
