package outcome

import (
	"os"
	"reflect"
	"slices"
	"testing"

	"mirrorsim/model/protocol"
	"mirrorsim/scenarios/format"
)

func TestARunbookWithWholeTopicsAndNoLossHasAScript(t *testing.T) {
	text, err := os.ReadFile("../../../../docs/examples/runbooks/planned-switch.scn")
	if err != nil {
		t.Fatal(err)
	}
	s, err := format.Parse("planned-switch.scn", text)
	if err != nil {
		t.Fatal(err)
	}
	script, err := NewScript(s)
	if err != nil {
		t.Fatal(err)
	}
	aligned, err := protocol.Revision("aligned")
	if err != nil {
		t.Fatal(err)
	}
	if p, err := script.Predict(aligned); err != nil || len(p.Violated)+len(p.Warnings) > 0 {
		t.Errorf("prediction %+v, error %v", p, err)
	}
}

// Brokers are compared with the model after every step, so the lines that judge a runbook's harm must change nothing.
func TestLinesAboutHarmLeaveThePredictionUnchanged(t *testing.T) {
	const steps = "start t in toB; until lag B/t-0=0; produce pB B/t-0 1"
	aligned := must(protocol.Revision("aligned"))
	want := must(must(modelOf(steps)).Predict(aligned))
	if len(want.Warnings) != 1 {
		t.Fatalf("want a warning about the refused write, got %q", want.Warnings)
	}
	for _, line := range []string{"expect no-harm ends-unwritable", "expect excused request-failed,ends-unwritable,mirror-deleted"} {
		got := must(must(modelOf(steps + "; " + line)).Predict(aligned))
		if !reflect.DeepEqual(got.Trace, want.Trace) || !slices.Equal(got.Warnings, want.Warnings) {
			t.Errorf("%s: got %+v, want %+v", line, got, want)
		}
	}
}
