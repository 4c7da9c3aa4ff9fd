package main

import (
	"encoding/json"
	"os"
	"regexp"
	"strings"
	"testing"

	"mirrorsim/scenarios/findings"
)

// messageInputs is the directory of resultInputs with a newcomer's mistakes.
const messageInputs = "messages/"

func TestASeedWithoutFaultsSaysThatItRunsF1(t *testing.T) {
	const note = "this is F1, the default scenario"
	wantText(t, "run --seed 7007 --protocol aligned", 0, "", "holds: .*"+note+".* sweep's --faults")
	wantText(t, "run F1 --seed 7007 --print --protocol aligned", 0, note)
	wantText(t, "run --seed 7007 --faults none --print", 0, note)
	wantText(t, "run --print", 0, note)
}

func TestAFailureThatNeedsTheUsersOptionsNamesThem(t *testing.T) {
	const checkSteps = "check the scenario's steps"
	wantText(t, "run F4 --protocol start-stop --set marker=none", 1, checkSteps, "the run passes without --set marker=none")
	failsAnyway := runbookFile(t, variantOf(t, messageInputs+"forgotten-start", "until same-log", "expect leo east/orders-0=1\n#",
		"stop orders in to-west\nuntil writable west/orders\n", ""))
	wantText(t, "run --set marker=none "+failsAnyway, 1, "passes without", checkSteps)
}

var listingCommand = regexp.MustCompile("`([^`]*)` lists")

func TestAnUnknownNameGetsTheNearestFewAndAListing(t *testing.T) {
	const longestError = 400
	inFile := func(statement string) string {
		return "run " + runbookFile(t, variantOf(t, messageInputs+"failover-is-no-statement", "failover orders to west", statement))
	}
	for _, c := range []struct{ line, want string }{
		{"run 7007", "`mirrorsim run --seed 7007`"},
		{"run --set retention.ms=5", "topic config, .* `topic` line"},
		{inFile("failover orders to west"), "`stop TOPIC in MIRROR`"},
		{inFile("after 1s failover orders"), "`stop TOPIC in MIRROR`"},
		{"run F44", "mine.scn or ./mine, F4, "},
		{"run dead-source", "mine.scn or ./mine, failover-with-dead-source, "},
		{"run --set markr=none", "accepted: marker, "},
		{"protocols --explain alined", "accepted: aligned, "},
		{"shrink F1 --property durabilty", "accepted: durability, "},
		{"run " + runbookFile(t, "scenario x\nsetting metadata=1s\n"), "accepted: metadata-"},
		{"run " + runbookFile(t, "scenario x\nset retention.ms=5\n"), "`topic` line"},
		{inFile("prodce app east/orders-0 1"), "accepted: produce, "},
		{inFile("expect no-los"), "accepted: no-loss, "},
		{inFile("expect error 1=READ_ONLY"), "accepted: READ_ONLY_TOPIC, "},
		{inFile("fault crash east0 at-point bump.aplied"), "accepted: bump.applied, "},
		{inFile("fault drop east0 api=FetchReq"), "accepted: FetchRequest, "},
	} {
		args := strings.Fields(c.line)
		code, _, diag := command(args...)
		listing := listingCommand.FindStringSubmatch(diag)
		if code != exitBadInput || len(diag) > longestError || listing == nil || !regexp.MustCompile(c.want).MatchString(diag) {
			t.Errorf("%s: exit %d with %d characters, want %q and a listing:\n%s", c.line, code, len(diag), c.want, diag)
			continue
		}
		_, all, _ := command(append(args, "--json")...)
		var rep errorReport
		if err := json.Unmarshal([]byte(all), &rep); err != nil || len(rep.Want) < 10 {
			t.Fatalf("%s --json: %v: %s", c.line, err, all)
		}
		if words, isCommand := strings.CutPrefix(listing[1], "mirrorsim "); isCommand {
			_, all, _ = command(strings.Fields(words)...)
		}
		for _, name := range rep.Want {
			if !strings.Contains(name, " ") && !strings.Contains(all, name) {
				t.Errorf("%s: `%s` does not list %s", c.line, listing[1], name)
			}
		}
	}
}

func TestAForgottenStartIsStated(t *testing.T) {
	const name, fact = messageInputs + "forgotten-start", "no mirror was started for orders on west"
	const wait, shortWait = "until same-log east/orders west/orders\n", "until same-log east/orders west/orders within 5s\n"
	stated := rightResult{exit: 1, want: "timed out: .* " + fact + `\. `, unwanted: fact + ".*" + fact}
	other := rightResult{exit: 1, unwanted: "no mirror was started"}
	for why, c := range map[string]struct {
		edits []string
		right rightResult
	}{
		"no start":         {[]string{wait, shortWait}, stated},
		"a declared copy":  {[]string{wait, shortWait, "client", "topic orders on west partitions=2 replicas=3 id-of=east\nclient"}, stated},
		"the copy is down": {[]string{wait, "start orders in to-west\nfault crash west\nproduce app east/orders-0 1\n" + shortWait}, other},
		"it is the source": {[]string{wait, "until hw east/orders-0>=99 within 5s\n",
			"client", "mirror back from west to east\nclient"}, other},
		"a deleted copy": {[]string{wait, "start orders in to-west\nuntil quiet\nstop orders in to-west\nuntil writable west/orders\n" +
			"delete-topics orders on west\n" + shortWait}, other},
	} {
		t.Run(why, func(t *testing.T) { c.right.check(t, variantOf(t, name, c.edits...)) })
	}
}

func TestNoWaitIsAdvisedForARefusalThatNeedsAFix(t *testing.T) {
	sweeps(t)
	const anyWait = "add `until"
	runbook := uncommented(t, messageInputs+"refused-by-a-known-flaw")
	rightResult{command: "scenarios verify --seeds 0", exit: 1, unwanted: anyWait,
		want: "refused with INVALID_CLUSTER_MIRROR_STATE .* known flaw failover-with-dead-source"}.check(t, runbook)
	rightResult{command: "scenarios verify --seeds 0 --verbose --set stop-from=any", exit: 1, unwanted: anyWait,
		want: "`produce gw-ams [^;]* finding grown-and-stopped.* `commit gw-ams` [^;]* finding grown-and-stopped"}.check(t, runbook)
}

func TestAWaitIsAdvisedForARefusalThatCameTooEarly(t *testing.T) {
	const name, sameLog = messageInputs + "forgotten-start", "until same-log east/orders west/orders\n"
	early := rightResult{command: "scenarios verify --seeds 0", exit: 1, unwanted: "see the finding",
		want: "add `until caught-up"}
	early.check(t, variantOf(t, name, sameLog, "start orders in to-west\n",
		"until writable west/orders\n", "fault crash east for 1s\nwait 1m\n"))
}

func TestAFindingPrintsItsPageInPlaceOfItsNote(t *testing.T) {
	wantText(t, "run failback-after-the-abort-expired", 0, "Note:", `Details: docs/findings/failback-after-the-abort-expired\.md`)
	for _, file := range findings.All() {
		s, err := file.Scenario()
		if err != nil {
			t.Fatal(err)
		}
		if _, err := os.Stat("../../" + findingPage(s)); err != nil || findingPage(s) == "" {
			t.Errorf("%s has the page %q: %v", s.Name, findingPage(s), err)
		}
	}
}
