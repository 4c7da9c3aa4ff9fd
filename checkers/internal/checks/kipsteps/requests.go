package kipsteps

import (
	"slices"

	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// intent is a topic's value of mirror.name: the mirror, and the desired state that the suffix stands for.
type intent struct {
	mirror  id.Mirror
	desired record.Desired
}

// rule is what the controller validates for one topic of a request, and what it then writes.
type rule struct {
	step    step
	desired set[record.Desired] // the topic must be in the request's mirror with one of these, unless it is WantNone
	states  set[record.State]   // each partition must be in one of these
	writes  record.Desired
}

const anyState = ^set[record.State](0)

// rule returns the validation of a request.
func (j *judge) rule(action wire.MirrorAction) rule {
	const none, mirroring, paused, stopped = record.WantNone, record.WantMirroring, record.WantPaused, record.WantStopped
	switch {
	case action == wire.StartMirrorTopics: // the topic exists and is not already in a mirror; a stopped one may start again
		return rule{validateStart, setOf(none, stopped), anyState, mirroring}
	case action == wire.PauseMirrorTopics: // it belongs to the mirror and is MIRRORING
		return rule{validatePause, setOf(mirroring), setOf(record.Mirroring), paused}
	case action == wire.ResumeMirrorTopics: // it has the suffix .paused
		return rule{validateResume, setOf(paused), anyState, mirroring}
	case j.option("stop-from", "mirroring"): // Remove 2: it belongs to the mirror and is MIRRORING, even if a pause is on its way
		return rule{validateStop, setOf(mirroring, paused), setOf(record.Mirroring), stopped}
	case j.option("stop-from", "mirroring-or-paused"):
		return rule{validateStop, setOf(mirroring, paused), setOf(record.Mirroring, record.Paused), stopped}
	}
	return rule{validateStop, setOf(mirroring, paused, stopped), anyState, stopped} // Stop 3 validates no state
}

// admits reports whether a request for a mirror may change a topic that has the given intent.
func (j *judge) admits(r rule, mirror id.Mirror, has intent) bool {
	handsOver := r.step == validateStart && j.option("repeat-request", "invalid-state") // any mirror may start a stopped topic
	return r.desired.has(has.desired) && (has.desired == record.WantNone || has.mirror == mirror || handsOver)
}

// intentWritten checks a value of mirror.name in the metadata log against the one before it. The active controller knows that one.
func (j *judge) intentWritten(before, after intent) {
	action := wire.StartMirrorTopics
	switch {
	case after == before, after.desired == record.WantNone: // a repetition, a recovery or DeleteMirror
		return
	case after.desired == record.WantStopped:
		action = wire.StopMirrorTopics
	case after.desired == record.WantPaused:
		action = wire.PauseMirrorTopics
	case before.desired == record.WantPaused:
		action = wire.ResumeMirrorTopics
	}
	r := j.rule(action)
	j.require(r.step, j.admits(r, after.mirror, before),
		"expected the topic to stay %s, but the controller made it %s", j.spell(before), j.spell(after))
}

// request is one topic of a request that has no response yet. It collects every value that the controller can have seen.
type request struct {
	op      uint32
	cluster id.Cluster
	topic   id.Topic
	mirror  id.Mirror
	action  wire.MirrorAction

	intents []intent            // since the call, oldest first
	states  []set[record.State] // by partition
}

// refusals are the errors of the validation. Others, such as a timeout or an excluded topic, are not the text's.
var refusals = []wire.Code{wire.TopicAlreadyInClusterMirror, wire.TopicNotInClusterMirror, wire.InvalidClusterMirrorState,
	wire.MirrorTopicAlreadyPaused, wire.MirrorTopicNotPaused, wire.MirrorTopicBeingStopped, wire.MirrorTopicNotStopped}

// requestReturned checks a topic's result. A retry is validated again, so the result may follow from any moment of the call.
func (j *judge) requestReturned(q request, result typed.AdminReturned) {
	r := j.rule(q.action)
	if !j.option("repeat-request", "error", "numbered", "all-numbered", "invalid-state") || !j.option("state-check", "actual") ||
		r.step == validatePause && !j.option("early-pause", "refuse") {
		return
	}
	exists := len(q.states) > 0
	admitted := func(has intent) bool { return j.admits(r, q.mirror, has) }
	refused := func(has intent) bool { return !admitted(has) }
	neverReady := slices.IndexFunc(q.states, func(s set[record.State]) bool { return s&r.states == 0 })
	alwaysReady := !slices.ContainsFunc(q.states, func(s set[record.State]) bool { return s&^r.states != 0 })
	switch written := (intent{q.mirror, r.writes}); {
	case result.Code == wire.OK:
		j.require(r.step, exists, "expected a refusal because the topic does not exist, but the request was accepted")
		j.require(r.step, slices.ContainsFunc(q.intents, admitted),
			"expected a refusal for mirror %s because the topic is %s, but the request was accepted",
			j.l.Topology.Names.Mirror(q.mirror), j.spell(q.intents[0]))
		j.require(r.step, neverReady < 0,
			"expected a refusal because of the state of partition %d, but the request was accepted", neverReady)
		j.require(resultPerTopic, slices.Contains(q.intents, written),
			"expected the accepted topic to be %s, but it is %s", j.spell(written), j.spell(q.intents[len(q.intents)-1]))
	case j.option("repeat-request", "invalid-state"): // one topic in the wrong state refuses them all
	case slices.Contains(refusals, result.Code), result.Code == wire.UnknownTopicOrPartition && exists:
		j.require(r.step, !exists || !alwaysReady || slices.ContainsFunc(q.intents, refused),
			"expected the request to be accepted because the topic is %s, but it got %v", j.spell(q.intents[0]), result.Code)
	}
}

// spell describes an intent.
func (j *judge) spell(x intent) string {
	if x.desired == record.WantNone {
		return "in no mirror"
	}
	return x.desired.String() + " in mirror " + j.l.Topology.Names.Mirror(x.mirror)
}
