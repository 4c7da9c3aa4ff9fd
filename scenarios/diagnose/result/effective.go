package result

import (
	"slices"

	"mirrorsim/model/id"
	"mirrorsim/model/wire"
	"mirrorsim/scenarios/format"
)

// steps returns the steps that a cause can blame for what happened to the topic: all but the requests that failed without an effect on it.
func (q *inquiry) steps() []step {
	if q.effective == nil {
		q.effective = q.begun
		if failed := func(s step) bool { return q.failureOf(&s) != wire.OK }; slices.ContainsFunc(q.begun, failed) {
			q.effective = slices.DeleteFunc(slices.Clone(q.begun), failed)
		}
	}
	return q.effective
}

// failureOf returns the error of a step that has had no effect on the topic, and otherwise OK.
func (q *inquiry) failureOf(s *step) wire.Code {
	if !slices.ContainsFunc(s.ops, func(op uint32) bool { return q.failedOps[op] }) {
		return wire.OK
	}
	return q.run.FailureOf(s.Step, s.ops, q.topic)
}

// failedStop returns the last step between two moments that asked in vain to stop the topic on cluster c, or nil. A stop whose error the
// scenario expects was not meant to succeed, and does not count.
func (q *inquiry) failedStop(c id.Cluster, after, before moment) *step {
	stops := is(func(a *format.Operate) bool {
		covers := q.hasTopic(a.Topics) || format.MatchesAny(a.Patterns, q.topic)
		return a.Request == format.StopTopics && q.mirrorOn(a.Mirror, c) != nil && covers
	})
	return last(q.begun, before, func(s *step) bool {
		return s.order > after.order && stops(s) && q.failureOf(s) != wire.OK && !q.expectsError(s)
	})
}

// expectsError reports whether the scenario expects the error with which a step has failed, as a whole or for the topic.
func (q *inquiry) expectsError(s *step) bool {
	return slices.ContainsFunc(q.scenario.Expect, func(e format.Expect) bool {
		x, ok := e.Do.(format.ErrorIs)
		return ok && x.Step == s.number && x.Code == q.failureOf(s) && (x.Topic == "" || x.Topic == q.topic)
	})
}
