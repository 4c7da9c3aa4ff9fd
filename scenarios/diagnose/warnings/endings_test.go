package warnings_test

import (
	"strings"
	"testing"

	"mirrorsim/scenarios/diagnose/warnings"
)

func TestACommitOnTheWrongClusterIsAWarning(t *testing.T) {
	const runbook = `scenario commit
cluster A brokers=1
cluster B brokers=1
topic t on A partitions=1 replicas=1
client tx transactional on A
mirror m from A to B
start t in m
produce tx A/t-0 1
commit tx
until same-log A/t B/t
stop t in m
until writable B/t
produce tx B/t-0 2
`
	requireWarnings(t, "aligned", runbook+"commit tx\nexpect no-loss\n", warnings.RequestFailed)
	requireWarnings(t, "aligned", runbook+"commit tx on B\nexpect no-loss\n")
}

func TestAHangingTransactionIsAWarning(t *testing.T) {
	const runbook = `scenario hang
setting transaction-timeout=20s
cluster A brokers=2
topic t on A partitions=1 replicas=2
topic __transaction_state on A partitions=2 replicas=2 min-isr=1
client tx transactional on A
client p producer on A
produce tx A/t-0 3
fault cut a0>a1 for 2s
fault in 1s crash a0
produce tx A/t-0 1
expect error last=INVALID_PRODUCER_EPOCH
until hw A/t-0=4
delete-records A/t-0
fault heal a0
until isr A/t-0=2
elect A/t-0 to=a0
produce p A/t-0 1
wait 1m
`
	requireWarnings(t, "aligned", runbook, warnings.HangingTransaction)
	requireWarnings(t, "aligned", runbook+"expect hanging A/t-0=1\n")
	requireWarnings(t, "hardened", runbook)
}

func TestAHealThatAlsoEndsACutIsAWarning(t *testing.T) {
	const end = "wait 1m\nexpect leo B/t-0>=3\n"
	for name, c := range map[string]struct {
		steps string
		want  []warnings.Kind
	}{
		"the clusters are cut":     {"fault crash a0\nfault cut A>B for 20s\nfault heal a0\n", []warnings.Kind{warnings.FaultUnfinished}},
		"the cluster is isolated":  {"fault isolate A\nfault crash a0\nfault heal a0\n", []warnings.Kind{warnings.FaultUnfinished}},
		"the cut is over":          {"fault crash a0\nfault cut A>B for 20s\nwait 21s\nfault heal a0\n", nil},
		"the cut names the broker": {"fault crash a0\nfault cut a0\nfault heal a0\n", nil},
		"the broker is running":    {"fault cut A>B for 20s\nfault heal a0\n", nil},
	} {
		t.Run(name, func(t *testing.T) { requireWarnings(t, "hardened", migration+c.steps+end, c.want...) })
	}
}

func TestStepsThatTestNothingAreWarnings(t *testing.T) {
	const failover = "stop t in m\nuntil writable B/t-0\n"
	for name, c := range map[string]struct {
		steps string
		want  []warnings.Kind
	}{
		"the consumer is down":      {"fault crash g for 10s\nconsume g A/t\nwait 1m\n", []warnings.Kind{warnings.StepUnused}},
		"the consumer is back":      {"fault crash g for 10s\nwait 11s\nconsume g A/t\nwait 1m\n", nil},
		"the consumer stays paused": {"fault pause g\nconsume g A/t\nwait 1m\n", []warnings.Kind{warnings.StepUnused}},
		"the consumer resumes":      {"fault pause g for 10s\nconsume g A/t\nwait 1m\n", nil},
		"it crashes in its pause": {"fault pause g\nconsume g A/t\nfault crash g for 1s\nwait 1m\n",
			[]warnings.Kind{warnings.StepUnused}},
		"the other direction is healed": {"fault cut A>B\nfault heal B>A\nwait 1m\n", []warnings.Kind{warnings.FaultUnused}},
		"the cut is healed":             {"fault cut A>B\nfault heal A>B\nwait 1m\n", nil},
		"the run ends with a cut":       {failover + "fault cut a0\n", []warnings.Kind{warnings.FaultUnfinished}},
	} {
		t.Run(name, func(t *testing.T) { requireWarnings(t, "hardened", migration+c.steps+"expect no-loss\n", c.want...) })
	}
}

func TestATopicThatEndsUnwritableIsAWarning(t *testing.T) {
	const runbook = `scenario both-read-only
cluster A brokers=1
cluster B brokers=1
topic t on A partitions=1 replicas=1
topic u on A partitions=1 replicas=1
client p producer on A
mirror m from A to B
mirror back from B to A
produce p A/u-0 1
start t u in m
produce p A/t-0 3
until same-log A/t B/t
stop t in m
until writable B/t
start t in back
until state A/t=MIRRORING
start t in m
wait 1m
`
	requireWarnings(t, "hardened", runbook+"expect no-loss A/t\n", warnings.EndsUnwritable)
	requireWarnings(t, "hardened", runbook+"expect no-loss A/u\n", warnings.EndsUnwritable) // a loop needs no expectation
	outage := strings.Replace(runbook, "start t in m\nwait", "fault crash b0\nwait", 1)
	requireWarnings(t, "hardened", outage+"expect no-loss A/u\n")
	requireWarnings(t, "hardened", runbook+"expect no-loss A/t\nexpect state A/t=MIRRORING\n")
	requireWarnings(t, "hardened", runbook+"stop t in back\nuntil writable A/t\nexpect no-loss A/t\n")
}

func TestAHealthyStateDoesNotAcceptAnOutage(t *testing.T) {
	const outage = "stop t in m; until writable B/t; start t in back; until same-log B/t A/t; fault disk-full b0; wait 1m; expect no-loss; "
	neverHalts := strings.Replace(threeSites, "cluster ", "setting full-disk-halt=24h\ncluster ", 1)
	for expectation, warns := range map[string]bool{
		"expect state B/t=STOPPED":   true,
		"expect state A/t=MIRRORING": true,
		"expect isr A/t=1":           true,
		"expect isr B/t=1":           false,
	} {
		requireWarnings(t, "hardened", neverHalts+steps(outage+expectation), kindIf(warns, warnings.EndsUnwritable)...)
	}
}
