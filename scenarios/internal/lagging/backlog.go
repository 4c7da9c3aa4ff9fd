package lagging

import (
	"cmp"
	"slices"
	"sort"

	"mirrorsim/checkers/ledger"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/scenarios/internal/layout"
	"mirrorsim/scenarios/internal/lists"
)

// Backlog says which batches the mirrors and readers of a slow run do not get yet. It is immutable, so forks share it. A nil backlog
// holds nothing.
type Backlog struct {
	layout  *layout.Layout
	holds   []hold
	step    int   // the place of the current step, as in [Stop]
	awaited Check // what may catch up now
	stage   stage
	burst   uint64 // no mirror gets the batches from this event on; 0 unless a fault is about to strike
}

// hold is the lag of one topic's mirror, or of its groups and processors, on the way to one stop.
type hold struct {
	source   topicOn
	copyOn   id.Cluster // or readers
	from, to int        // the steps in which it is in force, excluding to
	stop     int

	since      int    // the batches of earlier steps are not held
	sinceEvent uint64 // the first event of that step, once it has begun
}

// readers is the copyOn of a hold on groups and processors.
const readers = ledger.NoCluster

// stage is how much a check gets beyond what it names. It can depend on more, as a processor's output does on its input.
type stage uint8

const (
	named stage = iota
	allReaders
	everything
)

func (b *Backlog) inForce(h *hold) bool { return max(h.from, h.since) <= b.step && b.step < h.to }

// AtStep returns the backlog for a step, in which nothing is released yet. events is the length of the history.
func (b *Backlog) AtStep(step int, events uint64) *Backlog {
	next := &Backlog{layout: b.layout, holds: slices.Clone(b.holds), step: step, burst: b.burst}
	for i := range next.holds {
		if h := &next.holds[i]; h.since == step && b.step < step {
			h.sinceEvent = events
		}
	}
	return next
}

// BeforeFault returns the backlog in which no mirror gets what is written from now on. events is the length of the history.
func (b *Backlog) BeforeFault(events uint64) *Backlog {
	next := *b
	next.burst = events
	return &next
}

// PrecedesFault reports whether [Backlog.BeforeFault] is in force.
func (b *Backlog) PrecedesFault() bool { return b.burst > 0 }

// AfterFaults ends what [Backlog.BeforeFault] has begun.
func (b *Backlog) AfterFaults() *Backlog {
	next := *b
	next.burst = 0
	return &next
}

// Awaiting returns the backlog in which only what c names catches up.
func (b *Backlog) Awaiting(c Check) *Backlog {
	next := *b
	if next.awaited, next.stage = c, named; c.everything {
		next.stage = everything
	}
	return &next
}

// Widened returns the backlog for a check that is still false, in which more catches up. It is nil if that can change nothing.
func (b *Backlog) Widened() *Backlog {
	if b.stage == everything || !b.IsHolding() {
		return nil
	}
	next := *b
	next.stage++
	return &next
}

// IsHolding reports whether any hold is in force.
func (b *Backlog) IsHolding() bool {
	return b != nil && slices.ContainsFunc(b.holds, func(h hold) bool { return b.inForce(&h) })
}

// Passes implements [node.Throttle]. A mirror that a check waits for gets half of its backlog at a time, so that a check which asks for
// too little leaves something behind.
func (b *Backlog) Passes(leader, fetcher id.Node, p id.Partition, ready []*record.Batch) int {
	h := b.holdOn(topicOn{b.layout.Cluster[leader], p.Topic}, fetcher)
	if b.burst > 0 && int(fetcher) < b.layout.Brokers {
		ready = ready[:countBefore(ready, b.burst)]
	}
	if h == nil {
		return len(ready)
	}
	old := countBefore(ready, h.sinceEvent)
	switch {
	case b.awaited.everything:
		return len(ready)
	case h.copyOn == readers && !b.releasesReader(fetcher):
		return max(old, newestData(ready))
	case h.copyOn == readers:
		return len(ready)
	case b.stage == everything || b.awaited.namesCopy(b.layout, topicOn{h.copyOn, p.Topic}, int(p.Index)):
		return old + (len(ready)-old+1)/2
	}
	return old
}

// countBefore returns how many batches were first appended before an event.
func countBefore(batches []*record.Batch, event uint64) int {
	return sort.Search(len(batches), func(i int) bool { return batches[i].Origin.Event >= event })
}

// holdOn returns the hold that is in force on the fetches of a node from a source, or nil.
func (b *Backlog) holdOn(source topicOn, fetcher id.Node) *hold {
	copyOn := b.layout.Cluster[fetcher]
	if int(fetcher) >= b.layout.Brokers {
		if copyOn = readers; !b.isReader(fetcher) {
			return nil
		}
	}
	for i := range b.holds {
		if h := &b.holds[i]; h.source == source && h.copyOn == copyOn && b.inForce(h) {
			return h
		}
	}
	return nil
}

func (b *Backlog) isReader(n id.Node) bool { return b.layout.Scenario.IsGroup(b.layout.Names.Node(n)) }

func (b *Backlog) releasesReader(n id.Node) bool {
	return b.stage >= allReaders || b.awaited.namesReader(n)
}

// newestData returns the index of the last batch with records, or the number of batches if there is none.
func newestData(batches []*record.Batch) int {
	for i, b := range slices.Backward(batches) {
		if b.Control == record.Data {
			return i
		}
	}
	return len(batches)
}

// Behind is a mirror or a client that lags on the way to a stop.
type Behind struct {
	Stop   int // as [Stop.Step]
	Topic  id.Topic
	Copy   id.Cluster // whose mirror lags, unless Client is set
	Client id.Node    // id.None for a mirror
}

// Behind returns what lags now because it is held, mirrors first.
func (b *Backlog) Behind(l *ledger.Ledger) (all []Behind) {
	for i := range b.holds {
		h := &b.holds[i]
		if !b.inForce(h) || b.step > h.stop {
			continue
		}
		for pt := range partitionsOf(l, h.source) {
			for _, client := range b.laggards(l, h, pt) {
				all = lists.AppendNew(all, Behind{h.stop, h.source.topic, h.copyOn, client})
			}
		}
	}
	slices.SortStableFunc(all, func(a, b Behind) int { return cmp.Compare(b.Client, a.Client) }) // id.None is the highest
	return all
}

// laggards returns the clients that h keeps from the end of a partition, or id.None for its mirror.
func (b *Backlog) laggards(l *ledger.Ledger, h *hold, pt *ledger.Part) (nodes []id.Node) {
	source := l.Logs.OfLeader(pt, h.source.cluster)
	if source == nil || source.Newest() == nil || source.Newest().Origin.Event < h.sinceEvent {
		return nil
	}
	if h.copyOn != readers {
		if copied := l.Logs.OfLeader(pt, h.copyOn); copied == nil || copied.End < source.End {
			return []id.Node{id.None}
		}
		return nil
	}
	l.Clients.Readers(pt, h.source.cluster, func(n id.Node, next int64, _ bool) {
		if b.isReader(n) && next < source.End {
			nodes = append(nodes, n)
		}
	})
	return nodes
}

// Frees reports whether next releases something that lags under b, and that no check is going to wait for. That is a client, or
// anything for a check that names nothing: `until quiet` believes a stale lag.
func (b *Backlog) Frees(l *ledger.Ledger, next *Backlog) bool {
	return slices.ContainsFunc(b.Behind(l), func(x Behind) bool {
		return next.awaited.everything ||
			x.Client != id.None && !b.releasesReader(x.Client) && (next.releasesReader(x.Client) || next.step > x.Stop)
	})
}
