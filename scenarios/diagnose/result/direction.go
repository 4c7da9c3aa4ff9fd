package result

import (
	"fmt"
	"slices"

	"mirrorsim/checkers/ledger"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/scenarios/diagnose/internal/timeline"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/expect"
)

// directionSection is the section of the runbook reference with the remedies for records that were written to the wrong side.
const directionSection = "records-on-the-wrong-cluster"

// truncation is a start whose log alignment has removed a record.
type truncation struct {
	start               *step
	source, destination string
	counts              *timeline.Divergence // nil if the topic was mirroring in the initial state
}

// truncationOf returns the start whose alignment truncated x. It returns nil if there is none.
func (q *inquiry) truncationOf(x ledger.LostRecord, w *entry) *truncation {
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

// mayBeBackwards reports whether the scenario leaves open that the start which truncated b has the wrong direction. Counts cannot decide
// that: a drill can write more than production does, and a dead source can hold more than its successor. The scenario rules a
// reversal out if it allows the loss, if a production line names the mirror's source, or if that source cannot become a copy.
func (q *inquiry) mayBeBackwards(t *truncation, b expect.Breach) bool {
	return !q.timeline.Allowances.Allow(b) && q.namedBefore(t) != t.source && !q.isUnmodified(t.source)
}

// A reversalLead begins the sentence that advises the opposite direction.
type reversalLead string

const (
	forAnyWrite reversalLead = "If"
	// After a real failover, a forgotten producer on the old source is a real client too, but reversing would truncate production.
	forLateWrite reversalLead = "If that stop was only a drill, and"
	// The same, in a paragraph whose latest stop is another one.
	afterFailedStop reversalLead = "If the failover was only a drill, and"
)

// adviseReversal adds the advice to mirror in the opposite direction, unless the scenario rules that out. Only the user knows whether its
// condition holds. It may hold for one topic of the start and not for another, and the clients may have moved since they wrote. The stop
// has a condition of its own: after a drill the clients stay where they are, and a stop would be a failover.
func (q *inquiry) adviseReversal(c cause, t *truncation, b expect.Breach, lead reversalLead) cause {
	if !q.mayBeBackwards(t, b) {
		return c
	}
	const reversal = "%[1]s an affected topic's real clients were on %[2]s when those records were written, " +
		"mirror only that topic from %[2]s to %[3]s instead."
	if c.likeliest == "" {
		c = c.advise(reversal, lead, t.destination, t.source)
	} else {
		c = c.orElse(directionSection, reversal, lead, t.destination, t.source)
	}
	return c.orElse(directionSection, "If those clients are to move to %s, close them first, wait for MIRRORING, "+
		"add `until same-log` and then %s for the offset sync, `stop` the topic in that mirror, and add `until writable`.",
		t.source, q.syncInterval().WaitStep())
}

// adviseFailback adds the advice to mirror the write w back from a promoted cluster. The failback must follow w, and precede the
// return of production, whose writes it would truncate. There is no advice if the scenario has no such place, or accepts the loss.
func (q *inquiry) adviseFailback(c cause, b expect.Breach, w, promotion *entry) cause {
	promoted, home := q.name(w.Cluster), q.name(b.On)
	back := q.returnTo(b.On, promotion.Moment)
	if back == nil || back.Order < w.Order || q.timeline.Allowances.Allow(b) || q.isUnmodified(home) {
		return c
	}
	return c.advise("If they are real records, they need a reverse mirror before production returns. Before %[1]v, `start` the topic in "+
		"a mirror from %[2]s to %[3]s, which discards what was written only to %[3]s. Wait for MIRRORING, add %[4]s and `until same-log`, "+
		"then `stop` it and add `until writable`.", back, promoted, home, q.syncInterval().WaitStep())
}

// returnTo returns the first step after m that names cluster c as the topic's production or writes to the topic there, or nil.
func (q *inquiry) returnTo(c id.Cluster, m moment) *step {
	return q.steps.First(m, func(s *step) bool {
		switch a := s.Do.(type) {
		case *format.Production:
			return a.On == q.name(c) && q.steps.HasTopic(a.Topics)
		case *format.Produce:
			return a.To.Cluster == q.name(c) && q.steps.HasTopic([]string{a.To.Topic})
		case *format.Process:
			return a.From.Cluster == q.name(c) && q.steps.HasTopic(a.To)
		}
		return false
	})
}

// isUnmodified reports whether a cluster runs Kafka without mirroring, so that it cannot become a copy.
func (q *inquiry) isUnmodified(cluster string) bool {
	return slices.ContainsFunc(q.scenario.Clusters, func(c format.Cluster) bool { return c.Name == cluster && c.Unmodified })
}

// namedBefore returns the cluster that the last production line before a start names, or "" if a stop has moved production since.
func (q *inquiry) namedBefore(t *truncation) string {
	named, stop := q.steps.Last(t.start.Moment, q.namesProduction()), q.ofTopic.Last(t.start.Moment, q.stopsAtEitherEnd(t))
	if named == nil || stop != nil && named.Order < stop.Order {
		return ""
	}
	return named.Do.(*format.Production).On
}

// stopsAtEitherEnd matches the stops that decide between the two clusters of a start. A drill on a third one does not.
func (q *inquiry) stopsAtEitherEnd(t *truncation) func(*entry) bool {
	return func(e *entry) bool {
		return isStop(e) && (q.name(e.Cluster) == t.source || q.name(e.Cluster) == t.destination)
	}
}

func (q *inquiry) namesProduction() func(*step) bool {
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
