// Package remedy proposes edits of a failed runbook. A proposal is no advice until a run with it has shown that it works, which package
// assess tries.
//
//	draft, err := remedy.NewDraft(s)
//	for p := range remedy.Proposals(draft, problem) {
//		edited, err := p.Draft.Parse()
//	}
//
// Each rule reads the order of the file's statements, and restores one that the guide teaches. None adds a sleep, weakens an expectation,
// or leads away from the cluster on which the file expects to serve. There is no search: a problem gets at most a few proposals.
//
// To add a remedy, write a method of situation, list it in rules.go, and add a transcript in cmd/mirrorsim/testdata.
package remedy
