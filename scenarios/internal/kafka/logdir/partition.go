package logdir

import (
	"errors"
	"fmt"
	"io"
	"math"
	"os"
	"path/filepath"
	"strconv"
	"strings"

	"mirrorsim/model/disk"
	"mirrorsim/model/record"
)

const (
	cleanedSuffix = ".cleaned"
	swapSuffix    = ".swap"
	deletedSuffix = ".deleted"
	epochsFile    = "leader-epoch-checkpoint"
	metadataFile  = "partition.metadata"
)

// Segment is one log segment file.
type Segment struct {
	Path string
	Base int64 // base offset, from the file name
	Size int64 // in bytes, when the partition was opened; later appends are not read
}

// Partition is one replica's directory.
type Partition struct {
	Dir      string
	TopicID  string       // as Kafka prints it; "" without partition.metadata
	Epochs   []disk.Epoch // empty without leader-epoch-checkpoint
	Segments []Segment    // by base offset
	// CleaningAt is how far the files of a cleaner's pass show it to have come, or 0. A pass replaces the segments from the first on,
	// a group at a time, and only then writes cleaner-offset-checkpoint.
	CleaningAt int64
}

// Open lists the segments in a partition directory and reads its metadata files. It keeps no file open. The error joins
// one error per bad file, and the partition has everything else.
func Open(dir string) (*Partition, error) {
	segments, cleaningAt, errs := listSegments(dir)
	topicID, idErr := optional(ReadTopicID(dir))
	epochs, epochsErr := optional(ReadEpochs(filepath.Join(dir, epochsFile)))
	return &Partition{dir, topicID, epochs, segments, cleaningAt}, errors.Join(append(errs, idErr, epochsErr)...)
}

// Tail returns the latest leader epoch, or -1, and the log end offset. It reads only the last segment that has a batch, up
// to any corruption.
func (p *Partition) Tail() (epoch int32, end int64) {
	epoch = -1
	for i := len(p.Segments); i > 0 && epoch < 0; i-- {
		end = max(end, p.Segments[i-1].Base) // an empty segment still fixes the log end
		_ = each(p.Segments[i-1:i], func(b *Batch) error { epoch, end = b.LeaderEpoch, max(end, b.Last+1); return nil })
	}
	if n := len(p.Epochs); n > 0 {
		epoch = max(epoch, p.Epochs[n-1].Epoch)
	}
	return epoch, end
}

// ReadAll returns every batch in a partition directory as a batch of the model. It fails at the first corrupt batch.
func ReadAll(dir string) ([]*record.Batch, error) {
	p, err := Open(dir)
	if err != nil {
		return nil, err
	}
	var batches []*record.Batch
	err = each(p.Segments, func(b *Batch) error {
		decoded, _, err := record.DecodeV2(b.Bytes)
		if err != nil {
			return b.corrupt("%v", err)
		}
		batches = append(batches, decoded)
		return nil
	})
	return batches, err
}

// each visits batches until the first error.
func each(segments []Segment, visit func(*Batch) error) error {
	r := NewReader(segments, Position{})
	defer r.Close()
	for {
		b, err := r.Next()
		if errors.Is(err, io.EOF) {
			return nil
		}
		if err == nil {
			err = visit(b)
		}
		if err != nil {
			return err
		}
	}
}

func segmentBase(name string) (int64, bool) {
	digits, ok := strings.CutSuffix(name, ".log")
	if !ok || len(digits) != 20 {
		return 0, false
	}
	base, err := strconv.ParseUint(digits, 10, 63)
	return int64(base), err == nil
}

// listSegments returns the live segments, without .deleted and .cleaned files, and the Partition.CleaningAt that those show.
//
// A .swap file is the cleaner's finished replacement for a run of segments, which are deleted in order. While the first
// of them exists they are all intact and the .swap file is ignored. After that it replaces those it overlaps.
func listSegments(dir string) (segments []Segment, cleaningAt int64, errs []error) {
	entries, err := os.ReadDir(dir) // sorted by name: by base offset, .log before .log.swap
	if err != nil {
		return nil, 0, []error{err}
	}
	names := map[string]bool{}
	for _, e := range entries {
		names[e.Name()] = true
	}
	var next int64
	for _, e := range entries {
		name, swap := strings.CutSuffix(e.Name(), swapSuffix)
		// A broker renames a segment's log before its indexes.
		if stem, isIndex := strings.CutSuffix(e.Name(), ".index"); isIndex && !names[stem+".log"] && !names[stem+".log"+deletedSuffix] {
			errs = append(errs, fmt.Errorf("%s.log is missing, but its index is there", filepath.Join(dir, stem)))
		}
		base, ok := segmentBase(name)
		if !ok || base < next {
			continue
		}
		path := filepath.Join(dir, e.Name())
		info, err := os.Stat(path)
		if err == nil && (!info.Mode().IsRegular() || info.Size() > math.MaxInt32) {
			err = fmt.Errorf("%s: not a regular file below Kafka's limit of 2 GiB", path)
		}
		if err != nil {
			errs = append(errs, err)
			continue
		}
		s := Segment{path, base, info.Size()}
		segments, next = append(segments, s), base+1
		if swap {
			// An error here recurs when the caller reads the segment.
			_ = each([]Segment{s}, func(b *Batch) error { next = b.Last + 1; return nil })
		}
	}
	return segments, cleaningProgress(segments, names), errs
}

// cleaningProgress returns the start of the group that the cleaner is rewriting, or the end of the last group that it has replaced.
// A replacement has the name of the group's first segment, which stays as a .deleted file for a minute.
func cleaningProgress(segments []Segment, names map[string]bool) (offset int64) {
	for i := 0; i+1 < len(segments); i++ { // the cleaner leaves the active segment alone
		switch name := filepath.Base(segments[i].Path); {
		case strings.HasSuffix(name, swapSuffix) || names[name+deletedSuffix]:
			offset = segments[i+1].Base
		case names[name+cleanedSuffix] || names[name+swapSuffix]:
			offset = segments[i].Base
		}
	}
	return offset
}
