package forecast

import (
	"math"
	"slices"
)

// Forecast holds the timelines of a plan. Its methods may be called concurrently.
type Forecast struct {
	plan  *Plan
	paces [][paceWorlds]*pace // by sample index
	free  world               // facts about steps that the plan does not have
}

// New finds the pace of the steps in every world.
func New(p *Plan) *Forecast {
	f := &Forecast{plan: p}
	times := map[StepKind]Fact{Stops: StopTime, Restores: RestoreTime,
		MovesGroups: MoveTime, StopsGroups: LeaveTime, SetsOffsets: ResetTime}
	for kind, fact := range times {
		if !slices.ContainsFunc(p.Steps, func(s Step) bool { return s.Kind == kind }) {
			f.free = f.free.with(fact)
		}
	}
	f.findPaces(nil)
	mirror := func(c *Class) int { return c.Samples[0].Trace[0].Sides[1-c.Partitions[0].Source].Mirror }
	if slices.ContainsFunc(p.Classes, func(c *Class) bool { return mirror(c) != mirror(p.Classes[0]) }) {
		f.findPaces(f.lengths())
	}
	drift, sum := make([]float64, len(p.Steps)), 0.0 // how far apart the earliest and the latest end of each step are
	for k, x := range f.lengths() {
		sum += x.Most - x.Least
		drift[k] = sum
	}
	for _, class := range p.Classes {
		class.timelines = make([][timelineWorlds]timeline, len(class.Samples))
		for i, s := range class.Samples {
			for w := range world(timelineWorlds) {
				if w&f.free == 0 {
					class.timelines[i][w] = p.timeline(class, s.Trace, f.paces[i][w%paceWorlds], drift, w)
				}
			}
		}
	}
	return f
}

func (f *Forecast) findPaces(lengths []Interval) {
	f.paces = nil
	for _, class := range f.plan.Classes {
		for i := len(f.paces); i < len(class.Samples); i++ {
			f.paces = append(f.paces, [paceWorlds]*pace{})
			for w := range world(paceWorlds) {
				if f.paces[i][w] = f.paces[i][w&^f.free]; w&f.free == 0 {
					f.paces[i][w] = f.plan.pace(i, w, lengths)
				}
			}
		}
	}
}

// lengths returns the range of each step's duration.
func (f *Forecast) lengths() []Interval {
	lengths := slices.Repeat([]Interval{{Least: math.Inf(1)}}, len(f.plan.Steps))
	for _, worlds := range f.paces {
		for _, x := range worlds {
			for k, seconds := range x.seconds {
				lengths[k] = Interval{min(lengths[k].Least, seconds), max(lengths[k].Most, seconds)}
			}
		}
	}
	return lengths
}

// each visits every timeline of a class.
func (f *Forecast) each(class *Class, visit func(at point, t timeline, pace *pace)) {
	for i := range class.Samples {
		for w := range world(timelineWorlds) {
			if pace := f.paces[i][w%paceWorlds]; w&f.free == 0 {
				visit(point{sample: &class.Samples[i], world: w, free: f.free, assumed: pace.assumed}, class.timelines[i][w], pace)
			}
		}
	}
}

// Timeout counts 1 where a mirror is too slow for the wait of a step. All evaluations count as one sample of that many runs.
func (f *Forecast) Timeout(step, runs int, seed uint64) (t Tally) {
	sample := &Sample{Runs: runs, Seed: seed}
	for _, worlds := range f.paces {
		for w, x := range worlds {
			n := count(x.timedOut[step])
			t.take(point{sample: sample, world: world(w), assumed: x.assumed}, n, n)
		}
	}
	return t
}

func count(happens bool) float64 {
	if happens {
		return 1
	}
	return 0
}

// Writes is how long a writer writes where it should not, in seconds.
type Writes struct {
	Stray   [2]Tally // by cluster: after the other one took over
	Refused [2]Tally // by cluster: it is read-only, or the writer was moved there and it is unavailable
	Fenced  bool     // in some run, one cluster takes over from the other
	Step    [2]int   // the first step in which writes are refused there
}

