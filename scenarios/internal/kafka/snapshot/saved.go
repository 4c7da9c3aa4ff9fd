package snapshot

import (
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"

	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/kafka/logdir"
	"mirrorsim/scenarios/textfile"
)

// This file reads the saved output of kafka-topics --describe, kafka-get-offsets, kafka-consumer-groups --describe,
// kafka-streams-groups --describe and kafka-cluster-mirrors --describe, and the leader-epoch-checkpoint files of a cluster,
// into a snapshot.
//
// # Omissions in saved output
//
//   - kafka-consumer-groups omits streams groups. That is an unknown in the plan, until the output of "kafka-streams-groups --describe
//     --all-groups --verbose" is added.
//   - kafka-streams-groups omits groups without members, and the offsets of repartition topics. That is an unknown too. A listed streams
//     group counts as active, and its missing offsets are unknown.
//   - Share groups are an unknown if the cluster has __share_group_state.
//   - A config that kafka-topics does not print is taken to have Kafka's default. A missing retention.ms gets a note; compare
//     "kafka-configs --describe --all" on both clusters.
//
// Prompts and other text are skipped, a tool's error message becomes an unknown, and a damaged row is refused. So are counts that leave
// over 1,000 partitions without a row. Where files disagree about a log end, the highest counts.
//
// # Shortened names
//
// The table of kafka-cluster-mirrors shortens a topic's name to 40 characters and a mirror's to 30, as ...SUFFIX. A topic's name is
// restored from the cluster's topics; if several fit, its state is not known. A mirror's name is restored from JSON output of the same
// cluster. If no full name fits, the plan keeps the short one with a note. If several fit, it is an unknown.

// reader fills a snapshot.
type reader struct {
	*Cluster
	at      format.SyntaxError            // the file and line that is being read
	counted map[string]format.SyntaxError // by topic, the line that gave its partition count
}

const (
	checkpointName = "leader-epoch-checkpoint"
	sniffBytes     = 64 << 10 // of a file, to recognise the tool
	maxLine        = 1 << 20
	maxFileBytes   = 1 << 30
	maxJSONBytes   = 128 << 20 // lower, because JSON is read whole
	maxRemarks     = 100_000   // lines of a cluster's files that are not rows
	maxEpochs      = 10_000    // of a partition
	maxWords       = 1000      // of a broker list or a group id
)

var errUnknownFile = errors.New("not the output of a known tool")

// ReadSaved reads files and directories. A directory may hold tool output, partition directories, or both. Files are recognised by
// content, except that the name of kafka-get-offsets output must contain "earliest" or "latest", and that of empty
// kafka-consumer-groups output "group" but not "streams".
func ReadSaved(paths []string) (*Cluster, error) {
	c := &reader{Cluster: &Cluster{}, counted: map[string]format.SyntaxError{}}
	for _, path := range paths {
		info, err := os.Stat(path)
		switch {
		case err != nil:
		case info.IsDir():
			err = c.readDirectory(path)
		default:
			if err = c.readFile(path); err == errUnknownFile {
				err = &format.SyntaxError{File: path, Line: 1, Message: err.Error(),
					Want: []string{"kafka-topics --describe", "kafka-get-offsets", "kafka-consumer-groups --describe",
						"kafka-streams-groups --describe", "kafka-cluster-mirrors --describe"}}
			} else if undecodable, ok := errors.AsType[*textfile.Error](err); ok {
				err = &format.SyntaxError{File: path, Line: undecodable.Line, Message: undecodable.Message}
			}
		}
		if err != nil {
			return nil, err
		}
	}
	if topic, err := c.CheckCounts(); err != nil {
		return nil, &format.SyntaxError{File: c.counted[topic].File, Line: c.counted[topic].Line, Message: err.Error()}
	}
	return c.Cluster, nil
}

func (c *reader) readDirectory(dir string) error {
	entries, err := os.ReadDir(dir)
	if err != nil {
		return err
	}
	for _, e := range entries {
		path := filepath.Join(dir, e.Name())
		if _, _, ok := logdir.SplitName(e.Name()); ok && isFile(filepath.Join(path, checkpointName)) {
			path = filepath.Join(path, checkpointName)
		}
		if isFile(path) {
			if err := c.readFile(path); errors.Is(err, errUnknownFile) {
				c.Notes = append(c.Notes, Remark{Subject: e.Name(), Text: "skipped, " + errUnknownFile.Error()})
			} else if err != nil {
				return err
			}
		}
	}
	return nil
}

