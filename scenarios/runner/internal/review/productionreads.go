package review

import (
	"slices"

	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
)

// productionReads has the records that production has taken, and which of them each client has read. The zero value is empty.
type productionReads struct {
	partitions map[id.Partition]*partitionReads
}

type partitionReads struct {
	offsets []int64 // of the records, in the order of their writes
	reads   map[id.Node][]readRange
}

// readRange is a range of offsets that a client has read.
type readRange struct {
	from, to int64 // to is exclusive
	written  int   // the number of records by then; a later record can reuse one of the offsets
}

func (x *productionReads) of(p id.Partition) *partitionReads {
	if x.partitions == nil {
		x.partitions = map[id.Partition]*partitionReads{}
	}
	if x.partitions[p] == nil {
		x.partitions[p] = &partitionReads{reads: map[id.Node][]readRange{}}
	}
	return x.partitions[p]
}

func (p *partitionReads) noteWrite(a typed.Appended) {
	for i := range a.Batch.Records {
		p.offsets = append(p.offsets, a.Batch.OffsetOf(i))
	}
}

func (p *partitionReads) noteRead(client id.Node, read typed.ConsumerRead) {
	ranges, next := p.reads[client], readRange{read.From, read.To, len(p.offsets)}
	if last := len(ranges) - 1; last >= 0 && ranges[last].to == next.from {
		next.from = ranges[last].from
		ranges = ranges[:last]
	}
	p.reads[client] = append(ranges, next)
}

// readOfLatest returns how many of the latest n records a client has read.
func (p *partitionReads) readOfLatest(client id.Node, n int64) (read int64) {
	for i := max(0, len(p.offsets)-int(n)); i < len(p.offsets); i++ {
		covers := func(x readRange) bool { return i < x.written && x.from <= p.offsets[i] && p.offsets[i] < x.to }
		if slices.ContainsFunc(p.reads[client], covers) {
			read++
		}
	}
	return read
}
