package ledger

import (
	"mirrorsim/model/event"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// topicConfig is a dynamic config of a topic on a cluster, as its metadata log has it.
type topicConfig struct {
	Set    bool
	Number int64       // the value, as record.ConfigValue has it
	Since  id.Duration // when it was set or deleted last
	Index  uint64      // of the event that says so
	Asked  id.Duration // when a user set or deleted it last
}

// topicConfigs are those of a topic on one cluster; nil where none was ever set.
type topicConfigs []topicConfig

// foldConfig takes in that a config of a topic was set or deleted on cluster c. Clones share the configs, so that the topic
// gets others.
func (l *Ledger) foldConfig(e *event.Event, c id.Cluster) {
	t := l.topicToChange(l.TopicIndex(e.Partition.Topic))
	next := make(topicConfigs, record.ConfigKeys)
	copy(next, t.configs[c])
	l.Was.Config = next[e.To]
	x := topicConfig{Set: e.From == 1, Number: e.Offset, Since: e.At, Index: e.Index, Asked: next[e.To].Asked}
	if e.Mirror == 0 {
		x.Asked = e.At
	}
	next[e.To] = x
	t.configs[c] = next
	if record.ConfigKey(e.To) == record.MinInsyncReplicas {
		t.MinISR[c] = t.madeMinISR[c]
		if e.From == 1 {
			t.MinISR[c] = uint8(min(e.Offset, 255))
		}
	}
}

// Config is a config of a topic on cluster c.
func (t *Topic) Config(c id.Cluster, k record.ConfigKey) topicConfig {
	if t.configs[c] == nil {
		return topicConfig{}
	}
	return t.configs[c][k]
}

// AllowsUnclean reports whether the topic has unclean.leader.election.enable on cluster c.
func (t *Topic) AllowsUnclean(c id.Cluster) bool {
	if x := t.Config(c, record.UncleanElection); x.Set {
		return x.Number == 1
	}
	return t.electable>>c&1 != 0
}

// Config is the value of a dynamic config of a topic on a cluster, as record.ConfigValue has its number; false where it is
// not set.
func (l *Ledger) Config(c id.Cluster, t id.Topic, k record.ConfigKey) (int64, bool) {
	x := l.Topics[l.TopicIndex(t)].Config(c, k)
	return x.Number, x.Set
}

// appendState appends what later verdicts depend on.
func (x topicConfigs) appendState(dst []byte) []byte {
	for k, c := range x {
		if c.Set {
			dst = Words(dst, uint64(k), uint64(c.Number))
		}
	}
	return dst
}
