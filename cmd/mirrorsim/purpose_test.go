package main

import (
	"testing"
)

// purposeInputs is the directory of resultInputs with the runbooks whose obvious remedy would defeat their purpose.
const purposeInputs = "purpose/"

const (
	withWarnings  = "scenarios verify --seeds 0"
	withAllAdvice = "run --seeds 0 --verbose"
	withKeyEvents = "--leader=reference" // the report of a runbook has none, but that of a leader's test does

	anyStart     = "(add|with) `start"
	endTheFault  = "end the fault"
	deletesOwn   = "if west is the standby and its real topic is empty too, add `delete-topics orders on west` before"
	omitsPay     = "did not fail over, because line [0-9]+ .`stop .* pay is FAILED [^;]* not covered by line [0-9]+ .`stop [^;]*" + noRemedy
	startAndSync = "add `start orders in to-west` and `until caught-up orders( pay)? in to-west`"
	switchToWest = "if you mean to fail over to west and the real clients are on east, " + startAndSync
)

func TestARemedyKeepsThePurposeOfItsRunbook(t *testing.T) {
	sweeps(t)
	checkEachRunbook(t, purposeInputs, map[string]rightResult{
		"pause-in-a-rollback": {exit: 1, want: "if the mirror is meant to stay stopped, remove this step",
			unwanted: anyStart},
		"disaster-omits-a-topic":             {command: withWarnings, exit: 1, want: omitsPay, unwanted: endTheFault},
		"stop-typed-for-start":               {exit: 1, want: switchToWest},
		"advised-start-lacks-sync":           {exit: 1, want: "if you mean to fail over to west, " + startAndSync},
		"drill-moves-real-group":             {command: withWarnings, exit: 1, want: "; if line .* was no drill, move the group"},
		"idle-drill-told-to-drop-the-switch": {exit: 1, want: switchToWest, unwanted: "remove this step"},
		"precreated-topic-no-remedy":         {exit: 1, want: deletesOwn},
	})
}

func TestFollowingARemedyEndsWhereTheRunbookMeantTo(t *testing.T) {
	sweeps(t)
	const restart = "start orders in to-west\nuntil state west/orders=MIRRORING\nwait 2m\nuntil same-log east/orders west/orders\n"
	endsOn := func(row string) rightResult {
		return rightResult{command: "scenarios verify --seeds 2", want: "Mirror at the end " + row + " 0 "}
	}
	checkEachVariant(t, purposeInputs, map[string]runbookVariant{
		"the pause is removed": {"pause-in-a-rollback", []string{"pause orders in out\n", ""}, endsOn("orders east")},
		"the stop covers both": {"disaster-omits-a-topic", []string{"stop orders", "stop orders pay"}, endsOn("orders, pay west")},
		"the topic is started": {"advised-start-lacks-sync",
			[]string{"stop orders", restart + "stop orders", "expect", "expect config orders on west retention.ms=2592000000\nexpect"},
			endsOn("pay, orders west")},
		"the drill is ended": {"idle-drill-told-to-drop-the-switch", []string{"wait 5m\n", "wait 5m\n" + restart},
			rightResult{command: "scenarios verify --seeds 0 --strict --allow-known", want: "orders west 0 "}},
		"the topic is deleted": {"precreated-topic-no-remedy", []string{"start orders", "delete-topics orders on west\nstart orders"},
			endsOn(".*orders of east west")},
	})
}

func TestARemedyIsGivenOnlyWhereItIsSafe(t *testing.T) {
	sweeps(t)
	const (
		rollback   = "pause-in-a-rollback"
		disaster   = "disaster-omits-a-topic"
		precreated = "precreated-topic-no-remedy"
		crash      = "fault crash east\n"
		failover   = "stop orders in to-west\nuntil writable west/orders\n"
		ownRecord  = "produce pw west/orders-1 1\n"
	)
	noStart := rightResult{command: withAllAdvice, exit: 1, want: noRemedy, unwanted: anyStart}
	omitted := rightResult{command: withWarnings, exit: 1, want: omitsPay, unwanted: endTheFault}
	keepsOwn := rightResult{exit: 1, want: "has its own topic of that name", unwanted: "delete-topics"}
	checkEachVariant(t, purposeInputs, map[string]runbookVariant{
		"a recover in a rollback":    {rollback, []string{"pause orders", "recover orders"}, noStart},
		"a pause in a new mirror":    {rollback, []string{"pause orders", "delete out\ncreate out\npause orders"}, noStart},
		"a recover in a new mirror":  {rollback, []string{"pause orders", "delete out\ncreate out\nrecover orders"}, noStart},
		"a pattern misses the topic": {disaster, []string{"stop orders in to-west", "stop in to-west pattern=ord.*"}, omitted},
		"another mirror has the topic": {disaster,
			[]string{"start orders pay in to-west", "mirror other from east to west\nstart pay in other\nstart orders in to-west"},
			omitted},
		"the only stop was a drill": {disaster,
			[]string{failover + "produce pw west/orders-0 3\n", "", crash, failover + "start orders in to-west\nwait 1m\n" + crash},
			rightResult{command: withAllAdvice, exit: 1, want: `"pay" accepts no writes [^"]*` + endTheFault, unwanted: "not cover"}},
		"production has moved after all": {"idle-drill-told-to-drop-the-switch", []string{"wait 5m\n", "production orders on west\n"},
			rightResult{exit: 1, want: "remove this step", unwanted: anyStart}},
		"a longer sync interval": {"advised-start-lacks-sync", []string{"cluster east", "setting metadata-refresh=5m\ncluster east"},
			rightResult{exit: 1, want: startAndSync}},
		"the standby's topic has a record": {precreated, []string{"start orders", ownRecord + "start orders"}, keepsOwn},
		"that record has expired":          {precreated, []string{"start orders", ownRecord + "wait 8d\nstart orders"}, keepsOwn},
	})
}
