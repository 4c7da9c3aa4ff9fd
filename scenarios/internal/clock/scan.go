package clock

import (
	"slices"

	"mirrorsim/checkers/ledger"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// expired is something that a check has found to have expired. Equal values mean that the command of the earlier one had no effect.
type expired struct {
	cluster   id.Cluster
	partition id.Partition
	node      id.Node // the broker whose log has it, or the group
	version   uint64  // of that log
	what      expiredKind
	upTo      int64 // the offset below which it lies, or how many offsets of a compacted log
}

type expiredKind uint8

const (
	expiredRecords expiredKind = iota
	expiredTombstonesOrMarkers
	supersededValues
	expiredOffset
	expiredUnreadOffset // of a group that has a member
)

// findings is the result of a scan.
type findings struct {
	expired []expired
	keep    map[expired][]int64 // what the cleaner must keep of a compacted log
	next    id.Duration         // when anything else expires
}

// scan applies the rules to every log and committed offset. It changes nothing.
func (k *Clock) scan(r Run) findings {
	l, found := r.Ledger(), findings{next: Never, keep: map[expired][]int64{}}
	for _, pt := range l.Parts {
		topic := l.Topic(pt)
		for c, cp := range pt.In {
			if topic.Internal || !cp.Registered {
				continue
			}
			cluster := id.Cluster(c)
			if cleanupPolicy(topic, cluster) != "compact" {
				found.scanRecords(r, pt, cluster)
			}
			if compacts(topic, cluster) {
				k.scanCompacted(r, pt, cluster, &found)
			}
		}
	}
	k.scanOffsets(r, &found)
	return found
}

func cleanupPolicy(t *ledger.Topic, c id.Cluster) string {
	return record.ConfigText(record.CleanupPolicy, t.Config(c, record.CleanupPolicy).Number)
}

func compacts(t *ledger.Topic, c id.Cluster) bool { return cleanupPolicy(t, c) != "delete" }

// configuredLimit returns a topic config in milliseconds, or Kafka's default.
func configuredLimit(t *ledger.Topic, c id.Cluster, key record.ConfigKey, kafkaDefault id.Duration) id.Duration {
	if config := t.Config(c, key); config.Set {
		return Limit(config.Number)
	}
	return kafkaDefault
}

// scanRecords applies retention.ms to the leader's log. Its followers take its log start offset.
func (found *findings) scanRecords(r Run, pt *ledger.Part, c id.Cluster) {
	l, leader := r.Ledger(), pt.In[c].Leader
	log := l.Logs.OfLeader(pt, c)
	onMirror, keepsNewest := r.Layout().Protocol.RetainsOnMirror()
	writable := l.PartWritable(pt, c)
	if !pt.In[c].Current(leader, log) || !writable && !onMirror {
		return
	}
	batches := log.Batches()
	if !writable && keepsNewest && len(batches) > 0 { // the broker would ignore a command to delete that one
		batches = batches[:len(batches)-1]
	}
	limit := configuredLimit(l.Topic(pt), c, record.RetentionMs, DefaultRetention)
	before, next := Retention(batches, log.HighWatermark, limit, r.Sim().Now())
	found.next = min(found.next, next)
	if before > log.Start {
		found.expired = append(found.expired, expired{c, pt.ID, leader, log.Version, expiredRecords, before})
	}
}

// scanCompacted applies the cleaner's rules to each replica, because each has a cleaner of its own.
func (k *Clock) scanCompacted(r Run, pt *ledger.Part, c id.Cluster, found *findings) {
	topic := r.Ledger().Topic(pt)
	current := configuredLimit(topic, c, record.DeleteRetentionMs, DefaultDeleteRetention)
	for _, broker := range r.Layout().BrokersOf(c) {
		log := pt.Replicas[broker]
		if log == nil || log.Role == ledger.NoRole {
			continue
		}
		policy := policy{
			Lag:                 configuredLimit(topic, c, record.MinCompactionLagMs, 0),
			KeepsFailoverValues: !r.Layout().Scenario.Clusters[c].Unmodified && r.Layout().Protocol.KeepsFailoverValues(),
			Limit: func(b *record.Batch, since id.Duration) id.Duration {
				if limit, cleaned := k.horizons.limitOf(c, topic.ID, log.At(b.Base).Index, since); cleaned {
					return limit
				}
				return current
			},
		}
		batches := log.Batches()
		cleaning := clean(batches, log.LastStable(), policy, r.Sim().Now())
		found.next = min(found.next, cleaning.Next)
		if len(cleaning.Removed) > 0 {
			x := expired{c, pt.ID, broker, log.Version, expiredTombstonesOrMarkers, int64(len(cleaning.Removed))}
			found.expired, found.keep[x] = append(found.expired, x), offsetsExcept(batches, cleaning.Removed)
		}
		if cleaning.Superseded > 0 {
			found.expired = append(found.expired, expired{c, pt.ID, broker, log.Version, supersededValues, int64(cleaning.Superseded)})
		}
	}
}

// offsetsExcept returns the offsets of the records and markers of the batches, without the removed ones. It never returns nil.
func offsetsExcept(batches []*record.Batch, removed map[int64]bool) []int64 {
	offsets := []int64{}
	for _, b := range batches {
		offsets = append(offsets, offsetsOf(b)...)
	}
	return slices.DeleteFunc(offsets, func(offset int64) bool { return removed[offset] })
}

// scanOffsets applies offsets.retention.minutes.
func (k *Clock) scanOffsets(r Run, found *findings) {
	for _, commit := range k.offsets.Commits() {
		expires := k.offsets.expires(commit, r.Layout().Settings.OffsetsRetention, k.keptInSync(r, commit))
		if expires > r.Sim().Now() {
			found.next = min(found.next, expires)
			continue
		}
		what := expiredOffset
		if k.offsets.active(commit.Group) {
			what = expiredUnreadOffset
		}
		found.expired = append(found.expired, expired{cluster: commit.Cluster, partition: commit.Partition, node: commit.Client, what: what})
	}
}
