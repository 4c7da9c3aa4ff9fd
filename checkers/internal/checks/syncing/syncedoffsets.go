package syncing

import (
	"fmt"
	"math"
	"slices"

	"mirrorsim/checkers/internal/checks"
	"mirrorsim/checkers/internal/facts/depend"
	"mirrorsim/checkers/ledger"
	"mirrorsim/checkers/property"
	"mirrorsim/checkers/symptom"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// offsetSyncOrder checks, for metadata-sync, that a group's synced offset only moves forward through its commits on the source.
// The offset itself may decrease: the group can rewind, and the destination clamps offsets to its log.
type offsetSyncOrder struct {
	checks.Defaults
	offsets  []syncedOffset
	discards []discard // of all clusters, because a mirror learns them from its source
}

// discard is an offset to which a leader has truncated its log, when or after it removed a whole leader epoch. Under
// offset-reclamp=all-and-fence the epoch ends there, even if lower epochs have filled the truncated offsets again.
type discard struct {
	partition id.Partition
	epoch     int32
	offset    int64
}

// syncedOffset is one group's offset of one partition on a destination.
type syncedOffset struct {
	cluster, source id.Cluster
	partition       id.Partition
	group           id.Node
	life            int64 // of the topic
	version         int64 // of the last commit here
	applied         int64 // the source commit that was synced last has at least this version
	lowestClamp     int64 // the lowest upper bound that a leader has told the sync since the last commit here
	highestStart    int64 // the highest lower bound, likewise
}

func (*offsetSyncOrder) Properties() []property.ID { return []property.ID{property.MetadataSync} }

func (*offsetSyncOrder) Kinds() []event.Kind {
	return []event.Kind{event.OffsetCommitted, event.ReplicaReported, event.Truncated}
}

func (c *offsetSyncOrder) Clone() checks.Checker {
	return &offsetSyncOrder{offsets: slices.Clone(c.offsets), discards: slices.Clone(c.discards)}
}

func (c *offsetSyncOrder) AppendState(dst []byte) []byte {
	for _, x := range c.offsets {
		dst = checks.AppendInts(dst, int64(x.cluster), int64(x.source), int64(x.partition.Word()), int64(x.group))
		dst = checks.AppendInts(dst, x.life, x.version, x.applied, x.lowestClamp, x.highestStart)
	}
	for _, d := range c.discards {
		dst = checks.AppendInts(dst, int64(d.partition.Word()), int64(d.epoch), d.offset)
	}
	return dst
}

func (c *offsetSyncOrder) Observe(l *ledger.Ledger, e *event.Event, r *checks.Reporter) {
	here := l.Cluster(e.Node)
	switch e.Kind {
	case event.OffsetCommitted:
		c.observeCommit(l, e, here, r)
	case event.ReplicaReported:
		c.observeReport(l, e, here)
	case event.Truncated:
		c.observeTruncation(l, e)
	}
}

// observeTruncation records where the epochs end that a leader has discarded, now or earlier.
func (c *offsetSyncOrder) observeTruncation(l *ledger.Ledger, e *event.Event) {
	log := l.Log(e.Node, e.Partition)
	if len(l.Cut) == 0 || log == nil || log.Role != ledger.Leading || l.Topology.Options["offset-reclamp"] != "all-and-fence" {
		return
	}
	kept := min(log.End, l.Cut[0].Batch.Base) // a log that restarts at a higher offset keeps nothing
	for _, d := range c.discards {
		if d.partition == e.Partition && d.offset > kept {
			c.addDiscard(discard{e.Partition, d.epoch, kept})
		}
	}
	for _, entry := range l.Cut {
		if epoch := entry.Batch.LeaderEpoch; !hasEpoch(log, epoch) {
			c.addDiscard(discard{e.Partition, epoch, kept})
		}
	}
}

func (c *offsetSyncOrder) addDiscard(d discard) {
	if !slices.Contains(c.discards, d) {
		c.discards = append(c.discards, d)
	}
}

func hasEpoch(log *ledger.Shadow, epoch int32) bool {
	return slices.ContainsFunc(log.Epochs(), func(e ledger.Epoch) bool { return e.Epoch == epoch })
}

func (c *offsetSyncOrder) observeReport(l *ledger.Ledger, e *event.Event, here id.Cluster) {
	report := typed.AsReplicaReported(e)
	for i := range c.offsets {
		if x := &c.offsets[i]; report.Cause == event.ReportOffsetSync && x.cluster == here && x.partition == e.Partition {
			x.lowestClamp = min(x.lowestClamp, upperBound(l, e, report))
			x.highestStart = max(x.highestStart, report.LogStart)
		}
	}
}

// upperBound returns the lowest offset to which the reporting leader may clamp a synced offset: its high watermark, or its last
// stable offset in a protocol that keeps group offsets out of open transactions.
func upperBound(l *ledger.Ledger, e *event.Event, report typed.ReplicaReported) int64 {
	if log := l.Log(e.Node, e.Partition); log != nil && l.Topology.LowersOffsets {
		return min(report.HighWatermark, log.LastStable())
	}
	return report.HighWatermark
}

func (c *offsetSyncOrder) observeCommit(l *ledger.Ledger, e *event.Event, here id.Cluster, r *checks.Reporter) {
	commit := typed.AsOffsetCommitted(e)
	source := l.Metadata.SourceCluster(here, e.Mirror)
	if commit.Origin != record.CommitMirror || source == ledger.NoCluster {
		return
	}
	i := slices.IndexFunc(c.offsets, func(x syncedOffset) bool {
		return x.cluster == here && x.partition == e.Partition && x.group == commit.Group
	})
	if i < 0 {
		i, c.offsets = len(c.offsets), append(c.offsets, syncedOffset{cluster: here, partition: e.Partition, group: commit.Group})
	}
	x := &c.offsets[i]
	if commit.StoredEnd <= x.version { // each coordinator reports the commits that it loads
		return
	}
	if x.source != source || x.life != e.Life {
		x.source, x.life, x.applied, x.lowestClamp = source, e.Life, 0, 0
	}
	x.synced(l, commit.Offset, c.discards, e, r)
	x.version, x.lowestClamp, x.highestStart = commit.StoredEnd, math.MaxInt64, 0
}

// synced finds the oldest source commit that the synced offset may be a copy of, and that is not older than the last one.
func (x *syncedOffset) synced(l *ledger.Ledger, offset int64, discards []discard, e *event.Event, r *checks.Reporter) {
	pt := l.Seek(e.Partition)
	original, log := l.Groups.Committed(x.group, x.source, pt.Slot), l.Logs.OfCluster(pt, x.cluster)
	if original == nil || log == nil {
		return
	}
	class := checks.Stored(r, l, depend.At(x.cluster, pt.ID).Position(x.group, offset)...)
	class.Exercised(property.MetadataSync)
	oldest, replacedBy := int64(math.MaxInt64), uint64(0)
	var next *ledger.PastCommit
	for past := original.Last; past != nil; next, past = past, past.Previous {
		switch {
		case past.Version >= x.applied && x.mayBecome(past, offset, log, discards):
			oldest = min(oldest, past.Version)
		case past.Offset == offset && next != nil:
			replacedBy = max(replacedBy, next.Index)
		}
	}
	switch {
	case oldest != math.MaxInt64:
		x.applied = oldest
	case replacedBy != 0:
		subject := checks.Partition(l, symptom.OutdatedSync, pt, x.cluster).Client(x.group).At(offset)
		what := fmt.Sprintf("committed offset %d for group %s in %s", offset, l.Name(x.group), subject.Where())
		reportOutdated(l, e, subject, what, x.source, replacedBy, class)
	}
}

// mayBecome reports whether clamping the source's commit to the destination's log can give offset.
func (x *syncedOffset) mayBecome(commit *ledger.PastCommit, offset int64, log *ledger.Shadow, discards []discard) bool {
	switch {
	case commit.Offset == offset:
		return true
	case commit.Offset < offset:
		return commit.Offset >= 0 && offset <= max(log.Start, x.highestStart)
	case offset >= x.lowestClamp:
		return true
	case slices.Contains(discards, discard{x.partition, commit.Epoch, offset}) && !hasEpoch(log, commit.Epoch):
		return true
	}
	i := log.Position(offset) // the commit's leader epoch may end here
	return commit.Epoch >= 0 && (i == len(log.Log) || log.Log[i].Batch.LeaderEpoch > commit.Epoch)
}
