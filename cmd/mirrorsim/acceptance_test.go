package main

import (
	"fmt"
	"maps"
	"testing"
)

// acceptanceInputs is the directory of resultInputs with the runbooks about accepted harms, their causes and their remedies.
const acceptanceInputs = "acceptance/"

const underSeeds = "scenarios verify --seeds 3"

// acceptingRunbooks accept the harm that they have, under every schedule.
var acceptingRunbooks = []string{
	"both-read-only",
	"calm-count",
	"dead-source",
	"failure-awaited",
	"failure-awaited-after-recover",
	"failure-awaited-after-unclean-election",
	"failure-awaited-before-timed-step",
	"full-disk",
	"hanging",
	"isr-below-minimum",
	"isr-cannot-shrink",
	"keep-calm-wildcard-reason",
	"keep-config-before-exclude-failover",
	"keep-count-covers-turned-round",
	"keep-failure-awaited-in-repeat",
	"keep-failure-survives-restart",
	"keep-one-partition-shows-outage",
	"keep-reverse-mirror-shows-outage",
	"keep-skip-bound-before-the-read",
	"keep-used-up-retries-new-leader",
	"keep-wildcard-calm-config",
	"keep-wildcard-count",
	"missed-config",
	"outage-with-two-obstacles",
	"paused-loss",
	"removed-config",
	"retries-used-up",
}

const (
	missedRetention = `"retention.ms of orders on west" is \d+ after the failover`
	noRetriesLeft   = `"west/orders-0" ends FAILED: [^;]* with no retries left`
	stopBeforeSync  = "Caused by line \\d+ .`stop orders in to-west`.: .* Add `until caught-up [^`]+` before it"
	anyReversal     = "mirror only that topic"
	westToEast      = "real clients were on west when those records were written, " + anyReversal + " from west to east instead"
	eastToWest      = "real clients were on east when those records were written, " + anyReversal + " from east to west instead"
	endsUnwritable  = `"orders" accepts no writes in production`
)

// truncates matches the counts of a start that makes one cluster a copy of another.
func truncates(copied int, destination string, opposite int, source string) string {
	const counts = "this direction truncates %d on %s, and the opposite one would truncate %d on %s"
	return fmt.Sprintf(counts, copied, destination, opposite, source)
}

// acceptanceResults has the right results of the other runbooks in acceptanceInputs.
var acceptanceResults = map[string]rightResult{
	"allowed-avoidable-loss-keeps-remedy": {exit: 1, want: "behind for more than 30m.* Add a `recover` "},
	"config-removed-on-another-standby":   {exit: 1, want: stopBeforeSync},
	"config-wait-with-old-value":          {exit: 1, want: missedRetention},
	"drill-ended-backwards": {command: withAllAdvice, exit: 1,
		want: "move that producer: .* If that stop was only a drill, .*" + eastToWest},
	"healthy-calm-attempts-accept-nothing":     {exit: 0},
	"keep-acks-one-blames-disk-error":          {exit: 1, want: "Caused by line 19 .`fault disk-error"},
	"keep-config-set-on-standby-is-blamed":     {exit: 1, want: "Caused by line 16 .`config orders on west"},
	"keep-synced-wait-accepts-no-later-change": {exit: 1, want: missedRetention},
	"keep-wrong-failback-after-switch":         {exit: 1, want: westToEast},
	"switch-to-compaction-not-synced":          {exit: 1, want: stopBeforeSync},
	"wait-hides-forgotten-recover":             {exit: 1, want: noRetriesLeft + ".* add `recover orders in to-west`"},
	"wrong-failback-aborted-record":            {exit: 1, want: westToEast},
	"wrong-failback-after-disaster": {command: withAllAdvice, exit: 1,
		want: "Caused by line 29 .*" + westToEast},

	"accepted-failure-hides-second-outage": {exit: 1, want: noRetriesLeft},
	"count-hides-later-topic":              {exit: 1, want: "accepts 6 records of east/pay that a paused or stopped mirror never copied"},
	"early-config-hides-missed-change":     {exit: 1, want: missedRetention},
	"early-count-hides-uncounted-loss":     {exit: 1, want: "after the failover: 3 records of east/probe"},
	"early-failed-wait-hides-dead-mirror":  {exit: 1, want: "ends FAILED: .* not retried .last error: the source has deleted the topic"},
	"early-skip-count-hides-later-skip": {exit: 1, want: `^\S+ Skipped by consumer r: 4 records [^:]*from=14`,
		unwanted: `from=8.* Remedy`},
	"early-state-hides-unaligned-count":    {command: withAllAdvice, exit: 1, want: "the mirror has not aligned its log yet"},
	"early-zero-hides-hanging-transaction": {exit: 1, want: `"A/t-0" ends with a hanging transaction`},
	"healthy-leader-hides-outage":          {exit: 1, want: endsUnwritable + `.* and .until isr west/orders-\*=3`},
	"standby-state-hides-outage":           {exit: 1, want: endsUnwritable},

	"busy-drill-with-allowance": {exit: 0, want: truncates(9, "west", 2, "east"), unwanted: anyReversal},
	"busy-drill-with-production-line": {command: withAllAdvice, exit: 1,
		want: truncates(9, "west", 2, "east"), unwanted: anyReversal},
	"drill-told-to-reverse": {command: withAllAdvice, exit: 1,
		want: truncates(1, "west", 50, "east"), unwanted: anyReversal},
	"production-line-decides-direction": {command: withAllAdvice, exit: 1,
		want: truncates(30, "east", 40, "west") + ".* " + eastToWest},

	"later-election-blamed": {exit: 1, want: "1 record of A/t Caused by line 14 .`elect A/t-0`"},
	"retention-override-removed": {exit: 1, want: "2 records of west/orders Caused by line 18 .* no sync copies",
		unwanted: "`wait 2m`|caught-up"},
	"same-log-already-there":  {exit: 1, want: "Caused by line 17 .`fault disk-error.*`until caught-up ", unwanted: "add `until same-log`"},
	"slow-overlapping-faults": {exit: 0},
	"standby-below-min-isr":   {exit: 0, want: "running on west but below its minimum ISR, 10 behind"},
	"standby-broker-fenced":   {exit: 4, want: `fenced \(west2\): west/orders\. .*INVALID_REPLICATION_FACTOR`},
}

// acceptanceRunbook returns a runbook of acceptanceInputs with edits, which are pairs of old and new text.
func acceptanceRunbook(t *testing.T, name string, edits ...string) string {
	t.Helper()
	return variantOf(t, acceptanceInputs+name, edits...)
}

func TestAcceptedHarmsPassUnderSeeds(t *testing.T) {
	sweeps(t)
	for _, name := range acceptingRunbooks {
		t.Run(name, func(t *testing.T) { rightResult{command: underSeeds}.check(t, acceptanceRunbook(t, name)) })
	}
}

func TestAcceptanceRunbooksGiveTheirRightResult(t *testing.T) {
	sweeps(t)
	results := maps.Clone(acceptanceResults)
	for _, name := range acceptingRunbooks {
		results[name] = rightResult{unwanted: "warning"}
	}
	checkEachRunbook(t, acceptanceInputs, results)
}

func TestAHealthyCalmLineAcceptsNoFailureUnderASeed(t *testing.T) {
	sweeps(t)
	failed := rightResult{command: underSeeds, exit: 1, want: `"west/orders-0" ends FAILED`}
	failed.check(t, acceptanceRunbook(t, "healthy-calm-attempts-accept-nothing"))
}
