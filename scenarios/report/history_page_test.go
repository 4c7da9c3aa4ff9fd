package report

import (
	"os"
	"strings"
	"testing"

	"mirrorsim/checkers/property"
)

// TestExampleOfThePage: the manual's history passes, and fails with another acknowledged offset.
func TestExampleOfThePage(t *testing.T) {
	page, err := os.ReadFile("../../docs/file-formats.md")
	if err != nil {
		t.Fatal(err)
	}
	_, rest, _ := strings.Cut(string(page), "title=example.jsonl\n")
	example, _, _ := strings.Cut(rest, "```\n")
	for _, c := range []struct{ answer, want string }{{"0", "holds"}, {"1", "violated"}} {
		text := strings.Replace(example, `"broker":"a0","base_offset":0`, `"broker":"a0","base_offset":`+c.answer, 1)
		r, err := CheckHistory(t.Context(), "the page", strings.NewReader(text), true)
		if err != nil {
			t.Fatal(err)
		}
		if r.Verdict() != c.want {
			t.Errorf("answered %s: %s, %+v", c.answer, r.Verdict(), r.Verdicts)
		}
		for _, v := range r.Verdicts {
			wrongAckVerdict := v.Property == property.AckOffset.String() && v.Status.String() != c.want
			durabilityUnchecked := v.Property == property.Durability.String() && v.Occasions == 0
			if wrongAckVerdict || durabilityUnchecked {
				t.Errorf("answered %s: %+v", c.answer, v)
			}
		}
	}
}
