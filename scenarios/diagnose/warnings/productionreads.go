package warnings

import (
	"slices"

	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// productionReads has the records that production has taken, and which of them each client has read.
type productionReads map[id.Partition]*partitionReads

type partitionReads struct {
	records []writtenRecord      // in the order of their writes
	open    map[transactor][]int // the indexes of the records of each open transaction
	reads   map[id.Node][]readRange
}

// writtenRecord is a record that production has taken.
type writtenRecord struct {
	offset  int64
	aborted bool
}

// transactor is a producer on one cluster. It has at most one open transaction in a partition.
type transactor struct {
	cluster    id.Cluster
	producerID int64
}

// readRange is a range of offsets that a client has read.
type readRange struct {
	from, to int64 // to is exclusive
	written  int   // the number of records by then; a later record can reuse one of the offsets
}

func (x productionReads) of(p id.Partition) *partitionReads {
	if x[p] == nil {
		x[p] = &partitionReads{open: map[transactor][]int{}, reads: map[id.Node][]readRange{}}
	}
	return x[p]
}

func (p *partitionReads) noteWrite(c id.Cluster, b *record.Batch) {
	writer := transactor{c, b.ProducerID}
	for i := range b.Records {
		if b.Transactional {
			p.open[writer] = append(p.open[writer], len(p.records))
		}
		p.records = append(p.records, writtenRecord{offset: b.OffsetOf(i)})
	}
}

// noteMarker ends the transaction for which a leader has written a COMMIT or ABORT marker.
func (p *partitionReads) noteMarker(c id.Cluster, marker *record.Batch) {
	writer := transactor{c, marker.ProducerID}
	for _, i := range p.open[writer] {
		p.records[i].aborted = marker.Control == record.Abort
	}
	delete(p.open, writer)
}

func (p *partitionReads) noteRead(client id.Node, read typed.ConsumerRead) {
	ranges, next := p.reads[client], readRange{read.From, read.To, len(p.records)}
	if last := len(ranges) - 1; last >= 0 && ranges[last].to == next.from {
		next.from = ranges[last].from
		ranges = ranges[:last]
	}
	p.reads[client] = append(ranges, next)
}

// countLatest returns how many of the latest n records a client is meant to get, and how many of those it has read. A read-committed
// client gets no aborted record. The records of an open transaction count, because it may still commit.
func (p *partitionReads) countLatest(n int64, client id.Node, readCommitted bool) (due, read int64) {
	for i := max(0, len(p.records)-int(n)); i < len(p.records); i++ {
		if readCommitted && p.records[i].aborted {
			continue
		}
		due++
		offset := p.records[i].offset
		covers := func(x readRange) bool { return i < x.written && x.from <= offset && offset < x.to }
		if slices.ContainsFunc(p.reads[client], covers) {
			read++
		}
	}
	return due, read
}
