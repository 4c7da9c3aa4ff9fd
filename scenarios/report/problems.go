package report

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"mirrorsim/scenarios/diagnose"
	"mirrorsim/scenarios/diagnose/problems"
	"mirrorsim/scenarios/diagnose/result"
	"mirrorsim/scenarios/diagnose/warnings"
	"mirrorsim/scenarios/explain"
	"mirrorsim/scenarios/findings"
	"mirrorsim/scenarios/runner"
	"mirrorsim/scenarios/wording"
)

const (
	// maxWords leaves 25 of a report's 250 words for the verdict.
	maxWords = 225
	// usualSequel is the words that are set aside for the command that reproduces the run, and for the offered edits.
	usualSequel = 60
	// tableRows limits each part of the result table.
	tableRows = 6
)

// problemReport lays out a list of problems as a compiler prints its errors. By default it tells the first problem that the file does not
// accept in full. A later problem gets only its line number if it concerns the same topics and has no cause of its own.
// Everything else is added while the report stays short. A failed statement comes before an earlier violation if further runs have shown
// that it has another cause.
type problemReport struct {
	*Printer
	advice          explain.Advice
	findings        []explain.Finding // the findings and limits behind the run's violations that the advice does not name
	violationsFirst bool
	said            said // so far, in the default report of a run
}

// Problems returns the report of a failed run. It begins with "file:line:", the earliest problem that the scenario does not accept, and
// its cause, and ends with the result table. For a built-in or generated scenario, or a leader under test, any violation comes
// first. v is the run's result of [explain.Advise] or [explain.Classify], or nil.
func (p *Printer) Problems(run *diagnose.Diagnosis, v *explain.Verdict) string {
	return p.problems(run, v, nil)
}

// problems is like Problems, but leaves out the notes that the reader has already seen.
func (p *Printer) problems(run *diagnose.Diagnosis, v *explain.Verdict, noted []string) string {
	v = cmp.Or(v, &explain.Verdict{})
	accepts := v.New != nil && v.New.Property == runner.Expectation
	list := problems.Of(run, problems.Options{Unmerged: p.Verbose, AcceptsViolations: accepts, TestsTheProtocol: p.testsTheProtocol()})
	list.Notes = slices.DeleteFunc(list.Notes, func(note string) bool { return slices.Contains(noted, note) })
	r := problemReport{Printer: p, advice: v.Advice, violationsFirst: list.ViolationsFirst}
	for _, f := range v.Findings {
		if !accepts && !slices.Contains(v.Advice.Findings, f.Name) {
			r.findings = append(r.findings, f)
		}
	}
	var relied string
	if x := run.Reliance(); x != nil {
		relied = r.tell(problems.Problem{Line: x.Line, Harm: x.Sentence})
	}
	if p.Verbose {
		return relied + r.unmerged(list.Problems) + joinLines(result.GridLines(list.Table, 0)) + paragraphs(list.Notes)
	}
	r.said = said{}
	first, others := r.lead(list.Problems)
	first = relied + first
	grids := joinLines(result.GridLines(list.Table, tableRows))
	room := budget{words: maxWords - max(usualSequel, countWords(r.Sequel)) - countWords(first+grids)}
	first += r.others(others, &room)
	for _, note := range list.Notes {
		grids += room.take(wrapped(r.said.once(note)))
	}
	return first + grids + room.leftOut()
}

// others tells the problems beside the first while there is room, and the flaws that the run has shown. A problem that the file does not
// accept gets at least its headline, if that fits.
func (r problemReport) others(list []problems.Problem, room *budget) (all string) {
	withAdvice := slices.IndexFunc(list, func(p problems.Problem) bool { return p.Property != "" && p.Property == r.advice.OnlyFor })
	if withAdvice < 0 {
		all = r.shown(room)
	}
	for i, p := range list {
		if p.HasOwnCause && slices.ContainsFunc(list[:i], func(x problems.Problem) bool { return x.Kind == problems.Loss && p.Follows(x) }) {
			p = problems.Problem{Line: p.Line, Harm: p.Harm, Accepted: p.Accepted} // its cause has been told
		}
		trial := r
		trial.said = maps.Clone(r.said)
		told := room.take(trial.tell(p))
		switch {
		case told != "":
			maps.Copy(r.said, trial.said)
		case !p.Accepted:
			told = room.takePart(r.headline(p))
		}
		if all += told; i == withAdvice && told != "" {
			all += room.take(indented(r.advice.String()))
		}
		if i == withAdvice {
			all += r.shown(room)
		}
	}
	return all
}

