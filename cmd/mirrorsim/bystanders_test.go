package main

import "testing"

// bystanderInputs is the directory of resultInputs with the runbooks in which a step looks like the cause of a failure, and is not.
const bystanderInputs = "bystanders/"

const (
	resumedBehind = "g resumed west/orders-0 at offset 5, but had last committed offset 12 on east"
	lateCommit    = `\. No offset sync copied that commit before line \d+ `
	anyWait       = "`wait 2m`"
	useEarliest   = `Use reset=earliest\.`
	memberOnWest  = "Caused by line [0-9]+ .`consume g west/local-.`.: this member"
	notCovered    = "not cover"
	backwardStart = "Caused by line [0-9]+ .`start orders in back`.: it made east a copy of west"
	briefCut      = "until same-log east/orders west/orders\nfault cut east>west for 10s\n"
	fillEast      = "fault disk-full east0\nfault disk-full east1\n"
	expectedError = "expect error last=INVALID_CLUSTER_MIRROR_STATE\n"
)

func TestNoBystanderIsBlamed(t *testing.T) {
	checkEachRunbook(t, bystanderInputs, map[string]rightResult{
		"group-moves-before-the-sync": {exit: 1, want: resumedBehind + lateCommit + ".`consume g west/orders-.`.. Add `wait 2m` before line"},
		"healthy-rewind-blamed": {exit: 1, unwanted: "moved the offset",
			want: "at offset 10, but had last committed offset 12 on west" + lateCommit + ".`stop orders in to-east`.. Add `wait 2m`"},
		"deleted-mirror-hides-a-cause": {exit: 1,
			want: "at offset 10, but had last committed offset 20 on fra. It had a member on dub .* Put `leave invoicer on dub`"},

		"leave-before-the-disaster":   {exit: 1, want: memberOnWest + ".* " + useEarliest, unwanted: "Put `leave"},
		"member-blamed-for-retention": {exit: 1, want: "was outside the log.* " + useEarliest, unwanted: "this member"},

		"wave-outage-loses-its-remedy": {exit: 4, want: endTheFault, unwanted: notCovered},
		"ended-drill-blamed":           {command: withWarnings, exit: 1, want: "Caused by line [0-9]+ .`fault crash east`", unwanted: notCovered},

		"refused-stop-hides-backwards-start": {exit: 1, want: backwardStart, unwanted: "failed with"},
		"refused-stop-hides-stray-producer":  {exit: 1, want: lateWrite + ".* Move this producer", unwanted: "failed with"},

		"consumer-crash-blamed": {exit: 1, want: "Caused by line [0-9]+ .`fault empty-disk east[01] "},
	})
}

func TestFollowingTheRemedyForRereadingPasses(t *testing.T) {
	const early, consume, stop = "group-moves-before-the-sync", "consume g west", "stop orders in to-east"
	passes := rightResult{want: " g 0 0 0 "}
	checkEachVariant(t, bystanderInputs, map[string]runbookVariant{
		"before the consume step": {early, []string{consume, "wait 2m\n" + consume}, passes},
		"after a brief cut":       {early, []string{consume, briefCut + "wait 2m\n" + consume}, passes},
		"with full disks":         {early, []string{consume, fillEast + "wait 2m\n" + consume}, passes},
		"before the stop":         {"healthy-rewind-blamed", []string{stop, "wait 2m\n" + stop}, passes},
	})
}

