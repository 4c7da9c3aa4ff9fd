package main

import (
	"fmt"
	"strings"
	"testing"
)

// lifecycleInputs is the directory of resultInputs in which brokers and controllers start, stop and fail.
const lifecycleInputs = "lifecycle/"

func TestBrokersAndControllersFailAsKafkasDo(t *testing.T) {
	const aboutASession = `(7|8|9|10)\.\d+s`
	refusedStop := rightResult{exit: 1, want: "was refused with .* failover-available .unavailable. was violated"}
	erased := rightResult{command: "scenarios verify --seeds 20", exit: 1, want: "hazard of Kafka's last known leader"}
	checkEachRunbook(t, lifecycleInputs, map[string]rightResult{
		"cold-start-with-a-new-disk": erased,
		"intact-broker-starts-last":  erased,

		"failed-directory-without-a-controller": refusedStop,
		"restarted-without-a-controller":        refusedStop,
		"shutdown-without-a-controller":         refusedStop,
		"storage-of-the-source-fails":           refusedStop,

		"controller-dies-with-the-leader": {want: unwritable(`1[23]\.\d+s`)},
		"disk-error-of-the-leader":        {want: unwritable(aboutASession)},
		"quick-restart":                   {want: unwritable(aboutASession)},

		"controller-comes-up-late":     {want: "east0, east1 and east2 could not register within 1m .* assumes a supervisor"},
		"cut-from-the-controller":      {exit: 1, want: "before the failover: 6 records of east/orders.* stale-source-leader"},
		"new-disk-clears-the-elr":      {want: "orders east 0 "},
		"new-disk-is-still-broken":     {want: "running on west, 0 behind"},
		"old-high-watermark":           {exit: 1, want: "too few working in-sync replicas.* orders east 0 ", unwanted: "VIOLATED|not met"},
		"shutdown-of-a-deposed-leader": {want: "orders west 0 "},
		"two-of-three-controllers":     {exit: 1, want: "`stop orders in dr` timed out"},
	})
}

func TestAQuorumOfControllers(t *testing.T) {
	const name, outage = "two-of-three-controllers", "fault crash west-c0\nfault crash west-c1\nwait 2m\n"
	noQuorum := rightResult{exit: 4, want: "Kafka would have no quorum"}
	checkEachVariant(t, lifecycleInputs, map[string]runbookVariant{
		"the active one is left, and the stop follows at once": {name, []string{outage, "fault crash west-c1\nfault crash west-c2\n"},
			rightResult{exit: 1, want: "`stop orders in dr` timed out"}},
		"two of three are left": {name, []string{"fault crash west-c1\n", ""}, rightResult{}},
		"one of two is left":    {name, []string{"controllers=3", "controllers=2", "fault crash west-c1\n", ""}, noQuorum},
		"one of two is paused":  {name, []string{"controllers=3", "controllers=2", outage, "fault pause west-c0\nwait 2m\n"}, noQuorum},
		"two are cut in half":   {name, []string{"controllers=3", "controllers=2", outage, "fault cut west-c0>west-c1\n"}, noQuorum},
	})
}

func TestColdStarts(t *testing.T) {
	const (
		brokers = "fault heal a0; fault heal a1; fault heal a2; "
		serves  = "until isr A/t-0=3; produce p A/t-0 1; expect error last=NONE; until hw B/t-0=3"
	)
	for name, c := range map[string]struct {
		steps string
		right rightResult
	}{
		"node by node": {"fault crash A; wait 20s; fault heal a-c0; fault heal a-c1; " + brokers + serves, rightResult{}},
		"the controllers start last": {"fault crash A; fault crash a-c0; fault crash a-c1; fault heal A; wait 20s; fault heal a-c0; " + serves,
			rightResult{}},
		"with a new disk": {"fault crash A; fault empty-disk a1 for 1s; fault heal A; wait 5s",
			rightResult{command: "run", exit: 1, want: "hazard of Kafka's last known leader"}},
		"a new disk in a running cluster": {"fault empty-disk a1 for 1s; wait 20s; " + serves, rightResult{}},
	} {
		t.Run(name, func(t *testing.T) { c.right.check(t, lifecycleRunbook("hardened", c.steps)) })
	}
}

// lifecycleTopology has a0 lead both topics of A. B is mirroring t.
const lifecycleTopology = `scenario lifecycle
protocol %s
cluster A brokers=3 controllers=3
cluster B brokers=3
topic t on A partitions=1 replicas=3 assign=a0,a1,a2
topic u on A partitions=1 replicas=3 assign=a0,a1,a2
client p producer on A
mirror m from A to B
start t in m
produce p A/t-0 2
until hw B/t-0=2
`

// lifecycleRunbook returns a file with steps on lifecycleTopology, which are separated by semicolons.
func lifecycleRunbook(revision, steps string) string {
	return fmt.Sprintf(lifecycleTopology, revision) + strings.ReplaceAll(steps, "; ", "\n") + "\n"
}

