package mirrortest

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"mirrorsim/checkers"
	"mirrorsim/faults"
	"mirrorsim/scenarios/explain"
	"mirrorsim/scenarios/findings"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/generate"
	"mirrorsim/scenarios/runner"
	"mirrorsim/scenarios/sweep"
	"mirrorsim/scenarios/verdict"
)

const defaultSweepSeeds = 100

// TB is the part of *testing.T, *testing.B and *rapid.T that this package uses. Fatalf must not return.
type TB interface {
	Helper()
	Name() string
	Logf(format string, args ...any)
	Fatalf(format string, args ...any)
}

// Run runs s on its default schedule and under 20 seeds, and returns the result of the default schedule. The seeds are subtests if t is a
// *testing.T. It stops the test at the first run that violates a property, fails a line or has harm that s does not accept. The test also
// fails if a step or a line of s was not tested. That is the verdict of "mirrorsim run".
//
// A large scenario gets fewer seeds, and under rapid there are none. A generated or minimized one runs once, and fails only by a violated
// property or by its own lines. s may be made of Go values: it goes through [format.Build].
func Run(t TB, s *format.Scenario, options ...Option) *runner.Result {
	t.Helper()
	s, err := format.Build(s)
	must(t, err)
	return run(t, verdict.OfUser(s), "", options)
}

// RunFile is [Run] for a .scn file.
func RunFile(t TB, path string, options ...Option) *runner.Result {
	t.Helper()
	s, err := format.ReadFile(path)
	must(t, err)
	path, err = filepath.Abs(path)
	must(t, err)
	if s = verdict.OfUser(s); verdict.Exemption(s) != "" {
		t.Logf("%s is %s", filepath.Base(path), verdict.Exemption(s))
	}
	return run(t, s, path, options)
}

// RunText is [Run] for the text of a scenario.
func RunText(t TB, text string, options ...Option) *runner.Result {
	t.Helper()
	s, err := format.Parse("scenario", []byte(text))
	must(t, err)
	return run(t, verdict.OfUser(s), "", options)
}

// RunNamed is [Run] for a catalogue case or a finding. Like a minimized scenario, it runs once unless [Seeds] is given.
func RunNamed(t TB, name string, options ...Option) *runner.Result {
	t.Helper()
	file, err := findings.Find(name)
	must(t, err)
	s, err := file.Scenario()
	must(t, err)
	return run(t, s, file.Name, options)
}

// Sweep runs the generated scenario of each seed, as "mirrorsim sweep" does, and stops the test at the first failure.
// The default is 100 seeds. They are subtests if t is a *testing.T.
func Sweep(t TB, level faults.Level, options ...Option) {
	t.Helper()
	must(t, checkLevel(level))
	c := configure(t, options)
	d := c.design(t, nil)
	var caveats runner.Caveats
	seeds := c.seedsOr(t, defaultSweepSeeds)
	ran, found := c.eachSeed(t, seeds, func(t TB, seed uint64) outcome {
		t.Helper()
		result, judged := c.check(t, c.seeded(d, seed, level))
		caveats.Add(result, &seed)
		return judged
	})
	if !found {
		c.logWarnings(t, "", d, caveats.Warnings)
	}
	if !found && ran == seeds {
		c.concludeRuns(t, d, &caveats)
	}
}

// run implements Run. name is the argument that selects s on the command line, or "" if there is none.
func run(t TB, s *format.Scenario, name string, options []Option) *runner.Result {
	t.Helper()
	c := configure(t, options)
	plan := c.plan(t, s, name)
	var runs []*verdict.Run
	check := func(t TB, seed *uint64) outcome {
		t.Helper()
		x := c.planned(t, plan, seed)
		_, judged := c.check(t, x)
		runs = append(runs, x.planned)
		return judged
	}
	if check(t, nil).found {
		return runs[0].Result
	}
	seeds := plan.SeedCount(runs[0].Result)
	ran, found := c.eachSeed(t, seeds, func(t TB, seed uint64) outcome { t.Helper(); return check(t, &seed) })
	if found {
		return runs[0].Result
	}
	if ran < seeds { // in the other seeds, every line may be effective
		runs = append(runs, &verdict.Run{Check: runner.Check{Result: &runner.Result{}}})
	}
	decision := c.judgeTogether(t, plan, runs, ran == seeds)
	if ran == seeds {
		c.concludeRuns(t, plan.Design, &decision.Caveats)
	}
	return runs[0].Result
}

// plan returns how s is run and judged. The test makes the runs itself, so that each seed is a subtest.
func (c *config) plan(t TB, s *format.Scenario, name string) *verdict.Plan {
	t.Helper()
	p := &verdict.Plan{Name: name, Scenario: s, Design: c.design(t, s), Invariants: c.invariants, Seeds: c.seeds, FirstSeed: c.first,
		Inject: c.inject, Strict: c.strict}
	switch {
	case c.inject != faults.None:
		p.Seeds = new(c.seedsOr(t, defaultSweepSeeds))
	case c.seeds == nil && underRapid(t):
		p.Seeds = new(0)
	}
	if c.known != nil {
		p.Classify = func(ctx context.Context, x *verdict.Run) (*explain.Verdict, error) {
			return explain.Classify(ctx, x.Steps, p.Design, x.Options, x.Result)
		}
	}
	return p
}

