package runner

import (
	"mirrorsim/checkers"
	"mirrorsim/checkers/ledger"
	"mirrorsim/faults"
	"mirrorsim/model/id"
	"mirrorsim/model/wire"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/calls"
	"mirrorsim/scenarios/internal/layout"
	"mirrorsim/scenarios/internal/strike"
	"mirrorsim/scenarios/runner/internal/live"
	"mirrorsim/sim"
)

// handle is a run as the packages in internal see it. Their Run interfaces document its methods, which are no part of the API of Execution.
type handle struct{ r *Execution }

func (h handle) Layout() *layout.Layout { return h.r.layout }

func (h handle) Sim() *sim.World { return h.r.World }

func (h handle) World() layout.World { return h.r.World }

func (h handle) Ledger() *ledger.Ledger { return h.r.Ledger() }

func (h handle) Partition(tp format.TP) (id.Cluster, id.Partition) { return h.r.partition(tp) }

func (h handle) Begun() []format.Due { return h.r.At.Steps[1 : h.r.At.Next+1] }

func (h handle) Calls() *calls.Tracker { return &h.r.watch().calls }

func (h handle) SendUnasked(c id.Cluster, request wire.Body, results int) {
	h.r.watchToChange().calls.Ask(nil, 0, h.r.admin[c], results)
	h.r.World.Inject(h.r.admin[c], &wire.AdminCommand{Request: request})
}

// For package clock.

func (h handle) SyncsGroup(c id.Cluster, m id.Mirror, group id.Node) bool {
	return h.r.watch().filters.Syncs(h.r.layout, c, m, group)
}

// For package strike.

func (handle) In(w *sim.World) strike.Run { return handle{runOf(w)} }

func (h handle) After(d id.Duration, kind faults.Kind, target id.Node, do func(strike.Run)) {
	h.r.after(d, kind, target, func(r *Execution) { do(handle{r}) })
}

func (h handle) FaultsEnded() bool { return h.r.FaultsEnd }

func (h handle) Outages() *strike.Outages { return &h.r.watchToChange().outages }

func (h handle) AtFailpoint() id.Node { return h.r.watch().reach.Node }

func (h handle) StatePartition(mirror format.MirrorRef, c id.Cluster, p id.Partition) id.Partition {
	return h.r.statePartition(mirror, c, p)
}

func (h handle) CountFault(kind faults.Kind, nodes []id.Node) {
	w := h.r.watchToChange()
	w.reach.Fell(kind, w.suite.Ledger(), h.r.Cluster, nodes...)
}

func (h handle) Election(a *format.Elect) (id.Cluster, wire.Body, int) { return h.r.elect(a) }

// For package live.

func (h handle) Suite() *checkers.Suite { return h.r.Suite() }

func (h handle) DeclaredTopic(c id.Cluster, name string) id.Topic { return h.r.topic[topicOn{c, name}] }

func (h handle) Generated() bool { return format.IsGenerated(h.r.Scenario.Name) }

func (h handle) Lean() bool { return h.r.Options.Lean }

func (h handle) RunUntil(at id.Duration) { h.r.until(never, at) }

func (h handle) Ended() bool { return h.r.ended() }

func (h handle) BeginPhase(kept id.Set) {
	h.r.audience.tell(LivenessBegins{})
	h.r.finishFaults(kept)
	h.r.Due = nil
	h.r.watchToChange().cover.Over = true
}

func (h handle) JudgePhase(core id.Set, within id.Duration, remarks []string) {
	r := h.r
	waits := append(View{r}.Waits(), remarks...)
	r.watchToChange().suite.JudgeLive(core, within, waits)
	if r.Options.History != nil {
		r.Options.History.Live(r.World.Now(), core, within, waits)
	}
	r.Result.Accepted = r.Suite().Accepted()
}

func (h handle) Rehearse(try func(live.Run)) {
	f := h.r.inFork(func(f *Execution) { try(handle{f}) })
	h.r.meter.ChargeFork(&f.meter)
	h.r.endWithBreachOf(f)
}

func (h handle) StopClock() { h.r.watchToChange().clock.Stop() }

func (h handle) SetPermanentFault(down bool) { h.r.watchToChange().cover.PermanentFault = down }

func (h handle) CutShort(why string) { h.r.cutShort(why) }

func (h handle) StepUnused(problem, remedy string) {
	h.r.audience.tell(StepIneffective{problem, remedy})
}
