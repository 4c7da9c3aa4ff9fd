package logdir

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strconv"
	"strings"

	"mirrorsim/model/disk"
	"mirrorsim/scenarios/textfile"
)

// Unknown is the value of an offset that no checkpoint file has.
const Unknown = -1

const highWatermarksFile = "replication-offset-checkpoint"

// Checkpoints are the offsets that a log directory records for one replica. A running broker writes them periodically.
type Checkpoints struct {
	LogStart      int64 // recorded only if it is above the first segment's base offset, or the topic is tiered
	HighWatermark int64
	RecoveryPoint int64 // the log was flushed up to here
	Cleaned       int64 // the cleaner has compacted the log up to here; 0 if its file exists and has no entry
	CleanShutdown bool  // the broker will start without recovering its logs
}

// ReadCheckpoints reads a log directory's checkpoint files, and returns a lookup by partition name.
func ReadCheckpoints(dir string) (_ func(name string) Checkpoints, errs []error) {
	read := func(file string, unlisted int64) func(string) int64 {
		offsets, err := optional(readOffsets(filepath.Join(dir, file)))
		if err != nil {
			errs = append(errs, err)
		}
		if offsets == nil {
			unlisted = Unknown
		}
		return func(name string) int64 {
			if offset, ok := offsets[name]; ok {
				return offset
			}
			return unlisted
		}
	}
	start, watermark := read("log-start-offset-checkpoint", Unknown), read(highWatermarksFile, Unknown)
	flushed, cleaned := read("recovery-point-offset-checkpoint", Unknown), read("cleaner-offset-checkpoint", 0)
	clean := exists(filepath.Join(dir, ".kafka_cleanshutdown"))
	return func(name string) Checkpoints {
		return Checkpoints{start(name), watermark(name), flushed(name), cleaned(name), clean}
	}, errs
}

// ReadEpochs reads a leader-epoch-checkpoint file. The entries are in the file's order.
func ReadEpochs(path string) ([]disk.Epoch, error) {
	var epochs []disk.Epoch
	err := readCheckpoint(path, "EPOCH OFFSET", func(fields []string) bool {
		epoch, epochErr := strconv.ParseUint(fields[0], 10, 31)
		start, startErr := strconv.ParseUint(fields[1], 10, 63)
		epochs = append(epochs, disk.Epoch{Epoch: int32(epoch), Start: int64(start)})
		return epochErr == nil && startErr == nil
	})
	if err != nil {
		return nil, err
	}
	return epochs, nil
}

// readOffsets reads an offset checkpoint, such as log-start-offset-checkpoint. The keys are names like "orders-0".
func readOffsets(path string) (map[string]int64, error) {
	offsets := map[string]int64{}
	err := readCheckpoint(path, "TOPIC PARTITION OFFSET", func(fields []string) bool {
		_, indexErr := strconv.ParseUint(fields[1], 10, 31)
		offset, offsetErr := strconv.ParseInt(fields[2], 10, 64)
		offsets[fields[0]+"-"+fields[1]] = offset
		return indexErr == nil && offsetErr == nil
	})
	if err != nil {
		return nil, err
	}
	return offsets, nil
}

// readCheckpoint reads Kafka's CheckpointFile format: a version, a count, then one entry of the given form per line.
// An empty file has no entries: a broker creates the file before it first writes it.
func readCheckpoint(path, form string, entry func(fields []string) bool) error {
	data, err := ReadFile(path, 32<<20)
	if err != nil {
		return err
	}
	width := len(strings.Fields(form))
	var line, declared, found int
	for raw := range strings.Lines(string(textfile.ToUTF8(data))) {
		line++
		text := strings.TrimSpace(raw)
		ok, want := true, form
		switch {
		case line == 1:
			ok, want = text == "0", "checkpoint version 0"
		case line == 2:
			declared, err = strconv.Atoi(text)
			ok, want = err == nil && declared <= 1e6, "the number of entries, at most a million"
		case text != "" && found >= declared:
			ok, want = false, fmt.Sprintf("the end of the file after %d entries", declared)
		case text != "":
			fields := strings.Fields(text)
			ok = len(fields) == width && entry(fields)
			found++
		}
		if !ok {
			return fmt.Errorf("%s:%d: expected %s, found %.40q", path, line, want, text)
		}
	}
	if found != declared {
		return fmt.Errorf("%s:2: expected %d entries, found %d", path, declared, found)
	}
	return nil
}

// ReadTopicID returns the topic id in a partition directory's partition.metadata, or "" if the file is empty.
func ReadTopicID(dir string) (string, error) {
	path := filepath.Join(dir, metadataFile)
	text, err := ReadFile(path, 128)
	_, id, ok := strings.Cut(string(text), "topic_id:")
	if !ok && len(text) > 0 {
		return "", fmt.Errorf("%s: expected a topic_id line, found %.40q", path, text)
	}
	return strings.TrimSpace(id), err
}

// ReadFile returns a file's contents. It refuses more than limit bytes, and pipes and devices, which could block forever.
func ReadFile(path string, limit int64) ([]byte, error) {
	f, err := openRegular(path, limit)
	if err != nil {
		return nil, err
	}
	defer func() { _ = f.Close() }()
	return io.ReadAll(io.LimitReader(f, limit))
}

func openRegular(path string, limit int64) (*os.File, error) {
	if info, err := os.Stat(path); err == nil && (!info.Mode().IsRegular() || info.Size() > limit) {
		return nil, fmt.Errorf("%s: not a regular file of at most %d bytes", path, limit)
	}
	return os.Open(path)
}

func exists(path string) bool {
	_, err := os.Lstat(path)
	return err == nil
}

// optional drops the error of a file that does not exist.
func optional[T any](v T, err error) (T, error) {
	if errors.Is(err, fs.ErrNotExist) {
		return v, nil
	}
	return v, err
}
