package explain

import (
	"slices"
	"sync"

	"mirrorsim/model/protocol"
	"mirrorsim/scenarios/explain/internal/controls"
	"mirrorsim/scenarios/findings"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/runner"
)

// A defect in the code of a flawed option looks like that option's finding: it violates the same property, and the same fix
// removes it. But it also changes what the findings' own scenarios do, and their wrong lines list every violation of every revision.
// Package controls adds scenarios that have none.

// drifts maps each revision to a function that returns, by property, a scenario that violates it although no wrong line says so.
var drifts = sync.OnceValue(func() map[string]func() map[string]string {
	all := map[string]func() map[string]string{}
	for _, revision := range protocol.Revisions() {
		all[revision.Name] = sync.OnceValue(func() map[string]string { return unlisted(revision.Name, must(protocol.Revision(revision.Name))) })
	}
	return all
})

// unlisted runs every finding and control under c, which stands for the revision.
func unlisted(revision string, c protocol.Config) map[string]string {
	witnesses := map[string]string{}
	for _, file := range slices.Backward(slices.Concat(controls.All(), findings.All())) {
		s := must(file.Scenario())
		var needs format.Wrong // the options that the scenario needs on top of the revision
		if i := slices.IndexFunc(s.Wrong, func(w format.Wrong) bool { return w.Revision == revision }); i >= 0 {
			needs.Sets = s.Wrong[i].Sets
		}
		for _, property := range must(runner.Run(s, runner.Options{Protocol: must(needs.Config(c))})).ViolatedProperties() {
			if !slices.ContainsFunc(s.Wrong, func(w format.Wrong) bool { return w.Revision == revision && w.Property == property }) {
				witnesses[property] = s.Name
			}
		}
	}
	return witnesses
}

// drifted says why this build's violations of a property cannot be taken for findings of the revision, or returns "".
func drifted(revision, property string) string {
	witness := drifts()[revision]()[property]
	if witness == "" {
		return ""
	}
	return "in this build, " + revision + " also violates " + property + " in scenario " + witness + ", where the published revision does not"
}
