package pages

import (
	"os"
	"strings"
	"testing"

	"mirrorsim/scenarios/findings"
)

func TestFindingsPageNamesEveryFinding(t *testing.T) {
	page, err := FindingsPage()
	if err != nil {
		t.Fatal(err)
	}
	for _, f := range findings.All() {
		if !strings.Contains(page, "mirrorsim run "+f.Name+" ") && !strings.Contains(page, "`"+f.Name+"`") {
			t.Errorf("%s is neither an entry nor a variant of one", f.Name)
		}
	}
	if _, first, _ := strings.Cut(page, "mirrorsim run "); !strings.HasPrefix(first, "failover-with-dead-source --protocol aligned\n") {
		t.Errorf("the page leads with %.50q", first)
	}
}

func TestEveryKafkaBugHasASequenceOnBrokers(t *testing.T) {
	causes, err := rootCauses()
	if err != nil {
		t.Fatal(err)
	}
	sequences, err := os.ReadFile("../brokers/cluster/elections_test.go")
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range causes {
		if c.Finding.Class == "kafka" && !strings.Contains(string(sequences), "the finding "+c.Name+"\n") {
			t.Errorf("%s is labelled %q, but no sequence runs it on brokers", c.Name, c.Status())
		}
	}
}
