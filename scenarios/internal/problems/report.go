package problems

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/dustin/go-humanize/english"

	"mirrorsim/scenarios/diagnose"
	"mirrorsim/scenarios/diagnose/result"
	"mirrorsim/scenarios/diagnose/warnings"
	"mirrorsim/scenarios/findings"
	"mirrorsim/scenarios/runner"
	"mirrorsim/scenarios/wording"
)

const (
	// maxWords leaves 70 of a report's 250 words for the command that reproduces the run, the excuses and the verdict.
	maxWords = 180
	// tableRows limits each part of the result table.
	tableRows = 6
)

// Report prints problems.
type Report struct {
	File     string // how the user names the scenario, or ""
	Revision string // of the protocol; workarounds hold for one revision only
	Advice   Advice
	Noted    []string // the notes of a result table that the reader has already seen
	Verbose  bool     // list every problem by itself, with all its advice

	AcceptsViolations bool // they are known, and the user allows that
	TestsTheProtocol  bool // the scenario is no runbook, so a violation matters more than anything before it

	said said // so far, in the default report of a run
}

// Run returns the problems of a failed run, followed by its result table.
func (r Report) Run(run *diagnose.Diagnosis) string {
	table := run.Table()
	c := collector{run: run, table: table, failures: run.Failures, unmerged: r.Verbose,
		acceptsViolations: r.AcceptsViolations}
	list := c.all()
	if r.TestsTheProtocol = r.TestsTheProtocol || result.IsNoRunbook(table); r.TestsTheProtocol {
		if list = c.allViolationsFirst(); len(list) > 0 && list[0].Kind == Violation {
			list[0].Cause = list[0].Detail
		}
	}
	notes := slices.DeleteFunc(c.notes(), func(note string) bool { return slices.Contains(r.Noted, note) })
	if r.Verbose {
		return r.unmerged(list) + text(result.GridLines(table, 0)) + paragraphs(notes)
	}
	r.said = said{}
	first, others := r.lead(list)
	grids := text(result.GridLines(table, tableRows))
	room := budget{words: maxWords - countWords(first+grids)}
	first += r.others(others, &room)
	for _, note := range notes {
		grids += room.take(paragraphs([]string{r.said.once(note)}))
	}
	return first + grids + room.leftOut()
}

// others tells the problems beside the first while there is room, and the flaws that the run has shown. A problem that the file does not
// accept gets at least its headline, if that fits.
func (r Report) others(list problemList, room *budget) (all string) {
	withAdvice := slices.IndexFunc(list, func(p Problem) bool { return p.Kind == Violation && p.Property == r.Advice.OnlyFor })
	if withAdvice < 0 {
		all = r.shown(room)
	}
	for i, p := range list {
		if p.HasOwnCause && slices.ContainsFunc(list[:i], func(x Problem) bool { return x.Kind == Loss && p.follows(x) }) {
			p = Problem{Line: p.Line, Harm: p.Harm, Accepted: p.Accepted} // its cause has been told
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
			all += room.take(indented(r.Advice.String())) + r.shown(room)
		}
	}
	return all
}

