package webpage

import (
	"strings"
	"testing"

	"mirrorsim/scenarios/explain"
)

func TestARunPageMarksAFlawThatIsFixedUpstream(t *testing.T) {
	for name, want := range map[string]bool{"started-both-ways": true, "cut-into-a-gap": false} {
		var page strings.Builder
		if err := pages.ExecuteTemplate(&page, "finding", explain.Finding{Name: name}); err != nil {
			t.Fatal(err)
		}
		if strings.Contains(page.String(), "fixed upstream") != want {
			t.Errorf("want the mark to be %t in %s", want, &page)
		}
	}
}
