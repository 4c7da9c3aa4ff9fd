package format

import (
	"strings"
	"testing"
)

func TestMetadataRoundTrips(t *testing.T) {
	const text = `scenario x
# a comment
title A short title
finding class=design harm=loss likelihood=rare basis=code upstream=reproduced version=org/repo@abc cause=y
evidence Class.method
fix retry with a=b
cost one more request
protocol hardened
`
	s := parse(t, text)
	want := Finding{Pos{Line: 4}, "design", "loss", "code", "reproduced", "org/repo@abc", "y", "rare"}
	if *s.Finding != want || s.Title.Text != "A short title" || s.Fix.Text != "retry with a=b" {
		t.Errorf("finding %+v, title %q, fix %q", s.Finding, s.Title.Text, s.Fix.Text)
	}
	if got := string(s.AppendText(nil)); got != text {
		t.Errorf("printed as\n%s", got)
	}
}

func TestBadMetadataIsRefused(t *testing.T) {
	const finding = "finding class=design harm=loss basis=code upstream="
	for text, want := range map[string]string{
		"title":                               "x.scn:2: incomplete statement",
		"title a\ntitle b":                    `x.scn:3: "title": this statement is given twice`,
		"finding class=design":                "x.scn:2: the option harm is missing",
		finding + "seen":                      `x.scn:2: "seen": unknown value of upstream`,
		finding + "read color=red":            "unknown option for finding",
		finding + "read likelihood=often":     `"often": unknown value of likelihood`,
		finding + "reproduced":                "must be given together",
		finding + "read version=1":            "must be given together",
		finding + "read\n" + finding + "read": "given twice",
	} {
		if _, err := Parse("x.scn", []byte("scenario x\n"+text)); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: got %v, want %s", text, err, want)
		}
	}
}
