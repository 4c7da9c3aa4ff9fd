package obstacles

import (
	"slices"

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
		if covers(a, t.name) || due.Step.Line == 0 {
			return nil
		}
		start = due.Step
	}
	return start
}

// stopWithout returns the latest stop in any mirror between the topic's two clusters, unless a start has made it a drill. It returns nil
// if one of the stops covers the topic.
func (k *Tracker) stopWithout(t *Topic, begun int) *format.Step {
	var stops []*format.Step
	for _, due := range k.run.Begun()[begun:] {
		a, ok := due.Step.Do.(*format.Operate)
		if !ok {
			continue
		}
		switch m := k.run.Layout().Scenario.FindMirror(a.Mirror); {
		case m == nil || m.To != t.cluster || m.From != t.mirror.source && m.Name != t.mirror.ref.Name:
		case GoalOf(a) == Start:
			stops = slices.DeleteFunc(stops, func(stop *format.Step) bool { return undoes(a, stop.Do.(*format.Operate)) })
		case GoalOf(a) != Stop:
		case covers(a, t.name) || due.Step.Line == 0:
			return nil
		default:
			stops = append(stops, due.Step)
		}
	}
	if len(stops) == 0 {
		return nil
	}
	return stops[len(stops)-1]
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

func covers(request *format.Operate, topic string) bool {
	return slices.Contains(request.Topics, topic) || format.MatchesAny(request.Patterns, topic)
}

// undoes reports whether a start covers every topic of a stop.
func undoes(start, stop *format.Operate) bool {
	return len(stop.Patterns) == 0 && !slices.ContainsFunc(stop.Topics, func(topic string) bool { return !covers(start, topic) })
}
