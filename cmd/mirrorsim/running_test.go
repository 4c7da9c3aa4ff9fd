package main

import (
	"strings"
	"testing"
)

// guideWith returns a copy of a runbook of the guide, in which the first occurrence of each text is replaced by the one after it.
func guideWith(t *testing.T, name string, edits ...string) string {
	t.Helper()
	text := contentOf(t, "../../docs/examples/guide/"+name+".scn")
	for i := 0; i < len(edits); i += 2 {
		if !strings.Contains(text, edits[i]) {
			t.Fatalf("%s has no %q", name, edits[i])
		}
		text = strings.Replace(text, edits[i], edits[i+1], 1)
	}
	return runbookFile(t, text)
}

func TestMistakesWithTheGuidesProducers(t *testing.T) {
	const closeEast, stop = "leave shop-east on east\n", "stop * in to-west\n"
	const startWest, closeWest = "produce shop-west west/orders\n", "leave shop-west on west\n"
	for name, c := range map[string]struct {
		guide string
		edits []string
		want  string
	}{
		"never closed":           {"switch", []string{closeEast, ""}, `^\S+:24: .stop \* in to-west. moves .* while shop-east still writes`},
		"closed on west":         {"switch", []string{closeEast, "leave shop-east on west\n"}, `while shop-east still writes`},
		"closed after the check": {"switch", []string{closeEast, "", stop, closeEast + stop}, `Not mirrored before the failover`},
		"started too early":      {"switch", []string{startWest, "", stop, startWest + stop}, `refused with READ_ONLY_TOPIC`},
		"never started":          {"switch", []string{startWest, "", closeWest, ""}, `orders has 0 running producers on west, and had 1`},
		"returns with its site":  {"outage", []string{"fault crash shop-east for 10m\n", ""}, `it wrote to east after`},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			wantText(t, "run --seeds 1 "+guideWith(t, c.guide, c.edits...), 1, "", c.want)
		})
	}
}

// twoSites has a running producer on east, and a mirror to west.
const twoSites = `scenario traffic
set stop-from=any
set failed-stop=at-once
cluster east brokers=3
cluster west brokers=3
topic pay on east partitions=2 replicas=3
client a producer on east
client b producer on east
client tx transactional on east
client w producer on west
mirror dr from east to west
start * in dr
`

func TestRunningProducers(t *testing.T) {
	const (
		promote = "until caught-up * in dr\nstop * in dr\nuntil writable west/*\n"
		both    = "produce a east/pay\nproduce b east/*\nleave a\nleave b\n" + promote + "produce w west/pay\n"
		dies    = "wait 5m\nfault crash east\nwait 1m\nstop * in dr\nuntil writable west/*\n"
	)
	for name, c := range map[string]struct {
		steps string
		exit  int
		want  string
	}{
		"downtime": {"produce a east/pay\nleave a\nwait 30m\n" + promote + "produce w west/pay\n", 0, `pay +west +0 +30m +0s`},
		"an outage": {"produce a east/pay\nfault crash east\nwait 20m\nfault heal east\nuntil caught-up * in dr\n",
			0, `pay +east +0 +20m`},
		"it writes again":     {"produce a east/pay-0\nfault crash east for 10m\nwait 1h\nwait 1s\nexpect leo east/pay-0>=10", 0, "holds"},
		"closed in an outage": {"produce tx east/pay\nfault crash east\nleave tx\nfault heal east\nwait 5m\n", 0, "holds"},
		"one of two":          {both + "expect serving * on west", 1, `1 running producer on west, and had 2\s+before: a and b`},
		"the other retired":   {both + "expect serving * on west except b", 0, "holds"},
		"crashed":             {both + "fault crash w\nexpect serving * on west except b", 1, "0 running producers"},
		"frozen":              {both + "fault pause w\nexpect serving * on west except b", 1, "the writes of w to west fail"},
		"a drill": {"produce a east/pay\n" + promote + "expect serving * on west\nstart * in dr\nexpect serving * on east",
			0, "holds"},
		"a new producer":        {"produce tx east/pay\nleave tx\n" + promote + "produce tx west/pay\nexpect serving * on west", 0, "holds"},
		"leave commits":         {"produce tx east/pay 4\nleave tx\nuntil lso east/pay=3\nexpect aborted east/pay=0", 0, "holds"},
		"open at a crash":       {"produce tx east/pay\nfault crash tx\nwait 5m\nexpect aborted east/pay=1", 0, "holds"},
		"a disaster":            {"produce a east/pay\n" + dies, 1, `expect no-loss except lost east/pay-\* #`},
		"with transactions":     {"produce tx east/pay\n" + dies, 1, `expect no-loss except .*east/pay-\* #`},
		"a count for a topic":   {"produce a east/pay 5\nexpect leo east/pay-0=3\nexpect leo east/pay-1=2", 0, "holds"},
		"a count for all":       {"produce a east/* 5", 2, "a number of records needs one topic"},
		"keys":                  {"produce a east/pay key=1", 2, "chooses its own"},
		"a client that is down": {"fault crash a\nproduce a east/pay", 4, "has no effect, because a is down"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			wantText(t, "run --seeds 1 "+runbookFile(t, twoSites+c.steps+"\n"), c.exit, "", c.want)
		})
	}
}

// One unmirrored write cannot show this flaw, so a runbook with a count of 1 would pass.
func TestARunningProducerMeetsTheFlawOfACompactedFailback(t *testing.T) {
	const steps = `produce a east/pay
wait 2m
fault crash east
fault crash a
wait 15m
stop * in dr
wait 2d
fault heal east
wait 10m
create back
start * in back
until caught-up * in back
expect no-loss except lost east/pay
`
	sites := strings.NewReplacer("replicas=3", "replicas=3 cleanup.policy=compact", "start *", "mirror back from west to east absent\nstart *")
	wantText(t, "run --seeds 0 "+runbookFile(t, sites.Replace(twoSites)+steps), 1, "", "cut-into-a-gap")
}
