package main

import (
	"encoding/json"
	"strings"
	"testing"
)

// outcomeEstate has two topics with a group each, and a third that no client uses.
const outcomeEstate = `scenario outcome
cluster east brokers=3
cluster west brokers=3
topic orders on east partitions=2 replicas=3 retention.ms=86400000
topic pay on east partitions=1 replicas=3
topic spare on east partitions=1 replicas=3
client shop producer on east
client till transactional on east
client ship group on east
client bill group on east
mirror m from east to west
start * in m
consume ship east/orders
consume bill east/pay read-committed
produce shop east/orders-1 4
produce till east/pay-0 2
commit till
wait 10s
`

func TestTheStatementsOfAnOutcome(t *testing.T) {
	const (
		leave   = "leave ship; leave bill; "
		promote = "until caught-up * in m; stop * in m; "
		ship    = "consume ship west/orders reset=latest; "
		bill    = "consume bill west/pay read-committed reset=latest; "
		serving = "expect serving * on west"
		standby = "expect standby * on west"
		waits   = "until caught-up * in m within 3m"
	)
	for name, c := range map[string]struct {
		steps string
		exit  int
		want  string
	}{
		"a switch":                 {leave + promote + ship + bill + serving, 0, "holds"},
		"groups that keep running": {promote + ship + bill + serving, 0, "holds"},
		"no switch":                {"expect serving * on east; " + standby, 0, "holds"},
		"a retired group":          {leave + promote + ship + serving + " except bill", 0, "holds"},
		"a forgotten group":        {leave + promote + ship + serving, 1, "bill does not read west/pay-0"},
		"a forgotten partition":    {leave + promote + "consume ship west/orders-1; " + bill + serving, 1, "ship does not read west/orders-0"},
		"a forgotten unused topic": {leave + waits + "; stop orders pay in m; " + ship + bill + serving, 1, "spare is in production on east"},
		"a group without an offset": {"config m on west exclude-groups=ship; " + leave + promote + "consume ship west/orders reset=none; " +
			bill + serving, 1, "ship has stopped reading west/orders-0 .* exclude"},
		"a group that is down":      {"fault crash ship; expect serving * on east", 1, "ship is down"},
		"a group that is cut off":   {"fault cut ship>east; expect serving * on east", 1, "ship does not get a new record of east/orders-0"},
		"too few replicas":          {"fault crash east1; fault crash east2; expect serving pay on east", 1, "a write to east/pay-0 fails"},
		"the old source":            {leave + promote + "expect serving pay on east", 1, "pay is in production on west"},
		"a stopped standby":         {leave + promote + standby, 1, "orders is in production on west"},
		"a paused standby":          {waits + "; pause pay in m; " + standby, 1, "west/pay-0 is PAUSED"},
		"a standby that is cut off": {"fault cut west>east for 1h; " + standby + "; fault heal east; wait 10m", 1, "does not reach west"},
		"a standby without replicas": {"fault crash west1; fault crash west2; expect standby pay on west", 1,
			"west/pay-0 gets a new record, but"},

		"records are behind": {"fault crash west1; fault crash west2; produce shop east/orders-0 1; " + waits, 1,
			"west/orders-0 has committed up to offset 0, and east/orders-0 ends at 1"},
		"a config is behind": {"until caught-up * in m; config pay on east retention.ms=7200000; until caught-up * in m within 1s", 1,
			"retention.ms of pay is 7200000 on east, and not set on west"},
		"an offset is behind": {"consume ship west/spare; " + waits, 1, "ship has committed offset . in east/orders-., and none in west"},
		"an excluded group":   {"config m on west exclude-groups=ship; " + waits, 0, "holds"},
		"a marker is behind": {leave + waits + "; produce till east/orders-1 1; " +
			"fault late east0>east1 by=5s api=WriteTxnMarkersRequest; commit till; until caught-up * in m within 1s", 1,
			"the transaction of till on east has not finished"},
		"a dead source": {waits + "; fault crash east; " + waits, 1, "`until caught-up . in m within 3m` timed out"},
	} {
		t.Run(name, func(t *testing.T) {
			file := runbookFile(t, outcomeEstate+strings.ReplaceAll(c.steps, "; ", "\n")+"\n")
			wantText(t, oneRun+" "+file, c.exit, "", c.want)
		})
	}
}

func TestProbesChangeNothingInTheRun(t *testing.T) {
	type run struct {
		Hash   string
		Events int
	}
	runOf := func(lines string) (r run) {
		file := runbookFile(t, outcomeEstate+lines+"produce shop east/orders-0 1\n")
		code, out, diag := command("run", file, "--seed", "5", "--json")
		if err := json.Unmarshal([]byte(out), &r); err != nil || code != 0 || r.Hash == "" {
			t.Fatalf("exit %d, %v: %s%s", code, err, out, diag)
		}
		return r
	}
	if plain, probed := runOf(""), runOf("expect serving * on east\nexpect standby * on west\n"); plain != probed {
		t.Errorf("the run is %+v without the expectations, and %+v with them", plain, probed)
	}
}

func TestCaughtUpWaitsForALongSyncInterval(t *testing.T) {
	slow := strings.Replace(outcomeEstate, "cluster east", "setting metadata-refresh=30m\ncluster east", 1)
	wantText(t, oneRun+" "+runbookFile(t, slow+"until caught-up * in m\n"), 0, "", "holds")
}

func TestTheLeaveOfAGroupThatNeverStartedDoesNotPass(t *testing.T) {
	runbook := strings.Replace(outcomeEstate, "consume ship east/orders\n", "", 1) + "leave ship\n"
	wantText(t, oneRun+" "+runbookFile(t, runbook), exitUnknown, "", "no step has started ship")
}

// A step is blamed for a leader change only if no other can have caused it.
func TestTwoFaultsThatALeaderCanOutlastAreNotBlamed(t *testing.T) {
	const steps = "fault cut east0>east1\nfault cut east1>east0\nfault cut east2>east0\nproduce shop east/orders-0 3 acks=1\n" +
		"fault pause east0\nfault cut east0\nuntil leader east/orders-0=east1\nexpect no-loss\n"
	wantText(t, oneRun+" "+runbookFile(t, outcomeEstate+steps), 1, "Caused by line", "a leader change left east with a leader that lacks")
}

// The group stops only because of the start, so the report must not begin with its consume step.
func TestAStartInTheWrongDirectionComesBeforeTheReaderThatItStops(t *testing.T) {
	const steps = "leave ship\nleave bill\nuntil caught-up * in m\nstop * in m\nuntil writable west/*\nconsume ship west/orders reset=none\n" +
		"produce shop west/orders-1 3\nwait 1m\nstart * in m\nwait 1m\n"
	wantText(t, oneRun+" "+runbookFile(t, outcomeEstate+steps), 1, "", `^\S+:27: Truncated when the cluster became a mirror`)
}
