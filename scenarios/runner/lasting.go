package runner

import (
	"fmt"
	"slices"

	"mirrorsim/faults"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/narrate"
	"mirrorsim/scenarios/runner/internal/live"
	"mirrorsim/scenarios/wording"
	"mirrorsim/sim"
	"mirrorsim/sim/choice"
)

// Most faults heal, so a wait that nothing else can end goes unnoticed. The run may therefore try a lasting outage in a fork, in one of
// three ways. When a partition enters a waiting state, the fork takes down what it could be waiting for, asks for a failover and runs the
// liveness phase. When a step begins or a partition is degraded, it gives one broker of each cluster a fault that lasts. When a
// group commits on a source, it cuts the standby off from one source broker, and waits for the sync. If the fork violates a property or
// reaches the bound on work, the run itself takes that course, so its history and recording show the failure.

// waitWeights lists the waiting states. A run seldom enters some of them, so they get more of the forks.
var waitWeights = [record.States]uint16{record.Preparing: 2, record.EpochFencing: 2, record.UleRecovery: 16, record.Pausing: 8,
	record.Stopping: 2, record.Failed: 1}

// waitingPartition is a partition that has just entered a waiting state. Its state is Unknown if there is none.
type waitingPartition struct {
	state     record.State
	cluster   id.Cluster
	mirror    id.Mirror
	partition id.Partition
}

func (w *watch) stateEntered(e *event.Event) {
	if w.lean {
		return
	}
	if state := typed.AsStateEntered(e).State; waitWeights[state] > 0 {
		w.cues.waiting = waitingPartition{state, w.cluster[e.Node], e.Mirror, e.Partition}
	}
}

// outageCues are the reasons to ask about an outage that have come up since the previous turn.
type outageCues struct {
	waiting        waitingPartition
	stepBegun      bool
	degraded       bool
	degradedLeader id.Node
	committed      bool
	commit         live.Commit
}

// partitionChanged notes a partition that is below min.insync.replicas, and could recover without its leader.
func (w *watch) partitionChanged(e *event.Event) {
	l, change := w.suite.Ledger(), typed.AsPartitionChanged(e)
	minISR := int(l.Topics[l.Seek(e.Partition).Topic].MinISR[w.cluster[e.Node]])
	if !w.lean && change.Leader != id.None && change.ISR.Len() < minISR && change.Replicas.Len() > minISR {
		w.cues.degraded, w.cues.degradedLeader = true, change.Leader
	}
}

// offsetCommitted notes a member's commit, which a mirror may have to sync.
func (w *watch) offsetCommitted(e *event.Event) {
	if commit := typed.AsOffsetCommitted(e); !w.lean && commit.Origin == record.CommitMember && !commit.Tombstone {
		w.cues.committed, w.cues.commit = true, live.Commit{Group: commit.Group, Coordinator: e.Node, Partition: e.Partition}
	}
}

// The odds of a lasting fault, as multiples of Network.Outage.
const (
	stepWeight     = 40 // shared by all steps of the scenario
	degradedWeight = 4
	commitWeight   = 2
)

// tryOutages asks whether to try an outage for each cue.
func (r *Execution) tryOutages() {
	own := r.watchToChange()
	cues := own.cues
	own.cues = outageCues{}
	if x := cues.waiting; x.state != record.Unknown {
		b := faults.Blocker(r.askOutage(uint32(x.state), uint32(faults.Blockers), uint32(r.Options.Net.Outage)*uint32(waitWeights[x.state])))
		if down := r.blockingBrokers(x, b); down != 0 && r.World.Node(r.admin[x.cluster]) != nil {
			r.tryInFork(func(run *Execution) { run.failOverWithout(down, x) })
		}
	}
	odds := uint32(0) // a written scenario has a lasting fault only if a choose line asks for it
	if format.IsGenerated(r.Scenario.Name) {
		odds = uint32(r.Options.Net.Outage)
	}
	if cues.stepBegun {
		r.tryLasting(r.askOutage(faults.OutageAtStep, faults.OutageAnswers, odds*stepWeight/uint32(len(r.At.Steps))), id.None)
	}
	if cues.degraded {
		r.tryLasting(r.askOutage(faults.OutageWhenDegraded, faults.OutageAnswers, odds*degradedWeight), cues.degradedLeader)
	}
	if cues.committed {
		r.tryUnreachable(cues.commit, odds*commitWeight)
	}
}

