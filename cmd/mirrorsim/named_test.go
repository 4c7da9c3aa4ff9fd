package main

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"
)

// namedInputs is the directory of resultInputs with the runbooks whose report must name a link, an allowance, a copy or a finding.
const namedInputs = "named/"

const (
	hasFullCopy      = "unpromoted standby, west, has every record"
	deadSourceFlaw   = "finding:? failover-with-dead-source"
	neverStoppedFlaw = "finding failed-and-never-stopped"
	hasNewTopic      = "east, has a new topic of that name"
	blamesTimer      = "depends on when a timer fires"
)

var namedResults = map[string]rightResult{
	"wrong-allowance": {exit: 1, want: "`lost` does not cover these records, which count as `overtaken`.* overtaken east/jobs-.<=5"},
	"broken-link": {exit: 1, unwanted: "before the mirror had caught up",
		want: "Caused by line \\d+ .`fault cut a>b`.: the mirror could not copy from a to b .* End that fault.*`until same-log a/. c/.`"},
	"full-copy":        {exit: 1, want: hasFullCopy + ", but refuses a `stop` ." + deadSourceFlaw},
	"recreated-source": {exit: 1, want: hasNewTopic + " .see the " + neverStoppedFlaw, unwanted: "missing on the source"},
	"lost-race":        {exit: 1, want: "it promoted west before the mirror had caught up", unwanted: blamesTimer},
}

func TestAReportNamesTheCause(t *testing.T) {
	checkEachRunbook(t, namedInputs, namedResults)
}

func TestAReportNamesTheCauseUnderOtherNamesAndNumbers(t *testing.T) {
	rename := strings.NewReplacer("east", "fra", "west", "dub", "orders", "pay", "jobs", "mail", "-0 4", "-0 7", "wait 10m", "wait 7m")
	for name, right := range namedResults {
		t.Run(name, func(t *testing.T) {
			right.want = rename.Replace(right.want)
			right.check(t, rename.Replace(uncommented(t, namedInputs+name)))
		})
	}
}

func TestTheBrokenLinkOfAChainIsBlamed(t *testing.T) {
	const (
		cut, write, wait = "fault cut a>b\n", "produce app a/orders-0 4\n", "until lag c/orders=0\n"
		advised          = "fault heal a>b\nuntil same-log a/* c/*\n"
	)
	blames := func(step string) rightResult {
		return rightResult{exit: 1, want: "Caused by line \\d+ .`" + step + "`"}
	}
	checkEachVariant(t, namedInputs, map[string]runbookVariant{
		"the remedy":      {"broken-link", []string{wait, advised}, rightResult{}},
		"the second link": {"broken-link", []string{cut, "fault cut b>c\n", "wait 1m\n", "", "wait 10m\n" + wait, ""}, blames("fault cut b>c")},
		"a cut of hours":  {"broken-link", []string{"wait 10m", "wait 3h"}, blames("fault cut a>b")},
		"an allowance for a cut of hours": {"broken-link", []string{"wait 1m", "wait 3h", "no-loss", "no-loss except lost a/orders<=4"},
			rightResult{exit: 1, want: "because of line \\d+ .`fault cut a>b`"}},
		"a cut that has ended": {"broken-link", []string{cut, "fault cut a>b for 5s\n", "wait 1m", "wait 5m", "wait 10m\n" + wait, ""},
			rightResult{exit: 1, want: "Caused by line \\d+ .`stop orders in second`.* add `until same-log a/. c/.`"}},
		"a topic that is not mirrored": {"broken-link", []string{"client app", "topic logs on a partitions=1 replicas=1\nclient app"},
			rightResult{exit: 1, want: "`until same-log a/orders c/orders`"}},
		"three links": {"broken-link", []string{
			"cluster c brokers=1\n", "cluster c brokers=1\ncluster m brokers=1\n",
			"second from b to c\n", "middle from b to m\nmirror second from m to c\n",
			"start orders in second\n", "start orders in middle\nuntil state m/*=MIRRORING\nstart orders in second\n",
			cut, "fault cut b>m\n", write, "produce app a/orders-0 9\n",
		}, blames("fault cut b>m")},
	})
}

