package webpage

import (
	"strings"
	"testing"

	"mirrorsim/scenarios/diagnose/result"
)

func TestThePageNamesHarmToApplications(t *testing.T) {
	for file, want := range map[string]string{
		"transaction-in-part":       "Readable in part on south: 1 transaction of task",
		"commit-after-the-failover": "their commit was refused on south: 9 records",
		"offset-kept-outside":       "Skipped by consumer warehouse: 7 records",
	} {
		s := stored(t, "../../../diagnose/result/testdata/applications/"+file+".scn")
		page, _ := render(t, s, options(t, s, ""))
		if !strings.Contains(string(page), want) || strings.Contains(string(page), result.AllClear) {
			t.Errorf("%s: the page lacks %q, or gives the all-clear", file, want)
		}
	}
}
