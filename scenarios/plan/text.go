package plan

import (
	"bytes"
	"fmt"
	"maps"
	"slices"
	"strings"
	"text/tabwriter"

	"github.com/dustin/go-humanize"

	"mirrorsim/faults"
	"mirrorsim/model/id"
	"mirrorsim/scenarios/textfile"
	"mirrorsim/scenarios/wording"
)

// The text report shows this many rows of a table and lines of a list. The JSON report has all.
const (
	maxRows  = 15
	maxLines = 8
)

// folded breaks text into lines. It escapes the text, which may hold any name that Kafka accepts.
func folded(prefix, text string) string { return wording.Folded(prefix, textfile.Escape(text)) }

// commandLines puts each part of a shell command on a line of its own.
func commandLines(indent, command string) string {
	return indent + strings.ReplaceAll(textfile.Escape(command), " && ", "\n"+indent) + "\n"
}

// AppendText appends the whole report as text.
func (r *PlanReport) AppendText(dst []byte) []byte { return r.AppendRisks(r.AppendVerdict(dst)) }

// AppendVerdict appends the first part of the text, on the steps as written: the verdict, the answers, their details unless it is
// a GO, and the assumptions.
func (r *PlanReport) AppendVerdict(dst []byte) []byte {
	b := bytes.NewBuffer(dst)
	if r.Verdict == Go {
		r.printGo(b)
		return b.Bytes()
	}
	b.WriteString(folded("", r.headline()))
	b.WriteString(r.scope() + "\n")
	if r.Verdicts != nil {
		b.WriteString(folded("", "The plan names no protocol. It gets a GO under "+Default+", but no broker runs those fixes, so this is "+
			"the result under "+realRevision+", which is closest to real brokers."))
	}
	r.printProtocol(b)
	b.WriteString("\n")
	for i := range r.Answers {
		a := &r.Answers[i]
		word := a.word()
		if a.restsOnTooFewRuns() {
			word = "TOO FEW RUNS"
		}
		fmt.Fprintf(b, "%s  %s\n%s", a.Question, a.Text, folded("    ", word+". "+a.Sentence))
	}
	printLines(b, "FINDING ", r.Findings)
	r.printViolations(b, false)
	printLines(b, "WARNING ", r.Warnings)
	for i := range r.Answers {
		r.Answers[i].printDetails(b)
	}
	r.printAssumptions(b)
	for _, n := range r.adjustments() {
		b.WriteString(folded("  * ", n))
	}
	return b.Bytes()
}

// scope says what was simulated.
func (r *PlanReport) scope() string {
	return fmt.Sprintf("plan %s: %s, %s without faults from seed %d, %s", r.Plan, several(r.Partitions, "partition"),
		several(r.AsWritten, "run"), r.SeedStart, r.design())
}

func (a *Answer) word() string {
	if a.Question == Finished.String() {
		return finishedWords[a.Answer]
	}
	return answerWords[a.Answer]
}

// foundNothing returns the question of an answer that rests on runs without a finding.
func (a *Answer) foundNothing() (q Question, ok bool) {
	for q := range Question(questions) {
		if a.Question == q.String() {
			return q, a.Answer == Never && a.Bound != nil && !a.nobody
		}
	}
	return 0, false
}

func (a *Answer) restsOnTooFewRuns() bool {
	_, ok := a.foundNothing()
	return ok && *a.Bound > boundOf(minSeeds)
}

// printProtocol prints the one assumption that belongs above the answers, if it applies.
func (r *PlanReport) printProtocol(b *bytes.Buffer) {
	for _, a := range r.Assumptions {
		b.WriteString(when(a.Name == protocolAssumption, a.Statement+"\n"))
	}
}

// printAssumptions prints the others.
func (r *PlanReport) printAssumptions(b *bytes.Buffer) {
	b.WriteString("\nAssumptions: [the keys that override them]\n")
	for _, a := range r.Assumptions {
		if a.Name != protocolAssumption {
			b.WriteString(folded("  * ", when(len(a.Contradictions) > 0, "CONTRADICTED: ")+a.Statement+" ["+a.Override+"]"))
		}
	}
}

// adjustments returns the notes that are not assumptions. Notes begins with one note for each assumption.
func (r *PlanReport) adjustments() []string { return r.Notes[min(len(r.Assumptions), len(r.Notes)):] }

