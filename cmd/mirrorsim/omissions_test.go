package main

import (
	"fmt"
	"iter"
	"maps"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/verdict"
)

// forgettableSteps are the keywords of the steps that an example's own checks must miss if they are left out.
var forgettableSteps = []string{"start", "stop", "create", "resume", "recover", "consume", "process", "commit"}

// omissions yields a name and a text for each variant of a runbook that lacks one forgettable step, or one of the topics of a start or a
// stop that names several.
func omissions(runbook string) iter.Seq2[string, string] {
	return func(yield func(string, string) bool) {
		lines := strings.Split(runbook, "\n")
		for i, line := range lines {
			for omitted, rest := range omissionsInLine(line) {
				variant := slices.Concat(lines[:i], []string{rest}, lines[i+1:])
				if !yield(fmt.Sprintf("line %d without %s", i+1, omitted), strings.Join(variant, "\n")) {
					return
				}
			}
		}
	}
}

// omissionsInLine maps each word that can be left out of a line to what remains. Without its keyword, nothing remains of a step.
func omissionsInLine(line string) map[string]string {
	words := strings.Fields(line)
	keyword := 0
	if len(words) > 0 && (words[0] == "after" || words[0] == "at") {
		keyword = 2
	}
	if len(words) <= keyword || !slices.Contains(forgettableSteps, words[keyword]) {
		return nil
	}
	remains := map[string]string{words[keyword]: ""}
	firstTopic, end := keyword+1, slices.Index(words, "in")
	if (words[keyword] == "start" || words[keyword] == "stop") && end-firstTopic > 1 {
		for i := firstTopic; i < end; i++ {
			remains[words[i]] = strings.Join(slices.Concat(words[:i], words[i+1:]), " ")
		}
	}
	return remains
}

func TestOmissionsLeaveOutOneStepOrTopic(t *testing.T) {
	const runbook = "# start a b in m\nafter 5s start a b in m\nwait 1s\nstop a in m\ncommit tx"
	want := map[string]string{
		"line 2 without start":  "# start a b in m\n\nwait 1s\nstop a in m\ncommit tx",
		"line 2 without a":      "# start a b in m\nafter 5s start b in m\nwait 1s\nstop a in m\ncommit tx",
		"line 2 without b":      "# start a b in m\nafter 5s start a in m\nwait 1s\nstop a in m\ncommit tx",
		"line 4 without stop":   "# start a b in m\nafter 5s start a b in m\nwait 1s\n\ncommit tx",
		"line 5 without commit": "# start a b in m\nafter 5s start a b in m\nwait 1s\nstop a in m\n",
	}
	if diff := cmp.Diff(want, maps.Collect(omissions(runbook))); diff != "" {
		t.Errorf("variants (-want +got):\n%s", diff)
	}
}

// exitStatusOf returns the exit status of `run --seeds 0`. It skips that command's search for advice, which repeats a failed run.
func exitStatusOf(t *testing.T, runbook string) int {
	t.Helper()
	s, err := format.Parse("runbook", []byte(runbook))
	if err != nil { // a stop of * has no topics without its start
		return exitBadInput
	}
	plan := verdict.Plan{Scenario: s, Seeds: new(0)}
	runs, err := plan.Run(t.Context())
	noError(t, err)
	return plan.Judge(runs).Status.ExitStatus()
}

// The guide teaches the checks of these examples, so they must catch a forgotten step.
func TestNoExamplePassesWithAStepLeftOut(t *testing.T) {
	sweeps(t)
	files, err := filepath.Glob(shippedRunbooks + "*.scn")
	if err != nil || len(files) == 0 {
		t.Fatalf("no example runbooks: %v", err)
	}
	for _, file := range files {
		if filepath.Base(file) == "dead-source.scn" { // it shows a flaw, so it does not pass even when it is whole
			continue
		}
		t.Run(filepath.Base(file), func(t *testing.T) {
			runbook := contentOf(t, file)
			if code := exitStatusOf(t, runbook); code != 0 {
				t.Fatalf("the whole example has exit status %d", code)
			}
			for name, variant := range omissions(runbook) {
				t.Run(name, func(t *testing.T) {
					t.Parallel()
					if exitStatusOf(t, variant) == 0 {
						t.Error("the variant passes")
					}
				})
			}
		})
	}
}
