package format

import (
	"fmt"
	"strconv"
	"strings"

	"mirrorsim/faults"
)

// This file names the scenarios that a program makes, and tells them from those that a person wrote.
//
// The name carries this fact because it survives printing and parsing, so a printed scenario runs as the original did.

// The names of generated scenarios that no seed identifies.
const (
	UnseededName = "generated" // by the generator, from other choices than a seed's
	DrawnName    = "drawn"     // by rapid
)

// The suffixes of a scenario that is derived from another one.
const (
	ShrunkSuffix   = "-shrunk"
	ExploredSuffix = "-explored"
	InjectedSuffix = "-injected" // a runbook with random faults
	fuzzed         = "-fuzzed"
)

// SeedName returns the name of the scenario that a seed generates.
func SeedName(seed uint64, level faults.Level) string { return fmt.Sprintf("seed-%d-%v", seed, level) }

// ParseSeedName is the inverse of [OfSeed]. ok is false for any other name, including that of a scenario derived from a seed's.
func ParseSeedName(name string) (seed uint64, level faults.Level, ok bool) {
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

// PlanName returns the name of the scenario that a plan has for a seed. A person chose its steps, and a program its faults.
func PlanName(seed uint64, level faults.Level) string { return planPrefix + SeedName(seed, level) }

// FuzzedName returns the name of a scenario after the fuzzer has edited it. It is a generated one, whoever wrote the original.
func FuzzedName(name string) string {
	if IsGenerated(name) {
		return name
	}
	return name + fuzzed
}

// IsGenerated reports whether a program chose the steps of the scenario with this name. Minimizing, exploring and injecting faults do not
// change the answer.
func IsGenerated(name string) bool {
	for _, suffix := range []string{ShrunkSuffix, ExploredSuffix} {
		if original, derived := strings.CutSuffix(name, suffix); derived {
			return IsGenerated(original)
		}
	}
	_, _, seeded := ParseSeedName(name)
	return seeded || name == UnseededName || name == DrawnName || strings.HasSuffix(name, fuzzed)
}

// IsWritten reports whether the scenario with this name is as a person wrote it: not generated, minimized, a seed of a plan or the path of
// an exploration.
func IsWritten(name string) bool {
	_, _, seeded := ParseSeedName(strings.TrimPrefix(name, planPrefix))
	return !seeded && !IsGenerated(name) && !strings.HasSuffix(name, ShrunkSuffix) && !strings.HasSuffix(name, ExploredSuffix)
}

// IsExplored reports whether the scenario with this name is a path of an exploration, minimized or not.
func IsExplored(name string) bool {
	if original, derived := strings.CutSuffix(name, ShrunkSuffix); derived {
		return IsExplored(original)
	}
	return strings.HasSuffix(name, ExploredSuffix)
}
