package acceptance

import (
	"flag"
	"testing"

	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/runner"
)

var update = flag.Bool("update", false, "rewrite the golden files")

func runUnder(t *testing.T, s *format.Scenario, o runner.Options) *runner.Result {
	t.Helper()
	var err error
	if o.Protocol, err = s.Config(runner.DefaultRevision); err != nil {
		t.Fatal(err)
	}
	r, err := runner.Run(s, o)
	if err != nil {
		t.Fatal(err)
	}
	return r
}
