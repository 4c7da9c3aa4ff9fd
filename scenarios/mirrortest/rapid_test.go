package mirrortest

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"mirrorsim/cmd/dev/testenv"
	"mirrorsim/faults"
	"mirrorsim/scenarios/format"
)

func TestRapidFailurePrintsTheMinimizedScenario(t *testing.T) {
	testenv.Long(t)
	setFlag(t, "rapid.nofailfile", "true")
	setFlag(t, "rapid.shrinktime", "1ms")
	drawn := func(option Option) func(*rapid.T) {
		return func(t *rapid.T) { Run(t, Scenarios(faults.None).Draw(t, "scenario"), option) }
	}
	for name, property := range map[string]func(*rapid.T){
		"built-in property": drawn(Protocol("aligned", "epoch-source=leader")),
		"invariant":         drawn(alwaysViolated(func() {})),
		"written scenario":  func(t *rapid.T) { RunNamed(t, "F1", Protocol("aligned", "epoch-source=leader")) },
	} {
		t.Run(name, func(t *testing.T) {
			var r *recorder
			report := failureOf(t, func(failing *recorder) { r = failing; rapid.Check(r, property) })
			out := r.announced.String() + report
			violated := regexp.MustCompile(`(?m)^(\S+) is violated$`).FindStringSubmatch(out)
			if violated == nil {
				t.Fatalf("no property is violated in:\n%s", out)
			}
			if n := strings.Count(out, violated[1]+" ("); n != 1 {
				t.Errorf("the violation is printed %d times:\n%s", n, out)
			}
			s := saved(t, report)
			if !strings.Contains(s.Story, violated[1]) {
				t.Errorf("the saved scenario does not name the violation:\n%s", s)
			}
			s.Story = ""
			if !strings.Contains(report, "Minimized scenario:\n\n"+s.String()) {
				t.Errorf("the saved scenario is not printed:\n%s", report)
			}
		})
	}
}

func TestRapidFailureDoesNotRepeatAMinimalScenario(t *testing.T) {
	setFlag(t, "rapid.nofailfile", "true")
	setFlag(t, "rapid.shrinktime", "1ms")
	minimal, err := format.Parse("minimal", []byte("scenario "+drawnName+"\ncluster A brokers=1\n"))
	must(t, err)
	report := failureOf(t, func(r *recorder) {
		rapid.Check(r, func(t *rapid.T) { Run(t, rapid.Just(minimal).Draw(t, "scenario"), alwaysViolated(func() {})) })
	})
	saved(t, report)
	if strings.Count(report, "\nscenario ") != 1 || !strings.Contains(report, "Minimized scenario: 0 steps, in that file.") {
		t.Errorf("want only the scenario that rapid logs:\n%s", report)
	}
}

// rapid logs a fresh failure twice: in its fail file, and in the test's log. Each minimization saves one file.
func TestRapidFailureIsMinimizedOnce(t *testing.T) {
	setFlag(t, "rapid.nofailfile", "false")
	setFlag(t, "rapid.shrinktime", "1ms")
	t.Chdir(t.TempDir())
	report := failureOf(t, func(r *recorder) {
		rapid.Check(r, func(t *rapid.T) { RunText(t, "scenario tiny\ncluster A brokers=1\n", alwaysViolated(func() {})) })
	})
	scenario := onlyFile(t, filepath.Join(os.TempDir(), "mirrortest-*.scn"))
	failFile, err := os.ReadFile(onlyFile(t, "testdata/rapid/*/*.fail"))
	must(t, err)
	wantAll(t, report, scenario, "Minimized scenario:")
	wantAll(t, string(failFile), scenario, "Minimized scenario:")
}

func onlyFile(t *testing.T, pattern string) string {
	t.Helper()
	paths, err := filepath.Glob(pattern)
	must(t, err)
	if len(paths) != 1 {
		t.Fatalf("want one file for %s, got %q", pattern, paths)
	}
	return paths[0]
}
