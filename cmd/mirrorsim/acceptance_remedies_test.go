package main

import (
	"strings"
	"testing"

	"mirrorsim/scenarios/assess"
)

// withAcceptingLines returns a runbook with the edits that accept its runs under three seeds.
func withAcceptingLines(t *testing.T, runbook string) string {
	t.Helper()
	type report struct{ Accept assess.Acceptance }
	edits := commandJSON[report](t, "run", "--seeds", "3", runbookFile(t, runbook)).Accept.Edits
	if len(edits) == 0 {
		t.Fatalf("no line is offered for:\n%s", runbook)
	}
	lines := strings.SplitAfter(runbook, "\n")
	for _, e := range edits {
		if e.Line == 0 {
			lines = append(lines, e.Text+"\n")
		} else {
			lines[e.Line-1] = e.Text + "\n"
		}
	}
	return strings.Join(lines, "")
}

func TestEachReportNamesTheLinesThatAcceptItsHarm(t *testing.T) {
	sweeps(t)
	runbooks := map[string]string{
		"both clusters are read-only": acceptanceRunbook(t, "both-read-only", "expect state east/orders=MIRRORING\n", "",
			"expect state west/orders-0=FAILED on-schedule calm\n", ""),
		"the source is dead":    acceptanceRunbook(t, "dead-source", "expect state west/orders=FAILED\n", ""),
		"the disks are full":    acceptanceRunbook(t, "full-disk", "expect leader west/orders-0=west0 on-schedule calm\n", ""),
		"the ISR cannot shrink": acceptanceRunbook(t, "isr-cannot-shrink", "expect isr west/orders=3\n", ""),
		"a config was removed":  acceptanceRunbook(t, "removed-config", "expect config orders on west retention.ms=86400000\n", ""),
		"a transaction was turned": acceptanceRunbook(t, "keep-count-covers-turned-round",
			"expect lost east/orders=4\n", "", "produce pe east/orders-0 4\n", "", "lost east/orders<=6 ", ""),
		"an exactly-once line is false": uncommented(t, stopInputs+"processor-paused-before-the-sync"),
	}
	for name, right := range acceptanceResults {
		if right.exit != 0 && name != "same-log-already-there" { // which has a violation under a seed
			runbooks[name] = acceptanceRunbook(t, name)
		}
	}
	for name, runbook := range runbooks {
		t.Run(name, func(t *testing.T) { rightResult{command: underSeeds}.check(t, withAcceptingLines(t, runbook)) })
	}
}

// The stop is refused in the 22 runs that the report has tried, but not under seed 109.
func TestTheLineForARefusalHoldsUnderSeedsThatWereNotTried(t *testing.T) {
	runbook := withAcceptingLines(t, contentOf(t, "testdata/strict/refused-failover.scn"))
	rightResult{command: "run --seed 109", unwanted: "was refused"}.check(t, runbook)
}

func TestOneViolationIsOneFailure(t *testing.T) {
	sweeps(t)
	wantText(t, "run --seeds 40 "+lossInputs+"pass-hides-set.scn", 1, "Another failure, in [0-9]+ runs?: no-open-transaction",
		"VIOLATED no-open-transaction .* This failure is in [2-9] of 42 runs")
}

// Each edit does what the report on that runbook says.
func TestAdvisedStepsRemoveTheHarm(t *testing.T) {
	sweeps(t)
	before := func(step, added string) []string { return []string{step, added + "\n" + step} }
	awaitWrites := func(on string) string { return "until writable " + on + "/orders\nuntil isr " + on + "/orders-*=3" }
	const (
		end          = "expect no-loss"
		stop         = "stop orders"
		recoverSteps = "recover orders in to-west\nuntil state west/orders=MIRRORING\nuntil same-log east/orders west/orders"
		removal      = "retention.ms=\n"
	)
	for _, c := range []struct {
		runbook string
		edits   []string
	}{
		{"accepted-failure-hides-second-outage", before(end, recoverSteps)},
		{"wait-hides-forgotten-recover", before(end, recoverSteps)},
		{"allowed-avoidable-loss-keeps-remedy", before(stop, recoverSteps)},
		{"count-hides-later-topic", before("stop pay", "resume pay in to-west\nuntil same-log east/pay west/pay")},
		{"early-config-hides-missed-change", before(stop, "wait 2m")},
		{"early-config-hides-missed-change", before(end, "config orders on west retention.ms=2592000000")},
		{"config-wait-with-old-value", before(stop, "wait 2m")},
		{"keep-synced-wait-accepts-no-later-change", before(stop, "wait 2m")},
		{"config-removed-on-another-standby", before("stop orders in to-west", "wait 2m")},
		{"switch-to-compaction-not-synced", append(before(stop, "wait 2m"),
			before(end, "expect config orders on west retention.ms=3600000")...)},
		{"keep-config-set-on-standby-is-blamed", []string{"west retention.ms=1800000", "west retention.ms=604800000"}},
		{"early-state-hides-unaligned-count", []string{"orders=0", "orders=3",
			"wait 1m\n", "fault heal east>west\nuntil state west/orders=MIRRORING\n"}},
		{"healthy-leader-hides-outage", []string{"expect leader west/orders-0=west0",
			"fault heal west1\nfault heal west2\n" + awaitWrites("west")}},
		{"standby-state-hides-outage", before("expect state", "fault heal east0\nfault heal east1\n"+awaitWrites("east"))},
		{"retention-override-removed", []string{removal, "retention.ms=604800000\n"}},
		{"retention-override-removed", []string{removal, removal + "config orders on west retention.ms=604800000\n"}},
		{"same-log-already-there", before("fault disk-error", "until hw west/orders-0>=10")},
		{"drill-told-to-reverse", []string{end, end + " except discarded west/orders<=1"}},
		{"busy-drill-with-production-line", []string{end, end + " except discarded west/orders<=9"}},
	} {
		t.Run(c.runbook, func(t *testing.T) { rightResult{}.check(t, acceptanceRunbook(t, c.runbook, c.edits...)) })
	}
}

