package effect

import (
	"slices"

	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/wire"
	"mirrorsim/scenarios/diagnose/obstacles"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/calls"
	"mirrorsim/scenarios/internal/layout"
)

// Run is what a tracker reads of its run.
type Run interface {
	layout.Reader
	Booted() bool
	Calls() *calls.Tracker
}

// Tracker credits the metadata changes of one run to the requests that asked for them.
type Tracker struct {
	run     Run
	changes []change
}

// change records that the controller did what a request asks for.
type change struct {
	op    uint32
	topic id.Topic // 0 if the request is about a mirror
	late  bool     // the request had already returned
}

// NewTracker returns a tracker that has observed nothing.
func NewTracker(run Run) *Tracker { return &Tracker{run: run} }

// Observe credits a metadata change to the oldest pending request that asks for it. If there is none, it credits the latest such request,
// because a copy of that one can still have been on its way.
func (t *Tracker) Observe(e *event.Event) {
	if e.Kind.Group() != event.MetadataEvents {
		return
	}
	layout := t.run.Layout()
	var credited change
	for _, call := range t.run.Calls().Of(layout.Admin[layout.Cluster[e.Node]]) {
		if call.Step == nil || call.Op == 0 || !t.asksFor(call.Step.Do, e) {
			continue
		}
		credited = change{call.Op, e.Partition.Topic, !call.InFlight()}
		if !credited.late {
			break
		}
	}
	if credited.op != 0 {
		t.changes = append(t.changes, credited)
	}
}

// asksFor reports whether e is a change that a asks for. It knows the requests for which isTracked is true.
func (t *Tracker) asksFor(a format.Act, e *event.Event) bool {
	layout := t.run.Layout()
	named := func(topics []string) bool { return slices.Contains(topics, layout.TopicName(e.Partition.Topic)) }
	switch a := a.(type) {
	case *format.Operate:
		if e.Kind != event.IntentChanged {
			return false
		}
		intent := typed.AsIntentChanged(e)
		bySync := intent.Discovered || intent.Excluded
		asked := intent.Mirror == layout.Mirror[a.Mirror.Name] && intent.Desired == obstacles.GoalOf(a).Desired()
		return asked && !bySync && (named(a.Topics) || format.MatchesAny(a.Patterns, layout.TopicName(intent.Topic)))
	case *format.CreateTopics:
		return e.Kind == event.TopicCreated && named(a.Topics)
	case *format.DeleteTopics:
		return e.Kind == event.TopicRemoved && named(a.Topics)
	case *format.CreatePartitions:
		return e.Kind == event.TopicGrown && typed.AsTopicGrown(e).ByMirror == 0 && named(a.Topics)
	case *format.CreateMirror:
		return e.Kind == event.MirrorCreated && e.Mirror == layout.Mirror[a.Mirror.Name]
	case *format.DeleteMirror:
		return e.Kind == event.MirrorRemoved && e.Mirror == layout.Mirror[a.Mirror.Name]
	}
	return false
}

// isTracked reports whether every change that a request makes is credited to it.
func isTracked(a format.Act) bool {
	switch a.(type) {
	case *format.Operate, *format.CreateTopics, *format.DeleteTopics, *format.CreatePartitions, *format.CreateMirror, *format.DeleteMirror:
		return true
	}
	return false
}

// TookEffect reports whether the request of x had succeeded for every topic for which the admin reported an error. It returns false if
// t is nil.
func (t *Tracker) TookEffect(x calls.Refusal) bool {
	if t == nil {
		return false
	}
	for _, call := range t.run.Calls().All() {
		refused := func(result wire.TopicResult) bool {
			return result.Code != wire.OK && !slices.Contains(t.changes, change{op: call.Op, topic: result.Topic})
		}
		if call.Number == x.Step && call.Step != nil && call.Step.Line == x.Line && call.Code != wire.OK {
			return call.Op != 0 && !slices.ContainsFunc(call.Topics, refused)
		}
	}
	return false
}

// FailureOf returns the error of a step whose requests are known to have changed nothing about a topic, and OK for any other step. The
// operations tell apart the turns of a repeated step.
func (t *Tracker) FailureOf(step *format.Step, ops []uint32, topic string) wire.Code {
	code := wire.OK
	for _, call := range t.run.Calls().All() {
		if call.Step != step || !slices.Contains(ops, call.Op) {
			continue
		}
		if code = t.resultFor(call, topic); code == wire.OK || t.mayHaveChanged(call, code, topic) {
			return wire.OK
		}
	}
	return code
}

// resultFor returns OK if a request has succeeded for any part of a topic. A topic without a result of its own has that of the request.
func (t *Tracker) resultFor(call *calls.Call, topic string) wire.Code {
	code := call.Code
	for _, result := range call.Topics {
		if code != wire.OK && result.Topic != 0 && t.run.Layout().TopicName(result.Topic) == topic {
			code = result.Code
		}
	}
	return code
}

// mayHaveChanged reports whether some attempt of a request that failed with an error can have changed a topic.
func (t *Tracker) mayHaveChanged(call *calls.Call, code wire.Code, topic string) bool {
	if !isTracked(call.Step.Do) {
		return code == wire.RequestTimedOut || code == wire.ElectionNotNeeded // the errors that can follow a successful attempt
	}
	return slices.ContainsFunc(t.changes, func(c change) bool {
		return c.op == call.Op && (c.topic == 0 || t.run.Layout().TopicName(c.topic) == topic)
	})
}
