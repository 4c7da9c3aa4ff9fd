package controller

import (
	"slices"

	"mirrorsim/model/id"
	"mirrorsim/model/metadata"
	"mirrorsim/model/node"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// mirrorTopics validates each topic of a mirror request and writes the desired states of those that pass, in one append.
// The answer has one result per topic (seed 000, "Add", 3 and 4; section 2 of the design), behind them one for each topic
// that the patterns of a stop stopped. A topic that the request names twice has its result from the first time.
func (c *Controller) mirrorTopics(q request, req *wire.MirrorTopicsRequest, out *node.Effects) {
	res := &wire.MirrorTopicsResponse{Action: req.Action, Client: req.Client, Correlation: req.Correlation}
	records, code, repeated := c.validatePatternsOnce(req)
	if res.Code = code; code != wire.OK {
		c.commit(q, records, res, out)
		return
	}
	if c.inWrongState(req) {
		for _, t := range req.Topics {
			res.Results = append(res.Results, wire.TopicResult{Topic: t, Code: wire.InvalidClusterMirrorState})
		}
		c.commit(q, nil, res, out)
		return
	}
	for i, t := range req.Topics {
		list, code := []record.Metadata(nil), wire.InvalidRequest
		if !slices.Contains(req.Topics[:i], t) {
			list, code = c.validateOnce(req, t)
		}
		res.Results = append(res.Results, wire.TopicResult{Topic: t, Code: code})
		records = append(records, list...)
	}
	if m := c.image.Mirror(req.Mirror); m != nil && len(req.Patterns) > 0 && !repeated {
		list, results := c.stopByPattern(m, req, res.Results)
		records, res.Results = append(records, list...), append(res.Results, results...)
	}
	c.number(records, req)
	c.commit(q, records, res, out)
}

// validateOnce gives a duplicate of a numbered request (D47) the result of the original, whether that was accepted or refused.
// A refusal that the admin retries is not final, and is not recorded.
func (c *Controller) validateOnce(req *wire.MirrorTopicsRequest, t id.Topic) ([]record.Metadata, wire.Code) {
	if r := c.image.Refusal(t, req.Client, req.Number); r != nil {
		return nil, wire.Code(r.Code)
	}
	if code, old := c.taken(req, t); old {
		return nil, code
	}
	if c.forgotten(req.Client, req.Number) {
		return nil, wire.InvalidRequest
	}
	records, code := c.validate(req, t)
	if c.numbers(req) && code != wire.OK && (!code.Retriable() || code == wire.UnknownTopicOrPartition) {
		records = append(records, &record.RefusalRecord{Topic: t, Admin: req.Client, Number: req.Number, Code: uint8(code)})
	}
	return records, code
}

// validate answers the records to write for a topic, none where nothing changes, and the topic's result.
func (c *Controller) validate(req *wire.MirrorTopicsRequest, t id.Topic) ([]record.Metadata, wire.Code) {
	topic := c.image.Topic(t)
	switch {
	case c.image.Mirror(req.Mirror) == nil:
		return nil, wire.UnknownClusterMirror
	case req.Action == wire.StartMirrorTopics:
		return c.validateStart(req, t, topic)
	case req.Action == wire.RecoverMirrorTopics:
		return validateRecover(req, topic)
	case req.Excluded && (topic == nil || !c.image.StopsExcluded(req.Mirror, topic)): // the sync has read older metadata
		return nil, wire.InvalidRequest
	}
	desired, code := c.checkState(req, topic)
	// A numbered request is recorded even if nothing changes, so that an older one cannot change the state any more.
	if code != wire.OK || desired == topic.Desired && !c.numbers(req) {
		return nil, code
	}
	r := intent(topic, desired)
	r.Excluded = req.Excluded
	return []record.Metadata{r}, code
}

// intent is the record of another desired state of a topic in its mirror.
func intent(t *metadata.Topic, desired record.Desired) *record.MirrorTopicRecord {
	return &record.MirrorTopicRecord{Topic: t.Topic, Mirror: t.Mirror, Desired: desired, Recovery: t.Recovery}
}

// validateRecover: a partition of the topic is FAILED. The desired state stays; what changes is the number of recoveries.
func validateRecover(req *wire.MirrorTopicsRequest, t *metadata.Topic) ([]record.Metadata, wire.Code) {
	failed := func(a wire.ActualState) bool { return a.Partition.Topic == t.Topic && a.State == record.Failed }
	switch {
	case t == nil:
		return nil, wire.UnknownTopicOrPartition
	case t.Mirror != req.Mirror || t.Desired == record.WantNone:
		return nil, wire.TopicNotInClusterMirror
	case !slices.ContainsFunc(req.Actual, failed):
		return nil, wire.InvalidClusterMirrorState
	}
	r := intent(t, t.Desired)
	r.Recovery++
	return []record.Metadata{r}, wire.OK
}

// taken is D47 (numbered): the result of a request that this controller, or one before it, has taken of its admin already, or of which it
// has taken a later one; false where it is new.
func (c *Controller) taken(req *wire.MirrorTopicsRequest, t id.Topic) (wire.Code, bool) {
	newest := c.image.Taken(t, req.Client)
	switch {
	case !c.numbers(req) || req.Number > newest:
		return wire.OK, false
	case req.Number == newest:
		return wire.OK, true
	}
	return wire.InvalidRequest, true
}

// numbers tells whether the number of a request is kept (D47): a leader's own request has none.
func (c *Controller) numbers(req *wire.MirrorTopicsRequest) bool {
	return c.spec.Config.NumbersRequests() && req.Number != 0
}

// number has the records of desired states say which request has asked for them (D47).
func (c *Controller) number(records []record.Metadata, req *wire.MirrorTopicsRequest) {
	if !c.numbers(req) {
		return
	}
	for _, r := range records {
		if r, ok := r.(*record.MirrorTopicRecord); ok {
			r.Admin, r.Number = req.Client, req.Number
		}
	}
}

// every tells whether each partition of t was in a state of that kind when the broker that took the request asked. One that
// the broker did not ask for was not.
func every(actual []wire.ActualState, t *metadata.Topic, kind func(record.State) bool) bool {
	found := uint16(0)
	for _, a := range actual {
		if a.Partition.Topic == t.Topic && a.Partition.Index < t.Partitions {
			found++
			if !kind(a.State) {
				return false
			}
		}
	}
	return found == t.Partitions
}

func is(s record.State) func(record.State) bool { return func(x record.State) bool { return x == s } }
