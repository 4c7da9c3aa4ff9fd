package result

import (
	"cmp"
	"slices"

	"mirrorsim/checkers/ledger"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/expect"
)

// causeOf explains a breach other than a skip.
func (q *inquiry) causeOf(b expect.Breach) cause {
	x, on := b.LostRecord, b.On
	if b.Category == ledger.LossNotMirrored && q.wasNotCopiedAgain(b) {
		return q.notCopiedAgain(on)
	}
	if q.Journal == nil {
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
		names := is(func(*format.Production) bool { return true }) // what such a step leaves behind is in LossNotMirrored
		if stop, _ := q.promotionAfter(w.moment, on); stop != nil && !names(stop) && on != w.cluster {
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
		if c, kept := q.keptConfig(q.removal(expired, x.Cluster, x.Offset, w.moment)); kept {
			return c
		}
		return blame(q.lastPromotion(x.Cluster),
			"it promoted %s before the metadata sync had copied the topic's configs.", q.name(x.Cluster)).
			advise("Add %s before it.", q.syncInterval().WaitStep())
	case ledger.LossCutByStop:
		stop, _ := q.promotionAfter(w.moment, x.Cluster)
		if cut := q.removal(truncated, x.Cluster, x.Offset, w.moment); cut != nil && cut.byStop {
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
	t := first(q.ofPart, w.moment, func(e *entry) bool { return e.kind == written && slices.ContainsFunc(e.batch.Records, deletes) })
	if t == nil {
		return q.expiry(w, -1, x.Cluster, "the tombstone")
	}
	return q.expiry(t, t.batch.OffsetOf(slices.IndexFunc(t.batch.Records, deletes)), x.Cluster, "the tombstone")
}

// expiry explains why the cluster of w removed an offset before cluster to had copied it. An offset of -1 stands for any later one.
func (q *inquiry) expiry(w *entry, offset int64, to id.Cluster, what string) cause {
	gone := q.removal(expired, w.cluster, offset, w.moment)
	if offset < 0 {
		gone = first(q.ofPart, w.moment, func(e *entry) bool { return e.kind == expired && e.from >= w.to })
	}
	if gone == nil {
		return blame(nil, "%s expired before the copy was made.", what)
	}
	remover, source := q.during(gone.moment), q.name(gone.cluster)
	if to == gone.cluster { // production never left, so look for the mirror that lacks the records
		if mirror := last(q.ofTopic, gone.moment, func(e *entry) bool { return e.kind == desiredChanged && e.cluster != to }); mirror != nil {
			to = mirror.cluster
		}
	}
	if change := last(q.ofTopic, gone.moment, on(desiredChanged, to)); change != nil && change.desired != record.WantStopped {
		if c, blocked := q.obstacle(w, gone.cluster, to, gone.moment, source+" removed "+what+", during "+remover.String()); blocked {
			c.acceptable = false
			return c
		}
	}
	if remover != nil && removes(remover) {
		c := blame(remover, "it removed %s from %s before every copy was made.", what, source)
		if q.awaitsSameLog(to, w.moment, remover.moment) {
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
	if q.Journal == nil {
		return cause{}.under(heading)
	}
	return blame(q.lastPromotion(c), "it promoted %s before the mirror had copied the truncated records again.", q.name(c)).under(heading)
}

func (q *inquiry) deletedTopic(w *entry, from id.Cluster) cause {
	deletion := func(c id.Cluster) *step {
		return first(q.steps(), w.moment, is(func(a *format.DeleteTopics) bool { return a.On == q.name(c) && q.hasTopic(a.Topics) }))
	}
	return blame(cmp.Or(deletion(from), deletion(w.cluster)),
		"it deleted the topic, and no cluster in production has a copy of the records.")
}

func (q *inquiry) unavailable(b expect.Breach) cause {
	s := cmp.Or(q.shutdownByLive(b), q.outageAt(q.end(), b.On, b.On), q.outageAt(q.end(), b.Cluster, b.On), q.lastInOutage(b.On))
	if stop := q.stopThatMissed(b.On); stop != nil {
		return blame(s, "the records were %s. Their topic did not fail over, because %s does not cover it.", b.Why, Cite(stop))
	}
	return blame(s, "the records were %s.", b.Why)
}

// shutdownByLive returns the live step if it has shut down a broker that has the record of b, and otherwise nil.
func (q *inquiry) shutdownByLive(b expect.Breach) *step {
	live := q.during(q.end())
	if live == nil || !is(func(a *format.Live) bool { return len(a.Core) > 0 && !a.KeepFaults })(live) {
		return nil
	}
	shutdown := first(q.members, live.moment, func(e *entry) bool {
		if e.kind != memberCrashed || q.ledger.Cluster(e.group) != b.On || !q.ledger.Nodes[e.group].Down {
			return false
		}
		log := q.ledger.Log(e.group, b.Partition)
		return log != nil && log.End > b.Offset
	})
	if shutdown == nil {
		return nil
	}
	return live
}

// lastInOutage returns the last fault that has put a node of cluster c out of service during the outage with which it ends, or nil.
func (q *inquiry) lastInOutage(c id.Cluster) *step {
	began := q.outageStart(c)
	if began == nil {
		return nil
	}
	return latest(q.faultsBetween(began.moment, q.end(), func(s *step) bool { return q.takesDown(s, c, q.end()) }))
}

// stopThatMissed remembers the result of [Run.StopThatMissed], which every unavailable record asks for.
func (q *inquiry) stopThatMissed(source id.Cluster) *format.Step {
	stop, known := q.missedBy[source]
	if !known {
		stop = q.run.StopThatMissed(source, q.report.Partition)
		q.missedBy[source] = stop
	}
	return stop
}

func (q *inquiry) unexplained(x ledger.LostRecord, w *entry) cause {
	if cut := q.truncationOf(x, w); cut != nil && q.removal(truncated, x.Cluster, x.Offset, w.moment) != nil {
		return blame(cut.start, "it made %s a copy of %s, which lacks the records. No failover explains that.", cut.destination, cut.source)
	}
	return blame(nil, "no step explains it, so see the violation.")
}
