package main

import (
	"regexp"
	"testing"
)

func TestInjectedFailureReproduces(t *testing.T) {
	inInputs(t)
	saveAs(t, "x.scn", "scenario x\ncluster A brokers=2\ntopic t on A partitions=1 replicas=2\nclient p producer on A\n"+
		"produce p A/t-0 3\nexpect leader A/t-0=a0\n")
	wantExit(t, 0, "scenarios verify x.scn --seeds 10", "0 failed")
	out := wantExit(t, 1, "scenarios verify x.scn --seeds 10 --inject light", "")
	match := regexp.MustCompile(`reproduce: mirrorsim run (.*)`).FindStringSubmatch(out)
	if match == nil {
		t.Fatalf("no command in:\n%s", out)
	}
	wantExit(t, 1, "run "+match[1]+" --record x.rec --report x.html", "injected faults light")
	wantExit(t, 1, "run --replay x.rec", "The replay matches")
	wantExit(t, 0, "shrink "+match[1]+" -o small.scn", "")
	wantExit(t, 1, "run small.scn", "expect leader A/t-0=a0")
	wantExit(t, 0, "run x.scn --seed 1 --inject swarm --print", "fault in ")

	for _, line := range []string{"run --inject light", "run --seed 1 --inject none", "run --seed 1 --inject heavy",
		"run F1 --seed 1 --inject light --faults light", "shrink --seed 1 --inject light", "scenarios verify F1 --inject light"} {
		wantExit(t, 2, line, "--inject")
	}
}