func (r *Execution) askOutage(subject, answers, odds uint32) uint32 {
	if r.At.Phase == Finished { // an earlier cue has ended the run
		return 0
	}
	return r.World.Choices().Int(choice.Outage, subject, answers, uint16(min(odds, 1<<16-1)))
}

// tryInFork runs an outage in a fork, and ends the run with it if it fails. It returns the fork, or nil if the run cannot have one.
func (r *Execution) tryInFork(outage func(*Execution)) (fork *Execution) {
	if r.FaultsEnd || r.watch().cover.Over || len(r.ViolatedProperties()) > 0 || !r.meter.MayFork(r.World.Now()) {
		return nil
	}
	f := r.inFork(outage)
	if len(f.ViolatedProperties()) > 0 || f.Result.ReachedBound {
		outage(r)
	} else {
		r.meter.ChargeFork(&f.meter)
	}
	r.endWithBreachOf(f)
	return f
}

// inFork calls try with a fork of the run, and returns that fork. try must change the fork's watch.
func (r *Execution) inFork(try func(*Execution)) *Execution {
	own := r.watchToChange()
	f := r.Fork(nil)
	try(f)
	r.Result.Stopped = f.Result.Stopped
	own.holders.Store(0) // the fork has its own copy by now, and this run keeps its listeners
	return f
}

// endWithBreachOf ends the run if a leader under test has ended its fork. A hang is not tried again, and a crash need not recur.
func (r *Execution) endWithBreachOf(fork *Execution) {
	if b := fork.watch().breach; b != nil && !r.failed() {
		r.World.EndWith(b.node, b.Breach)
		r.At.Phase = Finished
	}
}

// tryLasting tries the lasting fault of an answer, and counts it if it was still in force when the fork was judged.
func (r *Execution) tryLasting(answer uint32, leader id.Node) {
	if answer == 0 || faults.IdleFetchesTimeOut(&r.Settings) {
		return
	}
	x := faults.LastingOf(answer)
	victims := live.Victims(handle{r}, x.LastingRoles, leader)
	if victims == 0 {
		return
	}
	f := r.tryInFork(func(run *Execution) { run.goOnWithFault(x.Fault, victims) })
	if f != nil && !f.ended() && live.Faulty(handle{f})&victims != 0 {
		own := r.watchToChange()
		own.reach.Lasting[x.Fault]++
		own.cover.AddFork(f.watch().cover.Coverage)
	}
}

// tryUnreachable asks whether to cut a standby off from a source broker that its sync of a commit does not need.
func (r *Execution) tryUnreachable(commit live.Commit, odds uint32) {
	if _, possible := live.FindUnreachable(handle{r}, commit, 0); !possible {
		return
	}
	answer := r.askOutage(faults.OutageAtCommit, faults.Bystanders, odds)
	if answer == 0 {
		return
	}
	x, _ := live.FindUnreachable(handle{r}, commit, int(answer-1))
	why := fmt.Sprintf("a lasting cut from %s to %s replaced the remaining steps with a wait for the offset sync",
		r.Names.Cluster(x.Standby), r.Names.Node(x.Broker))
	r.tryInFork(func(run *Execution) { run.replaceRemainingSteps(why, x.Try) })
}

// goOnWithFault replaces the remaining steps with those of a lasting fault.
func (r *Execution) goOnWithFault(fault faults.LastingKind, victims id.Set) {
	brokers := wording.And((&narrate.Teller{Names: &r.Names}).Brokers(victims))
	why := fmt.Sprintf("a lasting fault (%v) on %s replaced the remaining steps with writes, a failover and a failback", fault, brokers)
	r.replaceRemainingSteps(why, func(run live.LastingRun) { live.TryLasting(run, fault, victims) })
}

