package problems

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"mirrorsim/checkers/property"
	"mirrorsim/model/wire"
	"mirrorsim/scenarios/diagnose"
	"mirrorsim/scenarios/diagnose/internal/timeline"
	"mirrorsim/scenarios/diagnose/result"
	"mirrorsim/scenarios/diagnose/warnings"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/calls"
	"mirrorsim/scenarios/internal/lists"
	"mirrorsim/scenarios/runner"
	"mirrorsim/scenarios/wording"
)

// Options say how the problems of a run are listed.
type Options struct {
	Unmerged          bool // list every problem by itself
	AcceptsViolations bool // they are known, and the user allows that
	TestsTheProtocol  bool // the scenario is no runbook, so a violation matters more than anything before it
}

// List is what went wrong in a run.
type List struct {
	// Problems are in the order of the run. With ViolationsFirst, the violations precede the rest, in the order of [runner.Result.Ranked].
	Problems        []Problem
	ViolationsFirst bool
	Table           *result.Table
	Notes           []string // those of the table, and what a reader must know to understand it
}

// Of returns the problems of a finished run.
func Of(run *diagnose.Diagnosis, o Options) List {
	c := collector{Options: o, run: run, table: run.Table()}
	list := List{Table: c.table, Notes: c.notes(), ViolationsFirst: o.TestsTheProtocol || result.IsNoRunbook(c.table)}
	violations := c.violations()
	if !list.ViolationsFirst {
		list.Problems = sorted(c.runningProducers(), c.losses(), c.refusals(), violations, c.failedStatements(), c.warnings())
		leadWithLosingViolations(list.Problems)
		return list
	}
	if len(violations) > 0 {
		violations[0].Cause = violations[0].Detail
	}
	list.Problems = append(violations, sorted(c.runningProducers(), c.losses(), c.refusals(), c.failedStatements(), c.warnings())...)
	return list
}

// collector makes the problems of one run.
type collector struct {
	Options
	run   *diagnose.Diagnosis
	table *result.Table
}

// ignoresEnd reports whether to leave out what only describes the end of the run, which the scenario's remaining steps would have changed.
func (c *collector) ignoresEnd() bool { return !c.Unmerged && c.endedEarly() }

func (c *collector) endedEarly() bool {
	return c.run.CutShort != "" || slices.ContainsFunc(c.run.Failures, runner.Failure.Unfinished)
}

func (c *collector) notes() []string {
	notes := slices.Clone(c.table.Notes)
	isProvisional := func(p result.Paragraph) bool { return p.Provisional }
	if c.ignoresEnd() && slices.ContainsFunc(result.Paragraphs(c.table), isProvisional) {
		notes = slices.Insert(notes, 0, "Lost includes records that were only unreadable when the run ended early.")
	}
	if ending := result.Ending(c.run.CutShort, len(c.run.Unanswered)); ending != "" && (c.Unmerged || len(c.run.Failures) == 0) {
		notes = append(notes, "NOTE "+ending)
	}
	return notes
}

func (c *collector) losses() (list []Problem) {
	paragraphs := result.MergedParagraphs(c.table)
	if c.Unmerged {
		paragraphs = result.Paragraphs(c.table)
	}
	for _, p := range paragraphs {
		if (p.Provisional || p.AwaitsStep) && c.ignoresEnd() {
			continue
		}
		loss := Problem{Kind: Loss, When: p.When, Line: p.Line, Topics: p.Topics, AfterStop: p.AfterStop,
			Harm: p.Headline, Cause: p.Explanation, Accept: p.Offer, Detail: p.Cause,
			HasOwnCause: p.Line > 0 && !p.Provisional, Provisional: p.Provisional || p.AwaitsStart,
			Accepted: !c.isHarmedBy(p) && (p.Allowed || !c.failsBy(p))}
		list = append(list, loss)
	}
	return list
}

// isHarmedBy reports whether the run fails by the harm of p, because no line accepts it.
func (c *collector) isHarmedBy(p result.Paragraph) bool {
	wrongResults := func(w warnings.Warning) bool { return w.Kind == warnings.WrongResults }
	return p.Rejected || p.OfProcessor && slices.ContainsFunc(c.run.Warnings, wrongResults)
}

