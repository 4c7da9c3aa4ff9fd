package wording

import (
	"cmp"
	"slices"
	"strings"

	"github.com/agnivade/levenshtein"
)

// ByLikeness returns the names in the order of their likeness to a word, ignoring case. A word of the form KEY=VALUE counts as whichever
// of itself, its key and its value is most like a name. Names that are equally alike keep their order.
func ByLikeness(word string, names []string) []string {
	const longest = 256 // no name is longer, and the edit distance is quadratic
	word = strings.ToLower(word[:min(len(word), longest)])
	key, value, _ := strings.Cut(word, "=")
	distances := map[string]float64{}
	for _, name := range names {
		lower := strings.ToLower(name)
		distances[name] = min(unlikeness(word, lower), unlikeness(key, lower), unlikeness(value, lower))
	}
	return slices.SortedStableFunc(slices.Values(names), func(a, b string) int { return cmp.Compare(distances[a], distances[b]) })
}

// unlikeness is the share of letters that differ, up to a limit beyond which all names are equally unlike. It is negative if the word is
// a part of the name, as an abbreviation is.
func unlikeness(word, name string) float64 {
	const shortestAbbreviation, unrelated = 3, 0.67
	share := float64(levenshtein.ComputeDistance(word, name)) / float64(max(len(word), len(name), 1))
	if len(word) >= shortestAbbreviation && strings.Contains(name, word) {
		return share - 1
	}
	return min(share, unrelated)
}
