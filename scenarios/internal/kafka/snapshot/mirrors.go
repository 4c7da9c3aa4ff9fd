package snapshot

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"regexp"
	"slices"
	"strings"

	"mirrorsim/scenarios/format"
)

var (
	mirrorHead = regexp.MustCompile(`(?m)^\s*(MIRROR\s+TOPIC\s+PARTITION\s|No (mirror|failed) partitions found|\[\s*\]\s*$)`)
	objectList = regexp.MustCompile(`(?m)^[ \t]*(\[\s*\][ \t]*)*(\[)\s*\{`) // the tool prints no newline after a list
	stateName  = regexp.MustCompile(`^[A-Z_]+$`)
)

// mirrorTable parses kafka-cluster-mirrors --describe, with or without --failed.
type mirrorTable struct {
	cluster *reader
	columns []string
}

func (t *mirrorTable) parse(line string) error {
	cells := strings.Fields(line)
	state, message := slices.Index(t.columns, "STATE"), slices.Index(t.columns, "ERROR")
	switch {
	case mirrorHead.MatchString(line):
		t.columns = cells
		return nil
	case len(cells) < 3 || !countCell.MatchString(cells[2]):
	case state > 2 && len(cells) == len(t.columns):
		return t.cluster.putState(cells[1], cells[2], MirrorState{Mirror: cells[0], State: cells[state]})
	case state < 0 && message > 2 && len(cells) >= message:
		failed := MirrorState{Mirror: cells[0], State: "FAILED", Error: strings.Join(cells[message:], " ")}
		return t.cluster.putState(cells[1], cells[2], failed)
	}
	return notRow("a row of kafka-cluster-mirrors --describe below its header")
}

// plainJSON removes what a terminal or a web page adds to copied JSON, and keeps the line numbers.
func plainJSON(text []byte) []byte {
	return bytes.ReplaceAll(colour.ReplaceAll(text, nil), []byte("\u00a0"), []byte(" "))
}

// findMirrorJSON returns the offset of the first list whose first object has the key "mirror", or -1. The text may be cut short.
func findMirrorJSON(text []byte) int {
	for _, match := range objectList.FindAllSubmatchIndex(text, -1) {
		brace := match[1] - 1
		if hasKey(text[brace:], "mirror") {
			return match[0]
		}
	}
	return -1
}

// hasKey reports whether the JSON object at the start of a text has a key before its end or its first error.
func hasKey(object []byte, key string) bool {
	d := json.NewDecoder(bytes.NewReader(object))
	_, err := d.Token() // the brace
	for err == nil && d.More() {
		if token, _ := d.Token(); token == key {
			return true
		}
		err = d.Decode(new(json.RawMessage))
	}
	return false
}

// parseMirrorJSON parses the lists of kafka-cluster-mirrors --describe --json. Text around them, such as a prompt, is ignored.
func (c *reader) parseMirrorJSON(path string, text io.Reader) error {
	all, err := io.ReadAll(text)
	if err != nil {
		return &format.SyntaxError{File: path, Line: 1, Message: err.Error()}
	}
	all = plainJSON(all)
	allocate(&c.States)
	for offset := findMirrorJSON(all); ; {
		match := objectList.FindSubmatchIndex(all[offset:])
		if match == nil {
			return nil
		}
		offset += match[4]
		read, err := c.parseMirrorList(all[offset:])
		offset += read
		if err != nil {
			rest := bytes.TrimLeft(all[offset:], ", \t\r\n")
			line := 1 + bytes.Count(all[:len(all)-len(rest)], []byte("\n"))
			return &format.SyntaxError{File: path, Line: line, Message: err.Error()}
		}
	}
}

// parseMirrorList parses the list at the start of a text. It returns the bytes of the list, or those before the entry with an error.
func (c *reader) parseMirrorList(text []byte) (read int, err error) {
	d := json.NewDecoder(bytes.NewReader(text))
	if _, err := d.Token(); err != nil {
		return 0, err
	}
	for d.More() {
		read = int(d.InputOffset())
		var row struct {
			Mirror, Topic, State, ErrorMessage string
			Partition                          json.Number
		}
		if err := d.Decode(&row); err != nil {
			return read, err
		}
		state := MirrorState{Mirror: row.Mirror, State: row.State, Error: row.ErrorMessage}
		if err := c.putState(row.Topic, row.Partition.String(), state); err != nil {
			return read, err
		}
	}
	if _, err := d.Token(); err != nil {
		return int(d.InputOffset()), errors.New("the list does not end with ]")
	}
	return int(d.InputOffset()), nil
}

