package outside

import (
	"slices"
	"sort"

	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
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

// faultTarget is what a fault affects. A later event about the same target ends or replaces the fault.
type faultTarget struct {
	kind       event.Kind
	node, peer id.Node
	hindrance  event.Hindrance
}

// faultChange is the beginning or the end of a lasting fault.
type faultChange struct {
	on     faultTarget
	begins bool
	delay  id.Duration // that the fault adds
}

// faultChangeOf returns the change that e is, if it is one.
func faultChangeOf(e *event.Event) (faultChange, bool) {
	switch e.Kind {
	case event.Started, event.Crashed:
		return faultChange{on: faultTarget{kind: event.Crashed, node: e.Node}, begins: e.Kind == event.Crashed}, true
	case event.LinkSet:
		link := typed.AsLinkSet(e)
		on := faultTarget{kind: e.Kind, node: e.Node, peer: link.To}
		return faultChange{on: on, begins: !link.Up || link.Delay > 0, delay: link.Delay}, true
	case event.NodeSet:
		fault := typed.AsNodeSet(e)
		on := faultTarget{kind: e.Kind, node: e.Node, hindrance: fault.Hindrance}
		return faultChange{on: on, begins: fault.Begins, delay: fault.Delay}, true
	case event.Corrupted:
		return faultChange{on: faultTarget{kind: e.Kind, node: e.Node}, begins: typed.AsCorrupted(e).Corrupt}, true
	}
	return faultChange{}, false
}

func newTimeline(events []event.Event) timeline {
	settle := typed.AsRecordingStarted(&events[0]).Settle
	t := timeline{events: events, staleness: settle, transit: settle / 8}
	var all []outage
	active := map[faultTarget]int{}
	for i := range events {
		e := &events[i]
		if e.Kind == event.Caught {
			all = append(all, outage{e.At, e.At + typed.AsCaught(e).Delay})
		}
		fault, ok := faultChangeOf(e)
		if !ok {
			continue
		}
		// A fault lasts to the end of the run, plus the delay that it adds, unless it is ended or replaced.
		last := events[t.end()].At
		if k, ok := active[fault.on]; ok {
			all[k].to -= last - e.At
			delete(active, fault.on)
		}
		if fault.begins {
			active[fault.on] = len(all)
			all = append(all, outage{e.At, last + fault.delay})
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
