package brokers

import (
	"context"
	"errors"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"mirrorsim/cmd/dev/testenv"
	"mirrorsim/scenarios/brokers/internal/drive"
	"mirrorsim/scenarios/brokers/internal/outcome"
	"mirrorsim/scenarios/findings"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/runner"
	"mirrorsim/scenarios/textfile"
)

// A build stands in for brokers: it fills in what a run observed.
type build func(*drive.Run)

// simulated is the model with options as a build. The mirror function, if not nil, takes a feature away from every mirror.
func simulated(mirror func(*format.Mirror), options ...string) build {
	return func(r *drive.Run) {
		script, s := *r.Script, *r.Scenario
		script.Scenario, s.Mirrors = &s, slices.Clone(s.Mirrors)
		for i := 0; mirror != nil && i < len(s.Mirrors); i++ {
			mirror(&s.Mirrors[i])
		}
		r.Actual, r.Faults, r.Err = nil, nil, nil
		design := must(runner.Choose(nil, outcome.Revision, options))
		for _, facts := range must(script.Predict(runner.Options{Protocol: design.Config})).Trace {
			r.Actual = append(r.Actual, maps.Clone(facts))
		}
	}
}

// except is b, with a further change in the scenarios whose names begin with prefix.
func (b build) except(prefix string, change build) build {
	return func(r *drive.Run) {
		if b(r); strings.HasPrefix(r.Scenario.Name, prefix) {
			change(r)
		}
	}
}

// setFact changes a fact as the entry of an evidence file does.
func setFact(f outcome.Facts, name, value string) {
	if err := f.Load(name, value); err != nil {
		panic(err)
	}
}

func without(facts string) build {
	return func(r *drive.Run) {
		for _, f := range r.Actual {
			maps.DeleteFunc(f, func(name outcome.Name, _ outcome.Value) bool { return strings.HasPrefix(name.String(), facts) })
		}
	}
}

func refusesFailbackOf(tp string) build {
	return func(r *drive.Run) {
		for _, facts := range r.Actual {
			if facts.Text()[tp+" state"] == "MIRRORING" {
				setFact(facts, tp+" state", "FAILED")
			}
		}
	}
}

// recopies wipes the log at a failback, but stores and reports the right LME.
func recopies(r *drive.Run) {
	right := r.Actual
	simulated(nil, "marker=none")(r)
	for i, facts := range right {
		setFact(facts, "A/t-0 log", r.Actual[i].Text()["A/t-0 log"])
	}
	r.Actual = right
}

func finding(name string) *format.Scenario { return must(must(findings.Find(name)).Scenario()) }

// driverOf completes the runs of a batch one after another, as b would.
func driverOf(b build) driver {
	return func(ctx context.Context, batch *drive.Batch, _ string, o drive.Observer) error {
		for _, r := range batch.Runs {
			if ctx.Err() == nil {
				b(r)
				o.Ended(r)
			}
		}
		return nil
	}
}

func plannedFix(t *testing.T, name string) *verification {
	t.Helper()
	v, err := Options{}.planFix(t.Context(), finding(name))
	if err != nil {
		t.Fatal(err)
	}
	return v
}

// fresh returns a copy of v in which no run has ended. The copies share their predictions, which are slow to make.
func (v *verification) fresh() *verification {
	c := *v
	c.trials = nil
	for _, t := range v.trials {
		c.trials = append(c.trials, new(*t))
	}
	return &c
}

func verify(t *testing.T, v *verification, b build) *Report {
	t.Helper()
	return must(v.fresh().execute(t.Context(), &Options{driver: driverOf(b)}))
}

