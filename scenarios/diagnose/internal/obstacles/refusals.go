package obstacles

import (
	"slices"

	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
	"mirrorsim/scenarios/diagnose/internal/timeline"
	"mirrorsim/scenarios/diagnose/result"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/calls"
)

// statement identifies a step. The steps of a repeat share their number, and generated ones have no line.
type statement struct {
	number, line int
	text         string
}

func statementOf(x calls.Refusal) statement { return statement{x.Step, x.Line, x.Text} }

// stateCodes are the errors that a topic's situation can explain.
var stateCodes = []wire.Code{
	wire.ClusterMirrorNotEmpty,
	wire.InconsistentTopicId,
	wire.InvalidClusterMirrorState,
	wire.InvalidRequest,
	wire.MirrorTopicAlreadyPaused,
	wire.MirrorTopicBeingStopped,
	wire.MirrorTopicNotPaused,
	wire.MirrorTopicNotStopped,
	wire.ReadOnlyTopic,
	wire.TopicAlreadyInClusterMirror,
	wire.TopicNotInClusterMirror,
	wire.UnknownClusterMirror,
	wire.UnknownTopicOrPartition,
}

// WhyRefused returns what was in the way of a step when it was first refused. The result is empty if no topic was.
func (k *Tracker) WhyRefused(x calls.Refusal) result.Explanation {
	if x.Code == wire.RequestTimedOut {
		return result.Explanation{Fact: k.timeouts[statementOf(x)]}
	}
	if !slices.Contains(stateCodes, x.Code) {
		return result.Explanation{}
	}
	return k.refusals[statementOf(x)].explain()
}

func (k *Tracker) remember(call *calls.Call, c conflict) {
	key := statementOf(call.Refusal(call.Code))
	if _, known := k.refusals[key]; !known {
		k.refusals[key] = c
	}
}

// callOf returns the call of a step with an admin's operation, or nil.
func (k *Tracker) callOf(admin id.Node, op uint32) *calls.Call {
	all := k.run.Calls().Of(admin)
	for i := len(all) - 1; i >= 0; i-- {
		if all[i].Op == op && all[i].Step != nil {
			return &all[i]
		}
	}
	return nil
}

func (k *Tracker) noteTransit(request typed.AdminCalled) {
	if request.Mirror != 0 {
		r := k.read(timeline.TopicOn{Cluster: request.Cluster, Topic: request.Topic})
		k.inTransit[r.TopicOn] = slices.ContainsFunc(r.states, func(s timeline.StoredState) bool { return s.State != targets[r.Desired] })
	}
}

// noteResponse records the situation of a refused request when its last result arrives.
func (k *Tracker) noteResponse(admin id.Node, response typed.AdminReturned) {
	call := k.callOf(admin, response.Op)
	if call == nil || call.InFlight() || call.Code == wire.OK {
		return
	}
	switch a := call.Step.Do.(type) {
	case *format.Operate:
		k.remember(call, k.conflictOfRequest(response.Cluster, a, call))
	case *format.DeleteMirror:
		k.remember(call, k.conflictWithCopies(DeleteMirror, k.topicsIn(response.Cluster, a.Mirror), format.AllPartitions))
	default:
		var copies []reading
		for _, x := range call.Topics {
			if x.Code == wire.MirrorTopicNotStopped {
				copies = append(copies, k.read(timeline.TopicOn{Cluster: response.Cluster, Topic: x.Topic}))
			}
		}
		k.remember(call, k.conflictWithCopies(GoalOf(a), copies, format.AllPartitions))
	}
}

func (k *Tracker) topicsIn(c id.Cluster, ref format.MirrorRef) (topics []reading) {
	for _, t := range k.run.Ledger().Topics {
		if t.Desired[c] != record.WantNone && t.Mirror[c] == k.run.Layout().Mirror[ref.Name] {
			topics = append(topics, k.read(timeline.TopicOn{Cluster: c, Topic: t.ID}))
		}
	}
	return topics
}

