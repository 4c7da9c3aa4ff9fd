package sweep

import (
	"cmp"
	"context"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"mirrorsim/checkers/property"
	"mirrorsim/scenarios/diagnose"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/generate"
	"mirrorsim/scenarios/internal/narrate"
	"mirrorsim/scenarios/report/webpage"
	"mirrorsim/scenarios/runner"
)

// unsafeInName matches what a property read from a file must not put into a file name.
var unsafeInName = regexp.MustCompile(`[^a-zA-Z0-9-]`)

// PagesContext calls write with each file of an HTML report: a page and the minimized scenario of each group of failures, then index.html.
// The index leads with the findings, for which a sweep without AllowKnown classifies its first 200 seeds.
// It repeats the example runs, so r must come from this simulation version. The page of a group that was not minimized shows the
// whole run.
//
// Once ctx is done, it repeats no more runs. It still writes the minimized scenarios
// and an index of all failures, and returns the context's error if anything is missing.
func (r *SweepReport) PagesContext(ctx context.Context, write func(name, content string) error) error {
	if r.Simulation != runner.SimulationVersion() {
		return fmt.Errorf("cannot repeat the runs of %s: this build has simulation version %s", r.origin(), runner.SimulationVersion())
	}
	if len(r.designs) == 0 && r.hasLeader() && len(r.Failures) > 0 {
		return fmt.Errorf("cannot repeat the runs of%s: a stored report never starts a leader; use sweep --report", r.Protocol.LeaderFlag())
	}
	index := webpage.Index{Title: r.title(), Verdict: r.Verdict,
		Summary: r.counts() + ". " + r.harms() + r.violatedProperties(r.Failures) + r.tallyText() + r.otherProperties(true)}
	index.Summary += r.passNotice()
	if len(r.Short) > 0 {
		index.Summary += "Incomplete: " + strings.Join(firstOf(r.Short, shownReasons), "; ") + "."
	}
	classified, err := r.classified(ctx)
	if err != nil {
		return err
	}
	var interrupted error
	if classified != r && ctx.Err() != nil { // the counts of a partial classification would mislead
		classified, interrupted = r, ctx.Err()
	}
	if !r.hasLeader() {
		index.Classified = classified.counts()
	}
	index.Findings = findingRows(classified.Findings)
	for _, f := range r.worstFirst() {
		name := fmt.Sprintf("%.60s-seed-%d", unsafeInName.ReplaceAllString(f.Property, "_"), f.Examples[0])
		file := name + ".html"
		page, err := r.page(ctx, f, name+".scn")
		if ctx.Err() != nil {
			file, interrupted, err = "", ctx.Err(), nil
		} else if err == nil {
			err = write(file, page)
		}
		if err == nil && f.Shrunk != "" {
			err = write(name+".scn", f.Shrunk)
		}
		if err != nil {
			return err
		}
		index.Failures = append(index.Failures, webpage.Failure{Page: file, Property: f.Property, Harm: harmOfRuns(f.Harm), Runs: f.Runs,
			Sentence: f.Sentence, Command: f.Reproduce,
			Note: f.minimization() + ". " + r.seedsText("Seeds: ", f.seeds(), f.Runs, false), New: f.New})
	}
	var b strings.Builder
	if err := index.Write(&b); err != nil {
		return err
	}
	return cmp.Or(write("index.html", b.String()), interrupted)
}

// findingRows returns the index's rows for the findings. Like the failures, they are ordered by harm and then by frequency.
func findingRows(findings []SweepFinding) (rows []webpage.Finding) {
	worstFirst := func(a, b SweepFinding) int {
		return cmp.Or(cmp.Compare(b.harm(), a.harm()), cmp.Compare(b.Runs, a.Runs))
	}
	for _, f := range slices.SortedStableFunc(slices.Values(findings), worstFirst) {
		row := webpage.Finding{Name: f.Name, Title: f.Title, Harm: f.harm().String(), Runs: f.Runs, Command: f.Explain}
		switch {
		case f.SameFix:
			row.Title = "Another failure, which " + f.Label()
		case f.Limit:
			row.Name += ", a limit of hardened; see " + limitsPage
		case f.fixedUpstream():
			row.Name += ", fixed upstream"
		}
		rows = append(rows, row)
	}
	return rows
}

// harm returns the finding's harm on the scale of violations. It is unknown for runs that only have the same fix.
func (f SweepFinding) harm() property.Harm {
	if f.SameFix {
		return 0
	}
	return narrate.FindingHarm(f.Harm)
}

func (r *SweepReport) page(ctx context.Context, f *SweepFailure, scenarioFile string) (string, error) {
	if err := ctx.Err(); err != nil {
		return "", err
	}
	seed := f.Examples[0]
	design, err := r.designOf(seed)
	if err == nil {
		design, err = f.under(design)
	}
	if err != nil {
		return "", err
	}
	o := runner.Options{Protocol: design.Config, CrossCheck: true, Invariants: r.invariants, Stop: func() bool { return ctx.Err() != nil }}
	var s *format.Scenario
	command := "mirrorsim run " + scenarioFile + design.Report().LeaderFlag()
	if f.Shrunk == "" {
		s, o, command = generate.Generate(seed, r.level), o.WithLevel(seed, r.level), f.Reproduce
	} else if s, err = format.Parse(scenarioFile, []byte(f.Shrunk)); err != nil {
		return "", err
	}
	if f.Reproduce == "" {
		command = fmt.Sprint("in Go, with seed ", seed)
	}
	subject := webpage.Subject{Scenario: s, Design: design, Options: o, Command: command}
	recorder := webpage.Attach(&o)
	ran, err := diagnose.Policy{}.Run(s, o)
	if err != nil || ran.Stopped {
		return "", err
	}
	var b strings.Builder
	err = recorder.Write(ctx, &b, subject, ran)
	return b.String(), err
}

// designOf returns the design that a seed ran under. A report read from a file has only its name and options.
func (r *SweepReport) designOf(seed uint64) (*runner.Design, error) {
	if len(r.designs) > 0 {
		return r.designs[seed%uint64(len(r.designs))], nil
	}
	p := r.protocolOf(seed)
	return runner.Choose(nil, p.Revision, setsOf(p))
}