func TestRereadingGetsOnlyItsOwnReason(t *testing.T) {
	const (
		name     = "group-moves-before-the-sync"
		leave    = "leave g on east\n"
		consume  = "consume g west/orders\n"
		caughtUp = "until same-log east/orders west/orders\n"
		failover = caughtUp + "stop orders in m\nuntil writable west/orders\n"

		crashAndReread = "produce p west/orders-0 1\nwait 1s\nfault crash g for 5s\nwait 1m\n" + consume + "wait 1m\n"
	)
	edited := func(right rightResult, edits ...string) runbookVariant {
		right.exit = 1
		return runbookVariant{name, edits, right}
	}
	onlyFacts := rightResult{want: "g resumed west/orders-0 at offset [0-9]+, but had last committed offset 12 on east.$"}
	checkEachVariant(t, bystanderInputs, map[string]runbookVariant{
		"the group commits after the stop": edited(
			rightResult{want: resumedBehind + lateCommit + ".`stop orders in m`.. Have the group leave, and add `wait 2m`"},
			leave, failover+leave),
		"the topic is paused first": edited(
			rightResult{want: resumedBehind + lateCommit + ".`pause orders in m`.. Add `wait 2m`"},
			consume, caughtUp+"pause orders in m\nwait 5m\n"+failover+consume),
		"the mirror is deleted first": edited(
			rightResult{want: resumedBehind + lateCommit + ".`stop orders in m`.. Add `wait 2m`"},
			consume, failover+"delete m\n"+consume),
		"a disaster cuts the sync off": edited(
			rightResult{want: resumedBehind + lateCommit + ".`fault crash east`", unwanted: anyWait},
			consume, caughtUp+"fault crash east\nwait 5m\n"+consume),
		"the group moves in two steps": edited(
			rightResult{want: resumedBehind + lateCommit + ".`consume g west/local-.`.. Add `wait 2m`"},
			"client p ", "topic local on west partitions=1 replicas=2\nclient p ", consume, "consume g west/local\nwait 1s\n"+consume),
		"the records are written after the pause": edited(
			rightResult{want: resumedBehind + lateCommit + ".`pause orders in m`..$"},
			"wait 130s\n", "wait 130s\npause orders in m\n", consume, consume+"resume orders in m\nwait 5m\n"),
		"a commit after the stop overtakes no rewind": edited(
			rightResult{want: "the offset sync moved the offset of g for west/orders-0 back from 20 to 12"},
			consume+"wait 1m\n", "produce p east/orders-0 8\n"+consume+"wait 1m\nleave g on west\nwait 3m\n"+failover+
				"consume g east/orders\nwait 10s\n"+leave,
			"reads g=12", "committed g west/orders-0=20"),
		"a commit during a pause overtakes no rewind": edited(
			rightResult{want: "the offset sync moved the offset of g for west/orders-0 back from 20 to 12"},
			consume+"wait 1m\n", "produce p east/orders-0 8\n"+consume+"wait 1m\nleave g on west\nwait 3m\npause orders in m\n"+
				"consume g east/orders\nwait 10s\n"+leave,
			"reads g=12", "committed g west/orders-0=20"),
		"a rewind hides no later commit": edited(
			rightResult{want: "at offset 12, but had last committed offset 23 on east; the offset sync moved .* from 20 to 12"},
			consume+"wait 1m\n", "produce p east/orders-0 8\n"+consume+"wait 1m\nleave g on west\nwait 3m\n"+failover+
				"produce p east/orders-0 3\nconsume g east/orders\nwait 10s\n"+leave+consume+"wait 1m\n"),
		"the sync undoes a reset": edited(
			rightResult{want: "; the offset sync moved the offset of g for west/orders-0 back from 20 to 12"},
			consume+"wait 1m\n", "produce p east/orders-0 8\n"+consume+"wait 1m\nleave g on west\nwait 2m\n"+
				"reset-offset g west/orders-0 to=20\nwait 2m\n"+consume+"wait 1m\n"),
		"the source is shut down": edited(
			rightResult{want: resumedBehind + lateCommit + ".`fault shutdown east0 for 1h`.. Add `wait 2m`"},
			"east brokers=2", "east brokers=1", "replicas=2", "replicas=1", consume, caughtUp+"fault shutdown east0 for 1h\n"+consume),
		"the source's leader dies": edited(
			rightResult{want: resumedBehind, unwanted: anyWait},
			"east brokers=2", "east brokers=1", "replicas=2", "replicas=1",
			consume, caughtUp+"fault crash leader east/orders-0\n"+consume),
		"the link is only slow": edited(
			rightResult{want: resumedBehind + lateCommit + ".`consume g west/orders-.`.. Add `wait 2m`"},
			"start orders", "fault in 1s delay east>west by=80ms\nstart orders"),
		"the source's disks are full": edited(
			rightResult{want: resumedBehind + lateCommit + ".`consume g west/orders-.`.. Add `wait 2m`"},
			consume, fillEast+consume),
		"the link is cut briefly": edited(
			rightResult{want: resumedBehind + lateCommit + ".`consume g west/orders-.`.. Add `wait 2m`"},
			consume, briefCut+consume),
		"a member stays until a pause that precedes the commit": edited(
			rightResult{want: "offset 12 on east. It had a member on west .* Its last commit came after line [0-9]+ .`pause orders in m`..$"},
			"client p ", "topic local on west partitions=1 replicas=2\nclient p ",
			"start orders in m\n", "start orders in m\nconsume g west/local\n",
			"wait 130s\nproduce p east/orders-0 7\n",
			"wait 130s\n"+leave+"produce p east/orders-0 7\n"+caughtUp+"pause orders in m\nconsume g east/orders\n"),
		"a fault is due during the wait": edited(
			rightResult{want: resumedBehind + lateCommit, unwanted: anyWait},
			consume, "fault in 20s crash east\n"+consume),
		"a fault is not due yet": edited(
			rightResult{want: resumedBehind + lateCommit + ".`consume g west/orders-.`.. Add `wait 2m`"},
			consume, "fault in 1h crash east\n"+consume),
		"a crash causes more rereading": edited(
			rightResult{want: "g has read 21 records .*" + resumedBehind + lateCommit},
			consume+"wait 1m\n", failover+consume+"wait 62s\n"+crashAndReread),

		"the filter is cleared later": edited(onlyFacts,
			"to west", "to west exclude-groups=g", "wait 1m\n", "wait 1m\nconfig m on west exclude-groups=\n"),
		"the offset is reset before a late commit": edited(onlyFacts,
			leave, failover+"reset-offset g west/orders-0 to=2\n"+leave),
		"a filter leaves the group out": edited(onlyFacts, "to west", "to west exclude-groups=g"),
		"the offset is reset":           edited(onlyFacts, consume, failover+"reset-offset g west/orders-0 to=2\n"+consume),
		"the offset expires": edited(onlyFacts,
			"replicas=2", "replicas=2 retention.ms=2592000000", consume, failover+"wait 8d\n"+consume),

		"an earlier count expects the rereading": edited(rightResult{want: "g has read 21 records", unwanted: "resumed"},
			consume+"wait 1m\n", failover+consume+"wait 62s\nexpect reads g=19\n"+crashAndReread, "reads g=12", "reads g=20"),
		"an earlier count includes the rereading": edited(rightResult{want: resumedBehind + lateCommit},
			"expect reads g=12", "expect reads g=19\nexpect read-again g west/orders=0"),
		"an earlier count precedes the rereading": edited(rightResult{want: resumedBehind + lateCommit},
			consume, "expect reads g=12\n"+consume),

		"the count is too low":     edited(rightResult{unwanted: "resumed"}, "reads g=12", "reads g=20"),
		"another cluster is named": edited(rightResult{unwanted: "resumed"}, "reads g=12", "read-again g east/orders=1"),
	})
}

