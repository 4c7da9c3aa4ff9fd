package mirrortest

import (
	"fmt"
	"hash/fnv"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"mirrorsim/cmd/dev/testenv"
	"mirrorsim/faults"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/generate"
	"mirrorsim/scenarios/internal/mutate"
	"mirrorsim/scenarios/runner"
	"mirrorsim/sim/choice"
)

func hardenedFuzzer(t TB, level faults.Level) *fuzzer {
	return newFuzzer(t, level, Protocol("hardened"))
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
		z := hardenedFuzzer(t, rapid.SampledFrom([]faults.Level{faults.None, faults.Light, faults.Swarm}).Draw(t, "level"))
		x := z.trialOf(t, number, rapid.SliceOfN(rapid.Byte(), 0, 400).Draw(t, "input"))
		s, err := format.Parse("edited", []byte(x.scenario.String()))
		must(t, err)
		must(t, runner.Runnable(s, x.options.Protocol))
	})
}

// The fuzzer starts from only a few bases, so this test is what runs each of them.
func TestEveryBasePasses(t *testing.T) {
	testenv.Long(t)
	z := hardenedFuzzer(t, faults.Swarm)
	if len(z.bases) != defaultFuzzSeeds+len(builtIn()) {
		t.Fatalf("%d bases for %d seeds and %d files", len(z.bases), defaultFuzzSeeds, len(builtIn()))
	}
	for i, base := range z.bases {
		t.Run(fmt.Sprint(i), func(t *testing.T) {
			x := z.trialOf(t, numberOf(base), nil)
			if i >= defaultFuzzSeeds && x.scenario.Name != builtIn()[i-defaultFuzzSeeds].Name {
				t.Errorf("the input of %s runs %s", builtIn()[i-defaultFuzzSeeds].Path, x.scenario.Name)
			}
			z.check(t, x)
		})
	}
}

func TestOneMutationReachesEveryBase(t *testing.T) {
	const largestChange = 100 // that Go's fuzzer makes to a number
	for name, option := range map[string]Option{"default": nil, "few": SeedRange(7, 3), "many": Seeds(1600 - 1)} {
		options := []Option{option}
		if option != nil {
			options = append(options, StartFrom(slowStop))
		}
		z, reached := newFuzzer(t, faults.Swarm, options...), map[uint64]bool{}
		for i, start := range z.startingIndexes() {
			if z.pinned(start) != numberOf(z.bases[i%len(z.bases)]) {
				t.Errorf("%s: starting input %d runs another base", name, i)
			}
			for number := start - largestChange; number <= start+largestChange; number++ {
				reached[z.pinned(number)] = true
			}
		}
		if missed := slices.DeleteFunc(z.bases, func(base uint64) bool { return reached[numberOf(base)] }); len(missed) > 0 {
			t.Errorf("%s: no mutation reaches %d bases", name, len(missed))
		}
	}
}

// One changed or inserted byte replaces at most two edits, and the cut-off a third. An edit adds at most two steps.
func TestSmallChangeOfAnInputIsSmall(t *testing.T) {
	const mostNewSteps = 3*2 + 1 // and the wait for the longest fault
	rapid.Check(t, func(t *rapid.T) {
		z, number := hardenedFuzzer(t, faults.Swarm), numberOf(drawBase(t))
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
	testenv.Long(t)
	z := hardenedFuzzer(t, faults.Swarm)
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
		got := hardenedFuzzer(t, faults.Swarm).trialOf(t, 3, []byte(input)).scenario
		if got.Name = want.Name; (got.String() == want.String()) != same {
			t.Errorf("input %q: equal to the seed's scenario: %v", input, !same)
		}
	}
}

// digestOf returns a hash of the steps of a trial, and of its choices for a sample of messages.
func digestOf(x *trial) string {
	digest, text := fnv.New64a(), x.scenario.String()
	_, _ = fmt.Fprint(digest, text[strings.Index(text, "\ncluster "):], x.options.Net.Drop, x.options.Net.Delay) // a hash never fails
	for link := range 16 * 16 {
		for _, label := range []choice.Label{choice.NetDelay, choice.NetReorder, choice.NetDuplicate, choice.NetDrop} {
			for nth := uint32(0); nth < 256 && x.options.Choices != nil; nth += 8 {
				key := choice.Key{Label: label, Subject: choice.Pair(uint8(link/16), uint8(link%16)), Nth: nth}
				_, _ = fmt.Fprint(digest, x.options.Choices.Choose(key, 16, 1<<10))
			}
		}
	}
	return fmt.Sprintf("%016x", digest.Sum64())
}

// The labels and digests are those of release c65579ed. Only slow-stop has digests, because the other bases change between releases.
func TestSavedFuzzInputsKeepTheirMeaning(t *testing.T) {
	z := newFuzzer(t, faults.Swarm, Protocol("hardened"), StartFrom(slowStop))
	for _, c := range []struct {
		number              uint64
		data, label, digest string
	}{
		{16904339257425814016, "", "scenario slow-stop", "996cf2403a839f68"},
		{16904339257425814073, "edits", "scenario slow-stop after 3 edits", "a5bb14632830ad19"},
		{16904339257425813985, "a longer input that has many edits", "scenario slow-stop after 13 edits", "8518ce830795b95b"},
		{16904339257425814116, "\x00\xff\x10 and perturbations", "scenario slow-stop after 8 edits", "6f9ec3e5d0c339eb"},
		{16474319108335541760, "", "scenario F4", ""},
		{9838400414938419812, "\x00\xff\x10 and perturbations", "scenario absent-twice after 8 edits", ""},
		{9223372036854779449, "edits", "seed 3 with faults swarm after 3 edits", ""},
		{9223372036854979496, "0", "seed 198 with faults swarm after 2 edits", ""},
		{9223372036854775768, "", "seed 9007199254740952 with faults swarm", ""}, // mutated from seed 0 to just below baseFlag
		{41, "\x01\x00\x07released", "seed 41 with faults swarm after changes", ""},
	} {
		if x := z.trialOf(t, c.number, []byte(c.data)); x.label != c.label || c.digest != "" && digestOf(x) != c.digest {
			t.Errorf("input %d %q runs %s with digest %s, want %s %s", c.number, c.data, x.label, digestOf(x), c.label, c.digest)
		}
	}
}
