package storedseed

import (
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"sync"
	"testing"
)

var findSeeds = flag.Bool("find-seeds", false, "replace each stored seed that does not show what its test needs")

// packageDir is read at start-up, because a test may change the working directory.
var packageDir, _ = os.Getwd()

// callers has the tests that have called Require. A second call would overwrite the seed of the first.
var callers sync.Map

// Require ends the test unless shows is true of the test's stored seed, which it returns. With -find-seeds, it replaces a seed that fails
// by the first one below limit that passes. The limit thus says how rare the behaviour may become: take a few times the mean distance
// between two seeds that show it.
func Require(t *testing.T, limit uint64, shows func(seed uint64) bool) uint64 {
	t.Helper()
	if _, again := callers.LoadOrStore(t, true); again {
		t.Fatal("a test has one stored seed; give each claim its own subtest")
	}
	defer func() {
		if t.Skipped() {
			t.Error("the test was skipped before a seed had shown what it needs")
		}
	}()
	failedBefore := t.Failed()
	showsWithoutError := func(seed uint64) bool {
		shown := shows(seed)
		if t.Failed() && !failedBefore {
			t.Fatalf("the test fails with seed %d", seed)
		}
		return shown
	}
	file := seedFile(filepath.Join(packageDir, "testdata", "seeds.txt"))
	seed, err := file.choose(t.Name(), limit, *findSeeds, showsWithoutError)
	if err != nil {
		t.Fatal(err)
	}
	return seed
}

// choose returns a seed below limit that passes shows. It runs a seed other than the stored one only if maySearch is set.
func (f seedFile) choose(test string, limit uint64, maySearch bool, shows func(seed uint64) bool) (uint64, error) {
	seeds, err := f.read()
	if err != nil {
		return 0, err
	}
	seed, isStored := seeds[test]
	switch {
	case isStored && seed < limit && shows(seed):
		return seed, nil
	case maySearch:
		return f.search(test, limit, shows)
	case isStored && seed >= limit:
		return 0, fmt.Errorf("the stored seed %d is not below the limit of %d; `make generate` searches for another", seed, limit)
	case isStored:
		return 0, fmt.Errorf("the stored seed %d does not show what this test needs; `make generate` searches for another", seed)
	}
	return 0, fmt.Errorf("%s has no seed for this test; run it with -find-seeds", f)
}

func (f seedFile) search(test string, limit uint64, shows func(seed uint64) bool) (uint64, error) {
	for seed := range limit {
		if shows(seed) {
			return seed, f.store(test, seed)
		}
	}
	return 0, fmt.Errorf("no seed below %d shows what this test needs", limit)
}