// Writes follows a writer of a class.
func (f *Forecast) Writes(class *Class, writer int) (r Writes) {
	w := &class.Writers[writer]
	f.each(class, func(at point, t timeline, _ *pace) {
		var stray, refused [2]float64
		var first [2]int
		fenced := class.Fenced
		for i := range t {
			x := &t[i]
			fenced = fence(fenced, x.events)
			r.Fenced = r.Fenced || fenced != [2]bool{}
			for c := range stray {
				if x.seconds == 0 || !w.writesOn(c, x.step, at.world.high(WriteRate)) {
					continue
				}
				ok, moved := x.accepts(w, c), slices.ContainsFunc(w.Cluster[:x.step], func(other int) bool { return other != c })
				if ok && fenced[c] {
					stray[c] += x.seconds
				}
				if x.refuses[c] || moved && !ok && !x.sides[c].ReadOnly {
					if refused[c] == 0 {
						first[c] = x.step
					}
					refused[c] += x.seconds
				}
			}
		}
		for c := range stray {
			if r.Stray[c].take(at, stray[c], stray[c]); r.Refused[c].take(at, refused[c], refused[c]) {
				r.Step[c] = first[c]
			}
		}
	})
	return r
}

// fence returns, for each cluster, whether the other one has taken over from it after the events.
func fence(fenced [2]bool, events []Event) [2]bool {
	for _, e := range events {
		switch e.Kind {
		case StopBegan:
			fenced[e.Cluster], fenced[1-e.Cluster] = false, true
		case Aligning:
			fenced = [2]bool{}
		}
	}
	return fenced
}

// Prediction is what happens to one partition, by cluster.
type Prediction struct {
	Lost, Discarded [2]Loss
	Abandoned       [2]Loss // left on a promoted cluster by producers that return to the old source
	Truncated       [2]Truncation
	Fenced          [2]bool // at the end of some run, the other cluster has taken over from this one
	Groups          []GroupPrediction
}

// Truncation is the range of the offset to which a failback truncates a log.
type Truncation struct {
	Tally
	Restarts Tally   // 1 where the whole log is copied again
	Recopied float64 // the most records that are
}

// GroupPrediction is what happens to one group, by the cluster on which it resumes.
type GroupPrediction struct {
	Skipped, Again, Stalled [2]MoveTally
	End                     int  // its cluster after the last step
	BadOffset               bool // a sync can store an offset outside the log, or a committed offset skips records
	BadEpoch                bool // a sync can store an offset whose epoch is above the leader epoch
	Evicted                 bool // a truncation can put its member out of the group, and what it then reads again is not counted
	ResetRefused            bool // a step can fail to set its offset
	// Unrenewed is, by cluster, the most seconds for which a commit has been expiring when the group needs it.
	Unrenewed [2]float64
	// Deferred is, by cluster, the most seconds for which its retention must keep records that the group jumps over and reads later.
	Deferred [2]float64

	unaffected [2]bool  // in some world it does not resume there
	reached    Interval // of reader.reached, in the current timeline
	visits     []visit  // memory that the replays share
	gaps       []gap    // likewise
}

// MoveTally is the range of a count of a Move, with its worst case.
type MoveTally struct {
	Tally
	Worst Move
}

func (t *MoveTally) add(at point, m *Move, least, most float64) {
	if t.take(at, least, most) {
		t.Worst = *m
	}
}

// Predict follows a partition and its groups through every timeline. It reuses the memory of r.
func (f *Forecast) Predict(p *Partition, r *Prediction) {
	*r = Prediction{Groups: append(r.Groups[:0], make([]GroupPrediction, len(p.Groups))...)}
	var frames []frame
	f.each(p.Class, func(at point, t timeline, pace *pace) {
		c := f.plan.newCourse(p, at.world)
		frames = f.film(&c, t, pace, frames[:0])
		reached := f.predictGroups(p, at, frames, r.Groups)
		for i := range 2 {
			r.Fenced[i] = r.Fenced[i] || c.fenced[i]
			if c.lost[i].done {
				r.Lost[i].add(at, c.lost[i], reached)
			}
			r.Discarded[i].add(at, c.discarded[i], reached)
			r.Abandoned[i].add(at, c.abandoned(i), reached)
			if x, cut := c.truncated[i], &r.Truncated[i]; x.done {
				cut.take(at, x.offset, x.offset)
				cut.Restarts.take(at, count(x.restart), count(x.restart))
				cut.Recopied = max(cut.Recopied, x.recopied)
			}
		}
	})
}

