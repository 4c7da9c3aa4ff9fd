package checkers

import (
	"cmp"
	"slices"

	"mirrorsim/checkers/property"
	"mirrorsim/model/event"
	"mirrorsim/model/id"
)

// Reporter collects what the checkers find.
type Reporter struct {
	rows     [property.Count]row
	selected [property.Count]bool

	unlocated bool // a violation was kept since the last call of locate
}

type row struct {
	occasions, violated, excused uint64 // violated: without an excuse
	blind                        uint64 // occasions on which damage would have excused a derived check
	detected                     uint64 // the event after which a violation first counted; 0 if none did
	kept                         []Violation
	excuses                      []Violation // kept ones that were excused
	why                          string      // the first excuse
	all                          bool        // it is for the whole run
	last                         last
}

// last is what became of the violation that was reported last.
type last uint8

const (
	nothing last = iota // it was excused, or there is none
	counted
	keptToo
)

// Exercised counts one occasion on which the property could have failed.
func (r *Reporter) Exercised(p ID) { r.rows[p].occasions++ }

// Violated reports a failure. A failure is an occasion, whether or not it was counted as one. One that says the same as one
// before it is counted, and not kept.
func (r *Reporter) Violated(p ID, v Violation) {
	x := &r.rows[p]
	x.violated++
	x.last = counted
	if !r.selected[p] || len(x.kept) == property.KeptViolations {
		return
	}
	if slices.ContainsFunc(x.kept, func(k Violation) bool { return k.Sentence == v.Sentence }) {
		return
	}
	v.Harm = cmp.Or(v.Harm, p.Harm())
	x.kept, x.last = append(x.kept, v), keptToo
	r.unlocated = true
}

// violatedUnless reports a failure, which does not count if there is an excuse: damage (class.go), or a documented limit.
func (r *Reporter) violatedUnless(excuse string, p ID, v Violation) {
	if r.Violated(p, v); excuse != "" {
		r.Excused(p, excuse)
	}
}

// Excused says of the violation that was reported last that the run went beyond the fault budget for it, and how: it is not
// promised, while every other violation of the property counts. The first reason is kept.
func (r *Reporter) Excused(p ID, why string) {
	x := &r.rows[p]
	if x.last == nothing {
		return // it is excused already
	}
	x.violated--
	x.excused++
	if n := len(x.kept); x.last == keptToo {
		if len(x.excuses) < property.KeptViolations {
			x.excuses = append(x.excuses, x.kept[n-1])
		}
		x.kept = x.kept[: n-1 : n-1]
	}
	x.last = nothing
	x.why = cmp.Or(x.why, why)
}

// NotPromised says that the run went beyond what the property is promised for as a whole, and how. The first reason is kept.
func (r *Reporter) NotPromised(p ID, why string) {
	x := &r.rows[p]
	if x.all = true; x.why == "" {
		x.why = why
	}
}

// clone is a copy of which neither side sees the other's reports.
func (r *Reporter) clone() Reporter {
	c := *r
	for i := range c.rows {
		c.rows[i].kept, c.rows[i].excuses = slices.Clip(r.rows[i].kept), slices.Clip(r.rows[i].excuses)
	}
	return c
}

// verdict is what is known of p. A violation without an excuse counts, whatever else happened; where all have one, or the run is
// beyond what the property is promised for, it is not violated, and does not hold.
func (r *Reporter) verdict(p ID, finished bool) Verdict {
	x := &r.rows[p]
	v := Verdict{Property: p.String(), Occasions: max(x.occasions, x.violated+x.excused), Count: x.violated, Violations: x.kept,
		Why: x.why, Blind: x.blind}
	switch {
	case x.violated > 0 && !x.all:
		v.Status = Violated
	case x.why != "":
		v.Status, v.Count = NotPromised, x.violated+x.excused
		v.Violations = append(x.kept[:len(x.kept):len(x.kept)], x.excuses...)
	case !finished:
		v.Status = Unknown
	case x.occasions == 0:
		v.Status = NotExercised
	}
	return v
}

// appendState appends what a later verdict depends on: whether a property was exercised, violated, not promised.
// How often makes no difference to what can still happen.
func (r *Reporter) appendState(dst []byte) []byte {
	for i := range r.rows {
		x := &r.rows[i]
		dst = append(dst, id.Bit(x.occasions > 0)|id.Bit(x.violated > 0)<<1|id.Bit(x.why != "")<<2|id.Bit(x.all)<<3)
	}
	return dst
}

// locate sets the site of the violations that e has just revealed.
func (r *Reporter) locate(l *Ledger, e *event.Event) {
	r.unlocated = false
	site := property.Site{Check: e.Kind.String(), Cluster: l.ClusterOfEvent(e), Partition: e.Partition}
	for i := range r.rows {
		if x := &r.rows[i]; x.violated > 0 && x.detected == 0 {
			x.detected = e.Index
		}
		for k := range r.rows[i].kept {
			if v := &r.rows[i].kept[k]; v.Site.Check == "" {
				v.Site = site
			}
		}
	}
}

const hazard = property.Hazard

// withHarm returns v with a harm other than its property's default.
func withHarm(h property.Harm, v Violation) Violation {
	v.Harm = h
	return v
}