// putState adds a state. A partition that has moved to another mirror may still be listed as STOPPED in the old one.
func (c *reader) putState(topic, index string, s MirrorState) error {
	p, _, err := partitionOffset(topic, index, "0")
	if err != nil {
		return err
	}
	if !topicName.MatchString(s.Mirror) || !topicName.MatchString(topic) || !stateName.MatchString(s.State) {
		return errors.New("expected a mirror, a topic and a state")
	}
	old, listed := c.States[p]
	switch {
	case listed && strings.HasPrefix(topic, "..."): // ExpandNames drops it
	case listed && old.State == s.State:
		old.Error = cmp.Or(old.Error, s.Error)
		if old.Mirror == tableName(s.Mirror, mirrorWidth) {
			old.Mirror = s.Mirror
		}
		c.States[p] = old
	case listed && (sameMirror(old.Mirror, s.Mirror) || old.State != "STOPPED" && s.State != "STOPPED"):
		return fmt.Errorf("an earlier line or file gives %s the state %s", p, old.State)
	case !listed || old.State == "STOPPED":
		c.States[p] = s
	}
	return nil
}

// ExpandNames restores the topic and mirror names that the table of kafka-cluster-mirrors shortened to "...SUFFIX".
func ExpandNames(c *Cluster) {
	expandTopics(c)
	expandMirrors(c)
}

// expandTopics drops a state unless exactly one topic fits its shortened name.
func expandTopics(c *Cluster) {
	const width = 40
	names := map[string][]string{}
	for name := range c.Topics {
		if short := tableName(name, width); short != name {
			names[short] = append(names[short], name)
		}
	}
	for p, s := range maps.Clone(c.States) {
		full := Partition{Topic: strings.Join(names[p.Topic], ""), Index: p.Index}
		if _, listed := c.States[full]; len(names[p.Topic]) == 1 && !listed {
			c.States[full] = s
		}
		if strings.HasPrefix(p.Topic, "...") {
			delete(c.States, p)
			c.StatesPartial = c.StatesPartial || len(names[p.Topic]) != 1
		}
	}
}

// mirrorWidth is the width of the table's column MIRROR.
const mirrorWidth = 30

// tableName returns a name as a column of that width shows it.
func tableName(name string, width int) string {
	if len(name) <= width {
		return name
	}
	return "..." + name[len(name)-width+len("..."):]
}

// sameMirror reports whether two names are equal, or one is the other as the table shortens it.
func sameMirror(a, b string) bool {
	return a == b || a == tableName(b, mirrorWidth) || b == tableName(a, mirrorWidth)
}

// expandMirrors restores a shortened mirror name if exactly one full name fits. Only the tool's JSON has full names.
func expandMirrors(c *Cluster) {
	fits := map[string][]string{} // by shortened name
	for _, s := range c.States {
		if short := tableName(s.Mirror, mirrorWidth); short != s.Mirror && !slices.Contains(fits[short], s.Mirror) {
			fits[short] = append(fits[short], s.Mirror)
		}
	}
	unresolved := map[string]bool{}
	for p, s := range c.States {
		switch {
		case len(s.Mirror) != mirrorWidth || !strings.HasPrefix(s.Mirror, "..."):
		case len(fits[s.Mirror]) == 1:
			s.Mirror = fits[s.Mirror][0]
			c.States[p] = s
		default:
			unresolved[s.Mirror] = true
		}
	}
	const remedy = ": correct its name, or add the output of kafka-cluster-mirrors --describe --json"
	for _, short := range slices.Sorted(maps.Keys(unresolved)) {
		if slices.Sort(fits[short]); fits[short] != nil {
			names := strings.Join(fits[short], " or ")
			c.Gap(short, fmt.Sprintf("the table has shortened a mirror's name, which may be %.200s", names)+remedy)
			continue
		}
		c.Notes = append(c.Notes, Remark{Subject: short,
			Text: "the table has shortened this mirror's name, and mirrors whose names end alike are taken to be one" + remedy})
	}
}
