package mirrortest

import (
	"cmp"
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
	"mirrorsim/scenarios/inject"
	"mirrorsim/scenarios/runner"
	"mirrorsim/scenarios/sweep"
)

const defaultSweepSeeds = 100

// TB is the part of *testing.T, *testing.B and *rapid.T that this package uses. Fatalf must not return.
type TB interface {
	Helper()
	Name() string
	Logf(format string, args ...any)
	Fatalf(format string, args ...any)
}

// Run runs s on its default schedule and returns that result. With [Seeds] it then runs s under each seed, as subtests
// if t is a *testing.T. It stops the test at the first violated property or unmet expectation. s may be made of
// Go values: it goes through [format.Build].
func Run(t TB, s *format.Scenario, options ...Option) *runner.Result {
	t.Helper()
	s, err := format.Build(s)
	must(t, err)
	return run(t, s, "", options)
}

// RunFile is [Run] for a .scn file.
func RunFile(t TB, path string, options ...Option) *runner.Result {
	t.Helper()
	s, err := format.ReadFile(path)
	must(t, err)
	path, err = filepath.Abs(path)
	must(t, err)
	return run(t, s, path, options)
}

// RunText is [Run] for the text of a scenario.
func RunText(t TB, text string, options ...Option) *runner.Result {
	t.Helper()
	s, err := format.Parse("scenario", []byte(text))
	must(t, err)
	return run(t, s, "", options)
}

// RunNamed is [Run] for a catalogue case or a finding.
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
	c.count = cmp.Or(c.count, defaultSweepSeeds)
	d := c.design(t, nil)
	c.eachSeed(t, "", d, &runner.Caveats{}, func(_ TB, seed uint64) *trial { return c.seeded(d, seed, level) })
}

// run implements Run. name is the argument that selects s on the command line, or "" if there is none.
func run(t TB, s *format.Scenario, name string, options []Option) *runner.Result {
	t.Helper()
	c := configure(t, options)
	d := c.design(t, s)
	if len(s.Wrong) > 0 {
		t.Logf("the scenario's wrong lines are not run; use WantViolation, or mirrorsim scenarios verify")
	}
	if c.inject != faults.None {
		c.count = cmp.Or(c.count, defaultSweepSeeds)
	}
	under := func(t TB, seed *uint64) *trial {
		t.Helper()
		x := c.trial(s, d)
		x.file = name
		command := runner.Reproduce(name, d, seed)
		if seed != nil && c.inject != faults.None {
			faulty, err := inject.Faults(s, *seed, c.inject)
			must(t, err)
			x.scenario, x.options = faulty, x.options.WithLevel(*seed, c.inject)
			command += " --inject " + c.inject.String()
		} else if seed != nil {
			x.options = x.options.WithSeed(*seed)
		}
		if name != "" && outlivesTest(name) {
			x.command = command
		}
		if seed != nil {
			x.label += fmt.Sprint(" with seed ", *seed)
		}
		return x
	}
	result, judged := c.check(t, under(t, nil))
	if !judged.found {
		c.eachSeed(t, cmp.Or(name, s.Name), d, result.Caveats(), func(t TB, seed uint64) *trial { return under(t, &seed) })
	}
	return result
}

// seeded returns the trial of a generated scenario.
func (c *config) seeded(d *runner.Design, seed uint64, level faults.Level) *trial {
	x := c.trial(generate.Generate(seed, level), d)
	x.options, x.command = x.options.WithLevel(seed, level), sweep.ReproduceSeed(d, seed, level)
	x.label = fmt.Sprintf("seed %d with faults %v", seed, level)
	return x
}

// eachSeed checks the trial of each seed until one fails or shows the wanted violation. If none does, it reports the caveats.
func (c *config) eachSeed(t TB, name string, d *runner.Design, caveats *runner.Caveats, trialOf func(t TB, seed uint64) *trial) {
	t.Helper()
	ran, found := 0, false
	for seed := c.first; seed < c.first+uint64(c.count); seed++ {
		c.subtest(t, fmt.Sprint("seed=", seed), func(t TB) {
			t.Helper()
			result, judged := c.check(t, trialOf(t, seed))
			found = judged.found
			caveats.Add(result, &seed)
			ran++
		})
		if found {
			return
		}
	}
	if ran < c.count {
		t.Logf("-run or -skip selected %d of %d seeds, so lines that tested nothing get no warning", ran, c.count)
		caveats.Add(&runner.Result{}, nil) // stands for the other seeds, in which every line may be effective
		c.checkWarnings(t, name, d, caveats)
		return
	}
	for _, name := range slices.Sorted(maps.Keys(c.known)) {
		t.Logf("%s: %s", name, checkers.Several(c.known[name], "run", "runs"))
	}
	for _, line := range caveats.PropertyLines() {
		t.Logf("%s", line)
	}
	c.checkWarnings(t, name, d, caveats)
	c.conclude(t, d.ReliesOnFixes())
}

// checkWarnings logs the warnings. In strict mode, any of them stops the test.
func (c *config) checkWarnings(t TB, name string, d *runner.Design, caveats *runner.Caveats) {
	t.Helper()
	if len(caveats.Warnings) > 0 {
		t.Logf("%s", strings.TrimSpace(explain.Warnings(name, d, caveats.Warnings, false)))
	}
	if n := len(caveats.Warnings); c.strict && c.want == "" && n > 0 {
		t.Fatalf("inconclusive: %s in strict mode", checkers.Several(n, "warning", "warnings"))
	}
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
	if note != "" {
		t.Logf("%s", strings.TrimSpace(note))
	}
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