// failsBy reports whether the run fails by the harm of p, or would have if it had gone on to its expectations.
func (c *collector) failsBy(p result.Paragraph) bool {
	counts := func(f runner.Failure) bool {
		if f.Unfinished() {
			return false
		}
		if _, exactlyOnce := f.Expect.Do.(format.ExactlyOnce); exactlyOnce {
			return p.OfProcessor
		}
		return !p.OfProcessor && f.CountsLosses() && (!f.IsNoLoss() || p.IsCoveredBy(*f.Expect))
	}
	return slices.ContainsFunc(c.run.Failures, counts) || c.endedEarly() && p.RuledOut
}

func (c *collector) refusals() (list []Problem) {
	for _, x := range c.run.Refused {
		p := Problem{Kind: Refusal, When: result.PositionOfStep(c.table, x.Step, x.Line), Line: x.Line}
		if x.Code == wire.RequestTimedOut {
			p.Kind = Timeout
		}
		p.Faults = c.run.FaultsInForceAt(x.Line)
		p.Topics = topicsOf(result.StepAt(c.table, p.When))
		if x.Event > 0 {
			p.When = result.PositionOfEvent(c.table, x.Event)
		}
		why := c.run.WhyRefused(x)
		p.Harm, p.Cause, p.Finding = fmt.Sprintf("`%s` %s", x.Text, outcomeOf(x.Code)), why.Fact, why.Finding
		if i := slices.IndexFunc(c.run.Warnings, warnsOf(x)); i >= 0 && why.Fact == "" { // the review knows more causes
			p.Harm = fmt.Sprintf("`%s` %s", x.Text, c.run.Warnings[i].Problem)
		}
		list = append(list, p)
	}
	return list
}

func outcomeOf(code wire.Code) string {
	if code == wire.RequestTimedOut {
		return "timed out, so its outcome is unknown"
	}
	return fmt.Sprint("was refused with ", code)
}

func warnsOf(x calls.Refusal) func(warnings.Warning) bool {
	return func(w warnings.Warning) bool {
		return w.Kind == warnings.RequestFailed && w.Line == x.Line && w.Text == x.Text
	}
}

// topicsOf returns the topics of a request or a write. It is empty for any other step, and for nil.
func topicsOf(step *format.Step) []string {
	if step == nil {
		return nil
	}
	switch a := step.Do.(type) {
	case *format.Operate:
		return a.Topics
	case *format.Produce:
		return []string{a.To.Topic}
	}
	return nil
}

// violations returns the worst violation of each property, or all of them if the list is unmerged.
func (c *collector) violations() (list []Problem) {
	seen := map[string]bool{}
	for _, v := range c.run.Ranked() {
		x, found := v.Identity.In(c.run.Verdicts, v.Property)
		if !found || seen[v.Property] && !c.Unmerged {
			continue
		}
		p := Problem{Kind: Violation, When: result.PositionOfEvent(c.table, max(x.Events[0], x.Events[1]))}
		p.Property, p.Accepted = v.Property, c.AcceptsViolations
		p.Name, p.losesData = fmt.Sprintf("%s (%v)", v.Property, v.Harm), v.Harm == property.DataLost
		p.Harm = "VIOLATED " + v.String()
		if step := result.StepAt(c.table, p.When); step != nil {
			p.Line = step.Line
		}
		if topic := x.Detail.Partition.Topic; topic != 0 {
			p.Topics = []string{c.run.Names.Topic(topic)}
		}
		if !seen[v.Property] {
			p.Detail = Definition(v.Property)
		}
		seen[v.Property], list = true, append(list, p)
	}
	return list
}

// Definition returns the line that says what a property promises, or "" if there is no such property.
func Definition(name string) string {
	for _, p := range property.Properties() {
		if p.ID == name {
			return "Property: " + p.Doc
		}
	}
	return ""
}

func (c *collector) failedStatements() (list []Problem) {
	for _, f := range runner.LossFirst(c.run.Failures) {
		blockers := c.run.Blockers(f)
		p := Problem{Kind: Unmet, When: blockers.When, Line: f.Line, Harm: fmt.Sprintf("`%s` is not met: %s", f.Text, f.Actual)}
		if f.Unfinished() {
			p.Kind, p.Harm = Timeout, fmt.Sprintf("`%s` timed out: %s", f.Text, f.Actual)
			p.Faults = c.run.FaultsInForceAt(f.Line)
		}
		p.Harm += c.citeNumberedStep(f)
		for _, tp := range f.Partitions {
			p.Topics = append(p.Topics, tp.Topic)
		}
		p.Cause, p.Finding = explainFailure(f, blockers)
		p.HasOwnCause = blockers.BelowMinISR != "" || blockers.Replication != "" || blockers.Failed.Finding != ""
		list = append(list, p)
	}
	return list
}

