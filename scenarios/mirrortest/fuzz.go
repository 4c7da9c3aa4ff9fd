package mirrortest

import (
	"cmp"
	"flag"
	"fmt"
	"hash/fnv"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"

	"mirrorsim/checkers"
	"mirrorsim/faults"
	"mirrorsim/scenarios/catalogue"
	"mirrorsim/scenarios/corpus"
	"mirrorsim/scenarios/findings"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/generate"
	"mirrorsim/scenarios/internal/mutate"
	"mirrorsim/scenarios/internal/textfile"
	"mirrorsim/scenarios/runner"
	"mirrorsim/sim/choice"
)

// The default number of generated scenarios to start from, without and with -fuzz.
const (
	defaultFuzzSeeds = 8
	fuzzingSeeds     = 200
)

// The number in a fuzz input has a flag, the base scenario, and ten bits for one edit, because the fuzzer changes numbers by
// small amounts. The base is the hash of a written scenario's name, or else a seed. Inputs without the flag have the released form.
const (
	baseFlag = 1 << 63
	editBits = 10
	noEdit   = 1 << (editBits - 1)
)

// Fuzz is the body of a native fuzz target. An input is a base scenario and a few edits. Each edit delays, drops, repeats or adds a step,
// adds a fault of the level, or perturbs some messages, anywhere in the run. Only properties are checked, not expectations.
//
// With -fuzz, the bases are the generated scenarios of 200 seeds, the catalogue, the findings and the corpus. A plain go test runs
// 8 seeds and the saved inputs, and -run 'FuzzName/seed#459$' runs that starting input of -fuzz. [Seeds] sets the number of seeds, and
// [StartFrom] selects other scenarios.
//
//	func FuzzHardened(f *testing.F) {
//		mirrortest.Fuzz(f, faults.Swarm, mirrortest.Protocol("hardened"))
//	}
func Fuzz(f *testing.F, level faults.Level, options ...Option) {
	f.Helper()
	must(f, checkLevel(level))
	c := configure(f, options)
	if c.want != "" {
		f.Fatal("mirrortest: Fuzz does not support WantViolation")
	}
	z := &fuzzer{config: c, level: level, design: c.design(f, nil), own: map[uint64]catalogue.File{}}
	var starting []uint64
	for _, base := range z.bases(f) {
		starting = append(starting, numberOf(base))
		f.Add(numberOf(base), []byte{})
	}
	skipMinimizing(f)
	f.Fuzz(func(t *testing.T, number uint64, input []byte) {
		x := z.trialOf(t, number, input)
		if i := slices.Index(starting, number); i >= 0 && len(input) == 0 {
			x.input = fmt.Sprint(startingInput, i)
		}
		c.check(t, x)
	})
	if !f.Failed() {
		c.conclude(f, z.design.Revision)
	}
}

// startingInput precedes the index of a starting input in the name that go test gives it.
const startingInput = "seed#"

// numberOf returns the number of the input that runs a base without edits.
func numberOf(base uint64) uint64 { return baseFlag | base<<editBits | noEdit }

// StartFrom has [Fuzz] start from the given .scn files only, unless [Seeds] adds generated scenarios. They run under the
// test's protocol, not their own.
func StartFrom(paths ...string) Option {
	return func(c *config) { c.bases = append(c.bases, paths...) }
}

type fuzzer struct {
	*config
	level  faults.Level
	design *runner.Design
	own    map[uint64]catalogue.File // of StartFrom, by base
}

// misconfigured matches the scenarios that turn off a safeguard which the properties rely on.
var misconfigured = regexp.MustCompile(`transaction-verification=0| number=`)

var builtIn = sync.OnceValue(func() []catalogue.File {
	all := slices.Concat(catalogue.All(), findings.All(), corpus.All())
	return slices.DeleteFunc(all, func(file catalogue.File) bool { return misconfigured.Match(file.Source) })
})

