package main

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"mirrorsim/checkers/ledger"
	"mirrorsim/faults"
	"mirrorsim/scenarios/format"
)

const (
	referencePage = "../../docs/runbook-reference.md"
	testersPage   = "../../docs/protocol-testing.md"
)

// definition is a keyword with its meaning, as the code gives it.
type definition struct{ word, meaning string }

// definitionList formats a Markdown list. Every word must have a meaning, and no two words the same one.
func definitionList(t *testing.T, title string, list []definition) string {
	t.Helper()
	if len(list) == 0 {
		t.Errorf("%s no words", title)
	}
	text, seen := "\n"+title+"\n\n", map[string]string{}
	for _, d := range list {
		if d.meaning == "" {
			t.Errorf("%s has no meaning", d.word)
		} else if other, ok := seen[d.meaning]; ok {
			t.Errorf("%s and %s have the same meaning", other, d.word)
		}
		seen[d.meaning] = d.word
		text += fmt.Sprintf("- `%s`: %s\n", d.word, d.meaning)
	}
	return text
}

func faultList(t *testing.T) string {
	t.Helper()
	var list []definition
	for i, word := range faults.Kinds() {
		list = append(list, definition{word, faults.Kind(i).Doc()})
	}
	return definitionList(t, "The kinds of fault are:", list)
}

func failpointList(t *testing.T) string {
	t.Helper()
	var list []definition
	for _, p := range failpoints() {
		list = append(list, definition{p.String(), p.Doc()})
	}
	return definitionList(t, "A failpoint is reached when:", list)
}

// lossLists defines each category once, although most are both a heading of the loss report and an allowance.
func lossLists(t *testing.T) string {
	t.Helper()
	var both, countOnly, allowanceOnly []definition
	allowed, counted := keywordsOf(allowances()), keywordsOf(format.Headings())
	for _, h := range format.Headings() {
		if d := (definition{h.String(), h.Doc()}); slices.Contains(allowed, d.word) {
			both = append(both, d)
		} else {
			countOnly = append(countOnly, d)
		}
	}
	for _, c := range slices.DeleteFunc(allowances(), func(c ledger.Category) bool { return slices.Contains(counted, c.String()) }) {
		allowanceOnly = append(allowanceOnly, definition{c.String(), cmp.Or(c.Predicate(), "skipped by a group or a consumer")})
	}
	return definitionList(t, "These work in an allowance, a bound or a count:", both) +
		definitionList(t, "These work only in a bound or a count:", countOnly) +
		definitionList(t, "Further allowances accept records that were:", allowanceOnly)
}

func TestPagesLanguage(t *testing.T) {
	wantGenerated(t, referencePage, "\n## Faults\n", faultList(t))
	wantGenerated(t, referencePage, "\n### Loss categories\n", lossLists(t))
	wantGenerated(t, testersPage, "\n### Failpoints and messages\n", failpointList(t))
}

func TestManualDefinesEveryWarning(t *testing.T) {
	kinds := regexp.MustCompile(`(?m)^\t\w+ +Kind += "(.+?)"`).
		FindAllStringSubmatch(contentOf(t, "../../scenarios/diagnose/warnings/warning.go"), -1)
	if len(kinds) == 0 {
		t.Fatal("found no kinds of warning")
	}
	reference, testers := contentOf(t, referencePage), contentOf(t, testersPage)
	for _, kind := range kinds {
		name := "`" + kind[1] + "`"
		if !strings.Contains(reference, "\n| "+name+" | ") && !strings.Contains(reference, "\n- "+name+": ") &&
			!strings.Contains(testers, "the warning "+name) {
			t.Errorf("the manual does not define the warning %s", name)
		}
	}
}
