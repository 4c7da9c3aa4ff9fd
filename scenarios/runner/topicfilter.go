package runner

import (
	"maps"
	"slices"

	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/metadata"
	"mirrorsim/model/record"
	"mirrorsim/scenarios/format"
)

// topicFilter returns the record that sets a topic list of mirror m, with what the list means for each topic.
func (r *Execution) topicFilter(m *format.Mirror, exclude bool, entries []string) *record.TopicFilterRecord {
	filter := &record.TopicFilterRecord{Mirror: r.mirror[m.Name], Exclude: exclude, Patterns: entries}
	for _, t := range slices.Sorted(maps.Keys(r.Names.Topics)) {
		filter.Intent = append(filter.Intent, record.TopicIntent{Topic: t, Passes: passesTopicFilter(exclude, entries, r.layout.TopicName(t))})
	}
	return filter
}

// declareTopicFilters tells the checkers the two lists that m is created with, if a config step changes either of them.
func (r *Execution) declareTopicFilters(m *format.Mirror) {
	if !r.changesFilter(m, true) {
		return
	}
	for _, filter := range []*record.TopicFilterRecord{r.topicFilter(m, false, m.Include), r.topicFilter(m, true, m.Exclude)} {
		for _, x := range filter.Intent {
			r.World.Report(r.admin[r.clusterOf(m.To)], typed.TopicFilterValue{
				Stage:   event.Declared,
				Mirror:  filter.Mirror,
				Topic:   x.Topic,
				Exclude: filter.Exclude,
				Passes:  x.Passes,
			}.Pack())
		}
	}
}

// exclusion is a topic that a config step has excluded from a mirror.
type exclusion struct {
	mirror format.MirrorRef
	topic  string
	paused bool // its failover waits for a resume
}

// pendingExclusions returns the excluded topics that are still mirrored or paused. Each has a failover ahead that no verdict covers yet.
func (r *Execution) pendingExclusions() (list []exclusion) {
	l := r.Ledger()
	for _, t := range l.Topics {
		for c := range id.Cluster(l.Clusters) {
			paused := t.Desired[c] == record.WantPaused
			if _, excluded := l.TopicRejected(c, t.Mirror[c], t.ID); excluded && (paused || t.Desired[c] == record.WantMirroring) {
				mirror := format.MirrorRef{Cluster: r.Names.Cluster(c), Name: r.Names.Mirror(t.Mirror[c])}
				list = append(list, exclusion{mirror, r.layout.TopicName(t.ID), paused})
			}
		}
	}
	return list
}

// exclusionsSettled reports whether every failover by exclusion that needs no further step has begun.
func (r *Execution) exclusionsSettled() bool {
	return !slices.ContainsFunc(r.pendingExclusions(), func(x exclusion) bool { return !x.paused })
}

// reviewTopicFilters warns of an exclusion whose failover the run has not reached, and of an entry that excludes no topic.
func (r *Execution) reviewTopicFilters() {
	pending := r.pendingExclusions()
	for _, due := range slices.Backward(r.At.Steps[1 : r.At.Next+1]) {
		a, ok := due.Step.Do.(*format.ConfigMirror)
		if !ok || !a.Topics || !a.Exclude {
			continue
		}
		warn := func(problem, remedy string) {
			r.review.warn(StepUnused, due.Step.Line, string(a.AppendText(nil)), problem, remedy)
		}
		ofStep := func(x exclusion) bool { return x.mirror == a.Mirror && !passesTopicFilter(true, a.Patterns, x.topic) }
		if i := slices.IndexFunc(pending, ofStep); i >= 0 {
			topic := a.Mirror.Cluster + "/" + pending[i].topic
			remedy := "add `until writable " + topic + "`"
			if pending[i].paused {
				remedy = "an exclusion does not stop a paused topic, so resume it and " + remedy
			}
			warn("has not stopped "+topic+" yet, so the run does not show the cost of its failover", remedy)
			pending = slices.DeleteFunc(pending, ofStep)
		}
		for _, entry := range a.Patterns {
			matches := func(t id.Topic) bool { return matchesAny([]string{entry}, r.layout.TopicName(t)) }
			if entry != metadata.DefaultExclude && !slices.ContainsFunc(slices.Collect(maps.Keys(r.Names.Topics)), matches) {
				warn("excludes no topic by "+entry, "name a declared topic")
			}
		}
	}
}

// MirrorFilters returns the filters of a mirror by the metadata log of its cluster. It reads the log, because no event has their text.
func (v view) MirrorFilters(ref format.MirrorRef) (m format.Mirror, exists bool) {
	mirror, c := v.mirrorOf(ref)
	for _, x := range v.World.Disk(v.Node[v.Scenario.Clusters[c].Log()]).Metadata {
		switch x := x.(type) {
		case *record.MirrorRecord:
			if x.Mirror == mirror {
				m, exists = format.Mirror{Include: x.Include, Exclude: x.Exclude, Groups: x.Groups, NoGroups: x.NoGroups}, true
			}
		case *record.RemoveMirrorRecord:
			exists = exists && x.Mirror != mirror
		case *record.TopicFilterRecord:
			if x.Mirror == mirror {
				*filterOf(x.Exclude, &m.Include, &m.Exclude) = x.Patterns
			}
		case *record.GroupFilterRecord:
			if x.Mirror == mirror {
				*filterOf(x.Exclude, &m.Groups, &m.NoGroups) = x.Patterns
			}
		}
	}
	return m, exists
}

func filterOf(excludes bool, include, exclude *[]string) *[]string {
	if excludes {
		return exclude
	}
	return include
}
