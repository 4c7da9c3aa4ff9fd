package timeline

import (
	"slices"

	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/calls"
	"mirrorsim/scenarios/internal/lists"
	"mirrorsim/scenarios/runner"
)

// Requests records the requests of the admins and the producers, and credits each metadata change to the request that asked for it. An
// error alone does not tell what a request has changed: if a response is lost, the retry is refused because the first attempt succeeded.
type Requests struct {
	run     runner.View
	log     *Log
	changes []change
	stops   map[uint32]bool // the admin operations that stop topics
	failed  map[uint32]bool // those that have returned an error

	creditedAt uint64 // the event of the last of the changes
}

// desiredBy has the desired state that each request aims at.
var desiredBy = map[format.Request]record.Desired{
	format.StartTopics:   record.WantMirroring,
	format.ResumeTopics:  record.WantMirroring,
	format.RecoverTopics: record.WantMirroring,
	format.PauseTopics:   record.WantPaused,
	format.StopTopics:    record.WantStopped,
}

func (r *Requests) observe(e *event.Event) {
	switch e.Kind {
	case event.AdminCalled:
		call := typed.AsAdminCalled(e)
		if call.Request.IsAction(wire.StopMirrorTopics) {
			r.stops[call.Op] = true
		}
		if s := r.log.During(r.log.End()); s != nil {
			s.ops = lists.AppendNew(s.ops, call.Op)
		}
	case event.AdminReturned:
		if x := typed.AsAdminReturned(e); x.Code != wire.OK {
			r.failed[x.Op] = true
		} else if r.stops[x.Op] { // a stop of a stopped topic changes no metadata
			r.log.Stops = append(r.log.Stops, Entry{Moment: r.log.tick(e.At), Cluster: x.Cluster, Topic: x.Topic})
		}
	}
	if e.Kind.Group() == event.MetadataEvents {
		r.credit(e)
	}
}

// change records that the controller did what a request asks for.
type change struct {
	op    uint32
	topic id.Topic // 0 if the request is about a mirror
	late  bool     // the request had already returned
}

// credit credits a metadata change to the oldest pending request that asks for it. If there is none, it credits the latest such request,
// because a copy of that one can still have been on its way.
func (r *Requests) credit(e *event.Event) {
	layout := r.run.Layout()
	var credited change
	for _, call := range r.run.Calls().Of(layout.Admin[layout.Cluster[e.Node]]) {
		if call.Step == nil || call.Op == 0 || !r.asksFor(call.Step.Do, e) {
			continue
		}
		credited = change{call.Op, e.Partition.Topic, !call.InFlight()}
		if !credited.late {
			break
		}
	}
	if credited.op != 0 {
		r.changes, r.creditedAt = append(r.changes, credited), e.Index
	}
}

// LateAsker returns the request that has caused the latest event e, if it had returned before. Otherwise it returns nil.
func (r *Requests) LateAsker(e *event.Event) *calls.Call {
	if len(r.changes) == 0 {
		return nil
	}
	if last := r.changes[len(r.changes)-1]; last.late && r.creditedAt == e.Index {
		for _, call := range r.run.Calls().All() {
			if call.Op == last.op {
				return call
			}
		}
	}
	return nil
}

