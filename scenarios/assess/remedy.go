package assess

import (
	"context"
	"fmt"
	"slices"
	"strconv"

	"github.com/dustin/go-humanize/english"

	"mirrorsim/checkers/spell"
	"mirrorsim/faults"
	"mirrorsim/scenarios/diagnose/problems"
	"mirrorsim/scenarios/internal/lists"
	"mirrorsim/scenarios/remedy"
	"mirrorsim/scenarios/runner"
	"mirrorsim/scenarios/verdict"
	"mirrorsim/scenarios/wording"
)

// The proposals that are tried for one report. Each takes two or three runs, and a large runbook has few to spare.
const (
	mostTrials   = 8
	fewestTrials = 3
)

// Remedy is an edit of a failed runbook. With it, some of its problems were gone in the failing runs and in the slow run, and none was new.
type Remedy struct {
	Edits     []remedy.Edit `json:"edits"`
	Condition string        `json:"condition,omitempty"` // under which it is safe
	Problems  []int         `json:"problems,omitempty"`  // the lines of those that it has removed
	Runs      int           `json:"runs"`                // in which it was tried
	Passes    bool          `json:"passes"`              // the edited file has passed in those
}

// Remedy returns the edits that have removed the problems of a failed runbook, from the first one on, or nil if none has. Edits that drop
// a statement, or that only change the state at the end, may hide what the file lacks. They are returned only if the file then passes.
func (p *Plan) Remedy(ctx context.Context, d *Decision) *Remedy {
	if d.Status != verdict.Failed || !p.Scenario.Origin.IsRunbook() || p.Inject != faults.None || p.Design.Config.Leader != nil {
		return nil
	}
	draft, err := remedy.NewDraft(p.Scenario)
	if err != nil {
		return nil
	}
	r := repair{plan: p, draft: draft, decision: d, schedules: d.schedulesToRepeat()}
	r.trialsLeft = min(max(p.SeedCount(d.First.Result)/3, fewestTrials), mostTrials)
	if p.Seeds != nil {
		r.trialsLeft = mostTrials
	}
	var found *Remedy
	for r.decision.Status == verdict.Failed && r.removeAProblem(ctx) {
		if passes := r.decision.Status == verdict.Passed; passes || !r.draft.DropsAStatement() && len(r.removed) > 0 {
			found = &Remedy{r.draft.Edits(), lists.Join(", and ", r.conditions...), slices.Clone(r.removed), len(r.schedules), passes}
		}
	}
	d.isRemedied = found != nil && found.Passes
	return found
}

// schedulesToRepeat returns the first run, the slow one if there was one, and the first run of each failure.
func (d *Decision) schedulesToRepeat() []Run {
	all := []Run{d.First.withoutResult()}
	if d.slow != nil && !d.First.IsSlow() {
		all = append(all, *d.slow)
	}
	for _, f := range d.Failures {
		if x := f.First; x.IsSeeded() && x != d.First {
			all = append(all, x.withoutResult())
		}
	}
	return all
}

// repair is a draft, and the verdict on it.
type repair struct {
	plan       *Plan
	schedules  []Run
	draft      remedy.Draft
	decision   *Decision
	conditions []string
	removed    []int // the lines of the problems that are gone
	trialsLeft int
}

// removeAProblem takes the first proposal that works, and reports whether there was one. A proposal is tried once, and counts for any
// problem for which it is made.
func (r *repair) removeAProblem(ctx context.Context) bool {
	var tried []trial
	for _, problem := range r.decision.problems() {
		for proposal := range remedy.Proposals(r.draft, problem) {
			edits := proposal.Edits()
			x := lists.FindOrAdd(&tried, trial{edits: edits}, func(x trial) bool { return slices.Equal(x.edits, edits) })
			if x.decision == nil && x.err == nil {
				if r.trialsLeft--; r.trialsLeft < 0 {
					return false
				}
				x.decision, x.err = r.plan.try(ctx, proposal.Draft, r.schedules)
			}
			if x.err == nil && r.isImprovedBy(x.decision, proposal.Draft, problem) {
				r.draft, r.decision, r.conditions = proposal.Draft, x.decision, lists.AppendNew(r.conditions, proposal.Condition)
				if problem.Line != remedy.End && r.draft.Added(problem.Line) < 0 {
					r.removed = lists.AppendNew(r.removed, problem.Line)
				}
				return true
			}
		}
	}
	return false
}

// trial is the result of some edits.
type trial struct {
	edits    []remedy.Edit
	decision *Decision
	err      error
}

// problems returns those that the failed runs do not accept.
func (d *Decision) problems() (all []problems.Problem) {
	for _, x := range d.failedRuns() {
		all = append(all, problems.Of(x.Diagnosis, problems.Options{Unmerged: true, AcceptsViolations: !x.Violates()}).Problems...)
	}
	return lists.Filter(all, func(p problems.Problem) bool { return !p.Accepted })
}

