package mirrortest

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
)

// savedNumber matches the number in the file of a fuzz input.
var savedNumber = regexp.MustCompile(`(?m)^uint64\((\d+)\)`)

// pinSaved rewrites the inputs that Go has saved in the index form, so that they run the same scenario after the list of bases changes.
func (z *fuzzer) pinSaved(dir string) error {
	files, err := os.ReadDir(dir)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	for _, file := range files {
		if file.IsDir() {
			continue
		}
		path := filepath.Join(dir, file.Name())
		text, err := os.ReadFile(path)
		if err != nil {
			return err
		}
		match := savedNumber.FindSubmatch(text)
		if match == nil {
			continue
		}
		if number, err := strconv.ParseUint(string(match[1]), 10, 64); err == nil && z.pinned(number) != number {
			text = savedNumber.ReplaceAllLiteral(text, fmt.Appendf(nil, "uint64(%d)", z.pinned(number)))
			if err := os.WriteFile(path, text, 0o666); err != nil {
				return err
			}
		}
	}
	return nil
}

// lines returns the lines of the input's file, in Go's format.
func (in fuzzInput) lines() []string {
	return []string{"go test fuzz v1", fmt.Sprintf("uint64(%d)", in.Number), fmt.Sprintf("[]byte(%q)", in.Data)}
}

// save writes the input as Go does for a failing one, and returns its path.
func (in fuzzInput) save(dir string) (string, error) {
	text := []byte(strings.Join(in.lines(), "\n") + "\n")
	path := filepath.Join(dir, fmt.Sprintf("%.8x", sha256.Sum256(text)))
	return path, errors.Join(os.MkdirAll(dir, 0o777), os.WriteFile(path, text, 0o666))
}
