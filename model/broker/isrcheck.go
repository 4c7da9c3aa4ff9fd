package broker

import (
	"mirrorsim/model/node"
	"mirrorsim/model/replica"
)

// Kafka checks the ISRs of all partitions that a broker leads every half of replica.lag.time.max.ms. The model runs only the checks that
// may find a late follower, so that an idle broker costs nothing. The phase of Kafka's timer is arbitrary, so the schedule decides when in
// the next period the check comes. By default it comes late, which shows about the longest wait that a write can have.

// scheduleISRCheck arms timerISRCheck if this step has found a late follower.
func (b *Broker) scheduleISRCheck(env *replica.Env) {
	if !env.NeedsISRCheck || b.isrCheckDue {
		return
	}
	b.isrCheckDue = true
	period := env.Settings.ReplicaLag / 2
	margin := period / 16 // followers that fail together become late up to one fetch apart
	latest, earliest := period-margin, margin
	check := node.TimerOp{Timer: node.Timer{Kind: timerISRCheck}, After: latest, Jitter: earliest - latest, Unordered: true}
	env.Out.Timers = append(env.Out.Timers, check)
}

// checkISRs handles timerISRCheck.
func (b *Broker) checkISRs(env *replica.Env) {
	b.isrCheckDue = false
	for _, r := range b.replicas {
		r.CheckISR(env)
	}
}
