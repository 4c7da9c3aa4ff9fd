package result

import (
	"fmt"
	"strings"

	"mirrorsim/checkers/ledger"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/scenarios/diagnose/internal/timeline"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/expect"
)

// directions explains the records that were written to a cluster on which production did not stay.
type directions struct {
	*inquiry
}

// truncation is a start whose log alignment has removed a record.
type truncation struct {
	start               *step
	source, destination string
	counts              *timeline.Divergence // nil if the topic was mirroring in the initial state
}

// truncationOf returns the start whose alignment truncated x. It returns nil if there is none.
func (q *directions) truncationOf(x ledger.LostRecord, w *entry) *truncation {
	cut, removed := q.log.End(), q.removal(timeline.Truncated, x.Cluster, x.Offset, w.Moment)
	if removed != nil {
		cut = removed.Moment
	}
	start := q.steps.Last(cut, q.steps.Request(format.StartTopics, x.Cluster))
	if start == nil || removed == nil && start.Order < w.Order {
		return nil
	}
	return &truncation{
		start:       start,
		source:      q.steps.MirrorOn(start.Do.(*format.Operate).Mirror, x.Cluster).From,
		destination: q.name(x.Cluster),
		counts:      timeline.LastDivergence(q.ofTopic, cut, x.Cluster),
	}
}

// eachDirection says what the start truncates and what the opposite one would. It returns "" if that was not counted. The subject names
// the start.
func (t *truncation) eachDirection(subject string) string {
	if t.counts == nil {
		return ""
	}
	n := t.counts.Total
	text := fmt.Sprintf("Of the committed records that differ, %s truncates %d on %s, "+
		"and the opposite one would truncate %d on %s.", subject, n.Destination, t.destination, n.Source, t.source)
	if topics := len(t.counts.Topics); topics > 1 {
		text += fmt.Sprintf(" Both counts are totals for %d topics.", topics)
	}
	return text
}

// namedBefore returns the cluster that the last production line before a start names, or "" if a stop has moved production since.
func (q *directions) namedBefore(t *truncation) string {
	named, stop := q.steps.Last(t.start.Moment, q.namesProduction()), q.ofTopic.Last(t.start.Moment, q.stopsAtEitherEnd(t))
	if named == nil || stop != nil && named.Order < stop.Order {
		return ""
	}
	return named.Do.(*format.Production).On
}

// stopsAtEitherEnd matches the stops that decide between the two clusters of a start. A drill on a third one does not.
func (q *directions) stopsAtEitherEnd(t *truncation) func(*entry) bool {
	return func(e *entry) bool {
		return isStop(e) && (q.name(e.Cluster) == t.source || q.name(e.Cluster) == t.destination)
	}
}

func (q *directions) namesProduction() func(*step) bool {
	return timeline.Is(func(a *format.Production) bool { return q.steps.HasTopic(a.Topics) })
}

func isStop(e *entry) bool {
	return e.Kind == timeline.DesiredChanged && e.Desired == record.WantStopped
}

// blameStart blames the start for the records of a produce step.
func (t *truncation) blameStart(produce *step) cause {
	c := blame(t.start, "it made %s a copy of %s, and so truncated what %v had written.", t.destination, t.source, produce)
	c.counts = t.eachDirection("this direction")
	return c
}

