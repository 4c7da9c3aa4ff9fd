package pages

import (
	"context"
	"fmt"
	"strings"

	"mirrorsim/model/protocol"
	"mirrorsim/scenarios/diagnose"
	"mirrorsim/scenarios/explain"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/runner"
)

// conformance runs a case under a revision and returns its table cell: a pass, or the findings that it exposes.
// Any other outcome is an error.
func conformance(s *format.Scenario, revision string) (string, error) {
	d, err := runner.Choose(s, revision, nil)
	if err != nil {
		return "", err
	}
	r, err := diagnose.Policy{Strict: true}.Run(s, runner.Options{Protocol: d.Config, CrossCheck: true})
	if err != nil {
		return "", err
	}
	cell := "ok"
	switch {
	case len(r.ViolatedProperties()) > 0:
		cell, err = findingNames(s, d, r.Result)
	case r.Violated():
		err = fmt.Errorf("it fails on expectations alone: %s", r.Summary())
	case r.Unknown() || len(r.Warnings) > 0:
		err = fmt.Errorf("its pass is inconclusive: %v", r.Warnings)
	}
	if err != nil {
		return "", fmt.Errorf("%s under %s: %w", s.Name, revision, err)
	}
	unchanged, err := protocol.Revision(revision)
	if d.Config != unchanged {
		cell += "†"
	}
	return cell, err
}

func findingNames(s *format.Scenario, d *runner.Design, r *runner.Result) (string, error) {
	exposed, err := explain.Exposed(context.Background(), s, d)
	if err == nil && len(exposed) == 0 {
		err = fmt.Errorf("no finding accounts for %s", r.Summary())
	}
	var names []string
	for _, f := range exposed {
		names = append(names, f.Label())
	}
	return strings.Join(names, ", "), err
}

// anchor returns the fragment that GitHub gives a heading.
func anchor(title string) string {
	return strings.ToLower(strings.NewReplacer(" ", "-", `"`, "", ",", "", "'", "", ".", "").Replace(title))
}
