package timeline

import (
	"slices"

	"mirrorsim/model/id"
	"mirrorsim/model/wire"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/layout"
	"mirrorsim/scenarios/internal/lists"
)

// TopicSteps is the steps of a run as they concern one topic. It is valid until the next event.
type TopicSteps struct {
	log       *Log
	requests  *Requests
	scenario  *format.Scenario
	names     *id.Names
	topic     string     // as steps name it
	effective List[Step] // filled when first needed
}

func newTopicSteps(log *Log, requests *Requests, t id.Topic) *TopicSteps {
	layout := requests.run.Layout()
	return &TopicSteps{log: log, requests: requests, scenario: layout.Scenario, names: layout.Names, topic: layout.Names.BaseName(t)}
}

// Last returns the latest match among the effective steps before m, or nil.
func (ts *TopicSteps) Last(m Moment, match func(*Step) bool) *Step {
	return ts.Effective().Last(m, match)
}

// First returns the earliest match among the effective steps after m, or nil.
func (ts *TopicSteps) First(m Moment, match func(*Step) bool) *Step {
	return ts.Effective().First(m, match)
}

// Effective returns all steps but the requests that failed without an effect on the topic. A cause can blame only these.
func (ts *TopicSteps) Effective() List[Step] {
	if ts.effective == nil {
		ts.effective = ts.log.Steps
		if failed := func(s Step) bool { return ts.FailureOf(&s) != wire.OK }; slices.ContainsFunc(ts.log.Steps, failed) {
			ts.effective = slices.DeleteFunc(slices.Clone(ts.log.Steps), failed)
		}
	}
	return ts.effective
}

// FailureOf returns the error of a step that has had no effect on the topic, and otherwise OK.
func (ts *TopicSteps) FailureOf(s *Step) wire.Code {
	if !slices.ContainsFunc(s.ops, func(op uint32) bool { return ts.requests.failed[op] }) {
		return wire.OK
	}
	return ts.requests.failureOf(s.Step, s.ops, ts.topic)
}

// FailedStop returns the last step between two moments that asked in vain to stop the topic on cluster c, or nil. A stop whose error the
// scenario expects was not meant to succeed, and does not count.
func (ts *TopicSteps) FailedStop(c id.Cluster, after, before Moment) *Step {
	stops := Is(func(a *format.Operate) bool {
		covers := ts.HasTopic(a.Topics) || format.MatchesAny(a.Patterns, ts.topic)
		return a.Request == format.StopTopics && ts.MirrorOn(a.Mirror, c) != nil && covers
	})
	return ts.log.Steps.Last(before, func(s *Step) bool {
		return s.Order > after.Order && stops(s) && ts.FailureOf(s) != wire.OK && !ts.expectsError(s)
	})
}

// expectsError reports whether the scenario expects the error with which a step has failed, as a whole or for the topic.
func (ts *TopicSteps) expectsError(s *Step) bool {
	return layout.Expects(ts.scenario, func(x format.ErrorIs) bool {
		return x.Step == s.Number && x.Code == ts.FailureOf(s) && (x.Topic == "" || x.Topic == ts.topic)
	})
}

// HasTopic reports whether the topics of a step include this one.
func (ts *TopicSteps) HasTopic(topics []string) bool {
	return slices.Contains(topics, ts.topic) || slices.Contains(topics, "*")
}

// MirrorOn returns the statement of the mirror that a step names, if that mirror can be on cluster c.
func (ts *TopicSteps) MirrorOn(ref format.MirrorRef, c id.Cluster) *format.Mirror {
	if ref.Cluster != "" && ref.Cluster != ts.names.Cluster(c) {
		return nil
	}
	return lists.Find(ts.scenario.Mirrors, func(m format.Mirror) bool { return m.Name == ref.Name && m.To == ts.names.Cluster(c) })
}

// Request matches the steps that make a request to a mirror on cluster c, for the topic or by a pattern.
func (ts *TopicSteps) Request(r format.Request, c id.Cluster) func(*Step) bool {
	return Is(func(a *format.Operate) bool {
		return a.Request == r && ts.MirrorOn(a.Mirror, c) != nil && (ts.HasTopic(a.Topics) || len(a.Patterns) > 0)
	})
}