func (k *Tracker) noteWrite(client id.Node, write typed.ProduceReturned) {
	if write.Code == wire.ReadOnlyTopic {
		at := timeline.TopicOn{Cluster: write.Cluster, Topic: write.Partition.Topic}
		k.failedWrites[client] = k.conflictWithCopies(Write, []reading{k.read(at)}, int(write.Partition.Index))
		k.blameFailedWrite(client, write.Code)
	}
}

// blameFailedWrite explains the latest call of a client that has failed as read-only. A commit fails with the error of its write.
func (k *Tracker) blameFailedWrite(client id.Node, code wire.Code) {
	if code != wire.ReadOnlyTopic {
		return
	}
	for _, call := range slices.Backward(k.run.Calls().Of(client)) {
		if call.Step != nil && call.Code == code {
			k.remember(&call, k.failedWrites[client])
			return
		}
	}
}

// conflictWithCopies returns the conflict of a goal that needs one partition of each topic, or all, to be STOPPED.
func (k *Tracker) conflictWithCopies(goal Goal, topics []reading, index int) conflict {
	isCopy := func(r reading) bool {
		return timeline.Follows(r.Desired) || r.Desired == record.WantStopped && k.leadOf(r, index).state != record.Stopped
	}
	k.rewind(topics, isCopy)
	c := conflict{goal: goal}
	for _, r := range topics {
		if isCopy(r) {
			c.inTheWay = append(c.inTheWay, k.describe(r, r.Mirror, index))
		}
	}
	return c
}

// conflictOfRequest tells the topics that were in the way from those that only share their error.
func (k *Tracker) conflictOfRequest(cluster id.Cluster, a *format.Operate, call *calls.Call) conflict {
	goal, addressed := GoalOf(a), k.run.Layout().Mirror[a.Mirror.Name]
	var refused []reading
	codes := map[id.Topic]wire.Code{}
	for _, x := range call.Topics {
		if x.Topic != 0 && slices.Contains(stateCodes, x.Code) {
			refused, codes[x.Topic] = append(refused, k.read(timeline.TopicOn{Cluster: cluster, Topic: x.Topic})), x.Code
		}
	}
	isInTheWay := func(r reading) bool {
		return codes[r.Topic] != wire.InvalidClusterMirrorState || !k.accepts(goal, r, addressed)
	}
	k.rewind(refused, isInTheWay)
	c := conflict{goal: goal}
	for _, r := range refused {
		t := k.describeForRequest(r, goal, addressed)
		cannotStart := goal == Start && t.isIdle() && (t.exclusion.pattern != "" || t.class() == internalTopic)
		switch {
		case codes[r.Topic] == wire.InvalidRequest && !cannotStart: // the request itself is malformed
		case isInTheWay(r):
			c.inTheWay = append(c.inTheWay, t)
		default:
			c.bystanders = append(c.bystanders, t)
		}
	}
	c.hasOthers = len(c.inTheWay) < len(a.Topics) || len(a.Patterns) > 0
	return c
}

// rewind handles a state that has changed while the refusal was on its way to the client. If no topic is in the way any more, it takes
// back the latest change that has moved one out of the way.
func (k *Tracker) rewind(topics []reading, isInTheWay func(reading) bool) {
	if slices.ContainsFunc(topics, isInTheWay) {
		return
	}
	var before, newest timeline.StoredState
	var changed *timeline.StoredState
	for _, r := range topics {
		for i, present := range r.states {
			previous, latest := k.timeline.Mirrors.LastChange(r.place(i))
			if latest.Event <= newest.Event {
				continue
			}
			r.states[i] = previous
			if isInTheWay(r) {
				before, newest, changed = previous, latest, &r.states[i]
			}
			r.states[i] = present
		}
	}
	if changed != nil {
		*changed = before
	}
}
