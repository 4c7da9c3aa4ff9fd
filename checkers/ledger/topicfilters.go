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

func (pr *Production) addTopicFilter(x topicFilter) {
	x.after = pr.moment
	pr.topicFilters = append(slices.Clip(pr.topicFilters), x)
}

func (pr *Production) foldTopicFilterValue(c id.Cluster, x typed.TopicFilterValue) {
	if x.Stage == event.Declared {
		pr.addTopicFilter(topicFilter{inclusion: inclusion{c, x.Mirror, x.Topic}, exclude: x.Exclude, passes: x.Passes, declared: true})
	}
}

func (pr *Production) foldTopicFilterChanged(c id.Cluster, x typed.TopicFilterChanged, at id.Duration) {
	next := topicFilter{inclusion: inclusion{c, x.Mirror, x.Topic}, exclude: x.Exclude, passes: x.Passes}
	switch before, _ := pr.topicFilterAt(next.inclusion, x.Exclude, pr.moment+1); {
	case x.Passes:
	case before.passes:
		next.rejectedAt = at
		if x.Exclude {
			pr.recordExclusion(c, x.Mirror, x.Topic)
		}
	default:
		next.rejectedAt = before.rejectedAt
	}
	pr.addTopicFilter(next)
}

// restoreTopicFilters applies that a deleted mirror can only come back with its declared lists.
func (pr *Production) restoreTopicFilters(c id.Cluster, m id.Mirror) {
	for _, x := range pr.topicFilters {
		if now, _ := pr.topicFilterAt(x.inclusion, x.exclude, pr.moment+1); x.declared && !now.declared && x.cluster == c && x.mirror == m {
			pr.addTopicFilter(x)
		}
	}
}

// topicFilterAt returns the entry that was in force for a step of a timeline at the given moment.
func (pr *Production) topicFilterAt(of inclusion, exclude bool, at production.Moment) (topicFilter, bool) {
	for _, x := range slices.Backward(pr.topicFilters) {
		if x.inclusion == of && x.exclude == exclude && x.after < at {
			return x, true
		}
	}
	return topicFilter{}, false
}

// movesWith reports whether failover f of one topic means that the operator moves topic t too. That is so if the mirror's patterns
// covered t then, whatever they became later. A failover by exclusion moves only the topics that the same change has excluded.
func (pr *Production) movesWith(t id.Topic, f Failover, failedOver id.Topic) bool {
	of := inclusion{f.Destination, f.Mirror, t}
	cause, _ := pr.topicFilterAt(inclusion{f.Destination, f.Mirror, failedOver}, true, f.moment)
	include, known := pr.topicFilterAt(of, false, f.moment)
	if !known || cause.rejectedAt == 0 {
		return pr.selects(of, f.moment)
	}
	exclude, _ := pr.topicFilterAt(of, true, f.moment)
	return include.passes && exclude.rejectedAt == cause.rejectedAt
}

// selects reports whether both topic lists of a mirror let a topic through, for a step of a timeline at the given moment.
func (pr *Production) selects(of inclusion, at production.Moment) bool {
	include, known := pr.topicFilterAt(of, false, at)
	if !known {
		return slices.Contains(pr.inclusions, of)
	}
	exclude, known := pr.topicFilterAt(of, true, at)
	return include.passes && (!known || exclude.passes)
}

// TopicRejected reports whether a config change has made mirror.topics.include of mirror m on cluster c reject topic t, and whether
// one has made mirror.topics.exclude reject it.
func (pr *Production) TopicRejected(c id.Cluster, m id.Mirror, t id.Topic) (byInclude, byExclude bool) {
	rejects := func(exclude bool) bool {
		x, known := pr.topicFilterAt(inclusion{c, m, t}, exclude, pr.moment+1)
		return known && !x.declared && !x.passes
	}
	return rejects(false), rejects(true)
}
