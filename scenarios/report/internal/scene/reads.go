package scene

import (
	"slices"

	"mirrorsim/checkers"
	"mirrorsim/checkers/spell"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/scenarios/internal/narrate"
)

const (
	readsKept = 256       // of each consumer and partition
	readPause = id.Second // polls that are further apart are separate reads
)

// reader is a consumer of one partition, on any cluster.
type reader struct {
	client id.Node
	about  subject
}

// read is a series of polls that returned consecutive offsets from one cluster.
type read struct {
	entry
	first    int64 // offset
	lastPoll id.Duration
	again    int64 // records that the group had read before
}

// readLog has the latest reads of a reader, and the first case of records that it read twice.
type readLog struct {
	reads            []*read
	again            map[id.Cluster]int64 // the ledger's counts at the last poll
	original, repeat *read                // both nil, or both set
}

// add takes a ConsumerRead event that l has folded in.
func (g *readLog) add(l *checkers.Ledger, line *narrate.Line) {
	poll := typed.AsConsumerRead(&line.Event)
	total, _ := l.Groups.GroupReads(line.Node, poll.Cluster, poll.Partition)
	again := max(total-g.again[poll.Cluster], 0)
	g.again[poll.Cluster] = total

	var r *read
	if n := len(g.reads); n > 0 && g.reads[n-1].continuedBy(poll, line.At) {
		r = g.reads[n-1]
	} else {
		r = &read{entry: entry{Line: *line, importance: minor, class: classOf(&line.Event, minor), cluster: poll.Cluster}, first: poll.From}
		g.reads = tail(append(g.reads, r), readsKept)
	}
	r.lastIndex, r.lastOffset, r.lastPoll = line.Index, poll.To-1, line.At
	if again == 0 {
		return
	}
	r.again += again
	r.Remark = ", and has read " + spell.Several(r.again, "record", "records") + " of these before"
	for _, earlier := range slices.Backward(g.reads) {
		if g.repeat == nil && earlier != r && earlier.first < poll.To && poll.To-again <= earlier.lastOffset {
			g.original, g.repeat = earlier, r
		}
	}
}

func (r *read) continuedBy(poll typed.ConsumerRead, at id.Duration) bool {
	return r.cluster == poll.Cluster && r.lastOffset+1 == poll.From && at-r.lastPoll <= readPause
}

func (o *Observer) noteRead(line *narrate.Line) {
	key := reader{line.Node, subjectOf(o.ledger.Topology.Names, &line.Event)}
	if o.reads[key] == nil {
		o.reads[key] = &readLog{again: map[id.Cluster]int64{}}
	}
	o.reads[key].add(o.ledger, line)
}
