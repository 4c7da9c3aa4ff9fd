package outside

import (
	"slices"

	"mirrorsim/checkers/property"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// checkRequests requires each result to fit a state that the cluster can have been in during the call.
func (h *history) checkRequests() {
	for _, c := range h.requests {
		api, name := h.apiOf(c)
		h.checkResult(c, api, name)
	}
	for _, s := range h.sends {
		if s.acks != 0 && peerOf(&h.events[s.returned]) != id.None { // no broker answers with acks=0, or an unsent batch
			h.checkResult(s.call, wire.Produce, "Produce")
		}
	}
}

// peerOf returns the node other than its own that e names, or id.None. For the result of a produce request, that is the broker.
// A request that never returned ends at the last event of the history, which can be of any kind.
func peerOf(e *event.Event) id.Node {
	switch e.Kind {
	case event.ProduceReturned:
		return typed.AsProduceReturned(e).Broker
	case event.ConsumerRead:
		return typed.AsConsumerRead(e).Broker
	case event.LogRead:
		return typed.AsLogRead(e).Broker
	case event.LinkSet:
		return typed.AsLinkSet(e).To
	case event.Caught:
		return typed.AsCaught(e).To
	case event.AdminCalled:
		return typed.AsAdminCalled(e).Client
	case event.MirrorIncludes:
		return typed.AsMirrorIncludes(e).Group
	case event.OffsetValue:
		return typed.AsOffsetValue(e).Group
	}
	return id.None
}

// apiOf returns the API of an admin request, and the name of the request.
func (h *history) apiOf(c *call) (wire.API, string) {
	if action, ok := c.admin.Request.Action(); ok {
		return wire.MirrorTopics, h.Names.Request(action.String())
	}
	api := wire.API(c.admin.Request)
	return api, api.String()
}

// refused reports whether admin request c certainly had no effect:
//   - Its error is one that the retry of a successful attempt does not get.
//   - The controller has answered it, or every broker had to refuse it. Otherwise another broker may have served an earlier attempt.
//   - No other request was near it, so a delayed duplicate cannot have met another state.
func (h *history) refused(c *call) bool {
	api, _ := h.apiOf(c)
	from, to := h.stale(c.called), h.after(c.returned, h.staleness)
	return slices.Contains(finalErrors, c.code) && (!byBroker(api) || h.mustRefuse(c, api, from)) &&
		!slices.ContainsFunc(h.requests, func(o *call) bool { return o != c && o.cluster == c.cluster && o.returned >= from && o.called <= to })
}

var finalErrors = []wire.Code{wire.MirrorTopicNotStopped, wire.MirrorTopicBeingStopped, wire.TopicNotInClusterMirror,
	wire.InconsistentTopicId, wire.InvalidConfig, wire.PolicyViolation}

// byBroker reports whether a broker answers the request from its own metadata. The controller answers the others.
func byBroker(api wire.API) bool {
	return api == wire.Produce || api == wire.DeleteRecords || api == wire.DescribeMirrors || api == wire.OffsetCommit
}

func (h *history) checkResult(c *call, api wire.API, name string) {
	h.result.Checks[property.ClientMetadata]++
	from := c.called
	if byBroker(api) {
		from = h.stale(from)
	}
	switch x := (evidence{c.place, c.called, c.returned, Structural}); {
	case c.code == wire.OK && h.mustRefuse(c, api, from):
		h.report(property.ClientMetadata, wronglyAccepted, x, "%s accepted %s's %s although the topic was being mirrored",
			h.Names.Cluster(c.cluster), h.clientName(c.called), name)
	case c.code != wire.OK && !h.mayRefuse(c, api, from):
		h.report(property.ClientMetadata, groundlessRefusal, x, "%s refused %s's %s with %v, which no earlier request explains",
			h.Names.Cluster(c.cluster), h.clientName(c.called), name, c.code)
	}
}

// mustRefuse reports whether c changes a topic that was mirrored throughout, or deletes the mirror of one.
func (h *history) mustRefuse(c *call, api wire.API, from int) bool {
	return h.anyMirror(c.cluster, func(m *Mirror) bool {
		locked := func(t id.Topic) bool {
			k := desiredKey(m, t)
			last := h.lastCertain(k, from)
			return readOnly(last.value) && !slices.ContainsFunc(h.writes[k], func(w write) bool {
				return w.called != c.called && w.called <= c.returned && w.until >= last.called && !readOnly(w.value)
			})
		}
		switch api {
		case wire.Produce, wire.DeleteRecords, wire.DeleteTopics, wire.CreatePartitions:
			return locked(c.partition.Topic)
		case wire.DeleteMirror:
			return m.ID == c.admin.Mirror && slices.ContainsFunc(h.topics, locked)
		}
		return false
	})
}

// mayRefuse reports whether the error of c can be true. It accepts errors about state that is not visible from outside.
func (h *history) mayRefuse(c *call, api wire.API, from int) bool {
	t, mirror := c.partition.Topic, uint64(c.admin.Mirror)
	may := func(t id.Topic, kind event.Kind, name uint64, accept func(int64) bool) bool {
		return h.may(topicKey(c.cluster, t, kind, name), from, c.returned, accept)
	}
	switch c.code {
	case wire.ReadOnlyTopic, wire.MirrorTopicNotStopped:
		if byBroker(api) {
			from = 0 // a stop can take any time
		}
		return h.mirrored(c.place, from, c.returned)
	case wire.UnknownClusterMirror:
		return byBroker(api) || may(0, event.MirrorValue, mirror, isUnset) // a restarted broker knows nothing at first
	case wire.UnknownTopicOrPartition:
		return byBroker(api) || h.internal(t) || may(t, event.TopicValue, 0, func(n int64) bool { return n <= int64(c.partition.Index) })
	case wire.TopicNotInClusterMirror:
		return may(t, event.MirrorDescribed, mirror, isUnset)
	case wire.MirrorTopicBeingStopped:
		return may(t, event.MirrorDescribed, mirror, is(record.WantStopped))
	case wire.InvalidRequest:
		return api != wire.CreateAcls && api != wire.DeleteAcls
	}
	return true
}
