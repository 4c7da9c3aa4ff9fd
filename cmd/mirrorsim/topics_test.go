package main

import (
	"errors"
	"slices"
	"strings"
	"testing"

	"mirrorsim/faults"
	"mirrorsim/model/record"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/history"
)

func TestEventsTopicPrintsEveryCell(t *testing.T) {
	wantExit(t, 0, "--help", "mirrorsim events")
	code, help, diag := command("help", "events")
	if code != 0 {
		t.Fatalf("help events: exit status %d\n%s", code, diag)
	}
	for _, cell := range strings.FieldsFunc(history.Tables(), func(r rune) bool { return strings.ContainsRune("|`\n", r) }) {
		if cell = strings.Trim(cell, "#- "); !strings.Contains(help, cell) {
			t.Errorf("help events lacks %q", cell)
		}
	}
}

// indexedWords returns the list that "mirrorsim help language" has under a title.
func indexedWords(title string) []string {
	_, help, _ := command("help", "language")
	_, list, _ := strings.Cut(help, "\n"+title+":\n")
	list, _, _ = strings.Cut(list, "\n\n")
	return strings.Fields(strings.ReplaceAll(list, ",", ""))
}

// The error for an unknown keyword shows only the nearest few, and points to the language topic for the rest.
func TestLanguageTopicListsEveryKeyword(t *testing.T) {
	for start, title := range map[string]string{
		"":                           "Statements",
		"until":                      "After until",
		"expect":                     "After expect",
		"fault crash there at-point": "After at-point",
	} {
		var refusal *format.SyntaxError
		if _, err := format.Parse("x.scn", []byte("scenario x\ncluster A brokers=1\n"+start+" zzz\n")); !errors.As(err, &refusal) {
			t.Fatalf("%s zzz: got %v, want a syntax error", start, err)
		}
		if got := indexedWords(title); len(got) == 0 || !slices.Equal(got, refusal.Want) {
			t.Errorf("%s: %q, want %q", title, got, refusal.Want)
		}
	}
}

func TestLanguageTopicListsOtherNames(t *testing.T) {
	for title, names := range map[string][]string{
		"After fault":                               faults.Kinds(),
		"Topic configs":                             record.ConfigNames(),
		"After expect no-loss except":               {"overtaken", "topic-deleted", "passed-over"},
		"Failure reasons that are retried":          {"source-unreachable"},
		"Failure reasons that need recover or stop": {"source-deleted"},
	} {
		listed := indexedWords(title)
		for _, name := range names {
			if !slices.Contains(listed, name) {
				t.Errorf("%s: %q lacks %s", title, listed, name)
			}
		}
	}
}

func TestLanguageTopicPointsToItsPages(t *testing.T) {
	wantExit(t, 0, "--help", "mirrorsim language")
	for _, page := range []string{referencePage, testersPage} {
		wantExit(t, 0, "help language", strings.TrimPrefix(page, "../../"))
	}
}
