package storedseed

import (
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strconv"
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
		// `make generate` takes the name up to the first space too, so no other separator may pass.
		test, number, _ := strings.Cut(strings.TrimRight(line, "\r\n"), " ")
		seed, err := strconv.ParseUint(number, 10, 64)
		if err != nil {
			return nil, fmt.Errorf("%s:%d: want a test's name, one space and a seed", f, i+1)
		}
		if _, repeated := seeds[test]; repeated {
			return nil, fmt.Errorf("%s:%d: %s has a seed already", f, i+1, test)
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
