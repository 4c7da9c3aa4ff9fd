package mechanism

import (
	"slices"

	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// syncConflictsWithOwnLag: the sync's last request for the violated topic would have left its compaction lags in conflict, so Kafka
// refuses all of that topic's changes.
func (s *scene) syncConflictsWithOwnLag() bool {
	isOfTopic := func(c wire.TopicConfig) bool { return c.Topic == s.facts.Topic }
	for _, d := range slices.Backward(s.deliveries) {
		req, ok := d.body.(*wire.IncrementalAlterConfigsRequest)
		if !ok || req.Mirror == 0 || s.clusterOf(d.to) != s.facts.Cluster {
			continue
		}
		if slices.ContainsFunc(req.Changes, isOfTopic) {
			return record.CompactionLagsConflict(func(k record.ConfigKey) string { return s.valueAfter(d, req, k) })
		}
	}
	return false
}

// valueAfter returns the value that a config of the violated topic would have if the delivered request were accepted, or "".
func (s *scene) valueAfter(d delivery, req *wire.IncrementalAlterConfigsRequest, k record.ConfigKey) string {
	for _, c := range req.Changes {
		if c.Topic == s.facts.Topic && c.Key == k.String() {
			return c.Value
		}
	}
	last := s.history.last(
		is(func(c typed.ConfigChanged) bool { return c.Topic == s.facts.Topic && c.Config == k }),
		func(e *event.Event) bool { return e.At <= d.at && s.ledger.ClusterOfEvent(e) == s.clusterOf(d.to) })
	if last == nil || !typed.AsConfigChanged(last).Set {
		return ""
	}
	return record.ConfigText(k, typed.AsConfigChanged(last).Value)
}
