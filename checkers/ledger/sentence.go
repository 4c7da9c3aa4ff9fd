package ledger

import (
	"strconv"

	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// Where is the partition on a cluster as people write it: B/t-0.
func (l *Ledger) Where(pt *Part, c id.Cluster) string {
	return l.Topology.Names.Cluster(c) + "/" + l.Topology.Names.Partition(pt.ID)
}

// Replica is the partition on a node: "B/t-0 on b1".
func (l *Ledger) Replica(pt *Part, n id.Node) string {
	return l.Where(pt, l.Cluster(n)) + " on " + l.Name(n)
}

// Name returns the name of a node.
func (l *Ledger) Name(n id.Node) string { return l.Topology.Names.Node(n) }

// Num formats an integer in decimal.
func Num(n int64) string { return strconv.FormatInt(n, 10) }

// Spell describes a batch: "offsets 3-4 (leader epoch 1)", "offset 5 (leader epoch 1, reset marker)".
func Spell(b *record.Batch) string { return describeBatch(b, "") }

// Contents is like Spell but adds the key and value of the first record, to tell apart two batches at the same offset.
func Contents(b *record.Batch) string {
	if len(b.Records) == 0 {
		return Spell(b)
	}
	return describeBatch(b, ", "+describeRecord(b.Records[0].Key, b.Records[0].Value))
}

func describeRecord(key, value uint64) string {
	if (record.Record{Value: value}).Tombstone() {
		return "key=" + strconv.FormatUint(key, 10) + " tombstone"
	}
	return "key=" + strconv.FormatUint(key, 10) + " value=" + strconv.FormatUint(value, 10)
}

func describeBatch(b *record.Batch, detail string) string {
	s := "offset " + Num(b.Base)
	if b.Last > b.Base {
		s = "offsets " + Num(b.Base) + "-" + Num(b.Last)
	}
	s += " (leader epoch " + Num(int64(b.LeaderEpoch))
	if b.Control != record.Data {
		s += ", " + b.Control.String() + " marker"
	}
	return s + detail + ")"
}
