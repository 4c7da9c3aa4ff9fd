package main

import (
	"bytes"
	"path/filepath"
	"strings"
	"testing"

	"mirrorsim/scenarios/runner"
	"mirrorsim/scenarios/verdict"
)

const typedInputs = "testdata/typed/"

func TestAnIdleProducerIsNamed(t *testing.T) {
	const plan = "plan --faults none --count 8 "
	edited := func(oldNew ...string) string {
		file := filepath.Join(t.TempDir(), "plan.yaml")
		saveAs(t, file, strings.NewReplacer(oldNew...).Replace(contentOf(t, typedInputs+"idle-job.yaml")))
		return file
	}
	wantText(t, plan+edited(), 0, "", "WARNING .*export-job has a rate of 0, but still points at the old side")
	wantText(t, plan+edited("producers: shop", "producers: [shop, export-job]"), 0, "export-job")
	early := edited("  - stop-producers: shop", "  - move-producers: {producers: export-job, to: new}\n  - stop-producers: shop")
	wantText(t, plan+early, 0, "", "WARNING .*export-job has a rate of 0, but points at new while that refuses writes")
}

func TestAnInterruptionNamesTheSimulatedTime(t *testing.T) {
	sweeps(t)
	code, _, diag := underway(1, "run", "--verbose", typedInputs+"run-progress.scn")
	if code != exitUnknown || !strings.Contains(diag, "of simulated time, run-progress.scn:") || strings.Contains(diag, eraseLine) {
		t.Errorf("exit %d: %q", code, diag)
	}
}

//test:race
func TestStatusLineFollowsAVerification(t *testing.T) {
	s, err := load(typedInputs + "spaced-bound.scn")
	noError(t, err)
	var terminal bytes.Buffer
	line := &statusLine{w: &terminal, columns: 40, name: "x.scn"}
	design, err := runner.Choose(s, "", nil)
	noError(t, err)
	plan := verdict.Plan{Name: "x.scn", Scenario: s, Design: design, Seeds: new(1), Progress: line.update}
	_, err = plan.Run(t.Context())
	noError(t, err)
	line.erase()
	drawn := strings.Split(terminal.String(), eraseLine)
	if len(drawn) < 3 || len(drawn[1]) != 39 || drawn[len(drawn)-1] != "" {
		t.Errorf("the terminal got %q", drawn)
	}
	if at := line.position(); !strings.Contains(at, "of simulated time, seed 0, x.scn:") {
		t.Errorf("the last position is %q", at)
	}
}
