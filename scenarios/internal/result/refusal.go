package result

import (
	"fmt"
	"slices"

	"mirrorsim/checkers/ledger"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/scenarios/format"
)

// AlreadyStopped is part of every reason that [Journal.WhyRefused] gives.
const AlreadyStopped = " is already STOPPED"

// WhyRefused says why the stop that is step number n was refused, if it names a topic that was already stopped. A refusal is for all
// topics of a request. The result is "" for any other step, or if j is nil.
func (j *Journal) WhyRefused(l *ledger.Ledger, n int) string {
	if j == nil {
		return ""
	}
	s := last(j.steps, j.end(), func(s *step) bool { return s.number == n })
	if s == nil || !is(func(a *format.Operate) bool { return a.Request == format.StopTopics })(s) {
		return ""
	}
	for _, p := range l.Partitions() {
		if p.Index > 0 {
			continue
		}
		q := newInquiry(l, j, &ledger.LossReport{Partition: p})
		for c := range id.Cluster(l.Clusters) {
			change := last(q.ofTopic, s.moment, on(desiredChanged, c))
			if change != nil && change.desired == record.WantStopped && q.request(format.StopTopics, c)(s) {
				return q.stillStopped(change, s)
			}
		}
	}
	return ""
}

// stillStopped says why the topic is as an earlier stop left it, when step s begins.
func (q *inquiry) stillStopped(stopped *entry, s *step) string {
	start := last(q.steps, s.moment, is(func(a *format.Operate) bool {
		return a.Request == format.StartTopics && q.mirrorOn(a.Mirror, stopped.cluster) != nil && !slices.Contains(a.Topics, q.topic)
	}))
	if start != nil && start.order > stopped.order {
		return fmt.Sprintf("%s%s, because %v left it out", q.topic, AlreadyStopped, start)
	}
	return fmt.Sprintf("%s%s, since %v", q.topic, AlreadyStopped, q.behind(stopped))
}