// film advances a course through a timeline and appends a frame for each phase.
func (f *Forecast) film(c *course, t timeline, pace *pace, frames []frame) []frame {
	for i := range t {
		x, parted := &t[i], c.common
		c.advance(x, pace.limits[x.step])
		if x.kind != flowing || x.seconds > 0 || i == len(t)-1 {
			frames = append(frames, frame{phase: x, logs: c.logs, parted: parted, slowed: c.slowed, stable: c.stableAtSync(x)})
		}
	}
	reach := c.common
	for to, side := range t[len(t)-1].sides {
		if side.Copying && c.canCopy(to) {
			reach = c.end[1-to]
		}
	}
	for i := len(frames) - 1; i >= 0; i-- {
		x := &frames[i]
		if x.reach = reach; x.truncates(0) || x.truncates(1) {
			reach = x.parted
		}
	}
	return frames
}

// predictGroups replays all groups in one timeline. It returns the range of the offset below which none needs a record.
func (f *Forecast) predictGroups(p *Partition, at point, frames []frame, results []GroupPrediction) Interval {
	reached := Interval{math.Inf(1), math.Inf(1)}
	for i := range p.Groups {
		g, result := &p.Groups[i], &results[i]
		result.reached = Interval{Least: math.Inf(1)}
		f.predictGroup(p, g, at, frames, result)
		for c, seconds := range f.plan.unrenewed(p, g, frames) {
			result.Unrenewed[c] = max(result.Unrenewed[c], seconds)
		}
		if !g.Unplaced {
			reached = Interval{min(reached.Least, result.reached.Least), min(reached.Most, result.reached.Most)}
		}
	}
	if p.KeptForever {
		return Interval{}
	}
	return reached
}

// predictGroup replays a group that is slow, one that is fast, and one that is slow until its last commit and then fast.
func (f *Forecast) predictGroup(p *Partition, g *Group, at point, frames []frame, result *GroupPrediction) {
	rate := p.rates(g)
	for i, speed := range [][2]float64{{rate.Least, rate.Least}, {rate.Most, rate.Most}, {rate.Least, rate.Most}} {
		if i > 0 {
			at.world = at.world.with(ReadRate)
		}
		r := reader{Group: g, plan: f.plan, part: p, steady: speed[0], final: speed[1], leavesEarly: i == 0, leavesLate: i == 2}
		if consulted := result.explore(at, &r, frames, 0); !consulted.high(ReadRate) {
			return
		}
	}
}

// explore replays a group, and again with the other value of each unknown that the replay consulted and that is not fixed yet.
// It returns the facts that any replay consulted.
func (g *GroupPrediction) explore(at point, first *reader, frames []frame, fixed world) world {
	r := *first
	r.world = at.world
	r.visits, r.received.gaps = g.visits[:0], g.gaps[:0]
	r.replay(frames)
	g.visits, g.gaps = r.visits, r.received.gaps
	at.free = (at.free | (1<<facts - timelineWorlds)) &^ r.consulted
	g.add(at, &r)
	all := r.consulted
	for f := ReadRate + 1; f < facts; f++ {
		if other := at; r.consulted.high(f) && !fixed.high(f) {
			other.world, fixed = at.world.with(f), fixed.with(f)
			all |= g.explore(other, first, frames, fixed)
		}
	}
	return all
}

func (g *GroupPrediction) add(at point, r *reader) {
	g.End, g.BadOffset = r.at, g.BadOffset || !at.assumed && (r.badOffset || r.moves[0].skipsByCommit || r.moves[1].skipsByCommit)
	g.BadEpoch, g.Evicted = g.BadEpoch || r.badEpoch, g.Evicted || r.evicted
	g.ResetRefused = g.ResetRefused || r.resetRefused
	g.reached = Interval{min(g.reached.Least, r.reached), max(g.reached.Most, r.reached)}
	for c := range r.moves {
		m := &r.moves[c]
		g.Deferred[c] = max(g.Deferred[c], r.deferred[c])
		if m.done {
			cause, n := r.total(c, func(v *visit) Interval { return Interval{v.skipped, v.skipped} })
			g.Skipped[c].add(at, cause, n.Least, n.Most)
			cause, n = r.total(c, func(v *visit) Interval { return Interval{v.again, max(v.again, v.ceiling)} })
			g.Again[c].add(at, cause, n.Least, n.Most)
		}
		if g.unaffected[c] = g.unaffected[c] || !m.done; g.unaffected[c] {
			g.Skipped[c].Least, g.Again[c].Least = 0, 0
		}
		g.Stalled[c].add(at, m, count(m.stall != NoStall), count(m.stall != NoStall))
	}
}