func isFile(path string) bool {
	info, err := os.Stat(path)
	return err == nil && info.Mode().IsRegular()
}

// readCheckpoint keeps the most recent history where several replicas of a partition are given.
func (c *reader) readCheckpoint(path string) error {
	topic, index, ok := logdir.SplitName(filepath.Base(filepath.Dir(path)))
	if !ok {
		return fmt.Errorf("%s: a checkpoint must be in a directory named after its partition, such as orders-0", path)
	}
	epochs, err := logdir.ReadEpochs(path)
	if err != nil || len(epochs) == 0 {
		return err
	}
	for i := 1; i < len(epochs); i++ {
		if epochs[i].Epoch <= epochs[i-1].Epoch || epochs[i].Start < epochs[i-1].Start || i == maxEpochs {
			return &format.SyntaxError{
				File:    path,
				Line:    i + 3,
				Message: fmt.Sprint("epochs and offsets must ascend, in at most ", maxEpochs, " entries"),
			}
		}
	}
	allocate(&c.Epochs)
	p := Partition{Topic: topic, Index: int(index)}
	if old := c.Epochs[p]; old == nil || old[len(old)-1].Epoch < epochs[len(epochs)-1].Epoch {
		c.Epochs[p] = epochs
	}
	return nil
}

// readFile reads UTF-8, or UTF-16 with a byte order mark as PowerShell writes it.
func (c *reader) readFile(path string) error {
	if filepath.Base(path) == checkpointName {
		return c.readCheckpoint(path)
	}
	f, err := os.Open(path)
	if err != nil {
		return err
	}
	defer func() { _ = f.Close() }()
	text := bufio.NewReaderSize(textfile.Text(f), sniffBytes)
	head, err := text.Peek(sniffBytes)
	undecodable, hasNUL := errors.AsType[*textfile.Error](err)
	if err != nil && err != io.EOF && !hasNUL {
		return fmt.Errorf("%s: %w", path, err)
	}
	if findMirrorJSON(plainJSON(head)) >= 0 {
		return c.parseMirrorJSON(path, textfile.Limit(text, textfile.Size(f), maxJSONBytes))
	}
	parse := c.parserFor(strings.ToLower(filepath.Base(path)), []byte(plain(string(head))))
	if parse == nil && hasNUL {
		return errors.Join(errUnknownFile, undecodable) // a directory may hold binary files, which are skipped
	} else if parse == nil {
		return errUnknownFile
	}
	if bytes.Contains(head, []byte("\r")) && !bytes.Contains(head, []byte("\n")) {
		return &format.SyntaxError{File: path, Line: 1, Message: "lines end in CR alone", Want: []string{"LF", "CRLF"}}
	}
	lines, number := bufio.NewScanner(textfile.Limit(text, textfile.Size(f), maxFileBytes)), 1
	lines.Buffer(nil, maxLine)
	lines.Split(func(data []byte, atEOF bool) (int, []byte, error) {
		if atEOF && !bytes.ContainsAny(data, "\r\n") && offsetLine.Match(data) { // a row with fewer digits is still a valid row
			c.Gap(fmt.Sprint(path, ":", number), "the file ends without a newline, so its last offset may be cut short: save it again")
		}
		return bufio.ScanLines(data, atEOF)
	})
	for ; lines.Scan() && lines.Err() == nil; number++ { // after a read error, Scan still yields the partial line
		line := strings.TrimSpace(plain(lines.Text()))
		c.at.File, c.at.Line = path, number
		if err := c.readLine(parse, fmt.Sprint(path, ":", number), line); err != nil {
			return &format.SyntaxError{File: path, Line: number, Word: fmt.Sprintf("%.60s", line), Message: err.Error()}
		}
		if len(c.Notes)+len(c.Gaps) > maxRemarks {
			return &format.SyntaxError{File: path, Line: number, Message: fmt.Sprint("more than ", maxRemarks, " lines are not rows of a tool")}
		}
	}
	if err := lines.Err(); errors.Is(err, bufio.ErrTooLong) {
		return &format.SyntaxError{File: path, Line: number, Message: fmt.Sprintf("the line is longer than %d MiB", maxLine>>20)}
	} else if err != nil {
		return &format.SyntaxError{File: path, Line: number, Message: err.Error()}
	}
	return nil
}
