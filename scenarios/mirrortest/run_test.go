package mirrortest

import (
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"os/exec"
	"regexp"
	"runtime"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"mirrorsim/checkers"
	"mirrorsim/cmd/dev/testenv"
	"mirrorsim/faults"
	"mirrorsim/model/event"
	"mirrorsim/model/protocol"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/generate"
	"mirrorsim/scenarios/runner"
	"mirrorsim/scenarios/sweep"
)

const failback = "testdata/failback.scn"

// recorder captures the output of a test that is meant to fail.
type recorder struct {
	rapid.TB
	log       strings.Builder
	failed    bool
	announced strings.Builder
}

func (r *recorder) Logf(f string, args ...any)   { fmt.Fprintf(&r.log, f+"\n", args...) }
func (r *recorder) Errorf(f string, args ...any) { r.Logf(f, args...); r.failed = true }
func (r *recorder) Fatalf(f string, args ...any) { r.Errorf(f, args...); r.FailNow() }
func (r *recorder) FailNow()                     { runtime.Goexit() }
func (r *recorder) Failed() bool                 { return r.failed }

// failureOf returns the output of test, which must fail.
func failureOf(t *testing.T, test func(*recorder)) string {
	t.Helper()
	t.Setenv("TMPDIR", t.TempDir())
	r, done := &recorder{TB: t}, make(chan struct{})
	announcements = &r.announced
	announced.Clear()
	defer func() { announcements = os.Stdout }()
	go func() {
		defer close(done)
		test(r)
	}()
	<-done
	if !r.failed {
		t.Fatalf("the test passed:\n%s", &r.log)
	}
	return r.log.String()
}

// saved returns the minimized scenario that a failure report names.
func saved(t *testing.T, report string) *format.Scenario {
	t.Helper()
	match := regexp.MustCompile(`(?:mirrorsim run|saved as) '?(.*mirrortest-\d+\.scn)`).FindStringSubmatch(report)
	if match == nil {
		t.Fatalf("no saved scenario in:\n%s", report)
	}
	text, err := os.ReadFile(match[1])
	must(t, err)
	if !strings.Contains(report, "[rapid] failed") && !strings.Contains(report, "Minimized scenario:\n\n"+string(text)) {
		t.Errorf("the saved scenario is not the printed one:\n%s", report)
	}
	s, err := format.Parse(match[1], text)
	must(t, err)
	return s
}

func TestFailureReproduces(t *testing.T) {
	report := failureOf(t, func(r *recorder) { RunNamed(r, "f4", Protocol("start-stop", "marker=none")) })
	for _, want := range []string{"-run '^TestFailureReproduces$'", "mirrorsim run F4 --protocol start-stop", "--set marker=none"} {
		if !strings.Contains(report, want) {
			t.Errorf("missing %q in:\n%s", want, report)
		}
	}
	property := regexp.MustCompile(`VIOLATED (\S+) \(logs diverged\): `).FindStringSubmatch(report)
	if property == nil {
		t.Fatalf("no line names the property in:\n%s", report)
	}
	Run(t, saved(t, report), WantViolation(property[1]))
}

func TestSeedIsTheSweepsSeed(t *testing.T) {
	var got, want []uint64
	hash := runner.Invariant{Name: "hash", NewCheck: func() runner.EventCheck {
		got = append(got, 0)
		return func(_ *checkers.Ledger, e *event.Event) error {
			got[len(got)-1] = e.Mix(got[len(got)-1])
			return nil
		}
	}}
	_, err := sweep.Sweep(t.Context(), sweep.SweepOptions{Start: 5, Count: 2, Jobs: 1, Level: faults.Light,
		Designs: []*runner.Design{{Revision: "hardened"}}, Invariants: []runner.Invariant{hash}})
	must(t, err)
	want, got = slices.Compact(got), nil // a sweep runs some seeds twice
	Sweep(t, faults.Light, SeedRange(5, 2), Protocol("hardened"), Invariants(hash))
	if len(got) != 2 || !slices.Equal(got, want) {
		t.Errorf("histories hash to %x, want %x", got, want)
	}
}

func TestStatefulInvariantIsMinimized(t *testing.T) {
	oneWrite := Invariants(runner.Invariant{Name: "one-write", NewCheck: func() runner.EventCheck {
		writes := 0
		return func(_ *checkers.Ledger, e *event.Event) error {
			if e.Kind == event.ProduceReturned {
				if writes++; writes > 1 {
					return errors.New("second write")
				}
			}
			return nil
		}
	}})
	report := failureOf(t, func(r *recorder) { RunFile(r, failback, oneWrite) })
	s := saved(t, report)
	if len(s.Steps) != 1 || strings.Contains(report, "mirrorsim run") {
		t.Errorf("want one step, and no command that lacks the invariant:\n%s", report)
	}
	Run(t, s, oneWrite, WantViolation("one-write"))
}

