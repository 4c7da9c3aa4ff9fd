package drive

import (
	"testing"
	"time"

	"mirrorsim/scenarios/format"
)

func TestOutagesAreMeasuredBetweenSteps(t *testing.T) {
	const head = "scenario x\ncluster A brokers=2\ncluster B brokers=1\ntopic t on A partitions=1 replicas=2\nclient p producer on A\n"
	const s = time.Second
	for steps, want := range map[string]Outage{
		"produce p A/t-0 1\nfault heal a0":                                      {},
		"fault crash a0\nwait 1s":                                               {},
		"fault cut A>B\nwait 1s\nfault heal B>A":                                {"fault cut A>B", 17 * s, "fault cut A>B", 17 * s},
		"fault pause a0\nfault crash a0\nfault heal a0":                         {"fault pause a0", 17 * s, "fault crash a0", 7 * s},
		"fault crash a0\nproduce p A/t-0 1\nwait 1s\nfault heal a0":             {"fault crash a0", 27 * s, "produce p A/t-0 1", 17 * s},
		"fault cut A>B\nfault heal A>B\nfault crash a1\nwait 1s\nfault heal a1": {"fault crash a1", 17 * s, "fault crash a1", 17 * s},
	} {
		scenario, err := format.Parse("x.scn", []byte(head+steps))
		if err != nil {
			t.Fatal(err)
		}
		var o outages
		for i, step := range scenario.Steps { // on a made-up clock, each step takes 3s and then settles for 7s
			begun := time.Unix(int64(10*i), 0)
			o.observe(step.Do, begun, begun.Add(3*s))
		}
		if got := o.longest(); got != want {
			t.Errorf("%q: got %v, want %v", steps, got, want)
		}
	}
}
