package kafkatool

import (
	"bufio"
	"bytes"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"

	"mirrorsim/model/disk"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/kafkalog"
)

// Cluster is what the tools printed about one cluster. A nil map means that no such output was found.
type Cluster struct {
	Topics           map[string]*Topic
	Earliest, Latest map[Partition]int64
	Groups           map[string]*Group
	GroupEnds        map[Partition][]int64 // the LOG-END-OFFSET of each row of kafka-consumer-groups
	Epochs           map[Partition][]disk.Epoch
	Skipped          []string // files in the given directories that hold none of this
}

// Partition names a partition.
type Partition struct {
	Topic string
	Index int
}

// String returns the name that Kafka prints, such as orders-0.
func (p Partition) String() string { return fmt.Sprintf("%s-%d", p.Topic, p.Index) }

// Topic is a topic as kafka-topics describes it.
type Topic struct {
	ID         string
	Count      int // PartitionCount
	Configs    map[string]string
	Partitions map[int]Assignment
}

// Assignment is the replicas of a partition.
type Assignment struct {
	Leader        int64 // -1: none
	Replicas, ISR []int64
}

// Group is a consumer group.
type Group struct {
	Active  bool // it has a member
	Offsets map[Partition]int64
}

const (
	checkpointName = "leader-epoch-checkpoint"
	sniffBytes     = 64 << 10 // of a file, to recognise the tool
	maxLine        = 1 << 20
)

// Read reads files and directories. A directory may hold tool output, partition directories, or both. Files are recognised by
// content, except that the name of kafka-get-offsets output must contain "earliest" or "latest", and that of empty
// kafka-consumer-groups output "group".
func Read(paths []string) (*Cluster, error) {
	c := &Cluster{Epochs: map[Partition][]disk.Epoch{}}
	for _, path := range paths {
		info, err := os.Stat(path)
		switch {
		case err != nil:
		case info.IsDir():
			err = c.readDirectory(path)
		default:
			if err = c.readFile(path); slices.Contains(c.Skipped, path) {
				err = &format.SyntaxError{File: path, Line: 1, Message: "not the output of a known tool",
					Want: []string{"kafka-topics --describe", "kafka-get-offsets", "kafka-consumer-groups --describe"}}
			}
		}
		if err != nil {
			return nil, err
		}
	}
	return c, nil
}

func (c *Cluster) readDirectory(dir string) error {
	entries, err := os.ReadDir(dir)
	if err != nil {
		return err
	}
	for _, e := range entries {
		path := filepath.Join(dir, e.Name())
		if _, _, ok := kafkalog.SplitName(e.Name()); ok && isFile(filepath.Join(path, checkpointName)) {
			path = filepath.Join(path, checkpointName)
		}
		if isFile(path) {
			if err := c.readFile(path); err != nil {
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
func (c *Cluster) readCheckpoint(path string) error {
	topic, index, ok := kafkalog.SplitName(filepath.Base(filepath.Dir(path)))
	if !ok {
		return fmt.Errorf("%s: a checkpoint must be in a directory named after its partition, such as orders-0", path)
	}
	epochs, err := kafkalog.ReadEpochs(path)
	if err != nil || len(epochs) == 0 {
		return err
	}
	for i := 1; i < len(epochs); i++ {
		if epochs[i].Epoch <= epochs[i-1].Epoch || epochs[i].Start < epochs[i-1].Start {
			return &format.SyntaxError{File: path, Line: i + 3, Message: "epochs and offsets must ascend"}
		}
	}
	p := Partition{topic, int(index)}
	if old := c.Epochs[p]; old == nil || old[len(old)-1].Epoch < epochs[len(epochs)-1].Epoch {
		c.Epochs[p] = epochs
	}
	return nil
}

// readFile reads UTF-8, or UTF-16 with a byte order mark as PowerShell writes it.
func (c *Cluster) readFile(path string) error {
	if filepath.Base(path) == checkpointName {
		return c.readCheckpoint(path)
	}
	f, err := os.Open(path)
	if err != nil {
		return err
	}
	defer func() { _ = f.Close() }()
	text := bufio.NewReaderSize(transform.NewReader(f, unicode.BOMOverride(transform.Nop)), sniffBytes)
	head, err := text.Peek(sniffBytes)
	if err != nil && err != io.EOF {
		return fmt.Errorf("%s: %w", path, err)
	}
	parse := c.parserFor(strings.ToLower(filepath.Base(path)), []byte(plain(string(head))))
	if parse == nil {
		c.Skipped = append(c.Skipped, path)
		return nil
	}
	if bytes.Contains(head, []byte("\r")) && !bytes.Contains(head, []byte("\n")) {
		return &format.SyntaxError{File: path, Line: 1, Message: "lines end in CR alone", Want: []string{"LF", "CRLF"}}
	}
	lines, number := bufio.NewScanner(text), 1
	lines.Buffer(nil, maxLine)
	for ; lines.Scan(); number++ {
		if line := strings.TrimSpace(plain(lines.Text())); !chatter.MatchString(line) {
			if err := parse(line); err != nil {
				return &format.SyntaxError{File: path, Line: number, Word: fmt.Sprintf("%.60s", line), Message: err.Error()}
			}
		}
	}
	if err := lines.Err(); err != nil {
		return &format.SyntaxError{File: path, Line: number, Message: err.Error()}
	}
	return nil
}
