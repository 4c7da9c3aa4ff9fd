package runner

import (
	"fmt"
	"slices"
	"strings"

	"mirrorsim/checkers"
	"mirrorsim/scenarios/runner/internal/review"
)

// Caveats lists what the runs of one scenario did not show, even if they passed. The zero value has no runs.
type Caveats struct {
	// Warnings has the failed requests and unexpected excuses of any run, and the other statements that were ineffective in every run.
	Warnings     []Warning      `json:"warnings"`
	Excused      []ReportExcuse `json:"not_promised"`           // in any run, with the first reason
	NotExercised []string       `json:"not_exercised"`          // the properties that no run exercised
	OutOfScope   []int          `json:"out_of_scope,omitempty"` // the lines of the checks that do not apply to the protocol

	// ReachedBound describes the first run that reached the bound on its work.
	ReachedBound string `json:"reached_bound,omitempty"`

	hang   string // the first run that a leader under test left undecided
	seeded bool   // a run with a seed was added
}

// Caveats returns the caveats of this run alone.
func (r *Result) Caveats() *Caveats {
	c := &Caveats{}
	c.Add(r, nil)
	return c
}

// Add includes one more run. seed is nil for the default schedule.
func (c *Caveats) Add(r *Result, seed *uint64) {
	first := c.Warnings == nil
	if first {
		c.Warnings, c.Excused, c.OutOfScope = []Warning{}, []ReportExcuse{}, r.outOfScope
		for _, p := range checkers.Properties() {
			c.NotExercised = append(c.NotExercised, p.ID)
		}
	}
	c.Warnings = slices.DeleteFunc(c.Warnings, func(w Warning) bool {
		return !w.conclusive() && !slices.ContainsFunc(r.Warnings, w.sameStatement)
	})
	for _, w := range r.Warnings {
		if first || w.Text == review.InjectedFaults && !c.seeded || w.conclusive() && !slices.ContainsFunc(c.Warnings, w.sameStatement) {
			w.Seed = seed
			c.Warnings = append(c.Warnings, w)
		}
	}
	c.seeded = c.seeded || seed != nil
	if r.ReachedBound && c.ReachedBound == "" {
		if c.ReachedBound = r.CutShort; seed != nil {
			c.ReachedBound = fmt.Sprintf("under seed %d %s", *seed, r.CutShort)
		}
	}
	for _, v := range r.Verdicts {
		if v.Property == LeaderContract && v.Status == checkers.Unknown && c.hang == "" {
			c.hang = v.Why
		}
		if v.Status != checkers.NotExercised {
			c.NotExercised = slices.DeleteFunc(c.NotExercised, func(id string) bool { return id == v.Property })
		}
		if v.Status == checkers.NotPromised && !slices.ContainsFunc(c.Excused, func(x ReportExcuse) bool { return x.Property == v.Property }) {
			c.Excused = append(c.Excused, ReportExcuse{v.Property, v.Why})
		}
	}
}

// PropertyLines returns a line for each reason to excuse properties, then one each for the checks that were out of scope and the
// properties that were not exercised. If a leader under test has hung, or a run has reached the bound, it describes that instead.
func (c *Caveats) PropertyLines() (lines []string) {
	if c.hang != "" {
		return strings.Split("Inconclusive: "+strings.ReplaceAll(c.hang, "\n", "\n    "), "\n")
	}
	if c.ReachedBound != "" {
		return []string{"Not checked to the end: " + c.ReachedBound}
	}
	excused := map[string][]string{}
	for _, x := range c.Excused {
		excused[x.Why] = append(excused[x.Why], x.Property)
	}
	for _, x := range c.Excused {
		if ids := excused[x.Why]; ids[0] == x.Property {
			lines = append(lines, "Excused "+strings.Join(ids, ", ")+" (outside the fault model): "+x.Why)
		}
	}
	if len(c.OutOfScope) > 0 {
		numbers := strings.ReplaceAll(strings.Trim(fmt.Sprint(c.OutOfScope), "[]"), " ", ", ")
		lines = append(lines, "Scenario lines that apply only to other revisions or options: "+numbers)
	}
	if len(c.NotExercised) > 0 {
		lines = append(lines, "Not exercised: "+strings.Join(c.NotExercised, ", "))
	}
	return lines
}
