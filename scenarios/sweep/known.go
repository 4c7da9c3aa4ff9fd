package sweep

import (
	"cmp"
	"context"
	"fmt"
	"math"
	"slices"
	"strings"

	"mirrorsim/checkers/spell"
	"mirrorsim/scenarios/explain"
	"mirrorsim/scenarios/findings"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/runner"
	"mirrorsim/scenarios/wording"
)

// SweepFinding counts the runs in which a published finding occurred, or those that only have the same fix.
type SweepFinding struct {
	explain.Finding
	Runs    int    `json:"runs"`    // a run can have several findings
	Seed    uint64 `json:"seed"`    // the lowest one
	Explain string `json:"explain"` // the command that explains that seed; empty with Go rules
}

// classify keeps only the new failure, if there is one, among the problems of x.
func (x *swept) classify(ctx context.Context, s *format.Scenario, o runner.Options) (err error) {
	if x.known, err = explain.Classify(ctx, s, x.design, o, x.result); err != nil {
		return err
	}
	if x.problems = nil; x.known.New != nil {
		x.problems = []runner.Problem{*x.known.New}
	}
	return nil
}

func (r *SweepReport) countFindings(x *swept) {
	for _, f := range x.known.Findings {
		command := strings.Replace(r.reproduce(x.design, x.seed, ""), " run ", " explain ", 1)
		r.addFindings(SweepFinding{f, 1, x.seed, command})
	}
}

// rank orders findings by harm. The harm of one that only has the same fix says nothing about the runs, so it comes last.
func (f SweepFinding) rank() int {
	if f.SameFix {
		return math.MaxInt
	}
	return format.HarmRank(f.Harm)
}

// fixedUpstream reports whether the runs show a flaw that the prototype has fixed.
func (f SweepFinding) fixedUpstream() bool {
	return !f.SameFix && !f.Limit && findings.FixedUpstream(f.Name)
}

// counted returns the name of a confirmed finding, with its number of runs and its status.
func (f SweepFinding) counted() string {
	details := spell.Several(f.Runs, "run", "runs")
	switch {
	case f.Limit:
		details += ", a limit of hardened"
	case f.fixedUpstream():
		details += ", fixed upstream"
	}
	return f.Name + " (" + details + ")"
}

// addFindings keeps the findings ordered by rank, and then by frequency.
func (r *SweepReport) addFindings(more ...SweepFinding) {
	r.Findings = sumBy(r.Findings, more, SweepFinding.Label, func(a, b SweepFinding) SweepFinding {
		if b.Seed < a.Seed {
			a, b = b, a
		}
		a.Runs += b.Runs
		return a
	})
	slices.SortFunc(r.Findings, func(a, b SweepFinding) int {
		return cmp.Or(cmp.Compare(a.rank(), b.rank()), b.Runs-a.Runs, cmp.Compare(a.Name, b.Name))
	})
}

// hasUnconfirmed reports whether a known run is unconfirmed. An older report has no count, but marks the findings of such runs.
func (r *SweepReport) hasUnconfirmed() bool {
	if r.Unconfirmed == nil {
		return r.Known > 0 && slices.ContainsFunc(r.Findings, func(f SweepFinding) bool { return f.SameFix })
	}
	return *r.Unconfirmed > 0
}

func (r *SweepReport) unconfirmedCount() string {
	if r.Unconfirmed == nil {
		return "some"
	}
	return fmt.Sprint(*r.Unconfirmed)
}

// refusedAsUnconfirmed says why a strict sweep is no pass, if it has an unconfirmed run.
func (r *SweepReport) refusedAsUnconfirmed() []string {
	if !r.Strict || !r.hasUnconfirmed() {
		return nil
	}
	return []string{"--strict accepts no unconfirmed run, and this sweep has " + r.unconfirmedCount()}
}

// findingsText lists every finding with its number of runs and the command that explains one of them.
func (r *SweepReport) findingsText() string {
	var b strings.Builder
	for _, f := range r.Findings {
		label := "KNOWN "
		if f.SameFix {
			label = "UNCONFIRMED "
		}
		wording.WriteFolded(&b, label, fmt.Sprintf("in %s: %v", spell.Several(f.Runs, "run", "runs"), f.Finding))
		fmt.Fprintf(&b, "  Explain: %s\n", cmp.Or(f.Explain, fmt.Sprint("in Go, with seed ", f.Seed)))
	}
	return b.String()
}

// shownFindings limits each list of findingsSummary.
const shownFindings = 3

