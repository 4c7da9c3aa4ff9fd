package result

import (
	"cmp"
	"fmt"
	"slices"

	"mirrorsim/checkers/ledger"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/scenarios/diagnose/internal/lag"
	"mirrorsim/scenarios/diagnose/internal/timeline"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/expect"
)

// Headings for losses whose category has several causes.
const (
	deletedFromCopy  = "Deleted from the copy before its promotion"
	truncatedByStop  = "Copied, and then truncated by the stop"
	truncatedByStart = "Truncated when the cluster became a mirror"
	strayWrite       = "Written to a cluster on which production does not end"
)

// successor returns the cluster that took over from source, on the way to cluster on.
func (q *inquiry) successor(source, on id.Cluster) id.Cluster {
	next := on
	for _, f := range slices.Backward(q.report.Failovers) {
		if !f.Undone && f.Source == source {
			if next = f.Destination; next == on {
				break
			}
		}
	}
	return next
}

// reversed explains a record whose COMMIT marker a promoted cluster lacked. Cluster to was the first that took over.
func (q *inquiry) reversed(b expect.Breach, w *entry, to id.Cluster) cause {
	marker := q.markerOf(w)
	stop, promoted := q.promotionAfter(w.Moment, to)
	if marker == nil || stop == nil {
		return q.leftBehind(b, w, to)
	}
	latestOn := func(c id.Cluster) *entry {
		return q.ofPart.Last(promoted, func(e *entry) bool {
			return timeline.Committed.On(c)(e) && e.Batch.ProducerID == marker.Batch.ProducerID
		})
	}
	isLost := func(x *entry, until moment) bool {
		gone := cmp.Or(q.removal(timeline.LeftWithLeader, x.Cluster, x.From, x.Moment),
			q.removal(timeline.Truncated, x.Cluster, x.From, x.Moment))
		return gone != nil && gone.Order < until.Order
	}
	later, at := q.promotionAfter(promoted, b.On)
	switch copied, source := latestOn(to), latestOn(w.Cluster); {
	case later != nil && copied != nil && copied.From >= marker.From && !isLost(copied, at):
		c := blame(later, "it promoted %s before the mirror had copied their COMMIT marker from %s.", q.name(b.On), q.name(to))
		if start := q.ofTopic.Last(at, timeline.Desired(record.WantMirroring, b.On)); start != nil && q.faults.OutageAt(at, to, b.On) == nil {
			return q.adviseCatchUp(c, b.On, start.Moment, later)
		}
		return c
	case source == marker && isLost(marker, promoted):
		return q.faulted(b, w)
	}
	return q.leftBehind(b, w, to)
}

// adviseCatchUp adds the waits that let cluster to catch up between m and a stop, unless the scenario has them there.
func (q *inquiry) adviseCatchUp(c cause, to id.Cluster, m moment, stop *step) cause {
	if q.awaitsSameLog(to, m, stop.Moment) {
		return c
	}
	return c.advise("Stop the producers and add `until same-log` before %s.", stop.Ref())
}

// leftBehind explains why cluster to was promoted without the record of b. Unless that was lag, no cause calls it in flight or acceptable.
func (q *inquiry) leftBehind(b expect.Breach, w *entry, to id.Cluster) cause {
	v, since := q.judge(b, to), w.Moment
	restart := q.ofTopic.Last(q.log.End(), func(e *entry) bool {
		return timeline.Desired(record.WantMirroring, to)(e) && e.Time < v.Promoted
	})
	if restart != nil && restart.Order > since.Order {
		since = restart.Moment // any promotion before that was a drill
	}
	c := q.promotedWithout(b, w, to, since)
	switch {
	case v.Kind == lag.Halted:
		return q.behindHalt(v, b.Cluster, to)
	case v.Kind == lag.Unmirrored && v.OtherSource: // no step on the standby's own mirror would have helped
	case v.Kind == lag.InLimit || !c.acceptable:
		return c
	case v.Kind == lag.Stale:
		return q.fellBehind(v)
	}
	return blame(q.lastPromotion(to), "no mirror was copying from %s to %s at the promotion.", q.name(b.Cluster), q.name(to))
}

