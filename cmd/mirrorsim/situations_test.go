package main

import "testing"

// situationInputs is the directory of resultInputs with the runbooks whose refused or stuck step has met one state of a topic.
const situationInputs = "situations/"

const (
	noRemedy       = "[;.] no safe remedy is known" // of a refusal, only the verbose report says so
	deadSourceHelp = "workaround|failover-with-dead-source|`set "
	unstoppedNote  = "after a stop by pattern, and not stopped later: "
)

// cites matches the line that has asked for a state.
func cites(step string) string { return `, (since|after) line \d+ \(.` + step + `.\)` }

func TestARefusedOrStuckStepNamesItsStateAndCause(t *testing.T) {
	sweeps(t)
	checkEachRunbook(t, situationInputs, map[string]rightResult{
		"early-delete": {command: withAllAdvice, exit: 1, unwanted: "`stop",
			want: "was refused .* t is MIRRORING in mirror out on ams" + cites("start t in out") + ".*" + noRemedy},
		"clients-move-without-a-promotion": {command: withAllAdvice, exit: 1, unwanted: "write to|`stop",
			want: "east, cannot be reached; a copy is read-only until it is stopped" + noRemedy},
		"stop-right-after-the-start": {exit: 1,
			want: "LOG_ALIGNMENT in mirror back on east" + cites("start orders in back") +
				". Remedy: add `until caught-up orders in back`"},
		"resume-after-drill": {exit: 1, unwanted: "remove|leave",
			want: "STOPPED in mirror out on ams" + cites("stop t in out") +
				". Remedy: .* with `start t in out` .a start discards .* only to ams"},
		"start-after-a-stop-by-pattern": {exit: 1, unwanted: "`config",
			want: "excludes the pattern `shop-.*`" + cites("stop in to-west pattern=shop-..") + "; removing an exclusion can start other"},
		"forgot-resume": {exit: 1,
			want: "t is PAUSED in mirror out on ams" + cites("pause t in out") + ". Remedy: add `resume t in out` before"},
		"forgot-topic": {exit: 1, unwanted: `outage|\bfault|recover|is back`,
			want: "accounts is FAILED in mirror home on fra" + cites("start trades accounts in home") + ".* MIRRORING in mirror out .* loop"},
		"warning-omits-recover": {exit: 4, unwanted: deadSourceHelp,
			want: "no retries left .* can be reached; add `recover orders in m` and `until caught-up orders in m` before this step"},
		"manual-stop-after-an-outage": {exit: 4, unwanted: deadSourceHelp + "|`recover",
			want: "with retries left .* can be reached; add `until caught-up orders in m`"},
		"pattern-misses-a-topic": {want: unstoppedNote + `west/payments\. `, unwanted: "warning"},
	})
	rightResult{command: "scenarios verify --seeds 0 --allow-known --verbose", exit: 1,
		unwanted: `expect state east|ends FAILED|(end|heal) (the|any) fault`,
		want:     acceptsNoWrites + `[^"]*tiered storage.* expect state west/orders-0=FAILED`,
	}.check(t, uncommented(t, harmInputs+"tiering-wrong-cluster"))
}

func TestVariantsOfSituationRunbooks(t *testing.T) {
	sweeps(t)
	const (
		end      = "expect no-loss"
		recovery = "recover orders in m\n"
		catchUp  = "until state west/orders=MIRRORING\nuntil same-log east/orders west/orders\n"
	)
	checkEachVariant(t, situationInputs, map[string]runbookVariant{
		"the stop waits": {"stop-right-after-the-start",
			[]string{"stop orders in back", "until state east/orders=MIRRORING\nuntil same-log west/orders east/orders\nstop orders in back"},
			rightResult{want: "orders east 0 "}},
		"the wait follows a resume": {"forgot-resume", []string{"t-0 3\n", "t-0 3\nresume t in out\n"}, rightResult{}},
		"the loop is undone":        {"forgot-topic", []string{"trades accounts in home", "trades in home"}, rightResult{}},
		"the wait is for all topics": {"forgot-resume", []string{"3\nuntil same-log fra/t ams/t", "3\nuntil same-log fra/* ams/*"},
			rightResult{exit: 1, want: "t is PAUSED .* add `resume t in out`"}},
		"the recover comes first": {"warning-omits-recover",
			[]string{recovery, "", "stop in", recovery + catchUp + "stop in"}, rightResult{}},
		"the stop waits for the retry": {"manual-stop-after-an-outage", []string{"stop in", catchUp + "stop in"}, rightResult{}},
		"two topics need the recover": {"warning-omits-recover",
			[]string{"start orders", "topic ord2 on east partitions=1 replicas=3\nstart ord2 orders", "recover orders", "recover *"},
			rightResult{exit: 4, want: "add `recover orders ord2 in m` and `until caught-up orders ord2 in m`"}},
		"no step can follow an unfinished one": {"warning-omits-recover", []string{recovery, ""},
			rightResult{command: withAllAdvice, exit: 1, want: "ends FAILED: [^;]*; the run was cut short", unwanted: "the last step"}},
		"an expectation covers the refusal": {"early-delete", []string{"delete out\n", "delete out\nexpect error last=NONE\n"},
			rightResult{exit: 1, want: "is not met: .* t is MIRRORING in mirror out"}},
		"a later wave stops the rest": {"pattern-misses-a-topic", []string{end, "stop payments in m\nuntil writable west/payments\n" + end},
			rightResult{unwanted: unstoppedNote}},
		"a stop by name leaves a topic": {"pattern-misses-a-topic", []string{"stop in m pattern=orders.*,payment-.*", "stop orders in m"},
			rightResult{unwanted: unstoppedNote}},
	})
}
