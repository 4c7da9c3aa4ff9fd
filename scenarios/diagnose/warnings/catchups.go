package warnings

import (
	"fmt"
	"slices"

	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/scenarios/format"
)

// partialCatchUps finds a stop of more topics than the `until caught-up` before it has waited for. A simulated mirror copies the others
// within milliseconds, so such a stop can be safe in every run, although nothing makes it so.
type partialCatchUps struct {
	subject

	// unawaited has the topics that a client has written since the last wait that could cover them. The value is the latest
	// `until caught-up` that has left the topic out since then, or nil.
	unawaited map[topicOn]*format.Step
}

func (p *partialCatchUps) observe(e *event.Event) {
	if e.Kind != event.Appended || typed.AsAppended(e).Origin != event.FromClient {
		return
	}
	written := topicOn{Cluster: p.run.Layout().Cluster[e.Node], Topic: e.Partition.Topic}
	if _, known := p.unawaited[written]; !known {
		p.unawaited[written] = nil
	}
}

// stepCompleted follows the waits. Only `until caught-up` says which topics it is for, so any other wait counts for all of them.
func (p *partialCatchUps) stepCompleted(step *format.Step) {
	switch a := step.Do.(type) {
	case *format.Wait:
		clear(p.unawaited)
	case *format.Until:
		if caughtUp, ok := a.Cond.(format.CaughtUp); ok {
			p.caughtUp(step, caughtUp)
		} else {
			clear(p.unawaited)
		}
	}
}

func (p *partialCatchUps) caughtUp(step *format.Step, wait format.CaughtUp) {
	source := p.sourceOf(wait.Mirror)
	for written := range p.unawaited {
		switch {
		case written.Cluster != source:
		case slices.Contains(wait.Topics, p.run.Layout().TopicName(written.Topic)):
			delete(p.unawaited, written)
		default:
			p.unawaited[written] = step
		}
	}
}

func (p *partialCatchUps) stepBegun(step *format.Step) {
	if step.When.Time > 0 { // a delay is a wait too
		clear(p.unawaited)
	}
	stop, ok := step.Do.(*format.Operate)
	if !ok || stop.Request != format.StopTopics || !p.run.isRunbook() || p.run.Injected(step) {
		return
	}
	source := p.sourceOf(stop.Mirror)
	for _, name := range stop.Topics {
		topic := p.run.placeOf(format.TP{Cluster: p.run.Layout().Names.Cluster(source), Topic: name}).Partition.Topic
		if wait := p.unawaited[topicOn{Cluster: source, Topic: topic}]; wait != nil {
			p.warn.untested(StepUnused, wait.Line, wait.String(),
				plain(fmt.Sprintf("does not wait for the last writes to %s, which line %d stops too", name, step.Line),
					"name the same topics as the stop"))
		}
	}
}

// sourceOf returns the cluster from which a mirror is declared to copy.
func (p *partialCatchUps) sourceOf(mirror format.MirrorRef) id.Cluster {
	layout := p.run.Layout()
	return layout.ClusterOf(layout.Scenario.FindMirror(mirror).From)
}
