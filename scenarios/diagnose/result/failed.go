package result

import (
	"cmp"
	"slices"

	"mirrorsim/checkers/ledger"
	"mirrorsim/faults"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/scenarios/format"
)

// stayedFailed explains a mirror from source that stored a failure and was still FAILED at m, before something happened that the clause
// then describes. It advises a recover only for a cause that has ended, or together with the step that ends it.
func (q *inquiry) stayedFailed(failure *entry, source id.Cluster, m moment, then string) cause {
	standby := failure.cluster
	if start := last(q.ofTopic, failure.moment, on(desiredChanged, standby)); start != nil && start.source != ledger.NoCluster {
		source = start.source // in a chain, that is not the cluster that took the write
	}
	since := q.momentAt(failure.time - longestFetch) // a request can time out after its fault has ended
	candidates := q.faultsBetween(since, failure.moment, func(s *step) bool { return q.canCause(s, failure, source) })
	fault := sole(candidates)
	if failure.reason == record.SourceUnreachable {
		fault = cmp.Or(q.outageAt(failure.moment, source, standby), fault)
	}
	c := blame(fault, "the mirror failed after this step, and was still FAILED when %s.", then)
	switch {
	case fault == nil && failure.reason == record.SourceUnreachable:
		c = blame(nil, "the mirror got no response from %s, and was still FAILED when %s.", q.name(source), then)
	case fault == nil:
		c = blame(nil, "the mirror had failed (%v), and was still FAILED when %s.", failure.reason, then)
	default:
		candidates = []*step{fault}
	}
	lasts := slices.ContainsFunc(candidates, func(s *step) bool { return !q.healed(s, s.Do.(*format.Fault), m) })
	if damage := last(q.ofPart, failure.moment, on(corrupted, source)); lasts && failure.reason == record.CorruptBatch && damage != nil {
		if moved := first(q.ofPart, damage.moment, on(leaderMoved, source)); moved == nil || moved.order > m.order {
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
	return q.adviseRecoverBeforeStop(c, standby, failure.moment)
}

// canCause reports whether the fault of step s can give a mirror from source the reason of a failure.
func (q *inquiry) canCause(s *step, failure *entry, source id.Cluster) bool {
	f := &s.Do.(*format.Fault).Plan.Fault
	switch failure.reason {
	case record.CorruptBatch:
		partition, _ := f.Target.Leader()
		return f.Kind == faults.Corrupt && partition == q.partitionOn(source).String()
	case record.StorageError:
		return (f.Kind == faults.DiskFull || f.Kind == faults.DiskError) && q.touches(s, failure.cluster, failure.moment)
	case record.SourceUnreachable, record.StaleSource:
		cutsOffStandby := f.Target.Peer == "" && !f.Kind.Downs() && q.touches(s, failure.cluster, failure.moment)
		return f.Kind != faults.Corrupt && (q.touches(s, source, failure.moment) || cutsOffStandby)
	}
	return false
}

// adviseIntactLeader adds the election that gets a mirror past a batch that a fault has corrupted, if a replica has it intact.
func (q *inquiry) adviseIntactLeader(c cause, damage *entry, fault *step) cause {
	for n := range id.Node(id.MaxBrokers) {
		if fault != nil && damage.intact.Has(n) {
			election := &format.Elect{Partition: q.partitionOn(damage.cluster), To: q.names.Node(n)}
			return c.advise("Only the leader's copy is corrupt, so add `%s` after %s, and let the mirror catch up.",
				election.AppendText(nil), fault.ref())
		}
	}
	return c
}

// adviseRecoverBeforeStop completes the advice to recover a mirror, if the standby's next stop after m was left pending in FAILED.
func (q *inquiry) adviseRecoverBeforeStop(c cause, standby id.Cluster, m moment) cause {
	stop := first(q.ofTopic, m, desired(record.WantStopped, standby))
	if stop == nil {
		return c
	}
	before := last(q.ofPart, stop.moment, on(stateStored, standby))
	after := first(q.ofPart, stop.moment, on(stateStored, standby))
	foundFailed := before != nil && before.state == record.Failed
	appliedAtOnce := after != nil && after.state == record.Stopping
	if !foundFailed || appliedAtOnce {
		return c
	}
	return c.advise("Do that before the stop: a later `recover` completes the pending stop, and loses what the copy lacks.")
}
