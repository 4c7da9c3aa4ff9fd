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
	"mirrorsim/scenarios/runner/internal/filter"
)

// declareTopicFilters tells the checkers the two lists that m is created with, if a config step changes either of them.
func (r *Execution) declareTopicFilters(m *format.Mirror) {
	if !r.changesFilter(m, true) {
		return
	}
	for _, list := range []*record.TopicFilterRecord{filter.TopicRecord(r.layout, m, false, m.Include), filter.TopicRecord(r.layout, m, true, m.Exclude)} {
		for _, x := range list.Intent {
			r.World.Report(r.admin[r.clusterOf(m.To)], typed.TopicFilterValue{
				Stage:   event.Declared,
				Mirror:  list.Mirror,
				Topic:   x.Topic,
				Exclude: list.Exclude,
				Passes:  x.Passes,
			}.Pack())
		}
	}
}

// reviewTopicFilters warns of an exclusion whose failover the run has not reached, and of an entry that excludes no topic.
func (r *Execution) reviewTopicFilters() {
	pending := filter.PendingExclusions(handle{r})
	for _, due := range slices.Backward(r.At.Steps[1 : r.At.Next+1]) {
		a, ok := due.Step.Do.(*format.ConfigMirror)
		if !ok || !a.Topics || !a.Exclude {
			continue
		}
		warn := func(problem, remedy string) {
			r.review.warn(StepUnused, due.Step.Line, string(a.AppendText(nil)), problem, remedy)
		}
		ofStep := func(x filter.Exclusion) bool {
			return x.Mirror == a.Mirror && !filter.PassesTopic(true, a.Patterns, x.Topic)
		}
		if i := slices.IndexFunc(pending, ofStep); i >= 0 {
			topic := a.Mirror.Cluster + "/" + pending[i].Topic
			remedy := "add `until writable " + topic + "`"
			if pending[i].Paused {
				remedy = "an exclusion does not stop a paused topic, so resume it and " + remedy
			}
			warn("has not stopped "+topic+" yet, so the run does not show the cost of its failover", remedy)
			pending = slices.DeleteFunc(pending, ofStep)
		}
		for _, entry := range a.Patterns {
			matches := func(t id.Topic) bool { return filter.MatchesAny([]string{entry}, r.layout.TopicName(t)) }
			if entry != metadata.DefaultExclude && !slices.ContainsFunc(slices.Collect(maps.Keys(r.Names.Topics)), matches) {
				warn("excludes no topic by "+entry, "name a declared topic")
			}
		}
	}
}
