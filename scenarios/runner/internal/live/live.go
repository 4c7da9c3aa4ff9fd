package live

import (
	"cmp"
	"slices"

	"mirrorsim/checkers/liveness"
	"mirrorsim/checkers/property"
	"mirrorsim/faults"
	"mirrorsim/model/id"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/layout"
	"mirrorsim/sim"
)

// liveStep is how often the second phase looks whether all is done.
const liveStep = 250 * id.Millisecond

// outcome is how a phase has ended.
type outcome struct {
	core     id.Set // with the brokers that it had to add
	judged   bool
	repaired bool // it has healed a broker that was wrongly blamed for a wait
}

// converge runs the phase, and judges what is still pending. It accepts a wait that is blamed on a broker only if healing that broker in a
// fork ends the wait. Otherwise the run itself heals the broker and goes on, so that its history shows the violation.
func (r phase) converge(core id.Set, within id.Duration, ready func() bool) outcome {
	within = max(within, r.timeToNotice())
	var acquittals []string
	for {
		var settled bool
		if core, settled = r.settle(core, within, ready); !settled {
			return outcome{core: core}
		}
		waits := blamedAmong(liveness.NewJudge(r.Ledger(), core).Pending())
		outlasting := r.outlastingRepair(waits, core, within)
		if r.Ended() {
			return outcome{core: core}
		}
		if len(outlasting) == 0 {
			r.JudgePhase(core, within, acquittals)
			return outcome{core: core, judged: true, repaired: len(acquittals) > 0}
		}
		core, acquittals = core|waits.brokers(), append(acquittals, r.acquittals(outlasting)...)
	}
}

// settle heals the core, makes every other fault permanent, and runs until ready reports true and nothing is pending, or until the time
// is up. It returns the core with the brokers that it had to add. settled is false if the run has ended. A generated run with a hot loop
// has already failed and would spend the whole phase in that loop, so it is not settled either.
func (r phase) settle(core id.Set, within id.Duration, ready func() bool) (_ id.Set, settled bool) {
	r.Sim().SetNetwork(sim.Network{})
	r.Sim().Disarm()
	r.BeginPhase(r.kept(core))
	noticed, limit := r.Sim().Now()+r.timeToNotice(), r.Sim().Now()+within
	seeded, halted := r.Generated(), r.halted(core)
	var accepted acceptedWaits
	for {
		if seeded && r.Suite().Count(property.NoHotLoop) > 0 {
			return core, false
		}
		// A fault may have hit just before the phase, and the metadata log names an ISR without the core only now.
		core = r.withNeeded(core)
		r.releaseMessages(r.kept(core))
		r.settleNodes(r.upForGood(core))
		if now := r.halted(core); now&^halted != 0 { // a halt can come long after its fault, and is a fault itself
			halted, limit = now, r.Sim().Now()+within
		}
		end := limit
		if now := r.Sim().Now(); r.keepFaults || now+liveStep >= limit || !r.awaitsAny(core) { // otherwise only the limit can end the wait
			pending := liveness.NewJudge(r.Ledger(), core).Pending()
			if r.keepFaults {
				accepted.observe(pending, now)
			}
			end = phaseEnd(pending, accepted.ended, limit, within)
			if ready() && layout.ExclusionsSettled(r) && !slices.ContainsFunc(pending, r.awaits) {
				end = min(end, noticed)
			}
		}
		if r.Sim().Now() >= end || r.Ended() {
			return core, !r.Ended()
		}
		r.awaitEvent(end)
	}
}

// awaits reports whether the phase goes on while p is pending.
func (r phase) awaits(p liveness.Pending) bool { return r.only == nil || r.only.has(p) }

// awaitsAny reports whether any such task is pending. It stops at the first one, so it costs less than listing them.
func (r phase) awaitsAny(core id.Set) (found bool) {
	l := r.Ledger()
	liveness.NewJudge(l, core).Tasks(func(t liveness.Task) {
		if !found {
			p, pending := liveness.NewJudge(l, core).PendingOf(t)
			found = pending && r.awaits(p)
		}
	})
	return found
}

