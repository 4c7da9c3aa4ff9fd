package main

import (
	"testing"
)

func TestTheHelpSaysWhatMinimizingKeepsAndCounts(t *testing.T) {
	wantText(t, "shrink --help", 0, "", "Ctrl-C keeps .* or else the original", "the cause takes more runs")
	wantText(t, "sweep --help", 0, "", `--shrink-runs .* the cause takes more runs \(--no-shrink`)
}
