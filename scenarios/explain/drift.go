package explain

import (
	"cmp"
	"context"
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

// drifts holds the finished results of driftOf, by revision.
var drifts = struct {
	sync.Mutex
	witnesses map[string]map[string]string
}{witnesses: map[string]map[string]string{}}

// driftOf returns, by property, a scenario that violates it under the revision although no wrong line says so.
func driftOf(ctx context.Context, revision string) (map[string]string, error) {
	drifts.Lock()
	defer drifts.Unlock()
	if drifts.witnesses[revision] == nil {
		witnesses, err := unlisted(ctx, revision, must(protocol.Revision(revision)))
		if err != nil {
			return nil, err
		}
		drifts.witnesses[revision] = witnesses
	}
	return drifts.witnesses[revision], nil
}

// unlisted runs every finding and control under c, which stands for the revision. It fails only if ctx is done.
func unlisted(ctx context.Context, revision string, c protocol.Config) (map[string]string, error) {
	witnesses := map[string]string{}
	for _, file := range slices.Backward(slices.Concat(controls.All(), findings.All())) {
		if err := ctx.Err(); err != nil {
			return nil, err
		}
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
	return witnesses, nil
}

// drifted says why this build's violations of a property cannot be taken for findings of the revision, or returns "".
func (c *inquiry) drifted(ctx context.Context, property string) string {
	witnesses, err := driftOf(ctx, c.revision)
	c.err = cmp.Or(c.err, err)
	witness := witnesses[property]
	if witness == "" {
		return ""
	}
	return "in this build, " + c.revision + " also violates " + property + " in scenario " + witness +
		", where the published revision does not"
}
