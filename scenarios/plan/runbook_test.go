package plan

import (
	"errors"
	"fmt"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"mirrorsim/cmd/dev/testenv"
	"mirrorsim/scenarios/format"
)

// drained is a safe failover. Each case below edits it.
const drained = "operations/drained-runbook"

// Parts of drained.
const (
	eastLog    = "east: {replicas: [1, 2, 3], log-start: 5000, end: 1000000}"
	westLog    = "west: {replicas: [1, 2, 3], log-start: 5000, end: 999990}"
	commits    = "east: 999980, west: 998000"
	groupsLine = "groups: {billing: {active: true, reset: earliest, offsets: {orders: {0: {" + commits + "}}}}}"
	waitStep   = "  - wait: 3m\n"
	stopDR     = "  - stop: {mirror: dr}\n"
	moveGroups = "  - move-groups: {to: west}\n"
	stopGroups = "  - stop-groups: [billing]\n"
)

// Edits of drained.
var (
	westAhead = edit("5000, end: 999990", "5400, end: 999990")
	onlyQ1    = edit("clusters:", "ask: Q1\nclusters:")
	noGroups  = edit(groupsLine, "groups: {}", moveGroups, "")
	slowGroup = edit(commits, "east: 970000, west: 968000")
	thenBack  = edit("to: west}\ntopics", "to: west}\n  back: {name: dr, from: west, to: east}\ntopics", "  - move-producers: {to: west}\n",
		"  - move-producers: {to: west}\n  - start: {mirror: back}\n  - wait-for-lag: {mirror: back}\n")
	safeResult = result{0, "never not-applicable never never never", nil, ""}
)

func idleGroupAt(offsets string) []string {
	return edit("{billing: ", "{archive: {active: false, reset: earliest, offsets: {orders: {0: {"+offsets+"}}}}, billing: ")
}

func withPolicy(policy string) []string {
	return edit("    mirror: dr\n", "    mirror: dr\n    configs: {east: {cleanup.policy: "+policy+"}}\n")
}

func TestExpiredRecords(t *testing.T) {
	testenv.Long(t)
	const warning = "400 records expired on west but not yet on east"
	warned, open := result{0, Never, nil, warning}, func(text string) result { return result{4, NotAnswered, nil, text} }
	lost := func(n int64) result { return result{1, Certain, counts{"lost": n}, ""} }
	onlyQ2 := edit("clusters:", "ask: Q2\nclusters:")
	behind := edit(commits, "east: 5100, west: 5400")
	paused := edit("MIRRORING", "PAUSED", "rate: 100", "rate: 0", "  - wait-for-lag: {mirror: dr}\n", "")
	secondPartition := edit("        state: MIRRORING\n", "        state: MIRRORING\n      1: {"+eastLog+", "+
		strings.Replace(westLog, "5000", "5400", 1)+", state: MIRRORING}\n")
	for name, c := range map[string]struct {
		changes [][]string
		want    result
	}{
		"read":               {nil, result{0, safeResult.answers, nil, warning}},
		"just read":          {[][]string{onlyQ1, idleGroupAt("east: 5400, west: 5400")}, warned},
		"one unread":         {[][]string{onlyQ1, idleGroupAt("east: 5399, west: 5400")}, lost(1)},
		"no commit":          {[][]string{onlyQ1, idleGroupAt("east: none, west: none")}, lost(400)},
		"unknown commit":     {[][]string{onlyQ1, idleGroupAt("east: unknown, west: 5400")}, open("offsets that are unknown")},
		"unknown copy of it": {[][]string{onlyQ1, idleGroupAt("east: 5400, west: unknown")}, warned},
		"no groups":          {[][]string{onlyQ1, noGroups}, warned},
		"unlisted groups":    {[][]string{onlyQ1, noGroups, {"groups: {}", ""}}, open("groups: {} for none")},
		"unlisted partition": {[][]string{onlyQ1, secondPartition}, open("an offset for this partition")},
		"group may catch up": {[][]string{onlyQ1, behind}, result{1, Possible, atMost("lost", 300), "the group's rate"}},
		"group catches up":   {[][]string{onlyQ1, behind, {"active: true", "active: true, rate: 50"}}, warned},
		"group skips them": {
			[][]string{onlyQ1, idleGroupAt("east: 5100, west: 5400"), {moveGroups, "", "steps:\n", "steps:\n" + moveGroups}}, lost(300)},
		"empty destination": {[][]string{onlyQ1, noGroups, {"5400, end", "999990, end"}}, open("may never have been copied")},
		"compacted": {[][]string{onlyQ1, withPolicy("compact")},
			result{1, Certain, counts{"lost": 400, "lost at best": 1}, "without delete"}},
		"compacted and deleted": {[][]string{onlyQ1, withPolicy("compact,delete")}, warned},
		"source further ahead":  {[][]string{{"5000, end: 1000000", "5800, end: 1000000"}}, safeResult},
		"failback":              {[][]string{thenBack}, result{0, "never never never never never", nil, warning}},
		"failback, unread": {[][]string{onlyQ2, thenBack, idleGroupAt("east: 5100, west: 5400")},
			result{1, Certain, counts{"discarded": 300}, ""}},
		"failback, unknown commit": {[][]string{onlyQ2, thenBack, idleGroupAt("east: unknown, west: 5400")}, open("that are unknown")},
		"beside a lag": {[][]string{onlyQ1, noGroups, paused},
			result{1, Certain, counts{"lost": 10}, warning}},
	} {
		t.Run(name, func(t *testing.T) {
			c.want.check(t, edited(t, drained, slices.Concat(westAhead, slices.Concat(c.changes...))...))
		})
	}
}

