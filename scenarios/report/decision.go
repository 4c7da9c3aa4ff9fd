package report

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"mirrorsim/checkers/spell"
	"mirrorsim/scenarios/assess"
	"mirrorsim/scenarios/diagnose/result"
	"mirrorsim/scenarios/diagnose/warnings"
	"mirrorsim/scenarios/explain"
	"mirrorsim/scenarios/runner"
	"mirrorsim/scenarios/wording"
)

// Decision returns each way in which the runs of a scenario have failed, with the command of its first run, and then the warnings that
// those reports lack. advice has what further runs have shown about a failed run, unless that is in its Causes field.
func (p *Printer) Decision(d *assess.Decision, advice map[*assess.Run]*explain.Verdict) (text string) {
	var noted []string
	var warned []warnings.Warning
	for _, same := range d.Failures {
		x := same.First
		problem, command := x.Headline()
		switch {
		case x.Wrong != nil:
			text += p.WrongLine(x) + "\n"
		case x.Causes != nil && x.Causes.New != nil && (!x.FailsOnlyByLines() || p.isBuiltIn()): // its other problems are known
			text += fmt.Sprintf("%s: %s\n  new: %s\n", p.File, problem, x.Causes.Why)
		default:
			text += p.problems(x.Diagnosis, cmp.Or(advice[x], x.Causes), noted)
			noted, warned = append(noted, x.Diagnosis.Table().Notes...), append(warned, x.Warnings...)
			if x.Hint != "" {
				text += "  " + x.Hint + "\n"
			}
		}
		if same.Runs > 1 {
			text += "  " + frequency(same, d.Runs)
		}
		text += "  reproduce: " + command + "\n"
	}
	isTold := func(w warnings.Warning) bool { return w.Fails || slices.ContainsFunc(warned, w.SameStatement) }
	return text + p.Warnings(slices.DeleteFunc(slices.Clone(d.Caveats.Warnings), isTold))
}

// OtherRuns follows the summary of one run of a scenario. It says how many runs fail as that one does, and how the others fail. found has
// the findings that the summary has not named.
func (p *Printer) OtherRuns(d *assess.Decision, described *assess.Run, found map[*assess.Run][]explain.Finding) (text string) {
	for _, same := range d.Failures {
		x := same.First
		switch {
		case x.Wrong != nil:
			text += p.WrongLine(x) + "\n"
		case x != described:
			text += wording.Folded("", "Another failure, in "+spell.Several(same.Runs, "run", "runs")+": "+x.Problem)
			text += findingLines("  ", found[x]) + "  Reproduce: " + x.Command + "\n"
		case d.Runs > 1:
			text += findingLines("", found[x]) + frequency(same, d.Runs)
		default:
			text += findingLines("", found[x])
		}
		if x == described && x.Hint != "" {
			text += wording.Folded("", wording.Capitalized(x.Hint)+".")
		}
	}
	return text
}

// RemediedRuns is like [Printer.OtherRuns], for runs whose failures one remedy has all removed. If the other failures would make the
// report long, it only counts them and names their findings.
func (p *Printer) RemediedRuns(d *assess.Decision, described *assess.Run, found map[*assess.Run][]explain.Finding) string {
	const mostWords = 50
	if all := p.OtherRuns(d, described, found); p.Verbose || countWords(all) <= mostWords {
		return all
	}
	told, runs, named := *d, 0, ""
	told.Failures = nil
	for _, same := range d.Failures {
		if x := same.First; x == described || x.Wrong != nil {
			told.Failures = append(told.Failures, same)
		} else {
			runs, named = runs+same.Runs, named+findingLines("  ", found[x])
		}
	}
	if runs > 0 {
		named = "The remedy also removes what has failed in " + spell.Several(runs, "other run", "other runs") + "; see --verbose.\n" + named
	}
	return p.OtherRuns(&told, described, found) + named
}

// findingLines names each finding after an indent.
func findingLines(indent string, found []explain.Finding) (text string) {
	for _, f := range found {
		text += wrapped(indent + "finding: " + f.String())
	}
	return text
}

// frequency says how many of all runs fail in one way.
func frequency(same *assess.Failure, runs int) string {
	first := "including the default schedule"
	if seed := same.First.Seed; seed != nil {
		first = "first " + runner.Under(*seed)
	}
	return fmt.Sprintf("This failure is in %d of %d runs, %s.\n", same.Runs, runs, first)
}

// WrongLine returns a line on a wrong line that was skipped, or else is false.
func (p *Printer) WrongLine(x *assess.Run) string {
	if x.IsSkipped() {
		return fmt.Sprintf("SKIPPED %s %s: needs the built-in leader for %s", p.File, x.Wrong.Wrong, strings.Join(x.Wrong.Skipped, ", "))
	}
	return fmt.Sprintf("%s: `%s` is false: %s", p.File, x.Wrong.Wrong, x.Problem)
}

// Passed returns what follows the warnings of runs that have passed: the result table, which may be nil, and the accepted waits.
func Passed(table *result.Table, waits []string) (text string) {
	const entries = 3 // of each list
	if table != nil {
		for _, line := range table.Lines(entries) {
			text += "  " + line + "\n"
		}
	}
	for _, wait := range waits {
		text += "  " + knownLimitation(wait) + "\n"
	}
	return text
}

func knownLimitation(wait string) string { return "KNOWN LIMITATION " + wait }

// Known returns a line on a finding for which a run's violations are accepted.
func Known(f explain.Finding) string {
	if f.SameFix {
		return fmt.Sprintf("UNCONFIRMED a violation %v, but does not show its mechanism", f)
	}
	return fmt.Sprint("KNOWN ", f)
}

// WhyNew says why a failed run is not accepted as known. problemsTold says that the reader has seen its [Printer.Problems].
func WhyNew(x *assess.Run, problemsTold bool) string {
	switch {
	case x.Causes == nil || x.Causes.New == nil:
		return "NEW: harm that the file does not accept is never accepted as known\n"
	case x.Violates() || !problemsTold:
		return fmt.Sprintf("NEW %v\n  %s\n", x.Causes.New, x.Causes.Why)
	}
	return "NEW: a false expectation or an unfinished step is never accepted as known\n"
}

// Headlines tells a failure that has no line at fault: its first problem in full, and one line on each of the others.
func Headlines(first runner.Problem, others []runner.Problem) string {
	text := first.String() + "\n"
	for _, p := range others {
		line, _, _ := strings.Cut(p.String(), "\n")
		text += "Also in this run: " + line + "\n"
	}
	return text
}
