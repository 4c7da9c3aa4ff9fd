package main

import (
	"errors"
	"regexp"
	"slices"
	"strings"
	"testing"

	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/history"
)

func TestHelpTopicsPrintEveryCell(t *testing.T) {
	for topic, tables := range map[string]string{"events": history.Tables(), "language": languageTables()} {
		wantExit(t, 0, "--help", "mirrorsim "+topic)
		var out strings.Builder
		if code := execute(t.Context(), []string{"help", topic}, &out, &out); code != 0 {
			t.Fatalf("help %s: exit status %d\n%s", topic, code, &out)
		}
		for _, cell := range strings.FieldsFunc(tables, func(r rune) bool { return strings.ContainsRune("|`\n", r) }) {
			if cell = strings.Trim(cell, "#- "); !strings.Contains(out.String(), cell) {
				t.Errorf("help %s lacks %q", topic, cell)
			}
		}
	}
}

// The examples of the language topic are indented by four spaces, after a blank line.
func TestLanguageTopicHasValidExamples(t *testing.T) {
	_, help, _ := command("help", "language")
	examples := regexp.MustCompile(`\n(\n    \S.*)+`).FindAllString(help, -1)
	if len(examples) < 4 {
		t.Fatalf("found only %d examples in:\n%s", len(examples), help)
	}
	const declarations = `scenario example
cluster A brokers=2
cluster B brokers=2
topic orders on A partitions=1 replicas=2
topic users on A partitions=1 replicas=2
mirror m from A to B
`
	if _, err := format.Parse("help language", []byte(declarations+strings.Join(examples, ""))); err != nil {
		t.Error(err)
	}
}

// The error for an unknown keyword shows only the nearest few, and points to the language topic for the rest.
func TestLanguageTopicListsEveryKeyword(t *testing.T) {
	for start, heading := range map[string]string{
		"":       "A statement begins with one of:",
		"until":  `"until" is followed by one of:`,
		"expect": `"expect" is followed by one of:`,
	} {
		var refusal *format.SyntaxError
		if _, err := format.Parse("x.scn", []byte("scenario x\ncluster A brokers=1\n"+start+" zzz\n")); !errors.As(err, &refusal) {
			t.Fatalf("%s zzz: got %v, want a syntax error", start, err)
		}
		_, list, _ := strings.Cut(languageRules, heading)
		list, _, _ = strings.Cut(list, ".")
		got := strings.Fields(strings.ReplaceAll(list, ",", ""))
		if len(got) == 0 || !slices.Equal(got, refusal.Want) {
			t.Errorf("%s %q, want %q", heading, got, refusal.Want)
		}
	}
}

func TestLanguageTopicListsEveryWarning(t *testing.T) {
	kinds := regexp.MustCompile(`(?m)^\t\w+ +Kind += "(.+?)"`).
		FindAllStringSubmatch(contentOf(t, "../../scenarios/diagnose/warnings/warning.go"), -1)
	if len(kinds) == 0 {
		t.Fatal("found no kinds of warning")
	}
	_, help, _ := command("help", "language")
	for _, kind := range kinds {
		if !strings.Contains(help, "\n  - "+kind[1]+": ") {
			t.Errorf("help language does not list the warning %s", kind[1])
		}
	}
}

// TestReferenceIsComplete: every word of a table has a text, and no two words of a table have the same one.
func TestReferenceIsComplete(t *testing.T) {
	for _, table := range referenceTables {
		seen, rows := map[string]string{}, table.rows()
		if len(rows) == 0 {
			t.Errorf("%s: no words", table.title)
		}
		for _, row := range rows {
			word, doc := row[0], strings.Join(row[1:], "|")
			if len(row) != len(table.head) {
				t.Errorf("%s: %s has %d cells", table.title, word, len(row))
			}
			for i, cell := range row {
				if cell == "" {
					t.Errorf("%s: %s has no text under %q", table.title, word, table.head[i])
				}
			}
			if other, ok := seen[doc]; ok {
				t.Errorf("%s: %s and %s have one text", table.title, other, word)
			}
			seen[doc] = word
		}
	}
}