func TestStopGroups(t *testing.T) {
	testenv.Long(t)
	stopped := slices.Concat(slowGroup, before(waitStep, stopGroups))
	for name, c := range map[string]struct {
		changes []string
		exit    int
	}{
		"synced":             {nil, 0},
		"one name":           {edit("[billing]", "billing"), 0},
		"not stopped":        {edit(stopGroups, ""), 1},
		"just enough time":   {edit("3m", "61s"), 0},
		"too short a wait":   {edit("3m", "59s"), 1},
		"after the wait":     {edit(stopGroups+waitStep, waitStep+stopGroups), 1},
		"slow, with a wait":  {edit(stopGroups, stopGroups+"    takes: 5m\n"), 0},
		"slow, with no wait": {edit(waitStep, "    takes: 5m\n"), 1},
		"moved first":        {edit(moveGroups, "", stopDR, moveGroups+stopDR), 0},
		"slow, then moved":   {edit(moveGroups, "", waitStep, "    takes: 5m\n"+moveGroups+"    takes: 5m\n"), 1},
		"started again":      {before(waitStep, "  - move-groups: {to: east}\n"), 1},
		"stopped again":      {before(waitStep, "  - move-groups: {to: east}\n"+stopGroups), 0},
		"never moved":        {edit(moveGroups, ""), 4},
	} {
		t.Run(name, func(t *testing.T) {
			r := answered(t, edited(t, drained, slices.Concat(stopped, c.changes)...), faultFree)
			if rereads := r.Answers[Groups].Answer == Possible; r.Exit != c.exit || rereads != (c.exit == 1) {
				t.Errorf("want exit %d:\n%s", c.exit, r.AppendText(nil))
			}
		})
	}
}

// The group stays on east. The reverse mirror may replace its commit with the older one that west has.
func TestFailbackCanRewindAStoppedGroup(t *testing.T) {
	stays := slices.Concat(thenBack, before(waitStep, stopGroups), edit(moveGroups, ""))
	wantGo(t, edited(t, drained, stays...))
	r := answered(t, edited(t, drained, append(stays, "3m", "5s")...), faultFree)
	if r.Answers[Groups].Answer != Possible {
		t.Errorf("%s", r.AppendText(nil))
	}
}

var advisedSteps = regexp.MustCompile(`add (stop-groups, then )?wait-for-lag, then (wait: \w+)`)

// Each plan lets a group reread. Adding the steps that the report names must make it a GO.
func TestAdvisedStepsWork(t *testing.T) {
	testenv.Long(t)
	for name, changes := range map[string][]string{
		"group 21 s behind": edit(commits, "east: 997900, west: 995000", "3m", "1h"),
		"group too slow":    slices.Concat(slowGroup, edit("active: true", "active: true, rate: 10")),
		"short wait":        edit("3m", "10s"),
		"no member":         edit("3m", "10s", "active: true", "active: false"),
		"never synced": edit("3m", "10s", "west: 998000", "west: none", "5000, end: 1000000", "995000, end: 1000000",
			"5000, end: 999990", "995000, end: 999990"),
		"rare syncs":      edit("clusters:", "settings: {metadata-refresh: 7m30s}\nclusters:"),
		"late first sync": edit("from: east", "next-sync: 10m, from: east"),
	} {
		t.Run(name, func(t *testing.T) {
			r := answered(t, edited(t, drained, changes...), faultFree)
			advice := advisedSteps.FindStringSubmatch(r.Answers[Groups].Items[0].Why)
			if r.Verdict != NoGo || advice == nil {
				t.Fatalf("%s", r.AppendText(nil))
			}
			steps := when(advice[1] != "", stopGroups) + "  - wait-for-lag: {mirror: dr}\n  - " + advice[2] + "\n"
			wantGo(t, edited(t, drained, slices.Concat(changes, before(stopDR, steps))...))
		})
	}
}

