package main

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"mirrorsim/checkers/property"
	"mirrorsim/checkers/spell"
	"mirrorsim/faults"
	"mirrorsim/scenarios/assess"
	"mirrorsim/scenarios/catalogue"
	"mirrorsim/scenarios/diagnose"
	"mirrorsim/scenarios/diagnose/result"
	"mirrorsim/scenarios/explain"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/report"
)

// verified is a verification as JSON, schema mirrorsim.verify/1.
type verified struct {
	Schema       string         `json:"schema"`        // mirrorsim.verify/1
	Verdict      string         `json:"verdict"`       // holds, violated, not as expected or unknown
	Scenarios    int            `json:"scenarios"`     // that were verified
	Runs         int            `json:"runs"`          // that were done
	Problems     []verifyFailed `json:"problems"`      // runs that did not come out as their file says
	StoppedEarly bool           `json:"stopped_early"` // it was interrupted: the last scenario is not verified to its end

	Strict       bool            `json:"strict"`        // warnings and unconfirmed runs make the verdict unknown
	Caveats      []verifyCaveats `json:"caveats"`       // one per scenario
	NotExercised []string        `json:"not_exercised"` // by any scenario
	Undecided    int             `json:"undecided"`     // runs in which a check did not finish

	AllowKnown bool              `json:"allow_known,omitempty"` // --allow-known was given: problems are only the new failures
	Known      int               `json:"known,omitempty"`       // with it: runs that failed only by published findings
	Findings   []explain.Finding `json:"findings,omitempty"`    // with it: the findings of all runs

	Unconfirmed int `json:"unconfirmed"` // those of the known runs that need the fix of a finding without showing its mechanism

	Leader  string          `json:"leader,omitempty"`  // the value of --leader
	Skipped []verifySkipped `json:"skipped,omitempty"` // with it: what was not verified, and counts in neither scenarios nor runs

	LeaderTally *explain.LeaderTally `json:"leader_tally,omitempty"` // with --leader and --allow-known: what was accepted

	tally assess.Tally

	hardenedByDefault bool // there is a leader, and no --protocol

	summary *catalogueSummary // nil if every scenario is printed
	named   []explain.Finding // the findings that add does not print again
}

// verifyCaveats covers the runs of one scenario, except those under its wrong lines.
type verifyCaveats struct {
	Scenario string `json:"scenario"`
	diagnose.Caveats

	Result *result.Table `json:"result,omitempty"` // of a file's run on the default schedule, if that has passed

	Runbook bool `json:"runbook"` // it was judged as one
	offers
	Assumed []assess.Assumption `json:"assumed,omitempty"` // by its pass

	acceptedWaits []string // of the first passing run of a file whose liveness phase has accepted some
}

// verifyFailed is one run of a verification that did not come out as its file says.
type verifyFailed struct {
	Scenario  string `json:"scenario"`        // its name
	Wrong     string `json:"wrong,omitempty"` // the wrong line under which it ran
	Problem   string `json:"problem"`         // a sentence
	Reproduce string `json:"reproduce"`       // the command

	Findings []explain.Finding `json:"findings,omitempty"` // whose fixes remove the violations on the default schedule
	Harm     property.Harm     `json:"harm,omitempty"`     // the worst of the run's violations
	New      string            `json:"new,omitempty"`      // with --allow-known: why the failure is not a known finding

	Unmet      []report.Failure `json:"unmet,omitempty"`       // false expectations and unfinished steps
	PassesWith []string         `json:"passes_with,omitempty"` // with unmet: the options, as NAME=TOKEN, with which this run passes

	Result *result.Table `json:"result,omitempty"` // of the run; absent under a wrong line

	unclassified bool // the run violated a property under a seed, which only --allow-known traces to a finding
}

type verifyFlags struct {
	verbose bool
	design  designFlags
	policy  policyFlags
	inject  string
	diag    io.Writer // for the progress
	added   []string  // the regression scenarios among the names
	brief   bool      // print only the scenarios that need attention, and a summary
}