func TestOnlyACopyWithEveryRecordIsCalledFull(t *testing.T) {
	const crash = "fault crash east\n"
	checkEachVariant(t, namedInputs, map[string]runbookVariant{
		"it lacks one": {"full-copy", []string{crash, "fault cut east>west\nproduce app east/orders-0 1\n" + crash},
			rightResult{exit: 1, want: "Not readable when the run ends: 5 records", unwanted: "every record"}},
		"it is down": {"full-copy", []string{crash, crash + "fault crash west\n", "expect hw west/orders-0=4\n", ""},
			rightResult{exit: 1, want: "Not readable when the run ends", unwanted: "every record"}},
		"it is paused": {"full-copy", []string{crash, "pause orders in dr\nuntil state west/*=PAUSED\n" + crash},
			rightResult{exit: 1, want: hasFullCopy, unwanted: deadSourceFlaw}},
		"the flaw is fixed": {"full-copy", []string{"protocol aligned", "protocol hardened"},
			rightResult{exit: 1, want: hasFullCopy, unwanted: deadSourceFlaw}},
	})
}

func TestOnlyAReplacedSourceTopicIsCalledNew(t *testing.T) {
	const create, wait = "create-topics orders on east\nproduce app east/orders-0 4\n", "until same-log east/* west/*"
	checkEachVariant(t, namedInputs, map[string]runbookVariant{
		"nothing waits": {"recreated-source", []string{wait, "wait 5m"}, rightResult{exit: 1, want: hasNewTopic + ".*" + neverStoppedFlaw}},
		"the flaw is fixed": {"recreated-source", []string{"protocol aligned", "protocol aligned\nset stop-from=any\nset failed-stop=at-once"},
			rightResult{command: withAllAdvice, exit: 1, want: hasNewTopic, unwanted: neverStoppedFlaw}},
		"it is only deleted": {"recreated-source", []string{create, "", wait, "until hw west/orders-0=7"},
			rightResult{command: withAllAdvice, exit: 1, want: "missing on the source", unwanted: hasNewTopic}},
	})
}

func TestTheNamedAllowanceAcceptsTheLoss(t *testing.T) {
	const deleted = "delete-topics orders on east\nwait 2m\nexpect no-loss except "
	const rest = "delete-topics orders on east\ncreate-topics orders on east\nproduce app east/orders-0 4\nuntil same-log east/* west/*"
	unmirrored := func(category string) []string {
		return []string{"start orders in dr\n", "", "mirror dr from east to west\n", "", rest, deleted + category + " east/orders<=6"}
	}
	checkEachVariant(t, namedInputs, map[string]runbookVariant{
		"overtaken": {"wrong-allowance", []string{"except lost", "except overtaken"}, rightResult{}},
		"too few": {"wrong-allowance", []string{"lost east/jobs<=5", "overtaken east/jobs<=4"},
			rightResult{exit: 1, want: "5 records", unwanted: "does not cover"}},
		"lost for topic-deleted": {"recreated-source", unmirrored("lost"), rightResult{exit: 1, want: "which count as `topic-deleted`"}},
	})
	wantText(t, "help language", 0, "", " overtaken removed by retention", " topic-deleted acknowledged", " passed-over skipped")
}

func TestNoTimerIsBlamedForARaceThatTheDefaultScheduleLoses(t *testing.T) {
	for seed := range 12 {
		_, out, _ := command("run", "--seed", fmt.Sprint(seed), resultInputs+namedInputs+"lost-race.scn")
		if strings.Contains(oneLine(out), blamesTimer) {
			t.Errorf("seed %d blames a timer:\n%s", seed, out)
		}
	}
}

