package review_test

import (
	"testing"

	"mirrorsim/scenarios/runner"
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
	requireWarnings(t, "aligned", runbook+"commit tx\nexpect no-loss\n", runner.StepUnused)
	requireWarnings(t, "aligned", runbook+"commit tx on B\nexpect no-loss\n")
}

func TestAHangingTransactionIsAWarning(t *testing.T) {
	const runbook = `scenario hang
setting transaction-timeout=20s
cluster A brokers=2
topic t on A partitions=1 replicas=2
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
	requireWarnings(t, "aligned", runbook, runner.HangingTransaction)
	requireWarnings(t, "aligned", runbook+"expect hanging A/t-0=1\n")
	requireWarnings(t, "hardened", runbook)
}

func TestAHealThatAlsoEndsACutIsAWarning(t *testing.T) {
	const end = "wait 1m\nexpect leo B/t-0>=3\n"
	for name, c := range map[string]struct {
		steps string
		want  []runner.WarningKind
	}{
		"the clusters are cut":     {"fault crash a0\nfault cut A>B for 20s\nfault heal a0\n", []runner.WarningKind{runner.FaultUnfinished}},
		"the cluster is isolated":  {"fault isolate A\nfault crash a0\nfault heal a0\n", []runner.WarningKind{runner.FaultUnfinished}},
		"the cut is over":          {"fault crash a0\nfault cut A>B for 20s\nwait 21s\nfault heal a0\n", nil},
		"the cut names the broker": {"fault crash a0\nfault cut a0\nfault heal a0\n", nil},
		"the broker is running":    {"fault cut A>B for 20s\nfault heal a0\n", nil},
	} {
		t.Run(name, func(t *testing.T) { requireWarnings(t, "hardened", migration+c.steps+end, c.want...) })
	}
}