// shown names the findings and limits that the advice does not, even without room for their titles. It links the first one's
// workaround if the advice has none.
func (r problemReport) shown(room *budget) (told string) {
	for _, f := range r.findings {
		told += cmp.Or(room.takePart(indented("finding: "+f.String())), indented("finding: "+f.Label()))
	}
	if len(r.advice.Findings) == 0 && len(r.findings) > 0 && r.findings[0].IsBlamed() {
		told += room.take(r.workarounds([]string{r.findings[0].Name}))
	}
	return told
}

// said is the set of sentences that a report has. A nil set stays empty.
type said map[string]bool

// once returns a sentence the first time that it is asked for, and "" from then on.
func (s said) once(sentence string) string {
	if s[sentence] {
		return ""
	}
	if s != nil {
		s[sentence] = true
	}
	return sentence
}

// Warnings returns the warnings of runs that have not failed, with the workarounds of the findings that they name.
func (p *Printer) Warnings(all []warnings.Warning) string {
	return problemReport{Printer: p}.unmerged(problems.OfWarnings(all, p.Verbose))
}

// lead tells the first problem that the file does not accept, and what followed from it. It also returns the other problems.
func (r problemReport) lead(list []problems.Problem) (told string, others []problems.Problem) {
	at := slices.IndexFunc(list, func(p problems.Problem) bool { return !p.Accepted && !r.isBesideTheMistake(p) })
	if at < 0 {
		at = slices.IndexFunc(list, func(p problems.Problem) bool { return !p.Accepted })
	}
	if at < 0 {
		return "", list
	}
	first := list[at]
	var followers []problems.Problem
	for i, p := range list {
		switch {
		case i == at:
		case i > at && !p.Accepted && p.Follows(first) && !r.isIndependent(p, first):
			followers = append(followers, p)
		default:
			others = append(others, p)
		}
	}
	slices.SortStableFunc(others, func(a, b problems.Problem) int { return cmp.Compare(urgency(b, first), urgency(a, first)) })
	if i := slices.IndexFunc(others, func(p problems.Problem) bool { return r.mayExplain(p, first) }); i >= 0 {
		told, r.advice.NoFlaw = r.tell(others[i]), false
		others = slices.Delete(others, i, i+1)
	}
	if slices.ContainsFunc(list, func(p problems.Problem) bool { return p.Finding != "" }) {
		r.advice.NoFlaw = false
	}
	return told + r.tell(first) + r.aboutFlaw(first) + indented(consequences(followers)), others
}

// mayExplain reports whether p is a warning about an earlier line than a failed statement, for which nothing else suggests a cause.
func (r problemReport) mayExplain(p, failed problems.Problem) bool {
	hasNoCause := r.advice.NoFlaw && failed.Cause == ""
	isEarlier := p.Line > 0 && p.When.Step < failed.When.Step
	return hasNoCause && isEarlier && failed.Kind >= problems.Timeout && p.Kind == problems.Warning && p.Warning != warnings.NotModelled
}

// isBesideTheMistake reports whether p is a violation that further runs have shown not to be the reason why a runbook's statements fail.
// They still fail with its fix.
func (r problemReport) isBesideTheMistake(p problems.Problem) bool {
	return p.Kind == problems.Violation && !r.violationsFirst && p.Property == r.advice.OnlyFor
}

// isIndependent reports whether p needs its own paragraph, because only one of the two problems is a violation and nothing links them.
// No mistake in a scenario accounts for an unknown violation, and a violation does not account for a failure that outlasts its fix.
func (r problemReport) isIndependent(p, first problems.Problem) bool {
	if only := r.advice.OnlyFor; only != "" && (p.Property == only || first.Property == only) {
		return p.Kind != first.Kind
	}
	namesNoFlaw := first.Finding == "" && len(r.advice.Findings)+len(r.findings) == 0
	return p.Kind == problems.Violation && first.Kind != problems.Violation && namesNoFlaw
}

// urgency ranks the problems beside the first. A warning about an earlier line may be about its cause.
func urgency(p, first problems.Problem) int {
	switch {
	case !p.Accepted:
		return 3
	case p.Line > 0 && p.When.Step <= first.When.Step:
		return 2
	case p.Kind == problems.Loss:
		return 1
	}
	return 0
}

// aboutFlaw returns the lines on the known flaw behind the first problem.
func (r problemReport) aboutFlaw(p problems.Problem) string {
	switch a := r.advice; {
	case p.Kind == problems.Warning: // the advice is about a later problem
	case a.OnlyFor != "" && p.Kind != problems.Violation: // the fix is told with its violation
		return ""
	case a.NoFlaw && p.Kind != problems.Violation && p.Cause == "":
		return indented("No known flaw of the protocol was found to cause this.")
	case len(a.Findings) > 0:
		return indented(a.String()) + r.workarounds(a.Findings[:1])
	case p.Finding != "":
		return indented(a.String()) + r.workarounds([]string{p.Finding})
	}
	return indented(r.advice.String())
}

