package main

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"flag"
	"fmt"
	"math"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"testing"

	"golang.org/x/sync/errgroup"

	"mirrorsim/cmd/dev/mutants/rewrite"
	"mirrorsim/cmd/dev/overlay"
	"mirrorsim/scenarios/assess"
	"mirrorsim/scenarios/catalogue"
)

var onlyMutants = flag.String("mutants", "", "TestCatalogueKillsTheRulesMutants runs only the mutants whose name contains this `text`")

const (
	excusedFile = "cmd/dev/mutants/EXCUSED.txt"
	maxExcused  = 5
)

// unchanged is the outcome of a mutant that leaves the history of every test case as it was.
const unchanged = "unchanged"

// The catalogue is a conformance suite for the KIP's text: a mutant of the rules that changes the history of a test case under a
// revision fails `mirrorsim scenarios verify --allow-known` under that revision. No unit test takes part.
// A mutant that takes three times as long as the whole catalogue is logged as timed out, and counts neither as killed nor as alive.
func TestCatalogueKillsTheRulesMutants(t *testing.T) {
	if testing.Short() {
		t.Skip("it runs the test cases once per mutant")
	}
	root, program, all := buildConformance(t)
	excuses := readExcuses(t, root, all)
	mutants, err := choose(all, []string{*onlyMutants})
	if err != nil {
		t.Fatal(err)
	}
	survived := map[string]bool{}
	for _, revision := range []string{"add-remove", "start-stop"} {
		c := &conformance{program: program, revision: revision}
		if err := c.probe(t.Context(), t.TempDir()); err != nil {
			t.Fatal(err)
		}
		fates := make([]fate, len(mutants))
		err := inParallel(len(mutants), func(i int) (err error) {
			fates[i], err = c.judge(t.Context(), mutants[i].Index, excuses[mutants[i].Key()] != "")
			return err
		})
		if err != nil {
			t.Fatal(err)
		}
		outcomes, seconds := map[string]int{}, 0.0
		for i, f := range fates {
			m := mutants[i]
			outcomes[f.outcome]++
			seconds += f.seconds
			survived[m.Key()] = survived[m.Key()] || f.outcome == lived
			if f.outcome == lived && excuses[m.Key()] == "" {
				t.Errorf("%s:%d survives under %s; add a case or a check, or a reason to %s:\n%s\n%s",
					m.File, m.Line, revision, excusedFile, m.Key(), f.detail)
			} else if f.outcome == timedOut || *onlyMutants != "" {
				t.Logf("%s under %s: %s %s", m.Key(), revision, f.outcome, f.detail)
			}
		}
		if outcomes[killed] == 0 && *onlyMutants == "" {
			t.Errorf("no mutant was killed under %s", revision)
		}
		t.Logf("%s: %d mutants: %v, in %.0f s of CPU time", revision, len(mutants), outcomes, seconds)
	}
	for _, m := range mutants {
		if excuses[m.Key()] != "" && !survived[m.Key()] {
			t.Errorf("%s lists a mutant that needs no excuse:\n%s", excusedFile, m.Key())
		}
	}
}

// buildConformance builds internal/conformance with all mutants of the rules.
func buildConformance(t *testing.T) (root, program string, mutants []rewrite.Mutant) {
	t.Helper()
	root, err := filepath.Abs("../../..")
	if err != nil {
		t.Fatal(err)
	}
	r, err := rewrite.Rewrite(root, "mirrorsim", "model/kip1279")
	if err != nil {
		t.Fatal(err)
	}
	dir, laid := t.TempDir(), &overlay.Overlay{Root: root, Files: r.Files}
	list, err := laid.Write(dir)
	if err != nil {
		t.Fatal(err)
	}
	program = filepath.Join(dir, "conformance")
	err = laid.GoContext(t.Context(), "build", "-trimpath", "-buildvcs=false", "-overlay", list, "-o", program,
		"./cmd/dev/mutants/conformance")
	if err != nil {
		t.Fatal(err)
	}
	return root, program, r.Mutants
}

// readExcuses returns the reasons of excusedFile by mutant.
func readExcuses(t *testing.T, root string, mutants []rewrite.Mutant) map[string]string {
	t.Helper()
	text, err := os.ReadFile(filepath.Join(root, excusedFile))
	if err != nil {
		t.Fatal(err)
	}
	excuses, err := parseReasons(excusedFile, text)
	if err != nil {
		t.Fatal(err)
	}
	if len(excuses) > maxExcused {
		t.Errorf("%s lists %d mutants, want at most %d", excusedFile, len(excuses), maxExcused)
	}
	for key := range excuses {
		if !slices.ContainsFunc(mutants, func(m rewrite.Mutant) bool { return m.Key() == key }) {
			t.Errorf("%s lists a mutant that does not exist:\n%s", excusedFile, key)
		}
	}
	return excuses
}

func inParallel(n int, do func(i int) error) error {
	var group errgroup.Group
	group.SetLimit(runtime.GOMAXPROCS(0))
	for i := range n {
		group.Go(func() error { return do(i) })
	}
	return group.Wait()
}

