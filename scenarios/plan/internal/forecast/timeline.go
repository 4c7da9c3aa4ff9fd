package forecast

import (
	"math"
	"slices"
)

// phase is a period of constant conditions, or an instant at which something happens.
type phase struct {
	kind    phaseKind
	step    int
	time    float64 // of its start, in seconds since the operator's first step
	seconds float64
	sides   [2]Side
	refuses [2]bool // writes may be refused as read-only
	events  []Event
	cluster int // sync: where offsets are written
}

type phaseKind uint8

const (
	flowing    phaseKind = iota
	switching            // the step's events happen
	moving               // groups move
	leaving              // groups stop
	resetting            // the operator sets offsets
	committing           // consumers commit their positions
	syncing
)

// timeline is the course of a plan for one class in one world.
type timeline []phase

// mix returns the conditions of a period that may be as good as best or as bad as worst.
func (w world) mix(best, worst Side) Side {
	x := worst
	if w.high(Timing) {
		x.Copying = best.Copying
	}
	if w.high(WriteRate) {
		x.Up, x.InSync, x.ReadOnly = best.Up, best.InSync, best.ReadOnly
	}
	if x.Syncing = worst.Copying; w.high(NextSync) {
		x.Syncing = best.Syncing
	}
	return x
}

// phases appends step k. It has a period of change, as long as the protocol needs to settle, in which whatever ends does so at once
// and whatever begins does so at some time. The rest of the step follows that period, or precedes it if the action is late.
func (p *Plan) phases(t []phase, class *Class, trace Trace, k int, seconds float64, w world) []phase {
	now, kind, earlier := &trace[k], p.Steps[k].Kind, trace[max(k-1, 0)].Sides
	late := kind == Starts && !w.high(Timing) || kind == Stops && w.high(StopTime) || kind == Restores && w.high(RestoreTime)
	change, steady := phase{step: k, seconds: min(now.Settled, seconds)}, now.Sides
	switch {
	case k == 0:
		change.seconds = seconds
	case late && w.high(Timing):
		change.seconds, steady = 0, earlier
	case late:
		steady = earlier
	}
	rest := phase{step: k, seconds: seconds - change.seconds}
	for c, after := range now.Sides {
		best, worst := class.Measured[c], after
		if before := earlier[c]; k > 0 {
			best, worst.Up, worst.InSync = after, before.Up && after.Up, before.InSync && after.InSync
			worst.Copying, worst.ReadOnly = before.Copying && after.Copying, before.ReadOnly || after.ReadOnly
			best.ReadOnly = after.ReadOnly && (before.ReadOnly || !late)
		}
		change.sides[c], change.refuses[c] = w.mix(best, worst), worst.ReadOnly && (w.high(WriteRate) || best.ReadOnly)
		rest.sides[c], rest.refuses[c] = w.mix(steady[c], steady[c]), steady[c].ReadOnly
		switch {
		case w.high(NextSync):
		case k == 0: // a mirror that ran since the measurement has synced too
			change.sides[c].Syncing = change.sides[c].Copying
		case kind == Starts || kind == Stops: // a sync is certain only where the mirror runs whenever the step acts
			rest.sides[c].Syncing = worst.Copying
		}
	}
	instant, first := phase{kind: switching, step: k, sides: now.Sides, events: now.Events}, len(t)
	switch {
	case late:
		t = append(t, rest, change, instant)
	case w.high(Timing):
		t = append(t, instant, change, rest)
	default:
		t = append(t, change, instant, rest)
	}
	action, affectsGroups := groupActions[kind]
	switch {
	case !affectsGroups:
		return t
	case w.high(action.late):
		return append(t, phase{kind: action.phase, step: k, sides: now.Sides})
	}
	return slices.Insert(t, first, phase{kind: action.phase, step: k, sides: earlier})
}

// groupActions are the instants at which steps act on groups, each with the fact that puts it at the end of its step.
var groupActions = map[StepKind]struct {
	phase phaseKind
	late  Fact
}{MovesGroups: {moving, MoveTime}, StopsGroups: {leaving, LeaveTime}, SetsOffsets: {resetting, ResetTime}}

// timeline lays out all steps at a pace, with the offset syncs that matter. drift is how uncertain the end of each step is.
func (p *Plan) timeline(class *Class, trace Trace, pace *pace, drift []float64, w world) (t timeline) {
	for k := range p.Steps {
		t = p.phases(t, class, trace, k, pace.seconds[k], w)
	}
	clock := -pace.seconds[0]
	for i := range t {
		t[i].time, clock = clock, clock+t[i].seconds
	}
	var marks []phase
	for c := range 2 {
		marks = append(marks, p.syncs(t, c, drift, w.high(NextSync))...)
	}
	for _, mark := range marks {
		t = t.insert(mark)
	}
	return t
}

// syncs returns the last sync to cluster c before each moment at which groups move or syncing ends, and the commit that it copies.
// It leaves out one that precedes an earlier move, for which it would not be the extreme case.
func (p *Plan) syncs(t timeline, c int, drift []float64, recent bool) (marks []phase) {
	var last *phase // of the current period of syncing
	since, moved := 0.0, math.Inf(-1)
	cut := func() {
		if last == nil {
			return
		}
		at := p.lastSync(p.Mirrors[last.sides[c].Mirror].NextSync, last.time+last.seconds, drift[last.step], recent)
		commit := at
		if !recent {
			commit -= p.CommitInterval
		}
		if at > since && commit > moved {
			marks = append(marks, phase{kind: committing, time: commit}, phase{kind: syncing, time: at, cluster: c})
		}
	}
	for i := range t {
		switch x := &t[i]; {
		case x.kind == moving:
			cut()
			moved = x.time
		case x.seconds == 0:
		case !x.sides[c].Syncing:
			cut()
			last = nil
		case last == nil:
			last, since = x, x.time
		default:
			last = x
		}
	}
	cut()
	return marks
}

// lastSync returns the earliest or the most recent time at which the last sync before a moment can have happened.
func (p *Plan) lastSync(next *Interval, before, drift float64, recent bool) float64 {
	period := p.SyncInterval
	first := Interval{0, period}
	if next != nil {
		first = Interval{next.Least - drift, next.Most + drift}
	}
	n := math.Floor((before - first.Least) / period)
	if n < 0 { // none is due yet, so the last one precedes the first step
		n = min(n, -math.Ceil(first.Least/period))
	}
	earliest, latest := first.Least+n*period, first.Most+n*period
	switch {
	case recent:
		return min(latest, before)
	case latest < before:
		return earliest
	}
	return before - period
}

// insert adds an instant after all others of its time, and splits the period that contains it. It drops one before the timeline.
func (t timeline) insert(mark phase) timeline {
	i := slices.IndexFunc(t, func(x phase) bool { return x.time < mark.time && mark.time <= x.time+x.seconds })
	if i < 0 {
		return t
	}
	mark.step, mark.sides = t[i].step, t[i].sides
	if tail := t[i]; mark.time < tail.time+tail.seconds {
		tail.time, tail.seconds = mark.time, tail.time+tail.seconds-mark.time
		t[i].seconds = mark.time - t[i].time
		return slices.Insert(t, i+1, mark, tail)
	}
	for i++; i < len(t) && t[i].kind >= committing; i++ {
	}
	return slices.Insert(t, i, mark)
}

// accepts reports whether the partition on a cluster takes the writer's records during the phase.
func (x *phase) accepts(w *Writer, cluster int) bool {
	side := &x.sides[cluster]
	return side.Up && !side.ReadOnly && (side.InSync || !w.NeedsISR)
}
