package webpage

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"mirrorsim/scenarios/internal/lists"
)

func TestAWholeClustersCrashIsOneBar(t *testing.T) {
	const setup = "scenario x\ncluster A brokers=2\ntopic t on A partitions=1 replicas=2\nclient p producer on A\nproduce p A/t-0 1\n"
	for steps, want := range map[string][]string{
		"fault crash A": {"cluster A crashes"},
		"fault crash A for 1s\nwait 2s\nfault crash A":         {"cluster A crashes", "cluster A crashes"},
		"fault crash A\nfault crash p":                         {"cluster A crashes", "p crashes"},
		"fault crash a0":                                       {"a0 crashes"},
		"fault crash a0\nwait 1s\nfault crash A":               {"a0 crashes", "cluster A crashes"},
		"fault crash A\nwait 1s\nfault heal A\nfault crash a1": {"cluster A crashes", "a1 crashes"},
	} {
		s := parseRunbook(t, setup+steps+"\nwait 1s\n")
		trace, _, err := collect(s, options(t, s, "aligned"))
		if err != nil {
			t.Fatal(err)
		}
		if diff := cmp.Diff(want, lists.Map(trace.faultBars(), func(f fault) string { return f.Text })); diff != "" {
			t.Errorf("%q (-want +got):\n%s", steps, diff)
		}
	}
}

func TestANodeThatStaysDownKeepsItsBar(t *testing.T) {
	s := parseRunbook(t, "scenario x\ncluster A brokers=2\nfault crash A\nwait 1s\nfault heal a0\nwait 1s\n")
	trace, _, err := collect(s, options(t, s, "aligned"))
	if err != nil {
		t.Fatal(err)
	}
	bars := trace.faultBars()
	rest := lists.Find(bars, func(f fault) bool { return f.Text == "a1 crashes" })
	if bars[0].Text != "cluster A crashes" || bars[0].Active || rest == nil || rest.First != bars[0].Last || !rest.Active {
		t.Errorf("want the cluster's bar until a0 restarts, and then that of a1; got %+v", bars)
	}
}
