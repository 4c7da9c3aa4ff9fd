package webpage

import (
	"cmp"
	"slices"

	"mirrorsim/scenarios/assess"
	"mirrorsim/scenarios/diagnose"
	"mirrorsim/scenarios/diagnose/result"
	"mirrorsim/scenarios/explain"
	"mirrorsim/scenarios/internal/lists"
	"mirrorsim/scenarios/report"
	"mirrorsim/scenarios/report/internal/scene"
	"mirrorsim/scenarios/verdict"
)

// Assessment is what a command has concluded from all runs of a scenario. The zero value judges the run of the page alone.
type Assessment struct {
	Decision  *assess.Decision
	Exemption string // why the file is not judged as a runbook, or ""
	Schedule  string // names the run of the page, such as "slow run"

	Printer report.Printer
	Advice  *explain.Verdict // nil unless the terminal's report begins with the problems of the run
	Sequel  string           // what the terminal prints after those: the other runs, the remedy and the accepting lines
}

// summary is the top of a page, which an approver can read without the timeline.
type summary struct {
	Verdict     string // in a word
	VerdictLine string // on all runs; "" if the run is judged alone
	Assumptions []string

	// These are the terminal's text.
	Problems string // of a failed run; "" if its violations say it all
	Warnings string
	Sequel   string

	Schedule string
	Ending   string // how the run ended, if that is remarkable
	Accepted acceptedHarm
	Grids    []result.Grid
	Losses   []result.Paragraph // that the file does not accept
	Notes    []string           // of the result table
	AllClear string             // "" unless the run is known to have lost nothing

	Caveats     []string // on the properties that were not judged in full
	Unexercised int      // properties

	Runbook *runbook // nil for any other scenario
}

// summarize returns the summary of a run. found has the findings behind its lead violation.
func summarize(x Subject, ran *diagnose.Diagnosis, found []explain.Finding) summary {
	table := ran.Table()
	s := summary{
		Verdict:  ran.Verdict(),
		Sequel:   x.Sequel,
		Schedule: x.Schedule,
		Ending:   result.Ending(ran.CutShort, len(ran.Unanswered)),
		Grids:    result.Grids(table),
		Notes:    table.Notes,
	}
	s.Accepted, s.Losses = splitHarm(x.Scenario, ran)
	if table.Lossless() && !scene.LossNotRuledOut(ran.Result) {
		s.AllClear = result.AllClear
	}
	if ran.Origin.IsRunbook() {
		s.Runbook = runbookOf(x.Scenario)
	}

	failsByItsSteps := len(ran.Failures) > 0 || ran.Harmed()
	if failsByItsSteps || x.Advice != nil {
		s.Problems = x.Printer.ProblemsWithoutTable(ran, cmp.Or(x.Advice, &explain.Verdict{Findings: found}))
	}
	if failsByItsSteps && len(ran.ViolatedProperties()) == 0 {
		s.Verdict = scene.NotAsExpected
	}

	caveats, failed := *ran.Caveats(), ran.Violated() || ran.Harmed()
	if d := x.Decision; d != nil {
		caveats, failed = d.Caveats, d.Status == verdict.Failed
		s.Verdict, s.VerdictLine = d.Tally().Word(), lists.Join("; ", report.Verdict(d), x.Exemption)
		s.Assumptions = assumptionsOf(d)
		s.Accepted.Known = slices.Concat(lists.Map(d.Tally().Findings, report.Known), s.Accepted.Known)
	}
	if !failed {
		s.Warnings = x.Printer.Warnings(caveats.Warnings)
		s.Unexercised, caveats.NotExercised = len(caveats.NotExercised), nil // the table of properties names them
		s.Caveats = caveats.PropertyLines()
	}
	return s
}

// assumptionsOf returns what qualifies a pass. For a scenario that is no runbook, that is only the fixes of its protocol.
func assumptionsOf(d *assess.Decision) []string {
	if d.Status == verdict.Passed && !d.First.Result.Origin.IsRunbook() {
		return d.Plan.Design.Fixes()
	}
	return lists.Map(d.Assumptions(), func(a assess.Assumption) string { return a.Text })
}
