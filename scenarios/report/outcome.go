package report

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"

	"github.com/dustin/go-humanize/english"

	"mirrorsim/checkers"
	"mirrorsim/checkers/property"
	"mirrorsim/checkers/spell"
	"mirrorsim/scenarios/diagnose"
	"mirrorsim/scenarios/diagnose/problems"
	"mirrorsim/scenarios/diagnose/result"
	"mirrorsim/scenarios/internal/calls"
	"mirrorsim/scenarios/internal/narrate"
	"mirrorsim/scenarios/report/internal/scene"
	"mirrorsim/scenarios/runner"
	"mirrorsim/scenarios/wording"
)

// outcome is the content of a summary, for a run or a history.
type outcome struct {
	status      property.Status
	totals      string
	verdicts    []property.Verdict
	ledger      *checkers.Ledger
	table       *result.Table
	whyRefused  func(calls.Refusal) result.Explanation // nil for a history, which has no refusals
	violations  []scene.Violation                      // the lead violation first
	fallback    *scene.Scene                           // shown if no property is violated
	failures    []runner.Failure
	problems    string // if set, it takes the place of the violations, the refusals, the ending and the result table
	refused     []calls.Refusal
	observer    *scene.Observer // knows what caused them
	ending      string          // how the run ended, if that is remarkable
	mayHaveLost bool            // the summary must not say that no record was lost
	brief       bool            // no scene is shown
	warnings    int
	accepted    []string
	notes       []string
	pictures    []string
	lineOf      func(event uint64) uint64 // nil unless the events come from a file
}

// layout limits each part of a summary.
type layout struct {
	events    int // rows of the timeline
	items     int // entries of each list
	logs      int // lines of each group of logs
	paragraph int // lines of each message
	results   int // entries of each list of the result table; 0 for all
}

var (
	// layouts are tried in order until the text fits.
	layouts = []layout{
		{14, 3, 9, 6, 3}, {12, 2, 6, 4, 2}, {12, 1, 6, 4, 2}, {9, 1, 6, 3, 2}, {6, 1, 4, 3, 2}, {4, 1, 3, 2, 2}, {4, 1, 3, 2, 1},
		{2, 1, 2, 2, 1}, {2, 1, 2, 1, 1},
	}
	verboseLayout = layout{30, math.MaxInt, math.MaxInt, math.MaxInt, 0}
)

// screen is a summary being laid out.
type screen struct {
	*outcome
	layout
	verbose bool
	lines   []string
}

// text returns the body and the line with the verdict.
func (o *outcome) text(verbose bool, maxLines int) string {
	return o.body(verbose, maxLines) + verdictWord(o.status, o.verdicts) + ": " + o.counts() + "\n"
}

// body returns the lines before the verdict, and leaves room for that.
func (o *outcome) body(verbose bool, maxLines int) string {
	var s screen
	for _, l := range layouts {
		if verbose {
			l = verboseLayout
		}
		s = screen{outcome: o, layout: l, verbose: verbose}
		if s.write(); verbose || maxLines == 0 || len(s.lines) < maxLines {
			break
		}
	}
	return strings.Join(s.lines, "\n") + "\n"
}

func (s *screen) write() {
	if s.problems != "" {
		s.writeProblems()
	} else {
		s.writeEvents()
	}
	list(s, s.accepted, "known limitations", knownLimitation)
	list(s, s.notes, "notes", func(note string) string { return note })
	if s.verbose {
		s.writeTables()
	}
	if s.problems == "" {
		s.writeResult()
	}
	caveats := caveatsOf(s.verdicts)
	if !s.verbose {
		caveats.NotExercised, caveats.NotJudged = nil, nil // they are for --verbose
	}
	if len(s.violations)+len(s.failures) > 0 {
		caveats = &diagnose.Caveats{NotJudged: caveats.NotJudged}
	}
	for _, line := range caveats.PropertyLines() {
		s.lines = append(s.lines, wording.Wrap(line, "    ")...)
	}
}

