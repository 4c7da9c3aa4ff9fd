package main

import "testing"

// conditionInputs is the directory of resultInputs with the runbooks about advice that can lose records, and about the facts that a user
// needs to choose between remedies.
const conditionInputs = "conditions/"

const (
	costOfAStop    = "a stop loses what the copy lacks"
	bothAllowances = `expect no-loss except( discarded west/(orders-\*<=1|probe-\*<=3)){2} # .* test records`
	leftWest       = " .`elect west/orders-0 unclean`.: it left west with a leader that lacks the records"
)

// restartAdvice matches the advice on a stop of a stopped topic whose source is still in use.
const restartAdvice = "if you mean to fail over to west and the real clients are on east, add `start .*`until caught-up .*" + costOfAStart

var conditionResults = map[string]rightResult{
	"clients-return-first": {command: withAllAdvice, exit: 1,
		want: westToEast + ". If those clients are to move to east, close them first"},
	"drill-with-two-topics": {command: withAllAdvice, exit: 1,
		want: truncates(101, "west", 50, "east") + ".* " + westToEast},
	"failback-backwards-after-lag": {command: withAllAdvice, exit: 1,
		want: truncates(5, "west", 12, "east") + ".* " + westToEast},
	"topics-on-both-clusters": {command: withAllAdvice, exit: 1,
		want: "5 records of west/orders, missing from east .* Both counts are totals for 2 topics.* " + westToEast},

	"delete-records-repeated":         {exit: 1, want: "again with `delete-records west/orders-0 before=10` .* or delete new records"},
	"mirror-forgotten-after-failback": {exit: 1, want: "scn:27: .*pay is already STOPPED.* " + restartAdvice},
	"processor-on-the-standby":        {exit: 1, want: "if production is to move there, promote its output topics"},
	"production-without-a-stop":       {exit: 1, want: "`until caught-up`, a `stop` of the topic.* " + costOfAStop},
	"stop-a-paused-mirror": {exit: 1, want: "orders is PAUSED .*; end the fault.* paused on west, 20 behind",
		unwanted: "stop a"},
	"stop-the-rest": {exit: 1, want: "scn:20: .*sales is already STOPPED.* clients are on new, leave sales out"},

	"election-on-the-promoted-cluster": {exit: 1, want: "Caused by line 23" + leftWest},
	"failback-without-its-lme":         {exit: 0, want: recopied + "20 records of east/orders No record was lost"},
	"outage-told-to-add-partitions":    {want: unwritable("never ends")},
	"stop-never-finishes":              {exit: 1, want: `orders east 0 0s stop unfinished on west \(below its minimum ISR\), 0 behind`},
	"two-allowances":                   {exit: 1, want: "Remove line [0-9]+. " + bothAllowances},

	"failover-after-a-drill-is-read-only": {exit: 1, want: endsUnwritable + ".* orders west 0 never ends"},
	"leader-dies-during-the-stop":         {exit: 1, want: "west/orders-1 has no leader that takes writes"},
	"harmless-reassignment":               {exit: 1, want: `Caused by line \d+ ..fault shutdown`},
	"harmless-restart":                    {exit: 1, want: `Caused by line \d+ ..fault [^)]*empty`},
}

func TestRemediesStateTheirConditionOrCost(t *testing.T) {
	sweeps(t)
	checkEachRunbook(t, conditionInputs, conditionResults)
}