// conformance runs the test cases under one revision.
type conformance struct {
	program, revision string
	cases             []*baseline // in the order in which a mutant meets them
	limit             float64     // the CPU seconds after which a process counts as endless
}

// baseline is a test case on the default schedule, without a mutant.
type baseline struct {
	part
	hash   string
	events int
}

// probe records each case's baseline, and checks that the catalogue passes without a mutant. It writes its notes to dir.
func (c *conformance) probe(ctx context.Context, dir string) error {
	for _, f := range catalogue.All() {
		c.cases = append(c.cases, &baseline{part: part{name: f.Name}})
	}
	err := inParallel(len(c.cases), func(i int) error {
		b := c.cases[i]
		notes := filepath.Join(dir, b.name)
		p, err := c.run(ctx, append(environment(0), rewrite.NotesVariable+"="+notes), "hash", b.name)
		if err != nil || p.status != 0 {
			return cmp.Or(err, errors.New(p.problem))
		}
		if _, err := fmt.Sscan(p.lines[0], &b.hash, &b.events); err != nil {
			return err
		}
		b.notes, err = os.ReadFile(notes)
		return err
	})
	if err != nil {
		return err
	}
	slices.SortStableFunc(c.cases, func(a, b *baseline) int { return cmp.Compare(c.cost(a), c.cost(b)) })
	p, err := c.run(ctx, environment(0), "verify", c.names()...)
	if err == nil && p.status != 0 {
		err = fmt.Errorf("the catalogue fails under %s without any mutant: %s", c.revision, p.problem)
	}
	c.limit = 3*p.seconds + spare
	return err
}

// cost orders the cases. Those with a pin come last, because confirming a pin runs every finding.
func (c *conformance) cost(b *baseline) int {
	if assess.HasPin(b.name, c.revision) {
		return math.MaxInt
	}
	return b.events
}

func (c *conformance) names() (names []string) {
	for _, b := range c.cases {
		names = append(names, b.name)
	}
	return names
}

// fate is what became of a mutant under one revision.
type fate struct {
	outcome string
	detail  string // the failure that killed it, or what a survivor changes
	seconds float64
}

// judge judges the runs whose history a mutant changes. If they pass and the mutant is not excused, it verifies the whole catalogue,
// because the mutant may still fail a wrong line.
func (c *conformance) judge(ctx context.Context, index int, excused bool) (fate, error) {
	var reached []string
	for _, b := range c.cases {
		if b.consults(index) {
			reached = append(reached, b.name+"="+b.hash)
		}
	}
	if len(reached) == 0 {
		return fate{outcome: uncovered}, nil
	}
	env := append(environment(index), fmt.Sprintf("%s=%.2f", rewrite.SecondsVariable, c.limit))
	p, err := c.run(ctx, env, "compare", reached...)
	f, changed := fate{seconds: p.seconds}, p.lines
	if err == nil && p.status == 0 && len(changed) > 0 && !excused {
		p, err = c.run(ctx, env, "verify", c.names()...)
		f.seconds += p.seconds
	}
	switch {
	case err != nil:
	case p.status == rewrite.Endless:
		f.outcome = timedOut
	case p.status != 0:
		f.outcome, f.detail = killed, p.problem
	case len(changed) == 0:
		f.outcome = unchanged
	default:
		f.outcome = lived
		f.detail, err = c.describeChange(ctx, env, slices.Sorted(slices.Values(changed)))
	}
	return f, err
}

// describeChange names the changed cases, and the first event that differs in the first of them.
func (c *conformance) describeChange(ctx context.Context, env, changed []string) (string, error) {
	without, errWithout := c.run(ctx, environment(0), "events", changed[0])
	with, errWith := c.run(ctx, env, "events", changed[0])
	const end = "the end of the run"
	want, got := append(without.lines, end), append(with.lines, end)
	i := 0
	for want[i] == got[i] && want[i] != end {
		i++
	}
	return fmt.Sprintf("changes %s\nfirst in %s:\n\twithout: %s\n\twith:    %s", strings.Join(changed, " "), changed[0], want[i], got[i]),
		cmp.Or(errWithout, errWith)
}

// process is a finished run of the program.
type process struct {
	lines   []string // of standard output
	problem string   // the first line of standard error
	status  int
	seconds float64 // of CPU time
}

// run runs a command of the program. An exit status is not an error, but being ended by a signal is.
func (c *conformance) run(ctx context.Context, env []string, command string, cases ...string) (p process, err error) {
	var out, diagnostics bytes.Buffer
	x := overlay.Interruptible(ctx, c.program, append([]string{command, c.revision}, cases...)...)
	x.Env, x.Stdout, x.Stderr = env, &out, &diagnostics
	if err, exit := x.Run(), new(exec.ExitError); err != nil && (!errors.As(err, &exit) || !exit.Exited()) {
		return p, err
	}
	p.lines = strings.FieldsFunc(out.String(), func(r rune) bool { return r == '\n' })
	p.problem, _, _ = strings.Cut(diagnostics.String(), "\n")
	p.status = x.ProcessState.ExitCode()
	p.seconds = (x.ProcessState.UserTime() + x.ProcessState.SystemTime()).Seconds()
	return p, nil
}
