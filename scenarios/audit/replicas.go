package audit

import (
	"cmp"
	"context"
	"math"
	"slices"

	"mirrorsim/scenarios/internal/kafka/logdir"
)

// replicaDir is an opened partition directory.
type replicaDir struct {
	logdir.Replica
	in          *input
	files       *logdir.Partition
	lastEpoch   int32 // lastEpoch and lastEnd rank the replicas of a side that has several
	lastEnd     int64
	scan        *scan // the first finished one, which has reported the replica's own defects
	compacted   bool  // it lacks values that another replica has, and only obsolete ones
	unsupported bool  // it has batches that are intact but cannot be read here
}

// partitionAudit compares the newest replica of each side with each other, and every other replica with its side's newest.
type partitionAudit struct {
	ctx      context.Context
	result   *Partition
	replicas []*replicaDir      // of both sides
	buffers  *[2]logdir.Records // reused for every pair of logs
	age      age
}

func (a *partitionAudit) run(source, mirror *input, given *LME) error {
	p := a.result
	// Opening fixes a log's size. The mirror goes first, so that a live one cannot seem to be ahead of its source.
	mirrors := a.open(mirror)
	sources := a.open(source)
	a.replicas = slices.Concat(sources, mirrors)
	a.noteStates(source, mirror)
	switch {
	case mirrors == nil:
		p.Source = a.scanAlone(sources[0])
	case sources == nil:
		p.Mirror = a.scanAlone(mirrors[0])
	default:
		if err := a.compareSides(sources[0], mirrors[0], given); err != nil {
			return err
		}
	}
	for _, side := range [][]*replicaDir{sources, mirrors} {
		for i := 1; i < len(side); i++ {
			a.compareReplicas(side[0], side[i])
		}
	}
	a.account()
	if sources != nil {
		a.age.newest = sources[0].scan.newest
	}
	var overlaps bool
	if sources != nil && mirrors != nil {
		overlaps = a.accountForOverlap(sources[0].scan, mirrors[0].scan)
		p.Uncommitted = farFromCommitted(mirrors)
	}
	p.Status = p.status(overlaps)
	return a.ctx.Err()
}

// A checkpoint and a follower normally trail the leader by seconds. Records are far from committed if they were written over more
// than farMillis, or are most of the log and more than farRecords.
const (
	farMillis  = 60_000
	farRecords = 1000
)

// farFromCommitted counts the records that only the first replica has and that no high watermark covers, or returns 0 if normal
// delays explain them.
func farFromCommitted(replicas []*replicaDir) int64 {
	s := replicas[0].scan
	if s.HighWatermark == nil {
		return 0
	}
	safe := max(*s.HighWatermark, s.LocalStart)
	for _, r := range replicas[1:] {
		safe = max(safe, r.scan.End)
	}
	if safe >= s.End {
		return 0
	}
	records := s.recordsFrom(safe)
	if records > max(farRecords, s.Records/2) {
		return records
	}
	began := int64(math.MaxInt64)
	for b := range s.batchesFrom(s.indexAt(safe)) {
		if b.Last < safe || b.MaxTimestamp() < 0 {
			continue
		}
		began = min(began, b.MaxTimestamp())
		if b.MaxTimestamp()-began > farMillis {
			return records
		}
	}
	return 0
}

// id returns the partition's key in __mirror_state. Its topic id is empty if no replica has one.
func (a *partitionAudit) id() partitionID {
	_, index, named := logdir.SplitName(a.result.Partition)
	for _, r := range a.replicas {
		if named && r.files.TopicID != "" {
			return partitionID{r.files.TopicID, index}
		}
	}
	return partitionID{index: index}
}

// open returns a side's replicas, newest first: by leader epoch, then by log end.
func (a *partitionAudit) open(in *input) (replicas []*replicaDir) {
	found := in.replicas[a.result.Partition]
	delete(in.replicas, a.result.Partition) // to free memory
	for _, f := range found {
		files, err := logdir.Open(f.Dir)
		bad := Problem{Kind: BadFile, Side: in.side, Dir: f.Dir}
		if joined, ok := err.(interface{ Unwrap() []error }); ok {
			for _, err := range joined.Unwrap() {
				a.result.add(bad, "%v", err)
			}
		} else if len(files.Segments) == 0 {
			a.result.add(bad, "%s has no segment files; even an empty partition has one", f.Dir)
		}
		r := &replicaDir{Replica: f, in: in, files: files}
		if len(found) > 1 && a.ctx.Err() == nil {
			r.lastEpoch, r.lastEnd = files.Tail()
		}
		replicas = append(replicas, r)
	}
	slices.SortFunc(replicas, func(x, y *replicaDir) int {
		return cmp.Or(cmp.Compare(y.lastEpoch, x.lastEpoch), cmp.Compare(y.lastEnd, x.lastEnd),
			cmp.Compare(x.localStart(), y.localStart()), cmp.Compare(x.Dir, y.Dir))
	})
	return replicas
}

// localStart returns the first offset that is both in the log and on this disk.
func (r *replicaDir) localStart() int64 {
	if len(r.files.Segments) == 0 {
		return max(r.LogStart, 0)
	}
	return max(r.LogStart, r.files.Segments[0].Base)
}

func (a *partitionAudit) scanAlone(r *replicaDir) *Log {
	s := a.newScan(r, string(r.in.side), &a.buffers[0], nil)
	s.finish()
	return s.Log
}

func (a *partitionAudit) compareSides(source, mirror *replicaDir, given *LME) error {
	p, c := a.result, a.compare(source, mirror, string(Source), string(Mirror))
	p.Source, p.Mirror = c.source.Log, c.mirror.Log
	if c.diverged() {
		p.FirstDifferingOffset, p.Difference = new(c.common.to), c.difference
		p.OnlyOnSource, p.OnlyOnMirror = c.source.recordsFrom(c.common.to), c.mirror.recordsFrom(c.common.to)
	}
	if source.Resolved == mirror.Resolved {
		p.warn(sameDirectory)
	} else {
		p.Compared, p.ComparedRecords = c.matchedEnd > 0 || c.diverged(), c.matchedRecords
	}
	err := c.predictFailback(given)
	p.Failback = c.failback
	c.checkKeys(maxPendingKeys)
	return err
}

func (a *partitionAudit) compareReplicas(newest, other *replicaDir) {
	c := a.compare(newest, other, "replica "+newest.Dir, "replica "+other.Dir)
	a.result.OtherReplicas = append(a.result.OtherReplicas, c.mirror.Log)
	if c.diverged() {
		c.mirror.add(Problem{Kind: ReplicaDivergence, Offset: c.common.to},
			"the %s's replicas diverged at offset %d: %s", other.in.side, c.common.to, c.difference)
	}
	c.checkKeys(maxPendingKeys)
}
