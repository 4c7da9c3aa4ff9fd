package review

import (
	"slices"

	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/pattern"
	"mirrorsim/scenarios/runner/internal/situation"
)

// The controller checks the partitions' states only for the topics that a stop names, so a pattern can stop a FAILED one. The model applies
// that stop at the next retry. The retries of the July 2026 prototype ignore it.

// checkStopInFailed warns if a pattern has just stopped a topic with a FAILED partition, although the protocol allows no stop in that
// state.
func (r *Review) checkStopInFailed(stopped topicInMirror) {
	config := r.Layout().Protocol
	followsPrototype := config.SaysLogAlignment() // only aligned does
	stopsInAnyState := config.StopAccepted(false, false)
	if r.Sim() == nil || !followsPrototype || stopsInAnyState || !r.expectsNoLoss() {
		return
	}
	if !r.hasFailedPartition(stopped) {
		return
	}
	step := r.patternStopOf(stopped)
	if step == nil {
		return
	}
	const problem = "leaves a FAILED topic read-only on the July 2026 prototype"
	if r.failedStops[step] == nil {
		r.harm(NotModelled, step.Line, step.String(), problem, "")
	}
	r.failedStops[step] = append(r.failedStops[step], r.Situations().BeforeItsStop(stopped.cluster, stopped.topic))
}

// explainStopsInFailed completes those warnings, now that all topics of each stop are known.
func (r *Review) explainStopsInFailed() {
	for _, due := range r.Begun() {
		topics := r.failedStops[due.Step]
		if topics == nil {
			continue
		}
		for i, w := range r.warnings {
			if w.Kind == NotModelled && w.Remedy == "" && w.Line == due.Step.Line && w.Text == due.Step.String() {
				d := explained(w.Problem, situation.Explain(situation.Stop, topics...), "")
				w.Problem, w.Remedy, w.Finding = d.problem, d.remedy, d.finding
				r.warnings[i] = w
			}
		}
	}
}

func (r *Review) hasFailedPartition(x topicInMirror) bool {
	for p := (id.Partition{Topic: x.topic}); r.Ledger().Seek(p) != nil; p.Index++ {
		if r.Ledger().State(x.cluster, p) == record.Failed {
			return true
		}
	}
	return false
}

// patternStopOf returns the latest stop that covers a topic, if it does so by pattern. It returns nil for a stop that names the topic:
// that one has passed the check of the states, so any failure came later.
func (r *Review) patternStopOf(x topicInMirror) *format.Step {
	layout := r.Layout()
	name := layout.TopicName(x.topic)
	for _, call := range slices.Backward(r.Calls().Of(layout.Admin[x.cluster])) {
		if sent := call.Op != 0; !sent || call.Step == nil {
			continue
		}
		stop, ok := call.Step.Do.(*format.Operate)
		if !ok || stop.Request != format.StopTopics || layout.Mirror[stop.Mirror.Name] != x.mirror {
			continue
		}
		if slices.Contains(stop.Topics, name) {
			return nil
		}
		appliesExclusions := len(stop.Patterns) > 0 && call.InFlight() // any pattern also stops the topics that were excluded before
		if appliesExclusions || pattern.MatchesAny(stop.Patterns, name) {
			return call.Step
		}
	}
	return nil
}
