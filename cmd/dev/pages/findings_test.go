package pages

import (
	"fmt"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"mirrorsim/cmd/dev/testenv"
	"mirrorsim/scenarios/findings"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/runner"
)

func currentReadme() (string, error) {
	text, err := os.ReadFile("../../../README.md")
	if err != nil {
		return "", err
	}
	return readme(string(text))
}

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

func TestEveryFindingIsListedAndDescribed(t *testing.T) {
	overview, pages := must(findingsPage()), must(findingPages())
	for _, f := range findings.All() {
		s := must(f.Scenario())
		if !strings.Contains(overview, "`"+s.Name+"`") {
			t.Errorf("FINDINGS.md lacks %s", s.Name)
		}
		want, page := []string{"\nmirrorsim run " + s.Name + " ", s.Title.Text}, pages[s.Finding.Cause+".md"]
		if s.Finding.Cause == "" {
			page = pages[s.Name+".md"]
			want = append(want, must(linkFindings(upper(s.Fix.Text))), must(linkFindings(strings.TrimPrefix(s.Cost.Text, "none"))))
		}
		for _, text := range want {
			if !strings.Contains(page, text) {
				t.Errorf("%s: its page lacks %q", s.Name, text)
			}
		}
	}
}

// A reviewer reads FINDINGS.md in ten minutes. Details belong in the "Note:" paragraph, which only the finding's page prints.
func TestFindingsPageIsShort(t *testing.T) {
	const limit = 2100
	visible := regexp.MustCompile(`<[^>]*>|\]\([^)]*\)`).ReplaceAllString(must(findingsPage()), "")
	if words := len(regexp.MustCompile(`\S*\w\S*`).FindAllString(visible, -1)); words > limit {
		t.Errorf("FINDINGS.md has %d words, want at most %d", words, limit)
	}
}

func TestPagesStateTheHarmThatTheirCommandPrints(t *testing.T) {
	testenv.Long(t)
	for _, e := range must(rank()).Modelled() {
		design := must(new(runner.Design).Under(e.Violation))
		r := must(runner.Run(e.Scenario, runner.Options{Protocol: design.Config, CrossCheck: true}))
		stated, _, _ := strings.Cut(labels[e.Finding.Harm], " (")
		if e.Name == "stale-source-leader" { // its steps go on to the failover, and its page says what the shorter scenario prints
			_, stated, _ = strings.Cut(strings.TrimSuffix(flatten(e.Note()), `".`), `its report says "`)
		}
		if printed := runner.Worst(r.Verdicts...).Harm.String(); stated != printed {
			t.Errorf("the page says %q, but %s prints %q", stated, e.Command(), printed)
		}
	}
}

func TestPagesSayWhichRevisionsFail(t *testing.T) {
	testenv.Long(t)
	const want = "the scenario violates a property under `add-remove` and `aligned`, and none under `start-stop`."
	if page := must(findingPages())["failover-with-dead-source.md"]; !strings.Contains(page, want) {
		t.Errorf("want %q in:\n%s", want, page)
	}
}

func TestPagesExplainTheirOptions(t *testing.T) {
	testenv.Long(t)
	const row = "| `epoch-source=log` | Which epoch is recorded as the LME? | That of the last batch"
	if page := must(findingPages())["grown-and-stopped.md"]; strings.Count(page, row) != 1 {
		t.Errorf("want one row %q in:\n%s", row, page)
	}
	misspelt := &entry{Scenario: &format.Scenario{Fix: format.Text{Text: "`epoch-source=logs`"}}, Violation: &format.Wrong{}}
	if _, err := misspelt.Options(); err == nil || !strings.Contains(err.Error(), "epoch-source has no option logs") {
		t.Errorf("got %v for an option that does not exist", err)
	}
}

func TestOptionRowsReferOnlyToRowsOfTheirPage(t *testing.T) {
	vague := regexp.MustCompile(`^Also |\(see |\b(As|Then as) [a-z-]+[,.]`)
	for _, e := range must(rank()).Modelled() {
		rows := must(e.Options())
		for _, row := range rows {
			if vague.MatchString(row.Answer) {
				t.Errorf("%s: the row of %s does not name the option that it refers to: %s", e.Name, row.Set, row.Answer)
			}
			for _, set := range assignment.FindAllString(row.Answer, -1) {
				if !slices.ContainsFunc(rows, func(o option) bool { return o.Set == set }) {
					t.Errorf("%s: the row of %s refers to %s, which has no row", e.Name, row.Set, set)
				}
			}
		}
	}
}