// recordedIn is a build as the evidence files in dir show it.
func recordedIn(dir string) build {
	return func(r *drive.Run) {
		evidence := must(outcome.ParseEvidence(must(os.ReadFile(filepath.Join(dir, r.Scenario.Name+".yaml")))))
		usual := slices.MaxFunc(evidence.Runs, func(a, b outcome.Run) int { return a.Count - b.Count })
		r.Actual, r.Faults, r.Err = must(usual.Trace(r.Script)), nil, nil
		for _, kind := range usual.Faults {
			r.Faults = append(r.Faults, drive.Fault{Kind: kind, Message: kind})
		}
	}
}

func TestFixVerdicts(t *testing.T) {
	testenv.Long(t)
	v := plannedFix(t, "retention-after-failover")
	unpatched, patched := simulated(nil, "stopped-sync=continue"), simulated(nil, "stopped-sync=skip")
	for _, test := range []struct {
		name            string
		build           build
		verdict, reason string
		exit            int
	}{
		{"unpatched", unpatched, present, "retention-after-failover: after `config t on A retention.ms=1000`, B/t retention.ms is 1000", 1},
		{"patched", patched, fixed, "runs match the model", 0},
		{"half a fix", patched.except("source-deleted", unpatched), present, "source-deleted-after-failover: ", 1},
		{"fault in a control", patched.except("control-outage", func(r *drive.Run) {
			r.Faults = []drive.Fault{{Message: "lost-write"}}
		}), broken, "lost-write", 1},
		{"control broke off", patched.except("control-outage", func(r *drive.Run) {
			r.Actual = r.Actual[:2]
			r.Err = errors.New("no quiet point")
		}), inconclusive, "no quiet point", 4},
		{"finding not judged", patched.except("retention", func(r *drive.Run) { r.Err = errors.New("no leader") }), inconclusive, "no leader", 4},
		{"unknown behavior", patched.except("retention", without("B/t-0 isr")), inconclusive, "does not match either", 4},
	} {
		report := verify(t, v, test.build)
		if (report.Fix.Symptom != "") != (test.verdict == present) {
			t.Errorf("%s: the symptom is %q", test.name, report.Fix.Symptom)
		}
		if fix := report.Fix; fix.Verdict != test.verdict || !strings.Contains(fix.Reason, test.reason) || report.Exit != test.exit {
			t.Errorf("%s: exit %d:\n%s", test.name, report.Exit, report.Text(false))
		}
	}
}

func TestControlsDetectARemovedFeature(t *testing.T) {
	testenv.Long(t)
	v := plannedFix(t, "retention-after-failover")
	for want, b := range map[string]build{
		"control-topic-sync: after `start":          simulated(func(m *format.Mirror) { m.ExcludeConfigs = []string{".*"} }),
		"control-offset-sync":                       simulated(func(m *format.Mirror) { m.NoGroups = []string{".*"} }),
		"control-discovery":                         simulated(func(m *format.Mirror) { m.Include = nil }),
		"control-failback: after `start t in back":  simulated(nil).except("control-failback", refusesFailbackOf("A/t-2")),
		"control-no-recopy: after `start t in back": simulated(nil).except("control-no-recopy", recopies),
		"control-topic-sync: after `delete":         simulated(nil, "source-deleted=stay"),
		"control-discovery: after `stop":            simulated(nil, "marker=none"),
		"control-transactions":                      simulated(nil, "open-transactions=leave"),
		"control-outage":                            simulated(nil).except("control-outage", simulated(nil, "failure-state=in-place")),
	} {
		report := verify(t, v, b)
		if report.Fix.Verdict != broken || !strings.HasPrefix(report.Fix.Reason, want) || report.Exit != 1 {
			t.Errorf("want %s to be broken:\n%s", want, report.Text(false))
		}
	}
}

func TestFixedListsWhatItDidNotTest(t *testing.T) {
	testenv.Long(t)
	v := plannedFix(t, "stop-that-runs-again")
	text := verify(t, v, simulated(nil, v.options...)).Text(false)
	_, untested, _ := strings.Cut(text, "): fixed\n")
	for _, want := range []string{"the variant own-epoch-recorded: " + finding("own-epoch-recorded").Title.Text, "races"} {
		if !strings.Contains(untested, want) || !strings.Contains(text, "variant own-epoch-recorded: not run: line ") {
			t.Errorf("want %q among the untested:\n%s", want, text)
		}
	}
}

