package main

import (
	"encoding/json"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// blameInputs is the directory of resultInputs with the runbooks in which an innocent step is easily blamed.
const blameInputs = "blame/"

// blameReport is the part of the JSON report that has causes and remedies.
type blameReport struct {
	Failures, Refused []any
	Warnings          []blameWarning
	Result            struct {
		Losses []struct{ Step, Cause string }
		Notes  []string
	}
}

type blameWarning struct{ Kind, Problem, Remedy string }

func blameReportOf(t *testing.T, runbook string, edits ...string) (r blameReport) {
	t.Helper()
	_, out, diag := command("run", "--seeds", "0", "--json", runbookFile(t, variantOf(t, blameInputs+runbook, edits...)))
	if err := json.Unmarshal([]byte(out), &r); err != nil {
		t.Fatalf("%v: %s", err, diag)
	}
	return r
}

// checkRemedied requires that a runbook with edits has no failure, refusal or loss.
func checkRemedied(t *testing.T, runbook string, edits ...string) {
	t.Helper()
	if r := blameReportOf(t, runbook, edits...); len(r.Failures)+len(r.Refused)+len(r.Result.Losses) > 0 {
		t.Errorf("the remedy leaves %+v", r)
	}
}

func checkMatch(t *testing.T, what, got, want string) {
	t.Helper()
	if !regexp.MustCompile(want).MatchString(got) {
		t.Errorf("the %s is %q, want %q", what, got, want)
	}
}

func TestALossIsBlamedOnWhatTheFactsEstablish(t *testing.T) {
	const (
		wrongStop, lostMarker = "blames-the-wrong-stop", "lost-marker-blames-the-stop"
		endedFault, corrupt   = "blames-an-ended-fault", "recover-advised-for-a-corrupt-batch"
		truncated             = "standby-truncated-in-silence"

		corruptFor10s, corruption = "fault corrupt A/t-0 offset=1 for 10s", "fault corrupt east/orders-0 offset=0"
		election, stop            = "elect east/orders-0 unclean", "stop orders in dr"
		healAndRecover            = "fault heal east0\nrecover orders in dr\n"
		losesMarker               = "commit tx\nwait 2s\nfault crash east0\nfault heal east1\nwait 30s\n" + election + "\n"
	)
	for name, c := range map[string]struct {
		runbook     string
		edits       []string
		step, cause string
		remedy      []string // further edits, as the cause advises them
	}{
		"the stop of the failback": {wrongStop, nil, "stop out in A/m", "COMMIT marker from B. .* add `until caught-up [^`]+` before line",
			[]string{"at 60576ms stop", "until same-log B/out A/out\nstop"}},
		"a stop before the commit": {lostMarker, []string{losesMarker, "", "wait 2m\n", "", "until writable west/*",
			"until writable west/*\ncommit tx"},
			stop, "Commit the transaction, and then add `until caught-up [^`]+`", nil},
		"a stop after the commit": {lostMarker, []string{losesMarker, "", "wait 2m\n",
			"", stop, "fault delay east>west by=1s\ncommit tx\n" + stop},
			stop, "caught up with [^.]*. Stop the producers and add `until caught-up [^`]+`",
			[]string{stop, "until same-log east/* west/*\n" + stop}},
		"a stop after a wait that gave up": {lostMarker, []string{losesMarker, "", "wait 2m\n", "", stop,
			"fault delay east>west by=1s\ncommit tx\nuntil same-log east/* west/* within 10ms or-go-on\n" + stop},
			stop, `caught up with [^.]*\.$`, nil},
		"the stop after a drill": {"blames-the-drill", nil, stop, "add `until caught-up [^`]+` before line",
			[]string{stop, "until same-log east/* west/*\n" + stop}},
		"the election that removed the marker": {lostMarker, nil, election, `lacks their COMMIT marker\.$`, nil},

		"live after an ended fault":    {endedFault, nil, "live core=b0", "no running broker", nil},
		"live after an ended crash":    {endedFault, []string{corruptFor10s, "fault crash A for 10s"}, "live core=b0", "no running broker", nil},
		"a crash that lasts into live": {endedFault, []string{corruptFor10s, "fault crash A"}, "fault crash A", "no running broker", nil},

		"a batch that stays corrupt": {corrupt, nil, corruption, "west. Only [^.]* add `elect east/orders-0 to=east1` after line [^`]*$",
			[]string{corruption, corruption + "\nelect east/orders-0 to=east1", healAndRecover, ""}},
		"no intact replica": {corrupt, []string{"replicas=3", "replicas=1"}, corruption, `promoted west\.$`, nil},
		"a repaired batch": {corrupt, []string{corruption, corruption + " for 110m", healAndRecover, ""}, corruption + " for 110m",
			"Add a `recover`", []string{"wait 10m", "recover orders in dr\nwait 10m"}},
		"a new leader without a recover": {corrupt, []string{healAndRecover, "elect east/orders-0 to=east1\n"}, corruption,
			"Add a `recover`", []string{"wait 10m", "recover orders in dr\nwait 10m"}},
		"an unrelated fault since": {corrupt, []string{"wait 2h", "fault crash east2 for 10s\nwait 2h"}, corruption, "`elect", nil},

		"the standby had the records": {truncated, nil, election,
			"truncated the copy on west from offset 10 to 2. .* `pause` the topic before line 17,",
			[]string{"fault crash east0", "pause orders in dr\nfault crash east0", election, stop, "expect hw west/orders-0=2\n", ""}},
		"the standby never had them": {truncated, []string{"fault crash east1", "wait 5s\nfault cut east>west for 150s\nfault crash east1",
			"expect hw west/orders-0=10\n", ""}, election, `lacks the records\.$`, nil},
	} {
		t.Run(name, func(t *testing.T) {
			losses := blameReportOf(t, c.runbook, c.edits...).Result.Losses
			if len(losses) != 1 || losses[0].Step != c.step {
				t.Fatalf("got %+v, want one loss that is caused by `%s`", losses, c.step)
			}
			checkMatch(t, "cause", losses[0].Cause, c.cause)
			if c.remedy != nil {
				checkRemedied(t, c.runbook, slices.Concat(c.edits, c.remedy)...)
			}
		})
	}
}

func TestARefusalCallsOnlyADeadSourceDead(t *testing.T) {
	const (
		noRoute, slow = "one-broker-without-a-route", "slow-broker-called-dead"
		cut, stop     = "fault cut west2>east", "stop orders in dr"
		noRemedy      = "^no safe remedy is known$"
	)
	for name, c := range map[string]struct {
		runbook                  string
		edits                    []string
		problem, remedy, finding string
	}{
		"a broker of the standby": {noRoute, nil, cut + "`. cuts the link .* west2, .* east0$", "^add `elect west/orders-0 to=west0`", ""},
		"a broker of the source": {noRoute, []string{cut, "fault cut west>east0"},
			"west>east0`. cuts the link", "^add `elect east/orders-0 to=east1`", ""},
		"no retries left": {noRoute, []string{"wait 20m", "wait 3h"}, "cuts the link", "to=west0`, `recover orders in dr`", ""},
		"two partitions": {noRoute, []string{"east partitions=1", "east partitions=2", "wait 20m", "elect west/orders-1 to=west2\nwait 20m"},
			"cuts the link", "orders-0 to=west0`, `elect west/orders-1 to=west0`", ""},
		"a corrupt batch": {noRoute, []string{"wait 20m", "fault corrupt east/orders-0 offset=6\nfault heal west2>east\nwait 3h"},
			"is corrupt., and the source's leader, east0, still has that batch", "^add `elect east/orders-0 to=east1`, `recover", ""},
		"every link":    {noRoute, []string{cut, "fault cut west>east"}, "cannot be reached", "^add `set ", "failover-with-dead-source"},
		"a slow broker": {slow, nil, "disk-slow east0 by=31s`. delays .* request timeout of 30s$", noRemedy, ""},
		"a slow link": {slow, []string{"fault disk-slow east0 by=31s", "fault delay east>west by=40s"},
			"delays the link", noRemedy, ""},
	} {
		t.Run(name, func(t *testing.T) {
			warnings := blameReportOf(t, c.runbook, c.edits...).Warnings
			i := slices.IndexFunc(warnings, func(w blameWarning) bool { return w.Kind == "request-failed" })
			if i < 0 {
				t.Fatalf("got %+v, want a refusal", warnings)
			}
			w := warnings[i]
			if _, finding, _ := strings.Cut(strings.TrimSuffix(w.Problem, ")"), "see the finding "); finding != c.finding {
				t.Errorf("the finding is %q, want %q", finding, c.finding)
			}
			checkMatch(t, "problem", w.Problem, c.problem)
			checkMatch(t, "remedy", w.Remedy, c.remedy)
			if strings.Contains(w.Problem, "no broker") {
				t.Errorf("%q claims more than the mirror knows", w.Problem)
			}
			statements := strings.ReplaceAll(strings.Join(regexp.MustCompile("`[^`]+`").FindAllString(w.Remedy, -1), "\n"), "`", "")
			switch {
			case c.finding != "" || c.remedy == noRemedy:
			case c.runbook == slow:
				checkRemedied(t, c.runbook, "cluster east", statements+"\ncluster east")
			default:
				checkRemedied(t, c.runbook, append(c.edits, stop, statements+"\n"+stop)...)
			}
		})
	}
}

func TestAHealedClusterFaultIsNotInForce(t *testing.T) {
	const ownFault = "fault crash east2\nfault crash east\n"
	for faults, want := range map[string]string{
		ownFault + "fault heal east\n": "east2`\\)\\.$",
		ownFault:                       "east2`.*`fault crash east`",
		ownFault + "fault heal east\nfault crash east\n":     "east2`\\), line 20 .`fault crash east`\\)\\.$",
		"fault in 1m crash east\nfault heal east\nwait 2m\n": "crash east`",
	} {
		r := blameReportOf(t, "slow-broker-called-dead", "fault disk-slow east0 by=31s\nwait 20m\nstop orders in dr\n", faults)
		checkMatch(t, "note", strings.Join(r.Result.Notes, "\n"), "(?m)^Faults in force .*"+want)
	}
}