// findingsSummary says how many seeds met known flaws, names the commonest and the worst, and says whether a failure was new.
// Unconfirmed findings come with a seed, because they may be new flaws.
func (r *SweepReport) findingsSummary() string {
	if len(r.Findings) == 0 {
		return ""
	}
	var commonest, unconfirmed []string
	byRuns := func(a, b SweepFinding) int { return b.Runs - a.Runs }
	for _, f := range slices.SortedStableFunc(slices.Values(r.Findings), byRuns) {
		if f.SameFix {
			runs := spell.Several(f.Runs, "run", "runs")
			unconfirmed = append(unconfirmed, fmt.Sprintf("%s in %s%s", f.Label(), runs, r.example(f.Seed)))
		} else if len(commonest) < shownFindings {
			commonest = append(commonest, f.counted())
		}
	}
	var lead strings.Builder
	wording.WriteFolded(&lead, "", fmt.Sprintf("Under %s, %d of %s broke a guarantee through %s.",
		r.subject(), r.Known, spell.Several(r.Runs, "seed", "seeds"), r.knownCauses()))
	text := lead.String() + labelled("Commonest: ", commonest)
	if worst := r.Findings[0]; !worst.SameFix {
		text += fmt.Sprintf("Worst: %v\n", worst.Finding)
	}
	return text + r.openFlawsLine() + labelled("Unconfirmed: ", firstOf(unconfirmed, shownFindings)) + r.newFailuresLine()
}

// openFlawsLine keeps the mark "fixed upstream" from standing for the whole sweep. It is "" unless only some flaws have that mark.
func (r *SweepReport) openFlawsLine() string {
	flaws := slices.DeleteFunc(slices.Clone(r.Findings), func(f SweepFinding) bool { return f.SameFix || f.Limit })
	open := slices.DeleteFunc(slices.Clone(flaws), SweepFinding.fixedUpstream)
	if len(open) == 0 || len(open) == len(flaws) {
		return ""
	}
	return fmt.Sprintf("We know of no upstream fix for %d of this sweep's %d findings, such as %s.\n", len(open), len(flaws), open[0].Name)
}

// newFailuresLine says whether the sweep found anything besides the known flaws.
func (r *SweepReport) newFailuresLine() string {
	if r.Violated > 0 {
		return spell.Several(r.Violated, "seed has", "seeds have") + " a new failure, which is shown above.\n"
	}
	text := "No failure was new"
	if r.hasUnconfirmed() {
		text = "No failure was shown to be new"
	}
	if r.ExitStatus() == 0 {
		text += ", so the sweep passes"
	}
	return text + ". --verbose lists every flaw with a seed.\n"
}

// subject names the protocols of the sweep by what they stand for.
func (r *SweepReport) subject() string {
	var names []string
	for _, p := range r.Protocols {
		name := "our revision " + p.Revision
		switch p.Revision {
		case "add-remove", "start-stop":
			name = "our reading of the KIP's text"
		case "aligned":
			name = "our model of the prototype"
		}
		if len(p.Set) > 0 {
			name += " with the given options"
		}
		if !slices.Contains(names, name) {
			names = append(names, name)
		}
	}
	return wording.And(names)
}

const limitsPage = "docs/properties.md#known-limits-of-hardened"

// knownCauses names the kinds of the sweep's findings, each with the page that describes it.
func (r *SweepReport) knownCauses() string {
	var causes []string
	if slices.ContainsFunc(r.Findings, func(f SweepFinding) bool { return !f.Limit }) {
		causes = append(causes, "known flaws (FINDINGS.md)")
	}
	if slices.ContainsFunc(r.Findings, func(f SweepFinding) bool { return f.Limit }) {
		causes = append(causes, "known limits of hardened ("+limitsPage+")")
	}
	return strings.Join(causes, " or ")
}

// indexedSeeds bounds the seeds that a report without findings classifies for its index page.
const indexedSeeds = 200

// classified returns a report with findings: r itself, or else a sweep of its first seeds.
func (r *SweepReport) classified(ctx context.Context) (*SweepReport, error) {
	if r.AllowKnown || r.Violated == 0 || r.hasLeader() {
		return r, nil
	}
	o := SweepOptions{Start: r.SeedStart, Count: min(r.Runs, indexedSeeds), Level: r.level, AllowKnown: true, Invariants: r.invariants}
	for i := range r.Protocols {
		d, err := r.designOf(uint64(i))
		if err != nil {
			return nil, err
		}
		o.Designs = append(o.Designs, d)
	}
	return Sweep(ctx, o)
}
