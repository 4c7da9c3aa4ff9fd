package main

import (
	"fmt"
	"strings"
	"testing"
)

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
		t.Run(state, func(t *testing.T) {
			wantText(t, oneRun+" "+runbookFile(t, lifecycleRunbook("aligned", steps)+outage), 0, "")
		})
	}
}

func TestRestartsWithIntactDisksLoseNothing(t *testing.T) {
	seeds := 10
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
			file := runbookFile(t, lifecycleRunbook("hardened", steps+failover))
			wantText(t, fmt.Sprintf("scenarios verify --seeds %d %s", seeds, file), 0, "")
		})
	}
}