// asksFor reports whether e is a change that a asks for. It knows the requests for which isTracked is true.
func (r *Requests) asksFor(a format.Act, e *event.Event) bool {
	layout := r.run.Layout()
	named := func(topics []string) bool { return slices.Contains(topics, layout.TopicName(e.Partition.Topic)) }
	switch a := a.(type) {
	case *format.Operate:
		if e.Kind != event.IntentChanged {
			return false
		}
		intent := typed.AsIntentChanged(e)
		bySync := intent.Discovered || intent.Excluded
		asked := intent.Mirror == layout.Mirror[a.Mirror.Name] && intent.Desired == desiredBy[a.Request]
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

// TookEffect reports whether the request of x had succeeded for every topic for which the admin reported an error.
func (r *Requests) TookEffect(x calls.Refusal) bool {
	for _, call := range r.run.Calls().All() {
		refused := func(result wire.TopicResult) bool {
			return result.Code != wire.OK && !slices.Contains(r.changes, change{op: call.Op, topic: result.Topic})
		}
		if call.Number == x.Step && call.Step != nil && call.Step.Line == x.Line && call.Code != wire.OK {
			return call.Op != 0 && !slices.ContainsFunc(call.Topics, refused)
		}
	}
	return false
}

// failureOf returns the error of a step whose requests are known to have changed nothing about a topic, and OK for any other step. The
// operations tell apart the turns of a repeated step.
func (r *Requests) failureOf(step *format.Step, ops []uint32, topic string) wire.Code {
	code := wire.OK
	for _, call := range r.run.Calls().All() {
		if call.Step != step || !slices.Contains(ops, call.Op) {
			continue
		}
		if code = r.resultFor(call, topic); code == wire.OK || r.mayHaveChanged(call, code, topic) {
			return wire.OK
		}
	}
	return code
}

// resultFor returns OK if a request has succeeded for any part of a topic. A topic without a result of its own has that of the request.
func (r *Requests) resultFor(call *calls.Call, topic string) wire.Code {
	code := call.Code
	for _, result := range call.Topics {
		if code != wire.OK && result.Topic != 0 && r.run.Layout().TopicName(result.Topic) == topic {
			code = result.Code
		}
	}
	return code
}

// mayHaveChanged reports whether some attempt of a request that failed with an error can have changed a topic.
func (r *Requests) mayHaveChanged(call *calls.Call, code wire.Code, topic string) bool {
	if !isTracked(call.Step.Do) {
		return code == wire.RequestTimedOut || code == wire.ElectionNotNeeded // the errors that can follow a successful attempt
	}
	return slices.ContainsFunc(r.changes, func(c change) bool {
		return c.op == call.Op && (c.topic == 0 || r.run.Layout().TopicName(c.topic) == topic)
	})
}

// askerOf returns the step that has asked for a change, or nil.
func (r *Requests) askerOf(c id.Cluster, change typed.IntentChanged) *format.Step {
	layout := r.run.Layout()
	switch {
	case change.Discovered:
		return nil
	case change.Excluded:
		ref := format.MirrorRef{Cluster: layout.Names.Cluster(c), Name: layout.Names.Mirror(change.Mirror)}
		return r.ExcluderOf(c, ref, r.ExcludingPattern(ref, layout.TopicName(change.Topic)))
	}
	for _, call := range r.run.Calls().Of(layout.Admin[c]) {
		if call.Step != nil && call.InFlight() && r.setsIntent(call.Step.Do, change) {
			return call.Step
		}
	}
	return nil
}

func (r *Requests) setsIntent(a format.Act, change typed.IntentChanged) bool {
	layout := r.run.Layout()
	switch a := a.(type) {
	case *format.Operate:
		covers := len(a.Patterns) > 0 || slices.Contains(a.Topics, layout.TopicName(change.Topic))
		return covers && layout.Mirror[a.Mirror.Name] == change.Mirror && desiredBy[a.Request] == change.Desired
	case *format.DeleteMirror:
		return layout.Mirror[a.Mirror.Name] == change.Mirror && change.Desired == record.WantNone
	}
	return false
}

// ExcludingPattern returns the first entry of mirror.topics.exclude that matches a topic, or "".
func (r *Requests) ExcludingPattern(ref format.MirrorRef, topic string) string {
	filters, _ := r.run.MirrorFilters(ref)
	for _, entry := range filters.Exclude {
		if format.MatchesAny([]string{entry}, topic) {
			return entry
		}
	}
	return ""
}

// ExcluderOf returns the latest accepted step that has put an entry into mirror.topics.exclude since the mirror was created, or nil.
func (r *Requests) ExcluderOf(c id.Cluster, ref format.MirrorRef, entry string) *format.Step {
	for _, call := range slices.Backward(r.run.Calls().Of(r.run.Layout().Admin[c])) {
		if call.Step == nil || call.Op == 0 || call.Code != wire.OK {
			continue
		}
		switch a := call.Step.Do.(type) {
		case *format.Operate:
			if a.Mirror.Name == ref.Name && slices.Contains(a.Patterns, entry) {
				return call.Step
			}
		case *format.ConfigMirror:
			if a.Mirror.Name == ref.Name && a.Topics && a.Exclude && slices.Contains(a.Patterns, entry) {
				return call.Step
			}
		case *format.CreateMirror:
			if a.Mirror.Name == ref.Name {
				return nil
			}
		}
	}
	return nil
}
