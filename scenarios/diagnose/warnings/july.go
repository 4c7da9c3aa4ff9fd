package warnings

import "strings"

// checkJulySteps warns of each kind of step that has failed on the July 2026 prototype. An excused one keeps its note.
func (r *Review) checkJulySteps() {
	for _, x := range r.Journal().JulySteps(r.Ledger()) {
		if x.Step == nil || r.isExcused(x.Name) {
			continue
		}
		r.Journal().DropNote(x.Name)
		r.unmodelled(x.Name, x.Step.Line, x.Step.String(), diagnosis{
			problem: "works only in the model. " + strings.TrimSuffix(x.Note, "."),
			remedy:  "see docs/runbook-reference.md#steps-that-fail-on-the-july-build",
		})
	}
}
