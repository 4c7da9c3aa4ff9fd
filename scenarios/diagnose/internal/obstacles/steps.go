package obstacles

import (
	"slices"

	"mirrorsim/scenarios/diagnose/internal/timeline"
	"mirrorsim/scenarios/format"
)

// The functions of this file read from the steps what a scenario intends, whether or not those steps succeeded. Each skips the given
// number of steps.

// startWithout returns the latest start in the addressed mirror. It returns nil if one of those starts covers the topic.
func (k *Tracker) startWithout(t *Topic, begun int) (start *format.Step) {
	scenario := k.run.Layout().Scenario
	for _, due := range k.run.Begun()[begun:] {
		a, ok := due.Step.Do.(*format.Operate)
		if !ok || GoalOf(a) != Start || scenario.FindMirror(a.Mirror) != scenario.FindMirror(t.addressed.ref) {
			continue
		}
		if timeline.Covers(a, t.name) || due.Step.Line == 0 {
			return nil
		}
		start = due.Step
	}
	return start
}

// namedAsProduction returns the cluster of the latest production step for a topic, or "".
func (k *Tracker) namedAsProduction(topic string, begun int) string {
	for _, due := range slices.Backward(k.run.Begun()[begun:]) {
		if a, ok := due.Step.Do.(*format.Production); ok && slices.Contains(a.Topics, topic) {
			return a.On
		}
	}
	return ""
}