// promotedWithout names the step that kept cluster to from copying the record of b before its first promotion since a moment.
func (q *inquiry) promotedWithout(b expect.Breach, w *entry, to id.Cluster, since moment) cause {
	x := b.LostRecord
	stop, at := q.promotionAfter(since, to)
	if stop == nil {
		return q.writtenElsewhere(b, w)
	}
	if cut := q.removal(timeline.Truncated, to, x.Offset, at); cut != nil && cut.ByStop && q.isStopOf(cut, at) {
		return q.cutByStop(x, cut, stop).under(truncatedByStop)
	}
	if c, blocked := q.obstacle(w, x.Cluster, to, at, stop.String()+" promoted "+q.name(to)); blocked {
		if fault := q.faults.OutageSince(w.Moment, at, x.Cluster, to); c.acceptable && fault.Order > w.Order {
			c = q.caughtByFault(fault, w, to, at)
		}
		if c.Step == "" {
			c.Statement = stop.Statement()
		}
		return c
	}
	if stop.Order < w.Order {
		return q.writtenElsewhere(b, w)
	}
	if c, lost := q.lostWithLeader(x, w, to, stop, at); lost {
		return c
	}
	c := blame(stop, "it promoted %s before the mirror had caught up with %v.", q.name(to), q.producer(w))
	if writer, _ := q.writer(w); w.Batch != nil && w.Batch.Transactional {
		commit := q.steps.First(w.Moment, timeline.Is(func(a *format.Commit) bool { return a.Client == writer }))
		switch {
		case q.isProcessor(writer): // it commits by itself
		case commit == nil || commit.Order > stop.Order:
			return c.advise("Commit the transaction, and then add `until same-log`, both before %s.", stop.Ref())
		case commit.Order > since.Order:
			since = commit.Moment
		}
	}
	return q.adviseCatchUp(c, to, since, stop)
}

// isStopOf reports whether a truncation belongs to the stop that was accepted at m, and not to a later one.
func (q *inquiry) isStopOf(cut *entry, m moment) bool {
	change := q.ofTopic.Last(cut.Moment, timeline.DesiredChanged.On(cut.Cluster))
	return change != nil && change.Order == m.Order
}

// cutByStop explains why the record x was above the last stable offset, to which a stop has truncated the log.
func (q *inquiry) cutByStop(x ledger.LostRecord, cut *entry, stop *step) cause {
	here := q.name(cut.Cluster)
	if x.Offset < cut.HighWatermark {
		return blame(stop, "it truncated the log on %s to an open transaction.", here).
			advise("End every transaction before it, and let the mirror copy the markers.")
	}
	return blame(stop, "it truncated the records on %s, because a follower lacked them and the high watermark was still below them.", here).
		advise("Wait for the high watermark before it, with `until hw` on %s.", here)
}

// caughtByFault explains a record that was written before the fault that ended mirroring to cluster to. It was in flight only if the
// mirror was running when it was written. The cluster was promoted at the given moment.
func (q *inquiry) caughtByFault(fault *step, w *entry, to id.Cluster, promoted moment) cause {
	started := q.ofTopic.Last(fault.Moment, timeline.DesiredChanged.On(to))
	if started == nil || started.Desired == record.WantStopped {
		if late := q.ofTopic.Last(promoted, timeline.Desired(record.WantMirroring, to)); late != nil && late.Order > fault.Order {
			return blame(q.behind(late), "it started the mirror after %v, so nothing was copied.", fault).
				advise("End that fault, and add `until same-log` after %s.", q.behind(late).Ref())
		}
	}
	if started != nil && started.Order > w.Order {
		c := blame(q.behind(started), "the mirror had not caught up since this step when %v ended the copying.", fault)
		if q.awaitsSameLog(to, started.Moment, fault.Moment) {
			return c
		}
		return c.advise("Add `until same-log` after %s.", q.behind(started).Ref())
	}
	c := blame(fault, "the mirror had not copied the records yet. Mirroring is asynchronous, so no step can avoid that.")
	c.inFlight, c.acceptable = true, true
	return c
}

// deletedCopy explains why a promoted cluster had removed x, which production kept.
func (q *inquiry) deletedCopy(x ledger.LostRecord, w *entry, to id.Cluster) cause {
	c := blame(q.lastPromotion(to), "it promoted %s, which had removed its copy of the records.", q.name(to))
	if gone := q.removal(timeline.Expired, to, x.Offset, w.Moment); gone != nil {
		c = q.deleter(gone)
	}
	return c.under(deletedFromCopy)
}

// deleter blames the step that removed records from a copy, or else the step that left the copy with its config, if there is one.
func (q *inquiry) deleter(gone *entry) cause {
	here, remover := q.name(gone.Cluster), q.log.During(gone.Moment)
	if remover != nil && removes(remover) {
		return blame(remover, "it removed the records from %s, which was promoted later.", here)
	}
	if c, kept := q.keptConfig(gone); kept {
		return c
	}
	config := q.steps.Last(gone.Moment, timeline.Is(func(a *format.Config) bool {
		return a.On == here && q.steps.HasTopic(a.Topics) && (a.Key == "retention.ms" || a.Key == "cleanup.policy")
	}))
	return blame(cmp.Or(config, remover), "%s removed its copy of the records during %v, and was promoted later.", here, remover).
		advise("Give it the retention.ms and the cleanup.policy of production.")
}