// The run first differs in its LME, which is not what the finding is about. Two variants cannot run on brokers.
func TestAFailureLeadsWithTheSymptomAndGivesNoAdvice(t *testing.T) {
	testenv.Long(t)
	text := verify(t, plannedFix(t, "failover-with-dead-source"), simulated(nil)).Text(false)
	for _, want := range []string{
		"): still present\n  Failover is refused when the source is dead: B/t-0 is FAILED and cannot reach its source A",
		"\n  failover-with-dead-source: after `stop t in m`, B/t-0 lme is none",
		"topic t cannot exist on two clusters from the start\n",
	} {
		if !strings.Contains(text, want) {
			t.Errorf("want %q in:\n%s", want, text)
		}
	}
}

func TestASymptomNamesNoOptionOfTheModel(t *testing.T) {
	r := replay(t, "../findings/evidence/failed-and-never-stopped.yaml")[0]
	simulated(nil)(r)
	got := (&trial{Check: Check{Verdict: present}, run: r}).symptom()
	if !strings.Contains(r.Compare(r.Actual).Worst, "stop-from=any") || !strings.HasSuffix(got, "cannot be stopped in that state") {
		t.Errorf("got %q for %q", got, r.Compare(r.Actual).Worst)
	}
}

func TestOnlyAScenariosAuthorGetsAdvice(t *testing.T) {
	const fact, advice = "topic t cannot exist on two clusters", "declare t on one cluster"
	s := finding("stop-during-a-recovery")
	if _, err := Run(t.Context(), []*format.Scenario{s}, Options{}); err == nil || !strings.Contains(err.Error(), advice) {
		t.Errorf("Run: %v", err)
	}
	_, err := VerifyFix(t.Context(), s, Options{})
	if err == nil || !strings.Contains(err.Error(), fact) || strings.Contains(err.Error(), advice) {
		t.Errorf("VerifyFix: %v", err)
	}
}

func TestVariantsNeedTheSamePatch(t *testing.T) {
	for _, test := range []struct {
		finding, other string
		want           bool
	}{
		{"cut-into-a-gap", "gap-after-a-restart", true},
		{"gap-on-a-follower", "cut-into-a-gap", true},
		{"partition-added-at-the-old-source", "partition-added-then-matched", true},
		{"cut-into-a-gap", "source-that-begins-below", false},
		{"removed-replica-is-elected", "min-isr-changed-without-a-leader", false},
	} {
		isOther := func(s *format.Scenario) bool { return s.Name == test.other }
		if got := slices.ContainsFunc(variantsOf(finding(test.finding)), isOther); got != test.want {
			t.Errorf("%s is a variant of %s: %v, want %v", test.other, test.finding, got, test.want)
		}
	}
}

// Each build has the whole fix, except in the one code path that a variant reaches.
func TestAFixOfSomeCodePathsIsStillPresent(t *testing.T) {
	testenv.Long(t)
	for name, paths := range map[string]map[string]string{
		"cut-into-a-gap":                    {"gap-after-a-restart": "divergence=truncate", "gap-on-a-follower": "divergence=truncate"},
		"partition-added-at-the-old-source": {"partition-added-then-matched": "lookup-missing=minus-one source-lacks=keep-log"},
	} {
		v := plannedFix(t, name)
		whole := v.options
		for path, lacking := range paths {
			partial := simulated(nil, slices.Concat(whole, strings.Fields(lacking))...)
			report := verify(t, v, simulated(nil, whole...).except(path, partial))
			if report.Fix.Verdict != present || !strings.HasPrefix(report.Fix.Reason, path) {
				t.Errorf("without the fix in %s:\n%s", path, report.Text(false))
			}
		}
	}
}

