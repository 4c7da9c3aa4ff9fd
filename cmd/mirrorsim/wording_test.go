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

	"mirrorsim/scenarios/catalogue"
	"mirrorsim/scenarios/findings"
	"mirrorsim/scenarios/format"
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

// buildScrambled builds the command with an overlay that scrambles every such sentence.
func buildScrambled(t *testing.T) (program string) {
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
	program = filepath.Join(dir, "mirrorsim")
	build := exec.CommandContext(t.Context(), "go", "build", "-overlay", write("overlay.json", string(overlay)), "-o", program, ".")
	if out, err := build.CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	return program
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

// flawedDesignFlags selects a design that has the finding's flaw, under aligned if there is one.
func flawedDesignFlags(t *testing.T, finding catalogue.File) []string {
	t.Helper()
	s, err := finding.Scenario()
	noError(t, err)
	wrong := s.Wrong[max(0, slices.IndexFunc(s.Wrong, func(w format.Wrong) bool { return w.Revision == "aligned" }))]
	flags := []string{"--protocol", wrong.Revision}
	for _, set := range wrong.Sets {
		flags = append(flags, "--set", set.Key+"="+set.Token)
	}
	return flags
}

func TestNoVerdictDependsOnTheWording(t *testing.T) {
	sweeps(t)
	scrambled := buildScrambled(t)
	limits, err := filepath.Glob("../../scenarios/corpus/limits/*.scn")
	if err != nil || len(limits) == 0 {
		t.Fatalf("found %d limits: %v", len(limits), err)
	}
	// Each limit and finding has its own code that recognizes it, and --allow-known runs that code.
	for _, file := range limits {
		t.Run(filepath.Base(file), func(t *testing.T) {
			t.Parallel()
			requireSameResult(t, scrambled, "run", file, "--allow-known")
		})
	}
	for _, f := range findings.All() {
		t.Run(f.Name, func(t *testing.T) {
			t.Parallel()
			requireSameResult(t, scrambled, slices.Concat([]string{"run", f.Name, "--allow-known"}, flawedDesignFlags(t, f))...)
		})
	}
	// The rest of explain is the same for all of them.
	for _, name := range []string{"abort-that-failed", "older-position", limits[0]} {
		t.Run("explain "+filepath.Base(name), func(t *testing.T) {
			t.Parallel()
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
