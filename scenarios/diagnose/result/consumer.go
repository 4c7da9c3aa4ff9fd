package result

import (
	"cmp"
	"fmt"

	"mirrorsim/checkers/ledger"
	"mirrorsim/model/record"
	"mirrorsim/scenarios/diagnose/internal/timeline"
	"mirrorsim/scenarios/format"
)

// causeOfConsumerSkip explains why a consumer without a group moved past a record.
func (q *inquiry) causeOfConsumerSkip(x ledger.MissedRecord) cause {
	if q.timeline == nil {
		return cause{}
	}
	here, write := q.name(x.Cluster), q.writeOf(x.LostRecord)
	moved := q.ofPart.First(write.Moment, func(e *entry) bool {
		return timeline.GroupMoved.On(x.Cluster)(e) && e.Group == x.Group && e.To > x.Offset
	})
	at := cmp.Or(moved, &entry{Moment: q.log.End()}).Moment
	consume := q.steps.Last(at, timeline.Is(func(a *format.Consume) bool {
		return a.Client == q.names.Node(x.Group) && (q.isPartition(a.From, x.Cluster) || a.From.Topic == format.AllTopics)
	}))
	if consume == nil {
		return blame(nil, "the consumer's position on %s was above records that it had not received.", here)
	}
	a := consume.Do.(*format.Consume)
	removal := cmp.Or(
		q.ofPart.Last(at, func(e *entry) bool { return timeline.Truncated.On(x.Cluster)(e) && e.From <= x.Offset }),
		q.ofTopic.Last(at, timeline.TopicRemoved.On(x.Cluster)))
	earlier := q.ofPart.Last(at, func(e *entry) bool { return timeline.GroupMoved.On(x.Cluster)(e) && e.Group == x.Group })
	hadOffset := a.Seeks || earlier != nil && earlier.Order > consume.Order // each consume step starts from scratch
	switch {
	case x.ByReset && a.Reset == format.Latest && !hadOffset:
		return blame(consume, "the consumer had no offset on %s, so it started at the end.", here).
			advise("Pass its offset with from=, or use reset=earliest.")
	case x.ByReset && a.Reset == format.Latest:
		return blame(consume, "the consumer's offset was outside the log on %s, so it went on at the end.", here).
			advise("Use reset=earliest.")
	case x.ByReset:
		return blame(consume, "%s had deleted the records when the consumer came to its log start offset.", here)
	case removal != nil && removal.Order > consume.Order:
		start := q.steps.Last(removal.Moment, q.steps.Request(format.StartTopics, x.Cluster))
		return blame(cmp.Or(start, q.log.During(removal.Moment)),
			"%s replaced its records below the consumer's position, and no new leader epoch made the consumer validate it.", here).
			advise("Restart the consumer afterwards, or use a group.")
	case a.Seeks:
		return blame(consume,
			"offset %d has no leader epoch, so nothing validated it, and the application cannot have read these records%s.",
			a.Offset, q.whenWritten(write)).
			advise("Start at the first of them, or discard the stored offset.")
	}
	return blame(consume, "the consumer's position on %s was above records that it had not received.", here)
}

// whenWritten returns a clause about records that were written to a promoted cluster, or "".
func (q *inquiry) whenWritten(write *entry) string {
	change := q.ofTopic.Last(write.Moment, timeline.DesiredChanged.On(write.Cluster))
	if change == nil || change.Desired != record.WantStopped {
		return ""
	}
	return fmt.Sprintf(", which were written to %s after the failover", q.name(write.Cluster))
}
