package runner

import (
	"slices"

	"mirrorsim/checkers/ledger"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
	"mirrorsim/scenarios/runner/internal/env"
	"mirrorsim/scenarios/runner/internal/expiry"
)

// Nodes store no absolute time, so the runner keeps Kafka's clocks for them. At each multiple of the setting retention-check it finds
// what has expired, and commands the brokers to delete it.

// clocks is the state of the retention checks.
type clocks struct {
	checked id.Duration // the time of the last check
	issued  []expired   // the commands of the last check; never changed in place
	stirred id.Duration // idleness.stirred at that check
	stopped bool        // for the read-back, which compares logs that it reads at different times
}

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
	expiredOffset
)

// findings is the result of looking at every clock.
type findings struct {
	expired []expired
	keep    map[expired][]int64 // what the cleaner must keep of a compacted log
	next    id.Duration         // when anything else expires
}

// nextCheck returns the time of the next retention check.
func (r *Execution) nextCheck() id.Duration { return r.checkAtOrAfter(r.clocks.checked + 1) }

func (r *Execution) checkAtOrAfter(t id.Duration) id.Duration {
	interval := r.Settings.RetentionCheck
	if interval == 0 || r.clocks.stopped || t >= expiry.Never {
		return expiry.Never
	}
	return (t + interval - 1) / interval * interval
}

// nextExpiry returns the first check at which something will expire, if nothing else happens until then.
func (r *Execution) nextExpiry() id.Duration {
	if r.Settings.RetentionCheck == 0 {
		return expiry.Never
	}
	found := r.lookAtClocks()
	if slices.ContainsFunc(found.expired, r.needsCommand) {
		return r.nextCheck()
	}
	return max(r.checkAtOrAfter(found.next), r.nextCheck())
}

// needsCommand reports whether a command for x can have an effect. One that had none is repeated only once something has happened.
func (r *Execution) needsCommand(x expired) bool {
	return r.clocks.stirred != r.watch().idle.stirred || !slices.Contains(r.clocks.issued, x)
}

// check is a retention check on every cluster.
func (r *Execution) check() {
	r.renewSyncedOffsets()
	found := r.lookAtClocks()
	for _, x := range found.expired {
		if r.needsCommand(x) {
			r.command(x, found.keep[x])
		}
	}
	r.clocks = clocks{checked: r.World.Now(), issued: found.expired, stirred: r.watch().idle.stirred}
}

func (r *Execution) command(x expired, keep []int64) {
	switch x.what {
	case expiredRecords:
		env.ReportCleaning(handle{r}, x.cluster, x.partition, event.DeleteBefore, x.upTo)
		r.World.Inject(x.node, &wire.RetentionCommand{Partition: x.partition, Before: x.upTo, ByClock: true})
	case expiredTombstonesOrMarkers:
		env.ReportCleaning(handle{r}, x.cluster, x.partition, event.CompactByOffset, 0)
		r.World.Inject(x.node, &wire.CompactCommand{Partition: x.partition, Keep: keep, ExpireMarkers: true})
	case expiredOffset:
		deletion := typed.OffsetValue{Stage: event.Requested, Cluster: x.cluster, Partition: x.partition, Group: x.node, Offset: -1, Epoch: -1}
		r.World.Report(r.admin[x.cluster], deletion.Pack())
		group := record.Group{Client: x.node, Name: r.Names.Node(x.node)}
		for _, broker := range r.brokersOf(x.cluster) { // only the coordinator acts
			r.World.Inject(broker, &wire.OffsetRetentionCommand{Group: group, Partition: x.partition})
		}
	}
}

func (r *Execution) lookAtClocks() findings {
	l, found := r.Ledger(), findings{next: expiry.Never}
	for _, pt := range l.Parts {
		topic := l.Topics[pt.Topic]
		for c, cp := range pt.In {
			if topic.Internal || !cp.Registered {
				continue
			}
			cluster := id.Cluster(c)
			policy := record.ConfigText(record.CleanupPolicy, topic.Config(cluster, record.CleanupPolicy).Number)
			if policy != "compact" {
				r.lookAtRecords(pt, cluster, &found)
			}
			if policy != "delete" {
				r.lookAtCompacted(pt, cluster, &found)
			}
		}
	}
	r.lookAtOffsets(&found)
	return found
}

// limit returns a topic config in milliseconds, or Kafka's default.
func (r *Execution) limit(pt *ledger.Part, c id.Cluster, key record.ConfigKey, kafkaDefault id.Duration) id.Duration {
	if config := r.Ledger().Topics[pt.Topic].Config(c, key); config.Set {
		return expiry.Limit(config.Number)
	}
	return kafkaDefault
}

