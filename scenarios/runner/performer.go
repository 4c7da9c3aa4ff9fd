package runner

import (
	"fmt"
	"maps"
	"slices"

	"mirrorsim/checkers/spell"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/wire"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/calls"
	"mirrorsim/scenarios/internal/layout"
)

// performer turns the steps of clients and operators into commands for the nodes.
type performer struct {
	*runState
	judge *judge
	clock interface{ runUntil(id.Duration) } // some steps last until the nodes have handled their commands

	created map[topicOn]int // create-topics steps so far
}

func newPerformer(r *Execution) performer {
	return performer{runState: &r.runState, judge: &r.judge, clock: r, created: map[topicOn]int{}}
}

func (r *performer) fork(into *Execution) performer {
	return performer{runState: &into.runState, judge: &into.judge, clock: into, created: maps.Clone(r.created)}
}

// do begins an act and says when it has completed.
func (r *performer) do(step int, a format.Act) done {
	switch a := a.(type) {
	case *format.Produce:
		return r.produce(step, a)
	case *format.Consume:
		return r.consume(step, a)
	case *format.Process:
		return r.process(step, a)
	case *format.Move:
		return r.move(step, a)
	case *format.Commit:
		return r.conclude(step, a.Client, a.On, true)
	case *format.Leave:
		if !r.Scenario.IsGroup(a.Client) {
			return r.closeProducer(a)
		}
		if !r.hasConsumed(a.Client) {
			r.audience.tell(StepIneffective{"does nothing, because no step has started " + a.Client, "put a `consume` or `process` before it"})
		}
		r.watchToChange().calls.Unsubscribe(r.layout.ClientOn(a.Client, a.On))
		return r.conclude(step, a.Client, a.On, false)
	case *format.Abort:
		return r.conclude(step, a.Client, a.On, false)
	case *format.Until:
		met := func(v view) (string, bool) { return v.guardedMet(a.Cond) }
		return done{met: met, holds: predicate(a.Cond), cond: a.Cond, limit: r.limitOf(a), orGoOn: a.OrGoOn}
	case *format.Wait:
		return done{met: never, limit: a.For, orGoOn: true}
	case *format.Retention:
		r.retain(a)
		return atOnce
	case *format.Compact:
		r.compact(a)
		return atOnce
	case *format.Production:
		for _, topic := range r.topicsOn(a.On, a.Topics) {
			r.World.Report(r.admin[r.clusterOf(a.On)], typed.ProductionNamed{Topic: topic}.Pack())
		}
		return atOnce
	}
	if c, request, results := r.request(a); request != nil {
		r.watchToChange().calls.Remember(r.admin[c], request, results)
		r.World.Inject(r.admin[c], &wire.AdminCommand{Request: request})
		return r.asked(step, r.admin[c], results)
	}
	panic(fmt.Sprintf("scenarios: the wiring let %T pass", a))
}

// hasConsumed reports whether a step has given partitions to a group, or it has an offset from before the run.
func (r *performer) hasConsumed(group string) bool {
	return slices.ContainsFunc(r.watch().calls.Assignments(), func(x calls.Assignment) bool { return x.Client == r.Node[group] }) ||
		slices.ContainsFunc(r.Scenario.Initial.Offsets, func(x format.InitialOffset) bool { return x.Group == group })
}

// limitOf returns how long a wait may take. By default, one for a sync has that interval on top, however long it is.
func (r *performer) limitOf(a *format.Until) id.Duration {
	if _, needsSync := a.Cond.(format.CaughtUp); needsSync && a.Within == 0 {
		return a.Limit() + r.Settings.MetadataRefresh
	}
	return a.Limit()
}

// consume assigns partitions to a consumer. The step fails if it names a whole topic that does not exist.
func (r *performer) consume(step int, a *format.Consume) done {
	partitions := a.Partitions(r.judge.view())
	if len(partitions) == 0 {
		r.failWithoutTopic()
	}
	r.startReading(step, a, a.Client, a.From, partitions)
	return atOnce
}

// failWithoutTopic fails the current step, which names a whole topic that does not exist.
func (r *performer) failWithoutTopic() {
	missing := format.Mismatch{Kind: format.FoundNothing}
	err := missing.Errorf("the topic does not exist on that cluster: first create it, or wait for its mirror")
	r.judge.fail(factsOfError(err).ofStep(r.At.doing, err.Error()))
}

// move waits for what the client had under way for the partition: that returns at once, as its outcome is not known any
// more, and is called for anew.
func (r *performer) move(step int, a *format.Move) done {
	from, p := r.partition(a.From)
	client := r.Node[a.Client]
	before := r.watch().calls.Returned(client)
	r.watchToChange().calls.SetMoving(client, true)
	r.World.Inject(client, &wire.MoveCommand{From: from, To: r.clusterOf(a.To.Cluster), Partition: p})
	r.clock.runUntil(r.World.Now())
	r.watchToChange().calls.SetMoving(client, false)
	return r.asked(step, client, r.watch().calls.Returned(client)-before)
}

// retain has retention look at the log of whoever leads now; where nobody does nothing happens.
func (r *performer) retain(a *format.Retention) {
	c, p := r.partition(a.Partition)
	if leader, _ := r.Ledger().Leader(c, p); leader != id.None {
		layout.ReportCleaning(r.writer(), c, p, event.DeleteBefore, a.Before)
		r.World.Inject(leader, &wire.RetentionCommand{Partition: p, Before: a.Before})
		r.clock.runUntil(r.World.Now())
	}
}

// compact has the cleaner of each broker of the cluster look at its replica.
func (r *performer) compact(a *format.Compact) {
	c, p := r.partition(a.Partition)
	how := event.CompactByKey
	if a.Keep != nil {
		how = event.CompactByOffset
	}
	layout.ReportCleaning(r.writer(), c, p, how, 0)
	for _, n := range r.brokersOf(c) {
		r.World.Inject(n, &wire.CompactCommand{Partition: p, Keep: r.keepOn(n, p, a.Keep), ExpireMarkers: a.Keep != nil && !a.KeepMarkers})
	}
	r.clock.runUntil(r.World.Now())
}

// conclude has a client finish its work on a cluster, its home if none is named. A group's member commits its positions, and
// then stays or leaves; a producer commits or aborts its transaction.
func (r *performer) conclude(step int, name, on string, commit bool) done {
	client, c := r.layout.ClientOn(name, on)
	var command wire.Body = &wire.TransactionCommand{Cluster: c, Commit: commit}
	if r.Scenario.IsGroup(name) {
		command = &wire.GroupCommand{Cluster: c, Leave: !commit}
	}
	r.World.Inject(client, command)
	return r.asked(step, client, 1)
}

// asked waits until n operations that a step asks of a client have returned.
func (r *performer) asked(step int, client id.Node, n int) done {
	ticket := r.watchToChange().calls.Ask(r.At.doing, step, client, n)
	holds := func(v view) bool {
		_, complete := v.watch().calls.Waiting(ticket)
		return complete
	}
	wasDown := r.World.Node(client) == nil
	return done{limit: stepLimit, holds: holds, met: func(v view) (string, bool) {
		left, complete := v.watch().calls.Waiting(ticket)
		if wasDown {
			return v.Names.Node(client) + " was down when the step began", complete
		}
		return fmt.Sprintf("%s is still waiting for %s", v.Names.Node(client), spell.Several(left, "response", "responses")), complete
	}}
}