func TestAnAdvisedReversalTruncatesWhatItSays(t *testing.T) {
	sweeps(t)
	toWest := []string{"to-east\nuntil state east", "to-west\nuntil state west"}
	toEast := []string{"to-west\nuntil state west/orders=MIRRORING", "to-east\nuntil state east/orders=MIRRORING"}
	for name, c := range map[string]struct {
		edits []string
		right rightResult
	}{
		"keep-wrong-failback-after-switch":  {toEast, rightResult{want: "orders west 0 "}},
		"wrong-failback-aborted-record":     {toEast, rightResult{want: "orders west 0 "}},
		"wrong-failback-after-disaster":     {toEast, rightResult{want: "orders west 2 "}},
		"drill-ended-backwards":             {toWest, rightResult{exit: 1, want: "orders east 1 ", unwanted: anyReversal}},
		"production-line-decides-direction": {toWest, rightResult{exit: 1, want: "orders east 40 ", unwanted: anyReversal}},
	} {
		t.Run(name, func(t *testing.T) { c.right.check(t, acceptanceRunbook(t, name, c.edits...)) })
	}
}

func TestAReversalIsAdvisedOnlyIfTheScenarioLeavesItOpen(t *testing.T) {
	const allowance, restart = "expect no-loss except discarded west/orders<=9", "0 2\nstart orders in to-west\n"
	advised, notAdvised := rightResult{exit: 1, want: westToEast}, rightResult{exit: 1, unwanted: anyReversal}
	allowed := rightResult{command: "run --seeds 0 --json", want: "this direction truncates 9", unwanted: anyReversal}
	for name, c := range map[string]struct {
		edits []string
		right rightResult
	}{
		"nothing says that it is a drill":  {[]string{allowance, "expect no-loss"}, advised},
		"the allowance is too small":       {[]string{"<=9", "<=8"}, advised},
		"both directions lose as much":     {[]string{allowance, "expect no-loss", "0 2\n", "0 9\n"}, advised},
		"the opposite one loses more":      {[]string{allowance, "expect no-loss", "0 2\n", "0 50\n"}, advised},
		"an earlier line names the source": {[]string{allowance, "expect no-loss", "0 2\n", "0 2\nproduction orders on east\n"}, notAdvised},
		"a later line names the source":    {[]string{allowance, "expect no-loss", restart, restart + "production orders on east\n"}, advised},
		"the stop outdates the line":       {[]string{allowance, "expect no-loss", "stop ", "production orders on east\nstop "}, advised},
		"a bound allows the loss":          {[]string{allowance, "expect discarded west/orders<=9"}, allowed},
		"a count allows the loss":          {[]string{allowance, "expect discarded west/orders=9"}, allowed},
	} {
		t.Run(name, func(t *testing.T) { c.right.check(t, acceptanceRunbook(t, "busy-drill-with-allowance", c.edits...)) })
	}
}

func TestTheShippedDrillIsNotToldToReverse(t *testing.T) {
	wantText(t, "run --seeds 0 ../../docs/examples/runbooks/drill.scn", 0, anyReversal, truncates(3, "west", 24, "east"))
}

func TestRecordsBehindAnOpenTransactionAreNotCalledMissing(t *testing.T) {
	wantText(t, "run failback-after-the-abort-expired --protocol aligned", 1, "missing from A|not on A",
		"4 records of B/t, in the log of A .* a transaction stays open from offset 1 on A; the failover to A has not finished")
}

