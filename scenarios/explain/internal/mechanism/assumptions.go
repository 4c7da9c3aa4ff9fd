package mechanism

import (
	"slices"

	"mirrorsim/model/event"
	"mirrorsim/scenarios/format"
)

// Assumption is a condition of hardened's promise. A run that has kept it cannot have one of its limits.
type Assumption struct {
	Text     string // a clause
	isBroken fact
}

var (
	hardenedFromTheStart  = Assumption{"every cluster has run it from its start", (*scene).hasOtherPast}
	withinDeleteRetention = Assumption{"no log falls further behind than delete.retention.ms", (*scene).hasExpiredBatch}
)

// hasOtherPast: a cluster runs unmodified Kafka, or the violated partition had a log before the run began.
func (s *scene) hasOtherPast() bool {
	isInitial := func(e *event.Event) bool { return e.At == 0 && e.Partition == s.partition }
	return slices.ContainsFunc(s.clusters, func(c format.Cluster) bool { return c.Unmodified }) ||
		s.history.has(kind(event.Appended), isInitial)
}

// hasExpiredBatch: a cleaner has removed something from the violated partition that it may remove only after delete.retention.ms. The
// evidence of each limit shows that a log still needed it.
func (s *scene) hasExpiredBatch() bool {
	return s.history.has(expiry, func(e *event.Event) bool { return e.Partition == s.partition })
}
