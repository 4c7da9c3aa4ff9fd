package explain

import (
	"strings"
	"testing"
)

func TestOnlyABlamedFindingsOwnWorkaroundIsReturned(t *testing.T) {
	const blamed = "older-position"
	list := []Finding{
		{Name: blamed},
		{Name: blamed},
		{Name: "two-way-patterns", SameFix: true},
		{Name: "revoked-acl-returns", Cause: "acl-that-changes-sides"},
		{Name: "election-in-stopping"},
	}
	x := Explanation{Failures: []*Failure{{Findings: list}}, revision: "aligned"}
	want := x.workarounds()
	if len(want) != 1 || !strings.HasPrefix(want[0], "workaround for "+blamed+" ") {
		t.Fatalf("want one paragraph, on %s: %q", blamed, want)
	}
	x.revision = "start-stop"
	if got := x.workarounds(); got != nil {
		t.Errorf("under start-stop: %q", got)
	}
}