var builtInByBase = sync.OnceValue(func() map[uint64]catalogue.File {
	files := map[uint64]catalogue.File{}
	for _, file := range builtIn() {
		files[baseOf(file)] = file
	}
	return files
})

func baseOf(file catalogue.File) uint64 {
	hash := fnv.New64a()
	_, _ = hash.Write([]byte(file.Path)) // a hash never fails
	return hash.Sum64() & maxSeed
}

// bases returns the starting inputs. The list without -fuzz is a prefix of the list with it, so an index means the same in both.
func (z *fuzzer) bases(f *testing.F) (list []uint64) {
	f.Helper()
	count := z.count
	for _, path := range z.config.bases {
		text, err := textfile.ReadFile(path, textfile.MaxFile)
		must(f, err)
		s, err := format.Parse(path, text)
		must(f, err)
		must(f, runner.Runnable(s, z.design.Config))
		file := catalogue.File{Path: path, Source: text}
		z.own[baseOf(file)], list = file, append(list, baseOf(file))
	}
	var last []catalogue.File
	switch {
	case len(list) > 0:
	case flagValue("test.fuzz") == "" && !strings.Contains(flagValue("test.run"), startingInput):
		count = cmp.Or(count, defaultFuzzSeeds)
	default:
		count, last = cmp.Or(count, fuzzingSeeds), builtIn()
	}
	for i := range uint64(count) {
		list = append(list, z.first+i)
	}
	for _, file := range last {
		list = append(list, baseOf(file))
	}
	return list
}

// trialOf decodes a fuzz input.
func (z *fuzzer) trialOf(t TB, number uint64, input []byte) *trial {
	t.Helper()
	if number&baseFlag == 0 {
		return z.generated(number&maxSeed, input)
	}
	base, edits := number>>editBits&maxSeed, mutate.Edits(input)
	if edit := number % (1 << editBits); edit != noEdit {
		edits = append(edits, edit)
	}
	file, written := z.own[base]
	if !written {
		file, written = builtInByBase()[base]
	}
	var x *trial
	if written {
		s, err := file.Scenario()
		must(t, err)
		x = z.trial(s, z.design)
	} else if x = z.generated(base, nil); len(edits) == 0 {
		return x
	}
	for i := range edits {
		edits[i] ^= base
	}
	var err error
	x.scenario, x.options, err = mutate.Edit(x.scenario, x.options, edits, z.level)
	must(t, err)
	x.command, x.propertiesOnly = "", true
	if len(edits) > 0 {
		x.label += " after " + checkers.Several(len(edits), "edit", "edits")
	}
	return x
}

// generated returns the trial of a seed. In the released form of an input, the nth byte is added to the generator's nth choice.
func (z *fuzzer) generated(seed uint64, offsets []byte) *trial {
	x := z.seeded(z.design, seed, z.level)
	if len(offsets) > 0 {
		x.scenario = generate.GenerateFrom(choice.NewSource(&shifted{choice.Seeded(seed), offsets}), z.level)
		x.command, x.label = "", x.label+" after changes"
	}
	return x
}

type shifted struct {
	base    choice.Chooser
	offsets []byte
}

// Choose implements choice.Chooser. A choice with odds of 0 has only one valid answer and consumes no offset.
func (s *shifted) Choose(k choice.Key, n uint32, odds uint16) uint32 {
	answer := s.base.Choose(k, n, odds)
	if odds > 0 && len(s.offsets) > 0 {
		answer, s.offsets = (answer+uint32(s.offsets[0]))%n, s.offsets[1:]
	}
	return answer
}

// skipMinimizing turns Go's minimizer off unless -fuzzminimizetime is given. Most inputs reach new code, and it would spend up to a
// minute on each.
func skipMinimizing(f *testing.F) {
	f.Helper()
	const name = "test.fuzzminimizetime"
	given := false
	flag.Visit(func(x *flag.Flag) { given = given || x.Name == name })
	if !given {
		must(f, flag.Set(name, "0"))
	}
}
