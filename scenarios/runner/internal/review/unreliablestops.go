package review

import (
	"cmp"
	"slices"

	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/pattern"
	"mirrorsim/scenarios/internal/result"
	"mirrorsim/scenarios/runner/internal/situation"
)

// The prototype cannot stop a FAILED topic. This file reports the stops that get past that rule in the model, and on which a real
// failover cannot rely.

// loophole is the way in which a stop got past the rule. A step gets one warning, for the first of its loopholes in this order.
type loophole uint8

const (
	// uncheckedPattern: the states are checked only for the topics that a stop names, so a pattern can stop a FAILED one. The model
	// applies that stop at the next retry. The retries of the July 2026 prototype ignore it.
	uncheckedPattern loophole = iota
	// raceWithDeadSource: the scenario keeps the whole source down, but the mirror has not failed yet, or is in a retry. Real brokers
	// fail sooner than the model, because their connection is refused.
	raceWithDeadSource
	// raceWithSilentSource: the source cannot be reached for another reason. Real brokers can win that race too, so it gets only a note.
	raceWithSilentSource
)

func (l loophole) problem() string {
	if l == uncheckedPattern {
		return "leaves a FAILED topic read-only on the July 2026 prototype"
	}
	return "succeeded only because no partition was FAILED at that instant"
}

// unreliableStop has the topics that one step has stopped through one loophole.
type unreliableStop struct {
	step     *format.Step
	loophole loophole
	topics   []*situation.Topic // as the stop met them
}

// judgeAcceptedStop takes a topic whose stop the controller has accepted in the latest event, and its desired state until then.
func (r *Review) judgeAcceptedStop(stopped topicInMirror, before record.Desired) {
	config := r.Layout().Protocol
	followsPrototype := config.SaysLogAlignment() // only aligned does
	stopsInAnyState := config.StopAccepted(false, false)
	if r.Sim() == nil || !followsPrototype || stopsInAnyState {
		return
	}
	step, byName := r.stopOf(stopped)
	if step == nil {
		return
	}
	met := r.Situations().BeforeItsStop(stopped.cluster, stopped.topic, before, byName)
	switch {
	case !byName && r.hasFailedPartition(stopped):
		r.addUnreliableStop(step, uncheckedPattern, met)
	case before != record.WantMirroring: // a paused topic does not fetch, so it does not fail
	case r.Injected(step):
	case r.isKeptDown(r.Ledger().SourceCluster(stopped.cluster, stopped.mirror)):
		r.addUnreliableStop(step, raceWithDeadSource, met)
	case met.IsCutOff():
		r.addUnreliableStop(step, raceWithSilentSource, met)
	}
}

func (r *Review) addUnreliableStop(step *format.Step, through loophole, topic *situation.Topic) {
	i := slices.IndexFunc(r.unreliableStops, func(x unreliableStop) bool { return x.step == step && x.loophole == through })
	if i < 0 {
		i = len(r.unreliableStops)
		r.unreliableStops = append(r.unreliableStops, unreliableStop{step: step, loophole: through})
	}
	r.unreliableStops[i].topics = append(r.unreliableStops[i].topics, topic)
}

// checkUnreliableStops warns of those stops if the scenario claims a failover without loss. Otherwise the result table gets a note.
func (r *Review) checkUnreliableStops() {
	slices.SortStableFunc(r.unreliableStops, func(a, b unreliableStop) int { return cmp.Compare(a.loophole, b.loophole) })
	for _, x := range r.unreliableStops {
		d := explained(x.loophole.problem(), situation.Explain(situation.Stop, x.topics...), "")
		if x.loophole != raceWithSilentSource && r.expectsNoLoss() {
			r.diagnosedHarm(NotModelled, x.step.Line, x.step.String(), d)
			continue
		}
		subject := "The step `" + x.step.String() + "`"
		if line := result.Cite(x.step); line != "" {
			subject = "The stop on " + line
		}
		r.Note(subject + " " + d.problem + ".")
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

// stopOf returns the latest stop step that covers a topic, or nil. byName says that it names the topic, so that it has passed the check
// of the states.
func (r *Review) stopOf(x topicInMirror) (step *format.Step, byName bool) {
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
			return call.Step, true
		}
		appliesExclusions := len(stop.Patterns) > 0 && call.InFlight() // any pattern also stops the topics that were excluded before
		if appliesExclusions || pattern.MatchesAny(stop.Patterns, name) {
			return call.Step, false
		}
	}
	return nil, false
}