// The recorded builds pass their finding as it is written. One retries a single ABORT marker in each partition. The other skips the
// sync only when every topic of the mirror is stopped.
func TestAFixForOnlyOneOfSeveralIsStillPresent(t *testing.T) {
	testenv.Long(t)
	for name, widened := range map[string]string{
		"abort-that-failed":        "abort-that-failed-widened",
		"retention-after-failover": "partitions-synced-after-failover-widened",
	} {
		v := plannedFix(t, name)
		report := verify(t, v, simulated(nil, v.options...).except(widened, recordedIn("testdata/patched")))
		if f := report.Fix; f.Verdict != present || !strings.HasPrefix(f.Reason, widened) ||
			!strings.HasPrefix(f.Symptom, finding(strings.TrimSuffix(widened, "-widened")).Title.Text) {
			t.Error(report.Text(false))
		}
	}
}

func TestAKafkaBugIsVerifiedWithoutMirrors(t *testing.T) {
	testenv.Long(t)
	v := plannedFix(t, "min-isr-changed-without-a-leader")
	if slices.ContainsFunc(v.runs(), func(r *drive.Run) bool { return len(r.Scenario.Mirrors) > 0 }) || v.find(control, pending) == nil {
		t.Error("want a control, and no run that needs cluster mirroring")
	}
	for want, b := range map[string]build{present: simulated(nil), fixed: simulated(nil, v.options...)} {
		report := verify(t, v, b)
		if report.Fix.Verdict != want || want == present && !strings.Contains(report.Fix.Reason, "A/t-0 is absent or has no leader") {
			t.Errorf("want %s:\n%s", want, report.Text(false))
		}
	}
}

func TestVerifyStopsWhenTheAnswerIsCertain(t *testing.T) {
	testenv.Long(t)
	var lines []string
	o := &Options{driver: driverOf(simulated(nil, "stopped-sync=continue")), Ended: func(line string) { lines = append(lines, line) }}
	report := must(plannedFix(t, "retention-after-failover").execute(t.Context(), o))
	if len(lines) != 1 || lines[0] != "finding retention-after-failover: still present" {
		t.Errorf("printed %q", lines)
	}
	text := report.Text(false)
	if report.Exit != 1 || len(report.Runs) != 1 || !strings.Contains(text, "control-outage: not run: the answer was already certain") {
		t.Error(text)
	}
}

func TestAnInterruptionKeepsTheResultsAndIsNoPass(t *testing.T) {
	testenv.Long(t)
	interrupted := func(run func(context.Context, Options) (*Report, error)) *Report {
		ctx, interrupt := context.WithCancel(t.Context())
		defer interrupt()
		report, err := run(ctx, Options{driver: driverOf(simulated(nil)), Ended: func(string) { interrupt() }})
		if !errors.Is(err, context.Canceled) || report == nil || len(report.Runs) != 1 || report.Exit != 4 {
			t.Fatalf("error %v, report %+v", err, report)
		}
		return report
	}
	report := interrupted(func(ctx context.Context, o Options) (*Report, error) {
		return VerifyFix(ctx, finding("retention-after-failover"), o)
	})
	if f := report.Fix; f.Verdict != inconclusive || f.Checks[0].Verdict != passed || f.Checks[1].Verdict != notRun {
		t.Error(report.Text(false))
	}
	report = interrupted(func(ctx context.Context, o Options) (*Report, error) {
		return Run(ctx, load("testdata/failback.scn", "testdata/failback-of-two-partitions.scn"), o)
	})
	text := report.Text(false)
	if !strings.Contains(text, "failback: brokers passed") || !strings.Contains(text, "Not finished: 1 of 2 runs") {
		t.Error(text)
	}
}