// headline gives the verdict and the questions that decide it.
func (r *PlanReport) headline() string {
	var asked, found, open []string
	for i := range r.Answers {
		a := &r.Answers[i]
		if asked = append(asked, a.Question); a.found() {
			found = append(found, a.Question)
		} else if len(a.Unanswered) > 0 {
			open = append(open, a.Question)
		}
	}
	if len(r.Findings) > 0 {
		found = append(found, "FINDING")
	}
	if slices.ContainsFunc(r.Violations, func(v Violation) bool { return !v.NeedsFault }) {
		found = append(found, "VIOLATED")
	}
	return strings.ToUpper(r.Verdict) + " for the steps as written." + when(found != nil, " See "+wording.And(found)+".") +
		when(open != nil, " Open: "+wording.And(open)+".") + when(len(asked) < int(questions), " Asked: only "+wording.And(asked)+".") +
		when(r.Verdicts[realRevision] == Go, " It holds under both "+Default+" and "+realRevision+".")
}

// AppendRisks appends the rest of the text: what injected faults add, and the exit status.
func (r *PlanReport) AppendRisks(dst []byte) []byte {
	b := bytes.NewBuffer(dst)
	if r.Verdict == Go {
		r.printGoRisks(b)
		return b.Bytes()
	}
	if r.Faults != faults.None.String() {
		none := r.Runs > 0 && len(r.Risks) == 0 && !slices.ContainsFunc(r.Violations, func(v Violation) bool { return v.NeedsFault })
		fmt.Fprintf(b, "\nRisks that need an injected fault (%s, faults %s)%s\n", several(r.Runs, "run"), r.Faults, when(none, ": none found"))
		for _, x := range r.Risks {
			printRun(b, fmt.Sprintf("RISK for %s in %s: %s", x.Question, several(x.Runs, "run"), x.Sentence), "", x.Command)
		}
		r.printViolations(b, true)
	}
	b.WriteString("\n" + r.ending())
	return b.Bytes()
}

// ending says why runs are missing, if any are, and gives the exit status.
func (r *PlanReport) ending() (text string) {
	if r.StoppedEarly {
		text = fmt.Sprintf("It was stopped early: %s of %d were done.\n", several(r.Runs, "run"), r.Count)
	} else if r.Runs < r.Count {
		text = fmt.Sprintf("The work budget allowed %d of %d schedules. --count runs as many as it says.\n", r.Runs, r.Count)
	}
	return text + fmt.Sprintf("exit status %d: %s as written%s\n", r.Exit, strings.ToUpper(r.Verdict),
		when(r.Exit == 1 && r.Verdict != NoGo, ", but injected faults cause harm"))
}

func (r *PlanReport) printViolations(b *bytes.Buffer, needsFault bool) {
	for _, v := range r.Violations {
		if v.NeedsFault == needsFault {
			heading := fmt.Sprintf("VIOLATED %s (%v) in %s: %s", v.Property, v.Harm, several(v.Runs, "run"), v.Sentence)
			printRun(b, heading, riskOf(v.Property), v.Command)
		}
	}
}

func printRun(b *bytes.Buffer, title, detail, command string) {
	b.WriteString("\n" + folded("", title) + when(detail != "", folded("    ", detail)) + commandLines("    ", command))
}

func (r *PlanReport) design() string {
	text := "--protocol " + r.Revision
	for _, key := range slices.Sorted(maps.Keys(r.Set)) {
		text += " --set " + key + "=" + r.Set[key]
	}
	return text
}

var answerWords = map[string]string{Certain: "CERTAIN", Possible: "POSSIBLE", Never: "NEVER", NotAnswered: "NOT ANSWERED",
	NotApplicable: "DOES NOT APPLY"}

// finishedWords are the words of Q5, of which an item is what is not finished.
var finishedWords = map[string]string{Certain: "NO", Possible: "NOT ALWAYS", Never: "YES", NotAnswered: "NOT ANSWERED"}

func printLines(b *bytes.Buffer, prefix string, lines []string) {
	if len(lines) > 0 {
		b.WriteString("\n")
	}
	for _, l := range lines[:min(len(lines), maxLines)] {
		b.WriteString(folded(prefix, l))
	}
	if n := len(lines) - maxLines; n > 0 {
		fmt.Fprintf(b, "%s%s more; --json lists all\n", prefix, humanize.Comma(int64(n)))
	}
}