func TestAViolationNamesItsKnownFlaw(t *testing.T) {
	const example = "../../docs/examples/runbooks/dead-source.scn" // it expects the refusal, so it does not pass with the fix either
	wantText(t, "run --seeds 0 "+example, 1, "", deadSourceFlaw, "Workaround: ")
	wantText(t, "run --seed 3 "+example, 1, "", deadSourceFlaw)
	wantText(t, "scenarios verify --seeds 0 "+example, 1, "", deadSourceFlaw)

	generated := strings.Replace(contentOf(t, example), "scenario dead-source", "scenario seed-7", 1)
	wantText(t, "run --seeds 0 "+runbookFile(t, generated), 1, "", deadSourceFlaw)
	wantText(t, "run F4 --protocol start-stop --set marker=none", 1, "finding: ", "VIOLATED")
}

func TestTheVerdictInJSONBeginsTheLastLineOfTheText(t *testing.T) {
	const lossy = resultInputs + namedInputs + "broken-link.scn"
	for line, want := range map[string]string{
		"run F1":                                   "holds",
		"run --seeds 0 " + lossy:                   "not as expected",
		"run --seeds 1 " + lossy:                   "not as expected",
		"scenarios verify --seeds 0 " + lossy:      "not as expected",
		"run abort-that-failed --protocol aligned": "violated",
		"run F1 --seed 1 --simulation 0-0":         "unknown",
	} {
		_, text, _ := command(strings.Fields(line)...)
		_, asJSON, _ := command(strings.Fields(line + " --json")...)
		var got struct{ Verdict string }
		noError(t, json.Unmarshal([]byte(asJSON), &got))
		if last := lastLineOf(text); got.Verdict != want || !strings.HasPrefix(last, want+":") {
			t.Errorf("%s: the JSON has %q and the text %q, want %q", line, got.Verdict, last, want)
		}
	}
}

func TestUnreadableRecordsAreNotCalledLost(t *testing.T) {
	edits := []string{"client app", "client c consumer on east\nclient app", "expect no-loss", "consume c east/orders-0\nuntil read c=4"}
	right := rightResult{command: withAllAdvice, exit: 1, want: "orders-0 has records that cannot be read", unwanted: "has lost records"}
	right.check(t, variantOf(t, namedInputs+"full-copy", edits...))
}

func TestAnUnmetExpectErrorNamesTheLineOfItsStep(t *testing.T) {
	right := rightResult{exit: 1, want: "the result of step 1 is NONE; step 1 is line \\d+ .`start orders in dr`"}
	right.check(t, variantOf(t, namedInputs+"full-copy", "fault crash east\n", "expect error 1=INVALID_REQUEST\n"))
}

func TestAStopInTheWrongMirrorSaysWhereTheCopyIs(t *testing.T) {
	right := rightResult{exit: 1, want: "orders is in no mirror on east; the copy is MIRRORING in mirror dr on west"}
	right.check(t, variantOf(t, namedInputs+"full-copy",
		"to west\n", "to west\nmirror back from west to east\n", "fault crash east", "stop orders in back"))
}

func TestTheRemedyForAWrongDirectionNamesTheOtherMirror(t *testing.T) {
	wantText(t, "run --seeds 0 testdata/problems/wrong-direction.scn", 1, "", "from dub to fra instead, with a `start` in to-fra\\.")
}

func TestAnUnmetExactlyOnceNamesTheTransactionLog(t *testing.T) {
	const runbook = `scenario short-isr
protocol aligned
cluster east brokers=2
topic raw on east partitions=1 replicas=1
topic sums on east partitions=1 replicas=1
client p producer on east
client app processor on east
produce p east/raw-0 3
fault crash east1
wait 2m
process app east/raw to sums
wait 1m
expect exactly-once app
`
	rightResult{command: withAllAdvice, exit: 1,
		want: "`expect exactly-once app` is not met: [^`]* __transaction_state on east is below its minimum ISR of 2"}.check(t, runbook)
}
