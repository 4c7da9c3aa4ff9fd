package brokers

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"mirrorsim/cmd/dev/pages/repro"
	"mirrorsim/cmd/dev/testenv"
	"mirrorsim/scenarios/brokers/internal/drive"
	"mirrorsim/scenarios/brokers/internal/outcome"
	"mirrorsim/scenarios/findings"
	"mirrorsim/scenarios/format"
)

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

func load(paths ...string) (scenarios []*format.Scenario) {
	for _, path := range paths {
		scenarios = append(scenarios, must(format.Parse(path, must(os.ReadFile(path)))))
	}
	return scenarios
}

// replay returns the runs in an evidence file. Its scenario is beside it, or above a directory named evidence.
func replay(t *testing.T, path string, sets ...string) (runs []*drive.Run) {
	t.Helper()
	scenario := strings.NewReplacer("evidence/", "", ".yaml", ".scn").Replace(filepath.ToSlash(path))
	model := must((&Options{Sets: sets}).plan(t.Context(), load(scenario)))[0].Model
	evidence := must(outcome.ParseEvidence(must(os.ReadFile(path))))
	for _, run := range evidence.Runs {
		trace, err := run.Trace(model.Script)
		if err != nil {
			t.Fatal(err)
		}
		r := &drive.Run{Model: model, Kafka: evidence.Kafka, Actual: trace}
		for _, kind := range run.Faults {
			r.Faults = append(r.Faults, drive.Fault{Kind: kind, Message: kind})
		}
		if run.Unjudged {
			r.Err = errors.New("the run was not judged")
		}
		runs = append(runs, slices.Repeat([]*drive.Run{r}, run.Count)...)
	}
	return runs
}

func reportOn(runs ...*drive.Run) *Report {
	var results []Result
	for i, r := range runs {
		if i > 0 && r == runs[i-1] { // replay repeats identical runs
			results = append(results, results[i-1])
		} else {
			results = append(results, newResult(r, ""))
		}
	}
	return newReport("recorded", results)
}

// Brokers have races that the model's default schedule does not, so two runs in three must agree.
func TestModelAgreesWithEvidence(t *testing.T) {
	testenv.Long(t)
	for _, path := range append(must(filepath.Glob("testdata/*.yaml")), must(filepath.Glob("../findings/evidence/*.yaml"))...) {
		t.Run(filepath.Base(path), func(t *testing.T) {
			runs := replay(t, path)
			report, agreed := reportOn(runs...), 0
			for _, r := range report.Runs {
				if r.Model == agrees || r.Model == listed {
					agreed++
				}
			}
			if kafka := runs[0].Kafka; !strings.HasSuffix(kafka, " d9454425e8") {
				t.Errorf("it was recorded on Kafka %s", kafka)
			}
			if agreed == 0 || 3*agreed < 2*len(report.Runs) {
				t.Error(report.Text(false))
			}
		})
	}
}

// restsOnItsSteps reports whether a finding's evidence is a recording of package repro: it needs no mirror, or brokers refuse its scenario.
func restsOnItsSteps(s *format.Scenario) bool {
	_, refused := outcome.NewScript(s)
	return s.Finding.Class == "kafka" || refused != nil && repro.Recorded(s.Name)
}

// hasOwnEvidence reports whether a finding needs a race or a fault that this package cannot set up. Package pages checks the
// transcripts that show it.
func hasOwnEvidence(s *format.Scenario) bool { return findings.Paragraph(s, "Runs") != "" }

func TestTranscriptsShowTheStoppedOffsetSync(t *testing.T) {
	result := regexp.MustCompile(`RESULT (cut|healed|east2 dead)(?:, \w+| after \w+| and fenced [^:]*): (\d of 9) groups`)
	got := map[string]int{}
	for _, name := range []string{"run-1", "run-2", "run-3"} {
		text := must(os.ReadFile("../findings/evidence/one-unreachable-broker-stops-offset-sync/" + name + ".txt"))
		for _, match := range result.FindAllStringSubmatch(string(text), -1) {
			got[match[1]+": "+match[2]]++
		}
	}
	if diff := cmp.Diff(map[string]int{"cut: 0 of 9": 5, "healed: 9 of 9": 5, "east2 dead: 9 of 9": 3}, got); diff != "" {
		t.Errorf("the results, and how often each occurred (-want +got):\n%s", diff)
	}
}