const verifyHelp = `Verify scenarios, by default all built-in test cases. A file gets the same verdict as from mirrorsim run.
Properties and expectations must hold on the default schedule and on --seeds random ones. Expectations marked
"on-schedule calm" apply to the default schedule only. Each "wrong" line must violate the property that it names, and no
safety property that the file does not list. A false "wrong" line always fails.

Without a SCENARIO, --leader or --verbose, the output is a summary. It lists only the cases that fail, are inconclusive or
unconfirmed, or have a warning. Without --strict, it omits the warnings that an accepted flaw causes.

With --protocol, the built-in cases are a conformance suite. A failure names the finding whose fix removes it.

With --allow-known, a built-in case may fail as it is known to under that revision: by the same findings, with the same
violations, and on the same lines with the same actual values. On the default schedule and without --set, nothing else is
accepted. Any other run passes if published findings cause all its violations. A runbook's harm, false expectations and
unfinished steps always fail, and the output names the fix with which the run would pass. A file is never a built-in case,
even if it is a copy.

With --leader, --set declares an option of the leader. A scenario or "wrong" line that needs an undeclared option is skipped
and named. So is a file that describes the built-in leader under a revision other than hardened; --protocol runs such a file
all the same. A "wrong" line that fails differently with the leader depends on the built-in leader's timing, and is skipped too.
Under hardened, the default also includes the findings and the regression corpus (corpus:NAME). Those run without their
"wrong" lines, and are listed only if they fail or are skipped.

With --leader and --allow-known under start-stop or add-remove, a run passes if our reading of the KIP is at fault, not the
leader. That includes an unmet line of a built-in case, if --leader kip does not meet it either, or if the leader has
broken no rule and differs only in timing or in a choice that the rules leave open.

` + exitStatusHelp

func verifyCommand(asJSON *bool) *cobra.Command {
	var f verifyFlags
	c := &cobra.Command{
		Use:   "verify [SCENARIO...]",
		Short: "Run the built-in test cases as a conformance suite",
		Long:  verifyHelp,
		Example: `  mirrorsim scenarios verify
  mirrorsim scenarios verify F4 --seeds 20 --inject light
  mirrorsim scenarios verify --protocol hardened
  mirrorsim scenarios verify --protocol start-stop --allow-known`,
		RunE: func(c *cobra.Command, args []string) error {
			if len(args) == 0 {
				for _, f := range catalogue.All() {
					args = append(args, f.Name)
				}
				f.added, f.brief = f.regressions(), !f.verbose && f.design.leader == nil
				args = append(args, f.added...)
			}
			return interruptible(c, func(ctx context.Context, out, diag io.Writer) error {
				f.diag = diag
				return verify(ctx, out, args, &f, *asJSON)
			})
		},
	}
	f.design.add(c, ofScenario)
	f.design.addLeader(c)
	f.policy.add(c)
	addInject(c, &f.inject)
	c.Flags().BoolVarP(&f.verbose, "verbose", "v", false, "list every scenario, and name the properties that none exercised")
	return c
}

func verify(ctx context.Context, out io.Writer, names []string, f *verifyFlags, asJSON bool) error {
	rep := verified{Schema: "mirrorsim.verify/1", Verdict: "holds", Problems: []verifyFailed{}, Strict: f.policy.strict,
		AllowKnown: f.policy.allowKnown}
	rep.Leader, rep.Caveats = f.design.leaderName, []verifyCaveats{}
	rep.hardenedByDefault = f.design.leaderDefaultsToHardened()
	if rep.Leader != "" && rep.AllowKnown {
		rep.LeaderTally = &explain.LeaderTally{}
		rep.tally.Leader = rep.LeaderTally
	}
	if f.brief && !asJSON {
		design, err := f.design.choose(nil)
		if err != nil {
			return err
		}
		rep.summary = &catalogueSummary{notice: design.ReliesOnFixes()}
	}
	for i, name := range names {
		if rep.summary != nil { // an earlier case with the same finding may not have been printed
			rep.named = nil
		}
		verifyOne := rep.verify
		if slices.Contains(f.added, name) {
			verifyOne = rep.verifyRegression
		}
		if err := verifyOne(ctx, out, name, f, asJSON); err != nil {
			return err
		}
		if rep.StoppedEarly = ctx.Err() != nil; rep.StoppedEarly {
			break
		}
		rep.Scenarios = i + 1 - rep.skippedScenarios()
	}
	if rep.summary != nil {
		rep.summary.print(out, rep.Findings)
	}
	return rep.conclude(out, len(names), f.verbose, asJSON)
}

