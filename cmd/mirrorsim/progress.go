package main

import (
	"io"

	"mirrorsim/cmd/mirrorsim/progress"
)

// newBar returns a progress bar that counts runs.
func newBar(w io.Writer, total int, description string) *progress.Bar {
	return progress.New(unescaped(w), total, description, "runs")
}

func startSpinner(w io.Writer, phase string) *progress.Bar {
	return progress.StartSpinner(unescaped(w), phase)
}

func isTerminal(w io.Writer) bool {
	return progress.IsTerminal(unescaped(w))
}