func TestAnEditOfTheEvidenceIsKept(t *testing.T) {
	keep := t.TempDir()
	file := keep + "/" + outageFinding + ".yaml"
	edited := false
	editOnce := func(string) {
		if !edited {
			edited = os.WriteFile(file, []byte("mine"), 0o644) == nil
		}
	}
	o := Options{driver: driverOf(simulated(nil)), Keep: keep, Runs: 2, Ended: editOnce}
	_, err := Run(t.Context(), []*format.Scenario{finding(outageFinding)}, o)
	changed, ok := errors.AsType[*textfile.ChangedError](err)
	if text := string(must(os.ReadFile(file))); !ok || text != "mine" {
		t.Fatalf("the file has %.40q, and the error is %v", text, err)
	}
	if runs := must(outcome.ParseEvidence(must(os.ReadFile(changed.SavedAs)))).Runs; runs[0].Count != 2 {
		t.Errorf("%s has %+v, want both runs", changed.SavedAs, runs)
	}
}

func TestAPartitionWithoutALeaderIsShown(t *testing.T) {
	outage := finding("min-isr-changed-without-a-leader")
	report := must(Run(t.Context(), []*format.Scenario{outage}, Options{driver: driverOf(simulated(nil))}))
	if text := report.Text(true); !regexp.MustCompile(`fault heal a1\n +A/t-0 leader +none +none\n`).MatchString(text) {
		t.Error(text)
	}
}

func TestAListedDifferenceIsNotAFix(t *testing.T) {
	testenv.Long(t)
	v := plannedFix(t, "two-way-patterns")
	report := verify(t, v, simulated(nil, "discovery=skip-copies").except("control-outage", func(r *drive.Run) {
		r.Actual = r.Actual[:3]
		setFact(r.Actual[2], "B/t-0 state", "FAILED")
		setFact(r.Actual[2], "B/t-0 log", "empty")
		setFact(r.Actual[2], "B/t-0 offsets", "start=1 lso=1 hw=1")
	}))
	if fix := report.Fix; fix.Verdict != inconclusive || !strings.Contains(fix.Reason, "skips to its source's log start offset") {
		t.Error(report.Text(false))
	}
}

func TestInvisibleFixStartsNoBrokers(t *testing.T) {
	report := must(VerifyFix(t.Context(), finding("epoch-reused-after-a-restart"), Options{KafkaHome: "no-such"}))
	if report.Exit != 4 || report.Fix.Verdict != inconclusive || !strings.Contains(report.Fix.Reason, "cannot be seen from outside") {
		t.Error(report.Text(false))
	}
	for want, s := range map[string]*format.Scenario{
		"names no fix":          load("testdata/failback.scn")[0],
		"cannot run on brokers": finding("moved-producer-id"),
	} {
		if _, err := VerifyFix(t.Context(), s, Options{}); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %q", s.Name, err, want)
		}
	}
}

// The recorded prototype still has every flaw that was reproduced on it, and the model with the documented fix does not.
func TestEveryReproducedFindingCanBeVerified(t *testing.T) {
	testenv.Long(t)
	for _, file := range findings.All() {
		if s := finding(file.Name); s.Finding.Upstream != "reproduced" || restsOnItsSteps(s) || hasOwnEvidence(s) {
			continue
		}
		t.Run(file.Name, func(t *testing.T) {
			t.Parallel()
			v := plannedFix(t, file.Name)
			if report := verify(t, v, simulated(nil, v.options...)); report.Fix.Verdict != fixed {
				t.Fatalf("with the fix:\n%s", report.Text(false))
			}
			if report := verify(t, v, recordedIn("../findings/evidence")); report.Fix.Verdict != present {
				t.Errorf("as recorded:\n%s", report.Text(true))
			}
		})
	}
}

func TestPrototypePassesTheControls(t *testing.T) {
	testenv.Long(t)
	for _, path := range append(must(filepath.Glob("evidence/*")), "testdata/failback-of-two-partitions.yaml") {
		if report := reportOn(replay(t, path)...); report.Exit != 0 {
			t.Error(report.Text(true))
		}
	}
}
