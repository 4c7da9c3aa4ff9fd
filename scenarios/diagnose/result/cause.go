package result

import (
	"cmp"
	"slices"

	"mirrorsim/checkers/ledger"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/scenarios/diagnose/internal/timeline"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/expect"
)

// causeOf explains a breach other than a skip.
func (q *inquiry) causeOf(b expect.Breach) cause {
	x, on := b.LostRecord, b.On
	if b.Category == ledger.LossNotMirrored && q.wasNotCopiedAgain(b) {
		return q.notCopiedAgain(on)
	}
	if q.timeline == nil {
		return cause{}
	}
	w := q.writeOf(x)
	switch b.Category {
	case ledger.LossNotMirrored:
		if b.DeletedByCopy {
			return q.deletedCopy(x, w, q.successor(x.Cluster, on))
		}
		return q.leftBehind(b, w, q.successor(x.Cluster, on))
	case ledger.LossReversed:
		return q.reversed(b, w, q.successor(x.Cluster, on))
	case ledger.LossWrittenAfter:
		names := timeline.Is(func(*format.Production) bool { return true }) // what such a step leaves behind is in LossNotMirrored
		if stop, _ := q.promotionAfter(w.Moment, on); stop != nil && !names(stop) && on != w.Cluster {
			return q.leftBehind(b, w, on)
		}
		return q.writtenElsewhere(b, w)
	case ledger.LossDiscarded, ledger.LossTrimmed:
		return q.writtenElsewhere(b, w)
	case ledger.LossOvertaken:
		return q.expiry(w, x.Offset, on, "the records")
	case ledger.LossTombstoneExpired:
		return q.expiry(w, x.Offset, on, "the tombstone")
	case ledger.LossUndeleted:
		return q.missedTombstone(x, w)
	case ledger.LossMarkerExpired:
		return q.expiry(w, -1, x.Cluster, "the COMMIT marker")
	case ledger.LossExpiredEarly:
		if c, kept := q.keptConfig(q.removal(timeline.Expired, x.Cluster, x.Offset, w.Moment)); kept {
			return c
		}
		return blame(q.lastPromotion(x.Cluster),
			"it promoted %s before the metadata sync had copied the topic's configs.", q.name(x.Cluster)).
			advise("Add %s before it.", q.syncInterval().WaitStep())
	case ledger.LossCutByStop:
		stop, _ := q.promotionAfter(w.Moment, x.Cluster)
		if cut := q.removal(timeline.Truncated, x.Cluster, x.Offset, w.Moment); cut != nil && cut.ByStop {
			return q.cutByStop(x, cut, stop)
		}
		return blame(stop, "it truncated the log to an open transaction.").
			advise("End every transaction before it.")
	case ledger.LossTopicDeleted:
		return q.deletedTopic(w, on)
	case ledger.LossNeverStored:
		return blame(nil, "another producer with the same ID, epoch and sequence had written a batch before.")
	case ledger.LossUnavailable:
		return q.unavailable(b)
	case ledger.LossUnexplained:
		return q.unexplained(x, w)
	}
	return q.faulted(b, w)
}

// missedTombstone explains why a cluster keeps the value x.
func (q *inquiry) missedTombstone(x ledger.LostRecord, w *entry) cause {
	deletes := func(r record.Record) bool { return r.Key == x.Key && r.Tombstone() }
	t := q.ofPart.First(w.Moment, func(e *entry) bool {
		return e.Kind == timeline.Written && slices.ContainsFunc(e.Batch.Records, deletes)
	})
	if t == nil {
		return q.expiry(w, -1, x.Cluster, "the tombstone")
	}
	return q.expiry(t, t.Batch.OffsetOf(slices.IndexFunc(t.Batch.Records, deletes)), x.Cluster, "the tombstone")
}

// expiry explains why the cluster of w removed an offset before cluster to had copied it. An offset of -1 stands for any later one.
func (q *inquiry) expiry(w *entry, offset int64, to id.Cluster, what string) cause {
	gone := q.removal(timeline.Expired, w.Cluster, offset, w.Moment)
	if offset < 0 {
		gone = q.ofPart.First(w.Moment, func(e *entry) bool { return e.Kind == timeline.Expired && e.From >= w.To })
	}
	if gone == nil {
		return blame(nil, "%s expired before the copy was made.", what)
	}
	remover, source := q.log.During(gone.Moment), q.name(gone.Cluster)
	if to == gone.Cluster { // production never left, so look for the mirror that lacks the records
		elsewhere := func(e *entry) bool { return e.Kind == timeline.DesiredChanged && e.Cluster != to }
		if mirror := q.ofTopic.Last(gone.Moment, elsewhere); mirror != nil {
			to = mirror.Cluster
		}
	}
	if change := q.ofTopic.Last(gone.Moment, timeline.DesiredChanged.On(to)); change != nil && change.Desired != record.WantStopped {
		if c, blocked := q.obstacle(w, gone.Cluster, to, gone.Moment, source+" removed "+what+", during "+remover.String()); blocked {
			c.acceptable = false
			return c
		}
	}
	if remover != nil && removes(remover) {
		c := blame(remover, "it removed %s from %s before every copy was made.", what, source)
		if q.awaitsSameLog(to, w.Moment, remover.Moment) {
			return c
		}
		return c.advise("Add `until same-log` before it.")
	}
	config := record.DeleteRetentionMs
	if what == "the records" {
		config = record.RetentionMs
	}
	const expired = "%s expired on %s during this step, before the copy on %s was made.%s"
	return blame(remover, expired, what, source, q.name(to), q.configAt(config, gone)).
		advise("Start mirroring sooner, or raise %v.", config)
}

