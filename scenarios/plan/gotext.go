package plan

import (
	"bytes"
	"fmt"
	"slices"
	"strings"

	"github.com/dustin/go-humanize"

	"mirrorsim/faults"
	"mirrorsim/scenarios/textfile"
)

// The text of a GO fits on one screen. It always has every answer and assumption; warnings, notes and risks share what is left.
const (
	screenLines   = 30
	screenColumns = 118
	riskLines     = 6 // kept for the second part: a blank line, its heading, one risk and the ending
	entryLines    = 3 // the most for one warning, note or risk
)

// printGo prints the first part of the text of a GO.
func (r *PlanReport) printGo(out *bytes.Buffer) {
	var b bytes.Buffer
	warnings := when(len(r.Warnings) > 0, " "+several(len(r.Warnings), "warning")+".")
	b.WriteString(oneLine(r.headline()+warnings) + oneLine(r.scope()))
	r.printProtocol(&b)
	for i := range r.Answers {
		a := &r.Answers[i]
		b.WriteString(oneLine(fmt.Sprintf("%s  %-46s  %s", a.Question, a.Text, a.brief())))
	}
	if slices.ContainsFunc(r.Answers, func(a Answer) bool { return a.restsOnTooFewRuns() }) {
		fmt.Fprintf(&b, "TOO FEW RUNS: %s can miss harm that depends on timing. Before you act, run again with --count %d or more.\n",
			several(r.AsWritten, "run"), minSeeds)
	}
	var assumptions bytes.Buffer
	r.printAssumptions(&assumptions)
	var entries []string
	for _, w := range r.Warnings {
		entries = append(entries, "WARNING "+w)
	}
	for _, n := range r.adjustments() {
		entries = append(entries, "NOTE "+n)
	}
	printWithin(&b, screenLines-riskLines-lineCount(b.String()+assumptions.String()), entries, "WARNING or NOTE")
	out.WriteString(b.String() + assumptions.String())
}

// brief returns an answer that found nothing, without its statistics.
func (a *Answer) brief() string {
	sentence := a.Sentence
	if q, ok := a.foundNothing(); ok {
		sentence = nothingFound[q] + "."
	}
	return when(!a.restsOnTooFewRuns(), a.word()+". ") + sentence
}

// printGoRisks prints the second part of the text of a GO.
func (r *PlanReport) printGoRisks(out *bytes.Buffer) {
	var entries []string
	for i := range r.Violations {
		v := &r.Violations[i]
		entries = append(entries, fmt.Sprintf("RISK in %s (%s): %s", several(v.Runs, "run"), v.Property, consequenceOf(v)))
	}
	for _, x := range r.Risks {
		entries = append(entries, fmt.Sprintf("RISK in %s (%s): %s", several(x.Runs, "run"), x.Question, x.Sentence))
	}
	var b bytes.Buffer
	b.WriteString("\n")
	if r.Faults != faults.None.String() {
		fmt.Fprintf(&b, "Risks that need an injected fault, such as a crash or a network cut (%s, faults %s%s)%s\n", several(r.Runs, "run"),
			r.Faults, when(r.Verdicts != nil, ", "+r.Revision), when(r.Runs > 0 && len(entries) == 0, ": none found"))
	}
	room := screenLines - lineCount(string(r.AppendVerdict(nil))+b.String()+r.ending())
	if len(entries) > 0 && room > 1 { // the last line is kept for the risks themselves
		b.WriteString("They arise only if something fails during the steps; then check the state before you go on. --json has replays.\n")
		room--
	}
	printWithin(&b, room, entries, "RISK")
	out.WriteString(b.String() + r.ending())
}

// printWithin prints the entries that fit into a number of lines, and counts the others in the last one.
func printWithin(b *bytes.Buffer, room int, entries []string, kind string) {
	for i, entry := range entries {
		label, text, _ := strings.Cut(entry, " ")
		lines := strings.Split(strings.TrimSuffix(folded(label+" ", text), "\n"), "\n")
		if len(lines) > entryLines {
			lines = lines[:entryLines]
			lines[entryLines-1] += " ..."
		}
		left := len(entries) - i
		if len(lines)+min(left-1, 1) > room {
			fmt.Fprintf(b, "%s: %s more; --json lists all\n", kind, humanize.Comma(int64(left)))
			return
		}
		for _, l := range lines {
			b.WriteString(oneLine(l))
		}
		room -= len(lines)
	}
}

// oneLine escapes a text, and cuts it to the width of the screen.
func oneLine(text string) string {
	if runes := []rune(textfile.Escape(text)); len(runes) > screenColumns {
		return string(runes[:screenColumns-len("...")]) + "...\n"
	}
	return textfile.Escape(text) + "\n"
}

func lineCount(text string) int { return strings.Count(text, "\n") }
