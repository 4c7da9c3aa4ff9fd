package ledger

import (
	"slices"

	"mirrorsim/checkers/internal/facts/production"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
)

// topicFilter says whether one topic list of a mirror lets a topic through, from a moment until the next entry for the same list.
type topicFilter struct {
	inclusion
	exclude  bool // the list is mirror.topics.exclude, not mirror.topics.include
	passes   bool
	declared bool // the mirror is created with this list
	after    production.Moment

	rejectedAt id.Duration // when a config change turned passes to false; 0 if none has. Topics of one change share it
}

func (l *Ledger) addTopicFilter(x topicFilter) {
	x.after = l.moment
	l.topicFilters = append(slices.Clip(l.topicFilters), x)
}

func (l *Ledger) foldTopicFilterValue(c id.Cluster, x typed.TopicFilterValue) {
	if x.Stage == event.Declared {
		l.addTopicFilter(topicFilter{inclusion: inclusion{c, x.Mirror, x.Topic}, exclude: x.Exclude, passes: x.Passes, declared: true})
	}
}

func (l *Ledger) foldTopicFilterChanged(c id.Cluster, x typed.TopicFilterChanged, at id.Duration) {
	next := topicFilter{inclusion: inclusion{c, x.Mirror, x.Topic}, exclude: x.Exclude, passes: x.Passes}
	switch before, _ := l.topicFilterAt(next.inclusion, x.Exclude, l.moment+1); {
	case x.Passes:
	case before.passes:
		next.rejectedAt = at
		if x.Exclude {
			l.recordExclusion(c, x.Mirror, x.Topic)
		}
	default:
		next.rejectedAt = before.rejectedAt
	}
	l.addTopicFilter(next)
}

// restoreTopicFilters applies that a deleted mirror can only come back with its declared lists.
func (l *Ledger) restoreTopicFilters(c id.Cluster, m id.Mirror) {
	for _, x := range l.topicFilters {
		if now, _ := l.topicFilterAt(x.inclusion, x.exclude, l.moment+1); x.declared && !now.declared && x.cluster == c && x.mirror == m {
			l.addTopicFilter(x)
		}
	}
}

// topicFilterAt returns the entry that was in force for a step of a timeline at the given moment.
func (l *Ledger) topicFilterAt(of inclusion, exclude bool, at production.Moment) (topicFilter, bool) {
	for _, x := range slices.Backward(l.topicFilters) {
		if x.inclusion == of && x.exclude == exclude && x.after < at {
			return x, true
		}
	}
	return topicFilter{}, false
}

// movesWith reports whether failover f of one topic means that the operator moves topic t too. That is so if the mirror's patterns
// covered t then, whatever they became later. A failover by exclusion moves only the topics that the same change has excluded.
func (l *Ledger) movesWith(t id.Topic, f Failover, failedOver id.Topic) bool {
	of := inclusion{f.Destination, f.Mirror, t}
	include, known := l.topicFilterAt(of, false, f.moment)
	if !known {
		return slices.Contains(l.inclusions, of)
	}
	exclude, known := l.topicFilterAt(of, true, f.moment)
	if cause, _ := l.topicFilterAt(inclusion{f.Destination, f.Mirror, failedOver}, true, f.moment); cause.rejectedAt > 0 {
		return include.passes && exclude.rejectedAt == cause.rejectedAt
	}
	return include.passes && (!known || exclude.passes)
}

// TopicRejected reports whether a config change has made mirror.topics.include of mirror m on cluster c reject topic t, and whether
// one has made mirror.topics.exclude reject it.
func (l *Ledger) TopicRejected(c id.Cluster, m id.Mirror, t id.Topic) (byInclude, byExclude bool) {
	rejects := func(exclude bool) bool {
		x, known := l.topicFilterAt(inclusion{c, m, t}, exclude, l.moment+1)
		return known && !x.declared && !x.passes
	}
	return rejects(false), rejects(true)
}
