package mirrortest

import (
	"mirrorsim/checkers/spell"
	"mirrorsim/scenarios/generate"
	"mirrorsim/scenarios/internal/mutate"
	"mirrorsim/sim/choice"
)

// fuzzInput holds the arguments of the fuzz function. The fuzzer changes Number by at most 100 at a time, so it keeps its form:
//
//   - The base form has baseFlag, a base, and ten bits for one more edit. A base is the hash of a written scenario's path, or else a seed.
//   - The index form has indexTag above its low 53 bits, and selects an entry of the target's list of bases. A change selects another one.
//   - Any other number is a seed. Only early releases started from this form.
type fuzzInput struct {
	Number uint64
	Data   []byte
}

const (
	baseFlag = 1 << 63
	editBits = 10
	noEdit   = 1 << (editBits - 1)
	indexTag = 1 << 62
)

// numberOf returns the number of the input that runs a base without edits.
func numberOf(base uint64) uint64 { return baseFlag | base<<editBits | noEdit }

// stride is the distance between two starting numbers of the index form. The numbers between them select the remaining bases, so
// one mutation can reach any of 1,600 bases, and further mutations any number of them.
func (z *fuzzer) stride() uint64 { return uint64(len(z.bases)+startingBases-1) / startingBases }

// startingIndexes returns the numbers of the index form that select the first bases. They lie in the middle of the form's range.
func (z *fuzzer) startingIndexes() (numbers []uint64) {
	const middle = indexTag + maxSeed/2
	first := middle - middle%(startingBases*z.stride())
	for i := range uint64(startingBases) {
		numbers = append(numbers, first+i*z.stride())
	}
	return numbers
}

// pinned converts a number of the index form to the base form, whose meaning does not depend on the list of bases.
// It returns other numbers unchanged.
func (z *fuzzer) pinned(number uint64) uint64 {
	if number&^maxSeed != indexTag {
		return number
	}
	start, offset := number/z.stride()%startingBases, number%z.stride()
	return numberOf(z.bases[(start+offset*startingBases)%uint64(len(z.bases))])
}

// trialOf decodes a fuzz input.
func (z *fuzzer) trialOf(t TB, number uint64, input []byte) *trial {
	t.Helper()
	if number = z.pinned(number); number&baseFlag == 0 {
		return z.generated(number&maxSeed, input)
	}
	base, edits := number>>editBits&maxSeed, mutate.Edits(input)
	if edit := number % (1 << editBits); edit != noEdit {
		edits = append(edits, edit)
	}
	file, own := z.own[base]
	written := own
	if !own {
		file.design = z.design
		file.File, written = builtInByBase()[base]
	}
	var x *trial
	if written {
		s, err := file.Scenario()
		must(t, err)
		x = z.trial(s, file.design)
		x.skippable = !own || len(edits) > 0 // the user's file, as written, must run to its end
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
		x.label += " after " + spell.Several(len(edits), "edit", "edits")
	}
	return x
}

// generated returns the trial of a seed. In the seed form of an input, the nth byte is added to the generator's nth choice.
func (z *fuzzer) generated(seed uint64, offsets []byte) *trial {
	x := z.seeded(z.design, seed, z.level)
	x.skippable = true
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
