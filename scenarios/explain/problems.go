package explain

import (
	"slices"

	"mirrorsim/scenarios/diagnose"
	"mirrorsim/scenarios/diagnose/warnings"
	"mirrorsim/scenarios/findings"
	"mirrorsim/scenarios/internal/problems"
	"mirrorsim/scenarios/runner"
)

// Problems returns the report of a failed run under d, as the commands print it. It begins with "file:line:", the earliest problem that
// the scenario does not accept, its cause and one remedy, and ends with the result table. With verbose it lists every problem by itself,
// with all its advice. For a built-in or generated scenario, or a leader under test, any violation comes first.
// The text is for people, and its wording may change.
//
// file may be "". v is the run's result of [Advise] or [Classify], or nil. The report does not repeat the notes of earlier runs.
func Problems(file string, d *runner.Design, r *diagnose.Diagnosis, v *Verdict, verbose bool, earlier ...*diagnose.Diagnosis) string {
	_, notBuiltIn := findings.Find(file)
	report := problems.Report{File: file, Revision: d.Revision, Verbose: verbose}
	report.TestsTheProtocol = notBuiltIn == nil || d.Config.Leader != nil
	for _, run := range earlier {
		report.Noted = append(report.Noted, run.Table().Notes...)
	}
	if v == nil {
		return report.Run(r)
	}
	report.Advice = v.advice
	report.AcceptsViolations = v.New != nil && v.New.Property == runner.Expectation
	for _, f := range v.Findings {
		if !slices.Contains(v.advice.Findings, f.Name) && !report.AcceptsViolations {
			report.Advice.Shown = append(report.Advice.Shown, problems.Shown{Text: f.String(), Blamed: blamedBy(f)})
		}
	}
	return report.Run(r)
}

// Warnings returns the warnings of runs that have not failed, in the form of [Problems].
func Warnings(file string, d *runner.Design, warnings []warnings.Warning, verbose bool) string {
	return problems.Report{File: file, Revision: d.Revision, Verbose: verbose}.Warnings(warnings)
}