// writeProblems adds the report of the problems, and the scene of the lead violation or of the first failed statement.
func (s *screen) writeProblems() {
	s.lines = append(s.lines, strings.Split(strings.TrimSuffix(s.problems, "\n"), "\n")...)
	for _, v := range s.violations {
		if v.Property == property.Crossed.String() && len(s.pictures) > 0 {
			s.writeViolation(v.Verdict, false)
		}
	}
	if len(s.violations) > 0 {
		s.writeScene(s.violations[0].Scene)
	} else if s.fallback != nil {
		s.writeScene(s.fallback)
	}
	if len(s.violations)+len(s.failures) == 0 { // the problems name each refusal, but do not see the event that has caused it
		list(s, slices.DeleteFunc(slices.Clone(s.refused), s.needsNoEvent), "refused", s.refusalLine)
	}
}

// writeEvents adds the violations or the key events of a run that has no failed statement, or of a history.
func (s *screen) writeEvents() {
	s.writeViolations()
	if len(s.violations) == 0 && s.fallback != nil {
		s.writeScene(s.fallback)
	}
	if s.ending != "" {
		s.say("NOTE " + s.ending)
	}
	list(s, s.refused, "refused", s.refusalLine)
}

// refusalLine names a refused step, with the fact or the event that explains its error.
func (s *screen) refusalLine(x calls.Refusal) string {
	text := fmt.Sprintf("REFUSED step %d: %v: %s%s", x.Step, x.Code, runner.AtLine(x.Line), x.Text)
	if why := s.whyRefused(x); why.Fact != "" {
		return text + "; " + why.Fact
	}
	if cause := s.observer.CauseOf(x.Step, x.Code); cause != "" {
		text += "; after " + strings.Join(strings.Fields(cause), " ")
	}
	return text
}

// needsNoEvent reports whether a fact explains a refusal, or no event does.
func (s *screen) needsNoEvent(x calls.Refusal) bool {
	return s.whyRefused(x).Fact != "" || s.observer.CauseOf(x.Step, x.Code) == ""
}

// writeResult adds the result table. It gives the all-clear only if no property is violated either.
func (s *screen) writeResult() {
	s.lines = append(s.lines, s.table.Lines(s.results)...)
	if s.table.Lossless() && len(s.violations) == 0 && !s.mayHaveLost {
		s.say(result.AllClear)
	}
}

// say adds a message, wrapped and limited to the length of a paragraph.
// Any further lines of text quote a leader under test.
func (s *screen) say(text string) {
	text, quoted, _ := strings.Cut(text, "\n")
	lines := wording.Wrap(text, "    ")
	if len(lines) > s.paragraph {
		lines = lines[:s.paragraph]
		lines[len(lines)-1] += " ..."
	}
	s.lines = append(append(s.lines, lines...), leaderLines(quoted)...)
}

func (s *screen) blank() {
	if n := len(s.lines); n > 0 && s.lines[n-1] != "" {
		s.lines = append(s.lines, "")
	}
}

// list adds the first items and counts the rest.
func list[T any](s *screen, items []T, what string, text func(T) string) {
	for _, x := range items[:min(len(items), s.items)] {
		s.say(text(x))
	}
	if len(items) > s.items {
		s.say(fmt.Sprintf("    (%s: %d more)", what, len(items)-s.items))
	}
}

// writeViolations explains the lead violation in full.
func (s *screen) writeViolations() {
	var others []string
	for i, v := range s.violations {
		if i > s.items && v.Property != property.Crossed.String() { // which has a picture to point at
			others = append(others, fmt.Sprintf("%s (%v)", v.Property, v.Worst.Harm))
			continue
		}
		s.writeViolation(v.Verdict, i == 0 || s.verbose)
		if i == 0 {
			s.writeScene(v.Scene)
		}
	}
	if len(others) > 0 {
		s.say("VIOLATED as well: " + strings.Join(others, ", "))
	}
}

func (s *screen) writeViolation(v property.Verdict, explain bool) {
	worstFirst := func(a, b property.Violation) int { return cmp.Compare(b.Harm, a.Harm) }
	for _, x := range slices.SortedStableFunc(slices.Values(v.Violations), worstFirst) {
		s.say(fmt.Sprintf("VIOLATED %s (%v): %s", v.Property, x.Harm, x.Sentence))
		if i := slices.Index(v.Violations, x); v.Property == property.Crossed.String() && i < len(s.pictures) {
			s.lines = append(s.lines, "  Diagram: "+s.pictures[i])
		}
		for k, fact := range x.Facts {
			if explain && s.lineOf != nil && fact != "" && x.Events != [2]uint64{} {
				s.say(fmt.Sprintf("  Line %d: %s", s.lineOf(x.Events[k]), fact))
			}
		}
		if !s.verbose {
			break
		}
	}
	if definition := problems.Definition(v.Property); explain && definition != "" {
		s.say("  " + definition)
	}
}