func TestOtherAdviceWorks(t *testing.T) {
	testenv.Long(t)
	for advice, c := range map[string]struct{ changes, remedy []string }{
		"give the group's rate": {
			edit(commits, "east: 997900, west: 995000", "3m", "1h"),
			edit("active: true", "active: true, rate: 200"),
		},
		"change its groups or exclude-groups": {edit("from: east", "exclude-groups: bill.*, from: east"), edit("bill.*", "tmp.*")},
		"add - move-groups: {to: west}":       {edit(moveGroups, ""), before("  - move-producers", moveGroups)},
		"add throughput": {
			edit("end: 1000000", "end: 9000000", commits, "east: 9000000, west: 998000"),
			edit("from: east", "throughput: 50000, from: east"),
		},
		"groups: {} for none": {slices.Concat(westAhead, edit(groupsLine, "", moveGroups, "")), before("producers: {c", "groups: {}\n")},
	} {
		t.Run(advice, func(t *testing.T) {
			r := answered(t, edited(t, drained, c.changes...), faultFree)
			if text := strings.Join(strings.Fields(string(r.AppendText(nil))), " "); r.Exit == 0 || !strings.Contains(text, advice) {
				t.Errorf("%s", r.AppendText(nil))
			}
			wantGo(t, edited(t, drained, slices.Concat(c.changes, c.remedy)...))
		})
	}
}

func TestUselessAdviceIsNotGiven(t *testing.T) {
	testenv.Long(t)
	for name, c := range map[string]struct {
		changes    []string
		want, omit string
	}{
		"paused mirror":  {edit("MIRRORING", "PAUSED"), "no mirror to west runs", "add "},
		"dead source":    {edit("east: {}", "east: {down: all}", "aligned", "hardened"), "no mirror to west runs", "add "},
		"uncommitted":    {edit("active: true", "active: false", "999980", "{offset: 999000, position: 999980}"), "not committed", "add "},
		"live producers": {edit("  - stop-producers: [checkout]\n", ""), "add stop-groups", "rate"},
	} {
		t.Run(name, func(t *testing.T) {
			r := answered(t, edited(t, drained, c.changes...), faultFree)
			if why := r.Answers[Groups].Items[0].Why; !strings.Contains(why, c.want) || strings.Contains(why, c.omit) {
				t.Error(why)
			}
		})
	}
}

var anchored = edit("east: {replicas", "east: &log {replicas")

func TestMergeKeys(t *testing.T) {
	for west, end := range map[string]int64{
		"*log":                                 1000000,
		"{<<: *log}":                           1000000,
		"{<<: *log, end: 999990}":              999990,
		"{end: 999990, <<: *log}":              999990,
		"{<<: [{end: 999990}, *log]}":          999990,
		"{<<: [*log, {end: 999990}]}":          1000000,
		"{<<: {<<: *log, end: 999990}}":        999990,
		"{<<: {<<: *log, end: 1}, end: 99999}": 99999,
	} {
		sides := edited(t, drained, append(edit(westLog, "west: "+west), anchored...)...).Topics[0].Partitions[0].Sides
		if x := sides[1]; x.End != end || x.Start != 5000 || len(x.Replicas) != 3 || sides[0].End != 1000000 {
			t.Errorf("%s: %+v", west, sides)
		}
	}
	merged := append(edit(westLog, "west: {<<: *log, end: 999990}"), anchored...)
	safeResult.check(t, edited(t, drained, merged...))
	if r := answered(t, edited(t, drained, append(merged, "MIRRORING", "PAUSED")...), faultFree); r.Verdict != NoGo {
		t.Errorf("the twin is %s", r.Verdict)
	}
}

func TestCompoundDurations(t *testing.T) {
	p := edited(t, drained, "3m", "1h30m", "20s", "1m5s", "from: east", "next-sync: [1s500ms, 1m10s], from: east",
		"clusters:", "settings: {metadata-refresh: 1m30s}\nclusters:", "STOPPED}", "STOPPED, within: 2m1s}\n    takes: 1m1s",
		"end: 1000000", "end: 1000000, age: 1m6s")
	got := fmt.Sprint(p.Steps[2].For, p.Measured, *p.Mirrors[0].nextSync, p.Steps[4].Within, p.Steps[4].Takes,
		*p.Topics[0].Partitions[0].Sides[0].Age, " ", p.Settings[0].Value)
	if want := "90m 65s {1.5 70} 121s 61s 66s 1m30s"; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
	safeResult.check(t, p)
	if r := answered(t, edited(t, drained, "3m", "0m30s"), faultFree); r.Verdict != NoGo {
		t.Errorf("the twin is %s", r.Verdict)
	}
}