// Each row is a state of a broker or of the controllers, with what Kafka does in it.
func TestEachStateOfABroker(t *testing.T) {
	const (
		noController = "fault crash a-c0; fault crash a-c1; fault crash a-c2; "
		serves       = "produce p A/t-0 1; expect error last=NONE; "
		servesNobody = "produce p A/t-0 1; expect error last=REQUEST_TIMED_OUT; "

		outage = "expect excused ends-unwritable,partition-failed\nexpect no-loss except unavailable A/t<=3\n" // some rows end in one
	)
	for state, steps := range map[string]string{
		"unregistered": noController + "fault crash a0 for 1s; wait 1m; " + servesNobody + "expect state B/t-0=FAILED",
		"fenced while running": "fault cut a0>a-c0; until leader A/t-0=a1; wait 1m; " + serves +
			"wait 1m; expect state B/t-0=MIRRORING; expect hw B/t-0=2",
		"running": "wait 6s; " + noController + "fault crash a1; fault crash a2; fault crash a0 for 1s; wait 2s; expect hw A/t-0@a0=2",
		"running without a controller": noController + serves + "until hw B/t-0=3; config t on A retention.ms=86400000; " +
			"expect error last=REQUEST_TIMED_OUT; expect isr A/t-0=3",
		"controlled shutdown": "fault shutdown a0 for 1m; until leader A/t-0=a1 within 1s; until isr A/t-0=2 within 1s",
		"controlled shutdown without a controller": noController + "fault shutdown a0 for 1h; wait 290s; " + serves + "wait 20s; " +
			servesNobody + "expect leader A/t-0=a0; wait 1h",
		"one directory has failed": "fault disk-error a0 A/u-0; until leader A/u-0=a1 within 3s; wait 10m; expect leader A/t-0=a0; " + serves +
			"expect isr A/t-0=3",
		"one directory has failed, without a controller": noController + "fault disk-error a0 A/u-0; wait 320s; " + serves + "wait 20s; " +
			servesNobody + "expect leader A/t-0=a0",
		"every directory has failed": "fault disk-error a0; wait 6s; expect leader A/t-0=a0; until leader A/t-0=a1 within 5s; " +
			"wait 1m; expect isr A/t-0=2; fault heal a0; until isr A/t-0=3",
		"killed": "fault crash a0; wait 6s; expect leader A/t-0=a0; until leader A/t-0=a1 within 5s",
		"restarted with an empty disk": "fault disk-full a2; fault empty-disk a2 for 1s; until isr A/t-0=2; until isr A/t-0=3; " +
			"expect same-log A/t-0@a0 A/t-0@a2",
		"restarted before its session has expired": "fault crash a0 for 1s; wait 6s; expect leader A/t-0=a0; expect isr A/t-0=3; " +
			"until leader A/t-0=a1 within 5s; until isr A/t-0=3",
		"a controller is down": "fault crash a-c0; fault shutdown a0 for 1m; wait 1s; expect leader A/t-0=a0; until leader A/t-0=a1 within 6s",
		"two controllers are down": "fault crash a-c1; fault crash a-c2; fault crash a0; wait 1m; expect leader A/t-0=a0; " +
			"fault heal a-c1; until leader A/t-0=a1",
		"the controllers have restarted": noController + "fault crash a0; wait 1m; fault heal a-c0; fault heal a-c1; wait 6s; " +
			"expect leader A/t-0=a0; until leader A/t-0=a1 within 8s",
	} {
		t.Run(state, func(t *testing.T) { rightResult{accepts: outage}.check(t, lifecycleRunbook("aligned", steps)) })
	}
}

func TestRestartsWithIntactDisksLoseNothing(t *testing.T) {
	seeds := 50
	if testing.Short() {
		seeds = 3
	}
	rolling := func(cluster string) (steps string) {
		for i := range 3 {
			steps += fmt.Sprintf("fault shutdown %s%d for 5s; until isr %s/t-0=2; produce p A/t-0 1; until isr %[3]s/t-0=3; ",
				strings.ToLower(cluster), i, cluster)
		}
		return steps
	}
	const failover = "produce p A/t-0 1; until state B/t-0=MIRRORING; until same-log A/t B/t; " +
		"stop t in m; until writable B/t; expect no-loss A/t"
	for name, steps := range map[string]string{
		"a rolling restart of the source":      rolling("A"),
		"a rolling restart of the destination": rolling("B"),
		"a cold start of the source":           "fault crash A for 1m; wait 3m; ",
		"a cold start of the destination":      "fault crash B for 1m; wait 3m; ",
	} {
		t.Run(name, func(t *testing.T) {
			rightResult{command: fmt.Sprint("scenarios verify --seeds ", seeds)}.check(t, lifecycleRunbook("hardened", steps+failover))
		})
	}
}
