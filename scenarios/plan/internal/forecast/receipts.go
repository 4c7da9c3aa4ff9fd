package forecast

// span is a range of offsets, without its end. It is empty unless from is below to.
type span struct{ from, to float64 }

func (s span) empty() bool { return s.from >= s.to }

func (s span) below(offset float64) span { return span{s.from, min(s.to, offset)} }

func (s span) above(offset float64) span { return span{max(s.from, offset), s.to} }

func (s span) within(other span) span { return s.above(other.from).below(other.to) }

// gap is a range of records that a group has jumped over and has not received since.
type gap struct {
	span
	cluster   int  // whose log the offsets refer to
	visit     int  // the index of the visit that began with the jump
	deleted   bool // the records were below the log start offset at the jump
	discarded bool // a truncation has removed their only copy
}

// on returns the offsets at which cluster c has the gap's records. The logs agree below shared.
func (g *gap) on(c int, shared float64) span {
	switch {
	case g.discarded:
		return span{}
	case g.cluster == c:
		return g.span
	}
	return g.below(shared)
}

// receipts is the set of records that a group has received, or is assumed to have read before the plan.
// A record is in the set if it is below the frontier of its log and in no gap. No record is in two gaps.
type receipts struct {
	passed [2]float64 // by cluster: the highest position that the group has had there
	gaps   []gap
}

// frontier returns the offset on cluster c below which the group has received or jumped over every record.
func (r *receipts) frontier(c int, shared float64) float64 {
	return max(r.passed[c], min(r.passed[1-c], shared))
}

// count returns how many records in a span of cluster c the group has received. The logs agree below shared.
func (r *receipts) count(f *frame, c int, s span, shared float64) float64 {
	total := 0.0
	for s = s.below(r.frontier(c, shared)); !s.empty(); {
		next := span{s.to, s.to}
		for i := range r.gaps {
			if missing := r.gaps[i].on(c, shared).within(s); !missing.empty() && missing.from < next.from {
				next = missing
			}
		}
		total += f.recordsIn(c, s.below(next.from))
		s.from = next.to
	}
	return total
}

// add ignores an empty gap.
func (r *receipts) add(g gap) {
	if !g.empty() {
		r.gaps = append(r.gaps, g)
	}
}

// fill removes a span of cluster c from the gaps, and reports the visit of each gap that shrinks.
func (r *receipts) fill(c int, s span, shared float64, shrunk func(visit int)) {
	for i, g := range r.gaps {
		received := g.on(c, shared).within(s)
		if received.empty() {
			continue
		}
		r.gaps[i].to = received.from
		g.from = received.to
		r.add(g)
		shrunk(g.visit)
	}
}

// truncate forgets the offsets of cluster c, which can now hold other records. Below shared, the other log has the old ones.
func (r *receipts) truncate(c int, shared float64) {
	r.passed[1-c] = r.frontier(1-c, shared)
	r.passed[c] = 0
	for i, g := range r.gaps {
		if g.cluster != c || g.discarded {
			continue
		}
		r.gaps[i].span = g.below(shared)
		r.gaps[i].cluster = 1 - c
		g.span = g.above(shared)
		g.discarded = true
		r.add(g)
	}
}
