package fuzzrun

import (
	"errors"
	"io/fs"
	"math"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"
)

const (
	inputsPerSecond = 20 // of one worker, with every package instrumented
	cacheShare      = 20 // the cached inputs may take one part in this many of a run
	untimedLimit    = 32 // cached inputs of a run without -fuzztime
	everything      = math.MaxInt
)

// cacheLimit returns the number of cached inputs to start from, given the value of -fuzztime.
func cacheLimit(fuzztime string) int {
	if count, err := strconv.Atoi(strings.TrimSuffix(fuzztime, "x")); err == nil && count > 0 {
		return count / cacheShare
	}
	if d, err := time.ParseDuration(fuzztime); err == nil && d > 0 {
		return int(d.Seconds()) * inputsPerSecond / cacheShare
	}
	return untimedLimit
}

// newestFirst lists the files of a directory, which need not exist.
func newestFirst(dir string) (files []fs.FileInfo, err error) {
	entries, err := os.ReadDir(dir)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, err
	}
	for _, entry := range entries {
		file, err := entry.Info()
		if err != nil {
			return nil, err
		}
		if !file.IsDir() {
			files = append(files, file)
		}
	}
	slices.SortStableFunc(files, func(a, b fs.FileInfo) int { return b.ModTime().Compare(a.ModTime()) })
	return files, nil
}

// copyNewest copies at most limit files with their modification times, and returns their number. Go names a cached input by its
// hash, so a file that exists already is left alone, and another fuzzer can go on reading it.
func copyNewest(from, to string, limit int) (int, error) {
	files, err := newestFirst(from)
	if err = errors.Join(err, os.MkdirAll(to, 0o777)); err != nil {
		return 0, err
	}
	files = files[:min(len(files), limit)]
	for _, file := range files {
		target := filepath.Join(to, file.Name())
		if _, err := os.Stat(target); err == nil {
			continue
		}
		data, err := os.ReadFile(filepath.Join(from, file.Name()))
		if err != nil {
			return 0, err
		}
		if err := errors.Join(os.WriteFile(target, data, 0o666), os.Chtimes(target, time.Time{}, file.ModTime())); err != nil {
			return 0, err
		}
	}
	return len(files), nil
}
