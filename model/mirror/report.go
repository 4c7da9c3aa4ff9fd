package mirror

import (
	"fmt"
	"slices"

	"mirrorsim/model/id"
	"mirrorsim/model/protocol"
	"mirrorsim/model/record"
	"mirrorsim/model/replica"
)

// Waits says what each unfinished partition waits for.
func (m *Manager) Waits(name func(id.Partition) string, env *replica.Env, yield func(string) bool) bool {
	for _, p := range m.partitions {
		if what := (leader{p, env, m}).stateAndWait(); what != "" && !yield(name(p.id)+" "+what) {
			return false
		}
	}
	return m.hosts.Waits(name, m.hostEnv(env), yield)
}

// WaitOf says what one partition waits for, as in "in STOPPING: ...". It returns "" if the partition does not wait.
func (m *Manager) WaitOf(x id.Partition, env *replica.Env) string {
	if p := m.find(x); p != nil {
		return leader{p, env, m}.stateAndWait()
	}
	return m.hosts.WaitOf(x, m.hostEnv(env))
}

func (l leader) stateAndWait() string {
	what := l.Waits()
	if what == "" {
		return ""
	}
	return "in " + l.stateName(l.state) + ": " + what
}

func (l leader) stateName(s record.State) string {
	return s.Name(&id.Names{LogAlignment: l.Config.SaysLogAlignment()})
}

func (l leader) Waits() string {
	switch {
	case l.wait.on == onFailpoint && !l.storing():
		return "held at a failpoint"
	case l.wait.on == onBackOff && l.activity != retryInPlace{}:
		return "backing off before a retry"
	case l.wait.on == onVerification:
		return "no fetch has confirmed that the log matches the source"
	case l.activity != nil:
		return l.activity.Waits(l)
	case len(l.store.queue) > 0:
		return (&transition{to: l.store.queue[0].State}).Waits(l)
	case l.fetcher.running && l.offsets.acked != nil:
		return l.offsets.Waits(l)
	case l.fetcher.running && l.fetcher.source == id.None:
		return "the source's leader is not known"
	case l.state == record.Failed:
		return l.failure.reason.String() + "; " + l.recoveryAdvice()
	case l.state == record.Unknown && l.desired == record.WantStopped:
		return "mirroring never started, and unknown-stop=illegal leaves the partition read-only"
	}
	return ""
}

// recoveryAdvice says how a partition leaves FAILED. It never suggests a stop that the protocol would refuse.
func (l leader) recoveryAdvice() string {
	reason := l.failure.reason
	needsStop := reason == record.SourceDeleted || reason == record.SourceReplaced || reason == record.PositionMissing
	switch {
	case l.willRetry():
		return "will retry"
	case needsStop && l.Config.ChecksActual() && !l.Config.StopAccepted(false, false):
		return "a stop would need stop-from=any"
	}
	return "to recover: " + reason.WayOut()
}

const (
	bumpPending       = "the leader epoch bump has not reached this broker's metadata"
	refillPending     = "the source has not returned the records of the compaction gaps"
	truncationPending = "replica node %d has not truncated yet"
)

func (*stateRead) Waits(leader) string { return "the coordinator has not returned the mirror state" }

func (retryInPlace) Waits(l leader) string { return l.failure.reason.String() + "; will retry" }

func (t *transition) Waits(l leader) string {
	return "the coordinator has not acknowledged the write of state " + l.stateName(t.to)
}

func (a *alignment) Waits(l leader) string {
	switch {
	case a.step == lookUpLocalLME:
		return "the local coordinators have not returned the last mirrored epoch"
	case a.pending.Waiting():
		return "the source has not returned the topic's configs"
	case a.step == lookUpSourceLME:
		return "the source has not returned the last mirrored epoch"
	case l.side.Filling():
		return refillPending
	case a.lacksMinISR(l):
		return "the ISR is smaller than min.insync.replicas"
	}
	return fmt.Sprintf(truncationPending, a.laggard(l))
}

func (*uncleanRecovery) Waits(l leader) string {
	if l.side.Filling() {
		return refillPending
	}
	return fmt.Sprintf(truncationPending, l.replica.Laggard(protocol.WaitAll, l.Env))
}

func (f *fencing) Waits(leader) string {
	if f.hasTarget {
		return bumpPending
	}
	return "the source has not returned its leader epoch"
}

func (s *stop) Waits(l leader) string {
	switch s.pending {
	case awaitHighWatermark:
		return "the high watermark has not reached the log end"
	case awaitLMEWrite:
		return "the coordinator has not acknowledged the last mirrored epoch"
	case awaitBump:
		return bumpPending
	case awaitTruncation:
		return fmt.Sprintf("replica node %d has not truncated to the last stable offset", l.replica.Laggard(protocol.WaitISR, l.Env))
	case awaitGroupOffsets:
		return l.offsets.Waits(l)
	case awaitNewLeader:
		return "the stop has given up, because an open transaction has no producer entry"
	}
	return "the ISR has not replicated the ABORT markers or the reset marker"
}

func (o *offsetLowering) Waits(l leader) string {
	i := slices.Index(o.acked, false)
	if i < 0 {
		return ""
	}
	led := "without a leader"
	if _, coordinator := l.groupCoordinator(i); coordinator != id.None {
		led = fmt.Sprint("led by node ", coordinator)
	}
	return fmt.Sprintf("__consumer_offsets-%d, %s, has not lowered the group offsets above the log end", i, led)
}