// phaseEnd returns when to judge the pending work. That is the limit, unless some work could begin only later than the phase: the retry
// of a partition that may stay FAILED, or any work behind an accepted wait that ended at unblocked. Such work has the phase's length to
// end in, from its own start or from the limit, whichever is earlier.
func phaseEnd(pending []liveness.Pending, unblocked, limit, within id.Duration) id.Duration {
	end := limit
	for _, p := range pending {
		if !p.Accepted {
			began := max(p.RetryStart, p.TruncatedAt, unblocked)
			end = max(end, min(began, limit)+within)
		}
	}
	return end
}

// awaitEvent lets time pass in units of liveStep until the history has grown, because only an event changes what is pending.
func (r phase) awaitEvent(limit id.Duration) {
	_, before, _ := r.Sim().Count()
	for events := before; events == before && r.Sim().Now() < limit && !r.Ended(); _, events, _ = r.Sim().Count() {
		r.RunUntil(min(r.Sim().Now()+liveStep, limit))
	}
}

// core is the brokers that the step names.
func (r phase) core(a *format.Live) (core id.Set) {
	if len(a.Core) > 0 {
		return id.SetOf(r.Layout().Nodes(a.Core...)...)
	}
	for n := range id.Node(r.Layout().Brokers) {
		core = core.With(n)
	}
	return core
}

// withNeeded adds the brokers to the core that a partition cannot do without.
func (r phase) withNeeded(core id.Set) id.Set {
	if r.keepFaults {
		return r.withMissed(core)
	}
	if core = r.widen(core); r.keepMinISR {
		return r.withMinISR(core)
	}
	return core
}

// widen adds the first electable replica to the core for each partition of its clusters that has none there.
func (r phase) widen(core id.Set) id.Set {
	for _, pt := range r.Ledger().Parts {
		for c, cp := range pt.In {
			if electable := cmp.Or(cp.ISR, cp.Electable()); electable&core == 0 && r.holds(core, id.Cluster(c)) {
				core |= electable & -electable
			}
		}
	}
	return core
}

// withMinISR adds the replicas of each partition that could not commit without them. Its min.insync.replicas may yet be synced
// from another cluster.
func (r phase) withMinISR(core id.Set) id.Set {
	l := r.Ledger()
	for _, pt := range l.Parts {
		for c := range id.Cluster(l.Clusters) {
			if replicas := l.Replicas(c, pt.ID); r.holds(core, c) && (replicas&core).Len() < int(slices.Max(l.Topic(pt).MinISR)) {
				core |= replicas
			}
		}
	}
	return core
}

// holds tells whether a broker of the cluster is in the core.
func (r phase) holds(core id.Set, c id.Cluster) bool {
	for n := range id.Node(r.Layout().Brokers) {
		if core.Has(n) && r.Layout().Cluster[n] == c {
			return true
		}
	}
	return false
}

// upForGood tells of each node whether it is to be up: brokers of the core, clients and admins, and the controllers and
// metadata logs of clusters that have a broker in the core.
func (r phase) upForGood(core id.Set) []bool {
	up := make([]bool, len(r.Layout().Cluster))
	for n := range up {
		up[n] = core.Has(id.Node(n)) || n >= r.Layout().Brokers
	}
	for c := range r.Layout().Scenario.Clusters {
		x := &r.Layout().Scenario.Clusters[c]
		up[r.Layout().Node[x.Log()]] = r.holds(core, id.Cluster(c))
		for i := range x.Controllers {
			up[r.Layout().Node[x.Controller(i)]] = r.holds(core, id.Cluster(c))
		}
	}
	return up
}

// settleNodes takes down for good what is not to be up, unless it keeps its faults. It heals the links between the other nodes, and
// starts those that are down.
func (r phase) settleNodes(up []bool) {
	for n := range up {
		if !up[n] && !r.keepFaults {
			r.Sim().Crash(id.Node(n), nil)
		}
		for m := range up {
			if n == m || !up[n] || !up[m] {
				continue
			}
			if ok, delay := r.Sim().LinkState(id.Node(n), id.Node(m)); !ok || delay > 0 {
				r.Sim().Link(id.Node(n), id.Node(m), true, 0)
			}
		}
	}
	for n := range up {
		if up[n] {
			faults.Mend(r.Sim(), id.Node(n))
			r.Sim().Restart(id.Node(n))
		}
	}
	r.SetPermanentFault(slices.Contains(up, false))
}