// removes reports whether a step removes records itself, instead of waiting while they expire.
func removes(s *step) bool {
	switch s.Do.(type) {
	case *format.DeleteRecords, *format.Retention, *format.Compact:
		return true
	}
	return false
}

// obstacle says why cluster to was not mirroring the write w from source at m, when something happened that the clause then describes.
func (q *inquiry) obstacle(w *entry, source, to id.Cluster, m moment, then string) (c cause, blocked bool) {
	change := q.ofTopic.Last(m, timeline.DesiredChanged.On(to))
	fault, healthy := q.faults.OutageSince(w.Moment, m, source, to), m
	if start := q.faults.OutageSince(moment{}, m, source, to); start != nil {
		healthy = start.Moment // a failure after that follows from the fault, and a pause changes nothing
	}
	state := q.ofPart.Last(healthy, timeline.StateStored.On(to))
	discovers := change == nil && q.report.StayedOn != ledger.NoCluster || change != nil && change.Desired == record.WantMirroring
	created := q.steps.Last(m, func(s *step) bool {
		grow, grows := s.Do.(*format.CreatePartitions)
		create, creates := s.Do.(*format.CreateTopics)
		return grows && q.steps.HasTopic(grow.Topics) || creates && q.steps.HasTopic(create.Topics)
	})
	switch {
	case change == nil && state == nil && q.hadNamesake(to, m):
		return q.nameTaken(to, then), true
	case state == nil && discovers && created != nil && (change == nil || change.Order < created.Order):
		return blame(created, "the mirror had not found the new partitions when %s.", then).
			advise("It looks for them %s, so add %s after %s.",
				q.syncInterval().frequency(), q.syncInterval().WaitStep(), created.Ref()), true
	case change == nil && state == nil:
		return q.neverMirrored(to, m, then), true
	case change != nil && change.Desired == record.WantPaused && change.Order < healthy.Order:
		return blame(q.behind(change), "the mirror was still paused when %s.", then).
			advise(catchUpAroundPause), true
	case change != nil && change.Desired != record.WantMirroring && change.Desired != record.WantPaused:
		return q.notRestarted(source, to, change, m, then), true
	case state != nil && state.State == record.Failed:
		return q.stayedFailed(state, source, healthy, then), true
	case fault != nil:
		c = blame(fault, "the mirror could not copy from %s to %s from this step until %s.", q.name(source), q.name(to), then)
		c.acceptable = true
		return c, true
	}
	return cause{}, false
}

// notRestarted blames the last failover before m, after which no step started the mirror to cluster to again.
func (q *inquiry) notRestarted(source, to id.Cluster, stopped *entry, m moment, then string) cause {
	since := q.behind(stopped)
	if back := q.ofTopic.Last(m, timeline.Desired(record.WantStopped, source)); back != nil && back.Order > stopped.Order {
		since = q.behind(back)
	}
	return blame(since, "no `start` of the mirror from %s to %s follows this step, so nothing was being copied when %s.",
		q.name(source), q.name(to), then).
		advise("A `start` discards what was written only to %s, so add one only if the real clients are on %s.", q.name(to), q.name(source))
}

