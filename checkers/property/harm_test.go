package property

import "testing"

func TestAPropertyWithoutAHarmIsFound(t *testing.T) {
	if p, found := withoutHarm(Properties()); found {
		t.Errorf("%s states no harm", p.ID)
	}
	if p, found := withoutHarm(append(Properties(), Property{ID: "new"})); !found || p.ID != "new" {
		t.Errorf("got %q, %t", p.ID, found)
	}
}