func TestAMemberIsBlamedOnlyIfItMattered(t *testing.T) {
	const disaster, retention = "leave-before-the-disaster", "member-blamed-for-retention"
	// The group commits for the first time about 20 seconds into the run, and the first sync after that is due at one minute.
	crashAfter := func(wait string) []string {
		return []string{
			"wait 2m\nconsume g east/orders\nuntil read g=6\nwait 2m\nconsume g west/local\n",
			"wait 20s\nconsume g west/local\nconsume g east/orders\nuntil read g=6\nleave g on east\n",
			"wait 2d", "wait " + wait,
		}
	}
	checkEachVariant(t, bystanderInputs, map[string]runbookVariant{
		"the group commits until the crash": {disaster,
			[]string{"wait 2d\n", "wait 2d\nproduce pe east/orders-0 1\nwait 10s\n"},
			rightResult{exit: 1, want: memberOnWest + ".* " + useEarliest, unwanted: anyWait}},
		"the crash is scheduled early": {disaster,
			[]string{"fault crash east\n", "wait 5m\n", "consume g west/local\n", "fault in 2d crash east\nconsume g west/local\n"},
			rightResult{exit: 1, want: memberOnWest + ".* " + useEarliest, unwanted: anyWait}},
		"the crash follows a blocked sync": {disaster, crashAfter("55s"), rightResult{exit: 1, want: memberOnWest}},
		"the crash precedes the next sync": {disaster, crashAfter("20s"),
			rightResult{exit: 1, want: "Caused by line [0-9]+ .`fault crash east`", unwanted: "this member"}},
		"a pause follows a blocked sync": {disaster,
			[]string{"wait 2d\n", "wait 2d\npause orders in to-west\n"},
			rightResult{exit: 1, want: memberOnWest + ".* Put `leave g on east`, `leave g on west`"}},
		"the synced offset would have expired": {retention,
			[]string{"=86400000", "=2592000000", "wait 2d", "wait 8d"},
			rightResult{exit: 1, unwanted: "this member"}},
		"the synced offset would have been in the log": {retention,
			[]string{"wait 2d\n", "delete-records west/orders-0 before=10\n"},
			rightResult{exit: 1, want: memberOnWest + ".* Put `leave g on west`"}},
	})
}

