package main

import (
	"strings"
	"testing"
)

// causeInputs is the directory of resultInputs with the runbooks whose cause is easily mistaken for another.
const causeInputs = "causes/"

const (
	resetToFirstSkip = "reset-offset g west/orders-0 to=5"
	sharedProducerID = `: pe has kept producer id \d+ from east, and pw has the same id on west .see the finding moved-producer-id. ` +
		"Remedy: restart pe when it moves .write to west with a client that is declared on west"
)

func TestCausesAgreeWithTheRun(t *testing.T) {
	sweeps(t)
	results := map[string]rightResult{
		"skipped-called-lost": {exit: 1, want: "group g has skipped records of orders-0, which may be why", unwanted: "lost records"},
		"not-expired": {command: withAllAdvice, exit: 1,
			want: "neither that record nor a newer one of the key", unwanted: "tombstone|delete.retention"},
		"which-step": {exit: 1, want: "Add `until caught-up [^`]+` before line 18", unwanted: "before this step|leave"},

		"group-returns-to-the-old-source": {exit: 1, want: "leaves g on east .* will miss any further records", unwanted: "never gets"},

		"group-has-left-already":   {exit: 1, want: "Before line 28 .* `" + resetToFirstSkip + "`", unwanted: "leave\\b|`wait"},
		"failback-blames-the-stay": {exit: 1, want: "Add `until caught-up [^`]+` before line 38", unwanted: "Shorten|wait 8d|the loss is"},
		"producer-moved-as-advised": {exit: 1, unwanted: "transaction|refused with OUT_OF_ORDER",
			want: "PRODUCER_EPOCH" + sharedProducerID},

		"rollback-by-routing": {exit: 1, want: "Before line 17 .* from west to east, which discards .* To accept this"},
		"shadow-application":  {exit: 1, want: "to east/sums and west/sums. These are separate topics", unwanted: `[Ss]ync|\.\.`},
	}
	checkEachRunbook(t, causeInputs, results)
	for name, right := range results {
		right.command = underSeeds + strings.TrimPrefix(right.command, oneRun)
		results[name] = right
	}
	t.Run("with seeds", func(t *testing.T) { checkEachRunbook(t, causeInputs, results) })
}

// readsOnTheSource edits the runbook group-has-left-already, so that the group has an offset on the source too.
var readsOnTheSource = []string{
	"produce pe east/orders-0 5\n", "produce pe east/orders-0 5\nconsume g east/orders\nuntil read g=5\nleave g on east\n",
	"consume g west/orders\nuntil read g=8", "consume g west/orders reset=earliest\nuntil read g=13",
}

func TestTheRemedyOfEachCauseWorks(t *testing.T) {
	sweeps(t)
	const (
		reverse  = "mirror back from west to east\n"
		failback = "start orders in back\nuntil state east/orders=MIRRORING\nuntil same-log west/orders east/orders\n" +
			"stop orders in back\nuntil writable east/orders\n"
	)
	before := func(line, added string) []string { return []string{line, added + line} }
	passes := rightResult{command: "scenarios verify --seeds 3"}
	readsAll := rightResult{command: passes.command, want: `Unread \w+ 0 \d+ 0 `}
	checkEachVariant(t, causeInputs, map[string]runbookVariant{
		"a wait at the failover": {"skipped-called-lost", before("stop orders", "wait 2m\n"), readsAll},
		"a wait at the failback": {"failback-blames-the-stay", before("stop * in", "wait 2m\n"), readsAll},
		"a reset":                {"group-has-left-already", before("consume g west/orders\nwait", resetToFirstSkip+"\n"), readsAll},
		"a sync after a drill":   {"group-has-left-already", readsOnTheSource, readsAll.accepting("expect read-again g west/orders<=5\n")},
		"a reverse mirror":       {"rollback-by-routing", append(before("mirror out", reverse), before("production", failback)...), passes},
		"a restarted producer": {"producer-moved-as-advised",
			append(before("mirror out", "client restarted producer on west\n"), "pe west", "restarted west"), passes},
	})
}

func TestCausesFollowTheFacts(t *testing.T) {
	sweeps(t)
	const (
		lateWrites = "produce p fra/accounts-0 1 key=2\nproduce p fra/accounts-0 1 key=9\nwait 10m"
		deletion   = "produce q ams/accounts-0 1 key=2 tombstone\nproduce q ams/accounts-0 1 key=9\nwait 3d"
	)
	noFailback := rightResult{exit: 1, want: "nothing mirrored the records", unwanted: "reverse mirror"}
	checkEachVariant(t, causeInputs, map[string]runbookVariant{
		"a wait that no skip holds up": {"skipped-called-lost", []string{"until read g=7", "until hw west/orders-0>=99 within 20s"},
			rightResult{exit: 1, want: "Skipped by group g", unwanted: "which may be why"}},
		"a tombstone does expire": {"not-expired", []string{lateWrites, deletion},
			rightResult{exit: 1, want: "the tombstone expired on ams .* raise delete.retention.ms"}},
		"the group has not left": {"which-step", []string{"leave g on fra", "wait 6s"},
			rightResult{exit: 1, want: "Have the group leave, and add `until caught-up [^`]+` before line 18"}},
		"the group has read some": {"group-returns-to-the-old-source", []string{"wait 10s", "produce pw west/orders-0 3\nwait 10s"},
			rightResult{exit: 1, want: "never gets 3 of the 7 records"}},
		"no sync after a drill": {"group-has-left-already", append([]string{"wait 2m\n", ""}, readsOnTheSource...),
			rightResult{exit: 1, want: "Add `until caught-up [^`]+` before line 28 .`stop", unwanted: `leave\b|reset-offset`}},
		"the group stays after a drill": {"group-has-left-already",
			[]string{"leave g on west", "wait 6s\nfault pause g for 150s", "consume g west/orders\nwait", "wait"},
			rightResult{exit: 1, want: "Put `leave g on west` before line 22. Before you start .* `" + resetToFirstSkip}},
		"a synced offset expires": {"which-step", []string{"stop t", "wait 2m\nstop t", "produce q", "wait 8d\nproduce q"},
			rightResult{exit: 1, want: "Shorten line 21, or raise offsets.retention.minutes"}},
		"the producer stays": {"producer-moved-as-advised", []string{"pe west", "pe east"},
			rightResult{exit: 1, want: "move this producer: write to west with a client that is declared on west"}},
		"the group is synced": {"shadow-application", []string{" exclude-groups=app", ""},
			rightResult{exit: 1, want: "east/sums, .* another topic of that name.* No result from app", unwanted: "promote inputs"}},

		"production never left":    {"rollback-by-routing", []string{"produce pw", "produce pe east/orders-0 1\nproduce pw"}, noFailback},
		"the source cannot mirror": {"rollback-by-routing", []string{"east brokers=1", "east brokers=1 unmodified"}, noFailback},
	})
}
