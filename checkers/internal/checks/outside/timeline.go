package outside

import (
	"slices"
	"sort"

	"mirrorsim/checkers/outage"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
)

// timeline bounds delays. Faults can delay anything for as long as they last.
type timeline struct {
	events    []event.Event
	staleness id.Duration // how far a broker or replica can lag without a fault
	transit   id.Duration // how late a duplicate of a request can arrive without a fault
	outages   []period    // ordered and disjoint
}

// period is a time in which some fault is in force.
type period struct{ from, to id.Duration }

func newTimeline(events []event.Event) timeline {
	settle := typed.AsRecordingStarted(&events[0]).Settle
	t := timeline{events: events, staleness: settle, transit: settle / 8}
	var faults outage.Set
	for i := range events {
		e := &events[i]
		if e.Kind.Group() != event.WorldEvents {
			continue
		}
		if begins := faults.Observe(e); begins && (len(t.outages) == 0 || e.At > t.outages[len(t.outages)-1].to) {
			t.outages = append(t.outages, period{from: e.At})
		}
		if n := len(t.outages); n > 0 {
			// The staleness already allows for repeating a lost message.
			t.outages[n-1].to = faults.End(0, func(outage.Target) bool { return true })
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
