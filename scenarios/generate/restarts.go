package generate

import (
	"mirrorsim/faults"
	"mirrorsim/model/id"
	"mirrorsim/scenarios/format"
)

// maybeIsolateController cuts the first of three controllers from the other two, or delays its links to them. It is usually the
// active one, and still reaches the brokers.
func (g *generator) maybeIsolateController() {
	c := &g.s.Clusters[g.ask(lifecycleOf, len(g.s.Clusters))]
	if c.Controllers < 3 || !g.chance(lifecycleOf, 20) {
		return
	}
	at := g.now * id.Duration(1+g.ask(lifecycleOf, 7)) / 8
	f := faults.Fault{Kind: faults.Cut, For: id.Duration(1+g.ask(lifecycleOf, 30)) * id.Second}
	if g.chance(lifecycleOf, 30) {
		f.Kind, f.Amount = faults.Delay, int64(3*id.Second)
	}
	for peer := 1; peer < c.Controllers; peer++ {
		f.Target = faults.Target{Node: c.Controller(0), Peer: c.Controller(peer)}
		g.insert(format.Step{When: format.When{Kind: format.At, Time: at}, Do: &format.Fault{Plan: faults.Planned{Fault: f}}})
	}
}

// maybeStressRestarts adds what faults of single nodes rarely bring about: an old high watermark after a restart, a cold start of a
// cluster, and the loss of most of its controllers.
func (g *generator) maybeStressRestarts() {
	if g.chance(lifecycleOf, 30) {
		g.set("high-watermark-checkpoint", "1m")
	}
	c := &g.s.Clusters[g.ask(lifecycleOf, len(g.s.Clusters))]
	var targets []string
	switch {
	case g.chance(lifecycleOf, 3):
		targets = []string{c.Name}
	case c.Controllers == 3 && g.chance(lifecycleOf, 10):
		targets = []string{c.Controller(0), c.Controller(1 + g.ask(lifecycleOf, 2))}
	}
	at, lasts := g.now*id.Duration(1+g.ask(lifecycleOf, 7))/8, id.Duration(1+g.ask(lifecycleOf, 20))*id.Second
	for _, target := range targets {
		crash := faults.Fault{Kind: faults.Crash, Target: faults.Target{Node: target}, For: lasts}
		g.insert(format.Step{When: format.When{Kind: format.At, Time: at}, Do: &format.Fault{Plan: faults.Planned{Fault: crash}}})
	}
}
