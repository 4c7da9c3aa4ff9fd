package format

import (
	"fmt"
	"slices"

	"mirrorsim/model/record"
)

// SameLog expects two logs to have the same start offset, end offset and batches. Batches are compared by offsets, leader
// epoch, producer and checksum. Two empty logs do not meet it, because they show nothing:
//
//	expect same-log A/orders-0 B/orders-0
//	until same-log B/orders-0@b0 B/orders-0@b1
//
// A wait for it ([Becomes]) also accepts logs that differ only by compaction or retention, or that retention has emptied.
type SameLog struct{ A, B TP } // without a node: the leader's log

var errEmptyLogs = Mismatch{Kind: FoundEmpty}.Errorf("both logs are empty, so there is nothing to compare")

func parseSameLog(l *line) Expectation {
	const form = "a partition or replica, such as B/orders-0 or B/orders-0@b1"
	first := l.word(form)
	a := l.parseTP(first, first)
	second := l.word(form)
	b := l.parseTP(second, second)
	samePartition := a.Cluster == b.Cluster && a.Topic == b.Topic && a.Partition == b.Partition
	if samePartition && (a.Node == b.Node || a.Node == "" || b.Node == "") {
		l.fail(second, "this could compare a log with itself", "another cluster", "two replicas, each with @BROKER")
	}
	if (a.Partition == AllPartitions) != (b.Partition == AllPartitions) {
		l.fail(second, "a whole topic cannot be compared with one partition", "two topics", "two partitions")
	}
	if (a.Topic == AllTopics) != (b.Topic == AllTopics) {
		l.fail(second, "all topics cannot be compared with one topic", "CLUSTER/* twice", "two topics")
	}
	return SameLog{a, b}
}

// AppendText appends the expectation.
func (e SameLog) AppendText(dst []byte) []byte { return fmt.Appendf(dst, "same-log %v %v", e.A, e.B) }

// Check reports the first difference.
func (e SameLog) Check(v View) error {
	a, ok := v.Log(e.A)
	if !ok {
		return unknownLog(e.A)
	}
	b, ok := v.Log(e.B)
	if !ok {
		return unknownLog(e.B)
	}
	return compareLogs(a, b)
}

func compareLogs(a, b Log) error {
	n := 0
	for n < min(len(a.Batches), len(b.Batches)) && a.Batches[n].Same(b.Batches[n]) {
		n++
	}
	switch {
	case a.Start != b.Start:
		return Mismatch{Kind: FoundOtherStart}.Errorf("the log starts at offset %d on %s and at %d on %s",
			a.Start, a.Node, b.Start, b.Node)
	case n < len(a.Batches) || n < len(b.Batches):
		found := Mismatch{Kind: FoundOtherRecord, Name: shapeOf(a.batchAt(n)) + "/" + shapeOf(b.batchAt(n))}
		err := found.Errorf("the logs first differ where %s has %s and %s has %s", a.Node, a.batchText(n), b.Node, b.batchText(n))
		return withOffset(slices.Concat(a.batchAt(n), b.batchAt(n))[0].Base, err)
	case a.End != b.End:
		return differentEnds(a, b)
	case n == 0:
		return errEmptyLogs
	}
	return nil
}

func differentEnds(a, b Log) error {
	return Mismatch{Kind: FoundOtherEnd}.Errorf("the log ends at offset %d on %s and at %d on %s", a.End, a.Node, b.End, b.Node)
}

// batchAt returns the i-th batch as a list, which is empty at the end of the log.
func (l Log) batchAt(i int) []*record.Batch { return l.Batches[i:min(i+1, len(l.Batches))] }

// batchText describes the log's batch with index i.
func (l Log) batchText(i int) string {
	if i == len(l.Batches) {
		return "no more batches"
	}
	return fmt.Sprintf("%s (checksum %08x)", Strip(l.Batches[i:i+1]), l.Batches[i].CRC)
}
