package kafkalog

import (
	"bufio"
	"fmt"
	"io"
	"os"
	"strconv"
	"strings"

	"mirrorsim/model/disk"
)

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

// ReadOffsets reads an offset checkpoint, such as log-start-offset-checkpoint. The keys are names like "orders-0".
func ReadOffsets(path string) (map[string]int64, error) {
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
	f, err := openRegular(path)
	if err != nil {
		return err
	}
	defer closeInput(f)
	width := len(strings.Fields(form))
	var line, declared, found int
	lines := bufio.NewScanner(f)
	for lines.Scan() {
		line++
		text := strings.TrimSpace(lines.Text())
		ok, want := true, form
		switch {
		case line == 1:
			ok, want = text == "0", "checkpoint version 0"
		case line == 2:
			declared, err = strconv.Atoi(text)
			ok, want = err == nil, "the number of entries"
		case text != "":
			fields := strings.Fields(text)
			ok = len(fields) == width && entry(fields)
			found++
		}
		if !ok {
			return fmt.Errorf("%s:%d: expected %s, found %.40q", path, line, want, text)
		}
	}
	if err := lines.Err(); err != nil {
		return fmt.Errorf("%s:%d: %w", path, line+1, err)
	}
	if found != declared {
		return fmt.Errorf("%s:2: expected %d entries, found %d", path, declared, found)
	}
	return nil
}

// readTopicID returns the topic id in a partition.metadata file, or "" if it has none.
func readTopicID(path string) (string, error) {
	f, err := openRegular(path)
	if err != nil {
		return "", err
	}
	defer closeInput(f)
	text, err := io.ReadAll(io.LimitReader(f, 128))
	_, id, _ := strings.Cut(string(text), "topic_id:")
	return strings.TrimSpace(id), err
}

// openRegular refuses pipes and devices, which could block forever.
func openRegular(path string) (*os.File, error) {
	if info, err := os.Stat(path); err == nil && !info.Mode().IsRegular() {
		return nil, fmt.Errorf("%s: not a regular file", path)
	}
	return os.Open(path)
}

// closeInput closes a file that was only read, so an error cannot lose data.
func closeInput(f *os.File) { _ = f.Close() }
