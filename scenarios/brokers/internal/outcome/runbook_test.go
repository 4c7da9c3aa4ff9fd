package outcome

import (
	"os"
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
