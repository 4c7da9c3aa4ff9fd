package warnings_test

import (
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"mirrorsim/cmd/dev/testenv"
	"mirrorsim/scenarios/diagnose"
	"mirrorsim/scenarios/diagnose/warnings"
	"mirrorsim/scenarios/internal/testcase"
	"mirrorsim/scenarios/runner"
)

// runPartialOutage runs a scenario of testdata/partial. edits are pairs of a text and its replacement.
func runPartialOutage(t *testing.T, name string, edits ...string) *diagnose.Diagnosis {
	t.Helper()
	src, err := os.ReadFile("testdata/partial/" + name + ".scn")
	if err != nil {
		t.Fatal(err)
	}
	text := strings.NewReplacer(edits...).Replace(string(src))
	if len(edits) > 0 && text == string(src) {
		t.Fatalf("%s lacks %q", name, edits[0])
	}
	s, err := testcase.Parse(name, []byte(text))
	if err != nil {
		t.Fatal(err)
	}
	r, err := diagnose.Run(s, runner.Options{})
	if err != nil {
		t.Fatal(err)
	}
	return r
}

const inForce = "Faults in force when "

func notesOnFaults(r *diagnose.Diagnosis) []string {
	return slices.DeleteFunc(slices.Clone(r.Table().Notes), func(note string) bool { return !strings.HasPrefix(note, inForce) })
}

func TestAStepThatHangsOrIsRefusedListsTheFaultsInForce(t *testing.T) {
	testenv.Long(t)
	for name, want := range map[string]string{
		"lasting-fault-not-named":    "line 20 timed out: line 17 (`fault crash west-c0`), line 18 (`fault disk-error west0`).",
		"one-broker-without-a-route": "line 21 was refused and line 22 timed out: line 17 (`fault cut west2>east`).",
		"coordinator-not-named":      "line 16 timed out: line 12 (`fault crash west1`), line 13 (`fault crash west2`).",
		"slow-broker-called-dead":    "line 19 was refused and line 20 timed out: line 17 (`fault disk-slow east0 by=31s`).",
		"two-brokers-down-cites-the-stop": "line 18 was refused: line 15 (`fault shutdown west0 for 10m`), " +
			"line 16 (`fault shutdown west1 for 10m`).",
	} {
		if d := cmp.Diff([]string{inForce + want}, notesOnFaults(runPartialOutage(t, name))); d != "" {
			t.Errorf("%s (-want +got):\n%s", name, d)
		}
	}
}

func TestOnlyAFaultThatStillLastsIsListed(t *testing.T) {
	testenv.Long(t)
	const lasting = "fault crash west-c0"
	for steps, want := range map[string]bool{
		"fault crash east2":                                              true,
		"fault crash east2 for 1m":                                       false,
		"fault crash east2\nfault heal east2":                            false,
		"fault in 1h crash east2":                                        false,
		"fault pause east2":                                              true,
		"fault pause east2\nfault crash east2 for 1s":                    false,
		"fault cut east2":                                                true,
		"fault cut east2>east1\nfault heal east1":                        false,
		"fault cut east2>east\nfault heal east1":                         true,
		"fault cut east2>east1 for 1m\nfault cut east2":                  false,
		"fault isolate east":                                             true,
		"fault delay east2>east1 by=5ms":                                 true,
		"fault delay east2>east1 by=5ms\nfault delay east2>east1 by=6ms": false,
		"fault slow east2 by=5ms":                                        true,
		"fault disk-full east2":                                          true,
		"fault disk-full east2 for 1m":                                   false,
		"fault disk-error east2\nfault heal east2":                       false,
		"fault stale east2 for 1h":                                       true,
		"fault stale east2 for 1m":                                       false,
		"fault drop east2 api=FetchResponse":                             false,
		"fault drop east2 api=FetchResponse for 1h":                      true,
		"fault corrupt east/orders-0 offset=1":                           true,
	} {
		first, _, _ := strings.Cut(steps, "\n")
		notes := notesOnFaults(runPartialOutage(t, "lasting-fault-not-named", lasting, steps+"\n"+lasting))
		if len(notes) != 1 || strings.Contains(notes[0], "line 17 (") != want {
			t.Errorf("%q should be listed: %t. Got %q", first, want, notes)
		}
	}
}

