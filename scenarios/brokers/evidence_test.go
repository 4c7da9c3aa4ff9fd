package brokers

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/brokers/drive"
	"mirrorsim/scenarios/internal/brokers/outcome"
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
	model := must((&Options{Sets: sets}).plan(load(scenario)))[0].Model
	for _, run := range must(outcome.ParseEvidence(must(os.ReadFile(path)))).Runs {
		trace, err := run.Trace(model.Script)
		if err != nil {
			t.Fatal(err)
		}
		for range run.Count {
			runs = append(runs, &drive.Run{Model: model, Actual: trace})
		}
	}
	return runs
}

func reportOn(runs ...*drive.Run) *Report {
	var results []Result
	for _, r := range runs {
		results = append(results, newResult(r, ""))
	}
	return newReport("recorded", results)
}

// Brokers have races that the model's default schedule does not, so two runs in three must agree.
func TestModelAgreesWithEvidence(t *testing.T) {
	for _, path := range append(must(filepath.Glob("testdata/*.yaml")), must(filepath.Glob("../findings/evidence/*.yaml"))...) {
		t.Run(filepath.Base(path), func(t *testing.T) {
			report, agreed := reportOn(replay(t, path)...), 0
			for _, r := range report.Runs {
				if r.Model == agrees || r.Model == listed {
					agreed++
				}
			}
			if agreed == 0 || 3*agreed < 2*len(report.Runs) {
				t.Error(report.Text(false))
			}
		})
	}
}

func TestWrongOptionIsAModelDifference(t *testing.T) {
	report := reportOn(replay(t, "testdata/failback.yaml", "marker=none")...)
	if r := report.Runs[0]; report.Exit != 1 || r.Model != differs || r.Brokers == faulty || !strings.Contains(report.Text(false), "<- first difference") {
		t.Errorf("exit %d:\n%s", report.Exit, report.Text(true))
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
		{"other offset", func(r *drive.Run) { r.Actual[5]["B/t-0 group g"] = "2" }, inconclusive, differs, 1},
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