// printDetails prints the worst items, their causes, the command for the worst run, and what is not answered.
func (a *Answer) printDetails(b *bytes.Buffer) {
	rows := [][]string{tableHeads[a.Question]}
	var causes, open remarks
	hidden := 0
	for k := range a.Items {
		switch i := &a.Items[k]; {
		case i.Partition == nil && i.Step == 0, i.Group != "" && i.Runs == 0:
		case len(rows) > maxRows:
			hidden++
		default:
			if rows = append(rows, i.row()); i.Why != "" {
				causes.add(i.Subject, i.Why)
			}
		}
	}
	for _, u := range a.Unanswered {
		open.add(u.Subject, u.Why)
	}
	if len(rows) == 1 && len(a.Unanswered) == 0 {
		return
	}
	fmt.Fprintf(b, "\n%s in detail\n", a.Question)
	if len(rows) > 1 {
		b.WriteString("\n")
		columns(b, rows)
	}
	if hidden > 0 {
		fmt.Fprintf(b, "    %s more, none worse; --json lists all\n", humanize.Comma(int64(hidden)))
	}
	printLines(b, "    ", causes.lines())
	if len(a.Items) > 0 && a.Items[0].Worst != nil {
		i := &a.Items[0]
		fmt.Fprintf(b, "\n    Trace the protocol for %s:\n%s", textfile.Escape(i.Subject), commandLines("      ", i.Worst.Command))
	}
	printLines(b, "    not answered: ", open.lines())
}

var tableHeads = map[string][]string{
	"Q1": {"partition", "source", "log end", "mirrored to", "lag", "measured", "lost", "in runs"},
	"Q2": {"partition", "cluster", "truncated to", "discarded", "in runs", "offsets, at worst"},
	"Q3": {"group", "partition", "moved to", "old offset", "resumes at", "records", "in runs"},
	"Q4": {"producer", "partition", "cluster", "written after the stop", "in runs"},
	"Q5": {"partition or step", "ends as", "unfinished in runs"},
}

// row returns the item's cells under tableHeads.
func (i *Item) row() []string {
	runs := fmt.Sprintf("%d of %d", i.Runs, i.Of)
	switch i.What {
	case "lost":
		age := "-"
		if i.AgeUs != nil {
			age = ago(*i.AgeUs)
		}
		return []string{i.partition(), i.Cluster, cell(i.SourceEnd), cell(i.MirroredEnd), cell(i.Beyond), age, i.amount(), runs}
	case "discarded":
		at := "-"
		if i.Cut != nil {
			at = spread(i.Cut.Least, i.Cut.Most, i.Cut.About)
		}
		return []string{i.partition(), i.Cluster, at, i.amount(), runs, i.which()}
	case "skipped", "read-again":
		return []string{i.Group, i.partition(), i.Cluster, cell(i.Before), cell(i.Resume), i.amount() + " " + verbs[i.What], runs}
	case "stalled":
		return []string{i.Group, i.partition(), i.Cluster, "-", "-", "stalled", runs}
	case "written":
		return []string{i.Producer, i.partition(), i.Cluster, i.amount(), runs}
	}
	if i.Step > 0 {
		return []string{i.Subject, "-", runs}
	}
	return []string{i.Subject, strings.Join(few(named(i.Ends, func(e *EndState) string { return e.State })), " or "), runs}
}

func cell(n *int64) string {
	if n == nil {
		return "-"
	}
	return humanize.Comma(*n)
}

// ago is how old a knowledge is.
func ago(us int64) string {
	if us == 0 {
		return "now"
	}
	return id.Duration(us).String() + " ago"
}

// which returns the offsets of the worst case.
func (i *Item) which() string {
	if i.Worst == nil || len(i.Worst.Offsets) == 0 {
		return "-"
	}
	return humanize.Comma(i.Worst.Offsets[0].First) + " to " + humanize.Comma(i.Worst.Offsets[0].Last)
}

func (i *Item) partition() string {
	if i.Partition == nil {
		return i.Subject
	}
	return fmt.Sprintf("%s-%d", i.Topic, *i.Partition)
}

func (i *Item) amount() string {
	return spread(i.Least, i.Most, i.About) + when(i.OrMore, " or more")
}

// columns prints a table.
func columns(b *bytes.Buffer, rows [][]string) {
	w := tabwriter.NewWriter(b, 0, 0, 2, ' ', 0)
	for _, row := range rows {
		fmt.Fprintln(w, "    "+strings.Join(named(row, func(cell *string) string { return textfile.Escape(*cell) }), "\t"))
	}
	_ = w.Flush() // a buffer does not fail
}