// isImprovedBy reports whether a problem is gone in the runs of a new draft, and they have no new one. What lies beyond a step that had
// ended a run is only revealed.
func (r *repair) isImprovedBy(after *Decision, draft remedy.Draft, p problems.Problem) bool {
	remains := slices.ContainsFunc(after.problems(), func(x problems.Problem) bool {
		return x.Kind == p.Kind && x.Line == p.Line && x.Warning == p.Warning && x.Property == p.Property
	})
	before := r.decision.everySymptom()
	isNew := func(x symptom) bool {
		isRevealed := func(end int) bool {
			return draft.Added(x.line) < 0 && (draft.IsAfter(x.line, end) || x.line == remedy.End)
		}
		return !slices.Contains(before, x) && !slices.ContainsFunc(r.decision.unfinishedLines(), isRevealed)
	}
	return !remains && after.tally.Undecided == 0 && !slices.ContainsFunc(after.everySymptom(), isNew) && !after.losesMoreThan(r.decision)
}

// losesMoreThan reports whether a failed run has lost more records than a finished one on the same schedule had before.
func (d *Decision) losesMoreThan(before *Decision) bool {
	for _, x := range d.failedRuns() {
		for _, y := range before.failedRuns() {
			isComparable := x.IsSeeded() == y.IsSeeded() && (!x.IsSeeded() || *x.Seed == *y.Seed)
			if isComparable && !slices.ContainsFunc(y.Result.Failures, runner.Failure.Unfinished) && x.lost() > y.lost() {
				return true
			}
		}
	}
	return false
}

// failedRuns returns those that d has kept: all of a trial, and otherwise the first of each failure.
func (d *Decision) failedRuns() []*Run {
	runs := d.tried
	if runs == nil {
		runs = lists.Map(d.Failures, func(f *Failure) *Run { return f.First })
	}
	return lists.Filter(runs, func(x *Run) bool { return x.Steps != nil && d.Plan.Fails(x) })
}

func (x *Run) lost() (records int) {
	for _, topic := range x.Diagnosis.Table().Topics {
		records += topic.Lost
	}
	return records
}

// everySymptom returns all that keeps the runs from passing.
func (d *Decision) everySymptom() (all []symptom) {
	for _, w := range d.Warnings {
		all = append(all, symptom{w.Line, string(w.Kind)})
	}
	for _, x := range d.failedRuns() {
		all = append(all, lists.Map(x.Result.Failures, func(f runner.Failure) symptom { return symptom{line: f.Line} })...)
		for _, name := range slices.Concat(x.Result.ViolatedProperties(), x.Diagnosis.Table().UnacceptedCategories()) {
			all = append(all, symptom{name: name})
		}
	}
	return all
}

// unfinishedLines returns those of the steps that have ended a run.
func (d *Decision) unfinishedLines() (lines []int) {
	for _, x := range d.failedRuns() {
		unfinished := lists.Filter(x.Result.Failures, runner.Failure.Unfinished)
		lines = append(lines, lists.Map(unfinished, func(f runner.Failure) int { return f.Line })...)
	}
	return lines
}

// String lists the edits. The added lines can be pasted into the file.
func (r *Remedy) String() string {
	if r == nil {
		return ""
	}
	heading, outcome := "Remedy", "the file then passes"
	if !r.Passes {
		heading, outcome = "Remedy for "+nameLines(r.Problems), "the file then still has another problem"
	}
	if r.Condition != "" {
		heading += ", if " + r.Condition
	}
	text := wording.Folded("", fmt.Sprintf("%s (tried in %s; %s):", heading, spell.Several(r.Runs, "run", "runs"), outcome))
	removals := lists.Filter(r.Edits, func(e remedy.Edit) bool { return e.Text == "" })
	if len(removals) > 0 {
		text += "  Remove " + nameLines(lists.Map(removals, func(e remedy.Edit) int { return e.Line })) + ".\n"
	}
	samePlace := func(a, b remedy.Edit) bool { return a.Before == b.Before && a.Line == b.Line }
	for _, block := range lists.Group(r.Edits[len(removals):], samePlace) {
		switch e := block[0]; {
		case e.Line > 0:
			text += fmt.Sprintf("  Change line %d to:\n", e.Line)
		case e.Before > 0:
			text += fmt.Sprintf("  Before line %d, add:\n", e.Before)
		default:
			text += "  At the end, add:\n"
		}
		for _, e := range block {
			text += "    " + e.Text + "\n"
		}
	}
	return text
}

func nameLines(lines []int) string {
	return english.PluralWord(len(lines), "line ", "lines ") + wording.And(lists.Map(slices.Sorted(slices.Values(lines)), strconv.Itoa))
}
