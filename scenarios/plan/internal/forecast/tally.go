package forecast

import "math/bits"

// Fact is an input that is known only as a range.
type Fact uint8

// The facts. The comments give the meaning of the high end.
const (
	Throughput  Fact = iota // the mirror is fast
	Timing                  // a mirror starts early in its step, requests complete at once, and no record is in flight
	WriteRate               // producers are fast, and write wherever they may: one that moves writes on both clusters during the step
	StopTime                // a mirror stops or pauses late in its step
	RestoreTime             // a cluster returns late in its step
	NextSync                // offsets were synced as recently as possible
	MoveTime                // groups move late in their step
	LeaveTime               // groups stop late in their step
	ResetTime               // offsets are set late in their step
	ReadRate                // the group is fast
	CommitEpoch             // its committed offset has a leader epoch
	Membership              // it has a member
	OffsetReset             // its auto.offset.reset is latest
	SyncBack                // the reverse mirror syncs at once, although NextSync is low
	facts
)

// world is a set of facts: those that are at their high end.
type world uint16

// The numbers of worlds that differ in the pace of the steps, and in their timelines.
const (
	paceWorlds     = 1 << NextSync
	timelineWorlds = 1 << ReadRate
)

func (w world) high(f Fact) bool  { return w&(1<<f) != 0 }
func (w world) with(f Fact) world { return w | 1<<f }

// point identifies one evaluation.
type point struct {
	sample  *Sample
	world   world
	free    world // facts that make no difference here, so that it stands for both of their ends
	assumed bool  // a mirror of unknown throughput is slowed down by MinThroughput
}

// Tally is the range of a count over all evaluations.
type Tally struct {
	Interval
	Firm     float64 // the most in the evaluations that do not rest on MinThroughput
	Of, Runs int     // simulated runs that got far enough, and those in which the count can be above 0
	Seed     uint64  // of the worst

	sample  *Sample // the one being counted
	counted bool
	ends    [facts][2]Interval // the range at each end of each fact
	seen    [2]world           // the facts for which each end has a range
	last    Interval
	hasLast [2]world // those whose range includes last
}

// take adds an evaluation, and reports whether it is the first or the worst so far. Those of one sample must be consecutive.
func (t *Tally) take(at point, least, most float64) (worst bool) {
	if t.Of == 0 {
		t.Least = least
	}
	if worst = t.Of == 0 || most > t.Most; worst {
		t.Most, t.Seed = most, at.sample.Seed
	}
	if t.sample != at.sample {
		t.sample, t.counted, t.Of = at.sample, false, t.Of+at.sample.Runs
	}
	if most > 0 && !t.counted {
		t.counted, t.Runs = true, t.Runs+at.sample.Runs
	}
	if t.Least = min(t.Least, least); !at.assumed {
		t.Firm = max(t.Firm, most)
	}
	t.attribute(at, Interval{least, most})
	return worst
}

// attribute widens the range at the end of each fact that an evaluation stands for. Most evaluations repeat the one before.
func (t *Tally) attribute(at point, value Interval) {
	if value != t.last {
		t.last, t.hasLast = value, [2]world{}
	}
	for end, set := range [2]world{^at.world | at.free, at.world | at.free} {
		for left := set &^ t.hasLast[end] & (1<<facts - 1); left != 0; left &= left - 1 {
			f := Fact(bits.TrailingZeros16(uint16(left)))
			if x := &t.ends[f][end]; !t.seen[end].high(f) {
				*x = value
			} else if value.Least < x.Least || value.Most > x.Most {
				*x = Interval{min(x.Least, value.Least), max(x.Most, value.Most)}
			}
		}
		t.seen[end], t.hasLast[end] = t.seen[end]|set, t.hasLast[end]|set
	}
}

// DependsOn reports whether knowing a fact could narrow the range.
func (t *Tally) DependsOn(f Fact) bool {
	const noticeable = 0.01
	low, high := t.ends[f][0], t.ends[f][1]
	return (t.seen[0] & t.seen[1]).high(f) &&
		max(low.Least-high.Least, high.Least-low.Least, low.Most-high.Most, high.Most-low.Most) > noticeable
}
