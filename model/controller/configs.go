package controller

import (
	"mirrorsim/model/id"
	"mirrorsim/model/metadata"
	"mirrorsim/model/node"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// alterConfigs sets and deletes dynamic configs of topics, in one append. The answer has one result per topic, and a topic
// that is refused does not affect the others. What is so already is not written.
func (c *Controller) alterConfigs(q request, req *wire.IncrementalAlterConfigsRequest, out *node.Effects) {
	res := &wire.IncrementalAlterConfigsResponse{Client: req.Client, Correlation: req.Correlation}
	var records []record.Metadata
	if f := req.GroupFilter; f != nil {
		records, res.Code = c.validateFilter(f, f.Mirror, f.Patterns)
	}
	if f := req.TopicFilter; f != nil {
		records, res.Code = c.validateFilter(f, f.Mirror, f.Patterns)
	}
	for _, t := range req.Topics() {
		list, code := c.validateConfigs(req, t)
		res.Results = append(res.Results, wire.TopicResult{Topic: t, Code: code})
		records = append(records, list...)
	}
	c.commit(q, records, res, out)
}

// validateConfigs answers the records of what a request changes of a topic. Mirror-wide work changes only topics that its
// sync covers. D63 says whether the controller checks that.
func (c *Controller) validateConfigs(req *wire.IncrementalAlterConfigsRequest, t id.Topic) ([]record.Metadata, wire.Code) {
	topic := c.image.Topic(t)
	switch {
	case topic == nil:
		return nil, wire.UnknownTopicOrPartition
	case topic.Internal != record.NotInternal:
		return nil, wire.InvalidRequest
	case req.Mirror != 0 && c.spec.Config.RechecksSync() && !c.syncsConfigs(req, topic):
		return nil, wire.TopicNotInClusterMirror
	}
	var records []record.Metadata
	var named [record.ConfigKeys]bool
	var values [record.ConfigKeys]string // after the request
	for _, config := range topic.Configs {
		values[config.Key] = config.Value
	}
	var unclean, minISRChanged bool
	for _, change := range req.Changes {
		if change.Topic != t {
			continue
		}
		k, known := record.ParseConfigKey(change.Key)
		if !known {
			return nil, wire.InvalidConfig
		}
		v, takes := record.ParseConfig(k, change.Value)
		switch {
		case change.Value != "" && !takes:
			return nil, wire.InvalidConfig
		case named[k]:
			return nil, wire.InvalidRequest
		case change.Value == "":
			v = record.ConfigValue{}
		}
		named[k], values[k] = true, v.Text
		if now, _ := topic.Config(k); now == v.Text {
			continue
		}
		records = append(records, &record.TopicConfigRecord{Topic: t, Key: k, Value: v.Text, Mirror: req.Mirror})
		unclean = unclean || k == record.UncleanElection && v.Text != "" && v.Number == 1
		minISRChanged = minISRChanged || k == record.MinInsyncReplicas
	}
	if record.CompactionLagsConflict(func(k record.ConfigKey) string { return values[k] }) {
		local, yields := c.yieldingLag(req, named)
		if !yields {
			return nil, wire.InvalidConfig
		}
		records = append(records, &record.TopicConfigRecord{Topic: t, Key: local, Mirror: req.Mirror})
	}
	return append(records, c.reconfigured(topic, unclean, minISRChanged)...), wire.OK
}

// yieldingLag returns the local compaction lag to delete when a request sets the other one to a conflicting value. Only a sync may
// delete it, and only if its mirror does not exclude it. The default conflicts with no value.
func (c *Controller) yieldingLag(req *wire.IncrementalAlterConfigsRequest, named [record.ConfigKeys]bool) (record.ConfigKey, bool) {
	mirror := c.image.Mirror(req.Mirror)
	if mirror == nil || !c.spec.Config.ResolvesLagConflicts() {
		return 0, false
	}
	for k := range record.ConfigKey(record.ConfigKeys) {
		if k.IsCompactionLag() && !named[k] {
			return k, !metadata.ConfigExcluded(mirror, k)
		}
	}
	return 0, false
}

// syncsConfigs reports whether the request's mirror may change the configs of t now.
func (c *Controller) syncsConfigs(req *wire.IncrementalAlterConfigsRequest, t *metadata.Topic) bool {
	if t.Mirror == req.Mirror && t.Desired == record.WantPaused && req.Seen == c.image.Version() {
		return true
	}
	return t.SyncedBy(req.Mirror, c.spec.Config.SyncsStopped())
}

// reconfigured returns the registrations that follow a config change. Allowing unclean elections may give a partition a leader.
// Any change of min.insync.replicas clears the eligible replicas and the last known leader (Kafka's ClearElrRecord).
func (c *Controller) reconfigured(t *metadata.Topic, unclean, minISRChanged bool) (records []record.Metadata) {
	for i := range t.Partitions {
		p := c.image.Partition(id.Partition{Topic: t.Topic, Index: i})
		next := *p
		if minISRChanged && (p.ISR != 0 || !c.spec.Config.KeepsELRSafe()) {
			next.Eligible, next.LastKnown = 0, 0
		} else if p.Leader != id.None || !unclean {
			continue
		}
		if revised := c.revise(p, next, candidates{live: c.image.Live(), unclean: unclean}); revised != nil {
			records = append(records, revised)
		}
	}
	return records
}
