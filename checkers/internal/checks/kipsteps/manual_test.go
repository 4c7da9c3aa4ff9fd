package kipsteps_test

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"mirrorsim/checkers/internal/checks/kipsteps"
	"mirrorsim/checkers/property"
)

// numberedSteps returns every numbered step of the two texts.
func numberedSteps() (all []string) {
	for list, count := range map[string]int{"Add ": 11, "Remove ": 5, "Remove 4.": 5, "Stop ": 6, "Stop 5.": 5, "Pause ": 6, "Resume ": 6} {
		for n := 1; n <= count; n++ {
			all = append(all, fmt.Sprint(list, n))
		}
	}
	return slices.Sorted(slices.Values(all))
}

// row is one row of the table of steps in docs/rules.md.
type row struct{ steps, rules, checks, cases []string }

func readTable(t *testing.T) (rows []row) {
	page := readFile(t, "../../../../docs/rules.md")
	_, table, _ := strings.Cut(page, "| Step | What happens | Rules | Checks | Cases |\n|---|---|---|---|---|\n")
	table, _, _ = strings.Cut(table, "\n\n")
	for line := range strings.Lines(table) {
		cells := strings.Split(strings.Trim(line, "| \n"), " | ")
		r := row{rules: quoted(cells[2]), checks: quoted(cells[3]), cases: strings.Split(cells[4], ", ")}
		list := "" // "Add 1, 2" is Add 1 and Add 2
		for word := range strings.FieldsSeq(strings.ReplaceAll(cells[0], ",", "")) {
			if word[0] > '9' {
				list = word
			} else {
				r.steps = append(r.steps, list+" "+word)
			}
		}
		rows = append(rows, r)
	}
	return rows
}

func quoted(cell string) (names []string) {
	for _, match := range regexp.MustCompile("`([^`]+)`").FindAllStringSubmatch(cell, -1) {
		names = append(names, match[1])
	}
	return names
}

func readFile(t *testing.T, name string) string {
	text, err := os.ReadFile(name)
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

func TestManualListsEveryStepOnce(t *testing.T) {
	rows := readTable(t)
	var listed []string
	for _, r := range rows {
		listed = append(listed, r.steps...)
	}
	if diff := cmp.Diff(numberedSteps(), slices.Sorted(slices.Values(listed))); diff != "" {
		t.Errorf("the steps in docs/rules.md (-want +got):\n%s", diff)
	}
	for _, s := range kipsteps.Steps() {
		for number := range strings.SplitSeq(s.Number, " / ") {
			if !slices.Contains(listed, number) {
				t.Errorf("the specification has %q, which is no step of the texts", number)
			}
		}
	}
}

func TestManualNamesExistingRulesAndChecks(t *testing.T) {
	rows := readTable(t)
	vectors, source := readFile(t, "../../../../cmd/mirrorsim/internal/vectors/doc.go"), ""
	files, err := filepath.Glob("*.go")
	if err != nil {
		t.Fatal(err)
	}
	for _, name := range files {
		source += readFile(t, name)
	}
	for _, r := range rows {
		for _, rule := range r.rules {
			if !regexp.MustCompile(`(?m)^//\W+` + rule + `[ :]`).MatchString(vectors) {
				t.Errorf("%v: package vectors has no rule %s", r.steps, rule)
			}
		}
		if len(r.checks) == 0 {
			t.Errorf("%v has no check", r.steps)
		}
		for _, name := range r.checks {
			if !isProperty(name) && !strings.Contains(source, "func (j *judge) "+name+"(") {
				t.Errorf("%v: %s is neither a property nor a function of this package", r.steps, name)
			}
		}
	}
}

func isProperty(name string) bool {
	return slices.ContainsFunc(property.Properties(), func(p property.Property) bool { return p.ID == name })
}

// Under the revision of a step's text, its cases must reach all of its checks.
func TestManualsCasesExerciseTheirSteps(t *testing.T) {
	rows, recorded := readTable(t), map[[2]string]history{}
	for _, r := range rows {
		for _, number := range r.steps {
			revision := "start-stop"
			if strings.HasPrefix(number, "Add") || strings.HasPrefix(number, "Remove") {
				revision = "add-remove"
			}
			var steps []kipsteps.Step
			var properties []string
			for _, name := range r.cases {
				h, ok := recorded[[2]string{name, revision}]
				if !ok {
					h = record(t, name, revision)
					recorded[[2]string{name, revision}] = h
				}
				_, exercised := h.judge(t)
				steps, properties = append(steps, exercised...), append(properties, h.exercised...)
			}
			for _, s := range kipsteps.Steps() {
				if slices.Contains(strings.Split(s.Number, " / "), number) && !slices.Contains(steps, s) {
					t.Errorf("%s: under %s, none of %v checks %q", number, revision, r.cases, s.Name)
				}
			}
			for _, name := range r.checks {
				if isProperty(name) && !slices.Contains(properties, name) {
					t.Errorf("%s: under %s, none of %v exercises %s", number, revision, r.cases, name)
				}
			}
		}
	}
}
