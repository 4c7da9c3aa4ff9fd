package forecast

import "math"

// visit lasts from one resumption of a group to the next.
type visit struct {
	Move
	cluster int
	began   *frame
	skipped float64 // records that it jumps over and that no later visit reads
	again   float64 // records that it reads and that the group had received
	ceiling float64 // the most records that the group could read again if the mirror were faster
}

// currentVisit returns nil until the group has resumed.
func (r *reader) currentVisit() *visit {
	if len(r.visits) == 0 {
		return nil
	}
	return &r.visits[len(r.visits)-1]
}

// beginVisit notes the records that the group jumps over when it resumes on cluster c. It returns how many of them the log has.
func (r *reader) beginVisit(f *frame, c int) float64 {
	v := visit{Move: r.moves[c], cluster: c, began: f}
	if f.slowed && !r.halted { // a faster mirror would have copied more of what the group has read
		v.ceiling = r.received.count(f, c, span{v.Resume, math.Inf(1)}, math.Inf(1))
	}
	frontier := r.received.frontier(c, f.reach)
	oldest := min(r.part.Start[0], r.part.Start[1]) // records that neither cluster had at the start do not count
	jump := span{f.start[c], v.Resume}.above(frontier)
	r.received.add(gap{span: jump, cluster: c, visit: len(r.visits)})
	r.received.add(gap{span: span{oldest, f.start[c]}.above(frontier), cluster: c, visit: len(r.visits), deleted: true})
	r.received.passed[c] = max(r.received.passed[c], v.Resume)
	r.visits = append(r.visits, v)
	r.settled = v.Resume
	return f.recordsIn(c, jump)
}

// settle counts the records that the group has read since the last call, up to an offset of the log in f.
// It must be called before the group resumes and before its log loses records.
func (r *reader) settle(f *frame, to float64) {
	if to <= r.settled {
		return
	}
	if v := r.currentVisit(); v != nil {
		read := span{r.settled, to}.above(f.start[r.at])
		v.again += r.received.count(f, r.at, read, f.reach)
		if r.moves[r.at].stall == NoStall {
			r.received.fill(r.at, read, f.reach, func(earlier int) { r.caughtUp(&r.visits[earlier], v) })
		}
	}
	r.received.passed[r.at] = max(r.received.passed[r.at], to)
	r.settled = to
}

// caughtUp notes that the current visit reads records that an earlier one jumped over.
func (r *reader) caughtUp(earlier, current *visit) {
	earlier.ReadLater = true
	current.CatchesUp = true
	for c := range r.deferred {
		if c == r.at || r.mirrored[r.at] { // a running mirror adopts its source's log start
			r.deferred[c] = max(r.deferred[c], current.began.time-earlier.began.time)
		}
	}
}

// endVisit is called before the group resumes.
func (r *reader) endVisit(f *frame) {
	r.settle(f, r.position)
	v := r.currentVisit()
	if v == nil {
		return
	}
	v.CutShort = r.received.count(f, r.at, span{r.position, math.Inf(1)}, f.reach) > 0
	if !math.IsInf(r.final, 1) {
		longest := f.time - v.began.time + r.plan.Steps[f.step].Seconds
		v.ceiling = min(v.ceiling, r.final*longest)
	}
}

// finish completes the counts of all visits. After the plan, the group reads the rest of the log on its last cluster.
func (r *reader) finish(last *frame) {
	if !r.halted {
		r.settle(last, math.Inf(1))
	}
	for _, g := range r.received.gaps {
		switch v := &r.visits[g.visit]; {
		case g.empty():
		case g.deleted:
			v.Deleted += g.to - g.from
			v.skipped += g.to - g.from
		default:
			v.skipped += v.began.recordsIn(v.cluster, g.span)
		}
	}
}

// total adds up a count over the visits to cluster c, of which there must be one.
// It also returns the last move that adds to the sum, or the last move if none does.
func (r *reader) total(c int, of func(*visit) Interval) (cause *Move, sum Interval) {
	for i := range r.visits {
		v := &r.visits[i]
		if v.cluster != c {
			continue
		}
		n := of(v)
		if n.Most > 0 || sum.Most == 0 {
			cause = &v.Move
		}
		sum.Least += n.Least
		sum.Most += n.Most
	}
	return cause, sum
}
