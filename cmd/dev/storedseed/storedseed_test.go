package storedseed

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

func TestChoose(t *testing.T) {
	const other = "TestZ/sub 9\n"
	for _, c := range []struct {
		name      string
		stored    string
		limit     uint64
		maySearch bool
		wantRuns  []uint64
		wantError string
		wantFile  string
	}{
		{"only the stored seed runs", "TestA 5\n", 10, false, []uint64{5}, "", "TestA 5\n"},
		{"a search keeps a seed that passes", "TestA 5\n", 10, true, []uint64{5}, "", "TestA 5\n"},
		{"a stale seed fails", "TestA 4\n", 10, false, []uint64{4}, "make generate", "TestA 4\n"},
		{"a missing seed fails", "", 10, false, nil, "-find-seeds", ""},
		{"a search replaces a stale seed", "TestA 4\n", 10, true, []uint64{4, 0, 1, 2}, "", "TestA 2\n"},
		{"a search adds a missing seed", "", 10, true, []uint64{0, 1, 2}, "", "TestA 2\n"},
		{"a search says that there is no seed", "TestA 5\n", 2, true, []uint64{0, 1}, "none of the seeds 0 to 1", "TestA 5\n"},
		{"a damaged file is kept", "TestA five\n", 10, true, nil, "seeds.txt:1: want", "TestA five\n"},
	} {
		t.Run(c.name, func(t *testing.T) {
			path := filepath.Join(t.TempDir(), "seeds.txt")
			if err := os.WriteFile(path, []byte(c.stored+other), 0o600); err != nil {
				t.Fatal(err)
			}
			var runs []uint64
			seed, err := seedFile(path).choose("TestA", c.limit, c.maySearch, func(seed uint64) bool {
				runs = append(runs, seed)
				return seed == 2 || seed == 5
			})
			if (err == nil) != (c.wantError == "") || !strings.Contains(fmt.Sprint(err), c.wantError) {
				t.Errorf("got the error %v, want %q", err, c.wantError)
			}
			if !slices.Equal(runs, c.wantRuns) || err == nil && seed != runs[len(runs)-1] {
				t.Errorf("got seed %d after running %v, want the last of %v", seed, runs, c.wantRuns)
			}
			if text, err := os.ReadFile(path); err != nil || string(text) != c.wantFile+other {
				t.Errorf("the file has %q (%v), want %q", text, err, c.wantFile+other)
			}
		})
	}
}
