package explain

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"mirrorsim/scenarios/diagnose/warnings"
	"mirrorsim/scenarios/internal/problems"
	"mirrorsim/scenarios/runner"
)

func TestOnlyABlamedFindingsOwnWorkaroundIsReturned(t *testing.T) {
	const blamed = "older-position"
	aligned := &runner.Design{Revision: "aligned"}
	list := []Finding{
		{Name: blamed},
		{Name: blamed},
		{Name: "two-way-patterns", SameFix: true},
		{Name: "revoked-acl-returns", Cause: "acl-that-changes-sides"},
		{Name: "election-in-stopping"},
	}
	want := workarounds(aligned, list...)
	if len(want) != 1 || !strings.HasPrefix(want[0], "workaround for "+blamed+" ") {
		t.Fatalf("want one paragraph, on %s: %q", blamed, want)
	}

	verdict := &Verdict{Advice: "known flaw two-way-patterns: ", Findings: []Finding{{Name: "cut-into-a-gap"}},
		advice: problems.Advice{Findings: []string{blamed}}}
	if diff := cmp.Diff(want, workarounds(aligned, nil, verdict)); diff != "" {
		t.Errorf("of a verdict (-want +got):\n%s", diff)
	}
	warnings := []warnings.Warning{{Problem: "(see the finding two-way-patterns)"}, {Finding: blamed}}
	if diff := cmp.Diff(want, workarounds(aligned, warnings...)); diff != "" {
		t.Errorf("of warnings (-want +got):\n%s", diff)
	}
	if got := workarounds(&runner.Design{Revision: "start-stop"}, list...); got != nil {
		t.Errorf("under start-stop: %q", got)
	}
}
