package reuse

import (
	"mirrorsim/checkers"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// Range is a range of offsets that a promoted copy uses again.
type Range struct {
	Cluster     id.Cluster
	Partition   id.Partition
	First, Last int64 // both inclusive
}

// Tracker follows one run. Its zero value is ready to use.
type Tracker struct {
	copies map[place]progress
	reused []Range
}

// place is a partition on one cluster.
type place struct {
	cluster   id.Cluster
	partition id.Partition
}

// progress holds two offsets that only grow while a partition is mirrored. Both start again when it leaves PREPARING.
type progress struct {
	read    int64 // the highest position of a consumer after a read
	deleted int64 // the highest log start offset of a replica
}

// Observe takes the next event, which l has already folded.
func (t *Tracker) Observe(l *checkers.Ledger, e *event.Event) {
	switch e.Kind {
	case event.ConsumerRead:
		read := typed.AsConsumerRead(e)
		t.advance(place{read.Cluster, read.Partition}, progress{read: read.To})
	case event.StartMoved:
		move := typed.AsStartMoved(e)
		t.advance(place{l.Cluster(e.Node), move.Partition}, progress{deleted: move.LogStart})
	case event.StateStored:
		t.observeState(l, l.Cluster(e.Node), typed.AsStateStored(e))
	}
}

func (t *Tracker) advance(at place, to progress) {
	if t.copies == nil {
		t.copies = map[place]progress{}
	}
	was := t.copies[at]
	t.copies[at] = progress{read: max(was.read, to.read), deleted: max(was.deleted, to.deleted)}
}

func (t *Tracker) observeState(l *checkers.Ledger, cluster id.Cluster, stored typed.StateStored) {
	at := place{cluster, stored.Partition}
	switch {
	case stored.Before == record.Preparing:
		delete(t.copies, at)
	case stored.Before == record.Stopping && stored.State == record.Stopped:
		servedEnd := min(t.copies[at].read, t.copies[at].deleted)
		if log := l.Log(stored.Writer, stored.Partition); log != nil && log.End < servedEnd {
			t.reused = append(t.reused, Range{cluster, stored.Partition, log.End, servedEnd - 1})
		}
		delete(t.copies, at)
	}
}

// Reused returns the ranges so far, in the order of the promotions.
func (t *Tracker) Reused() []Range { return t.reused }
