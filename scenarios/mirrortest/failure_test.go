package mirrortest

import (
	"slices"
	"strings"
	"testing"

	"mirrorsim/cmd/dev/testenv"
	"mirrorsim/faults"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/runner"
	"mirrorsim/scenarios/shrink"
)

// racy writes to B as soon as STOPPED is committed, which can be before the leader knows.
const racy = `scenario racy
cluster A brokers=3
cluster B brokers=3
topic o on A partitions=1 replicas=3
client p producer on A
client q producer on B
mirror m from A to B
mirror back from B to A
produce p A/o-0 4
start o in m
until hw B/o-0=4
stop o in m
until state B/o-0=STOPPED
produce p A/o-0 2
produce q B/o-0 3
start o in back
until hw A/o-0=8 within 10s
expect discarded A/o-0=2
`

const racySteps, racySeeds = 9, 20

func TestUnmetExpectationKeepsItsSteps(t *testing.T) {
	testenv.Long(t)
	for name, text := range map[string]string{
		"race":         racy,
		"wrong wait":   strings.Replace(racy, "A/o-0=8", "A/o-0=9", 1),
		"wrong expect": strings.Replace(racy, "A/o-0=2", "A/o-0=3", 1),
	} {
		s := saved(t, failureOf(t, func(r *recorder) { RunText(r, text, Seeds(racySeeds)) }))
		if len(s.Steps) != racySteps || strings.Contains(s.Story, "READ_ONLY_TOPIC") != (name == "race") {
			t.Errorf("%s lost its cause:\n%s", name, s)
		}
		Run(t, s, WantViolation(runner.Expectation))
	}
}

func TestShrinkKeepsARace(t *testing.T) {
	testenv.Long(t)
	s := saved(t, failureOf(t, func(r *recorder) { RunText(r, racy, Seeds(racySeeds)) }))
	small, err := shrink.Shrink(t.Context(), s, shrink.ShrinkOptions{})
	must(t, err)
	if small.After.Steps != racySteps || small.After.Deviations == 0 {
		t.Errorf("the race is gone:\n%s", small.Scenario)
	}
}

func TestUntilWritable(t *testing.T) {
	testenv.Long(t)
	text := strings.Replace(racy, "state B/o-0=STOPPED", "writable B/o-0", 1)
	RunText(t, text, Seeds(racySeeds))
	RunText(t, strings.Replace(text, "produce p", "until writable A/o-0\nproduce p", 1)) // an ordinary topic
	for name, never := range map[string]string{
		"mirroring":   text + "until writable A/o-0 within 1s\n",
		"not created": strings.Replace(text, "start o", "until writable B/o-0 within 1s\nstart o", 1),
		"leader down": text + "fault crash leader B/o-0\nuntil writable B/o-0 within 1s\n",
	} {
		t.Run(name, func(t *testing.T) { RunText(t, never, WantViolation(runner.Expectation)) })
	}
}

func TestInjectedFailureKeepsItsFaultAndSteps(t *testing.T) {
	testenv.Long(t)
	text := strings.Replace(racy, "state B/o-0=STOPPED", "writable B/o-0", 1)
	text = strings.Replace(text, " within 10s", "", 1) + "expect leader B/o-0=b0\n"
	RunText(t, text, Seeds(3))
	s := saved(t, failureOf(t, func(r *recorder) { RunText(r, text, Inject(faults.Light)) }))
	own := slices.DeleteFunc(slices.Clone(s.Steps), format.Step.IsBackgroundFault)
	if len(own) < racySteps || len(s.Steps) != len(own)+1 {
		t.Errorf("want the scenario's steps and one fault:\n%s", s)
	}
	Run(t, s, WantViolation(runner.Expectation))
}
