package checks

import (
	"cmp"
	"slices"

	"mirrorsim/checkers/property"
)

// Reporter collects what the checkers find.
type Reporter struct {
	rows     [property.Count]row
	selected [property.Count]bool
	keepsAll bool // and not only property.KeptViolations of each property

	unlocated bool // a violation was kept since the last call of Tally.Locate
}

type row struct {
	occasions, violated, excused uint64 // violated: without an excuse
	blind                        uint64 // occasions on which damage would have excused a derived check
	suspended                    uint64 // checks that were not made
	notJudged                    string // the reason for the first blind or suspended check
	detected                     uint64 // the event after which a violation first counted; 0 if none did
	kept                         []property.Violation
	excuses                      []property.Violation // kept ones that were excused
	why                          string               // the first excuse
	all                          bool                 // it is for the whole run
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
func (r *Reporter) Exercised(p property.ID) { r.rows[p].occasions++ }

// Violated reports a failure. A failure is an occasion, whether or not it was counted as one. One that says the same as one
// before it is counted, and not kept.
func (r *Reporter) Violated(p property.ID, v property.Violation) {
	x := &r.rows[p]
	x.violated++
	x.last = counted
	if !r.selected[p] || len(x.kept) == property.KeptViolations && !r.keepsAll {
		return
	}
	if slices.ContainsFunc(x.kept, func(k property.Violation) bool { return k.Sentence == v.Sentence && k.Detail == v.Detail }) {
		return
	}
	v.Harm = cmp.Or(v.Harm, p.Harm())
	x.kept, x.last = append(x.kept, v), keptToo
	r.unlocated = true
}

// violatedUnless reports a failure, which does not count if there is an excuse: damage (class.go), or a documented limit.
func (r *Reporter) violatedUnless(excuse string, p property.ID, v property.Violation) {
	if r.Violated(p, v); excuse != "" {
		r.Excused(p, excuse)
	}
}

// Excused says of the violation that was reported last that the run went beyond the fault budget for it, and how: it is not
// promised, while every other violation of the property counts. The first reason is kept.
func (r *Reporter) Excused(p property.ID, why string) {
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

// ExercisedTimes counts n occasions on which the property could have failed.
func ExercisedTimes(r *Reporter, p property.ID, n uint64) { r.rows[p].occasions += n }

// WithHarm returns v with a harm other than its property's default.
func WithHarm(h property.Harm, v property.Violation) property.Violation {
	v.Harm = h
	return v
}
