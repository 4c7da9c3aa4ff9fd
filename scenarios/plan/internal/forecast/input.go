package forecast

import (
	"slices"

	"mirrorsim/model/protocol"
)

// Interval is a quantity that is known only to lie between two bounds.
type Interval struct{ Least, Most float64 }

func (x Interval) at(high bool) float64 {
	if high {
		return x.Most
	}
	return x.Least
}

// Plan is the input of a forecast.
type Plan struct {
	// Steps begin with the time since the measurement, and end with a moment after the operator's last step.
	Steps   []Step
	Mirrors []Mirror
	Classes []*Class

	Protocol *protocol.Config
	// Seconds between offset syncs, between a consumer's commits, until an open transaction is aborted, and until a silent
	// member leaves its group.
	SyncInterval, CommitInterval, TransactionTimeout, SessionTimeout float64
	// OffsetsRetention is each cluster's offsets.retention.minutes, in seconds.
	OffsetsRetention [2]float64
}

// Step is a period of the plan. Its effect can fall at any moment of it.
type Step struct {
	Kind    StepKind
	Seconds float64 // its least duration
	Within  float64 // a wait's timeout
	Cluster int
	Mirror  int
}

// StepKind is the effect of a step. Writers say by themselves when they stop or move.
type StepKind uint8

// The kinds of steps.
const (
	Other       StepKind = iota
	Starts               // a mirror starts or continues
	Restores             // a cluster returns
	Stops                // a mirror stops or pauses
	AwaitsLag            // the step lasts until Mirror, which leads to Cluster, has caught up
	MovesGroups          // to Cluster
	StopsGroups          // they commit, and read nothing until they are moved
	SetsOffsets          // of groups, on Cluster
)

// Mirror holds what is known about a mirror's pace. Nil means unknown.
type Mirror struct {
	Throughput *Interval // records a second over all its partitions
	NextSync   *Interval // seconds from the first step to the next offset sync
}

// Class is a set of partitions that the protocol and the steps treat alike.
type Class struct {
	Partitions []*Partition
	Samples    []Sample // at least one
	Applies    []bool   // by step: it names these partitions
	Writers    []Writer
	Fenced     [2]bool // at the start, the other cluster has taken over from this one
	Measured   [2]Side // the best conditions that can have held since the measurement

	timelines [][timelineWorlds]timeline // by sample
}

// Writer stands for the producers that differ only in name and rate.
type Writer struct {
	Cluster       []int // at the end of each step; Nowhere while it is stopped
	NeedsISR      bool  // acks=all
	Transactional bool
}

// writesOn reports whether the writer is on a cluster throughout a step or, with ever, at any moment of it.
func (w *Writer) writesOn(cluster, step int, ever bool) bool {
	before, after := w.Cluster[max(step-1, 0)] == cluster, w.Cluster[step] == cluster
	return before && after || ever && (before || after)
}

// Nowhere is the cluster of a stopped writer.
const Nowhere = -1

// Partition is a partition as it was measured.
type Partition struct {
	Class            *Class
	Start, High, End [2]float64 // log start offset, high watermark and log end offset
	Common           float64    // below this offset both logs hold the same records
	Marks            []int64    // the offsets that a Trace refers to by index
	Age              [2]float64 // seconds since each side was measured
	Absent           [2]bool    // the cluster does not have the partition yet
	Rates            []Interval // by writer
	Grown            float64    // of the source's End: the records that were written after its reading, as a newer one of the mirror shows
	Lag              float64    // a reading that is newer than one of the log ends, or 0

	Source        int         // of the mirror that it is in
	Mirroring     bool        // that mirror is running
	Stopped       bool        // that mirror was stopped
	Reset         float64     // the offset of that stop's producer reset, or -1
	KeptForever   bool        // records are not meant to expire, so they are needed even after every group has read them
	Transactional bool        // the logs hold transaction markers
	LastStable    [2]*float64 // nil: unknown
	LeaderEpoch   [2]*int64   // nil: unknown
	Groups        []Group
}

