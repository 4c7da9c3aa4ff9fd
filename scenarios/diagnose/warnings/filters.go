package warnings

import (
	"maps"
	"slices"

	"mirrorsim/model/id"
	"mirrorsim/model/metadata"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/layout"
)

// checkTopicFilters warns of an exclusion whose failover the run has not reached, and of an entry that excludes no topic.
func (r *Review) checkTopicFilters() {
	pending := layout.PendingExclusions(r)
	for _, due := range slices.Backward(r.Begun()) {
		a, ok := due.Step.Do.(*format.ConfigMirror)
		if !ok || !a.Topics || !a.Exclude {
			continue
		}
		warn := func(problem, remedy string) {
			r.ineffective(StepUnused, due.Step.Line, string(a.AppendText(nil)), problem, remedy)
		}
		ofStep := func(x layout.Exclusion) bool {
			return x.Mirror == a.Mirror && !layout.PassesTopic(true, a.Patterns, x.Topic)
		}
		if i := slices.IndexFunc(pending, ofStep); i >= 0 {
			topic := a.Mirror.Cluster + "/" + pending[i].Topic
			remedy := "add `until writable " + topic + "`"
			if pending[i].Paused {
				remedy = "an exclusion does not stop a paused topic, so resume it and " + remedy + "; " + costOfAStop
			}
			warn("has not stopped "+topic+" yet, so the run does not show the cost of its failover", remedy)
			pending = slices.DeleteFunc(pending, ofStep)
		}
		for _, entry := range a.Patterns {
			matches := func(t id.Topic) bool { return format.MatchesAny([]string{entry}, r.Layout().TopicName(t)) }
			if entry != metadata.DefaultExclude && !slices.ContainsFunc(slices.Collect(maps.Keys(r.Layout().Names.Topics)), matches) {
				warn("excludes no topic by "+entry, "name a declared topic")
			}
		}
	}
}
