package main

import (
	"encoding/json"
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

// sentenceSites are the functions through which every sentence of a violation or a failed step passes. scrambling is inserted at the
// start of each.
var sentenceSites = []struct{ file, function, scrambling string }{
	{"checkers/internal/checks/reporter.go", "Violated",
		"v.Sentence, v.Facts = scramble(v.Sentence), [2]string{scramble(v.Facts[0]), scramble(v.Facts[1])}"},
	{"checkers/linearize/crosscheck.go", "Finish",
		"defer func() { for i := range c.anomaly { c.anomaly[i].Sentence = scramble(c.anomaly[i].Sentence) } }()"},
	{"scenarios/runner/judge.go", "inContext", "f.Actual = scramble(f.Actual)"},
	{"scenarios/diagnose/result/blockers.go", "Situation",
		"b.Copy.Fact, b.Refusal.Fact, b.BelowMinISR = scramble(b.Copy.Fact), scramble(b.Refusal.Fact), scramble(b.BelowMinISR)"},
}

// scrambleSource keeps different sentences different, and nothing else of them.
const scrambleSource = `
import ("crypto/sha256"; "encoding/base32")

func scramble(s string) string {
	if s == "" {
		return ""
	}
	sum := sha256.Sum256([]byte(s))
	return "scrambled " + base32.StdEncoding.EncodeToString(sum[:10])
}
`

// writeScramblingOverlay returns the file of a build overlay that scrambles every such sentence.
func writeScramblingOverlay(t *testing.T) string {
	t.Helper()
	dir, replace := t.TempDir(), map[string]string{}
	write := func(name, text string) string {
		path := filepath.Join(dir, strings.ReplaceAll(name, "/", "-"))
		if err := os.WriteFile(path, []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
		return path
	}
	for _, site := range sentenceSites {
		source, err := os.ReadFile("../../" + site.file)
		if err != nil {
			t.Fatal(err)
		}
		opening := regexp.MustCompile(`(?m)^func \(.*\) ` + site.function + `\(.*\{$`).Find(source)
		if opening == nil {
			t.Fatalf("%s has no method %s", site.file, site.function)
		}
		replace["../../"+site.file] = write(site.file, strings.Replace(string(source), string(opening), string(opening)+site.scrambling, 1))
		helper := filepath.Dir(site.file) + "/scramble.go"
		replace["../../"+helper] = write(helper, "package "+filepath.Base(filepath.Dir(site.file))+scrambleSource)
	}
	overlay, err := json.Marshal(map[string]any{"Replace": replace})
	if err != nil {
		t.Fatal(err)
	}
	return write("overlay.json", string(overlay))
}

// goCommand runs the go command, which must succeed, and returns its output.
func goCommand(t *testing.T, args ...string) string {
	t.Helper()
	out, err := exec.CommandContext(t.Context(), "go", args...).CombinedOutput()
	if err != nil {
		t.Fatalf("go %v: %v\n%s", args, err, out)
	}
	return string(out)
}

// quotingKeys are the JSON keys whose values are such a sentence, or quote one.
var quotingKeys = []string{"sentence", "original", "got", "accepted"}

var scenarioComment = regexp.MustCompile(`(?m)^#.*\n`)

// withoutSentences removes those keys from a JSON value, and the comments from the scenarios in it.
func withoutSentences(value any) any {
	switch x := value.(type) {
	case map[string]any:
		if _, isFailure := x["reproduce"]; isFailure { // its problem quotes such a sentence, but that of a warning does not
			delete(x, "problem")
		}
		for key := range x {
			if x[key] = withoutSentences(x[key]); slices.Contains(quotingKeys, key) {
				delete(x, key)
			}
		}
	case []any:
		for i := range x {
			x[i] = withoutSentences(x[i])
		}
	case string:
		return scenarioComment.ReplaceAllString(x, "")
	}
	return value
}

// requireSameResult compares the exit status and the JSON of a command with those of the scrambled program.
func requireSameResult(t *testing.T, scrambled string, args ...string) {
	t.Helper()
	args = append(args, "--json")
	wantStatus, want, _ := command(args...)
	run := exec.CommandContext(t.Context(), scrambled, args...)
	got, err := run.Output()
	if err != nil && !errors.As(err, new(*exec.ExitError)) {
		t.Fatal(err)
	}
	if !strings.Contains(string(got), "scrambled ") {
		t.Fatalf("%v printed no scrambled sentence: %s", args, got)
	}
	var reports [2]any
	for i, text := range []string{want, string(got)} {
		if err := json.Unmarshal([]byte(text), &reports[i]); err != nil {
			t.Fatalf("%v: %v", args, err)
		}
	}
	if diff := cmp.Diff(withoutSentences(reports[0]), withoutSentences(reports[1])); diff != "" || run.ProcessState.ExitCode() != wantStatus {
		t.Errorf("%v exits with %d instead of %d (-plain +scrambled):\n%s", args, run.ProcessState.ExitCode(), wantStatus, diff)
	}
}

func TestNoVerdictDependsOnTheWording(t *testing.T) {
	sweeps(t)
	overlay, scrambled := writeScramblingOverlay(t), filepath.Join(t.TempDir(), "mirrorsim")
	goCommand(t, "build", "-overlay", overlay, "-o", scrambled, ".")

	// Each finding has its own code that recognizes it. This test runs all of that code, at a fraction of the cost of a command.
	t.Run("every finding", func(t *testing.T) {
		const test = "TestEachFindingsScenarioHasItsEvidence"
		out := goCommand(t, "test", "-overlay", overlay, "-vet=off", "-short=false", "-v", "-run", "^"+test+"$",
			"mirrorsim/scenarios/explain/internal/mechanism")
		if !strings.Contains(out, "--- PASS: "+test+" ") {
			t.Errorf("%s did not run:\n%s", test, out)
		}
	})
	limits, err := filepath.Glob("../../scenarios/corpus/limits/*.scn")
	if err != nil || len(limits) == 0 {
		t.Fatalf("found %d limits: %v", len(limits), err)
	}
	for _, file := range limits {
		t.Run(filepath.Base(file), func(t *testing.T) {
			t.Parallel()
			requireSameResult(t, scrambled, "run", file, "--allow-known")
		})
	}
	for _, name := range []string{"abort-that-failed", "older-position"} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			requireSameResult(t, scrambled, "run", name, "--protocol", "aligned", "--allow-known")
			requireSameResult(t, scrambled, "explain", name, "--runs=60")
		})
	}
	steps, err := filepath.Glob("testdata/wording/*.scn")
	if err != nil || len(steps) == 0 {
		t.Fatalf("found %d scenarios with a failed step: %v", len(steps), err)
	}
	for _, file := range steps {
		t.Run(filepath.Base(file), func(t *testing.T) {
			t.Parallel()
			requireSameResult(t, scrambled, "run", file, "--allow-known", "--seeds", "0")
			requireSameResult(t, scrambled, "shrink", file, "--runs=100")
		})
	}
}
