package main

import (
	"regexp"
	"slices"
	"strings"
	"testing"
)

// resultInputs has the runbooks of tests that need more than a report, such as its JSON or its page.
const resultInputs = "testdata/results/"

// oneRun runs a runbook on the default schedule alone.
const oneRun = "run --seeds 0"

var commentLine = regexp.MustCompile(`(?m)^#.*$`)

// uncommented returns a runbook of resultInputs with blank lines in place of its comments, which `run` would print.
func uncommented(t *testing.T, name string) string {
	t.Helper()
	return commentLine.ReplaceAllString(contentOf(t, resultInputs+name+".scn"), "")
}

// variantOf returns a runbook of resultInputs with edits, which are pairs of old and new text.
func variantOf(t *testing.T, name string, edits ...string) string {
	t.Helper()
	text := uncommented(t, name)
	for edit := range slices.Chunk(edits, 2) {
		if strings.Count(text, edit[0]) != 1 {
			t.Fatalf("%s does not have %q exactly once", name, edit[0])
		}
		text = strings.Replace(text, edit[0], edit[1], 1)
	}
	return text
}
