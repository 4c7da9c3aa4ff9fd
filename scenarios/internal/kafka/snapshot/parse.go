package snapshot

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
	groupHead  = regexp.MustCompile(`(?m)^\s*GROUP\s+TOPIC\s+PARTITION\s.*(CURRENT-OFFSET|OFFSET-LAG)`)
	topicField = regexp.MustCompile(`(?:^|\s)((?:Adding |Removing )?[A-Z][A-Za-z]*):`)
	topicName  = regexp.MustCompile(`^[\w.-]{1,249}$`)
)

var (
	colour = regexp.MustCompile(`\x1b\[[0-9;]*[mK]`)
	blanks = strings.NewReplacer("\u00a0", " ", "\r", "\n")
)

// plain removes what a terminal or a web page adds to copied text.
func plain(text string) string { return blanks.Replace(colour.ReplaceAllString(text, "")) }

// parserFor returns the parser for the lines of a file, given its lower-case name and its first bytes, or nil.
func (c *reader) parserFor(name string, head []byte) func(line string) error {
	// A tool that has nothing to print, or fails, leaves a file that only its name identifies.
	rowless := !strings.Contains(name, "stderr") && (len(bytes.TrimSpace(head)) == 0 || failure.Match(head))
	switch {
	case bytes.IndexByte(head, 0) >= 0:
	case topicLine.Match(head):
		allocate(&c.Topics)
		return c.parseTopic
	case mirrorHead.Match(head):
		allocate(&c.States)
		return (&mirrorTable{cluster: c}).parse
	case groupHead.Match(head), streamsStatus.Match(head):
		return (&groupTable{cluster: c}).parse
	case rowless && strings.Contains(name, "group"):
		if strings.Contains(name, "streams") {
			allocate(&c.StreamsGroups)
		} else {
			allocate(&c.Groups)
		}
		return (&groupTable{cluster: c}).parse
	case offsetLine.Match(head), rowless && strings.Contains(name, "earliest") != strings.Contains(name, "latest"):
		return c.offsetParser(name)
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
	return Partition{Topic: topic, Index: int(i)}, n, cmp.Or(indexErr, err)
}

// conflict is the error for two offsets of a partition, which mean that output from two clusters or times is mixed.
func conflict(old int64) error { return fmt.Errorf("an earlier line or file gives offset %d", old) }

func (c *reader) offsetParser(file string) func(string) error {
	offsets, earliest := &c.Latest, strings.Contains(file, "earliest")
	if earliest {
		offsets = &c.Earliest
	}
	allocate(offsets)
	return func(line string) error {
		m := offsetLine.FindStringSubmatch(line)
		switch {
		case m == nil:
			return notRow("TOPIC:PARTITION:OFFSET")
		case earliest == strings.Contains(file, "latest"):
			return errors.New(`the name of a kafka-get-offsets file must contain either "earliest" or "latest"`)
		case m[3] == "" || m[3] == "-1": // the broker did not know
			return nil
		}
		p, n, err := partitionOffset(m[1], m[2], m[3])
		if old, ok := (*offsets)[p]; ok && old != n && err == nil {
			return conflict(old)
		}
		(*offsets)[p] = n
		return err
	}
}

// fields splits a line of kafka-topics at its labels, so that tabs may have become spaces.
func fields(line string) map[string]string {
	found, end := map[string]string{}, len(line)
	for _, m := range slices.Backward(topicField.FindAllStringSubmatchIndex(line, -1)) {
		found[line[m[2]:m[3]]], end = strings.TrimSpace(line[m[1]:end]), m[0]
	}
	return found
}

func (c *reader) parseTopic(line string) error {
	f := fields(line)
	_, header := f["PartitionCount"]
	if _, complete := f["Isr"]; !topicName.MatchString(f["Topic"]) || !header && !complete {
		return notRow("a line of kafka-topics --describe")
	}
	t := c.Topics[f["Topic"]]
	if t == nil {
		t = &Topic{Configs: map[string]string{}, Partitions: map[int]Assignment{}}
		c.Topics[f["Topic"]] = t
	}
	count, countErr := number("PartitionCount", f["PartitionCount"], indexBits)
	index, indexErr := number("Partition", f["Partition"], indexBits)
	if n := int(max(count, index+1)); n > t.Count {
		t.Count, c.counted[f["Topic"]] = n, c.at
	}
	if header {
		return cmp.Or(countErr, parseHeader(t, f))
	}
	replicas, replicasErr := brokers("Replicas", f["Replicas"])
	isr, err := brokers("Isr", f["Isr"])
	offline, offlineErr := brokers("Offline", f["Offline"])
	a := Assignment{Leader: -1, Replicas: replicas, ISR: isr}
	if f["Leader"] != "none" && f["Leader"] != "-1" && err == nil {
		a.Leader, err = number("Leader", f["Leader"], brokerBits)
	}
	if text, ok := f["Elr"]; ok && text != "N/A" { // an older tool or broker does not know it
		elr, elrErr := brokers("Elr", text)
		last, lastErr := brokers("LastKnownElr", f["LastKnownElr"])
		a.SetEligible(elr, last)
		err = cmp.Or(err, elrErr, lastErr)
	}
	if err := cmp.Or(indexErr, replicasErr, offlineErr, err); err != nil {
		return err
	}
	if len(replicas) == 0 || a.Leader >= 0 && !slices.Contains(isr, a.Leader) ||
		slices.ContainsFunc(isr, func(b int64) bool { return !slices.Contains(replicas, b) || slices.Contains(a.ELR, b) }) {
		return errors.New("the leader must be in the ISR, and the ISR among the replicas and apart from the ELR")
	}
	if c.Offline = append(c.Offline, offline...); a.Leader < 0 { // an eligible replica that was up would lead
		c.Offline = append(c.Offline, a.ELR...)
	}
	t.Partitions[int(index)] = a
	return nil
}

func parseHeader(t *Topic, f map[string]string) error {
	t.ID = f["TopicId"]
	last := ""
	for entry := range strings.SplitSeq(f["Configs"], ",") {
		if key, value, ok := strings.Cut(entry, "="); ok {
			t.Configs[key], last = value, key
		} else if last != "" { // a list, as in cleanup.policy=compact,delete
			t.Configs[last] += "," + entry
		}
	}
	if value, set := t.Configs["min.insync.replicas"]; set {
		if n, _ := strconv.ParseInt(value, 10, 32); n < 1 { // 0 after a syntax error
			return fmt.Errorf("min.insync.replicas must be at least 1, not %.20q", value)
		}
	}
	return nil
}

func brokers(what, text string) (ids []int64, err error) {
	for word := range strings.FieldsFuncSeq(text, func(r rune) bool { return r == ',' || r == ' ' }) {
		n, err := number("a broker in "+what, word, brokerBits)
		if err != nil {
			return nil, err
		}
		if slices.Contains(ids, n) {
			return nil, fmt.Errorf("%s names broker %d twice", what, n)
		} else if len(ids) == maxWords {
			return nil, fmt.Errorf("%s names more than %d brokers", what, maxWords)
		}
		ids = append(ids, n)
	}
	return ids, nil
}

// groupTable parses kafka-consumer-groups --describe and kafka-streams-groups --describe. Each group has its own header, whose
// columns depend on tool, version and flags.
type groupTable struct {
	cluster *reader
	columns []string
	last    string // the group of the previous row
	empty   string // the last streams group that was said to have no member
}

var (
	countCell     = regexp.MustCompile(`^(-|-?\d+)$`)
	groupStatus   = regexp.MustCompile(`^(?:Warning: )?Consumer group '(.*)' (has no active members|is rebalancing)`)
	streamsStatus = regexp.MustCompile(`(?m)^Streams group '(.*)' has no active members`)
)

const groupRow = "a row of kafka-consumer-groups or kafka-streams-groups --describe below its header"

func (t *groupTable) parse(line string) error {
	cells := strings.Fields(line)
	if groupHead.MatchString(line) {
		t.columns, t.last = cells, ""
		if slices.Contains(cells, "OFFSET-LAG") {
			allocate(&t.cluster.StreamsGroups)
		} else {
			allocate(&t.cluster.Groups)
		}
		return nil
	}
	if m := streamsStatus.FindStringSubmatch(line); m != nil {
		allocate(&t.cluster.StreamsGroups)
		t.cluster.streamsGroup(m[1]).Partial = true // the tool may print no rows for it
		t.empty = m[1]
		return nil
	}
	if m := groupStatus.FindStringSubmatch(line); m != nil {
		if m[2] == "is rebalancing" { // its rows show no members
			allocate(&t.cluster.Groups)
			t.cluster.Group(m[1]).Active = true
		}
		return nil
	}
	return t.row(line, cells)
}

// row adds what a line below the header says about one partition.
func (t *groupTable) row(line string, cells []string) error {
	// A group id may contain spaces. It ends where the numeric columns, PARTITION to LAG, line up.
	streams := slices.Contains(t.columns, "OFFSET-LAG")
	lag := max(slices.Index(t.columns, "LAG"), slices.Index(t.columns, "OFFSET-LAG"))
	notCount := func(c string) bool { return !countCell.MatchString(c) }
	for lag > 2 && len(cells) > lag && len(cells) < maxWords && slices.ContainsFunc(cells[2:lag+1], notCount) {
		cells = append([]string{cells[0] + " " + cells[1]}, cells[2:]...)
	}
	offset := slices.Index(t.columns, "CURRENT-OFFSET")
	// If cells were joined and columns are missing, the cause is a damaged number.
	whole := offset >= 0 && lag >= offset && len(cells) > lag+1
	if streams {
		whole = lag > offset && len(cells) == len(t.columns) && !slices.ContainsFunc(cells[2:], notCount)
	}
	if !whole || strings.Contains(cells[0], " ") && len(cells) < len(t.columns) {
		if t.columns != nil && len(strings.Fields(line)) <= 2 && (t.last == "" || strings.HasPrefix(line, t.last)) && !logLine.MatchString(line) {
			return errors.New("expected " + groupRow) // a row that was cut short
		}
		return notRow(groupRow)
	}
	t.last = cells[0]
	var g *Group
	if streams { // the rows are those of its members' tasks, and no offset of a repartition topic is looked up
		g = t.cluster.streamsGroup(cells[0])
		g.Active = g.Active || cells[0] != t.empty
		g.Partial = g.Partial || offset < 0 || cells[offset] == "-" && strings.HasSuffix(cells[1], "-repartition")
	} else {
		g = t.cluster.Group(cells[0])
		g.Active = g.Active || cells[lag+1] != "-" // CONSUMER-ID
	}
	if end := slices.Index(t.columns[:lag], "LOG-END-OFFSET"); end >= 0 && !strings.HasPrefix(cells[end], "-") {
		p, n, err := partitionOffset(cells[1], cells[2], cells[end])
		if err != nil {
			return err
		}
		allocate(&t.cluster.GroupEnds)
		t.cluster.GroupEnds[p] = append(t.cluster.GroupEnds[p], n)
	}
	if offset >= 0 && cells[offset] != "-" {
		return t.commit(g, cells, offset, lag)
	}
	if cells[2] == "-" || !g.Active && !streams { // a member without an assignment, or a partition that nobody reads
		return nil
	}
	p, _, err := partitionOffset(cells[1], cells[2], "0")
	g.Assigned = append(g.Assigned, p)
	return err
}

// commit adds the offset of a row. Its leader epoch is printed by --verbose, since Kafka 4.0.
func (t *groupTable) commit(g *Group, cells []string, column, lag int) error {
	p, offset, err := partitionOffset(cells[1], cells[2], cells[column])
	if err != nil {
		return err
	}
	commit, seen := g.Offsets[p]
	if seen && commit.Offset != offset {
		return conflict(commit.Offset)
	}
	if i := slices.Index(t.columns[:lag], "LEADER-EPOCH"); i >= 0 {
		epoch := int64(-1)
		if !strings.HasPrefix(cells[i], "-") {
			epoch, err = number("the leader epoch", cells[i], brokerBits)
		}
		commit.Epoch = new(int32(epoch))
	}
	commit.Offset = offset
	g.Offsets[p] = commit
	return err
}
