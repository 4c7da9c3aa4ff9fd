package main

import (
	"path/filepath"
	"strings"
	"testing"
)

const recopied = "Truncated although the source had them, so they had to be copied again: "

func TestEachReportShowsTheRecopyOfTheShippedDrill(t *testing.T) {
	const drill, line = " " + shippedRunbooks + "drill.scn", recopied + "8 records of west/orders"
	page := filepath.Join(t.TempDir(), "run.html")
	wantText(t, "run --seeds 0 --report "+page+drill, 0, "warning", line)
	wantText(t, "scenarios verify --seeds 0"+drill, 0, "warning", line)
	if !strings.Contains(contentOf(t, page), "<p>"+line) {
		t.Errorf("the HTML report lacks %q", line)
	}
}
