package kafkalog

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
)

var (
	partitionName = regexp.MustCompile(`^([a-zA-Z0-9._-]+)-(\d+)$`)
	inactiveName  = regexp.MustCompile(`-\d+\.\S+-(delete|future|stray)$`)
)

// SplitName splits a partition directory's name, such as "orders-0", into topic and partition index.
func SplitName(name string) (topic string, index int32, ok bool) {
	m := partitionName.FindStringSubmatch(name)
	if m == nil {
		return "", 0, false
	}
	n, err := strconv.ParseInt(m[2], 10, 32)
	return m[1], int32(n), err == nil
}

// Listing is the content of a directory, which may be a broker's log directory or a partition directory.
type Listing struct {
	Partitions  []string // names of the partition directories
	Inactive    []string // names of the -delete, -future and -stray directories, which a broker does not serve
	HasSegments bool     // the directory is itself a partition directory
}

// List classifies the entries of dir. It follows symbolic links.
func List(dir string) (Listing, error) {
	entries, err := os.ReadDir(dir)
	var l Listing
	for _, e := range entries {
		name := e.Name()
		if _, ok := segmentBase(strings.TrimSuffix(name, swapSuffix)); ok {
			l.HasSegments = true
		} else if inactiveName.MatchString(name) {
			l.Inactive = append(l.Inactive, name)
		} else if _, _, ok := SplitName(name); ok && (e.IsDir() || e.Type() == fs.ModeSymlink) {
			l.Partitions = append(l.Partitions, name)
		}
	}
	return l, err
}

// LogStarts returns the checkpointed log start offsets of a log directory by partition name. The file is optional.
func LogStarts(dir string) (map[string]int64, error) {
	return optional(ReadOffsets(filepath.Join(dir, "log-start-offset-checkpoint")))
}

// optional drops the error of a file that does not exist.
func optional[T any](v T, err error) (T, error) {
	if errors.Is(err, fs.ErrNotExist) {
		return v, nil
	}
	return v, err
}
