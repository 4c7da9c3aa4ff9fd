package mirrortest

import (
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"mirrorsim/faults"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/generate"
	"mirrorsim/scenarios/internal/mutate"
	"mirrorsim/scenarios/internal/testenv"
	"mirrorsim/scenarios/runner"
)

func newFuzzer(t TB, level faults.Level) *fuzzer {
	c := configure(t, []Option{Protocol("hardened")})
	return &fuzzer{config: c, level: level, design: c.design(t, nil)}
}

// drawBase draws a built-in scenario or a seed.
func drawBase(t *rapid.T) uint64 {
	if rapid.Bool().Draw(t, "written") {
		return baseOf(rapid.SampledFrom(builtIn()).Draw(t, "file"))
	}
	return rapid.Uint64Range(0, maxSeed).Draw(t, "seed")
}

func stepTexts(s *format.Scenario) (list []string) {
	for _, step := range s.Steps {
		list = append(list, step.String())
	}
	return list
}

func TestFuzzInputsAreScenarios(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		number := numberOf(drawBase(t))
		if rapid.Bool().Draw(t, "any number") {
			number = rapid.Uint64().Draw(t, "number")
		}
		z := newFuzzer(t, rapid.SampledFrom([]faults.Level{faults.None, faults.Light, faults.Swarm}).Draw(t, "level"))
		x := z.trialOf(t, number, rapid.SliceOfN(rapid.Byte(), 0, 400).Draw(t, "input"))
		s, err := format.Parse("edited", []byte(x.scenario.String()))
		must(t, err)
		must(t, runner.Runnable(s, x.options.Protocol))
	})
}

func TestEveryBuiltInScenarioIsABase(t *testing.T) {
	testenv.Long(t)
	z := newFuzzer(t, faults.Swarm)
	for _, file := range builtIn() {
		if got := z.trialOf(t, numberOf(baseOf(file)), nil).scenario.Name; got != file.Name {
			t.Errorf("the input of %s runs %s", file.Path, got)
		}
	}
}

// One changed or inserted byte replaces at most two edits, and the cut-off a third. An edit adds at most two steps.
func TestSmallChangeOfAnInputIsSmall(t *testing.T) {
	const mostNewSteps = 3*2 + 1 // and the wait for the longest fault
	rapid.Check(t, func(t *rapid.T) {
		z, number := newFuzzer(t, faults.Swarm), numberOf(drawBase(t))
		input := rapid.SliceOfN(rapid.Byte(), 1, 60).Draw(t, "input")
		at := rapid.IntRange(0, len(input)-1).Draw(t, "at")
		changed := slices.Replace(slices.Clone(input), at, at+rapid.IntRange(0, 1).Draw(t, "removed"), rapid.Byte().Draw(t, "byte"))
		before, after := stepTexts(z.trialOf(t, number, input).scenario), stepTexts(z.trialOf(t, number, changed).scenario)
		if added := slices.DeleteFunc(after, func(step string) bool { return slices.Contains(before, step) }); len(added) > mostNewSteps {
			t.Fatalf("new steps:\n%s", strings.Join(added, "\n"))
		}
	})
}

func TestShortInputsReachEveryPartOfARun(t *testing.T) {
	z := newFuzzer(t, faults.Swarm)
	unedited, _, err := mutate.Edit(z.trialOf(t, numberOf(3), nil).scenario, runner.Options{}, nil, faults.Swarm)
	must(t, err)
	base := stepTexts(unedited)
	var quarters [4]int
	schedules := 0
	for b := range byte(200) {
		x, i := z.trialOf(t, numberOf(3), []byte{b}), 0
		for steps := stepTexts(x.scenario); i < len(base) && steps[i] == base[i]; {
			i++
		}
		if i < len(base) {
			quarters[4*i/len(base)]++
		} else if x.options.Choices != (runner.Options{}).WithSeed(3).Choices {
			schedules++
		}
	}
	if slices.Min(quarters[:]) < 10 || schedules < 10 {
		t.Errorf("of 200 one-byte inputs, %v change each quarter of the steps and %d the schedule", quarters, schedules)
	}
}

func TestReleasedFuzzInputsKeepTheirMeaning(t *testing.T) {
	want := generate.Generate(3, faults.Swarm)
	for input, same := range map[string]bool{"": true, "\x00\x00": true, "\x01\x01\x01\x01\x01": false} {
		got := newFuzzer(t, faults.Swarm).trialOf(t, 3, []byte(input)).scenario
		if got.Name = want.Name; (got.String() == want.String()) != same {
			t.Errorf("input %q: equal to the seed's scenario: %v", input, !same)
		}
	}
}
