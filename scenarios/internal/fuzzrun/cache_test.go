package fuzzrun

import (
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"
)

func TestCacheLimit(t *testing.T) {
	for fuzztime, want := range map[string]int{"0s": untimedLimit, "500ms": 0, "30s": 30, "1h0m0s": 3600, "10x": 0, "1000x": 50} {
		if got := cacheLimit(fuzztime); got != want {
			t.Errorf("-fuzztime %s: got %d cached inputs, want %d", fuzztime, got, want)
		}
	}
}

func TestCopyNewestKeepsTheOrderOfAge(t *testing.T) {
	from, to := t.TempDir(), filepath.Join(t.TempDir(), "new")
	for i, name := range []string{"b", "d", "a", "c"} {
		path := filepath.Join(from, name)
		must(t, os.WriteFile(path, []byte(name), 0o600))
		must(t, os.Chtimes(path, time.Time{}, time.Unix(int64(1000*(i+1)), 0)))
	}
	count, err := copyNewest(from, to, 3)
	must(t, err)
	files, err := newestFirst(to)
	must(t, err)
	var got []string
	for _, file := range files {
		data, err := os.ReadFile(filepath.Join(to, file.Name()))
		must(t, err)
		got = append(got, string(data))
	}
	if want := []string{"c", "a", "d"}; count != len(want) || !slices.Equal(got, want) {
		t.Errorf("copied %d files %q, want %q", count, got, want)
	}
}
