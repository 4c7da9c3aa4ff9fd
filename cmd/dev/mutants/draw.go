package main

import (
	"cmp"
	"crypto/sha256"
	"encoding/binary"
	"fmt"
	"slices"
	"strings"

	"mirrorsim/cmd/dev/mutants/rewrite"
)

// draw are the mutants that are asked for, in the order of their indices. The error says what would be accepted.
func draw(all []rewrite.Mutant, o options) ([]rewrite.Mutant, error) {
	switch {
	case len(o.chosen) > 0:
		return choose(all, o.chosen)
	case o.all && o.counted:
		return nil, fmt.Errorf("-count %d cannot be combined with -all", o.count)
	case o.all:
		return all, nil
	case o.count < 1 || o.count > len(all):
		return nil, fmt.Errorf("-count %d: want an integer from 1 to %d", o.count, len(all))
	}
	list := slices.Clone(all)
	slices.SortFunc(list, func(a, b rewrite.Mutant) int { return cmp.Compare(lot(a, o.seed), lot(b, o.seed)) })
	list = list[:o.count]
	slices.SortFunc(list, func(a, b rewrite.Mutant) int { return cmp.Compare(a.Index, b.Index) })
	return list, nil
}

// lot is by what a mutant is drawn: its own lot, whichever others there are, so that a change of the model leaves most of the
// mutants that are drawn as they were.
func lot(m rewrite.Mutant, seed uint64) uint64 {
	sum := sha256.Sum256(fmt.Appendf(nil, "%d %s", seed, m.Key()))
	return binary.BigEndian.Uint64(sum[:])
}

// choose are the mutants with one of the texts in their keys.
func choose(all []rewrite.Mutant, texts []string) ([]rewrite.Mutant, error) {
	for _, text := range texts {
		if !slices.ContainsFunc(all, func(m rewrite.Mutant) bool { return strings.Contains(m.Key(), text) }) {
			return nil, fmt.Errorf("no mutant name contains %q; -list -all prints the names", text)
		}
	}
	return slices.DeleteFunc(slices.Clone(all), func(m rewrite.Mutant) bool {
		return !slices.ContainsFunc(texts, func(text string) bool { return strings.Contains(m.Key(), text) })
	}), nil
}
