package atomicity

import (
	"encoding/binary"
	"slices"

	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// Tracker has the transactions that a failover can break. The zero value has none. A copy is independent of the original, because no
// slice is changed in place.
type Tracker struct {
	open  []transaction
	ended []transaction // those with several partitions or a doubtful commit
}

// transaction is what one producer has written between two calls of commit or abort.
type transaction struct {
	client  id.Node
	cluster id.Cluster // that acknowledged the writes
	writes  []write    // never empty

	commit   bool       // the producer asked to commit it
	commitOn id.Cluster // there
	code     wire.Code  // and got this result
}

// write is an acknowledged batch.
type write struct {
	partition id.Partition
	batch     *record.Batch
}

func (x *transaction) isOf(client id.Node, producerID int64, epoch int32) bool {
	first := x.writes[0].batch
	return x.client == client && first.ProducerID == producerID && int32(first.ProducerEpoch) == epoch
}

// confirmed reports whether the cluster that has the transaction told the producer of its commit.
func (x *transaction) confirmed() bool {
	return x.commit && x.commitOn == x.cluster && x.code == wire.OK
}

// crossed reports whether the producer sent the commit to a cluster that does not have the transaction.
func (x *transaction) crossed() bool { return x.commit && x.commitOn != x.cluster }

// canBreak reports whether the transaction can ever be reported.
func (x *transaction) canBreak() bool {
	spread := slices.ContainsFunc(x.writes, func(w write) bool { return w.partition != x.writes[0].partition })
	return spread || x.commit && !x.confirmed()
}

// Acknowledged records that cluster c has acknowledged a transactional batch to a client.
func (t *Tracker) Acknowledged(client id.Node, c id.Cluster, p id.Partition, b *record.Batch) {
	t.open = slices.Clone(t.open)
	i := slices.IndexFunc(t.open, func(x transaction) bool {
		return x.cluster == c && x.isOf(client, b.ProducerID, int32(b.ProducerEpoch))
	})
	if i < 0 {
		i, t.open = len(t.open), append(t.open, transaction{client: client, cluster: c})
	}
	t.open[i].writes = append(slices.Clip(t.open[i].writes), write{p, b})
}

// Ended records the result of a client's commit or abort. A transaction that the client left open in an earlier epoch is over too.
func (t *Tracker) Ended(client id.Node, result typed.TransactionReturned) {
	var open []transaction
	for _, x := range t.open {
		if x.client != client {
			open = append(open, x)
			continue
		}
		if result.Commit && x.isOf(client, result.ProducerID, result.ProducerEpoch) {
			x.commit, x.commitOn, x.code = true, result.Cluster, result.Code
		}
		if x.canBreak() {
			t.ended = append(slices.Clip(t.ended), x)
		}
	}
	t.open = open
}

// Forget drops each ended transaction of which no batch is known any more, unless its commit went to another cluster.
func (t *Tracker) Forget(known func(id.Partition, *record.Batch) bool) {
	gone := func(x transaction) bool {
		return !x.crossed() && !slices.ContainsFunc(x.writes, func(w write) bool { return known(w.partition, w.batch) })
	}
	if slices.ContainsFunc(t.ended, gone) {
		t.ended = slices.DeleteFunc(slices.Clone(t.ended), gone)
	}
}

// AppendState appends a fingerprint of the tracker.
func (t *Tracker) AppendState(dst []byte) []byte {
	for _, list := range [...][]transaction{t.open, t.ended} {
		dst = binary.AppendUvarint(dst, uint64(len(list)))
		for _, x := range list {
			dst = append(dst, byte(x.client), byte(x.cluster), id.Bit(x.commit), byte(x.commitOn), byte(x.code))
			dst = binary.AppendUvarint(dst, uint64(len(x.writes)))
			for _, w := range x.writes {
				for _, n := range [...]int64{int64(w.partition.Word()), w.batch.Base, int64(w.batch.LeaderEpoch), int64(w.batch.CRC)} {
					dst = binary.AppendVarint(dst, n)
				}
			}
		}
	}
	return dst
}