// shown names the findings and limits that the advice does not, and gives the first one's workaround if the advice has none.
func (r Report) shown(room *budget) (told string) {
	for _, x := range r.Advice.Shown {
		told += room.take(indented("finding: " + x.Text))
	}
	if len(r.Advice.Findings) == 0 && len(r.Advice.Shown) > 0 {
		told += room.take(r.workarounds(r.Advice.Shown[0].Blamed))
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
func (r Report) Warnings(warnings []warnings.Warning) string {
	var all strings.Builder
	var findings []string
	for _, p := range ofWarnings(warnings, r.Verbose) {
		all.WriteString(r.tell(p))
		findings = append(findings, p.Finding)
	}
	return all.String() + r.workarounds(findings)
}

// lead tells the first problem that the file does not accept, and what followed from it. It also returns the other problems.
func (r Report) lead(list problemList) (told string, others problemList) {
	at := slices.IndexFunc(list, func(p Problem) bool { return !p.Accepted && !r.isBesideTheMistake(p) })
	if at < 0 {
		at = slices.IndexFunc(list, func(p Problem) bool { return !p.Accepted })
	}
	if at < 0 {
		return "", list
	}
	first := list[at]
	var followers problemList
	for i, p := range list {
		switch {
		case i == at:
		case i > at && !p.Accepted && p.follows(first) && !r.isIndependent(p, first):
			followers = append(followers, p)
		default:
			others = append(others, p)
		}
	}
	slices.SortStableFunc(others, func(a, b Problem) int { return cmp.Compare(urgency(b, first), urgency(a, first)) })
	if i := slices.IndexFunc(others, func(p Problem) bool { return r.mayExplain(p, first) }); i >= 0 {
		told, r.Advice.NoFlaw = r.tell(others[i]), false
		others = slices.Delete(others, i, i+1)
	}
	if slices.ContainsFunc(list, func(p Problem) bool { return p.Finding != "" }) {
		r.Advice.NoFlaw = false
	}
	first, advice := r.advise(first)
	return told + r.tell(first) + advice + indented(consequences(followers)), others
}

// mayExplain reports whether p is a warning about an earlier line than a failed statement, for which nothing else suggests a cause.
func (r Report) mayExplain(p, failed Problem) bool {
	hasNoCause := r.Advice.NoFlaw && r.Advice.Edit == "" && failed.Cause == "" && failed.Remedy == ""
	return hasNoCause && failed.Kind >= Timeout && p.Kind == Warning && !p.NotModelled && p.Line > 0 && p.When.Step < failed.When.Step
}

// isBesideTheMistake reports whether p is a violation that further runs have shown not to be the reason why a runbook's statements fail.
// They still fail with its fix, or get further with a step that comes after it.
func (r Report) isBesideTheMistake(p Problem) bool {
	editIsLater := r.Advice.Edit != "" && 0 < p.Line && p.Line < r.Advice.Line
	return p.Kind == Violation && !r.TestsTheProtocol && (p.Property == r.Advice.OnlyFor || editIsLater)
}

// isIndependent reports whether p needs its own paragraph, because only one of the two problems is a violation and nothing links them.
// No mistake in a scenario accounts for an unknown violation, and a violation does not account for a failure that outlasts its fix.
func (r Report) isIndependent(p, first Problem) bool {
	if only := r.Advice.OnlyFor; only != "" && (p.Property == only || first.Property == only) {
		return p.Kind != first.Kind
	}
	return p.Kind == Violation && first.Kind != Violation && first.Finding == "" && len(r.Advice.Findings)+len(r.Advice.Shown) == 0
}

// urgency ranks the problems beside the first. A warning about an earlier line may be about its cause.
func urgency(p, first Problem) int {
	switch {
	case !p.Accepted:
		return 3
	case p.Line > 0 && p.When.Step <= first.When.Step:
		return 2
	case p.Kind == Loss:
		return 1
	}
	return 0
}

// advise gives the first problem its one remedy. A step that a run has tried comes first, then the workaround of a known flaw, and then
// the remedy that the facts suggest. It also returns the lines about the flaw.
func (r Report) advise(p Problem) (_ Problem, aboutFlaw string) {
	a := r.Advice
	switch hasOwnRemedy := p.Remedy != "" && p.Finding == ""; {
	case p.Kind == Warning: // its sentence has its remedy, and the advice is about a later problem
		return p, indented(a.String())
	case a.Edit != "" && p.Kind != Loss:
		p.Remedy = editAt(a, p.Line)
		return p, ""
	case hasOwnRemedy && p.Kind == Refusal && p.Cause != "": // a fix that accepts the request would hide what is in its way
		return p, ""
	case a.OnlyFor != "" && p.Kind != Violation: // the fix is told with its violation
		return p, ""
	case a.NoFlaw && p.Kind != Violation && p.Cause == "" && p.Remedy == "":
		return p, indented("No known flaw of the protocol was found to cause this, so check the scenario's steps and expectations.")
	case len(a.Findings) > 0 && !hasOwnRemedy:
		p.Remedy = ""
		return p, indented(a.String()) + r.workarounds(a.Findings[:1])
	case len(a.Findings) > 0:
		return p, indented(a.String()) + indented(findings.Link(a.Findings[0], r.Revision))
	case p.Finding != "":
		p.Cause = result.Explanation{Fact: p.Cause, Finding: p.Finding}.Problem()
		return p, indented(a.String()) + indented(findings.Link(p.Finding, r.Revision))
	}
	return p, indented(a.String())
}

// editAt returns the advice's edit, for a reader who is at a line.
func editAt(a Advice, line int) string {
	if a.Line == line {
		return a.Edit
	}
	return runner.AtLine(a.Line) + a.Edit
}

// String names the known flaws and the effect of the options, or returns "".
func (a Advice) String() string {
	if len(a.Findings) == 0 {
		return a.Fix
	}
	return english.PluralWord(len(a.Findings), "known flaw ", "known flaws ") + wording.And(a.Findings) + ": " + a.Fix
}

// unmerged tells every problem, and all advice.
func (r Report) unmerged(list problemList) string {
	var all strings.Builder
	findings := slices.Clone(r.Advice.Findings)
	for _, p := range list {
		all.WriteString(r.tell(p))
		findings = append(findings, p.Finding)
	}
	for _, x := range r.Advice.Shown {
		all.WriteString(indented("finding: " + x.Text))
		findings = append(findings, x.Blamed...)
	}
	if r.Advice.Edit != "" {
		all.WriteString(indented(sentence(editAt(r.Advice, 0))))
	}
	return all.String() + indented(r.Advice.String()) + r.workarounds(findings)
}

// tell returns a problem: its place and its harm, and below them its cause and its remedy.
func (r Report) tell(p Problem) string {
	told := r.headline(p)
	if r.Verbose && p.Detail != "" {
		return told + indented(p.Detail)
	}
	if p.Link != "" {
		p.Link = "Other remedies: " + p.Link
	}
	if p.Remedy != "" {
		p.Remedy = "Remedy: " + sentence(p.Remedy)
	}
	inForce := ""
	if !r.Verbose && r.said.once(p.Faults.Note) != "" { // the verbose report has the note
		inForce = "In force then: " + p.Faults.Faults + "."
	}
	once := r.said.once
	return told + indented(once(sentence(p.Cause)), inForce) + indented(once(p.Remedy), once(p.Accept), once(p.Link))
}

// headline returns the place and the harm of a problem.
func (r Report) headline(p Problem) string {
	harm, fromLeader, _ := strings.Cut(p.Harm, "\n") // any further lines quote a leader under test
	told := wrapped(r.place(p.Line) + harm)
	for line := range strings.Lines(fromLeader) {
		told += "    " + strings.TrimSuffix(line, "\n") + "\n"
	}
	return told
}

// place returns the prefix of a problem on a line.
func (r Report) place(line int) string {
	switch {
	case r.File == "":
		return runner.AtLine(line)
	case line == 0:
		return r.File + ": "
	}
	return fmt.Sprintf("%s:%d: ", r.File, line)
}

// workarounds returns that of each finding, once.
func (r Report) workarounds(found []string) (told string) {
	for i, name := range found {
		w := findings.WorkaroundFor(name, r.Revision)
		switch {
		case w == nil || slices.Index(found, name) < i:
		case r.Verbose:
			told += w.String() + "\n"
		default:
			told += indented(w.Short())
		}
	}
	return told
}

// consequences tells in one sentence what followed from a problem. It returns "" if nothing did.
func consequences(followers problemList) string {
	var lines [Warning][]int
	var losses, properties []string
	for _, p := range followers {
		switch {
		case p.Kind == Loss:
			losses = append(losses, sentence(p.Harm))
		case p.Kind == Violation:
			properties = append(properties, p.Name)
		case p.Line > 0:
			lines[p.Kind] = append(lines[p.Kind], p.Line)
		}
	}
	clauses := slices.Concat(
		clause("line ", "lines ", numbers(lines[Refusal]), " was refused", " were refused"),
		clause("", "", properties, " was violated", " were violated"),
		clause("line ", "lines ", numbers(lines[Timeout]), " timed out", " timed out"),
		clause("line ", "lines ", numbers(lines[Unmet]), " was not met", " were not met"),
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
	return []string{nouns + listed(items) + verbs}
}

// listed names the first few items, and counts the rest.
func listed(items []string) string {
	const shown = 3
	if len(items) > shown {
		items = append(items[:shown-1:shown-1], fmt.Sprint(len(items)-shown+1, " more"))
	}
	return wording.And(items)
}