// Each transcript has the output of the prototype's describe command, after 8 records have followed the first 6 on the source.
func TestTranscriptsShowTheStaleSourceLeader(t *testing.T) {
	const stuck, caughtUp = "all all-left 0 6 6 0 MIRRORING", "all all-left 0 14 14 0 MIRRORING"
	runs := map[string]string{"run-1": stuck, "run-2": stuck, "run-3": stuck, "run-4-with-a-fix": caughtUp, "control": caughtUp}
	for name, want := range runs {
		text := string(must(os.ReadFile("../findings/evidence/stale-source-leader/" + name + ".txt")))
		_, afterWrites, _ := strings.Cut(text, "source ends [14]")
		untouched, _, _ := strings.Cut(afterWrites, "HEAL")
		untouched, _, _ = strings.Cut(untouched, " --stop ")
		if last := strings.LastIndex(untouched, "all all-left "); last < 0 || !strings.HasPrefix(untouched[last:], want) {
			t.Errorf("%s: the last description before the healing or a stop is not %q", name, want)
		}
	}
}

func TestARecordedSeedShowsTheDeposedFetcher(t *testing.T) {
	testenv.Long(t)
	run := replay(t, "testdata/july/deposed-fetcher.yaml")[0]
	step := slices.IndexFunc(run.Actual, func(f outcome.Facts) bool { return f.Text()["B/t-0 follower"] != "" })
	before, after := run.Actual[step-1].Text(), run.Actual[step].Text()
	leader, follower := after["B/t-0 log"], after["B/t-0 follower"]
	if before["B/t-0 state"] != "STOPPED" || after["B/t-0 state"] != "MIRRORING" || after["B/t-0 isr"] != before["B/t-0 isr"] {
		t.Errorf("want a promoted partition that returns to MIRRORING with the same ISR; got %v, then %v", before, after)
	}
	if before["B/t-0 follower"] != "" || follower == "" || follower == leader || !strings.HasPrefix(leader, follower) {
		t.Errorf("want a follower that has truncated the leader's log %q; got %q", leader, follower)
	}
}

// A finding is marked as reproduced exactly if two recorded runs in three show a violation that it names.
func TestFindingStatusComesFromEvidence(t *testing.T) {
	testenv.Long(t)
	for _, s := range load(must(filepath.Glob("../findings/*.scn"))...) {
		if restsOnItsSteps(s) || hasOwnEvidence(s) {
			continue
		}
		var runs []*drive.Run
		for _, path := range must(filepath.Glob("../findings/evidence/" + s.Name + ".yaml")) {
			runs = replay(t, path)
		}
		shown := 0
		for _, r := range reportOn(runs...).Runs {
			if slices.ContainsFunc(s.Wrong, func(w format.Wrong) bool {
				return w.Revision == outcome.Revision && slices.Contains(r.Reproduced, w.Property)
			}) {
				shown++
			}
		}
		if (s.Finding.Upstream == "reproduced") != (len(runs) >= 3 && 3*shown >= 2*len(runs)) {
			t.Errorf("%s has upstream=%s, but %d of %d recorded runs reproduce it", s.Name, s.Finding.Upstream, shown, len(runs))
		}
	}
}

func TestCorrectFailbackPassesEveryRun(t *testing.T) {
	if report := reportOn(replay(t, "testdata/failback.yaml")...); report.Exit != 0 || len(report.Runs) < 3 {
		t.Error(report.Text(false))
	}
}

func TestOnlyARecoveryRestartsACopyWithoutRetries(t *testing.T) {
	report := reportOn(replay(t, "testdata/recover.yaml")...)
	steps := report.Runs[0].Steps
	i := slices.IndexFunc(steps, func(s Step) bool { return s.Do == "recover t in m" })
	if report.Exit != 0 || steps[i-1].Brokers["B/t-0 state"] != "FAILED" || steps[i].Brokers["B/t-0 state"] != "MIRRORING" {
		t.Error(report.Text(true))
	}
}

func TestAnInterruptionEndsThePlanning(t *testing.T) {
	ctx, interrupt := context.WithCancel(t.Context())
	interrupt()
	const century = "scenario x\ncluster A brokers=1\ncluster B brokers=1\ntopic t on A partitions=1 replicas=1\nmirror m from A to B\n" +
		"start t in m\nwait 876000h\n"
	s := must(format.Parse("x.scn", []byte(century)))
	if _, err := Run(ctx, []*format.Scenario{s}, Options{}); !errors.Is(err, context.Canceled) {
		t.Errorf("got %v", err)
	}
}

