package runner

import (
	"fmt"

	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
	"mirrorsim/scenarios/internal/narrate"
	"mirrorsim/scenarios/runner/internal/live"
	"mirrorsim/sim/choice"
)

// Most faults heal, so a wait that nothing else can end goes unnoticed. When a partition enters a waiting state, the run may therefore
// try a lasting outage in a fork: it takes down what the partition could be waiting for, asks for a failover and runs the liveness
// phase. If the fork violates a property or reaches the bound on work, the run itself takes that course, so its history and recording
// show the failure.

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
		w.waiting = waitingPartition{state, w.cluster[e.Node], e.Mirror, e.Partition}
	}
}

// blocker is the answer to choice.Outage.
type blocker uint32

const (
	noBlocker blocker = iota
	replicaBlocks
	sourceBlocks
	coordinatorBlocks
	blockers
)

// tryOutage asks whether to try a lasting outage for the partition that has begun to wait, and ends the run with it if it fails.
func (r *Execution) tryOutage() {
	own := r.watchToChange()
	x := own.waiting
	own.waiting = waitingPartition{}
	odds := min(uint32(r.Options.Net.Outage)*uint32(waitWeights[x.state]), 1<<16-1)
	b := blocker(r.World.Choices().Int(choice.Outage, uint32(x.state), uint32(blockers), uint16(odds)))
	if b == noBlocker || r.FaultsEnd || own.cover.Over || r.World.Node(r.admin[x.cluster]) == nil || len(r.ViolatedProperties()) > 0 {
		return
	}
	down := r.blockingBrokers(x, b)
	if down == 0 || !r.meter.MayFork(r.World.Now()) {
		return
	}
	f := r.Fork(nil)
	f.failOverWithout(down, x)
	r.Result.Stopped = f.Result.Stopped
	own.holders.Store(0) // the fork has its own copy by now, and this run keeps its listeners
	if len(f.ViolatedProperties()) > 0 || f.Result.ReachedBound {
		r.failOverWithout(down, x)
	} else {
		r.meter.ChargeFork(&f.meter)
	}
	if b := f.watch().breach; b != nil && !r.failed() { // a hang is not tried again, and a crash need not recur
		r.World.EndWith(b.node, b.Breach)
		r.At.Phase = Finished
	}
}

// blockingBrokers returns the brokers that b stands for. Among the followers it prefers one that is already out of the ISR.
func (r *Execution) blockingBrokers(x waitingPartition, b blocker) id.Set {
	l := r.Ledger()
	switch b {
	case replicaBlocks:
		leader, _ := l.Leader(x.cluster, x.partition)
		followers := l.Replicas(x.cluster, x.partition).Without(leader)
		if absent := followers &^ l.ISR(x.cluster, x.partition); absent != 0 {
			followers = absent
		}
		return followers & -followers
	case sourceBlocks:
		source, _ := l.Source(x.cluster, x.mirror)
		return id.SetOf(r.brokersOf(source)...)
	default:
		return id.SetOf(r.Coordinator(x.cluster, x.mirror, x.partition))
	}
}

// failOverWithout replaces the remaining steps with a stop of the waiting topic and a liveness phase without some brokers.
func (r *Execution) failOverWithout(down id.Set, x waitingPartition) {
	failover := fmt.Sprintf("stop %s in %s/%s, with %v down for good", r.Names.Topic(x.partition.Topic), r.Names.Cluster(x.cluster),
		r.Names.Mirror(x.mirror), (&narrate.Teller{Names: &r.Names}).Brokers(down))
	r.cutShort("a lasting outage replaced the remaining steps: " + failover)
	if r.Options.Story != nil {
		r.Options.Story.step(r, r.At.Steps[r.At.Next].Number, "instead of the remaining steps: "+failover)
	}
	r.beforeChange()
	admin := r.admin[x.cluster]
	handle{r}.SendUnasked(x.cluster, &wire.MirrorTopicsRequest{Action: wire.StopMirrorTopics, Mirror: x.mirror,
		Topics: []id.Topic{x.partition.Topic}, Client: id.None}, 1)
	live.Without(handle{r}, down, func() bool { return !r.watch().calls.Busy(admin) })
	r.At.Phase = Finished
}