func TestWantViolationLogsTheOtherViolations(t *testing.T) {
	fail := func(*checkers.Ledger, *event.Event) error { return io.EOF }
	r := &recorder{TB: t}
	RunNamed(r, "F1", Invariant("wanted", fail), Invariant("other", fail), WantViolation("wanted"))
	if log := r.log.String(); !strings.Contains(log, "other is violated too") || strings.Contains(log, "wanted is violated too") {
		t.Errorf("the log is:\n%s", log)
	}
}

func TestDefaultRulesChangeNothing(t *testing.T) {
	epoch := func(in protocol.StopInput) int32 { return in.Default }
	rules := &protocol.Rules{LastMirroredEpoch: epoch, BumpEpoch: epoch,
		TruncationOffset: func(in protocol.TruncationInput) int64 { return in.Default }}
	for seed, revision := range []string{"add-remove", "start-stop", "aligned", "first", "hardened"} {
		s := generate.Generate(uint64(seed), faults.Light)
		config, err := protocol.Revision(revision)
		must(t, err)
		want, err := runner.Run(s, runner.Options{Protocol: config})
		must(t, err)
		config.Rules = rules
		got, err := runner.Run(s, runner.Options{Protocol: config})
		must(t, err)
		if got.Hash != want.Hash {
			t.Errorf("%s: the history changed", revision)
		}
	}
}

func TestWrongRulesAreCaught(t *testing.T) {
	for _, c := range []struct {
		name, property string
		rules          protocol.Rules
	}{
		{"no epoch recorded", "position-durable", protocol.Rules{LastMirroredEpoch: func(protocol.StopInput) int32 { return -5 }}},
		{"no bump", "era-boundary", protocol.Rules{BumpEpoch: func(in protocol.StopInput) int32 { return in.LeaderEpoch }}},
		{"negative offset", "exact-cut", protocol.Rules{TruncationOffset: func(protocol.TruncationInput) int64 { return -9 }}},
	} {
		t.Run(c.name, func(t *testing.T) { RunNamed(t, "F1", Rules(c.rules), WantViolation(c.property)) })
	}
}

func TestBadInput(t *testing.T) {
	pass := func(*checkers.Ledger, *event.Event) error { return nil }
	for want, test := range map[string]func(*recorder){
		"declares no cluster":        func(r *recorder) { Run(r, &format.Scenario{}) },
		"cluster NAME brokers=N":     func(r *recorder) { RunText(r, "scenario s\nwait 1s\n") },
		"scenario is nil":            func(r *recorder) { Run(r, nil, nil) },
		"missing.scn":                func(r *recorder) { RunFile(r, "missing.scn") },
		"scenario:2":                 func(r *recorder) { RunText(r, "scenario x\nbogus") },
		"F99":                        func(r *recorder) { RunNamed(r, "F99") },
		"hardend":                    func(r *recorder) { Sweep(r, faults.None, Protocol("hardend")) },
		"unknown fault level":        func(r *recorder) { Sweep(r, 99) },
		"faults of level none":       func(r *recorder) { RunFile(r, failback, Inject(faults.None)) },
		"Inject is for written":      func(r *recorder) { Sweep(r, faults.Light, Inject(faults.Light)) },
		"at least one rule":          func(r *recorder) { CheckRules(r, protocol.Rules{}) },
		"does not support Strict":    func(r *recorder) { CheckRules(r, neverTruncate, Strict()) },
		"did you mean log-matching?": func(r *recorder) { RunFile(r, failback, WantViolation("log-maching")) },
		"did you mean my-check?":     func(r *recorder) { RunFile(r, failback, WantViolation("my-chek"), Invariant("my-check", pass)) },
		`harm "leader-contract"`:     func(r *recorder) { RunFile(r, failback, WantViolation(runner.LeaderContract)) },
		"0 seeds":                    func(r *recorder) { Sweep(r, faults.None, Seeds(0)) },
		"2 seeds":                    func(r *recorder) { Sweep(r, faults.None, SeedRange(maxSeed, 2)) },
		"has no check":               func(r *recorder) { RunFile(r, failback, Invariant("x", nil)) },
		"has no name":                func(r *recorder) { RunFile(r, failback, Invariant("", pass)) },
		"another property":           func(r *recorder) { RunFile(r, failback, Invariant("durability", pass)) },
		"no run violated durability": func(r *recorder) { RunFile(r, failback, WantViolation("durability")) },
	} {
		if got := failureOf(t, test); !strings.Contains(got, want) {
			t.Errorf("got %q, want %q in it", got, want)
		}
	}
}

