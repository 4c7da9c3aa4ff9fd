package lists_test

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"mirrorsim/scenarios/internal/lists"
)

func TestResultsKeepTheOrderAndLeaveTheArgumentAlone(t *testing.T) {
	words := []string{"b", "aa", "B", "", "cc"}
	sameLength := func(a, b string) bool { return len(a) == len(b) }
	for name, c := range map[string]struct{ got, want any }{
		"Filter":   {lists.Filter(words, func(w string) bool { return len(w) == 2 }), []string{"aa", "cc"}},
		"Distinct": {lists.Distinct(words, strings.ToLower), []string{"b", "aa", "", "cc"}},
		"Group":    {lists.Group(words, sameLength), [][]string{{"b", "B"}, {"aa", "cc"}, {""}}},
		"Join":     {lists.Join(", ", words...), "b, aa, B, cc"},
		"argument": {words, []string{"b", "aa", "B", "", "cc"}},
	} {
		if diff := cmp.Diff(c.want, c.got); diff != "" {
			t.Errorf("%s (-want +got):\n%s", name, diff)
		}
	}
}

func TestFindOrAddPointsIntoTheList(t *testing.T) {
	type count struct {
		Word string
		N    int
	}
	var counts []count
	for _, word := range []string{"b", "a", "b"} {
		lists.FindOrAdd(&counts, count{Word: word}, func(c count) bool { return c.Word == word }).N++
	}
	if diff := cmp.Diff([]count{{"b", 2}, {"a", 1}}, counts); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}
