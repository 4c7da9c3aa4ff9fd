package runner

import (
	"fmt"
	"slices"
	"strings"

	"mirrorsim/checkers/property"
	"mirrorsim/scenarios/diagnose/warnings"
)

// Caveats lists what the runs of one scenario did not show, even if they passed. The zero value has no runs.
type Caveats struct {
	// Warnings has the harm of any run, and the statements that were ineffective in every run to which they apply.
	Warnings     []Warning      `json:"warnings"`
	Excused      []ReportExcuse `json:"not_promised"`           // in any run, with the first reason
	NotExercised []string       `json:"not_exercised"`          // the properties that no run exercised
	OutOfScope   []int          `json:"out_of_scope,omitempty"` // the lines of the checks that do not apply to the protocol

	// NotJudged has the properties with a check that damage made blind or that a fault suspended in any run, with the first reason.
	NotJudged []ReportExcuse `json:"not_judged,omitempty"`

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
		for _, p := range property.Properties() {
			c.NotExercised = append(c.NotExercised, p.ID)
		}
	}
	c.withdrawWarnings(r)
	for _, w := range r.Warnings {
		if w.Seed = seed; !w.Ineffective {
			c.addStanding(w)
		} else if first || w.Text == warnings.InjectedFaults && !c.seeded { // no earlier run has had this statement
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
		if v.Property == LeaderContract && v.Status == property.Unknown && c.hang == "" {
			c.hang = v.Why
		}
		if v.Status != property.NotExercised {
			c.NotExercised = slices.DeleteFunc(c.NotExercised, func(id string) bool { return id == v.Property })
		}
		if v.Status == property.NotPromised {
			c.Excused = withReason(c.Excused, v.Property, v.Why)
		}
		if v.NotJudged != "" {
			c.NotJudged = withReason(c.NotJudged, v.Property, v.NotJudged)
		}
	}
}

// withReason adds a property to a list, unless it has a reason there already.
func withReason(list []ReportExcuse, property, why string) []ReportExcuse {
	if slices.ContainsFunc(list, func(x ReportExcuse) bool { return x.Property == property }) {
		return list
	}
	return append(list, ReportExcuse{property, why})
}

// linesByReason returns one line for each reason in a list. layout gets the properties and the reason.
func linesByReason(list []ReportExcuse, layout string) (lines []string) {
	properties := map[string][]string{}
	for _, x := range list {
		properties[x.Why] = append(properties[x.Why], x.Property)
	}
	for _, x := range list {
		if ids := properties[x.Why]; ids[0] == x.Property {
			lines = append(lines, fmt.Sprintf(layout, strings.Join(ids, ", "), x.Why))
		}
	}
	return lines
}

// withdrawWarnings removes the warnings about statements that have been ineffective so far, and were effective in r.
func (c *Caveats) withdrawWarnings(r *Result) {
	c.Warnings = slices.DeleteFunc(c.Warnings, func(w Warning) bool {
		return w.Ineffective && !slices.ContainsFunc(r.Warnings, func(x Warning) bool { return x.Ineffective && x.sameStatement(w) })
	})
}

// addStanding adds a warning that no run can withdraw, unless an earlier run has one of its kind for the same statement.
func (c *Caveats) addStanding(w Warning) {
	same := func(x Warning) bool {
		return x.Kind == w.Kind && x.sameStatement(w) && x.Excuse == w.Excuse && !x.Ineffective
	}
	if !slices.ContainsFunc(c.Warnings, same) {
		c.Warnings = append(c.Warnings, w)
	}
}

// PropertyLines returns a line for each reason to excuse properties or to skip checks, then one each for the checks that were out of
// scope and the properties that were not exercised. If a leader under test has hung, or a run has reached the bound, it describes that
// instead.
func (c *Caveats) PropertyLines() (lines []string) {
	if c.hang != "" {
		return strings.Split("Inconclusive: "+strings.ReplaceAll(c.hang, "\n", "\n    "), "\n")
	}
	if c.ReachedBound != "" {
		return []string{"Not checked to the end: " + c.ReachedBound}
	}
	lines = slices.Concat(linesByReason(c.Excused, "Excused %s (outside the fault model): %s"),
		linesByReason(c.NotJudged, "Some checks of %s were not judged: %s"))
	if len(c.OutOfScope) > 0 {
		numbers := strings.ReplaceAll(strings.Trim(fmt.Sprint(c.OutOfScope), "[]"), " ", ", ")
		lines = append(lines, "Scenario lines that apply only to other revisions or options: "+numbers)
	}
	if len(c.NotExercised) > 0 {
		lines = append(lines, "Not exercised: "+strings.Join(c.NotExercised, ", "))
	}
	return lines
}
