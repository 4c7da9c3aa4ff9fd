package acceptance

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"mirrorsim/cmd/dev/testenv"
	"mirrorsim/faults"
	"mirrorsim/model/id"
	"mirrorsim/scenarios/diagnose"
	"mirrorsim/scenarios/internal/testcase"
	"mirrorsim/scenarios/shrink"
	"mirrorsim/sim"
)

// withLastingFault returns a scenario whose sixth step forks with the lasting fault of an answer.
func withLastingFault(answer uint32) string {
	return threeBrokersEach + fmt.Sprintf("produce p A/t-0 1\nwait 1s\nchoose outage %d #5=%d\n", faults.OutageAtStep, answer)
}

// onTheSourceLeader returns the answer that gives a fault to a0, the source's leader, and to b2, which leads nothing.
func onTheSourceLeader(fault faults.LastingKind) uint32 { return uint32(faults.LastingKinds+fault) + 1 }

func TestAForkWithALastingFaultIsJudgedAndLeavesTheRunAlone(t *testing.T) {
	testenv.Long(t)
	hardened := design{revision: "hardened"}
	withoutFork, _, _ := strings.Cut(withLastingFault(1), "choose")
	want := hardened.requirePass(t, withoutFork).Hash
	for answer := uint32(1); answer < faults.OutageAnswers; answer++ {
		fault := faults.LastingOf(answer).Fault
		t.Run(fmt.Sprint(fault, "/", answer), func(t *testing.T) {
			r := hardened.requirePass(t, withLastingFault(answer))
			if r.Reach.Lasting[fault] != 1 || !r.Coverage.PermanentFault {
				t.Errorf("judged %v, with the coverage %+v", r.Reach.Lasting, r.Coverage)
			}
			if r.Hash != want {
				t.Error("the fork has changed the run")
			}
		})
	}
}

func TestNoForkDemandsProgressThatTheSettingsRuleOut(t *testing.T) {
	steps := fmt.Sprintf(`cluster A brokers=2
cluster B brokers=2
topic t on A partitions=1 replicas=2
mirror m from A to B
start t in m
wait 10s
wait 1s
choose outage %d #2=1
`, faults.OutageAtStep)
	for settings, want := range map[string]int{
		"setting fetch-max-wait=40s\n":                                0,
		"setting fetch-max-wait=40s\nsetting long-poll-timeout=42s\n": 1,
		"setting fetch-max-wait=12s\n":                                1,
	} {
		r := design{revision: "hardened"}.run(t, "scenario idle\n"+settings+steps)
		if got := int(r.Reach.Lasting[faults.LastingOf(1).Fault]); got != want || r.Violated() {
			t.Errorf("%s%d forks were judged, want %d; %s", settings, got, want, r.Summary())
		}
	}
}

func TestAForkWithALastingFaultFailsOverAndBack(t *testing.T) {
	for fault := range faults.LastingKinds {
		text := strings.Replace(withLastingFault(onTheSourceLeader(fault)), " absent", "", 1)
		if c := (design{revision: "hardened"}).requirePass(t, text).Coverage; !c.FinishedFailback {
			t.Errorf("%v: the coverage is %+v", fault, c)
		}
	}
}

func TestAFailingForkMinimizesToOrdinarySteps(t *testing.T) {
	testenv.Long(t)
	cached := design{revision: "hardened", sets: []string{"source-leader=cached"}}
	text := withLastingFault(onTheSourceLeader(faults.LastingLostController))
	r := cached.run(t, text)
	if !r.Violated() || !strings.Contains(r.CutShort, "lost controller") {
		t.Fatalf("%s, cut short because %q", r.Verdict(), r.CutShort)
	}
	s, err := testcase.Parse("test.scn",
		[]byte(strings.Replace(text, "cluster A", "protocol hardened\nset source-leader=cached\ncluster A", 1)))
	if err != nil {
		t.Fatal(err)
	}
	shrunk, err := shrink.Shrink(t.Context(), s, shrink.ShrinkOptions{})
	if err != nil {
		t.Fatal(err)
	}
	minimal := shrunk.Scenario.String()
	if strings.Contains(minimal, "choose outage") || !strings.Contains(minimal, "keep-faults") || !strings.Contains(minimal, "fault cut") {
		t.Errorf("the minimized scenario does not spell out the fault:\n%s", minimal)
	}
	if got := cached.run(t, minimal).ViolatedProperties(); !slices.Contains(got, r.ViolatedProperties()[0]) {
		t.Errorf("it violates %v, and the fork %v", got, r.ViolatedProperties())
	}
	if fixed := (design{revision: "hardened"}).run(t, strings.ReplaceAll(minimal, "set source-leader=cached\n", "")); fixed.ExitStatus() != 0 {
		t.Errorf("with the fix, it has the failures %v and the warnings %v\n%s", fixed.Problems(), fixed.Warnings, minimal)
	}
}

func TestAWrittenScenarioGetsNoLastingFaultFromItsSeed(t *testing.T) {
	judged := func(name string) (forks int) {
		s, err := testcase.Parse("test.scn", []byte(strings.Replace(threeBrokersEach, "scenario lasting", "scenario "+name, 1)))
		if err != nil {
			t.Fatal(err)
		}
		for seed := range uint64(10) {
			r, err := diagnose.Run(s, design{revision: "hardened"}.options(t).WithLevel(seed, faults.Swarm))
			if err != nil {
				t.Fatal(err)
			}
			for _, count := range r.Reach.Lasting {
				forks += int(count)
			}
		}
		return forks
	}
	if d := cmp.Diff([]bool{false, true}, []bool{judged("runbook") > 0, judged("seed\norigin generated") > 0}); d != "" {
		t.Errorf("a written and a generated scenario have forks (-want +got):\n%s", d)
	}
}

func TestTheNetworkOfAGeneratedRunRestsDuringALongStay(t *testing.T) {
	testenv.Long(t)
	const header = "scenario seed\norigin generated\nsetting broker-heartbeat=4s\nsetting broker-session=6s"
	dropped := func(steps string) int {
		s, err := testcase.Parse("test.scn", []byte(strings.Replace(threeBrokersEach, "scenario lasting", header, 1)+steps))
		if err != nil {
			t.Fatal(err)
		}
		options := design{revision: "hardened"}.options(t).WithSeed(1)
		options.Net = sim.Network{Drop: 1 << 16 / 100}
		r, err := diagnose.Run(s, options)
		if err != nil {
			t.Fatal(err)
		}
		if r.ReachedBound || r.Skipped < 46*60*id.Minute {
			t.Errorf("%s, with %v skipped", r.Verdict(), r.Skipped)
		}
		return len(r.Deviations)
	}
	if during, after := dropped("wait 48h\n"), dropped("wait 48h\nwait 5m\n"); after <= during {
		t.Errorf("%d messages are dropped without the step after the stay, and %d with it", during, after)
	}
}