// writtenElsewhere explains a record that was written to a cluster on which production did not stay. If a start has truncated the
// record, the cause names that start, even if a refused stop came before the write.
func (q *inquiry) writtenElsewhere(b expect.Breach, w *entry) cause {
	produce, here := q.producer(w), q.name(w.Cluster)
	failover := q.ofTopic.Last(w.Moment, isStop)
	cut := q.truncationOf(b.LostRecord, w)
	failback := q.failedFailback(w, failover)
	var c cause
	switch {
	case failback != nil && cut == nil:
		c = blame(failback, "it failed with %v, so production had not returned to %s when %v wrote there.",
			q.steps.FailureOf(failback), here, produce)
		return q.adviseEndingDrill(c, q.behind(failover).String(), failover)
	case failback != nil:
		c = cut.blameStart(produce)
		c.text += fmt.Sprintf(" Before that write, %v had failed with %v.", failback, q.steps.FailureOf(failback))
		return q.adviseReversal(c, cut, b, afterFailedStop)
	case cut != nil && (failover == nil || failover.Cluster == w.Cluster):
		c = q.adviseReversal(cut.blameStart(produce), cut, b, forAnyWrite).under(truncatedByStart)
		writer, _ := q.writer(w)
		c.kind, c.acceptable = c.kind+writer, failover != nil
		return c
	case failover == nil:
		c = blame(produce, "it wrote to %s, where production does not end.", here).under(strayWrite)
	case failover.Cluster == w.Cluster:
		c = blame(produce, "it wrote to %s, which %v had promoted, but production does not end there and nothing mirrored the records.",
			here, q.behind(failover)).under(strayWrite)
		c = q.adviseFailback(c, b, w, failover)
		c.acceptable = true
	case cut == nil && q.clientsMoved(failover, w.Cluster, q.log.End()):
		c = q.adviseEndingDrill(q.adviseMovingProducer(q.blameLateWrite(produce, w, failover), failover), "that stop", failover)
	case cut == nil:
		c = q.blameLateWrite(produce, w, failover)
		if q.ofTopic.First(failover.Moment, timeline.Desired(record.WantMirroring, failover.Cluster)) == nil {
			c.text += " Nothing started that mirror again."
			c.awaitsStart = true
		}
		c = q.adviseMovingProducer(q.adviseEndingDrill(c, "that stop", failover), failover)
	case q.clientsMoved(failover, w.Cluster, cut.start.Moment) && q.namedBefore(cut) != cut.destination:
		c = q.adviseMovingProducer(q.blameLateWrite(produce, w, failover), failover).
			orElse(directionSection, "%s", cut.eachDirection("the direction of "+cut.start.String()))
		c = q.adviseReversal(c, cut, b, forLateWrite)
	default:
		c = cut.blameStart(produce).
			advise("If %v was a real failover, move that producer: %s.", q.behind(failover), UseClientOn(q.name(failover.Cluster)))
		return q.adviseReversal(c, cut, b, forLateWrite)
	}
	if produce != nil {
		c.client = produce.Writer() + " " + here
	}
	return c
}

// failedFailback returns the stop that was to bring production back before the write w, or nil. failover may be nil.
func (q *inquiry) failedFailback(w, failover *entry) *step {
	if failover == nil || failover.Cluster == w.Cluster {
		return nil
	}
	return q.steps.FailedStop(w.Cluster, failover.Moment, w.Moment)
}

// adviseEndingDrill adds the other reading of a failover, whose step the subject names.
func (q *inquiry) adviseEndingDrill(c cause, subject string, failover *entry) cause {
	const remedy = "If %s was only a drill, start its mirror again, which discards what was written only to %s."
	if c.likeliest == "" {
		return c.advise(remedy, subject, q.name(failover.Cluster))
	}
	return c.orElse(directionSection, remedy, subject, q.name(failover.Cluster))
}

// blameLateWrite blames a produce step that wrote to the old source of a failover.
func (q *inquiry) blameLateWrite(produce *step, w, failover *entry) cause {
	stop := q.behind(failover)
	c := blame(produce, "it wrote to %s after %v had moved production away.", q.name(w.Cluster), stop)
	if stop != nil {
		c.afterStop = stop.Line
	}
	return c
}

// adviseMovingProducer adds the reading that the promotion which a late write has followed was meant as a failover.
func (q *inquiry) adviseMovingProducer(c cause, failover *entry) cause {
	const remedy = "If that stop was a real failover, move this producer: %s."
	if c.likeliest == "" {
		return c.advise(remedy, UseClientOn(q.name(failover.Cluster)))
	}
	return c.orElse(directionSection, remedy, UseClientOn(q.name(failover.Cluster)))
}

// UseClientOn says how a runbook moves a producer. A client that only changes its address keeps a producer id that may be taken there.
func UseClientOn(cluster string) string {
	return "write to " + cluster + " with a client that is declared on " + cluster
}

// clientsMoved guesses whether a promotion was meant as a failover from cluster old, and not as a drill. The steps cannot decide that, so
// the cause names both readings. It was a failover if, until m, a group moved to the promoted cluster, or that cluster took a third of the
// topic's records, or if it took any and is failed back from.
func (q *inquiry) clientsMoved(promotion *entry, old id.Cluster, m moment) bool {
	promoted, produced, readOnOld := q.name(promotion.Cluster), map[string]int{}, map[string]bool{}
	for _, s := range q.steps.Effective() {
		between := promotion.Order < s.Order && s.Order < m.Order
		switch a := s.Do.(type) {
		case *format.Produce:
			if between && a.To.Topic == q.topic {
				produced[a.To.Cluster] += a.Count
			}
		case *format.Consume:
			if between && a.From.Cluster == promoted && readOnOld[a.Client] {
				return true
			}
			readOnOld[a.Client] = readOnOld[a.Client] || a.From.Cluster == q.name(old)
		}
	}
	failedBack := q.ofTopic.First(m, timeline.Desired(record.WantStopped, old)) != nil
	return produced[promoted] > 0 && (failedBack || 2*produced[promoted] >= produced[q.name(old)])
}