// citeNumberedStep returns a clause with the line of the step that an `expect error` names by its number, or "".
func (c *collector) citeNumberedStep(f runner.Failure) string {
	expected, ok := f.Do().(format.ErrorIs)
	if !ok || expected.Last {
		return ""
	}
	line := timeline.Cite(result.StepNumbered(c.table, expected.Step))
	if line == "" {
		return ""
	}
	return fmt.Sprintf("; step %d is %s", expected.Step, line)
}

// explainFailure returns what was in the way of a statement.
func explainFailure(f runner.Failure, b result.Blockers) (cause, finding string) {
	facts := []string{b.NotStarted, b.Omitted, b.Reader, b.Joining, b.TimingOut, b.BelowMinISR, b.Replication, b.Refusal.Fact, b.Copy.Fact,
		b.Failed.Fact}
	if f.Unfinished() {
		facts = append(facts, b.Misdirected)
	}
	return lists.Join("; ", append(facts, b.GroupSync)...), cmp.Or(b.Refusal.Finding, b.Copy.Finding, b.Failed.Finding)
}

// runningProducers returns the stops that producers have run through. Such a producer's losses and refusals follow from that, although
// they are at its earlier line, so these problems have no position and come first.
func (c *collector) runningProducers() (list []Problem) {
	for _, w := range c.run.Warnings {
		if w.Kind == warnings.ProducerRunning {
			list = append(list, Problem{Line: w.Line, AfterStop: w.Line, HasOwnCause: true, Accepted: !w.Fails,
				Harm: fmt.Sprintf("`%s` %s", w.Text, w.Problem), Warning: w.Kind})
		}
	}
	return list
}

// warnings returns those that are not about a refusal or a running producer, or about harm that the result table describes.
func (c *collector) warnings() []Problem {
	others := slices.DeleteFunc(slices.Clone(c.run.Warnings), func(w warnings.Warning) bool {
		aboutTheEnd := w.Line == 0 || w.Kind == warnings.FaultUnfinished || w.Kind == warnings.CannotFail
		isRefusal := slices.ContainsFunc(c.run.Refused, func(x calls.Refusal) bool { return warnsOf(x)(w) })
		isListed := w.Kind == warnings.RecordsLost || w.Kind == warnings.WrongResults || w.Kind == warnings.ProducerRunning
		return aboutTheEnd && c.ignoresEnd() || isRefusal || isListed
	})
	list := OfWarnings(others, c.Unmerged)
	for i := range list {
		if own := result.PositionOfStep(c.table, 0, list[i].Line); own.Step >= list[i].When.Step {
			list[i].When = own
		}
	}
	return list
}

// OfWarnings returns warnings as problems. Unless unmerged is set, the first of each kind on a line stands for the others,
// and a failed request is only mentioned beside another warning of its line.
func OfWarnings(all []warnings.Warning, unmerged bool) (list []Problem) {
	for left := symptomsLast(all); len(left) > 0; {
		first := left[0]
		var others []string
		stepFailed := false
		left = slices.DeleteFunc(left[1:], func(w warnings.Warning) bool {
			switch {
			case unmerged || w.Line != first.Line:
				return false
			case w.Kind == first.Kind && w.Excuse == first.Excuse:
				others = append(others, fmt.Sprintf("%q", w.Text))
			case w.Kind == warnings.RequestFailed && w.Line > 0:
				stepFailed = true
			default:
				return false
			}
			return true
		})
		p := Problem{Kind: Warning, Line: first.Line, Accepted: !first.Fails, Finding: first.Finding, Name: first.Text, Harm: first.In("")}
		p.When, p.Warning = first.NotBefore, first.Kind
		if len(others) > 0 {
			p.Cause = "There is a warning of this kind for " + wording.FirstFew(others) + " too. "
		}
		if stepFailed {
			p.Cause += "The step also got an error, which --verbose shows."
		}
		p.Cause = strings.TrimSpace(p.Cause)
		list = append(list, p)
	}
	return list
}

// symptomsLast returns a copy of warnings in which a failed request follows the other warnings of its line, which may be its cause.
func symptomsLast(all []warnings.Warning) []warnings.Warning {
	sorted := slices.Clone(all)
	for i := 1; i < len(sorted); i++ {
		before, after := sorted[i-1], sorted[i]
		if before.Kind == warnings.RequestFailed && after.Kind != warnings.RequestFailed && before.Line == after.Line {
			sorted[i-1], sorted[i] = after, before
		}
	}
	return sorted
}