// unmerged tells every problem, and all advice.
func (r problemReport) unmerged(list []problems.Problem) string {
	var all strings.Builder
	findings := slices.Clone(r.advice.Findings)
	for _, p := range list {
		all.WriteString(r.tell(p))
		findings = append(findings, p.Finding)
	}
	for _, f := range r.findings {
		all.WriteString(indented("finding: " + f.String()))
		if f.IsBlamed() {
			findings = append(findings, f.Name)
		}
	}
	return all.String() + indented(r.advice.String()) + r.workarounds(findings)
}

// tell returns a problem: its place and its harm, and below them its cause.
func (r problemReport) tell(p problems.Problem) string {
	told := r.headline(p)
	if r.Verbose && p.Detail != "" {
		return told + indented(p.Detail)
	}
	if p.Kind != problems.Warning && !slices.Contains(r.advice.Findings, p.Finding) { // those name it themselves
		p.Cause = result.Explanation{Fact: p.Cause, Finding: p.Finding}.Problem()
	}
	inForce := ""
	if !r.Verbose && r.said.once(p.Faults.Note) != "" { // the verbose report has the note
		inForce = "In force then: " + p.Faults.Faults + "."
	}
	once := r.said.once
	return told + indented(once(wording.Sentence(p.Cause)), inForce) + indented(once(p.Accept))
}

// headline returns the place and the harm of a problem.
func (r problemReport) headline(p problems.Problem) string {
	harm, fromLeader, _ := strings.Cut(p.Harm, "\n") // any further lines quote a leader under test
	return wrapped(r.place(p.Line)+harm) + joinLines(leaderLines(fromLeader))
}

// place returns the prefix of a problem on a line.
func (r problemReport) place(line int) string {
	switch {
	case r.File == "":
		return runner.AtLine(line)
	case line == 0:
		return r.File + ": "
	}
	return fmt.Sprintf("%s:%d: ", r.File, line)
}

// workarounds returns that of each finding, once. None was tried with this file, so a default report has only its link.
func (r problemReport) workarounds(found []string) (told string) {
	for i, name := range found {
		w := findings.WorkaroundFor(name, r.revision())
		switch {
		case w == nil || slices.Index(found, name) < i:
		case r.Verbose:
			told += w.String() + "\n"
		default:
			told += indented(r.said.once(findings.Link(name, r.revision())))
		}
	}
	return told
}

// consequences tells in one sentence what followed from a problem. It returns "" if nothing did.
func consequences(followers []problems.Problem) string {
	var lines [problems.Warning][]int
	var losses, properties []string
	for _, p := range followers {
		switch {
		case p.Kind == problems.Loss && p.Line > 0 && slices.Contains(losses, wording.Sentence(p.Harm)): // other records, of another cause
			losses = append(losses, fmt.Sprintf("%s (others, through line %d).", p.Harm, p.Line))
		case p.Kind == problems.Loss:
			losses = append(losses, wording.Sentence(p.Harm))
		case p.Kind == problems.Violation:
			properties = append(properties, p.Name)
		case p.Line > 0:
			lines[p.Kind] = append(lines[p.Kind], p.Line)
		}
	}
	clauses := slices.Concat(
		clause("line ", "lines ", numbers(lines[problems.Refusal]), " was refused", " were refused"),
		clause("", "", properties, " was violated", " were violated"),
		clause("line ", "lines ", numbers(lines[problems.Timeout]), " timed out", " timed out"),
		clause("line ", "lines ", numbers(lines[problems.Unmet]), " was not met", " were not met"),
	)
	if len(clauses) > 0 {
		losses = append(losses, "Then "+strings.Join(clauses, ", and ")+".")
	}
	return strings.Join(losses, " ")
}

// numbers returns each line number once, in order.
func numbers(lines []int) (list []string) {
	for _, line := range slices.Compact(slices.Sorted(slices.Values(lines))) {
		list = append(list, fmt.Sprint(line))
	}
	return list
}

// clause puts the items between a noun and a verb, each in the singular or the plural. There is none for no items.
func clause(noun, nouns string, items []string, verb, verbs string) []string {
	switch len(items) {
	case 0:
		return nil
	case 1:
		return []string{noun + items[0] + verb}
	}
	return []string{nouns + wording.FirstFew(items) + verbs}
}
