package mirrortest

import (
	"flag"
	"testing"

	"mirrorsim/faults"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/generate"
	"mirrorsim/scenarios/sweep"
	"mirrorsim/sim/choice"
)

const defaultFuzzSeeds = 8

// Fuzz is the body of a native fuzz target. An input is a seed and a list of edits to the scenario that the seed
// generates, so every input is a valid scenario. [Seeds] sets the seed corpus; the default is 8 seeds without edits.
//
//	func FuzzHardened(f *testing.F) {
//		mirrortest.Fuzz(f, faults.Swarm, mirrortest.Protocol("hardened"))
//	}
func Fuzz(f *testing.F, level faults.Level, options ...Option) {
	f.Helper()
	must(f, checkLevel(level))
	c := configure(f, append([]Option{Seeds(defaultFuzzSeeds)}, options...))
	if c.want != "" {
		f.Fatal("mirrortest: Fuzz does not support WantViolation")
	}
	d := c.design(f, nil)
	for i := range uint64(c.count) {
		f.Add(c.first+i, []byte{})
	}
	f.Fuzz(func(t *testing.T, seed uint64, edits []byte) {
		seed &= maxSeed
		x := c.trial(edited(seed, edits, level), d)
		x.options = x.options.WithLevel(seed, level)
		if len(edits) == 0 {
			x.command = sweep.ReproduceSeed(d, seed, level)
		}
		c.check(t, x)
	})
}

// edited returns the scenario of a seed with the nth byte of edits added to the generator's nth choice.
func edited(seed uint64, edits []byte, level faults.Level) *format.Scenario {
	return generate.GenerateFrom(choice.NewSource(&editor{choice.Seeded(seed), edits}), level)
}

type editor struct {
	base  choice.Chooser
	edits []byte
}

// Choose implements choice.Chooser. A choice with odds of 0 has only one valid answer and consumes no edit.
func (e *editor) Choose(k choice.Key, n uint32, odds uint16) uint32 {
	answer := e.base.Choose(k, n, odds)
	if odds > 0 && len(e.edits) > 0 {
		answer, e.edits = (answer+uint32(e.edits[0]))%n, e.edits[1:]
	}
	return answer
}

// fuzzing reports whether this process is a worker of go test -fuzz.
func fuzzing() bool {
	f := flag.Lookup("test.fuzzworker")
	return f != nil && f.Value.String() == "true"
}