// lookAtRecords applies retention.ms to the leader's log. Its followers take its log start offset.
func (r *Execution) lookAtRecords(pt *ledger.Part, c id.Cluster, found *findings) {
	l, leader := r.Ledger(), pt.In[c].Leader
	log := l.LeaderLog(pt, c)
	onMirror, keepsNewest := r.config.RetainsOnMirror()
	writable := l.PartWritable(pt, c)
	if !pt.In[c].Current(leader, log) || !writable && !onMirror {
		return
	}
	batches := log.Batches()
	if !writable && keepsNewest && len(batches) > 0 { // the broker would ignore a command to delete that one
		batches = batches[:len(batches)-1]
	}
	limit := r.limit(pt, c, record.RetentionMs, expiry.DefaultRetention)
	before, next := expiry.Retention(batches, log.HighWatermark, limit, r.World.Now())
	found.next = min(found.next, next)
	if before > log.Start {
		found.expired = append(found.expired, expired{c, pt.ID, leader, log.Version, expiredRecords, before})
	}
}

// lookAtCompacted applies delete.retention.ms to each replica, because each has a cleaner of its own.
func (r *Execution) lookAtCompacted(pt *ledger.Part, c id.Cluster, found *findings) {
	limit := r.limit(pt, c, record.DeleteRetentionMs, expiry.DefaultDeleteRetention)
	for _, broker := range r.brokersOf(c) {
		log := pt.Replicas[broker]
		if log == nil || log.Role == ledger.NoRole {
			continue
		}
		batches := log.Batches()
		cleaning := expiry.Clean(batches, log.LastStable(), limit, r.World.Now())
		found.next = min(found.next, cleaning.Next)
		if len(cleaning.Removed) == 0 {
			continue
		}
		x := expired{c, pt.ID, broker, log.Version, expiredTombstonesOrMarkers, int64(len(cleaning.Removed))}
		if found.keep == nil {
			found.keep = map[expired][]int64{}
		}
		found.expired, found.keep[x] = append(found.expired, x), offsetsExcept(batches, cleaning.Removed)
	}
}

// offsetsExcept returns the offsets of the records and markers of the batches, without the removed ones. It never returns nil.
func offsetsExcept(batches []*record.Batch, removed map[int64]bool) []int64 {
	offsets := []int64{}
	for _, b := range batches {
		if !b.IsData() {
			offsets = append(offsets, b.Base)
		}
		for k := range b.Records {
			offsets = append(offsets, b.OffsetOf(k))
		}
	}
	return slices.DeleteFunc(offsets, func(offset int64) bool { return removed[offset] })
}

func (r *Execution) lookAtOffsets(found *findings) {
	offsets := &r.watch().offsets
	for _, commit := range offsets.Commits() {
		if expires := offsets.Expires(commit, r.Settings.OffsetsRetention, r.keptInSync(commit)); expires > r.World.Now() {
			found.next = min(found.next, expires)
		} else {
			found.expired = append(found.expired, expired{cluster: commit.Cluster, partition: commit.Partition, node: commit.Client,
				what: expiredOffset})
		}
	}
}

// keptInSync reports whether a running mirror syncs an offset from a cluster on which the group has a member.
func (r *Execution) keptInSync(commit expiry.Commit) bool {
	l, offsets := r.Ledger(), &r.watch().offsets
	c := commit.Cluster
	for range l.Clusters { // the member may be further up a chain
		mirror := l.Topics[l.Seek(commit.Partition).Topic].Mirror[c]
		source, known := l.Source(c, mirror)
		if !known || l.State(c, commit.Partition) != record.Mirroring || !r.watch().filters.Syncs(r.layout, c, mirror, commit.Client) {
			return false
		}
		if offsets.Active(expiry.Group{Cluster: source, Client: commit.Client}) {
			return true
		}
		c = source
	}
	return false
}

// renewSyncedOffsets notes the syncs that count as commits. They store nothing, so no event shows them.
func (r *Execution) renewSyncedOffsets() {
	for _, commit := range r.watch().offsets.Commits() {
		if r.keptInSync(commit) {
			r.watchToChange().offsets.Renew(commit.Group, commit.Partition, r.World.Now())
		}
	}
}

// observeOffsets passes the events of group coordinators to the clock of committed offsets.
func (w *watch) observeOffsets(e *event.Event) {
	c := w.cluster[e.Node]
	if e.Kind == event.GroupStored {
		stored := typed.AsGroupStored(e)
		w.offsets.SetActive(expiry.Group{Cluster: c, Client: stored.Group}, stored.Active, e.At)
		return
	}
	stored := typed.AsOffsetStored(e)
	if g := (expiry.Group{Cluster: c, Client: stored.Group}); stored.Tombstone {
		w.offsets.Delete(g, stored.Partition)
	} else {
		w.offsets.Renew(g, stored.Partition, e.At)
	}
}
