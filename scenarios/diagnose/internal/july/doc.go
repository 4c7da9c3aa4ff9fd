// Package july finds the steps of a run that work in the model, and fail on the July 2026 prototype. A runbook gets a warning for each
// kind of them, and any other scenario a note.
package july
