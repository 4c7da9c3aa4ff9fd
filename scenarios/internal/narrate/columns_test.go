package narrate

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"mirrorsim/model/id"
)

func TestColumnsFitTheLongestName(t *testing.T) {
	lines := []Cells{
		{id.Second, "p", "writes"},
		{id.Minute, "frankfurt2 coordinator", strings.Repeat("stores ", 11) + "it"},
	}
	widths := WidthsOf(lines)
	want := []string{
		"      1.000s  p                      writes",
		"    1m0.000s  frankfurt2 coordinator stores stores stores stores stores stores stores stores stores stores",
		"                                     stores it",
	}
	if d := cmp.Diff(want, append(widths.Wrap(lines[0]), widths.Wrap(lines[1])...)); d != "" {
		t.Errorf("(-want +got):\n%s", d)
	}
}
