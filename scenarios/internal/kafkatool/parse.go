package kafkatool

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

var (
	topicLine  = regexp.MustCompile(`(?m)^\s*Topic:\s*\S+\s.*Partition(Count)?:`)
	offsetLine = regexp.MustCompile(`(?m)^[ \t]*([\w.-]{1,249}):(\d+):(-1|\d*)\s*$`)
	groupHead  = regexp.MustCompile(`(?m)^\s*GROUP\s+TOPIC\s+PARTITION\s.*CURRENT-OFFSET`)
	topicField = regexp.MustCompile(`(?:^|\s)((?:Adding |Removing )?[A-Z][A-Za-z]*):`)
	topicName  = regexp.MustCompile(`^[\w.-]{1,249}$`)

	// chatter is what a saved terminal session holds besides the output: prompts, comments, log lines and harmless warnings.
	chatter = regexp.MustCompile(`^($|[#$] |#$|\[\d{4}-|SLF4J|log4j|Picked up |Warning: |WARN|Consumer group '|Skip getting offsets)`)
)

var (
	colour = regexp.MustCompile(`\x1b\[[0-9;]*[mK]`)
	blanks = strings.NewReplacer("\u00a0", " ", "\r", "\n")
)

// plain removes what a terminal or a web page adds to copied text.
func plain(text string) string { return blanks.Replace(colour.ReplaceAllString(text, "")) }

// parserFor returns the parser for the lines of a file, given its lower-case name and its first bytes, or nil.
func (c *Cluster) parserFor(name string, head []byte) func(line string) error {
	switch {
	case bytes.IndexByte(head, 0) >= 0:
	case topicLine.Match(head):
		allocate(&c.Topics)
		return c.parseTopic
	case groupHead.Match(head), strings.Contains(name, "group") && !strings.Contains(name, "stderr") && len(bytes.TrimSpace(head)) == 0:
		allocate(&c.Groups)
		return (&groupTable{cluster: c}).parse
	case offsetLine.Match(head):
		return func(line string) error { return c.parseOffset(name, line) }
	}
	return nil
}

func allocate[K comparable, V any](m *map[K]V) {
	if *m == nil {
		*m = map[K]V{}
	}
}

// number parses a non-negative integer of at most that many bits.
func number(what, text string, bits int) (int64, error) {
	n, err := strconv.ParseUint(text, 10, bits)
	if err != nil {
		return 0, fmt.Errorf("%s must be a whole number below 2^%d, not %.20q", what, bits, text)
	}
	return int64(n), nil
}

// Widths of numbers.
const (
	indexBits  = 20
	brokerBits = 31
	offsetBits = 53
)

func partitionOffset(topic, index, offset string) (Partition, int64, error) {
	i, indexErr := number("the partition", index, indexBits)
	n, err := number("the offset", offset, offsetBits)
	return Partition{topic, int(i)}, n, cmp.Or(indexErr, err)
}

// put adds an offset. Two different ones for a partition mean that output from two clusters or times is mixed.
func put(offsets map[Partition]int64, topic, index, offset string) error {
	p, n, err := partitionOffset(topic, index, offset)
	if err != nil {
		return err
	}
	if old, ok := offsets[p]; ok && old != n {
		return fmt.Errorf("an earlier line or file gives offset %d", old)
	}
	offsets[p] = n
	return nil
}

func (c *Cluster) parseOffset(file, line string) error {
	m, offsets := offsetLine.FindStringSubmatch(line), &c.Latest
	switch earliest := strings.Contains(file, "earliest"); {
	case earliest == strings.Contains(file, "latest"):
		return errors.New(`the name of a kafka-get-offsets file must contain either "earliest" or "latest"`)
	case m == nil:
		return errors.New("expected TOPIC:PARTITION:OFFSET")
	case m[3] == "" || m[3] == "-1": // the broker did not know
		return nil
	case earliest:
		offsets = &c.Earliest
	}
	allocate(offsets)
	return put(*offsets, m[1], m[2], m[3])
}

// fields splits a line of kafka-topics at its labels, so that tabs may have become spaces.
func fields(line string) map[string]string {
	found, end := map[string]string{}, len(line)
	for _, m := range slices.Backward(topicField.FindAllStringSubmatchIndex(line, -1)) {
		found[line[m[2]:m[3]]], end = strings.TrimSpace(line[m[1]:end]), m[0]
	}
	return found
}

