package linearize

import (
	"slices"

	"mirrorsim/checkers/internal/about"
	"mirrorsim/checkers/symptom"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// crossIntent is what the controller of a cluster wants of a topic.
type crossIntent struct {
	cluster id.Cluster
	topic   id.Topic
	value   intentState
	ops     []crossRequest
	window  window[intentState] // it begins with the value base
	base    intentState

	recoveries int32       // RecoverMirrorTopics requests that were taken
	startedAt  id.Duration // of the latest start; a resume or a repeated start does not count
}

// intentState is a desired state as the specification sees it.
type intentState struct {
	desired record.Desired
	mirror  id.Mirror
}

// started reports whether the topic is between a start and its stop.
func (s intentState) started() bool {
	return s.desired == record.WantMirroring || s.desired == record.WantPaused
}

func (s intentState) describe(n *id.Names) string {
	if s.desired == record.WantNone {
		return "not mirrored"
	}
	return s.desired.String() + " in mirror " + n.Mirror(s.mirror)
}

// crossRequest is one topic of a request that an admin has under way, or gave up.
type crossRequest struct {
	op      uint32
	admin   id.Node
	called  uint64
	request event.AdminRequest
	mirror  id.Mirror
	lost    bool   // it timed out: it may still take effect
	changed uint64 // the event at which the metadata log took it
}

// asksFor is the desired state that each mirror action asks for. Of the other requests, only DeleteMirror matters here.
var asksFor = []record.Desired{
	wire.StartMirrorTopics:  record.WantMirroring,
	wire.StopMirrorTopics:   record.WantStopped,
	wire.PauseMirrorTopics:  record.WantPaused,
	wire.ResumeMirrorTopics: record.WantMirroring,
}

// requestAct is a request for one topic, with its result.
type requestAct struct {
	desired record.Desired
	mirror  id.Mirror
	resume  bool
	code    wire.Code
	name    string
	// handover: any mirror may start a stopped topic.
	handover bool
}

// apply is section 2 of the design. A success may be the repeat of one (D47); a stop is refused, and not accepted, where
// the topic is another mirror's.
func (a *requestAct) apply(s intentState) (intentState, bool) {
	mine := s.mirror == a.mirror && s.desired != record.WantNone
	next := intentState{a.desired, a.mirror}
	starts := a.desired == record.WantMirroring && !a.resume
	switch a.code {
	case wire.OK:
		if starts {
			return next, s.desired == record.WantNone || mine && s.desired != record.WantPaused || a.handover && s.desired == record.WantStopped
		}
		return next, mine && (a.desired == record.WantStopped || s.desired != record.WantStopped)
	case wire.TopicAlreadyInClusterMirror:
		return s, s.desired != record.WantNone && (!mine || s.desired != record.WantStopped)
	case wire.TopicNotInClusterMirror:
		return s, !mine
	}
	return s, true
}

func (a *requestAct) describe(*id.Names) string {
	return "the request for desired state " + a.desired.String() + " by " + a.name + ", which returned " + about.CodeName(a.code)
}

// intentAct is what the metadata log shows.
type intentAct struct{ intentState }

func (a *intentAct) apply(s intentState) (intentState, bool) { return s, s == a.intentState }

func (a *intentAct) describe(*id.Names) string {
	return "the desired state " + a.desired.String() + " in the metadata log"
}

// commandAct is a change that no request for the topic itself asks for: a stop of topics that a pattern matches or whose
// source was deleted, the deletion of the mirror, or of the topic, the discovery of a topic.
type commandAct struct {
	to  intentState
	how string
}

// apply: what is stopped was mirroring or paused, what leaves its mirror, or is deleted, was stopped, and what is discovered
// was in no mirror (sections 2 and 9 of the design).
func (a *commandAct) apply(s intentState) (intentState, bool) {
	switch a.to.desired {
	case record.WantNone:
		return a.to, s.desired == record.WantNone || s.desired == record.WantStopped
	case record.WantMirroring:
		return a.to, s.desired == record.WantNone
	}
	return a.to, s.mirror == a.to.mirror && s.started()
}

func (a *commandAct) describe(*id.Names) string { return a.how }

func (c *CrossCheck) intent(cl id.Cluster, t id.Topic) *crossIntent {
	for _, o := range c.intents {
		if o.topic == t && o.cluster == cl {
			return o
		}
	}
	o := &crossIntent{cluster: cl, topic: t}
	c.intents = append(c.intents, o)
	return o
}

func (c *CrossCheck) observeAdmin(e *event.Event) {
	switch e.Kind {
	case event.AdminCalled:
		c.adminCalled(e)
	case event.AdminReturned:
		c.adminReturned(typed.AsAdminReturned(e), e.Index)
	}
}

// adminCalled opens a request that may change a desired state.
func (c *CrossCheck) adminCalled(e *event.Event) {
	call := typed.AsAdminCalled(e)
	o := c.intent(call.Cluster, call.Topic)
	action, isAction := call.Request.Action()
	if isAction && action != wire.RecoverMirrorTopics || call.Request.Is(wire.DeleteMirror) {
		o.ops = append(o.ops, crossRequest{op: call.Op, admin: e.Node, called: e.Index, request: call.Request, mirror: call.Mirror})
	}
}

// adminReturned ends a request. One that timed out without effect stays open, because it may still take effect.
func (c *CrossCheck) adminReturned(result typed.AdminReturned, at uint64) {
	o := c.intent(result.Cluster, result.Topic)
	i := slices.IndexFunc(o.ops, func(r crossRequest) bool { return r.op == result.Op && !r.lost })
	if i < 0 {
		return
	}
	r := o.ops[i]
	switch {
	case result.Code == wire.RequestTimedOut && r.changed == 0:
		o.ops[i].lost = true
		return
	case result.Topic == 0: // about a mirror, or a stop by patterns alone
	case r.request.IsAction(wire.PauseMirrorTopics) && result.Code == wire.OK && r.changed == 0 && c.Topology.DropsEarlyPauses:
	case r.changed > 0 && result.Code != wire.OK:
		c.tellRequest(o, &r, wire.OK, r.changed) // an attempt before the one that was answered
	default:
		c.tellRequest(o, &r, result.Code, at)
	}
	o.ops = slices.Delete(o.ops, i, i+1)
	c.cutIntent(o, at)
}

func (c *CrossCheck) tellRequest(o *crossIntent, r *crossRequest, code wire.Code, ret uint64) {
	a := &requestAct{
		desired:  asksFor[r.request],
		mirror:   r.mirror,
		resume:   r.request.IsAction(wire.ResumeMirrorTopics),
		code:     code,
		name:     c.Topology.Names.Node(r.admin),
		handover: c.Topology.HandsOverStopped,
	}
	o.window.tell(r.admin, a, r.called, ret)
}

// intentChanged takes a change that the metadata log took. It is the effect of one request, the oldest that asks for it
// and has had none; without one it stands there unexplained.
func (c *CrossCheck) intentChanged(o *crossIntent, e *event.Event) {
	change := typed.AsIntentChanged(e)
	before := o.value
	o.value = intentState{change.Desired, change.Mirror}
	if !before.started() && o.value.started() {
		o.startedAt = e.At
	}
	recovers := change.Recoveries > o.recoveries
	o.recoveries = change.Recoveries
	bySync := change.Discovered || change.Excluded
	i := slices.IndexFunc(o.ops, func(r crossRequest) bool {
		resumes := r.request.IsAction(wire.ResumeMirrorTopics)
		return !bySync && r.changed == 0 && r.mirror == change.Mirror && asksFor[r.request] == o.value.desired &&
			(o.value.desired != record.WantMirroring || resumes == (before.desired == record.WantPaused))
	})
	switch how := c.command(o, change); {
	case recovers: // the desired state is written once more
	case i < 0 && o.value == before && c.overtaken(o):
	case i < 0 && how != "":
		o.window.tell(e.Node, &commandAct{o.value, how}, e.Index, e.Index)
	case i >= 0:
		o.ops[i].changed = e.Index
		if o.ops[i].lost {
			c.tellRequest(o, &o.ops[i], wire.OK, e.Index)
			o.ops = slices.Delete(o.ops, i, i+1)
		}
	}
	o.window.claim(e.Node, &intentAct{o.value}, e.Index)
	c.cutIntent(o, e.Index)
}

// command is how a change may come about without a request for the topic itself, "" if it may not: a stop of the mirror's
// topics is under way, or is lost, which may have patterns; the source has deleted the topic (D24); or the deletion of the
// mirror is under way, or is lost.
func (c *CrossCheck) command(o *crossIntent, change typed.IntentChanged) string {
	asked := func(request event.AdminRequest) bool {
		return slices.ContainsFunc(c.intents, func(x *crossIntent) bool {
			return x.cluster == o.cluster && slices.ContainsFunc(x.ops, func(r crossRequest) bool {
				return r.request == request && r.mirror == change.Mirror
			})
		})
	}
	switch {
	case change.Discovered:
		return "the discovery of the topic"
	case change.Excluded:
		return "the stop of an excluded topic"
	case o.value.desired == record.WantNone && asked(event.AdminRequest(wire.DeleteMirror)):
		return "the deletion of the mirror"
	case o.value.desired == record.WantStopped && asked(event.AdminRequest(wire.StopMirrorTopics)):
		return "a stop that no pending request asked for by name"
	case o.value.desired == record.WantStopped && c.leaderMayStop(o):
		return "the stop by the partition's leader"
	}
	return ""
}

// leaderMayStop reports whether the partition's leader may stop the topic by itself, because the source lacked it after this start or has
// deleted it. The leader acts on an earlier response, so the source may have the topic by the time of the stop.
func (c *CrossCheck) leaderMayStop(o *crossIntent) bool {
	source := topicOn{c.sources[mirrorOf{o.cluster, o.value.mirror}], o.topic}
	createdAt, created := c.created[source]
	// Times are compared, not event indexes, because an initial state declares one cluster after the other, all at time 0.
	hadThroughout := created && createdAt <= o.startedAt && !slices.Contains(c.deleted, source)
	return c.Topology.StopsDeleted && !hadThroughout
}

// overtaken reports whether a second "stopped" record can be that of a request which was credited with the first: the leader's
// own stop may have overtaken it, and repeat-request=numbered also records a request that changes nothing.
func (c *CrossCheck) overtaken(o *crossIntent) bool {
	return o.value.desired == record.WantStopped && c.leaderMayStop(o)
}

// intentRemoved follows the deletion of the topic.
func (c *CrossCheck) intentRemoved(o *crossIntent, e *event.Event) {
	o.value, o.recoveries = intentState{}, 0
	o.window.tell(e.Node, &commandAct{o.value, "the deletion of the topic"}, e.Index, e.Index)
	c.cutIntent(o, e.Index)
}

func (c *CrossCheck) cutIntent(o *crossIntent, at uint64) {
	pending := slices.ContainsFunc(o.ops, func(r crossRequest) bool { return !r.lost })
	if !pending && o.window.full() {
		c.closeIntent(o, at)
	}
}

// closeIntent judges the window, and holds it against what the metadata log shows at its end.
func (c *CrossCheck) closeIntent(o *crossIntent, at uint64) {
	for i := range o.ops {
		if r := &o.ops[i]; !r.lost && r.changed > 0 {
			c.tellRequest(o, r, wire.OK, r.changed)
		}
	}
	if len(o.window.ops) > 0 {
		o.window.claim(id.None, &intentAct{o.value}, at)
	}
	subject := about.Topic(symptom.NonlinearizableIntent, o.cluster, o.topic)
	o.window.close(c, subject, "topic "+c.Topology.Names.Topic(o.topic)+" on "+c.Topology.Names.Cluster(o.cluster), o.base, at)
	o.base = o.value
}