func TestOnlyALastingFaultIsBlamedForASkipOnACopy(t *testing.T) {
	skipAfter := func(fault string) []string {
		return []string{
			"wait 130s\nproduce p east/orders-0 7\nuntil read g=12\nleave g on east\nconsume g west/orders\n",
			"until read g=5\nleave g on east\nproduce p east/orders-0 7\nuntil same-log east/orders west/orders\n" +
				fault + "\nconsume g west/orders reset=latest\n",
			"wait 1m\nexpect reads g=12", "wait 5m\nexpect skipped g west/orders=0\nexpect no-loss",
		}
	}
	const name = "group-moves-before-the-sync"
	checkEachVariant(t, bystanderInputs, map[string]runbookVariant{
		"a crash": {name, skipAfter("fault crash east"),
			rightResult{command: withWarnings, exit: 1, unwanted: anyWait,
				want: "Caused by line [0-9]+ .`fault crash east`.* " + useEarliest}},
		"a timed cut": {name, skipAfter("fault cut east>west for 58s"),
			rightResult{exit: 1, want: "Caused by line [0-9]+ .`consume g west.* Add `wait 2m`"}},
	})
}

func TestAStopMissesATopicOnlyDuringItsOutage(t *testing.T) {
	const wave, stop = "wave-outage-loses-its-remedy", "stop pay in to-west\nuntil writable west/pay\nproduce pw west/pay-0 1\n"
	checkEachVariant(t, bystanderInputs, map[string]runbookVariant{
		"during the outage": {wave,
			[]string{stop, "", "wait 5m\n", "wait 5m\n" + stop},
			rightResult{exit: 4, want: notCovered, unwanted: endTheFault}},
		"before the source has detected the outage": {wave,
			[]string{stop, "", "wait 5m\n", stop + "fault disk-slow east0 by=100ms\nwait 5m\n"},
			rightResult{exit: 4, want: notCovered, unwanted: endTheFault}},
		"while the followers are cut off": {wave,
			[]string{stop, "", "fault crash east1\nfault crash east2\n", "fault cut east1\nfault cut east2\n" + stop},
			rightResult{exit: 4, want: notCovered, unwanted: endTheFault}},
		"while a crash is scheduled, and the source is cut off": {wave,
			[]string{"stop pay", "fault in 10m crash east\nfault cut east>west\nstop pay", "wait 2d", "wait 15m"},
			rightResult{command: withWarnings, exit: 1, want: notCovered}},
		"while the followers shut down": {wave,
			[]string{stop, "", "fault crash east1\nfault crash east2\n",
				"fault shutdown east1 for 1h\nfault shutdown east2 for 1h\n" + stop},
			rightResult{exit: 4, want: notCovered, unwanted: endTheFault}},
		"just before the crashes": {wave,
			[]string{stop, "", "fault crash east1\n", "stop pay in to-west\nfault crash east1\n"},
			rightResult{exit: 4, want: endTheFault, unwanted: notCovered}},
		"between two crashes": {wave,
			[]string{stop, "", "fault crash east2\n", stop + "fault crash east2\n"},
			rightResult{exit: 4, want: endTheFault, unwanted: notCovered}},
		"while the source is cut off": {wave,
			[]string{"stop pay", "fault isolate east\nstop pay", "wait 2d", "wait 1m"},
			rightResult{exit: 4, want: notCovered, unwanted: endTheFault}},
		"during an earlier outage": {wave,
			[]string{stop, "fault crash east1 for 5m\nfault crash east2 for 5m\nwait 2m\n" + stop},
			rightResult{exit: 4, want: endTheFault, unwanted: notCovered}},
	})
}

func TestAnUnexpectedRefusalHidesNoTruncation(t *testing.T) {
	checkEachVariant(t, bystanderInputs, map[string]runbookVariant{
		"a start truncates the write": {"refused-stop-hides-backwards-start", []string{expectedError, ""},
			rightResult{exit: 1, want: backwardStart + ".* .`stop orders in back`. had failed with"}},
		"the write stays": {"refused-stop-hides-stray-producer", []string{expectedError, ""},
			rightResult{exit: 1, want: "Caused by line [0-9]+ .`stop orders in back`.: it failed with"}},
	})
}
