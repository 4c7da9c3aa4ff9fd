package runner_test

import (
	"testing"

	"mirrorsim/cmd/dev/testenv"
)

// Each of these happens in the middle of a stay of days, at its own time.
func TestSkippingPassesOverNothing(t *testing.T) {
	testenv.Long(t)
	const head = "scenario stay\nprotocol hardened\nsetting transaction-timeout=5h\ncluster A brokers=2\n" +
		"topic t on A partitions=1 replicas=2 min-isr=1\nclient p producer on A\nclient tx transactional on A\n"
	for _, steps := range []string{
		"produce tx A/t-0 1\nwait 299m\nexpect aborted A/t-0=0\nwait 2m\nexpect aborted A/t-0=1\n",
		"produce tx A/t-0 1\nconfig t on A retention.ms=18000000\nwait 2d\nexpect start A/t-0=2\n",
		"fault crash a1 for 1d\nwait 2d\nexpect isr A/t-0=2\n",
		"produce p A/t-0 1\nwait 167h\nexpect start A/t-0=0\nwait 66m\nexpect start A/t-0=1\n",
		"fault late p>A by=3h api=ProduceRequest overtaken\nproduce p A/t-0 1\nwait 2d\nexpect leo A/t-0=1\n",
	} {
		r := play(t, head+steps+"wait 1s\n")
		if r.Summary() != "" || r.Skipped < r.Virtual/2 || len(r.Warnings) > 0 {
			t.Errorf("%s%v of %v skipped; %s %v", steps, r.Skipped, r.Virtual, r.Summary(), r.Warnings)
		}
	}
}

// Each of these happens only after a certain number of retries or polls. A fault that never fires gets a warning.
func TestRetriesThatAreCountedAreSimulated(t *testing.T) {
	const head = "scenario counted\nprotocol first\nsetting failure-retry-max=1m\nsetting failure-attempts=40\ncluster A brokers=1\n" +
		"cluster B brokers=1\ntopic t on A partitions=1 replicas=1\nclient p producer on A\nmirror m from A to B\nproduce p A/t-0 1\n" +
		"start t in m\n"
	for name, steps := range map[string]string{
		"by failure-attempts":     "until same-log A/t B/t\nfault crash A for 2h\nwait 3h\nexpect state B/t-0=FAILED\n",
		"by a fault at a point":   "fault crash A\nfault crash b0 for 5s at-point state.stored nth=400\nwait 2h\n",
		"by a fault of a message": "fault drop b0 api=BrokerHeartbeatRequest nth=1000\nwait 2h\n",
	} {
		t.Run(name, func(t *testing.T) {
			r := play(t, head+steps)
			if r.Summary() != "" || r.Skipped == 0 || len(r.Warnings) > 0 {
				t.Errorf("%v skipped; %s %v", r.Skipped, r.Summary(), r.Warnings)
			}
		})
	}
}
