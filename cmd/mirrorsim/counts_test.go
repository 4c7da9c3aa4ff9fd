package main

import "testing"

// countInputs is the directory of resultInputs with the runbooks that test the category of a loss, or a figure of the result table.
const countInputs = "counts/"

func TestRecordsThatAreWipedBeforeTheFailoverAreNotLag(t *testing.T) {
	const (
		name      = "wiped-before-failover"
		allowance = "expect no-loss except lost east/orders<=5"
		lastWipe  = "fault empty-disk east2\n"
	)
	removed := func(records string) rightResult {
		return rightResult{exit: 1, want: "Removed by a fault outside the fault model: " + records + " records of east/orders, " +
			"missing from west Caused by line [0-9]+ .`fault empty-disk", unwanted: "VIOLATED"}
	}
	checkEachVariant(t, countInputs, map[string]runbookVariant{
		"never restarted": {name, nil, removed("3")},
		"restarted later": {name, []string{"wait 1m\n", "fault heal east\nwait 3m\n"}, removed("3")},
		"crashed first":   {name, []string{"orders-0 3\n", "orders-0 4\nfault crash east\nwait 1m\n"}, removed("4")},
		"under a bound":   {name, []string{allowance, "expect lost east/orders<=5"}, removed("3")},
		"one disk is left": {name, []string{lastWipe, "", "orders-0 3\n", "orders-0 3\nfault crash east\n",
			"expect excused durability\n", ""},
			rightResult{want: "Not mirrored before the failover: 3 records"}},
		"accepted": {name, []string{"except lost", "except outside-the-fault-model", "durability", "durability,loss-accounted"},
			rightResult{}},
	})
}

func TestAWipeAfterAPowerLossAndAFailoverChangesNoFate(t *testing.T) {
	const name = "power-loss-then-wipe"
	checkEachVariant(t, countInputs, map[string]runbookVariant{
		"as written": {name, nil, rightResult{want: "Not mirrored before the failover: 3 records"}},
		"other numbers": {name, []string{"orders-0 3", "orders-0 5", "wait 1d", "wait 20m"},
			rightResult{want: "failover: 5 records"}},
		"beyond the allowance": {name, []string{"orders-0 3", "orders-0 6"}, rightResult{exit: 1, want: "failover: 6 records"}},
		"also wiped before": {name, []string{"wait 5m\n",
			"fault empty-disk east0\nfault empty-disk east1\nfault empty-disk east2\nwait 5m\n"},
			rightResult{exit: 1, want: "Removed by a fault outside the fault model: 3 records"}},
	})
}

func TestTheExtraRecordsOfASecondStandbyWereLostAtTheFailover(t *testing.T) {
	const name = "second-standby-ahead"
	lost := func(exit int, records string) rightResult {
		return rightResult{exit: exit, want: "Not mirrored before the failover: " + records + " of east/orders", unwanted: "VIOLATED"}
	}
	checkEachVariant(t, countInputs, map[string]runbookVariant{
		"as written":           {name, nil, lost(0, "1 record")},
		"other numbers":        {name, []string{"orders-0 1", "orders-0 4", "<=1", "<=4"}, lost(0, "4 records")},
		"beyond the allowance": {name, []string{"orders-0 1", "orders-0 2"}, lost(1, "2 records")},
		"with its own writes": {name, []string{"delete to-far\n", "produce stray far/orders-0 2\ndelete to-far\n",
			"client app", "client stray producer on far\nclient app"}, rightResult{exit: 1, want: "2 records of far/orders"}},
	})
}