// Group is a consumer group on one partition.
type Group struct {
	*GroupRules
	Active   Maybe // it has a member at the start
	Cluster  int   // where it last read
	Unplaced bool  // its commit there is unknown
	Commits  [2]Commit
	Position *float64        // nil: unknown
	Rate     *Interval       // nil: unknown
	Resets   map[int]float64 // by step: the offset that it sets
}

// GroupRules are the same for all partitions of a group.
type GroupRules struct {
	Latest  Maybe   // auto.offset.reset is latest
	NoReset bool    // auto.offset.reset is none
	Moves   []bool  // by step
	Stops   []bool  // by step
	Synced  []bool  // by mirror
	Idle    float64 // seconds for which it had been without a member when it was measured
}

// Commit is a committed offset.
type Commit struct {
	Offset   float64 // -1: none
	History  int     // the cluster in whose log it was read
	Valid    float64 // the offset up to which that log still has the records that were read
	HasEpoch Maybe   // a consumer that resumes from it can detect a truncation (KIP-320)
	Epoch    int64   // the leader epoch that the plan gives, or -1
}

// Maybe is a truth value that can be unknown.
type Maybe uint8

// The values of Maybe.
const (
	Unknown Maybe = iota
	No
	Yes
)

// Sample stands for the simulated runs whose traces differ at most in their times.
type Sample struct {
	Trace Trace
	Runs  int
	Seed  uint64 // of the first
}

// HasLoop reports whether both clusters are mirrors at the end of a step.
func (s Sample) HasLoop() bool {
	return slices.ContainsFunc(s.Trace, func(x Observation) bool { return x.Sides[0].ReadOnly && x.Sides[1].ReadOnly })
}

// Trace is what a simulation observed, by step.
type Trace []Observation

// Merge widens the times of t to cover those of another trace, unless the two differ in more than their times.
func (t Trace) Merge(other Trace) bool {
	if !slices.EqualFunc(t, other, func(a, b Observation) bool {
		return a.Sides == b.Sides && a.TimedOut == b.TimedOut && slices.Equal(a.Events, b.Events)
	}) {
		return false
	}
	for k, x := range other {
		t[k].Settled = max(t[k].Settled, x.Settled)
		t[k].Seconds = Interval{min(t[k].Seconds.Least, x.Seconds.Least), max(t[k].Seconds.Most, x.Seconds.Most)}
	}
	return true
}

// Observation describes one step of a run.
type Observation struct {
	Sides    [2]Side // at its end
	Events   []Event
	Settled  float64  // seconds from its action to the last event or change of a side
	Seconds  Interval // how long the step took, if that is longer than planned
	TimedOut bool
}

// Side is the condition of a partition on one cluster.
type Side struct {
	Up       bool // it has a leader
	InSync   bool // and at least min.insync.replicas in its ISR
	ReadOnly bool // it is a mirror
	Copying  bool // from the other cluster
	Syncing  bool // group offsets may be synced to it
	Mirror   int  // the one that leads to it
	Start    int  // the log start offset, as a mark

	EpochRaise  int64 // how far the leader epoch has risen since the start
	EpochAhead  bool  // its last batch is above its leader epoch
	EpochBehind bool  // a batch of either cluster has been above its leader epoch
}

// Event is a change that the protocol makes on a cluster.
type Event struct {
	Kind    EventKind
	Cluster int
	Mark    int  // Truncated: the new log end, or AtCommon
	Restart bool // Truncated: the whole log is dropped
}

// AtCommon is the Mark of a truncation to the point where the two logs part.
const AtCommon = -1

// EventKind is the kind of an Event.
type EventKind uint8

// The kinds of events.
const (
	StopBegan EventKind = iota
	Stopped
	Aligning // a start request begins to make the cluster a mirror
	Truncated
)
