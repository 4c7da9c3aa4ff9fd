package expiry

import (
	"slices"

	"mirrorsim/model/id"
)

// schedule says when each cluster has its retention checks.
type schedule struct {
	period id.Duration   // 0 if there are no checks
	due    []id.Duration // by cluster: its next periodic check; never changed in place
	next   id.Duration   // the earliest check of all, or Never
}

// newSchedule returns the schedule in which every cluster checks at the multiples of period.
func newSchedule(clusters int, period id.Duration) schedule {
	s := schedule{period: period, next: Never}
	if period > 0 {
		s.due = slices.Repeat([]id.Duration{period}, clusters)
		s.update()
	}
	return s
}

func (s *schedule) update() { s.next = s.firstFrom(0) }

// setPhase has the first check of cluster c at the given time.
func (s *schedule) setPhase(c id.Cluster, first id.Duration) {
	s.due = slices.Clone(s.due)
	s.due[c] = first
	s.update()
}

// firstFrom returns the first check on any cluster that is still to come, and not before t.
func (s *schedule) firstFrom(t id.Duration) id.Duration {
	first := Never
	if t >= Never {
		return first
	}
	for _, due := range s.due {
		first = min(first, s.periodicFrom(due, t))
	}
	return first
}

// periodicFrom returns the first time from t on that is a whole number of periods after due.
func (s *schedule) periodicFrom(due, t id.Duration) id.Duration {
	return due + (max(t-due, 0)+s.period-1)/s.period*s.period
}

// pass takes the checks up to now off the schedule, and returns the clusters that had one.
func (s *schedule) pass(now id.Duration) (clusters []id.Cluster) {
	s.due = slices.Clone(s.due)
	for c, due := range s.due {
		if due <= now {
			clusters = append(clusters, id.Cluster(c))
			s.due[c] = s.periodicFrom(due, now+1)
		}
	}
	s.update()
	return clusters
}