func TestABoundAcceptsOnlyItsOwnCategory(t *testing.T) {
	const (
		name      = "old-source-wiped"
		allowance = "expect no-loss except lost east/orders<=3"
		wipe      = "fault empty-disk east0 for 5s\nfault empty-disk east1 for 5s\n"
		excuses   = "expect excused durability,loss-accounted,linearizable-log,electable-complete\n"
	)
	strayWrites := func(bounds string) []string {
		return []string{wipe, "fault heal east>west\nwait 2m\nproduce p east/orders-0 2\n", excuses, "", allowance, bounds}
	}
	checkEachVariant(t, aftermathInputs, map[string]runbookVariant{
		"its own":          {name, []string{allowance, "expect lost east/orders<=9"}, rightResult{}},
		"another":          {name, strayWrites("expect lost east/orders<=9"), rightResult{exit: 1, want: "2 records of east/orders"}},
		"only another":     {name, []string{allowance, "expect after east/orders<=9"}, rightResult{exit: 1, want: "3 records of east/orders"}},
		"a bound for each": {name, strayWrites("expect lost east/orders<=9\nexpect after east/orders<=2"), rightResult{}},
	})
}

func TestAnOutageOfProductionCountsDuringADrill(t *testing.T) {
	const drill, stopped = "outage-in-drill", "outage-while-the-mirror-is-stopped"
	lasts := func(time string) rightResult { return rightResult{want: unwritable(time)} }
	checkEachVariant(t, countInputs, map[string]runbookVariant{
		"two hours":     {drill, nil, lasts(about2h)},
		"one hour":      {stopped, nil, lasts(`1h([\d.]+s)?`)},
		"other numbers": {drill, []string{"east for 2h", "east for 15m", "wait 3h", "wait 20m"}, lasts(about15m)},
		"of the copy":   {drill, []string{"crash east for 2h", "crash west for 2h"}, lasts("0s").accepting(acceptISRChange)},
		"no drill":      {drill, []string{"3h\nstart orders in out", "3h\nstart orders in back"}, lasts("0s")},
	})
}

func TestSameLogWaitsForARecoveredMirror(t *testing.T) {
	const name = "same-log-before-restart"
	checkEachVariant(t, countInputs, map[string]runbookVariant{
		"as written":    {name, nil, rightResult{}},
		"other numbers": {name, []string{"partitions=3", "partitions=2", "for 90m", "for 2h", "wait 95m", "wait 125m"}, rightResult{}},
		"not recovered": {name, []string{"recover orders in to-west\n", ""}, rightResult{exit: 1, want: "was refused"}},
	})
}

func TestTheRecopyLeavesOutWhatTheSourceHasCompacted(t *testing.T) {
	const name = "recopy-counts-compacted-records"
	copied := func(records string) rightResult {
		return rightResult{want: "copied again: " + records + " of west/orders"}
	}
	checkEachVariant(t, countInputs, map[string]runbookVariant{
		"as written":    {name, nil, copied("2 records")},
		"other numbers": {name, []string{"5 key=1", "7 key=1", "3 key=1", "1 key=1"}, copied("6 records")},
		"not compacted": {name, []string{" cleanup.policy=compact", ""}, copied("5 records")},
	})
}

func TestTheMinimumCompactionLagCannotExceedTheMaximum(t *testing.T) {
	const name, refusal = "compaction-lag-above-its-maximum", "expect error last=INVALID_CONFIG"
	explained := func(exit int) rightResult {
		return rightResult{exit: exit, want: "min.compaction.lag.ms must not exceed"}
	}
	checkEachVariant(t, countInputs, map[string]runbookVariant{
		"as written": {name, nil, rightResult{}},
		"the maximum is lowered": {name, []string{"max.compaction.lag.ms=3600000", "min.compaction.lag.ms=500",
			"east min.compaction.lag.ms=86400000", "east max.compaction.lag.ms=499"}, rightResult{}},
		"equal":      {name, []string{"86400000", "3600000", refusal, "expect error last=NONE"}, rightResult{}},
		"unexpected": {name, []string{refusal, ""}, explained(1)},
	})
	onTopicLine := variantOf(t, countInputs+name, "=3600000", "=3600000 min.compaction.lag.ms=3600001")
	explained(2).check(t, onTopicLine)
}
