package sweep

import (
	"cmp"
	"context"
	"fmt"
	"math"
	"slices"
	"strings"

	"mirrorsim/checkers"
	"mirrorsim/scenarios/explain"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/narrate"
	"mirrorsim/scenarios/runner"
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

// findingsText lists the known findings with their numbers of runs, and then the unconfirmed attributions with a seed.
func (r *SweepReport) findingsText(verbose bool) string {
	var known, unconfirmed []string
	var b strings.Builder
	for _, f := range r.Findings {
		label, runs := "KNOWN ", checkers.Several(f.Runs, "run", "runs")
		if f.SameFix {
			label = "UNCONFIRMED "
			unconfirmed = append(unconfirmed, fmt.Sprintf("%s in %s%s", f.Label(), runs, r.example(f.Seed)))
		} else {
			known = append(known, fmt.Sprintf("%s (%d)", f.Name, f.Runs))
		}
		narrate.WriteFolded(&b, label, fmt.Sprintf("in %s: %v", runs, f.Finding))
		fmt.Fprintf(&b, "  Explain: %s\n", cmp.Or(f.Explain, fmt.Sprint("in Go, with seed ", f.Seed)))
	}
	if verbose {
		return b.String()
	}
	return labelled("Known findings, worst first: ", known) + labelled("Unconfirmed: ", unconfirmed)
}

// indexedSeeds bounds the seeds that a report without findings classifies for its index page.
const indexedSeeds = 200

// classified returns a report with findings: r itself, or else a sweep of its first seeds.
func (r *SweepReport) classified() (*SweepReport, error) {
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
	return Sweep(context.Background(), o)
}
