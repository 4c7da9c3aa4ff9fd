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

var listingCommand = regexp.MustCompile("`([^`]*)` lists")

func TestAnUnknownNameGetsTheNearestFewAndAListing(t *testing.T) {
	sweeps(t)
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

func TestAFindingPrintsItsPageInPlaceOfItsNote(t *testing.T) {
	sweeps(t)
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