func TestALateConfigValueIsAdvisedToWaitForItsSync(t *testing.T) {
	sweeps(t)
	const removal = "retention.ms=\nwait 10m\n"
	late := rightResult{exit: 1, want: "no sync copies the removal .* add `until caught-up` after it"}
	late.check(t, acceptanceRunbook(t, "retention-override-removed", removal, "retention.ms=\n"))
	rightResult{}.check(t, acceptanceRunbook(t, "retention-override-removed", removal, "retention.ms=604800000\nuntil caught-up * in m\n"))
}

func TestVariantsOfAcceptanceRunbooks(t *testing.T) {
	sweeps(t)
	const diskError, drillWrite = "fault disk-error west0 west/orders-0\n", "produce app east/orders-0 2\n"
	const allowance, restart = " except discarded west/orders<=9", "start orders in to-west\nuntil same-log east/orders west/orders\n"
	blamesDiskError := rightResult{exit: 1, want: "Caused by line 17 .`fault disk-error"}
	for name, c := range map[string]struct {
		runbook string
		edits   []string
		right   rightResult
	}{
		"a later fault on the source": {"same-log-already-there",
			[]string{diskError, diskError + "fault crash leader east/orders-0\n"}, blamesDiskError},
		"a fault that is not due yet": {"same-log-already-there",
			[]string{diskError, diskError + "fault in 10m crash west0 for 5s\n"}, blamesDiskError},
		"a fault on a follower": {"same-log-already-there",
			[]string{diskError, diskError + "fault disk-full west2 for 1s\n"}, blamesDiskError},
		"a crash on the other cluster": {"keep-acks-one-blames-disk-error",
			[]string{"acks=1\n", "acks=1\nfault crash west2 for 5s\n"}, rightResult{exit: 1, want: "Caused by line 20 .`fault disk-error"}},
		"a drill before the removal": {"retention-override-removed",
			[]string{"=1000\nwait 10m\n", "=1000\nwait 10m\nstop orders in m\nuntil writable west/orders\nstart orders in m\n"},
			rightResult{exit: 1, want: "no sync copies the removal", unwanted: "needs a sync"}},
		"the source commits after the start": {"busy-drill-with-allowance",
			[]string{allowance, "", "client app", "client tx transactional on east\nclient app",
				drillWrite + restart, "produce tx east/orders-0 20\n" + restart + "commit tx\n"},
			rightResult{command: withAllAdvice, exit: 1, want: truncates(9, "west", 20, "east") + ".* " + westToEast}},
		"the source aborts after the start": {"busy-drill-with-allowance",
			[]string{allowance, "", "client app", "client tx transactional on east\nclient app",
				drillWrite + restart, "produce tx east/orders-0 20\n" + restart + "abort tx\n"},
			rightResult{command: withAllAdvice, exit: 1, want: truncates(9, "west", 0, "east") + ".* " + westToEast}},
		"the source cannot be a copy": {"busy-drill-with-allowance",
			[]string{allowance, "", "east brokers=1", "east brokers=1 unmodified"}, rightResult{exit: 1, unwanted: anyReversal}},
		"a drill on a third cluster": {"busy-drill-with-production-line",
			[]string{"topic orders", "cluster north brokers=1\ntopic orders",
				"\n\nstart", "\nmirror far from east to north\nstart orders in far\nstart",
				drillWrite, drillWrite + "stop orders in far\nuntil writable north/orders\nstart orders in far\n"},
			rightResult{command: withAllAdvice, exit: 1, want: truncates(9, "west", 2, "east"), unwanted: anyReversal}},
		"a late write before a failback": {"production-line-decides-direction", []string{"production orders on east\n", ""},
			rightResult{command: withAllAdvice, exit: 1, want: "move this producer.* the direction of line \\d+ .* truncates 30 on east, " +
				".* would truncate 40 on west. If that stop was only a drill, and an affected topic's " + eastToWest}},
		"a live leader that cannot load its state": {"healthy-leader-hides-outage",
			[]string{"crash west2", "crash west0", "=west0", "=west2"},
			rightResult{exit: 1, want: endsUnwritable + ".* expect isr west/orders-0=1 on-schedule calm #"}},
		"a reason that has changed": {"failure-awaited",
			[]string{"delete-topics orders on east\nuntil state west/orders-0=FAILED\n", "fault cut east>west for 3m\nwait 2m\n" +
				"expect reason west/orders=source-unreachable\ndelete-topics orders on east\n"},
			rightResult{exit: 1, want: "ends FAILED: .* an error that is not retried"}},
	} {
		t.Run(name, func(t *testing.T) { c.right.check(t, acceptanceRunbook(t, c.runbook, c.edits...)) })
	}
}
