package controller

import (
	"slices"

	"mirrorsim/model/id"
	"mirrorsim/model/internal/plain"
	"mirrorsim/model/kip1279"
	"mirrorsim/model/metadata"
	"mirrorsim/model/protocol"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// inWrongState is the prototype's MirrorMetadataManager.validateMirrorStates (repeat-request=invalid-state): one topic in the
// wrong desired or actual state fails the whole request. The prototype checks on the forwarding broker and has the controller
// reject the request if the desired state has changed since. The model checks once, on the controller.
func (c *Controller) inWrongState(req *wire.MirrorTopicsRequest) bool {
	if c.spec.Config.OnRepeat() != protocol.RepeatInvalidState || req.Discovered || req.Deleted || c.image.Mirror(req.Mirror) == nil {
		return false
	}
	return slices.ContainsFunc(req.Topics, func(t id.Topic) bool { return !c.passesPrecheck(req, c.image.Topic(t)) })
}

// passesPrecheck reports whether the state of t allows the request. t is nil for a topic that the cluster lacks.
func (c *Controller) passesPrecheck(req *wire.MirrorTopicsRequest, t *metadata.Topic) bool {
	return int(req.Action) >= len(requests) || c.spec.Config.RequestRules().Precheck(requests[req.Action], c.topicState(req, t))
}

var requests = [...]kip1279.Request{wire.StartMirrorTopics: kip1279.StartTopics, wire.StopMirrorTopics: kip1279.StopTopics,
	wire.PauseMirrorTopics: kip1279.PauseTopics, wire.ResumeMirrorTopics: kip1279.ResumeTopics}

// checkState validates a start, stop, pause or resume against the state of t. On success it returns the desired state to store.
func (c *Controller) checkState(req *wire.MirrorTopicsRequest, t *metadata.Topic) (record.Desired, wire.Code) {
	if int(req.Action) >= len(requests) {
		return record.WantNone, wire.UnsupportedVersion
	}
	config, request, topic := c.spec.Config, requests[req.Action], c.topicState(req, t)
	rules := config.RequestRules()
	if req.Deleted { // the source has deleted the topic, under source-deleted=stop
		rules.CanStop = kip1279.StopInAnyState
	}
	code := rules.Validate(request, topic)
	if config.OnRepeat() == protocol.RepeatSuccess && topic.Desired == request.Desired() && !topic.OtherMirror {
		code = kip1279.OK
	}
	if code == kip1279.OK && config.OnEarlyPause() == protocol.EarlyPauseDropped && c.pausesEarly(req, t) {
		return t.Desired, wire.OK
	}
	desired, _ := record.ParseDesired(string(request.Desired()))
	return desired, plain.WireCode(code)
}

// topicState returns t as the validation sees it. t may be nil.
func (c *Controller) topicState(req *wire.MirrorTopicsRequest, t *metadata.Topic) kip1279.Topic {
	if t == nil {
		return kip1279.Topic{Desired: kip1279.NotMirrored}
	}
	topic := kip1279.Topic{Exists: true, Desired: plain.Desired(t.Desired), OtherMirror: t.Mirror != req.Mirror}
	if !c.spec.Config.ChecksActual() || c.spec.Config.OnEarlyPause() != protocol.EarlyPauseRefused && c.pausesEarly(req, t) {
		// These options go by the desired state, as if every partition had reached it.
		topic.States = []kip1279.State{[...]kip1279.State{kip1279.Unknown, kip1279.Mirroring, kip1279.Paused, kip1279.Stopped}[t.Desired]}
		return topic
	}
	for _, a := range req.Actual {
		if a.Partition.Topic == t.Topic && a.Partition.Index < t.Partitions {
			topic.States = append(topic.States, plain.State(a.State))
		}
	}
	if len(topic.States) != int(t.Partitions) { // the forwarding broker had other metadata
		topic.States = append(topic.States, kip1279.Unknown)
	}
	return topic
}

// pausesEarly reports whether req pauses a topic of which a partition is still on its way to MIRRORING (early-pause).
func (c *Controller) pausesEarly(req *wire.MirrorTopicsRequest, t *metadata.Topic) bool {
	onItsWay := func(s record.State) bool { return s <= record.Mirroring } // the states are in that order
	return req.Action == wire.PauseMirrorTopics && c.spec.Config.ChecksActual() &&
		every(req.Actual, t, onItsWay) && !every(req.Actual, t, is(record.Mirroring))
}

// blocksDeletion is the same check for DeleteMirror (MirrorMetadataManager.validateDeleteMirrorStates).
func (c *Controller) blocksDeletion(req *wire.DeleteMirrorRequest) bool {
	return c.spec.Config.OnRepeat() == protocol.RepeatInvalidState && slices.ContainsFunc(c.image.Topics, func(t metadata.Topic) bool {
		return t.Mirror == req.Mirror && t.Desired != record.WantNone && (t.FollowsSource() || !every(req.Actual, &t, is(record.Stopped)))
	})
}
