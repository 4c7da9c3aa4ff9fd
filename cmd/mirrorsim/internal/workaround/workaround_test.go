package workaround

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"mirrorsim/scenarios/explain"
	"mirrorsim/scenarios/runner"
)

func TestNamedIn(t *testing.T) {
	for sentence, want := range map[string][]string{
		"known flaw grown-and-stopped: this run passes only with a fix: --set a=b": {"grown-and-stopped"},
		"known flaws a-b, c and grown-and-stopped: --set a=b fixes it":             {"a-b", "c", "grown-and-stopped"},
		"was refused with X: it is unreachable (see the finding dead-source)":      {"dead-source"},
		"no known flaw of the protocol was found to cause this: check the steps":   nil,
	} {
		if diff := cmp.Diff(want, NamedIn(sentence)); diff != "" {
			t.Errorf("%s (-want +got):\n%s", sentence, diff)
		}
	}
}

func TestOnlyAConfirmedFindingsOwnWorkaroundIsPrinted(t *testing.T) {
	list := []explain.Finding{
		{Name: "older-position"},
		{Name: "older-position"},
		{Name: "two-way-patterns", SameFix: true},
		{Name: "revoked-acl-returns", Cause: "acl-that-changes-sides"},
		{Name: "election-in-stopping"},
	}
	var out strings.Builder
	var printer Printer
	printer.Print(&out, &runner.Design{Revision: "aligned"}, Confirmed(list)...)
	if got := out.String(); strings.Count(got, "\n") != 1 || !strings.HasPrefix(got, "workaround for older-position ") {
		t.Errorf("want one line, on older-position:\n%s", got)
	}
}
