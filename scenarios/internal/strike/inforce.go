package strike

import (
	"slices"

	"mirrorsim/faults"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/scenarios/internal/layout"
	"mirrorsim/sim"
)

// damage is a state that a fault leaves a node or a link in.
type damage uint8

const (
	down damage = iota
	hindered
	corrupted
	linkCut
	linkDelayed
)

// effect is the damage of a fault to one node or link. It lasts until an event shows that state to be over.
type effect struct {
	damage    damage
	from, to  id.Node         // the same for a node
	hindrance event.Hindrance // if hindered
	delay     id.Duration     // that it adds
}

var hindrances = map[faults.Kind]event.Hindrance{
	faults.Pause:     event.Paused,
	faults.Slow:      event.SlowInputs,
	faults.DiskSlow:  event.SlowAnswers,
	faults.DiskFull:  event.DiskFull,
	faults.DiskError: event.DiskBroken,
}

// effectsOf returns the effects that f has on its targets.
func effectsOf(f faults.Fault, targets []faults.Resolved, w *sim.World) (all []effect) {
	for _, at := range targets {
		hindrance, hinders := hindrances[f.Kind]
		switch {
		case f.Kind.Downs() || f.Kind == faults.Shutdown:
			all = append(all, effect{damage: down, from: at.Node, to: at.Node})
		case hinders:
			all = append(all, effect{hindered, at.Node, at.Node, hindrance, id.Duration(f.Amount)})
		case f.Kind == faults.Corrupt:
			all = append(all, effect{damage: corrupted, from: at.Node, to: at.Node})
		case f.Kind == faults.Cut || f.Kind == faults.Isolate:
			all = append(all, onLinks(effect{damage: linkCut}, at, w)...)
		case f.Kind == faults.Delay:
			all = append(all, onLinks(effect{damage: linkDelayed, delay: id.Duration(f.Amount)}, at, w)...)
		}
	}
	return all
}

// onLinks returns x for the link of a target, or for every link of its node.
func onLinks(x effect, at faults.Resolved, w *sim.World) (all []effect) {
	add := func(from, to id.Node) {
		x.from, x.to = from, to
		all = append(all, x)
	}
	if at.Peer != id.None {
		add(at.Node, at.Peer)
		return all
	}
	for other := range id.Node(w.Nodes()) {
		if other != at.Node {
			add(at.Node, other)
			add(other, at.Node)
		}
	}
	return all
}

// endsWith reports whether an event of the effect's node shows that it is over, or that a later fault has replaced it.
func (x effect) endsWith(e *event.Event) bool {
	switch e.Kind {
	case event.Started:
		return x.damage == down
	case event.Crashed:
		return x.damage == hindered && x.hindrance == event.Paused
	case event.NodeSet:
		set := typed.AsNodeSet(e)
		return x.damage == hindered && x.hindrance == set.Hindrance && (!set.Begins || set.Delay != x.delay)
	case event.Corrupted:
		return x.damage == corrupted && !typed.AsCorrupted(e).Corrupt
	case event.LinkSet:
		link := typed.AsLinkSet(e)
		return x.to == link.To && (x.damage == linkCut && link.Up || x.damage == linkDelayed && link.Delay != x.delay)
	}
	return false
}

// Observe takes the next event of the run.
func (u *Use) Observe(e *event.Event) {
	u.effects = slices.DeleteFunc(u.effects, func(x effect) bool { return x.from == e.Node && x.endsWith(e) })
}

// InForce reports whether the fault still affects a node, a link or a message of w.
func (u *Use) InForce(w layout.World) bool {
	if u.Hit && len(u.effects) > 0 || u.Arrives > w.Now() {
		return true
	}
	if u.catch == nil {
		return false
	}
	for waiting := range w.Catches {
		if waiting.API == u.catch.API && waiting.Nth == 0 && slices.Equal(waiting.Links, u.catch.Links) {
			return true
		}
	}
	return false
}

// DelaysLink reports whether the fault delays the messages between two nodes, in either direction.
func (u *Use) DelaysLink(a, b id.Node) bool {
	return slices.ContainsFunc(u.effects, func(x effect) bool {
		return x.damage == linkDelayed && (x.from == a && x.to == b || x.from == b && x.to == a)
	})
}

// Separates reports whether the fault has paused one of two nodes, or cut a link between them.
func (u *Use) Separates(a, b id.Node) bool {
	return slices.ContainsFunc(u.effects, func(x effect) bool {
		paused := x.damage == hindered && x.hindrance == event.Paused && (x.from == a || x.from == b)
		return paused || x.damage == linkCut && (x.from == a && x.to == b || x.from == b && x.to == a)
	})
}

// SlowsNode reports whether the fault makes a node or its disk slow.
func (u *Use) SlowsNode(n id.Node) bool {
	return slices.ContainsFunc(u.effects, func(x effect) bool { return x.damage == hindered && x.from == n && x.delay > 0 })
}

// begin records the effects of a fault that has just been applied to its targets.
func (u *Use) begin(f faults.Fault, targets []faults.Resolved, w *sim.World) {
	u.effects = effectsOf(f, targets, w)
	if catchesAll := f.Kind == faults.Stale || f.Kind.OfMessages() && f.Nth == 0; catchesAll {
		for newest := range w.Catches {
			u.catch = &newest
		}
	}
}

// End records that the fault is over, although another one may keep up the same damage.
func (u *Use) End() { u.effects, u.catch = nil, nil }
