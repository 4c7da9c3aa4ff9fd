package runner

import (
	"mirrorsim/checkers"
	"mirrorsim/checkers/ledger"
	"mirrorsim/faults"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
	"mirrorsim/scenarios/diagnose/effect"
	"mirrorsim/scenarios/diagnose/obstacles"
	"mirrorsim/scenarios/diagnose/result"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/calls"
	"mirrorsim/scenarios/internal/expect"
	"mirrorsim/scenarios/internal/layout"
	"mirrorsim/scenarios/internal/strike"
	"mirrorsim/scenarios/runner/internal/live"
	"mirrorsim/sim"
)

// handle is a run as the packages in internal see it. Their Run interfaces document its methods, which are no part of the API of Execution.
type handle struct{ r *Execution }

func (h handle) Layout() *layout.Layout { return h.r.layout }

func (h handle) Sim() *sim.World { return h.r.World }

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

// For package review.

func (h handle) View() format.View { return view{h.r} }

func (h handle) Table() *result.Table { return result.New(h.r.Ledger(), h.r.Result.journal) }

func (h handle) Journal() *result.Journal { return h.r.Result.journal }

func (h handle) Note(sentence string) { h.r.Result.journal.AddNote(sentence) }

func (h handle) NoteFaultsInForce(x result.FaultsInForce) { h.r.Result.journal.NoteFaultsInForce(x) }

func (h handle) Obstacles(c id.Cluster, p id.Partition) result.Obstacles {
	return h.r.Result.journal.Obstacles(h.r.Ledger(), c, p)
}

func (h handle) Situations() *obstacles.Tracker {
	if h.r.situations == nil {
		return obstacles.NewTracker(h)
	}
	return h.r.situations
}

func (h handle) Effects() *effect.Tracker { return h.r.effects }

func (h handle) Losses() expect.Counter { return h.r.losses() }

func (h handle) Steps() []format.Due { return h.r.At.Steps[1:] }

func (h handle) Current() *format.Step { return h.r.doing }

func (h handle) Seeded() bool { return h.r.Options.Choices != nil }

func (h handle) Perturbed() bool { return h.r.perturbed() }

func (h handle) Injected(step *format.Step) bool { return step.Line == 0 && h.r.hasBackgroundFaults() }

// For package result.

func (h handle) FailureOf(step *format.Step, ops []uint32, topic string) wire.Code {
	return h.r.effects.FailureOf(step, ops, topic)
}

func (h handle) StopThatMissed(source id.Cluster, p id.Partition) *format.Step {
	return h.Situations().StopThatMissed(source, p)
}

func (h handle) OffsetsRetention() (limit id.Duration, expires bool) {
	return h.r.Settings.OffsetsRetention, h.r.Settings.RetentionCheck > 0
}

func (h handle) SyncsConfig(ref format.MirrorRef, key record.ConfigKey) bool {
	return !layout.ExcludesConfig(h.r.Scenario.FindMirror(ref), key)
}

func (h handle) FetchTimeout() id.Duration { return h.r.Settings.FetchTimeout }

func (h handle) TopicName(t id.Topic) string { return h.r.layout.TopicName(t) }

// For package situation.

func (h handle) RanInOutage(step *format.Step, source, standby id.Cluster, p id.Partition) bool {
	return h.r.Result.journal.RanInOutage(h.r.Ledger(), step, source, standby, p)
}

func (h handle) FaultsInForce(match func(*strike.Use) bool) []*format.Step {
	return h.r.review.FaultsInForce(match)
}

func (h handle) MirrorFilters(ref format.MirrorRef) (format.Mirror, bool) {
	return view{h.r}.MirrorFilters(ref)
}

// For package live.

func (h handle) Suite() *checkers.Suite { return h.r.Suite() }

func (h handle) DeclaredTopic(c id.Cluster, name string) id.Topic { return h.r.topic[topicOn{c, name}] }

func (h handle) Generated() bool { return format.IsGenerated(h.r.Scenario.Name) }

func (h handle) Lean() bool { return h.r.Lean }

func (h handle) RunUntil(at id.Duration) { h.r.until(never, at) }

func (h handle) Ended() bool { return h.r.ended() }

func (h handle) BeginPhase(kept id.Set) {
	h.r.review.BeginLivenessPhase()
	h.r.finishFaults(kept)
	h.r.Due = nil
	h.r.watchToChange().cover.Over = true
}

func (h handle) JudgePhase(core id.Set, within id.Duration, remarks []string) {
	r := h.r
	waits := append(r.Waits(), remarks...)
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

func (h handle) StepUnused(problem, remedy string) { h.r.review.StepUnused(problem, remedy) }