func TestRapidShrinksToFewSteps(t *testing.T) {
	testenv.Long(t)
	setFlag(t, "rapid.seed", "2000")
	setFlag(t, "rapid.nofailfile", "true")
	setFlag(t, "rapid.shrinktime", "5m") // so that the result does not depend on machine load
	var last *format.Scenario
	report := failureOf(t, func(r *recorder) {
		rapid.Check(r, func(t *rapid.T) {
			last = Scenarios(faults.Swarm).Draw(t, "scenario")
			Run(t, last, Protocol("add-remove"))
		})
	})
	t.Logf("%d steps after rapid, %d after minimizing", len(last.Steps), len(saved(t, report).Steps))
	if len(last.Steps) > 12 {
		t.Errorf("want at most 12 steps:\n%s", report)
	}
}

func setFlag(t *testing.T, name, value string) {
	old := flag.Lookup(name).Value.String()
	must(t, flag.Set(name, value))
	t.Cleanup(func() { must(t, flag.Set(name, old)) })
}

func TestManualListsTestedCode(t *testing.T) {
	page, err := os.ReadFile("../../docs/go-testing.md")
	must(t, err)
	implementing, err := os.ReadFile("../../docs/implementing.md")
	must(t, err)
	page = append(page, implementing...)
	code, err := os.ReadFile("usage_test.go")
	must(t, err)
	listings := regexp.MustCompile("(?s)```go\n((?:func |import \\().*?)```").FindAllStringSubmatch(string(page), -1)
	if len(listings) == 0 {
		t.Fatal("the page has no listings")
	}
	for _, listing := range listings {
		if !strings.Contains(string(code), listing[1]) {
			t.Errorf("not in usage_test.go:\n%s", listing[1])
		}
	}
}

func TestPassSaysIfNoBrokerRunsTheRevision(t *testing.T) {
	for revision, want := range map[string]bool{"first": true, "hardened": true, "aligned": false} {
		r := &recorder{TB: t}
		if RunNamed(r, "F1", Protocol(revision)); strings.Contains(r.log.String(), "No broker runs "+revision) != want {
			t.Errorf("%s:\n%s", revision, &r.log)
		}
	}
}

func TestStrict(t *testing.T) {
	const text = "scenario s\norigin minimized\ncluster A brokers=2\nfault pause a1 for 1h\n" // a runbook would not pass without Strict either
	lenient := &recorder{TB: t}
	RunText(lenient, text, Seeds(2))
	strict := failureOf(t, func(r *recorder) { RunText(r, text, Seeds(2), Strict()) })
	for _, log := range []string{lenient.log.String(), strict} {
		if strings.Count(log, "s:4: warning") != 1 || !strings.Contains(log, "Not exercised: ") {
			t.Errorf("want one warning and the unexercised properties:\n%s", log)
		}
	}
	RunText(t, text+"live\n", Seeds(2), Strict())
	if log := failureOf(t, func(r *recorder) { Sweep(r, faults.Light, Strict()) }); !strings.Contains(log, "written scenarios") {
		t.Error(log)
	}
}

// The test runs itself in a child process, in which -run selects one of two seeds.
func TestHarmStandsIfOnlySomeSeedsAreSelected(t *testing.T) {
	const stepsVariable = "MIRRORTEST_STEPS"
	if steps := os.Getenv(stepsVariable); steps != "" {
		const setup = "scenario s\norigin minimized\ncluster A brokers=2\nclient p producer on A\ntopic t on A partitions=1 replicas=2\n"
		RunText(t, setup+steps, Seeds(2), Strict())
		return
	}
	self, err := os.Executable()
	must(t, err)
	for steps, wantFailure := range map[string]bool{"fault pause a1 for 1h\n": false, "config t on A retention.ms=x\n": true} {
		child := exec.CommandContext(t.Context(), self, "-test.run=^"+t.Name()+"$/^seed=1$")
		child.Env = append(os.Environ(), stepsVariable+"="+steps)
		out, err := child.CombinedOutput()
		if (err != nil) != wantFailure || strings.Contains(string(out), "1 warning in strict mode") != wantFailure {
			t.Errorf("%s: %v\n%s", steps, err, out)
		}
	}
}

func TestProtocolOptionsCombine(t *testing.T) {
	const first, second = "stop-from=any", "abort-failure=retry"
	for _, c := range []struct {
		later    Option
		revision string
		sets     []string
	}{
		{Protocol("", second), "aligned", []string{first, second}},
		{Protocol("aligned", second), "aligned", []string{first, second}},
	} {
		if got := configure(t, []Option{Protocol("aligned", first), c.later}); got.revision != c.revision || !slices.Equal(got.sets, c.sets) {
			t.Errorf("got %s %q, want %s %q", got.revision, got.sets, c.revision, c.sets)
		}
	}
}

func TestPassSaysThatWrongLinesAreNotRun(t *testing.T) {
	r := &recorder{TB: t}
	RunNamed(r, "cut-into-a-gap")
	wantAll(t, r.log.String(), "wrong lines are not run")
}