func TestAnExpectedErrorListsNoFault(t *testing.T) {
	r := runPartialOutage(t, "two-brokers-down-cites-the-stop", "wait 15m", "expect error last=READ_ONLY_TOPIC\nwait 15m")
	if notes := notesOnFaults(r); len(notes) > 0 {
		t.Error(notes)
	}
}

// firstFailure returns the message of a run's first failed statement, with the situation that it has met.
func firstFailure(r *diagnose.Diagnosis) string {
	if len(r.Failures) == 0 {
		return ""
	}
	return r.Failures[0].Message()
}

func TestASlowSourceNamesTheRequestTimeout(t *testing.T) {
	testenv.Long(t)
	const slowDisk = "disk-slow east0 by=31s"
	for _, fault := range []string{"disk-slow east0 by=30s", "delay east>west by=29600ms"} {
		r := runPartialOutage(t, "slow-broker-called-dead", slowDisk, fault)
		if !strings.Contains(firstFailure(r), fault+"`) delays") || !strings.Contains(firstFailure(r), "request timeout of 30s") {
			t.Errorf("%s: %v", fault, r.Failures)
		}
	}
	for _, fault := range []string{"disk-slow east0 by=4s", "slow east0 by=900ms", "delay east>west by=29s"} {
		if r := runPartialOutage(t, "slow-broker-called-dead", slowDisk, fault); r.Violated() || len(r.Warnings) > 0 {
			t.Errorf("%s: the warnings are %v, and the failures %v", fault, r.Warnings, r.Problems())
		}
	}
}

func TestAStopWhileTheSourceLeaderIsFrozen(t *testing.T) {
	const outage = "fault crash east-c0\nfault crash east0\nwait 20m\n"
	race := runPartialOutage(t, "stop-slips-into-a-retry", outage, "fault pause east-c0\nfault pause east0\n")
	if notes := race.Table().Notes; len(race.Warnings) > 0 || len(notes) != 1 || !strings.Contains(notes[0], "succeeded only because") {
		t.Errorf("before the first failure, the warnings are %v, and the notes %q", race.Warnings, notes)
	}
	retry := runPartialOutage(t, "stop-slips-into-a-retry", outage,
		"fault pause east-c0\nfault pause east0\nuntil state west/orders=FAILED\n")
	if len(retry.Warnings) != 1 || retry.Warnings[0].Kind != warnings.NotModelled {
		t.Errorf("in a retry, the warnings are %v", retry.Warnings)
	}
}

func TestAStopInARetryGetsTheDeadSourceWarning(t *testing.T) {
	testenv.Long(t)
	const deadLeader = "fault crash east-c0\nfault crash east0\n"
	for faults, want := range map[string]bool{
		deadLeader + "wait 1s\n":                      true,
		"fault pause east-c0\nfault pause east0\n":    true,
		"fault cut west0>east\n":                      true,
		"fault disk-slow east0 by=31s\n":              true,
		"fault crash east0\n":                         false,
		"fault crash east-c0\nfault crash east1\n":    false,
		"fault cut west0>east for 5m\n":               false,
		"fault crash east-c0\nfault cut west1>east\n": false,
	} {
		r := runPartialOutage(t, "stop-slips-into-a-retry", deadLeader, faults)
		warned := slices.ContainsFunc(r.Warnings, func(w warnings.Warning) bool { return w.Kind == warnings.NotModelled })
		if warned != want || r.Violated() {
			t.Errorf("%q: the warnings are %v, and the failures %v", faults, r.Warnings, r.Problems())
		}
	}
}