// planned returns the trial of a seed of a plan, or of its default schedule for nil.
func (c *config) planned(t TB, p *verdict.Plan, seed *uint64) *trial {
	t.Helper()
	run, err := p.Prepare(seed)
	must(t, err)
	x := &trial{scenario: run.Steps, design: p.Design, options: run.Options, label: "scenario " + p.Scenario.Name, file: p.Name, plan: p,
		planned: run}
	if p.Name != "" && outlivesTest(p.Name) {
		x.command = run.Command
	}
	if seed != nil {
		x.label += fmt.Sprint(" with seed ", *seed)
	}
	return x
}

// judgeTogether stops the test unless the runs of a plan pass together, none of which has failed by itself. That includes the wrong lines
// of a runbook. complete says that no seed was left out.
func (c *config) judgeTogether(t TB, p *verdict.Plan, runs []*verdict.Run, complete bool) *verdict.Decision {
	t.Helper()
	name, isExempt := cmp.Or(p.Name, p.Scenario.Name), p.Scenario.Class == format.Exempt
	if isExempt && len(p.Scenario.Wrong) > 0 {
		t.Logf("the scenario's wrong lines are not run; use WantViolation, or mirrorsim scenarios verify")
	} else if len(p.Scenario.Wrong) > 0 {
		wrong, err := p.RunWrongLines(context.Background())
		must(t, err)
		runs = slices.Concat(runs, wrong)
	}
	d := p.Judge(runs)
	c.logWarnings(t, name, p.Design, d.Caveats.Warnings)
	for _, x := range runs {
		if x.Wrong != "" && x.Problem != "" {
			t.Fatalf("%s: `%s` is false: %s", name, x.Wrong, x.Problem)
		}
	}
	switch {
	case c.want != "" || d.Status == verdict.Passed:
	case len(d.Warnings) > 0 && isExempt:
		t.Fatalf("inconclusive: %s in strict mode", checkers.Several(len(d.Warnings), "warning", "warnings"))
	case len(d.Warnings) > 0:
		if complete {
			ctx, cancel := halfOfTimeLeft(deadlineOf(t))
			defer cancel()
			logText(t, p.Accept(ctx, runs).String())
		}
		t.Fatalf("inconclusive: %s", checkers.Several(len(d.Warnings), "warning", "warnings"))
	case !isExempt || c.strict: // in any other test, an undecided property is only logged
		t.Fatalf("inconclusive: a property is undecided, or the faults of a run are outside the fault model")
	}
	return d
}

// seeded returns the trial of a generated scenario.
func (c *config) seeded(d *runner.Design, seed uint64, level faults.Level) *trial {
	x := c.trial(generate.Generate(seed, level), d)
	x.options, x.command = x.options.WithLevel(seed, level), sweep.ReproduceSeed(d, seed, level)
	x.label = fmt.Sprintf("seed %d with faults %v", seed, level)
	return x
}

// eachSeed checks each of count seeds until one fails or shows the wanted violation. It returns how many have run, which is fewer if -run
// or -skip leaves some out.
func (c *config) eachSeed(t TB, count int, check func(t TB, seed uint64) outcome) (ran int, found bool) {
	t.Helper()
	for seed := c.first; seed < c.first+uint64(count) && !found; seed++ {
		c.subtest(t, fmt.Sprint("seed=", seed), func(t TB) {
			t.Helper()
			found = check(t, seed).found
			ran++
		})
	}
	if ran < count && !found {
		t.Logf("-run or -skip selected %d of %d seeds, so lines that tested nothing get no warning", ran, count)
	}
	return ran, found
}

func (c *config) logWarnings(t TB, name string, d *runner.Design, warnings []runner.Warning) {
	t.Helper()
	logText(t, explain.Warnings(name, d, warnings, false))
}

// logText logs whole lines, if there are any.
func logText(t TB, text string) {
	t.Helper()
	if text != "" {
		t.Logf("%s", strings.TrimSpace(text))
	}
}

// concludeRuns ends a test that has made all its runs, with what they have not shown.
func (c *config) concludeRuns(t TB, d *runner.Design, caveats *runner.Caveats) {
	t.Helper()
	for _, name := range slices.Sorted(maps.Keys(c.known)) {
		t.Logf("%s: %s", name, checkers.Several(c.known[name], "run", "runs"))
	}
	for _, line := range caveats.PropertyLines() {
		t.Logf("%s", line)
	}
	c.conclude(t, d.ReliesOnFixes())
}

// conclude ends a test in which no run has failed. The note, which may be empty, qualifies the pass.
func (c *config) conclude(t TB, note string) {
	t.Helper()
	if c.want != "" {
		t.Fatalf("no run violated %s", c.want)
	}
	c.sometimes.conclude(t)
	if c.known != nil && c.leader != nil {
		t.Logf("%s", strings.TrimSpace(c.tally.Text()))
	}
	logText(t, note)
}

// subtest calls f, as a subtest if t supports them, and stops t if f fails. A search for a wanted violation or event has no
// subtests, because its result must not depend on -run.
func (c *config) subtest(t TB, name string, f func(TB)) {
	t.Helper()
	parent, ok := t.(*testing.T)
	if !ok || c.want != "" || c.hasSometimes() {
		f(t)
	} else if !parent.Run(name, func(t *testing.T) { t.Helper(); f(t) }) {
		parent.FailNow()
	}
}
