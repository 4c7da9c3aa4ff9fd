package clock

import (
	"slices"

	"mirrorsim/model/id"
)

// initialTaskDelay is the time from a broker's start to its first retention check (log.initial.task.delay.ms).
const initialTaskDelay = 30 * id.Second

// schedule says when each cluster has its retention checks.
type schedule struct {
	period id.Duration   // 0 if there are no checks
	due    []id.Duration // by cluster: its next periodic check; never changed in place
	extra  []extraCheck  // never changed in place
	next   id.Duration   // the earliest check of all, or Never
}

// extraCheck is a check off a cluster's period.
type extraCheck struct {
	cluster id.Cluster
	at      id.Duration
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

// restarted adds the first check of a broker that has restarted now. It covers the broker's whole cluster, which is the worst case.
func (s *schedule) restarted(c id.Cluster, now id.Duration) {
	if s.period > 0 {
		s.extra = append(slices.Clip(s.extra), extraCheck{c, now + initialTaskDelay})
		s.update()
	}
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
	for _, x := range s.extra {
		if x.at >= t {
			first = min(first, x.at)
		}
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
	s.extra = slices.DeleteFunc(slices.Clone(s.extra), func(x extraCheck) bool {
		if x.at <= now && !slices.Contains(clusters, x.cluster) {
			clusters = append(clusters, x.cluster)
		}
		return x.at <= now
	})
	s.update()
	return clusters
}