func TestFindingsNameTheirCode(t *testing.T) {
	method := regexp.MustCompile("`[A-Z]\\w+\\.\\w+`")
	for _, e := range must(rank()).All() {
		if !method.MatchString(e.Evidence.Text) {
			t.Errorf("%s: the evidence line names no method", e.Name)
		}
	}
}

func TestReadmeHasTheTopOfTheRanking(t *testing.T) {
	var want, rows []string
	for _, e := range must(rank()).Reproduced[:readmeRows] {
		want = append(want, e.Name)
	}
	for _, row := range regexp.MustCompile(`(?m)^\| \[[^]]+\]\(docs/findings/(.+?)\.md\)`).FindAllStringSubmatch(prose(root+"README.md"), -1) {
		rows = append(rows, row[1])
	}
	if d := cmp.Diff(want, rows); d != "" {
		t.Errorf("-ranking +README.md:\n%s", d)
	}
}

func TestEveryKafkaBugIsRecordedAndCounted(t *testing.T) {
	bugs := 0
	for _, e := range must(rank()).All() {
		if e.Finding.Class != "kafka" {
			continue
		}
		bugs++
		if e.Recording == nil || !strings.HasPrefix(e.Status(), "reproduced on Kafka") {
			t.Errorf("%s is %s, and needs recorded steps", e.Name, e.Status())
		}
	}
	if want := fmt.Sprintf("%d bugs in released Kafka", bugs); !strings.Contains(flatten(readFile("README.md")), want) {
		t.Errorf("the README must say %q", want)
	}
}

// Package brokers checks the status of a finding against the runs of that command.
func TestEveryStatusHasItsEvidence(t *testing.T) {
	status := regexp.MustCompile(`^((reproduced on|read in) ` + december + `|fixed in \w{10})$`)
	for _, root := range must(rank()).All() {
		for _, e := range append([]*entry{root}, root.Variants...) {
			reproduced := e.Finding.Upstream == "reproduced"
			switch r := e.Recording; {
			case e.Finding.Class == "kafka":
				if r != nil && (r.Version != e.Commit() || r.Flawed != r.Runs) {
					t.Errorf("%s is %s, but its recording is %+v", e.Name, e.Status(), r)
				}
			case !status.MatchString(e.Status()):
				t.Errorf("%s is %q", e.Name, e.Status())
			case r != nil && (r.Commit != december || reproduced != (r.Flawed > 0)):
				t.Errorf("%s is %s, but %d runs on %s show it", e.Name, e.Status(), r.Flawed, r.Commit)
			case reproduced && !e.HasBrokerRuns() && e.Runs() == "" && (r == nil || r.Runs < 3):
				t.Errorf("%s is %s, but has fewer than three recorded runs", e.Name, e.Status())
			}
		}
	}
}

func TestReproducedFlawsAreRated(t *testing.T) {
	for _, e := range must(rank()).Reproduced {
		if e.Finding.Likelihood == "" {
			t.Errorf("%s has no likelihood", e.Name)
		}
	}
}

func TestFixedFlawsComeLast(t *testing.T) {
	page := must(findingsPage())
	last := page[strings.LastIndex(page, "\n## "):]
	if want := "(`failover-with-dead-source`): fixed in dba9a0409c"; !strings.Contains(last, want) {
		t.Errorf("want %q in:%s", want, last)
	}
}

func TestRankOrder(t *testing.T) {
	finding := func(class, likelihood, harm string, clusters int) *entry {
		return &entry{Scenario: &format.Scenario{Clusters: make([]format.Cluster, clusters),
			Finding: &format.Finding{Class: class, Likelihood: likelihood, Harm: harm}}}
	}
	ranked := []*entry{
		finding("design", "common", "loss", 2),
		finding("prototype", "common", "loss", 3),
		finding("design", "common", "consumers", 2),
		finding("design", "occasional", "failover", 2),
		finding("design", "rare", "failover", 2),
		finding("kafka", "rare", "unavailable", 1),
		finding("design", "", "failover", 2),
	}
	for i := 1; i < len(ranked); i++ {
		if compareRank(ranked[i-1], ranked[i]) >= 0 {
			t.Errorf("%+v does not come before %+v", *ranked[i-1].Finding, *ranked[i].Finding)
		}
	}
}
