package outside

import (
	"cmp"
	"fmt"
	"slices"
	"sort"

	"mirrorsim/model/event"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// timeline bounds delays. Faults can delay anything for as long as they last.
type timeline struct {
	events    []event.Event
	staleness id.Duration // how far a broker or replica can lag without a fault
	transit   id.Duration // how late a duplicate of a request can arrive without a fault
	outages   []outage    // ordered and disjoint
	hazards   []hazard
}

// outage is a period in which some fault is active.
type outage struct{ from, to id.Duration }

// hazard is a fault that may have gone outside the fault model. It can have removed what was written between from and to.
type hazard struct {
	place             // topic 0: every partition of the cluster
	wholeTopic   bool // every partition of the topic
	at, from, to int
	name         string
}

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

// findHazards lists the power losses and possible unclean elections. The ISR is not visible from outside, so any power loss may
// have hit its only member. An unclean election can remove only what a replica may lack, and what the deposed leader still takes.
func (h *history) findHazards() {
	election := func(p place, wholeTopic bool, at int, name string) {
		h.hazards = append(h.hazards, hazard{p, wholeTopic, at, h.stale(at) + 1, h.after(at, h.staleness), name})
	}
	for at := range h.events {
		switch e := &h.events[at]; {
		case e.Kind == event.Crashed && event.CrashCause(e.Cause) == event.PowerLoss:
			h.hazards = append(h.hazards, hazard{h.placeOf(e), true, at, 0, h.after(at, h.staleness), "a power loss"})
		case e.Kind == event.AdminCalled && wire.API(e.To) == wire.ElectLeaders && e.Cause == 1:
			election(h.placeOf(e), false, at, "an unclean election")
		case e.Kind == event.TopicValue && e.To == 1,
			e.Kind == event.ConfigValue && record.ConfigKey(e.To) == record.UncleanElection && e.Offset == 1:
			for _, o := range h.outages {
				begin, _ := slices.BinarySearchFunc(h.events, o.from, func(e event.Event, t id.Duration) int { return cmp.Compare(e.At, t) })
				election(h.placeOf(e), true, begin, "a fault with unclean elections enabled")
			}
		}
	}
}

// anyCluster stands for every cluster in the place passed to excuse.
const anyCluster id.Cluster = 255

// excuse names a hazard before position seen that could have removed what was written to p between from and to.
func (h *history) excuse(p place, from, to, seen int) string {
	for _, z := range h.hazards {
		hits := z.partition.Topic == 0 || z.partition == p.partition || z.wholeTopic && z.partition.Topic == p.partition.Topic
		if hits && (p.cluster == z.cluster || p.cluster == anyCluster) && z.at <= seen && z.from <= to && from <= z.to {
			return fmt.Sprintf("%s on %s at %v may have removed committed records", z.name, h.Names.Cluster(z.cluster), h.events[z.at].At)
		}
	}
	return ""
}

// coordinatorExcuse is excuse for all partitions of the internal topic of that name.
func (h *history) coordinatorExcuse(c id.Cluster, topic string, from, seen int) (excuse string) {
	for _, z := range h.hazards {
		if excuse == "" && (z.partition.Topic == 0 || h.Names.Topic(z.partition.Topic) == topic) {
			excuse = h.excuse(place{c, z.partition}, from, seen, seen)
		}
	}
	return excuse
}
