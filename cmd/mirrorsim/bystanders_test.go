package main

import "testing"

// bystanderInputs is the directory of resultInputs with the runbooks in which a step looks like the cause of a failure, and is not.
const bystanderInputs = "bystanders/"

const (
	resumedBehind = "g resumed west/orders-0 at offset 5, but had last committed offset 12 on east"
	lateCommit    = `\. No offset sync copied that commit before line \d+ `
	anyWait       = "(`wait 2m`|`until caught-up)"
	useEarliest   = `Use reset=earliest\.`
	memberOnWest  = "Caused by line [0-9]+ .`consume g west/local-.`.: this member"
	notCovered    = "not cover"
	backwardStart = "Caused by line [0-9]+ .`start orders in back`.: it made east a copy of west"
	briefCut      = "until same-log east/orders west/orders\nfault cut east>west for 10s\n"
	fillEast      = "fault disk-full east0\nfault disk-full east1\n"
	declareEast   = "cluster east"
	lateHalt      = "setting full-disk-halt=24h\nsetting settle=0\n" // the run ends long before the brokers halt
	expectedError = "expect error last=INVALID_CLUSTER_MIRROR_STATE\n"
)

// earlierStop is the result of an outage that follows a stop of other topics. The report names that stop, and keeps its remedy.
var earlierStop = rightResult{exit: 1, want: notCovered + ".*; " + endItIfItStays}

func TestNoBystanderIsBlamed(t *testing.T) {
	checkEachRunbook(t, bystanderInputs, map[string]rightResult{
		"group-moves-before-the-sync": {exit: 1, want: resumedBehind + lateCommit + ".`consume g west/orders-.`.. Add `wait 2m` before line"},
		"healthy-rewind-blamed": {exit: 1, unwanted: "moved the offset",
			want: "at offset 10, but had last committed offset 12 on west" + lateCommit + ".`stop orders in to-east`.. Add `until caught-up [^`]+`"},
		"deleted-mirror-hides-a-cause": {exit: 1,
			want: "at offset 10, but had last committed offset 20 on fra. It had a member on dub .* Put `leave invoicer on dub`"},

		"leave-before-the-disaster":   {exit: 1, want: memberOnWest + ".* " + useEarliest, unwanted: "Put `leave"},
		"member-blamed-for-retention": {exit: 1, want: "was outside the log.* " + useEarliest, unwanted: "this member"},

		"wave-outage-loses-its-remedy": earlierStop,
		"ended-drill-blamed": {command: withAllAdvice, exit: 1,
			want: "Caused by line [0-9]+ .`fault crash east`.* " + endItIfItStays, unwanted: "did not fail over"},

		"refused-stop-hides-backwards-start": {exit: 1, want: backwardStart, unwanted: "failed with"},
		"refused-stop-hides-stray-producer":  {exit: 1, want: lateWrite + ".* move this producer", unwanted: "failed with"},

		"consumer-crash-blamed": {exit: 1, want: "Caused by line [0-9]+ .`fault empty-disk east[01] "},
	})
}

func TestFollowingTheRemedyForRereadingPasses(t *testing.T) {
	const early, consume, stop = "group-moves-before-the-sync", "consume g west", "stop orders in to-east"
	passes := rightResult{want: " g 0 0 0 "}
	checkEachVariant(t, bystanderInputs, map[string]runbookVariant{
		"before the consume step": {early, []string{consume, "wait 2m\n" + consume}, passes},
		"after a brief cut":       {early, []string{consume, briefCut + "wait 2m\n" + consume}, passes},
		"with full disks": {early, []string{declareEast, lateHalt + declareEast, consume, fillEast + "wait 2m\n" + consume},
			passes.accepting("expect excused ends-unwritable\n")},
		"before the stop": {"healthy-rewind-blamed", []string{stop, "wait 2m\n" + stop}, passes},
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
		"a pause precedes the next sync": {disaster, append(crashAfter("20s"), "fault crash east\n", "pause orders in to-west\n"),
			rightResult{exit: 1, want: "the mirror was paused", unwanted: "this member"}},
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
			rightResult{exit: 1, want: notCovered, unwanted: endTheFault}},
		"before the source has detected the outage": {wave,
			[]string{stop, "", "wait 5m\n", stop + "fault disk-slow east0 by=100ms\nwait 5m\n"},
			rightResult{exit: 1, want: notCovered, unwanted: endTheFault}},
		"while the followers are cut off": {wave,
			[]string{stop, "", "fault crash east1\nfault crash east2\n", "fault cut east1\nfault cut east2\n" + stop},
			rightResult{exit: 1, want: notCovered, unwanted: endTheFault}},
		"while a crash is scheduled, and the source is cut off": {wave,
			[]string{"stop pay", "fault in 10m crash east\nfault cut east>west\nstop pay", "wait 2d", "wait 15m"},
			rightResult{command: withWarnings, exit: 1, want: notCovered}},
		"while the followers shut down": {wave,
			[]string{stop, "", "fault crash east1\nfault crash east2\n",
				"fault shutdown east1 for 1h\nfault shutdown east2 for 1h\n" + stop},
			rightResult{exit: 1, want: notCovered, unwanted: endTheFault}},
		"just before the crashes": {wave,
			[]string{stop, "", "fault crash east1\n", "stop pay in to-west\nfault crash east1\n"},
			earlierStop},
		"between two crashes": {wave,
			[]string{stop, "", "fault crash east2\n", stop + "fault crash east2\n"},
			earlierStop},
		"while the source is cut off": {wave,
			[]string{"stop pay", "fault isolate east\nstop pay", "wait 2d", "wait 1m"},
			rightResult{exit: 1, want: notCovered, unwanted: endTheFault}},
		"during an earlier outage": {wave,
			[]string{stop, "fault crash east1 for 5m\nfault crash east2 for 5m\nwait 2m\n" + stop},
			earlierStop},
	})
}

func TestAnUnexpectedRefusalHidesNoTruncation(t *testing.T) {
	checkEachVariant(t, bystanderInputs, map[string]runbookVariant{
		"a start truncates the write": {"refused-stop-hides-backwards-start", []string{expectedError, ""},
			rightResult{command: withAllAdvice, exit: 1, want: backwardStart + ".* .`stop orders in back`. had failed with"}},
		"the default report names the truncation": {"refused-stop-hides-backwards-start", []string{expectedError, ""},
			rightResult{exit: 1, want: "was refused .*: Discarded at failback: 20 records"}},
		"the write stays": {"refused-stop-hides-stray-producer", []string{expectedError, ""},
			rightResult{exit: 1, want: "Caused by line [0-9]+ .`stop orders in back`.: it failed with"}},
	})
}