// conclude prints the verdict and returns its exit status. total is the number of scenarios requested.
func (rep *verified) conclude(out io.Writer, total int, verbose, asJSON bool) error {
	warnings := 0
	if rep.NotExercised = []string{}; len(rep.Caveats) > 0 {
		rep.NotExercised = append(rep.NotExercised, rep.Caveats[0].NotExercised...)
	}
	for _, c := range rep.Caveats {
		warnings += len(c.Warnings)
		rep.NotExercised = slices.DeleteFunc(rep.NotExercised, func(id string) bool { return !slices.Contains(c.NotExercised, id) })
	}
	switch {
	case asJSON || len(rep.NotExercised) == 0 || len(rep.Problems) > 0 && !verbose:
	case verbose:
		fmt.Fprintln(out, "Not exercised:", strings.Join(rep.NotExercised, ", "))
	default:
		fmt.Fprintf(out, "Not exercised: %s (--verbose names them)\n", spell.Several(len(rep.NotExercised), "property", "properties"))
	}
	if !asJSON && rep.Leader != "" {
		fmt.Fprint(out, rep.leaderLine())
		if rep.hardenedByDefault && len(rep.Problems) > 0 {
			fmt.Fprintln(out, "These runs were under hardened. For the KIP as published, add --protocol start-stop --allow-known.")
		}
	}
	if !asJSON && rep.LeaderTally != nil {
		fmt.Fprint(out, rep.LeaderTally.Text())
	}
	code := rep.decide()
	if code == 0 && rep.summary != nil {
		fmt.Fprint(out, rep.summary.notice)
	}
	if asJSON {
		printJSON(out, rep)
	} else {
		fmt.Fprintln(out, rep.lastLine(total, warnings))
	}
	return exitWith(code)
}

// verify verifies one scenario, as far as the context lets it.
func (rep *verified) verify(ctx context.Context, out io.Writer, name string, f *verifyFlags, asJSON bool) error {
	s, err := load(name)
	if err != nil {
		return err
	}
	return rep.verifyScenario(ctx, out, name, s, f, asJSON)
}

func (rep *verified) verifyScenario(
	ctx context.Context,
	out io.Writer,
	name string,
	s *format.Scenario,
	f *verifyFlags,
	asJSON bool,
) error {
	d, skipped, err := f.designOf(name, s)
	level, badLevel := parseInject(f.inject)
	if err = cmp.Or(err, badLevel); err != nil {
		return err
	}
	if asJSON {
		out = io.Discard
	}
	if skipped != nil {
		rep.skip(out, *skipped)
		return nil
	}
	plan := newPlan(name, s, d, level, f.policy)
	if level != faults.None && !hasSeeds(&plan) {
		return together("inject", "random faults need seeds", "with --seeds N")
	}
	defer setGCPercent(scenarioGCPercent)()
	runs := newScenarioRuns(plan, newStatusLine(f.diag, name), rep.summary != nil)
	if err := runPlan(ctx, runs.progress, plan, true, runs.add); err != nil && ctx.Err() == nil {
		return err
	}
	if runs.decision.Runs == 0 {
		return nil
	}
	return rep.addScenario(ctx, out, runs, f)
}
