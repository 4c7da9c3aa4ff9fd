package mirror

import (
	"mirrorsim/model/internal/reload"
	"mirrorsim/model/protocol"
	"mirrorsim/model/record"
)

// reloaded returns the partition as a new leader would load it from state and the LME of this run.
func (l leader) reloaded(state record.MirrorState) leader {
	res := l.last
	res.State, res.HasPosition = state, res.HasPosition && l.run.hasLME
	l.partition = &partition{id: l.id, replica: l.replica, mirror: l.mirror, desired: l.desired, last: l.last}
	l.load(&res)
	return l
}

// checkRecord asserts that a new leader that loads the record of t continues the same run, and would store the same record.
func (l leader) checkRecord(t transition) {
	r := t.record(l)
	next := l.reloaded(r)
	reload.Same("a new leader loads the run that was stored", &l.run, &next.run, "mirrorRun.verified") // true of this leader's log only
	reload.Same("a new leader stores the mirror state that it has loaded", &r, new(t.record(next)))
}

// checkIdle asserts that a new leader would load an idle partition from its last records, unless the coordinator ignored the write.
func (l leader) checkIdle() {
	stored := l.last.State
	sampled, busy := stored.StateEpoch%5 == 3, l.activity != nil || len(l.store.queue) > 0 || l.failure.retryDue
	if !sampled || busy || stored.State != l.state && !l.Config.IllegalEdgeIsError() {
		return
	}
	volatile := []string{"partition.entered", "partition.writable", "partition.wait", "partition.divergence", "partition.offsets",
		"partition.bumps", "partition.source", "partition.fetcher", "stateStore.fenced", "stateStore.wait", "mirrorRun.verified",
		"partition.side", "partition.newest"}
	unless := func(kept bool, field string) {
		if !kept {
			volatile = append(volatile, field)
		}
	}
	unless(l.Config.FailureIsState(), "partition.failure")
	unless(l.state == record.Failed, "failure.reason")
	unless(l.state == record.Failed && l.Config.WriteFence() >= protocol.FenceLeaderAndStateEpoch, "failure.from") // the coordinator sets it
	unless(stored.Attempts != record.NotRetryable, "failure.count")
	unless(stored.SourceCreatedAt != 0, "mirrorRun.sourceCreatedAt") // the first fetch response sets it, and the next write stores it
	reload.Same("a new leader loads the same mirror state", l.partition, l.reloaded(stored).partition, volatile...)
}
