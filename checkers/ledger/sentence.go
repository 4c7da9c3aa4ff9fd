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

// Difference is the first place in [from, to) where two logs differ, in words, and the events that appended what stands
// there. It walks both logs, but only when they are known to differ.
func (l *Ledger) Difference(pt *Part, a, b id.Node, from, to int64) (string, [2]string, [2]uint64) {
	s, o := pt.Replicas[a], pt.Replicas[b]
	i, j := s.first(from, o), o.first(from, s)
	for i < len(s.Log) && j < len(o.Log) && s.Log[i].Batch.Same(o.Log[j].Batch) {
		i, j = i+1, j+1
	}
	x, xi := l.standing(pt, a, i, to)
	y, yi := l.standing(pt, b, j, to)
	return x + ", but " + y, [2]string{x, y}, [2]uint64{xi, yi}
}

// standing says what a log has as its i-th batch.
func (l *Ledger) standing(pt *Part, n id.Node, i int, to int64) (string, uint64) {
	s := pt.Replicas[n]
	if i >= len(s.Log) || s.Log[i].Batch.Base >= to {
		return l.Replica(pt, n) + " has no further batch below offset " + Num(to), 0
	}
	return l.Replica(pt, n) + " has " + Contents(s.Log[i].Batch), s.Log[i].Index
}
