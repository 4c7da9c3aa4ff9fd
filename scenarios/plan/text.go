package plan

import (
	"bytes"
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	"mirrorsim/model/id"
	"mirrorsim/scenarios/internal/narrate"
)

// The text report shows this many rows of a table and lines of a list. The JSON report has all.
const (
	maxRows  = 20
	maxLines = 8
)

// AppendText appends the report as text: the summary, then the details of each question, worst first.
func (r *PlanReport) AppendText(dst []byte) []byte {
	b := bytes.NewBuffer(dst)
	fmt.Fprintf(b, "plan %s: %s, %s from seed %d, faults %s, %s\n", r.Plan, several(r.Partitions, "partition"), several(r.Runs, "run"),
		r.SeedStart, r.Faults, r.design())
	if r.Revision == "hardened" {
		b.WriteString("These answers assume mirrorsim's own fixes, which no broker runs. For real brokers, use --protocol aligned.\n")
	}
	if r.StoppedEarly {
		fmt.Fprintf(b, "It was stopped early: %s of %d were done.\n", several(r.Runs, "run"), r.Count)
	}
	b.WriteString("\n")
	for i := range r.Answers {
		a := &r.Answers[i]
		word := answerWords[a.Answer]
		if a.Question == Finished.String() {
			word = finishedWords[a.Answer]
		}
		fmt.Fprintf(b, "%s  %s\n%s", a.Question, a.Text, narrate.Folded("    ", word+". "+a.Sentence))
	}
	printLines(b, "WARNING ", r.Warnings)
	for _, v := range r.Violations {
		b.WriteString("\n" + narrate.Folded("", fmt.Sprintf("VIOLATED %s in %s: %s", v.Property, several(v.Runs, "run"), v.Sentence)))
		b.WriteString(narrate.Folded("    ", riskOf(v.Property)))
		fmt.Fprintf(b, "    %s\n", strings.ReplaceAll(v.Command, " && ", "\n    "))
	}
	for i := range r.Answers {
		r.Answers[i].printDetails(b)
	}
	if len(r.Notes) > 0 {
		b.WriteString("\nAssumptions:\n")
	}
	for _, n := range r.Notes {
		b.WriteString(narrate.Folded("  * ", n))
	}
	fmt.Fprintf(b, "\nexit status %d: %s\n", r.Exit, exitWords[r.Exit])
	return b.Bytes()
}

var exitWords = map[int]string{0: "every question is answered and nothing was found",
	1: "records are affected, something is unfinished, or a property is violated", 4: "a question is not fully answered"}

func (r *PlanReport) design() string {
	text := "--protocol " + r.Revision
	var sets []string
	for k, v := range r.Set {
		sets = append(sets, " --set "+k+"="+v)
	}
	slices.Sort(sets)
	return text + strings.Join(sets, "")
}

var answerWords = map[string]string{Certain: "CERTAIN", Possible: "POSSIBLE", Never: "NEVER", NotAnswered: "NOT ANSWERED"}

// finishedWords are the words of Q5, of which an item is what is not finished.
var finishedWords = map[string]string{Certain: "NO", Possible: "NOT ALWAYS", Never: "YES", NotAnswered: "NOT ANSWERED"}

func printLines(b *bytes.Buffer, prefix string, lines []string) {
	if len(lines) > 0 {
		b.WriteString("\n")
	}
	for _, l := range lines[:min(len(lines), maxLines)] {
		b.WriteString(narrate.Folded(prefix, l))
	}
	if n := len(lines) - maxLines; n > 0 {
		fmt.Fprintf(b, "%s%s more; --json lists all\n", prefix, count(int64(n)))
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
		fmt.Fprintf(b, "    %s more, none worse; --json lists all\n", count(int64(hidden)))
	}
	printLines(b, "    ", causes.lines())
	if len(a.Items) > 0 && a.Items[0].Worst != nil {
		i := &a.Items[0]
		acknowledged := when(i.What == "lost" || i.What == "discarded", " ("+count(i.Worst.Acknowledged)+" acknowledged)")
		fmt.Fprintf(b, "\n    Repeat the worst run of %s%s:\n      %s\n", i.Subject, acknowledged,
			strings.ReplaceAll(i.Worst.Command, " && ", "\n      "))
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
	return count(*n)
}

// ago is how old a knowledge is.
func ago(us int64) string {
	if us == 0 {
		return "now"
	}
	return id.Duration(us).String() + " ago"
}

// which are the offsets of the worst run, and how many records beside them were written during the steps.
func (i *Item) which() string {
	if i.Worst == nil {
		return "-"
	}
	var parts []string
	known := int64(0)
	for _, r := range i.Worst.Offsets {
		known += r.Last - r.First + 1
		parts = append(parts, count(r.First)+" to "+count(r.Last))
	}
	if rest := i.Worst.Records - known; rest > 0 {
		parts = append(parts, count(rest)+" written since")
	}
	return list(few(parts))
}

func (i *Item) partition() string {
	if i.Partition == nil {
		return i.Subject
	}
	return fmt.Sprintf("%s-%d", i.Topic, *i.Partition)
}

func (i *Item) amount() string {
	if i.Runs == 0 {
		return "0"
	}
	return spread(i.Least, i.Most, i.About)
}

// columns prints rows with their columns one below the other.
func columns(b *bytes.Buffer, rows [][]string) {
	widths := make([]int, len(rows[0]))
	for _, row := range rows {
		for k, cell := range row {
			widths[k] = max(widths[k], utf8.RuneCountInString(cell))
		}
	}
	for _, row := range rows {
		var line strings.Builder
		line.WriteString("    ")
		for k, cell := range row {
			line.WriteString(cell + strings.Repeat(" ", widths[k]-utf8.RuneCountInString(cell)+2))
		}
		b.WriteString(strings.TrimRight(line.String(), " ") + "\n")
	}
}
