package controller

import (
	"slices"

	"mirrorsim/model/id"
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
	return slices.ContainsFunc(req.Topics, func(t id.Topic) bool { return !c.stateAllows(req, c.image.Topic(t)) })
}

// stateAllows reports whether the state of t allows the request. t is nil for a topic that the cluster lacks.
func (c *Controller) stateAllows(req *wire.MirrorTopicsRequest, t *metadata.Topic) bool {
	if req.Action == wire.RecoverMirrorTopics {
		return true
	}
	if t == nil || t.Desired == record.WantNone {
		return req.Action == wire.StartMirrorTopics
	}
	switch req.Action {
	case wire.StartMirrorTopics:
		return t.Desired == record.WantStopped && !slices.ContainsFunc(req.Actual, func(a wire.ActualState) bool {
			return a.Partition.Topic == t.Topic && a.State != record.Stopped && a.State != record.Unknown
		})
	case wire.StopMirrorTopics:
		desired, _ := c.validateStop(req, t)
		return desired == record.WantStopped
	case wire.PauseMirrorTopics:
		_, code := c.validatePause(req, t)
		return code == wire.OK
	}
	return t.Desired == record.WantPaused && (!c.spec.Config.ChecksActual() || every(req.Actual, t, is(record.Paused)))
}

// blocksDeletion is the same check for DeleteMirror (MirrorMetadataManager.validateDeleteMirrorStates).
func (c *Controller) blocksDeletion(req *wire.DeleteMirrorRequest) bool {
	return c.spec.Config.OnRepeat() == protocol.RepeatInvalidState && slices.ContainsFunc(c.image.Topics, func(t metadata.Topic) bool {
		return t.Mirror == req.Mirror && t.Desired != record.WantNone && (t.FollowsSource() || !every(req.Actual, &t, is(record.Stopped)))
	})
}
