package storedseed

import (
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
)

// seedFile is the path of a file whose lines each have a test's name and its seed, sorted by name.
type seedFile string

// files serializes the reads and writes of parallel tests. Only one test binary uses a package's file.
var files sync.Mutex

// read returns the seeds by test. A missing file has none.
func (f seedFile) read() (map[string]uint64, error) {
	files.Lock()
	defer files.Unlock()
	return f.readLocked()
}

func (f seedFile) readLocked() (map[string]uint64, error) {
	text, err := os.ReadFile(string(f))
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, err
	}
	seeds := map[string]uint64{}
	for i, line := range slices.Collect(strings.Lines(string(text))) {
		var test string
		var seed uint64
		if _, err := fmt.Sscanln(line, &test, &seed); err != nil {
			return nil, fmt.Errorf("%s:%d: want a test's name and a seed: %w", f, i+1, err)
		}
		seeds[test] = seed
	}
	return seeds, nil
}

// store sets one test's seed, and keeps the others.
func (f seedFile) store(test string, seed uint64) error {
	files.Lock()
	defer files.Unlock()
	seeds, err := f.readLocked()
	if err != nil {
		return err
	}
	seeds[test] = seed
	var text []byte
	for _, name := range slices.Sorted(maps.Keys(seeds)) {
		text = fmt.Appendln(text, name, seeds[name])
	}
	if err := os.MkdirAll(filepath.Dir(string(f)), 0o755); err != nil {
		return err
	}
	return os.WriteFile(string(f), text, 0o644)
}
