package ledger

import (
	"mirrorsim/checkers/internal/facts/retention"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// TopicConfig is a dynamic config of a topic on a cluster, as its metadata log has it.
type TopicConfig struct {
	Set    bool
	Number int64       // the value, as record.ConfigValue has it
	Since  id.Duration // when it was set or deleted last
	Index  uint64      // of the event that says so
	Asked  id.Duration // when a user set or deleted it last

	// conflictEnded is when this compaction lag last gave up a value that conflicted with the source's other one, or 0.
	conflictEnded id.Duration

	// loweredFrom is the min.insync.replicas before the latest changes that have all lowered it, or 0.
	loweredFrom uint8

	// missed says that the cluster was promoted without ofSource, its source's value, and that the config has not changed since.
	missed   bool
	ofSource retention.Config
}

func (x TopicConfig) value() retention.Config { return retention.Config{Set: x.Set, Number: x.Number} }

// intended returns the value that the operator takes the config to have.
func (x TopicConfig) intended() retention.Config {
	if x.missed {
		return x.ofSource
	}
	return x.value()
}

// byUser reports whether the last change was made by a user, and not by a mirror.
func (x TopicConfig) byUser() bool { return x.Index > 0 && x.Asked == x.Since }

// topicConfigs are those of a topic on one cluster, by key, up to the highest key that was ever set.
type topicConfigs []TopicConfig

// foldConfig records that a config of a topic was set or deleted on cluster c, and leaves the previous one in Was.
func (md *Metadata) foldConfig(e *event.Event, c id.Cluster) {
	change := typed.AsConfigChanged(e)
	t := md.topicToChange(md.addTopic(change.Topic))
	config := t.configToChange(c, change.Config)
	md.ledger.Was.Config = *config
	*config = TopicConfig{Set: change.Set, Number: change.Value, Since: e.At, Index: e.Index, Asked: config.Asked}
	if byUser := change.ByMirror == 0; byUser {
		config.Asked = e.At
	}
	config.conflictEnded = md.ledger.Was.Config.conflictEnded
	if source := md.SourceCluster(c, t.Mirror[c]); source != NoCluster && t.conflictsWith(source, change.Config, md.ledger.Was.Config) {
		config.conflictEnded = e.At
	}
	if change.Config == record.MinInsyncReplicas {
		before := t.MinISR[c]
		t.MinISR[c] = t.madeMinISR[c]
		if change.Set {
			t.MinISR[c] = uint8(min(change.Value, 255))
		}
		if highest := max(before, md.ledger.Was.Config.loweredFrom); t.MinISR[c] <= before && t.MinISR[c] < highest {
			config.loweredFrom = highest
		}
	}
}

// configToChange returns the entry of a config on cluster c. Clones share the list of configs, so it is replaced.
func (t *Topic) configToChange(c id.Cluster, k record.ConfigKey) *TopicConfig {
	next := make(topicConfigs, max(len(t.configs[c]), int(k)+1))
	copy(next, t.configs[c])
	t.configs[c] = next
	return &next[k]
}

// Config is a config of a topic on cluster c.
func (t *Topic) Config(c id.Cluster, k record.ConfigKey) TopicConfig {
	if int(k) >= len(t.configs[c]) {
		return TopicConfig{}
	}
	return t.configs[c][k]
}

// ConfigLimit returns a key above every config that the topic has on cluster c, so that a loop need not visit all keys.
func (t *Topic) ConfigLimit(c id.Cluster) record.ConfigKey {
	return record.ConfigKey(len(t.configs[c]))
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
func (md *Metadata) Config(c id.Cluster, t id.Topic, k record.ConfigKey) (int64, bool) {
	x := md.FindTopic(t).Config(c, k)
	return x.Number, x.Set
}

// appendState appends what later verdicts depend on.
func (x topicConfigs) appendState(dst []byte) []byte {
	for k, c := range x {
		if c.Set {
			dst = Words(dst, uint64(k), uint64(c.Number))
		}
		if c.loweredFrom != 0 {
			dst = append(dst, c.loweredFrom)
		}
		if c.missed {
			dst = Words(dst, ^uint64(k), id.Bit64(c.ofSource.Set), uint64(c.ofSource.Number))
		}
	}
	return dst
}
