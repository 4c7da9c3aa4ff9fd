package outcome

import (
	"slices"

	"mirrorsim/model/record"
	"mirrorsim/model/wire"
	"mirrorsim/scenarios/format"
)

// difference is the first step at which a run differs from the model.
type difference struct {
	*Script                   // up to that step
	trace                     Trace
	act                       format.Act
	before, actual, predicted Facts
}

// listed are the known differences between Revision and the December 2026 prototype.
var listed = []struct {
	name    string
	matches func(difference) bool
}{
	{"the prototype accepts a stop in FAILED", func(d difference) bool {
		a, ok := d.act.(*format.Operate)
		return ok && a.Request == format.StopTopics && d.actual.result() == "" && d.predicted.result() == refused && d.stopsFailed(a)
	}},
	{"the prototype fails a copy that skips to its source's log start offset", func(d difference) bool {
		return d.each(func(fact Name) bool {
			log, _ := d.actual[offsetsKind.of(fact.tp)].(offsets)
			return d.actual.State(fact.tp) == record.Failed && d.predicted.State(fact.tp) == record.Mirroring &&
				d.actual.isEmpty(fact.tp) && log.start > 0
		})
	}},
	{"the prototype does not copy a partition that is added on the source", func(d difference) bool {
		return d.each(func(fact Name) bool {
			first := format.TP{Cluster: fact.tp.Cluster, Topic: fact.tp.Topic}
			return !d.actual.hasLeader(fact.tp) && d.actual.State(first) != record.Unknown && d.addedElsewhere(fact.tp)
		})
	}},
	{"the prototype's leader reports a divergence to a follower whose epoch is not above the source's", func(d difference) bool {
		aligned := func(tp format.TP) bool {
			return d.predicted.State(tp) == record.Preparing && d.actual.State(tp) == record.Mirroring
		}
		unclean := Has(d.Steps, func(a *format.Elect) bool { return a.Unclean && aligned(a.Partition) })
		return d.act.Keyword() == "fault" && unclean
	}},
	{"the prototype has INVALID_CLUSTER_MIRROR_STATE for MIRROR_TOPIC_NOT_STOPPED", func(d difference) bool {
		return d.actual.result() == wire.InvalidClusterMirrorState.String() && d.predicted.result() == wire.MirrorTopicNotStopped.String() &&
			d.each(func(fact Name) bool { return fact.kind == resultKind })
	}},
	{"a transaction that ends on a read-only partition never completes, and blocks its transactional id", func(d difference) bool {
		a, ok := d.act.(*format.Produce)
		return ok && d.actual.result() == wire.RequestTimedOut.String() && d.endedReadOnly(a)
	}},
	{"the loop check fails a partition that was added on the promoted source, where it is UNKNOWN", func(d difference) bool {
		return d.each(func(fact Name) bool {
			return fact.kind == stateKind && d.actual.State(fact.tp) == record.Failed && d.addedAfterPromotion(fact.tp)
		})
	}},
}

// stopsFailed reports whether a stop names a topic with a partition that was FAILED, and that the brokers have now stopped.
func (d difference) stopsFailed(a *format.Operate) bool {
	return slices.ContainsFunc(d.Partitions, func(tp format.TP) bool {
		named := tp.Cluster == d.Scenario.FindMirror(a.Mirror).To && slices.Contains(a.Topics, tp.Topic)
		return named && d.before.State(tp) == record.Failed && d.actual.State(tp) == record.Stopped
	})
}

// addedElsewhere reports whether a step has added the partition of tp on another cluster.
func (d difference) addedElsewhere(tp format.TP) bool {
	return Has(d.Steps, func(a *format.CreatePartitions) bool {
		return a.On != tp.Cluster && slices.Contains(a.Topics, tp.Topic) && tp.Partition >= d.Scenario.TopicOf(a.On, tp.Topic).Partitions
	})
}

// addedAfterPromotion reports whether some cluster has the partition of tp without a mirror state, in a topic that is STOPPED there.
func (d difference) addedAfterPromotion(tp format.TP) bool {
	return slices.ContainsFunc(d.Partitions, func(source format.TP) bool {
		first := format.TP{Cluster: source.Cluster, Topic: source.Topic}
		return source.Topic == tp.Topic && source.Partition == tp.Partition &&
			d.actual.hasLeader(source) && d.actual.State(source) == record.Unknown && d.actual.State(first) == record.Stopped
	})
}

// endedReadOnly reports whether the producer has ended a transaction while the partition was a copy.
func (d difference) endedReadOnly(a *format.Produce) bool {
	for i, step := range d.Steps {
		ends := Has([]format.Step{step}, func(b *format.Commit) bool { return b.Client == a.Client }) ||
			Has([]format.Step{step}, func(b *format.Abort) bool { return b.Client == a.Client })
		if state := d.trace[i].State(a.To); ends && state != record.Unknown && state != record.Stopped {
			return true
		}
	}
	return false
}

// each reports whether f holds for every fact that differs.
func (d difference) each(f func(Name) bool) bool {
	return !slices.ContainsFunc(d.actual.Differing(d.predicted), func(fact Name) bool { return !f(fact) })
}

// explain names the listed difference at the last step of a trace, or returns "".
func (m *Model) explain(actual Trace, predicted Facts) string {
	step, soFar := len(actual)-1, *m.Script
	soFar.Steps = m.Steps[:step+1]
	d := difference{&soFar, actual, m.Steps[step].Do, actual[max(step-1, 0)], actual[step], predicted}
	for _, l := range listed {
		if l.matches(d) {
			return l.name
		}
	}
	return ""
}
