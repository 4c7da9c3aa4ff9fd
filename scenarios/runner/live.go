package runner

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"mirrorsim/checkers"
	"mirrorsim/faults"
	"mirrorsim/model/id"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/runner/internal/filter"
	"mirrorsim/sim"
)

// liveStep is how often the second phase looks whether all is done.
const liveStep = 250 * id.Millisecond

// live runs the liveness phase of a step, and the read-back.
func (r *Execution) live(a *format.Live) {
	core, judged := r.converge(r.core(a), a.Limit(), a.ReadBack, func() bool { return filter.ExclusionsSettled(handle{r}) })
	switch {
	case !judged && !r.ended():
		r.cutShort("it had already violated " + checkers.NoHotLoop.String() + "; liveness and the read-back were not checked")
	case judged && a.ReadBack:
		r.readBack(core)
	}
}

// converge heals the core, makes every other fault permanent, and runs until ready reports true and nothing is pending. It judges what
// is still pending after the given time, and returns the core with the brokers that it had to add. A generated run with a hot loop has
// already failed and would spend the whole phase in that loop, so it is not judged.
func (r *Execution) converge(core id.Set, within id.Duration, keepMinISR bool, ready func() bool) (_ id.Set, judged bool) {
	r.World.SetNetwork(sim.Network{})
	r.World.Disarm()
	r.World.ReleaseAll()
	r.finishFaults()
	r.Due = nil
	r.watchToChange().cover.Over = true
	limit := r.World.Now() + within
	_, _, seeded := origin(r.Scenario)
	for {
		if seeded && r.Suite().Count(checkers.NoHotLoop) > 0 {
			return core, false
		}
		// A fault may have hit just before the phase, and the metadata log names an ISR without the core only now.
		if core = r.widen(core); keepMinISR {
			core = r.withMinISR(core)
		}
		r.settleNodes(r.upForGood(core))
		pending := r.Ledger().Pending(core)
		end := phaseEnd(pending, limit, within)
		if ready() && len(pending) == 0 || r.World.Now() >= end || r.ended() {
			break
		}
		r.awaitEvent(end)
	}
	if r.ended() {
		return core, false
	}
	waits := r.Waits()
	r.watchToChange().suite.JudgeLive(core, within, waits)
	if r.Options.History != nil {
		r.Options.History.Live(r.World.Now(), core, within, waits)
	}
	r.Result.Accepted = r.watch().suite.Accepted()
	return core, true
}

// phaseEnd returns when to judge the pending work. That is the limit, unless it falls within the retry of a partition that may stay
// FAILED. Such a retry has the phase's length to end in, from its own start or from the limit, whichever is earlier.
func phaseEnd(pending []checkers.Pending, limit, within id.Duration) id.Duration {
	end := limit
	for _, p := range pending {
		if !p.Accepted {
			end = max(end, min(p.RetryStart, limit)+within)
		}
	}
	return end
}

// awaitEvent lets time pass in units of liveStep until the history has grown, because only an event changes what is pending.
func (r *Execution) awaitEvent(limit id.Duration) {
	_, before, _ := r.World.Count()
	for events := before; events == before && r.World.Now() < limit && !r.ended(); _, events, _ = r.World.Count() {
		r.until(never, min(r.World.Now()+liveStep, limit))
	}
}

// finishFaults ends the temporary faults that healing a node does not: corruptions and shutdowns.
func (r *Execution) finishFaults() {
	for _, t := range r.Due {
		if t.Kind == faults.Corrupt || t.Kind == faults.Shutdown {
			t.do(r)
		}
	}
}

// ended tells whether nothing happens any more.
func (r *Execution) ended() bool { return r.failed() || r.Result.Stopped }

// core is the brokers that the step names.
func (r *Execution) core(a *format.Live) id.Set {
	core := r.setOf(a.Core)
	for n := 0; n < r.Brokers && len(a.Core) == 0; n++ {
		core = core.With(id.Node(n))
	}
	return core
}

// widen adds the first electable replica to the core for each partition of its clusters that has none there.
func (r *Execution) widen(core id.Set) id.Set {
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
func (r *Execution) withMinISR(core id.Set) id.Set {
	l := r.Ledger()
	for _, pt := range l.Parts {
		for c := range id.Cluster(l.Clusters) {
			if replicas := l.Replicas(c, pt.ID); r.holds(core, c) && (replicas&core).Len() < int(slices.Max(l.Topics[pt.Topic].MinISR)) {
				core |= replicas
			}
		}
	}
	return core
}

// holds tells whether a broker of the cluster is in the core.
func (r *Execution) holds(core id.Set, c id.Cluster) bool {
	for n := range id.Node(r.Brokers) {
		if core.Has(n) && r.Cluster[n] == c {
			return true
		}
	}
	return false
}

// upForGood tells of each node whether it is to be up: brokers of the core, clients and admins, and the controllers and
// metadata logs of clusters that have a broker in the core.
func (r *Execution) upForGood(core id.Set) []bool {
	up := make([]bool, len(r.boots))
	for n := range up {
		up[n] = core.Has(id.Node(n)) || n >= r.Brokers
	}
	for c := range r.Scenario.Clusters {
		x := &r.Scenario.Clusters[c]
		up[r.Node[x.Log()]] = r.holds(core, id.Cluster(c))
		for i := range x.Controllers {
			up[r.Node[x.Controller(i)]] = r.holds(core, id.Cluster(c))
		}
	}
	return up
}

// settleNodes takes down for good what is not to be up, mends the links between the other nodes, and starts those that
// are down.
func (r *Execution) settleNodes(up []bool) {
	for n := range up {
		if !up[n] {
			r.World.Crash(id.Node(n), nil)
		}
		for m := range up {
			if n == m || !up[n] || !up[m] {
				continue
			}
			if ok, delay := r.World.LinkState(id.Node(n), id.Node(m)); !ok || delay > 0 {
				r.World.Link(id.Node(n), id.Node(m), true, 0)
			}
		}
	}
	for n := range up {
		if up[n] {
			faults.Mend(r.World, id.Node(n))
			r.World.Restart(id.Node(n))
		}
	}
	r.watchToChange().cover.PermanentFault = slices.Contains(up, false)
}

// Waits returns what each node waits for, as "NODE says: WHAT".
func (r *Execution) Waits() []string {
	var list []string
	r.World.Waits(func(n id.Node, what string) bool {
		list = append(list, r.Names.Node(n)+" says: "+r.withNodes(r.Names.Request(what)))
		return true
	})
	return list
}

// nodeNumber is a node as one of the model's speaks of it: nodes have no names there.
var nodeNumber = regexp.MustCompile(`\bnode ?(\d+)\b`)

// withNodes is what a node says, with the names of the nodes of which it speaks.
func (r *Execution) withNodes(what string) string {
	return nodeNumber.ReplaceAllStringFunc(what, func(word string) string {
		n, err := strconv.ParseUint(strings.TrimLeft(word, "node "), 10, 8)
		if err != nil || int(n) >= len(r.Names.Nodes) {
			return word
		}
		return r.Names.Node(id.Node(n))
	})
}
