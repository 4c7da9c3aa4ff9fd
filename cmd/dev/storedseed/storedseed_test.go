package storedseed

import (
	"fmt"
	"os"
	"os/exec"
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
		{"a search says that there is no seed", "TestA 5\n", 2, true, []uint64{0, 1}, "no seed below 2", "TestA 5\n"},
		{"a seed beyond the limit fails", "TestA 5\n", 5, false, nil, "not below the limit", "TestA 5\n"},
		{"a repeated test is refused", "TestA 4\nTestA 5\n", 10, true, nil, "seeds.txt:2: TestA has", "TestA 4\nTestA 5\n"},
		{"a tab is refused", "TestA\t5\n", 10, true, nil, "seeds.txt:1: want", "TestA\t5\n"},
		{"a Windows line end is read", "TestA 5\r\n", 10, false, []uint64{5}, "", "TestA 5\r\n"},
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

// Each misuse runs in a child process, because it must fail its test.
func TestMisuseFailsASearch(t *testing.T) {
	for name, c := range map[string]struct {
		misuse func(t *testing.T)
		want   string
	}{
		"two-claims": {func(t *testing.T) {
			Require(t, 9, func(uint64) bool { return true })
			Require(t, 9, func(uint64) bool { return true })
		}, "its own subtest"},
		"skip": {func(t *testing.T) {
			Require(t, 9, func(uint64) bool { t.SkipNow(); return false })
		}, "was skipped"},
		"error": {func(t *testing.T) {
			Require(t, 9, func(seed uint64) bool { t.Fail(); return seed == 4 })
		}, "fails with seed 0"},
	} {
		t.Run(name, func(t *testing.T) {
			if *findSeeds {
				c.misuse(t)
				return
			}
			self, err := os.Executable()
			if err != nil {
				t.Fatal(err)
			}
			child := exec.CommandContext(t.Context(), self, "-find-seeds", "-test.run=^"+t.Name()+"$")
			child.Dir = t.TempDir()
			if out, err := child.CombinedOutput(); err == nil || !strings.Contains(string(out), c.want) {
				t.Errorf("got %v, want a failure with %q:\n%s", err, c.want, out)
			}
		})
	}
}
