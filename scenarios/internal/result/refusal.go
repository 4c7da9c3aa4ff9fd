package result

import (
	"fmt"
	"slices"

	"mirrorsim/checkers/ledger"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/scenarios/format"
)

// StoppedTopic says that a stop has named a topic that was already stopped.
type StoppedTopic struct {
	Line   int    // of the stop
	Since  string // a clause on the step that has left the topic stopped
	Onward string // a clause on the mirror that has since been started from the promoted cluster, or ""

	Source, Promoted string // the two clusters of the stop's mirror
}

// String returns the reason as a clause, or "" if s is nil.
func (s *StoppedTopic) String() string {
	switch {
	case s == nil:
		return ""
	case s.Onward == "":
		return s.Since
	}
	return s.Since + ", and " + s.Onward
}

// WhyRefused says why the stop that is step number n was refused, if it names a topic that was already stopped. A refusal is for all
// topics of a request. The result is nil for any other step, or if j is nil.
func (j *Journal) WhyRefused(l *ledger.Ledger, n int) *StoppedTopic {
	if j == nil {
		return nil
	}
	return j.stoppedTopic(l, last(j.steps, j.end(), func(s *step) bool { return s.number == n }))
}

// MisdirectedStop describes the latest mirror request, if it is a stop of a stopped topic that another mirror has. Some protocols accept
// such a stop. The result is nil for any other request, or if j is nil.
func (j *Journal) MisdirectedStop(l *ledger.Ledger) *StoppedTopic {
	if j == nil {
		return nil
	}
	stopped := j.stoppedTopic(l, last(j.steps, j.end(), is(func(*format.Operate) bool { return true })))
	if stopped == nil || stopped.Onward == "" {
		return nil
	}
	return stopped
}

// stoppedTopic describes the first topic that was already stopped when step s asked to stop it, or returns nil.
func (j *Journal) stoppedTopic(l *ledger.Ledger, s *step) *StoppedTopic {
	if s == nil || !is(func(a *format.Operate) bool { return a.Request == format.StopTopics })(s) {
		return nil
	}
	for _, p := range l.Partitions() {
		if p.Index > 0 {
			continue
		}
		q := newInquiry(l, j, &ledger.LossReport{Partition: p})
		for c := range id.Cluster(l.Clusters) {
			change := last(q.ofTopic, s.moment, on(desiredChanged, c))
			if change != nil && change.desired == record.WantStopped && q.request(format.StopTopics, c)(s) {
				return &StoppedTopic{
					Line:     s.Line,
					Since:    q.stillStopped(change, s),
					Onward:   q.onwardMirror(change, s),
					Source:   q.mirrorOn(s.Do.(*format.Operate).Mirror, c).From,
					Promoted: q.name(c),
				}
			}
		}
	}
	return nil
}

// stillStopped says why the topic is as an earlier stop left it, when step s begins.
func (q *inquiry) stillStopped(stopped *entry, s *step) string {
	start := last(q.steps, s.moment, is(func(a *format.Operate) bool {
		return a.Request == format.StartTopics && q.mirrorOn(a.Mirror, stopped.cluster) != nil && !slices.Contains(a.Topics, q.topic)
	}))
	if start != nil && start.order > stopped.order {
		return fmt.Sprintf("%s is already STOPPED, because %v left it out", q.topic, start)
	}
	return fmt.Sprintf("%s is already STOPPED, since %v", q.topic, q.behind(stopped))
}

// onwardMirror describes the mirror that has been started from a promoted cluster, and still has the topic when step s begins. It
// returns "" if there is none.
func (q *inquiry) onwardMirror(stopped *entry, s *step) string {
	states := map[record.Desired]string{record.WantMirroring: "mirroring", record.WantPaused: "paused"}
	for c := range id.Cluster(q.ledger.Clusters) {
		x := last(q.ofTopic, s.moment, on(desiredChanged, c))
		if x == nil || x.order < stopped.order || q.ledger.SourceCluster(c, x.mirror) != stopped.cluster {
			continue
		}
		if state, has := states[x.desired]; has {
			return fmt.Sprintf("%s is %s in %s, from %s to %s", q.topic, state, q.names.Mirror(x.mirror), q.name(stopped.cluster), q.name(c))
		}
	}
	return ""
}
