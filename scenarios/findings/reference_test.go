package findings_test

import (
	"os"
	"regexp"
	"slices"
	"testing"

	"mirrorsim/model/protocol"
)

func TestTheReferenceLeaderCitesFindingsAndDecisionsThatExist(t *testing.T) {
	source, err := os.ReadFile("../../model/leader/reference.go")
	if err != nil {
		t.Fatal(err)
	}
	marks := regexp.MustCompile(`(?:Safeguard|Prototype) \(([^)]*)\)`).FindAllStringSubmatch(string(source), -1)
	if len(marks) == 0 {
		t.Fatal("the reference leader cites nothing")
	}
	for _, mark := range marks {
		name := mark[1]
		_, err := os.Stat(name + ".scn")
		if err != nil && !slices.ContainsFunc(protocol.Decisions(), func(d protocol.Decision) bool { return d.Name == name }) {
			t.Errorf("%s is neither a finding nor a decision", name)
		}
	}
}