// replaceRemainingSteps ends the run with the steps that perform takes, on a network without random faults.
func (r *Execution) replaceRemainingSteps(why string, perform func(live.LastingRun)) {
	r.cutShort(why)
	if r.At.Phase == awaited {
		r.At.Next--
	}
	r.At.Steps = r.At.Steps[: r.At.Next+1 : r.At.Next+1]
	r.Result.outage = &replacedSteps{kept: r.At.Steps[r.At.Next].Number, at: r.World.Now()}
	r.World.SetNetwork(sim.Network{})
	perform(handle{r})
	r.At.Phase = Finished
}

// replacedSteps says how a lasting fault has changed the scenario of a run.
type replacedSteps struct {
	kept  int         // how many of the scenario's steps had begun
	at    id.Duration // when the others were replaced
	steps []format.Step
}

// Perform implements live.LastingRun.
func (h handle) Perform(a format.Act) (code wire.Code, finished bool) {
	r, replaced := h.r, h.r.Result.outage
	if r.ended() {
		return wire.OK, false
	}
	step := format.Step{Do: a}
	if len(replaced.steps) == 0 {
		step.When = format.When{Kind: format.At, Time: replaced.at}
	}
	replaced.steps = append(replaced.steps, step)
	number := replaced.kept + len(replaced.steps)
	r.At.Next, r.At.Steps = len(r.At.Steps), append(r.At.Steps, format.Due{Number: number, Step: &step})
	for r.start(&r.At.Steps[r.At.Next]); !r.At.wait.over(r); {
		if r.stopped() || !r.elapseInWait() {
			return wire.OK, false
		}
	}
	code, _ = r.watch().calls.Result(number)
	return code, true
}

// WithOutageSteps returns s, the scenario of the run, with ordinary steps in place of the lasting fault that ended the run. It has no
// expectations. The result is nil if no lasting fault did. The timing can differ slightly, so the caller must check how it runs.
func (r *Result) WithOutageSteps(s *format.Scenario) *format.Scenario {
	if r.outage == nil {
		return nil
	}
	written := *s
	written.Steps, written.Expect = slices.Concat(s.Steps[:r.outage.kept], r.outage.steps), nil
	written.Schedule = slices.DeleteFunc(slices.Clone(r.Deviations), func(d choice.Deviation) bool { return d.Key.Label == choice.Outage })
	return &written
}

// blockingBrokers returns the brokers that b stands for. Among the followers it prefers one that is already out of the ISR.
func (r *Execution) blockingBrokers(x waitingPartition, b faults.Blocker) id.Set {
	l := r.Ledger()
	switch b {
	case faults.NoBlocker:
		return 0
	case faults.ReplicaBlocks:
		leader, _ := l.Leader(x.cluster, x.partition)
		followers := l.Replicas(x.cluster, x.partition).Without(leader)
		if absent := followers &^ l.ISR(x.cluster, x.partition); absent != 0 {
			followers = absent
		}
		return followers & -followers
	case faults.SourceBlocks:
		source, _ := l.Source(x.cluster, x.mirror)
		return id.SetOf(r.brokersOf(source)...)
	default:
		return id.SetOf(View{r}.Coordinator(x.cluster, x.mirror, x.partition))
	}
}

// failOverWithout replaces the remaining steps with a stop of the waiting topic and a liveness phase without some brokers.
func (r *Execution) failOverWithout(down id.Set, x waitingPartition) {
	failover := fmt.Sprintf("stop %s in %s/%s, with %v down for good", r.Names.Topic(x.partition.Topic), r.Names.Cluster(x.cluster),
		r.Names.Mirror(x.mirror), (&narrate.Teller{Names: &r.Names}).Brokers(down))
	r.cutShort("a lasting outage replaced the remaining steps: " + failover)
	r.audience.tell(StepsReplaced{r.At.Steps[r.At.Next].Number, failover})
	r.beforeChange()
	admin := r.admin[x.cluster]
	handle{r}.SendUnasked(x.cluster, &wire.MirrorTopicsRequest{Action: wire.StopMirrorTopics, Mirror: x.mirror,
		Topics: []id.Topic{x.partition.Topic}, Client: id.None}, 1)
	live.Without(handle{r}, down, func() bool { return !r.watch().calls.Busy(admin) })
	r.At.Phase = Finished
}
