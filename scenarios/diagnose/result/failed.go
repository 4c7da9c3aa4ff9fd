package result

import (
	"cmp"
	"slices"

	"mirrorsim/checkers/ledger"
	"mirrorsim/faults"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/scenarios/diagnose/internal/timeline"
	"mirrorsim/scenarios/format"
)

// stayedFailed explains a mirror from source that stored a failure and was still FAILED at m, before something happened that the clause
// then describes. It advises a recover only for a cause that has ended, or together with the step that ends it.
func (q *stoppages) stayedFailed(failure *entry, source id.Cluster, m moment, then string) cause {
	standby := failure.Cluster
	if start := q.ofTopic.Last(failure.Moment, timeline.DesiredChanged.On(standby)); start != nil && start.Source != ledger.NoCluster {
		source = start.Source // in a chain, that is not the cluster that took the write
	}
	since := q.log.MomentAt(failure.Time - timeline.LongestFetch) // a request can time out after its fault has ended
	candidates := q.faults.Between(since, failure.Moment, func(s *step) bool { return q.canCause(s, failure, source) })
	fault := sole(candidates)
	if failure.Reason == record.SourceUnreachable {
		fault = cmp.Or(q.faults.OutageAt(failure.Moment, source, standby), fault)
	}
	c := blame(fault, "the mirror failed after this step, and was still FAILED when %s.", then)
	switch {
	case fault == nil && failure.Reason == record.SourceUnreachable:
		c = blame(nil, "the mirror got no response from %s, and was still FAILED when %s.", q.name(source), then)
	case fault == nil:
		c = blame(nil, "the mirror had failed (%v), and was still FAILED when %s.", failure.Reason, then)
	default:
		candidates = []*step{fault}
	}
	lasts := slices.ContainsFunc(candidates, func(s *step) bool { return !q.faults.Healed(s, s.Do.(*format.Fault), m) })
	damage := q.ofPart.Last(failure.Moment, timeline.Corrupted.On(source))
	if lasts && failure.Reason == record.CorruptBatch && damage != nil {
		if moved := q.ofPart.First(damage.Moment, timeline.LeaderMoved.On(source)); moved == nil || moved.Order > m.Order {
			return q.adviseIntactLeader(c, damage, fault)
		}
		lasts = false
	}
	switch {
	case len(candidates) == 0:
		return c
	case lasts:
		c = c.advise("End the fault, and then `recover` the mirror and let it catch up.")
	default:
		c = c.advise("Add a `recover` once the fault has ended, and let the mirror catch up.")
	}
	return q.adviseRecoverBeforeStop(c, standby, failure.Moment)
}

// canCause reports whether the fault of step s can give a mirror from source the reason of a failure.
func (q *stoppages) canCause(s *step, failure *entry, source id.Cluster) bool {
	f := &s.Do.(*format.Fault).Plan.Fault
	switch failure.Reason {
	case record.CorruptBatch:
		partition, _ := f.Target.Leader()
		return f.Kind == faults.Corrupt && partition == q.partitionOn(source).String()
	case record.StorageError:
		return (f.Kind == faults.DiskFull || f.Kind == faults.DiskError) && q.faults.Touches(s, failure.Cluster, failure.Moment)
	case record.SourceUnreachable, record.StaleSource:
		cutsOffStandby := f.Target.Peer == "" && !f.Kind.Downs() && q.faults.Touches(s, failure.Cluster, failure.Moment)
		return f.Kind != faults.Corrupt && (q.faults.Touches(s, source, failure.Moment) || cutsOffStandby)
	}
	return false
}

// adviseIntactLeader adds the election that gets a mirror past a batch that a fault has corrupted, if a replica has it intact.
func (q *stoppages) adviseIntactLeader(c cause, damage *entry, fault *step) cause {
	for n := range id.Node(id.MaxBrokers) {
		if fault != nil && damage.Intact.Has(n) {
			election := &format.Elect{Partition: q.partitionOn(damage.Cluster), To: q.names.Node(n)}
			return c.advise("Only the leader's copy is corrupt, so add `%s` after %s, and let the mirror catch up.",
				election.AppendText(nil), fault.Ref())
		}
	}
	return c
}

// adviseRecoverBeforeStop completes the advice to recover a mirror, if the standby's next stop after m was left pending in FAILED.
func (q *stoppages) adviseRecoverBeforeStop(c cause, standby id.Cluster, m moment) cause {
	stop := q.ofTopic.First(m, timeline.Desired(record.WantStopped, standby))
	if stop == nil {
		return c
	}
	before := q.ofPart.Last(stop.Moment, timeline.StateStored.On(standby))
	after := q.ofPart.First(stop.Moment, timeline.StateStored.On(standby))
	foundFailed := before != nil && before.State == record.Failed
	appliedAtOnce := after != nil && after.State == record.Stopping
	if !foundFailed || appliedAtOnce {
		return c
	}
	return c.advise("Do that before the stop: a later `recover` completes the pending stop, and loses what the copy lacks.")
}
