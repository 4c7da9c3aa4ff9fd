package format

import "testing"

func TestLeaderNameSurvivesPrinting(t *testing.T) {
	for _, name := range []string{"reference", "java -cp 'my dir' Leader", "a#b %20\tc\né=\""} {
		s := parse(t, "scenario x\ncluster A brokers=1\n")
		s.Leader = name
		if got := parse(t, s.String()).Leader; got != name {
			t.Errorf("%q became %q", name, got)
		}
	}
	for _, bad := range []string{"leader", "leader a b", "leader %zz", "leader a\nleader a"} {
		if _, err := Parse("x.scn", []byte("scenario x\n"+bad+"\ncluster A brokers=1\n")); err == nil {
			t.Errorf("%q is accepted", bad)
		}
	}
}
