package report

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"mirrorsim/checkers/property"
	"mirrorsim/checkers/spell"
	"mirrorsim/model/id"
	"mirrorsim/scenarios/diagnose"
	"mirrorsim/scenarios/diagnose/result"
	"mirrorsim/scenarios/explain"
	"mirrorsim/scenarios/findings"
	"mirrorsim/scenarios/internal/narrate"
	"mirrorsim/scenarios/report/internal/scene"
	"mirrorsim/scenarios/runner"
)

// Printer writes runs and histories for people. The wording may change.
//
// A summary fills about one screen: the worst violation with the logs and events behind it, or the key events of a run that passed.
// For those events, call [Printer.Attach] before the run.
type Printer struct {
	File   string         // how the user names the scenario, or ""
	Design *runner.Design // of the runs; if it is nil, they are tests of the protocol and get no workarounds

	Quiet    bool     // omit the events and logs of a run that passed
	Brief    bool     // omit the events and logs of any run, as under a trace that has them all
	Verbose  bool     // list every problem, property and lost record by itself, with all advice
	MaxLines int      // shorten a summary towards this length, unless Verbose; 0 for no limit
	Sequel   string   // what the caller prints after the problems, which takes some of a report's words
	Pictures []string // the files of Result.Pictures, to mention with the linearizability violations

	observer *scene.Observer
}

func (p *Printer) isBuiltIn() bool {
	_, err := findings.Find(p.File)
	return err == nil
}

func (p *Printer) testsTheProtocol() bool {
	return p.Design == nil || p.Design.Config.Leader != nil || p.isBuiltIn()
}

func (p *Printer) revision() string {
	if p.Design == nil {
		return ""
	}
	return p.Design.Revision
}

// Text returns the summary of a finished run. Its last line is the verdict.
func (p *Printer) Text(r *diagnose.Diagnosis) string {
	return p.outcomeOf(r, nil).text(p.Verbose, p.MaxLines)
}

// Parts is like Text for a caller that has its own verdict. counts is what the last line has after that word, and harm is the
// beginning of counts, or "" if no property is violated.
// Unless advice is nil, the summary begins with the run's [Printer.Problems].
func (p *Printer) Parts(r *diagnose.Diagnosis, advice *explain.Verdict) (body, harm, counts string) {
	o := p.outcomeOf(r, advice)
	return o.body(p.Verbose, p.MaxLines), o.violationHarm(), o.counts()
}

// ProblemsWithoutTable is like [Printer.Problems] for a caller that lays out the result table itself.
func (p *Printer) ProblemsWithoutTable(r *diagnose.Diagnosis, advice *explain.Verdict) string {
	rows := tableRows
	if p.Verbose {
		rows = 0
	}
	return strings.Replace(p.Problems(r, advice), joinLines(result.GridLines(r.Table(), rows)), "", 1)
}

func (p *Printer) outcomeOf(r *diagnose.Diagnosis, advice *explain.Verdict) *outcome {
	o := &outcome{status: r.Status(), verdicts: r.Verdicts, ledger: r.Ledger, table: r.Table(), refused: r.Refused,
		whyRefused: r.WhyRefused, failures: r.Failures, ending: result.Ending(r.CutShort, len(r.Unanswered)), accepted: r.Accepted,
		pictures: p.Pictures, mayHaveLost: scene.LossNotRuledOut(r.Result),
		totals: totals(r.Events, r.Virtual) + skippedTime(r.Skipped) + fmt.Sprintf(", hash %016x", r.Hash)}
	switch {
	case advice != nil:
		o.problems = p.Problems(r, advice)
	case len(r.Failures) > 0 || r.Harmed(): // no file is at fault
		o.problems = (&Printer{Verbose: p.Verbose}).Problems(r, nil)
	}
	if !r.Violated() && !r.Harmed() {
		o.warnings = len(r.Warnings)
	}
	if r.Strict && !r.Origin.IsRunbook() && o.warnings > 0 {
		o.notes = append(o.notes, "UNKNOWN the run has warnings, so strict mode does not count it as a pass")
	}
	if o.harm().AffectsNoUser {
		o.notes = append(o.notes, "NOTE no user was affected in this run, but other steps or faults can turn the hazard into harm")
	}
	if r.Nonconformance != "" {
		o.notes = append(o.notes, "NOTE a rule was broken: "+r.Nonconformance)
	}
	if r.Unpromised {
		o.notes = append(o.notes, "NOTE the faults of this run are outside the fault model, so it cannot count as a pass")
	}
	o.observer = cmp.Or(p.observer, scene.NewObserver())
	o.violations, o.fallback = o.observer.Violations(r.Ledger, r.Verdicts), o.observer.Unmet(r.Ledger, r.Result)
	if o.brief = p.Brief || p.observer == nil; !r.Violated() && !p.Quiet {
		o.fallback = o.observer.End(r.Ledger)
	}
	return o
}

// HistoryText returns the summary of a checked history. It needs no narrator.
func (p *Printer) HistoryText(r *CheckedHistory) string {
	o := outcome{status: r.status(), verdicts: r.Table(), ledger: r.Ledger, accepted: r.Accepted, violations: r.violations,
		table: result.New(r.Ledger, nil), lineOf: r.Line, mayHaveLost: r.Stopped || !r.Complete, totals: totals(r.Events, r.Virtual)}
	switch {
	case r.Stopped:
		o.notes = append(o.notes, "UNKNOWN interrupted before the end of the history; end-of-run checks were skipped")
	case !r.Complete:
		o.notes = append(o.notes, `UNKNOWN the history has no "end" line and may be truncated; end-of-run checks were skipped`)
	case !slices.ContainsFunc(r.Verdicts, func(v property.Verdict) bool { return v.Occasions > 0 }):
		o.notes = append(o.notes, "UNKNOWN the history exercises no property")
	}
	if !runner.AnyIs(r.Verdicts, property.Violated) {
		for _, w := range r.warnings() {
			o.notes = append(o.notes, "WARNING "+w)
			o.warnings++
		}
	}
	for _, u := range r.Unknown {
		o.notes = append(o.notes, fmt.Sprintf("SKIPPED %s of unknown kind %s", spell.Several(u.Events, "event", "events"), u.Kind))
	}
	return o.text(p.Verbose, p.MaxLines)
}

func totals(events uint64, elapsed id.Duration) string {
	return spell.Several(events, "event", "events") + " in " + narrate.Time(elapsed)
}

func skippedTime(d id.Duration) string {
	if d == 0 {
		return ""
	}
	return ", of which " + narrate.Time(d) + " was idle and skipped"
}
