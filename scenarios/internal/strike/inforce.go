package strike

import (
	"slices"

	"mirrorsim/checkers/outage"
	"mirrorsim/faults"
	"mirrorsim/model/event"
	"mirrorsim/model/id"
	"mirrorsim/scenarios/internal/layout"
)

// effect is what a fault does to one target. The ledger's outages say whether it lasts.
type effect struct {
	outage.Target
	cuts    bool        // a link; otherwise the fault delays it
	delay   id.Duration // that it adds
	pending bool        // a shutdown has not taken its broker down yet
}

var hindrances = map[faults.Kind]event.Hindrance{
	faults.Pause:     event.Paused,
	faults.Slow:      event.SlowInputs,
	faults.DiskSlow:  event.SlowAnswers,
	faults.DiskFull:  event.DiskFull,
	faults.DiskError: event.DiskBroken,
}

// effectsOf returns the effects that f, which has just been applied, has on its targets.
func effectsOf(f faults.Fault, targets []faults.Resolved, r layout.Reader) (all []effect) {
	for _, at := range targets {
		on := outage.Target{From: at.Node, To: at.Node}
		hindrance, hinders := hindrances[f.Kind]
		switch {
		case f.Kind.Downs() || f.Kind == faults.Shutdown:
			on.Kind = outage.Down
			all = append(all, effect{Target: on, pending: f.Kind == faults.Shutdown})
		case hinders:
			on.Kind, on.Hindrance = outage.Hindered, hindrance
			all = append(all, effect{Target: on, delay: id.Duration(f.Amount)})
		case f.Kind == faults.Corrupt:
			if log := r.Ledger().Log(at.Node, at.Partition); log != nil && log.At(f.Amount) != nil {
				on.Kind, on.Batch = outage.Corrupt, outage.Batch{Partition: at.Partition, Base: log.At(f.Amount).Batch.Base}
				all = append(all, effect{Target: on})
			}
		case f.Kind == faults.Cut || f.Kind == faults.Isolate:
			all = append(all, onLinks(effect{cuts: true}, at, r.World())...)
		case f.Kind == faults.Delay:
			all = append(all, onLinks(effect{delay: id.Duration(f.Amount)}, at, r.World())...)
		}
	}
	return all
}

// onLinks returns x for the link of a target, or for every link of its node.
func onLinks(x effect, at faults.Resolved, w layout.World) (all []effect) {
	add := func(from, to id.Node) {
		x.Target = outage.Target{Kind: outage.Link, From: from, To: to}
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

// isAmong reports whether the target of x has such a fault now.
func (x effect) isAmong(inForce outage.Set) bool {
	o := inForce.Active(x.Target)
	switch {
	case o == nil:
		return false
	case x.cuts:
		return o.Drops
	}
	delay, _ := outage.Delay(o)
	return delay == x.delay
}

// Update drops the effects that are over. It must follow each event of a node's faults, because a later fault can have the same effect.
func (u *Use) Update(inForce outage.Set, e *event.Event) {
	kept := u.effects[:0]
	for _, x := range u.effects {
		if x.From != e.Node {
			kept = append(kept, x)
		} else if lasts := x.isAmong(inForce); lasts || x.pending {
			x.pending = !lasts
			kept = append(kept, x)
		}
	}
	u.effects = kept
}

// InForce reports whether the fault still affects a node, a link or a message.
func (u *Use) InForce(r layout.Reader) bool {
	w := r.World()
	lasts := func(x effect) bool { return x.pending || x.isAmong(r.Ledger().Outages) }
	if u.Hit && slices.ContainsFunc(u.effects, lasts) || u.Arrives > w.Now() {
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

// joins reports whether x is on the link between two nodes, in either direction.
func (x effect) joins(a, b id.Node) bool {
	return x.Kind == outage.Link && (x.From == a && x.To == b || x.From == b && x.To == a)
}

// DelaysLink reports whether the fault delays the messages between two nodes, in either direction.
func (u *Use) DelaysLink(a, b id.Node) bool {
	return slices.ContainsFunc(u.effects, func(x effect) bool { return !x.cuts && x.joins(a, b) })
}

// Separates reports whether the fault has paused one of two nodes, or cut a link between them.
func (u *Use) Separates(a, b id.Node) bool {
	return slices.ContainsFunc(u.effects, func(x effect) bool {
		paused := x.Kind == outage.Hindered && x.Hindrance == event.Paused && (x.From == a || x.From == b)
		return paused || x.cuts && x.joins(a, b)
	})
}

// SlowsNode reports whether the fault makes a node or its disk slow.
func (u *Use) SlowsNode(n id.Node) bool {
	return slices.ContainsFunc(u.effects, func(x effect) bool { return x.Kind == outage.Hindered && x.From == n && x.delay > 0 })
}

// begin records the effects of a fault that has just been applied to its targets.
func (u *Use) begin(f faults.Fault, targets []faults.Resolved, r layout.Reader) {
	u.effects = effectsOf(f, targets, r)
	if catchesAll := f.Kind == faults.Stale || f.Kind.OfMessages() && f.Nth == 0; catchesAll {
		for newest := range r.World().Catches {
			u.catch = &newest
		}
	}
}

// End records that the fault is over, although another one may keep up the same damage.
func (u *Use) End() { u.effects, u.catch = nil, nil }