func (s *screen) writeScene(x *scene.Scene) {
	if s.brief {
		return
	}
	s.blank()
	if len(x.Rows) > 0 {
		heading := "Key events:"
		if about := cmp.Or(x.Title, x.Partition); about != "" {
			heading = fmt.Sprintf("Key events for %v (3-4@1 means offsets 3 to 4, written in leader epoch 1):", about)
		}
		s.say(heading)
	}
	rows, widths := x.Key(s.events)
	for _, r := range rows {
		s.lines = append(s.lines, widths.Wrap(r.Cells)...)
		if r.Index == x.Alignment.Index && len(x.Alignment.Logs) <= s.logs {
			s.lines = append(s.lines, scene.LogLines(x.Alignment.Logs, x.Offset)...)
		}
	}
	s.writeExchanges(x)
	if len(x.Logs) > 0 {
		heading := "Logs at " + narrate.Timestamp(x.At)
		if len(x.Logs) > s.logs {
			heading += fmt.Sprintf(" (%d of %d)", s.logs, len(x.Logs))
		}
		s.say(heading + ":")
		s.lines = append(s.lines, scene.LogLines(x.Logs[:min(len(x.Logs), s.logs)], x.Offset)...)
	}
	s.blank()
}

// writeTables adds the verdict on each property and the full loss reports.
func (s *screen) writeTables() {
	s.blank()
	for _, v := range s.verdicts {
		noun := english.PluralWord(int(v.Occasions), "check", "checks")
		s.lines = append(s.lines, fmt.Sprintf("  %-22s %-14s %7d %s", v.Property, v.Status, v.Occasions, noun))
		if v.Status == property.NotPromised {
			s.say("    outside the fault model: " + v.Why)
		}
	}
	for _, losses := range s.ledger.LossReports() {
		s.lines = append(s.lines, "", strings.TrimSuffix(string(losses.AppendText(nil, s.ledger.Topology.Names)), "\n"))
	}
	s.blank()
}

func caveatsOf(verdicts []property.Verdict) *diagnose.Caveats {
	return (&diagnose.Diagnosis{Result: &runner.Result{Verdicts: verdicts}}).Caveats()
}

// verdictWord returns the verdict of a run, in text and in JSON.
func verdictWord(status property.Status, verdicts []property.Verdict) string {
	if status == property.Violated && !runner.AnyIs(verdicts, property.Violated) {
		return scene.NotAsExpected
	}
	return status.String()
}

// counts returns the harm, the number of properties with each status, and the size of the run.
func (o *outcome) counts() string {
	count := map[property.Status]int{}
	for _, v := range o.verdicts {
		count[v.Status]++
	}
	count[property.NotExercised] = len(caveatsOf(o.verdicts).NotExercised)
	parts := []string{spell.Several(count[property.Holds], "property holds", "properties hold")}
	for status, label := range [...]string{property.Violated: "violated", property.NotPromised: "outside the fault model",
		property.NotExercised: "not exercised", property.Unknown: "undecided"} {
		if n := count[property.Status(status)]; n > 0 && label != "" {
			parts = append(parts, fmt.Sprint(n, " ", label))
		}
	}
	if o.warnings > 0 {
		parts = append(parts, spell.Several(o.warnings, "warning", "warnings"))
	}
	if harm := o.violationHarm(); harm != "" {
		parts[0] = harm + "; " + parts[0]
	}
	return fmt.Sprintf("%s (%s)", strings.Join(parts, ", "), o.totals)
}

// violationHarm returns the harm of a run that violates a property, and "" for any other run.
func (o *outcome) violationHarm() string {
	if !runner.AnyIs(o.verdicts, property.Violated) {
		return ""
	}
	return o.harm().String()
}

func (o *outcome) harm() result.RunHarm { return scene.Harm(o.verdicts, o.failures, o.table) }
