package outside

import (
	"slices"
	"sort"

	"mirrorsim/model/event"
	"mirrorsim/model/id"
)

// timeline bounds delays. Faults can delay anything for as long as they last.
type timeline struct {
	events    []event.Event
	staleness id.Duration // how far a broker or replica can lag without a fault
	transit   id.Duration // how late a duplicate of a request can arrive without a fault
	outages   []outage    // ordered and disjoint
}

// outage is a period in which some fault is active.
type outage struct{ from, to id.Duration }

func newTimeline(events []event.Event) timeline {
	t := timeline{events: events, staleness: id.Duration(events[0].Offset), transit: id.Duration(events[0].Offset) / 8}
	type target struct {
		kind       event.Kind
		node, peer id.Node
		how        uint8
	}
	var all []outage
	active := map[target]int{}
	for i := range events {
		e := &events[i]
		on, begins, delay := target{e.Kind, e.Node, e.Peer, e.Cause}, e.To == 1, id.Duration(e.Offset)
		switch e.Kind {
		case event.Started, event.Crashed:
			on, begins = target{node: e.Node}, e.Kind == event.Crashed
		case event.LinkSet:
			begins = e.To == 0 || delay > 0
		case event.Corrupted:
			delay = 0
		case event.NodeSet:
		case event.Caught:
			all = append(all, outage{e.At, e.At + delay})
			continue
		default:
			continue
		}
		// A fault lasts to the end of the run, plus the delay that it adds, unless it is ended or replaced.
		last := events[t.end()].At
		if k, ok := active[on]; ok {
			all[k].to -= last - e.At
			delete(active, on)
		}
		if begins {
			active[on] = len(all)
			all = append(all, outage{e.At, last + delay})
		}
	}
	for _, o := range all {
		if n := len(t.outages) - 1; n >= 0 && o.from <= t.outages[n].to {
			t.outages[n].to = max(t.outages[n].to, o.to)
		} else {
			t.outages = append(t.outages, o)
		}
	}
	return t
}

func (t *timeline) end() int { return len(t.events) - 1 }

// after returns the position by which a period of the given length without a fault has passed since at.
func (t *timeline) after(at int, calm id.Duration) int {
	limit := t.events[at].At + calm
	for _, o := range t.outages {
		if o.from <= limit {
			limit = max(limit, o.to+calm)
		}
	}
	return sort.Search(len(t.events), func(i int) bool { return t.events[i].At > limit }) - 1
}

// stale returns the oldest position that a broker's knowledge can date from at position at.
func (t *timeline) stale(at int) int {
	limit := t.events[at].At - t.staleness
	for _, o := range slices.Backward(t.outages) {
		if o.to >= limit {
			limit = min(limit, o.from-t.staleness)
		}
	}
	return max(0, sort.Search(len(t.events), func(i int) bool { return t.events[i].At >= limit })-1)
}

// anyCluster stands for every cluster in a place.
const anyCluster id.Cluster = 255
