package format

import (
	"strings"
	"testing"
)

func TestKeepFaults(t *testing.T) {
	const head = "scenario x\n\ncluster A brokers=2\n\n"
	const canonical = "live core=a1 keep-faults within 1m read-back\n"
	for _, line := range []string{canonical, "live core=a1 within 1m read-back keep-faults\n"} {
		if got := string(parse(t, head+line).AppendText(nil)); got != head+canonical {
			t.Errorf("%q is printed as\n%s", line, got)
		}
	}
	_, err := Parse("x.scn", []byte(head+"live keep-faults\n"))
	if err == nil || !strings.Contains(err.Error(), `x.scn:5: "keep-faults": only brokers outside the core keep their faults`) {
		t.Errorf("without a core: %v", err)
	}
}
