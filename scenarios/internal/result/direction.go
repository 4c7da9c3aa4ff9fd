package result

import (
	"fmt"
	"slices"
	"strings"

	"mirrorsim/checkers/ledger"
	"mirrorsim/model/record"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/breach"
)

// truncation is a start whose log alignment has removed a record.
type truncation struct {
	start               *step
	source, destination string
	counts              *divergence // nil if the topic was mirroring in the initial state
}

// truncationOf returns the start whose alignment truncated x. It returns nil if there is none.
func (q *inquiry) truncationOf(x ledger.LostRecord, w *entry) *truncation {
	cut, removed := q.end(), q.removal(truncated, x.Cluster, x.Offset, w.moment)
	if removed != nil {
		cut = removed.moment
	}
	start := last(q.steps, cut, q.request(format.StartTopics, x.Cluster))
	if start == nil || removed == nil && start.order < w.order {
		return nil
	}
	return &truncation{
		start:       start,
		source:      q.mirrorOn(start.Do.(*format.Operate).Mirror, x.Cluster).From,
		destination: q.name(x.Cluster),
		counts:      lastDivergence(q.ofTopic, cut, x.Cluster),
	}
}

// eachDirection returns a sentence on what the start truncates and what the opposite one would, or "" if that was not counted. The
// subject names the start.
func (t *truncation) eachDirection(subject string) string {
	if t.counts == nil {
		return ""
	}
	n := t.counts.total
	return fmt.Sprintf("Of the committed records that differ, %s truncates %d on %s, "+
		"and the opposite one would truncate %d on %s.", subject, n.destination, t.destination, n.source, t.source)
}

// reversal is what a scenario and its logs say about mirroring in the opposite direction.
type reversal uint8

const (
	reversalRuledOut reversal = iota // the scenario means this direction, or has no other
	reversalNoBetter                 // it would truncate as many committed records, or more
	reversalAdvised
)

// judgeReversal decides whether to advise the opposite direction of the start that has truncated b. The scenario's own statements come
// before the counts, because a drill can write more than production does.
func (q *inquiry) judgeReversal(t *truncation, b breach.Breach) reversal {
	switch {
	case q.isAllowed(b), q.namesSource(t), q.isUnmodified(t.source):
		return reversalRuledOut
	case q.namedBefore(t) == t.destination:
		return reversalAdvised
	case t.counts == nil || t.counts.total.source >= t.counts.total.destination:
		return reversalNoBetter
	}
	for _, topic := range t.counts.topics { // the opposite start would truncate them all
		if topicInquiry(q.ledger, q.Journal, topic).namesSource(t) {
			return reversalRuledOut
		}
	}
	return reversalAdvised
}

// isUnmodified reports whether a cluster runs Kafka without mirroring, so that it cannot become a copy.
func (q *inquiry) isUnmodified(cluster string) bool {
	return slices.ContainsFunc(q.scenario.Clusters, func(c format.Cluster) bool { return c.Name == cluster && c.Unmodified })
}

// namesSource reports whether a production line names the source of a start, before or after it, with no stop in between.
func (q *inquiry) namesSource(t *truncation) bool {
	later, stop := first(q.steps, t.start.moment, q.namesProduction()), first(q.ofTopic, t.start.moment, q.stopsAtEitherEnd(t))
	if later != nil && later.Do.(*format.Production).On == t.source && (stop == nil || later.order < stop.order) {
		return true
	}
	return q.namedBefore(t) == t.source
}

// namedBefore returns the cluster that the last production line before a start names, or "" if a stop has moved production since.
func (q *inquiry) namedBefore(t *truncation) string {
	named, stop := last(q.steps, t.start.moment, q.namesProduction()), last(q.ofTopic, t.start.moment, q.stopsAtEitherEnd(t))
	if named == nil || stop != nil && named.order < stop.order {
		return ""
	}
	return named.Do.(*format.Production).On
}

// stopsAtEitherEnd matches the stops that decide between the two clusters of a start. A drill on a third one does not.
func (q *inquiry) stopsAtEitherEnd(t *truncation) func(*entry) bool {
	return func(e *entry) bool {
		return isStop(e) && (q.name(e.cluster) == t.source || q.name(e.cluster) == t.destination)
	}
}

func (q *inquiry) namesProduction() func(*step) bool {
	return is(func(a *format.Production) bool { return q.hasTopic(a.Topics) })
}

func isStop(e *entry) bool { return e.kind == desiredChanged && e.desired == record.WantStopped }

// blameStart blames the start for the records of a produce step.
func (t *truncation) blameStart(produce *step, r reversal) cause {
	c := blame(t.start, "it made %s a copy of %s, and so truncated what %v had written.", t.destination, t.source, produce)
	c.text = strings.TrimSpace(c.text + " " + t.eachDirection("this direction"))
	if r == reversalAdvised {
		return c.advise("To keep those records, mirror from %s to %s instead.", t.destination, t.source)
	}
	return c
}
