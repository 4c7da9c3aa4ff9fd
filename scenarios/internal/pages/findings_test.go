package pages

import (
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"mirrorsim/scenarios/findings"
	"mirrorsim/scenarios/format"
)

func currentReadme() (string, error) {
	text, err := os.ReadFile("../../../README.md")
	if err != nil {
		return "", err
	}
	return Readme(string(text))
}

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

func TestFindingsPageHasEveryFinding(t *testing.T) {
	page := must(FindingsPage())
	for _, f := range findings.All() {
		s := must(f.Scenario())
		want := []string{"`mirrorsim run " + s.Name + " ", s.Title.Text}
		if s.Finding.Cause == "" {
			want = append(want, s.Fix.Text, strings.TrimPrefix(s.Cost.Text, "none"))
		}
		for _, text := range want {
			if !strings.Contains(page, text) {
				t.Errorf("%s: the page lacks %q", s.Name, text)
			}
		}
	}
}

func TestReadmeHasTheTopOfTheRanking(t *testing.T) {
	linked := func(path, link string) (anchors []string) {
		row := regexp.MustCompile(`(?m)^\|(?: \d+ \|)? \[[^]]+\]\(` + link + `#(.+?)\)`)
		for _, match := range row.FindAllStringSubmatch(string(must(os.ReadFile(path))), -1) {
			anchors = append(anchors, match[1])
		}
		return anchors
	}
	if d := cmp.Diff(linked("../../../FINDINGS.md", "")[:readmeRows], linked("../../../README.md", "FINDINGS.md")); d != "" {
		t.Errorf("-FINDINGS.md +README.md:\n%s", d)
	}
}

func TestEveryKafkaBugIsInTheReadme(t *testing.T) {
	r := must(rank())
	for _, e := range r.All() {
		if e.Finding.Class == "kafka" && (!slices.Contains(r.Top(), e) || !strings.HasPrefix(e.Status(), "reproduced on Kafka")) {
			t.Errorf("%s is %s, and needs recorded steps and a row in the README", e.Name, e.Status())
		}
	}
}

func TestReadyFindingsAreComplete(t *testing.T) {
	for _, e := range must(rank()).Ready {
		_, version, _ := strings.Cut(e.Finding.Version, "@")
		if version == "" || version != e.Recording.Version && !strings.HasPrefix(e.Recording.Commit, version) {
			t.Errorf("%s affects %q, but its steps ran on %s %s", e.Name, e.Finding.Version, e.Recording.Version, e.Recording.Commit)
		}
		if e.Finding.Likelihood == "" {
			t.Errorf("%s has no likelihood", e.Name)
		}
	}
}

func TestRankOrder(t *testing.T) {
	finding := func(class, likelihood, harm string, clusters int) *entry {
		return &entry{Scenario: &format.Scenario{Clusters: make([]format.Cluster, clusters),
			Finding: &format.Finding{Class: class, Likelihood: likelihood, Harm: harm}}}
	}
	ranked := []*entry{
		finding("kafka", "rare", "unavailable", 1),
		finding("design", "common", "loss", 2),
		finding("prototype", "common", "loss", 3),
		finding("design", "common", "consumers", 2),
		finding("design", "occasional", "failover", 2),
		finding("design", "rare", "failover", 2),
		finding("design", "", "failover", 2),
	}
	for i := 1; i < len(ranked); i++ {
		if compareRank(ranked[i-1], ranked[i]) >= 0 {
			t.Errorf("%+v does not come before %+v", *ranked[i-1].Finding, *ranked[i].Finding)
		}
	}
}