func TestWrongOptionIsAModelDifference(t *testing.T) {
	testenv.Long(t)
	report := reportOn(replay(t, "testdata/failback.yaml", "marker=none")...)
	r := report.Runs[0]
	marked := strings.Contains(report.Text(false), "<- first difference")
	if report.Exit != 1 || r.Model != differs || r.Brokers == faulty || !marked {
		t.Errorf("exit %d:\n%s", report.Exit, report.Text(true))
	}
}

// With this option, the model never answers the last commit of seed 2071.
func TestUnpredictedSeedDoesNotStopTheOthers(t *testing.T) {
	testenv.Long(t)
	o := Options{Seeds: []uint64{2071, 2}, Sets: []string{"stopped-sync=continue"}}
	if runs := must(o.plan(t.Context(), nil)); len(runs) != 1 || newReport("", o.unpredicted).Exit != 4 {
		t.Errorf("%d runs, and not run: %+v", len(runs), o.unpredicted)
	}
}

func TestVerdicts(t *testing.T) {
	for _, test := range []struct {
		name           string
		change         func(*drive.Run)
		brokers, model string
		exit           int
	}{
		{"as recorded", func(*drive.Run) {}, passed, agrees, 0},
		{"fault", func(r *drive.Run) { r.Faults = []drive.Fault{{Message: "lost-write"}} }, faulty, agrees, 1},
		{"other offset", func(r *drive.Run) { setFact(r.Actual[5], "B/t-0 group g", "2") }, inconclusive, differs, 1},
		{"not judged", func(r *drive.Run) { r.Err = errors.New("no leader") }, inconclusive, agrees, 4},
		{"broke off", func(r *drive.Run) { r.Actual, r.Err = r.Actual[:3], errors.New("no quiet point") }, inconclusive, inconclusive, 4},
	} {
		run := replay(t, "testdata/failback.yaml")[0]
		test.change(run)
		if report := reportOn(run); report.Exit != test.exit || report.Runs[0].Brokers != test.brokers || report.Runs[0].Model != test.model {
			t.Errorf("%s: exit %d:\n%s", test.name, report.Exit, report.Text(false))
		}
	}
}

// Version 1 of the evidence format, as release 8dd45c1 wrote it, is read without loss and still replays.
func TestReleasedEvidenceOpensWhole(t *testing.T) {
	const path = "../../cmd/mirrorsim/testdata/8dd45c1/evidence.yaml"
	released := must(os.ReadFile(path))
	_, want, _ := strings.Cut(string(released), "\n") // the schema version may grow
	if _, got, _ := strings.Cut(string(must(must(outcome.ParseEvidence(released)).Marshal())), "\n"); got != want {
		t.Errorf("%s is read as:\n%s", path, got)
	}
	if report := reportOn(replay(t, path)...); report.Exit != 0 || len(report.Runs) != 1 {
		t.Error(report.Text(true))
	}
}

// The recorded build accepts a stop in FAILED, but its pending retry then takes the partition out of STOPPED.
func TestListedRaceDoesNotHideALostStop(t *testing.T) {
	report := reportOn(replay(t, "testdata/patched/stop-of-a-refused-failback.yaml", "stop-from=any", "failed-stop=at-once")...)
	if text := report.Text(false); report.Exit != 1 || !strings.Contains(text, "fault: lost-stop: A/t-0") || strings.Contains(text, "race:") {
		t.Error(text)
	}
}

func TestReproducedViolationIsExplained(t *testing.T) {
	text := reportOn(replay(t, "testdata/dr-drill.yaml")...).Text(false)
	if !strings.Contains(text, "in the model: era-boundary (only a hazard so far): B/t-0 on b0 wrote offset") {
		t.Error(text)
	}
}

// As written, false-warning pauses too early. One step at a time, the pause succeeds.
func TestWarningsComeFromTheComparedRun(t *testing.T) {
	for path, want := range map[string]string{"testdata/false-warning.yaml": "", "testdata/failback.yaml": "",
		"../findings/evidence/two-way-patterns.yaml": "READ_ONLY_TOPIC"} {
		if got := strings.Join(reportOn(replay(t, path)...).Runs[0].Warnings, "\n"); !strings.Contains(got, want) || want == "" && got != "" {
			t.Errorf("%s: got %q, want %q", path, got, want)
		}
	}
}

func TestFixedBuildWithoutOptionsGetsAHint(t *testing.T) {
	r := replay(t, "../findings/evidence/two-way-patterns.yaml")[0]
	simulated(nil, "discovery=skip-copies")(r)
	const hint = "--verify-fix; the run matches the model with: discovery=skip-copies"
	text := reportOn(r).Text(false)
	if !r.Expects(r.Actual) || !strings.Contains(text, hint) {
		t.Error(text)
	}
}