func (c *Cluster) parseTopic(line string) error {
	f := fields(line)
	_, header := f["PartitionCount"]
	if _, complete := f["Isr"]; !topicName.MatchString(f["Topic"]) || !header && !complete {
		return errors.New("expected a line of kafka-topics --describe")
	}
	t := c.Topics[f["Topic"]]
	if t == nil {
		t = &Topic{Configs: map[string]string{}, Partitions: map[int]Assignment{}}
		c.Topics[f["Topic"]] = t
	}
	if header {
		return t.parseHeader(f)
	}
	index, indexErr := number("Partition", f["Partition"], indexBits)
	replicas, replicasErr := brokers("Replicas", f["Replicas"])
	isr, err := brokers("Isr", f["Isr"])
	a := Assignment{-1, replicas, isr}
	if f["Leader"] != "none" && f["Leader"] != "-1" && err == nil {
		a.Leader, err = number("Leader", f["Leader"], brokerBits)
	}
	if err := cmp.Or(indexErr, replicasErr, err); err != nil {
		return err
	}
	if len(replicas) == 0 || a.Leader >= 0 && !slices.Contains(isr, a.Leader) ||
		slices.ContainsFunc(isr, func(b int64) bool { return !slices.Contains(replicas, b) }) {
		return errors.New("the leader must be in the ISR, and the ISR among the replicas")
	}
	t.Partitions[int(index)], t.Count = a, max(t.Count, int(index)+1)
	return nil
}

func (t *Topic) parseHeader(f map[string]string) error {
	n, err := number("PartitionCount", f["PartitionCount"], indexBits)
	t.ID, t.Count = f["TopicId"], max(t.Count, int(n))
	last := ""
	for entry := range strings.SplitSeq(f["Configs"], ",") {
		if key, value, ok := strings.Cut(entry, "="); ok {
			t.Configs[key], last = value, key
		} else if last != "" { // a list, as in cleanup.policy=compact,delete
			t.Configs[last] += "," + entry
		}
	}
	return err
}

func brokers(what, text string) (ids []int64, err error) {
	for word := range strings.FieldsFuncSeq(text, func(r rune) bool { return r == ',' || r == ' ' }) {
		n, err := number("a broker in "+what, word, brokerBits)
		if err != nil {
			return nil, err
		}
		ids = append(ids, n)
	}
	return ids, nil
}

// groupTable parses kafka-consumer-groups --describe. Each group has its own header, whose columns depend on version and flags.
type groupTable struct {
	cluster *Cluster
	columns []string
}

var countCell = regexp.MustCompile(`^(-|-?\d+)$`)

func (t *groupTable) parse(line string) error {
	cells := strings.Fields(line)
	if groupHead.MatchString(line) {
		t.columns = cells
		return nil
	}
	// A group id may contain spaces. It ends where the numeric columns, PARTITION to LAG, line up.
	lag := slices.Index(t.columns, "LAG")
	for lag > 2 && len(cells) > lag && slices.ContainsFunc(cells[2:lag+1], func(c string) bool { return !countCell.MatchString(c) }) {
		cells = append([]string{cells[0] + " " + cells[1]}, cells[2:]...)
	}
	offset := slices.Index(t.columns, "CURRENT-OFFSET")
	if offset < 0 || lag < offset || len(cells) <= lag+1 {
		return errors.New("expected a row of kafka-consumer-groups --describe below its header")
	}
	g := t.cluster.Groups[cells[0]]
	if g == nil {
		g = &Group{Offsets: map[Partition]int64{}}
		t.cluster.Groups[cells[0]] = g
	}
	g.Active = g.Active || cells[lag+1] != "-" // CONSUMER-ID
	if end := slices.Index(t.columns[:lag], "LOG-END-OFFSET"); end >= 0 && !strings.HasPrefix(cells[end], "-") {
		p, n, err := partitionOffset(cells[1], cells[2], cells[end])
		if err != nil {
			return err
		}
		allocate(&t.cluster.GroupEnds)
		t.cluster.GroupEnds[p] = append(t.cluster.GroupEnds[p], n)
	}
	if cells[offset] == "-" {
		return nil
	}
	return put(g.Offsets, cells[1], cells[2], cells[offset])
}
