package main

import (
	"strings"
	"testing"
)

func TestFidelityListsTheRunbooksThatPassOnlyInTheModel(t *testing.T) {
	page := contentOf(t, "../../docs/fidelity.md")
	for _, name := range []string{"dead-source-slows-another-sync", "transaction-timeout-above-the-maximum"} {
		if !strings.Contains(page, "testdata/offsets/"+name+".scn") {
			t.Errorf("docs/fidelity.md has no row for %s", name)
		}
	}
}
