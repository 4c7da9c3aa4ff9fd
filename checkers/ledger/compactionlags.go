package ledger

import (
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// Blocked reports whether the mirror cannot copy the source's config k of t, because k is a compaction lag that conflicts with the
// destination's other one. Kafka refuses such a pair, and the mirror may not change a config that it excludes.
//
// Otherwise until is when the destination last ended such a conflict, or 0.
func (x *SyncLists) Blocked(t *Topic, source id.Cluster, k record.ConfigKey) (blocked bool, until id.Duration) {
	if !k.IsCompactionLag() {
		return false, 0
	}
	for other := range t.ConfigLimit(x.Cluster) {
		if other != k && other.IsCompactionLag() && x.Excluded[other] {
			local := t.Config(x.Cluster, other)
			return t.conflictsWith(source, other, local), local.conflictEnded
		}
	}
	return false, 0
}

// conflictsWith reports whether value, of config k, is a compaction lag that conflicts with the other one on cluster c.
func (t *Topic) conflictsWith(c id.Cluster, k record.ConfigKey, value TopicConfig) bool {
	return k.IsCompactionLag() && record.CompactionLagsConflict(func(key record.ConfigKey) string {
		lag := t.Config(c, key)
		if key == k {
			lag = value
		}
		if !lag.Set {
			return ""
		}
		return record.ConfigText(key, lag.Number)
	})
}