// Each runbook ends with `expect no-loss`, so a pass shows that it loses only what it allows.
func TestTheRemedyWhoseConditionHoldsKeepsProductionsRecords(t *testing.T) {
	sweeps(t)
	const (
		mirror      = "mirror dr from east to west\n"
		bothMirrors = mirror + "mirror back from west to east\n"
		restart     = "start * in dr\nwait 1m\n"
		promotion   = "until same-log east/* west/*\nstop * in dr\nuntil writable west/*\n"
		end         = "expect no-loss"
	)
	checkEachVariant(t, conditionInputs, map[string]runbookVariant{
		"reverse before the clients return": {"clients-return-first",
			[]string{mirror, bothMirrors, restart, "", "leave g on west\n", "leave g on west\nstart orders in back\nwait 2m\n"},
			rightResult{want: "orders west 0 "}},
		"reverse although the source has more": {"failback-backwards-after-lag",
			[]string{mirror, bothMirrors, restart, "start orders in back\nwait 1m\n"},
			rightResult{want: "orders west 12 ", unwanted: "records of west/orders"}},
		"reverse one topic": {"topics-on-both-clusters",
			[]string{mirror, bothMirrors, restart, "start orders in back\nstart pay in dr\nwait 1m\n"},
			rightResult{want: "orders west 0 .* pay east 0 "}},
		"accept the loss of test records": {"drill-with-two-topics",
			[]string{"<=100", "<=100 discarded west/orders<=1"},
			rightResult{want: "orders east 1 ", unwanted: anyReversal}},
		"put both allowances on one line": {"two-allowances",
			[]string{"<=3", "<=3 discarded west/orders<=1"},
			rightResult{}},
		"restart the forgotten mirror": {"mirror-forgotten-after-failback",
			[]string{"pay-0 20\n", "pay-0 20\nstart pay in dr\nuntil same-log east/pay west/pay\n"},
			rightResult{want: "pay west 0 "}},
		"leave the promoted topic out": {"stop-the-rest",
			[]string{"stop * in", "stop people in"},
			rightResult{want: "sales, people new 0 "}},
		"run the processor in production": {"processor-on-the-standby",
			[]string{"process app west", "process app east"},
			rightResult{want: "orders, pay east 0 "}},
		"move production to the processor": {"processor-on-the-standby",
			[]string{mirror, mirror + "client pw producer on west\n",
				"process app", promotion + "process app", "pe east/pay-0 20", "pw west/pay-0 20"},
			rightResult{want: "orders, pay west 0 "}},
		"wait for the copy before the stop": {"production-without-a-stop",
			[]string{"wait 30s\n", promotion},
			rightResult{want: "orders west 0 "}},
		"end the fault instead of stopping": {"stop-a-paused-mirror",
			[]string{"disk-full east0", "disk-full east0 for 5s", end, "until writable east/orders\n" + end},
			rightResult{accepts: "expect state west/orders=PAUSED\n", want: "orders east 0 "}},
		"end the broker outage": {"outage-told-to-add-partitions",
			[]string{"expect isr west/orders=1", "fault heal west1\nfault heal west2\nwait 2m"},
			rightResult{accepts: acceptISRChange, want: "orders west 0 "}},
		// No-loss does not count deleted records, so a consumer does. The harm stays, because the old records did come back for a time.
		"delete only what came back": {"delete-records-repeated",
			[]string{mirror, mirror + "client c consumer on west\n",
				end, "delete-records west/orders-0 before=10\nconsume c west/orders-0\nwait 5s\nexpect reads c=20\n" + end},
			rightResult{want: "orders west 0 "}},
	})
}

func TestVariantsOfConditionRunbooks(t *testing.T) {
	sweeps(t)
	const end = "expect no-loss"
	checkEachVariant(t, conditionInputs, map[string]runbookVariant{
		"a stop has the stated cost": {"stop-a-paused-mirror",
			[]string{end, "stop * in dr\nuntil writable west/*\n" + end},
			rightResult{exit: 1, want: "orders west 20 "}},
		"a restart has the stated cost": {"stop-the-rest",
			[]string{"stop * in", "start sales in move\nwait 1m\nstop * in"},
			rightResult{exit: 1, want: "sales new 5 "}},
		"the cause of missing results has the condition": {"processor-on-the-standby",
			[]string{"process app", "stop orders in dr\nuntil writable west/orders\nprocess app", end, "expect exactly-once app"},
			rightResult{exit: 1, want: "If the production of its outputs is to move there, promote them"}},
		"the end of a drill has a cost": {"stop-the-rest",
			[]string{"stop * in move\nuntil writable new/*", "produce old-app old/sales-0 2"},
			rightResult{command: withAllAdvice, exit: 1,
				want: "only a drill, start its mirror again, which discards what was written only to new"}},
		"an outage is not put down to a new partition": {"outage-told-to-add-partitions", []string{"expect isr west/orders=1", ""},
			rightResult{exit: 1, want: "too few working in-sync replicas; " + endTheFault,
				unwanted: "partition is new|(is|still) read-only"}},
		"a finished stop": {"stop-never-finishes",
			[]string{"fault crash west1\nfault crash west2\n", "", end, "production * on east\n" + end},
			rightResult{want: "orders east 0 .* stopped on west, 0 behind"}},
		"an unfinished stop in JSON": {"stop-never-finishes", nil,
			rightResult{command: "run --seeds 0 --json", exit: 1, want: `"cluster": ?"west", ?"state": ?"stopped"`}},
		"an earlier election changes nothing": {"election-on-the-promoted-cluster",
			[]string{"stop * in", "elect west/orders-0 unclean\nstop * in"},
			rightResult{exit: 1, want: "Caused by line 24" + leftWest}},
		"one suggestion has both allowances": {"two-allowances",
			[]string{" except discarded west/probe<=3", ""},
			rightResult{exit: 1, want: bothAllowances}},
	})
}
