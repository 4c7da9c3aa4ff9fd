package runbooktest

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
)

type partition struct {
	topic string
	index int
}

func (p partition) String() string { return fmt.Sprintf("%s-%d", p.topic, p.index) }

// A serial identifies a record. Records are numbered from 1 in the order in which producers first send them.
type serial int

// An entry is the record or marker at one offset.
type entry struct {
	serial     serial // 0 for a marker or a forgotten record
	key        int
	startsStep bool // a batch starts here, whatever the batch size
	tombstone  bool
	aborts     *transaction // of an ABORT marker
	at         hours        // when it was first appended
}

// A partitionLog is one cluster's log of a partition under hardened. Deletion and compaction leave its entries in place.
type partitionLog struct {
	entries  []entry              // by offset
	start    int                  // at least the real log start offset
	open     map[*transaction]int // the first offset of each open transaction
	shared   int                  // on a drill copy or an old source, the offset at which the log leaves production's history
	promoted bool                 // the topic is stopped in a mirror of the cluster
}

func newLog() *partitionLog { return &partitionLog{open: map[*transaction]int{}} }

func (l *partitionLog) end() int { return len(l.entries) }

func (l *partitionLog) lastStableOffset() int {
	return slices.Min(append(slices.Collect(maps.Values(l.open)), l.end()))
}

func (l *partitionLog) appendMarker(now hours) {
	l.entries = append(l.entries, entry{startsStep: true, at: now})
}

func (l *partitionLog) isOpen(tx *transaction) bool {
	_, open := l.open[tx]
	return open
}

// close appends the marker of an open transaction.
func (l *partitionLog) close(tx *transaction, o outcome, now hours) {
	l.appendMarker(now)
	if o == abort {
		l.entries[l.end()-1].aborts = tx
	}
	delete(l.open, tx)
}

// serials returns the records at the offsets from first up to, but excluding, end.
func (l *partitionLog) serials(first, end int) (records []serial) {
	for _, e := range l.entries[first:end] {
		if e.serial != 0 {
			records = append(records, e.serial)
		}
	}
	return records
}

// supersededFrom returns the records from an offset on whose key has a later record.
func (l *partitionLog) supersededFrom(first int) (records []serial) {
	newest := map[int]serial{}
	for _, e := range l.entries[first:] {
		if older := newest[e.key]; older != 0 {
			records = append(records, older)
		}
		newest[e.key] = e.serial
	}
	return records
}

// forget drops the records in a range that the log no longer serves, so that no later step claims to delete them on purpose.
func (l *partitionLog) forget(first, end int) {
	for offset := first; offset < end; offset++ {
		l.entries[offset].serial = 0
	}
}

// A transaction has a producer of its own and writes to one partition.
type transaction struct {
	client    string
	cluster   *cluster
	partition partition
	first     int // the offset of its first record
	end       int // the offset after its records
}

type role int

const (
	vacant       role = iota // has no copy
	inProduction             // exactly one cluster has this role
	follower                 // has a running or paused mirror, whose source can have any role but vacant
	drillCopy                // promoted while production goes on elsewhere; only within a drill
	oldSource                // was in production, and has followed no cluster since
)

// An outage is the fault kind of a disaster.
type outage string

const (
	noOutage outage = ""
	crash    outage = "crash"
	isolate  outage = "isolate"
)

type cluster struct {
	name   string
	role   role
	outage outage
	source *cluster // of the cluster's only mirror, which may be stopped; nil if it has none
	logs   map[partition]*partitionLog

	// unsettled means that the cluster's mirror may still have to reconnect or truncate, so equal end offsets prove nothing yet.
	unsettled bool
	// exhausted means that the cluster's mirror has no retries left, so it needs a recover step.
	exhausted bool
	// leftBehind means that this old source or drill copy cannot follow with its logs. It has a topic or partition that production
	// lacks, or it needs a tombstone or marker that has expired there.
	leftBehind bool
}

func (c *cluster) mirror() string { return mirrorName(c.source, c) }

func mirrorName(source, destination *cluster) string { return source.name + "-to-" + destination.name }

func (c *cluster) producer() string { return "p" + c.name }

// at names the cluster's copy of p in a step.
func (c *cluster) at(p partition) string { return c.name + "/" + p.String() }

func (c *cluster) partitions() []partition {
	return slices.SortedFunc(maps.Keys(c.logs), func(p, q partition) int {
		return cmp.Or(cmp.Compare(p.topic, q.topic), cmp.Compare(p.index, q.index))
	})
}

func (c *cluster) topics() (names []string) {
	for _, p := range c.partitions() {
		names = append(names, p.topic)
	}
	return slices.Compact(names)
}

// follows reports whether a chain of running mirrors leads from source to c.
func (c *cluster) follows(source *cluster) bool {
	return c.role == follower && (c.source == source || c.source.follows(source))
}

// A group reads one partition, and has its member on at most one cluster at a time.
type group struct {
	name          string
	home          *cluster // where its client runs
	partition     partition
	readCommitted bool

	on       *cluster           // where its member is; nil if it has left
	latest   bool               // the member has reset=latest
	last     *cluster           // where its member was last
	offsetOn map[*cluster]hours // the clusters that are certain to have a committed offset, and when its retention began
	harmed   bool               // it has skipped records, and would receive them if it resumed anywhere
}
