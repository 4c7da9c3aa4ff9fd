package runner

import (
	"mirrorsim/faults"
	"mirrorsim/model/id"
	"mirrorsim/model/wire"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/strike"
	"mirrorsim/sim"
)

// struckRun is a run as package strike injects faults into it. [strike.Run] documents its methods.
type struckRun struct {
	writer
	r *Execution
}

func (r *Execution) struck() struckRun { return struckRun{r.writer(), r} }

// inject injects or arms the fault of the current step. Only observers need to know its effect.
func (h struckRun) inject(a *format.Fault) {
	var use *strike.Use
	if audience, step := &h.s.audience, h.s.At.doing; audience.present() {
		use = &strike.Use{Applied: func() { audience.tell(FaultApplied{step}) }}
		audience.tell(FaultArmed{use})
	}
	strike.Step(h, a, use)
}

func (struckRun) In(w *sim.World) strike.Run { return w.Host().(*Execution).struck() }

func (h struckRun) After(d id.Duration, kind faults.Kind, target id.Node, do func(strike.Run)) {
	t := timed{At: h.s.World.Now() + d, Kind: kind, do: do, target: target}
	if step := h.s.At.doing; step != nil {
		t.Line = step.Line
	}
	h.r.Faults.add(t)
}

func (h struckRun) FaultsEnded() bool { return h.r.Faults.Ended }

func (h struckRun) Outages() *strike.Outages { return &h.s.watchToChange().outages }

func (h struckRun) AtFailpoint() id.Node { return h.s.watch().reach.Node }

func (h struckRun) StatePartition(mirror format.MirrorRef, c id.Cluster, p id.Partition) id.Partition {
	return h.s.statePartition(mirror, c, p)
}

func (h struckRun) CountFault(kind faults.Kind, nodes []id.Node) {
	w := h.s.watchToChange()
	w.reach.Fell(kind, w.suite.Ledger(), h.s.Cluster, nodes...)
}

func (h struckRun) Election(a *format.Elect) (id.Cluster, wire.Body, int) {
	return h.r.performer.elect(a)
}
