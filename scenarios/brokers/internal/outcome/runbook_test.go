package outcome

import (
	"bytes"
	"fmt"
	"os"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"

	"mirrorsim/model/protocol"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/runner"
)

func TestARunbookWithWholeTopicsAndNoLossHasAScript(t *testing.T) {
	text, err := os.ReadFile("../../../../docs/examples/runbooks/planned-switch.scn")
	if err != nil {
		t.Fatal(err)
	}
	text = bytes.ReplaceAll(text, []byte(" reset=none"), nil) // a group keeps one reset policy
	running, err := format.Parse("planned-switch.scn", text)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := NewScript(running); !strings.Contains(fmt.Sprint(err), "a running producer is not supported") {
		t.Errorf("want the running producers refused, got %v", err)
	}
	text = regexp.MustCompile(`(?m)^(produce .*)-\*$`).ReplaceAll(text, []byte("$1-0 5"))
	s, err := format.Parse("planned-switch.scn", regexp.MustCompile(`leave \w+-app\n`).ReplaceAll(text, nil))
	if err != nil {
		t.Fatal(err)
	}
	_, err = NewScript(s)
	if got := fmt.Sprint(err); !strings.Contains(got, "expect serving writes") || !strings.Contains(got, "expect standby writes") {
		t.Errorf("want both expectations refused by name, got %v", err)
	}
	s.Expect = []format.Expect{{After: len(s.Steps), Do: format.NoLoss{}}}
	script, err := NewScript(s)
	if err != nil {
		t.Fatal(err)
	}
	aligned, err := protocol.Revision("aligned")
	if err != nil {
		t.Fatal(err)
	}
	if p, err := script.Predict(runner.Options{Protocol: aligned}); err != nil || len(p.Violated)+len(p.Warnings) > 0 {
		t.Errorf("prediction %+v, error %v", p, err)
	}
}

// Brokers are compared with the model after every step, so the lines that judge a runbook's harm must change nothing.
func TestLinesAboutHarmLeaveThePredictionUnchanged(t *testing.T) {
	const steps = "start t in toB; until lag B/t-0=0; produce pB B/t-0 1"
	aligned := must(protocol.Revision("aligned"))
	want := must(must(modelOf(steps)).Predict(runner.Options{Protocol: aligned}))
	if len(want.Warnings) != 1 {
		t.Fatalf("want a warning about the refused write, got %q", want.Warnings)
	}
	for _, line := range []string{"expect no-harm ends-unwritable", "expect excused request-failed,ends-unwritable,mirror-deleted"} {
		got := must(must(modelOf(steps + "; " + line)).Predict(runner.Options{Protocol: aligned}))
		if !reflect.DeepEqual(got.Trace, want.Trace) || !slices.Equal(got.Warnings, want.Warnings) {
			t.Errorf("%s: got %+v, want %+v", line, got, want)
		}
	}
}
