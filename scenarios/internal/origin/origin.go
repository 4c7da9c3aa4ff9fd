package origin

import (
	"fmt"
	"strconv"
	"strings"

	"mirrorsim/faults"
)

// The names of generated scenarios that no seed identifies.
const (
	Unseeded = "generated" // by the generator, from other choices than a seed's
	Drawn    = "drawn"     // by rapid
)

// The suffixes of a scenario that is derived from another one.
const (
	Shrunk   = "-shrunk"
	Explored = "-explored"
	Injected = "-injected" // a runbook with random faults
	fuzzed   = "-fuzzed"
)

// OfSeed returns the name of the scenario that a seed generates.
func OfSeed(seed uint64, level faults.Level) string { return fmt.Sprintf("seed-%d-%v", seed, level) }

// Seed is the inverse of [OfSeed]. ok is false for any other name, including that of a scenario derived from a seed's.
func Seed(name string) (seed uint64, level faults.Level, ok bool) {
	rest, seeded := strings.CutPrefix(name, "seed-")
	number, word, _ := strings.Cut(rest, "-")
	seed, err := strconv.ParseUint(number, 10, 64)
	if !seeded || err != nil {
		return 0, 0, false
	}
	level, err = faults.ParseLevel(word)
	return seed, level, err == nil
}

const planPrefix = "plan-"

// OfPlan returns the name of the scenario that a plan has for a seed. A person chose its steps, and a program its faults.
func OfPlan(seed uint64, level faults.Level) string { return planPrefix + OfSeed(seed, level) }

// Fuzzed returns the name of a scenario after the fuzzer has edited it. It is a generated one, whoever wrote the original.
func Fuzzed(name string) string {
	if Generated(name) {
		return name
	}
	return name + fuzzed
}

// Generated reports whether a program chose the steps of the scenario with this name. Minimizing, exploring and injecting faults do not
// change the answer.
func Generated(name string) bool {
	for _, suffix := range []string{Shrunk, Explored} {
		if original, derived := strings.CutSuffix(name, suffix); derived {
			return Generated(original)
		}
	}
	_, _, seeded := Seed(name)
	return seeded || name == Unseeded || name == Drawn || strings.HasSuffix(name, fuzzed)
}

// Written reports whether the scenario with this name is as a person wrote it: not generated, minimized, a seed of a plan or the path of
// an exploration.
func Written(name string) bool {
	_, _, seeded := Seed(strings.TrimPrefix(name, planPrefix))
	return !seeded && !Generated(name) && !strings.HasSuffix(name, Shrunk) && !strings.HasSuffix(name, Explored)
}

// FromExploration reports whether the scenario with this name is a path of an exploration, minimized or not.
func FromExploration(name string) bool {
	if original, derived := strings.CutSuffix(name, Shrunk); derived {
		return FromExploration(original)
	}
	return strings.HasSuffix(name, Explored)
}
