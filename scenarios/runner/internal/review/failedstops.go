package review

import (
	"slices"

	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/pattern"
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
	failed, found := r.failedPartitionOf(stopped)
	if !found {
		return
	}
	step := r.patternStopOf(stopped)
	if step == nil {
		return
	}
	tp := r.tpOf(failed)
	r.diagnosedHarm(NotModelled, step.Line, step.String(), diagnosis{
		problem: "leaves the topic read-only on the July 2026 prototype, because it was accepted while " + tp.String() + " was FAILED",
		finding: deadSourceFinding,
		remedy:  r.remedyForStopInFailed(failed),
	})
}

// remedyForStopInFailed advises a wait only if the source can be reached. Otherwise each futile retry would end that wait, because it
// passes through MIRRORING.
func (r *Review) remedyForStopInFailed(failed place) string {
	const simulateFix = "add `set stop-from=any` and `set failed-stop=at-once` to simulate that finding's fix, which no broker has"
	retries := r.retries()
	_, reachable := retries.sourceOf(failed)
	isRetried := retries.whyNotRetried(failed.cluster, failed.partition) == ""
	if !reachable || !isRetried {
		return simulateFix
	}
	tp := r.tpOf(failed)
	return "first wait for each of its topics, as with `until state " + tp.Cluster + "/" + tp.Topic + "=MIRRORING`, or " + simulateFix
}

func (r *Review) failedPartitionOf(x topicInMirror) (_ place, found bool) {
	for p := (id.Partition{Topic: x.topic}); r.Ledger().Seek(p) != nil; p.Index++ {
		if r.Ledger().State(x.cluster, p) == record.Failed {
			return place{x.cluster, p}, true
		}
	}
	return place{}, false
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