// wasNotCopiedAgain reports whether a mirror has truncated the record of b although its source had it, and still lacks it.
func (q *inquiry) wasNotCopiedAgain(b expect.Breach) bool {
	if q.uncopied == nil {
		q.uncopied = map[expect.Record]bool{}
		for _, x := range q.report.NotCopiedAgain {
			q.uncopied[expect.RecordOf(b.Partition, x)] = true
		}
	}
	return q.uncopied[b.Record()]
}

// notCopiedAgain explains a record that cluster c had copied, and then truncated.
func (q *inquiry) notCopiedAgain(c id.Cluster) cause {
	const heading = "Truncated by a mirror, which was promoted before it had them again"
	if q.timeline == nil {
		return cause{}.under(heading)
	}
	return blame(q.lastPromotion(c), "it promoted %s before the mirror had copied the truncated records again.", q.name(c)).under(heading)
}

func (q *inquiry) deletedTopic(w *entry, from id.Cluster) cause {
	deletion := func(c id.Cluster) *step {
		return q.steps.First(w.Moment, timeline.Is(func(a *format.DeleteTopics) bool {
			return a.On == q.name(c) && q.steps.HasTopic(a.Topics)
		}))
	}
	return blame(cmp.Or(deletion(from), deletion(w.Cluster)),
		"it deleted the topic, and no cluster in production has a copy of the records.")
}

func (q *inquiry) unavailable(b expect.Breach) cause {
	s := cmp.Or(q.shutdownByLive(b), q.faults.OutageAt(q.log.End(), b.On, b.On), q.faults.OutageAt(q.log.End(), b.Cluster, b.On),
		q.lastInOutage(b.On))
	if stop := q.stopThatMissed(b.On); stop != nil {
		return blame(s, "the records were %s. Their topic did not fail over, because %s does not cover it.", b.Why, Cite(stop))
	}
	return blame(s, "the records were %s.", b.Why)
}

// shutdownByLive returns the live step if it has shut down a broker that has the record of b, and otherwise nil.
func (q *inquiry) shutdownByLive(b expect.Breach) *step {
	live := q.log.During(q.log.End())
	if live == nil || !timeline.Is(func(a *format.Live) bool { return len(a.Core) > 0 && !a.KeepFaults })(live) {
		return nil
	}
	shutdown := q.log.Members.First(live.Moment, func(e *entry) bool {
		if e.Kind != timeline.MemberCrashed || q.ledger.Cluster(e.Group) != b.On || !q.ledger.Nodes[e.Group].Down {
			return false
		}
		log := q.ledger.Log(e.Group, b.Partition)
		return log != nil && log.End > b.Offset
	})
	if shutdown == nil {
		return nil
	}
	return live
}

// lastInOutage returns the last fault that has put a node of cluster c out of service during the outage with which it ends, or nil.
func (q *inquiry) lastInOutage(c id.Cluster) *step {
	began := q.timeline.Service.OutageStart(c, q.report.Partition)
	if began == nil {
		return nil
	}
	return latest(q.faults.Between(began.Moment, q.log.End(), func(s *step) bool { return q.faults.TakesDown(s, c, q.log.End()) }))
}

// stopThatMissed remembers the result of [timeline.Timeline.StopThatMissed], which every unavailable record asks for.
func (q *inquiry) stopThatMissed(source id.Cluster) *format.Step {
	stop, known := q.missedBy[source]
	if !known {
		stop = q.timeline.StopThatMissed(source, q.report.Partition)
		q.missedBy[source] = stop
	}
	return stop
}

func (q *inquiry) unexplained(x ledger.LostRecord, w *entry) cause {
	if cut := q.truncationOf(x, w); cut != nil && q.removal(timeline.Truncated, x.Cluster, x.Offset, w.Moment) != nil {
		return blame(cut.start, "it made %s a copy of %s, which lacks the records. No failover explains that.", cut.destination, cut.source)
	}
	return blame(nil, "no step explains it, so see the violation.")
}
