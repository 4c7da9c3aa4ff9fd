package live

import (
	"cmp"
	"slices"

	"mirrorsim/checkers/liveness"
	"mirrorsim/model/id"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/layout"
	"mirrorsim/sim"
)

// kept returns the brokers that keep their faults.
func (r phase) kept(core id.Set) id.Set {
	if !r.keepFaults {
		return 0
	}
	return r.core(&format.Live{}) &^ core
}

// halted returns those of them that are down.
func (r phase) halted(core id.Set) (brokers id.Set) {
	kept := r.kept(core)
	for n := range id.Node(r.Layout().Brokers) {
		if kept.Has(n) && r.Ledger().Metadata.Nodes[n].Down {
			brokers = brokers.With(n)
		}
	}
	return brokers
}

// timeToNotice returns how long the phase lasts even if nothing is pending. A fault that has just begun leaves nothing pending until a
// session has expired or an ISR has shrunk.
func (r phase) timeToNotice() id.Duration {
	if !r.keepFaults {
		return 0
	}
	s := r.Layout().Settings
	return s.BrokerHeartbeat + s.BrokerSession + s.ReplicaLag + s.ReplicaLag/2
}

// acceptedWaits follows the waits that the phase accepts, such as that of a FAILED partition for its next retry. One can end just before
// the limit, and the work behind it begins only then.
type acceptedWaits struct {
	current []liveness.Pending
	ended   id.Duration // when one last did
}

// observe takes the work that is pending now.
func (w *acceptedWaits) observe(pending []liveness.Pending, now id.Duration) {
	accepted := slices.DeleteFunc(slices.Clone(pending), func(p liveness.Pending) bool { return !p.Accepted })
	for _, p := range w.current {
		if !slices.ContainsFunc(accepted, func(q liveness.Pending) bool { return sameTask(p, q) }) {
			w.ended = now
		}
	}
	w.current = accepted
}

// releaseMessages ends every fault of messages, except on the links of the brokers in kept. A fault that waits for one message has not
// fired yet, so it ends there too.
func (r phase) releaseMessages(kept id.Set) {
	var lasting []sim.Catch
	changed := false
	for c := range r.Sim().Catches {
		all := len(c.Links)
		c.Links = slices.DeleteFunc(slices.Clone(c.Links), func(link [2]id.Node) bool { return c.Nth > 0 || !touches(kept, link) })
		if len(c.Links) > 0 {
			lasting = append(lasting, c)
		}
		changed = changed || len(c.Links) < all || all == 0
	}
	if !changed {
		return
	}
	r.Sim().ReleaseAll()
	for _, c := range lasting {
		r.Sim().Catch(c)
	}
}

func touches(brokers id.Set, link [2]id.Node) bool {
	return brokers.Has(link[0]) || brokers.Has(link[1])
}

// withMissed adds the brokers to the core whose faults have left a partition without a leader or below min.insync.replicas, with no
// replica in the core that could help. A broker that still does its part keeps its fault.
func (r phase) withMissed(core id.Set) id.Set {
	l := r.Ledger()
	for _, pt := range l.Parts {
		for n, cp := range pt.In {
			c := id.Cluster(n)
			if !cp.Registered || !r.holds(core, c) {
				continue
			}
			if electable := cmp.Or(cp.ISR, cp.Electable()); cp.Leader == id.None && electable&core == 0 {
				core |= electable & -electable
			}
			replicas := l.Replicas(c, pt.ID)
			if (replicas&core | cp.ISR).Len() < min(int(l.Topic(pt).MinISR[c]), replicas.Len()) {
				core |= replicas
			}
		}
	}
	return core
}

// Faulty returns the brokers that have a fault in force, or one on a link.
func Faulty(r layout.Run) (brokers id.Set) {
	var links [][2]id.Node
	for _, o := range r.Ledger().Outages {
		if o.Active {
			links = append(links, [2]id.Node{o.From, o.To})
		}
	}
	for c := range r.Sim().Catches {
		links = append(links, c.Links...)
	}
	for n := range id.Node(r.Layout().Brokers) {
		if slices.ContainsFunc(links, func(link [2]id.Node) bool { return touches(id.SetOf(n), link) }) {
			brokers = brokers.With(n)
		}
	}
	return brokers
}