// doublings returns a list of anchors, each of which uses the one before it twice.
func doublings(form string) string {
	text := "unknown: [&a0 {k: v}"
	for i := range 60 {
		text += fmt.Sprintf(", &a%d "+form, i+1, i)
	}
	return text + "]\nclusters:"
}

func TestRunbookMistakes(t *testing.T) {
	src, err := os.ReadFile("testdata/" + drained + ".yaml")
	if err != nil {
		t.Fatal(err)
	}
	wide := "unknown: [&a {" + numberedList(2000, "k%d: 0") + "}, {<<: [" + strings.Repeat("*a, ", 2000) + "]}]\nclusters:"
	for _, c := range []struct {
		old, mistake string
		line         int
		message      string
	}{
		{waitStep, stopGroups + stopGroups, 21, "this group was stopped by a step above"},
		{waitStep, "  - stop-groups: biling\n", 20, "no such group"},
		{"3m", "1m30m", 20, "must be a duration"},
		{"3m", "1h30", 20, "must be a duration"},
		{"3m", "-1h30m", 20, "must be a duration"},
		{"3m", "1000h1s", 20, "must be a duration"},
		{"3m", "9999999999999999999h1s", 20, "must be a duration"},
		{"3m", "*log", 20, "must be a duration"},
		{westLog, "west: &w {<<: *w}", 13, "inside its own anchor"},
		{westLog, "west: &w {replicas: [*w]}", 13, "inside its own anchor"},
		{westLog, "west: {<<: *other}", 13, "other"},
		{westLog, "west: {<<: 5}", 13, "only a mapping"},
		{westLog, "west: {<<: [[*log]]}", 13, "only a mapping"},
		{westLog, "west: {<<: *log, <<: *log}", 13, "only one merge key"},
		{westLog, `west: {<<: *log, "<<": 1}`, 13, "unknown key"},
		{westLog, "west: {<<: *log, end: x}", 13, "whole number"},
		{westLog, "west: {<<: *log, end: 999,990}", 13, "no commas"},
		{westLog, "west: {<<: [{end: 6000, end: 7000}, *log]}", 13, "has this entry already"},
		{"1000000}\n        " + westLog, "x}\n        west: {<<: *log}", 12, "whole number"},
		{"1000000}\n        " + westLog, "1,000,000}\n        west: {<<: *log}", 12, "no commas"},
		{"clusters:", doublings("[*a%[2]d, *a%[2]d]"), 4, "too large"},
		{"clusters:", doublings("{<<: {x: *a%[2]d}, y: *a%[2]d}"), 4, "too large"},
		{"clusters:", wide, 4, "too large"},
	} {
		text := strings.Replace(strings.Replace(string(src), anchored[0], anchored[1], 1), c.old, c.mistake, 1)
		_, err := Parse("mine.yaml", []byte(text))
		if e, ok := errors.AsType[*format.SyntaxError](err); !ok || e.Line != c.line || !strings.Contains(e.Message, c.message) {
			t.Errorf("%.60s: got %.200v, want line %d: %s", c.mistake, err, c.line, c.message)
		}
	}
}

// A topic that the stop omits is probably forgotten, unless it is mirrored the other way.
func TestTopicLeftOutOfTheFailover(t *testing.T) {
	for mirror, warned := range map[string]bool{"dr": true, "back": false} {
		const log = "{replicas: [1], log-start: 0, end: 7}"
		changes := edit(
			"to: west}\ntopics:\n", "to: west}\n  back: {from: west, to: east}\ntopics:\n"+
				"  other: {mirror: "+mirror+", partitions: {0: {east: "+log+", west: "+log+", state: MIRRORING}}}\n",
			"stop: {mirror: dr}", "stop: {mirror: dr, topics: [orders]}",
			"state: STOPPED}", "state: STOPPED, topics: [orders]}",
		)
		r := answered(t, edited(t, drained, changes...), Options{Count: 1})
		if r.Verdict != Go || strings.Contains(flatText(r), "other-0: no step stops its mirror") != warned {
			t.Errorf("in mirror %s:\n%s", mirror, r.AppendText(nil))
		}
	}
}