// writtenElsewhere explains a record that was written to a cluster on which production did not stay. If a start has truncated the
// record, the cause names that start, even if a refused stop came before the write.
func (q *directions) writtenElsewhere(b expect.Breach, w *entry) cause {
	produce, here := q.producer(w), q.name(w.Cluster)
	failover := q.ofTopic.Last(w.Moment, isStop)
	cut := q.truncationOf(b.LostRecord, w)
	failback := q.failedFailback(w, failover)
	var c cause
	switch {
	case failback != nil && cut == nil:
		return blame(failback, "it failed with %v, so production had not returned to %s when %v wrote there.",
			q.steps.FailureOf(failback), here, produce)
	case failback != nil:
		c = cut.blameStart(produce)
		c.text += fmt.Sprintf(" Before that write, %v had failed with %v.", failback, q.steps.FailureOf(failback))
		return c
	case cut != nil && (failover == nil || failover.Cluster == w.Cluster):
		c = cut.blameStart(produce).under(truncatedByStart)
		writer, _ := q.writer(w)
		c.kind, c.acceptable = c.kind+writer, failover != nil
		return c
	case failover == nil:
		c = blame(produce, "it wrote to %s, where production does not end.%s", here, q.finalProductionLine(b.On)).under(strayWrite)
	case failover.Cluster == w.Cluster:
		c = blame(produce, "it wrote to %s, which %v had promoted, but production does not end there and nothing mirrored the records.%s",
			here, q.behind(failover), q.finalProductionLine(b.On)).under(strayWrite)
		c.acceptable = true
	case cut == nil && q.clientsMoved(failover, w.Cluster, q.log.End()):
		c = q.blameLateWrite(produce, w, failover)
	case cut == nil:
		c = q.blameLateWrite(produce, w, failover)
		if q.ofTopic.First(failover.Moment, timeline.Desired(record.WantMirroring, failover.Cluster)) == nil {
			c.text = strings.TrimSuffix(c.text, ".") + ", and nothing started that mirror again."
			c.awaitsStart = true
		}
	case q.clientsMoved(failover, w.Cluster, cut.start.Moment) && q.namedBefore(cut) != cut.destination:
		c = q.blameLateWrite(produce, w, failover)
	default:
		return cut.blameStart(produce)
	}
	if produce != nil {
		c.client = produce.Writer() + " " + here
	}
	return c
}

// finalProductionLine returns a further sentence with the production line that has put production on cluster c. It returns "" if there
// is none, or if a stop has followed it.
func (q *directions) finalProductionLine(c id.Cluster) string {
	named := q.steps.Last(q.log.End(), q.namesProduction())
	if named == nil || named.Do.(*format.Production).On != q.name(c) || q.ofTopic.First(named.Moment, isStop) != nil {
		return ""
	}
	return fmt.Sprintf(" Production ends on %s because of %v.", q.name(c), named)
}

// failedFailback returns the stop that was to bring production back before the write w, or nil. failover may be nil.
func (q *directions) failedFailback(w, failover *entry) *step {
	if failover == nil || failover.Cluster == w.Cluster {
		return nil
	}
	return q.steps.FailedStop(w.Cluster, failover.Moment, w.Moment)
}

// blameLateWrite blames a produce step that wrote to the old source of a failover.
func (q *directions) blameLateWrite(produce *step, w, failover *entry) cause {
	stop := q.behind(failover)
	c := blame(produce, "it wrote to %s after %v had moved production away.", q.name(w.Cluster), stop)
	if stop != nil {
		c.afterStop = stop.Line
	}
	return c
}

// clientsMoved guesses whether a promotion was meant as a failover from cluster old, and not as a drill. That only decides which step
// is blamed. It was a failover if, until m, a group moved to the promoted cluster, or that cluster took a third of the
// topic's records, or if it took any and is failed back from.
func (q *directions) clientsMoved(promotion *entry, old id.Cluster, m moment) bool {
	promoted, produced, readOnOld := q.name(promotion.Cluster), map[string]int{}, map[string]bool{}
	for _, s := range q.steps.Effective() {
		between := promotion.Order < s.Order && s.Order < m.Order
		switch a := s.Do.(type) {
		case *format.Produce:
			if between && a.Writes(q.topic, format.AllPartitions) {
				produced[a.To.Cluster] += max(a.Count, 1)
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

func (q *directions) unexplained(x ledger.LostRecord, w *entry) cause {
	if cut := q.truncationOf(x, w); cut != nil && q.removal(timeline.Truncated, x.Cluster, x.Offset, w.Moment) != nil {
		return blame(cut.start, "it made %s a copy of %s, which lacks the records. No failover explains that.", cut.destination, cut.source)
	}
	return blame(nil, "no step explains it, so see the violation.")
}
