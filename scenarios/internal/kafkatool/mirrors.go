package kafkatool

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
	"mirrorsim/scenarios/internal/kafkastate"
)

var (
	mirrorHead = regexp.MustCompile(`(?m)^\s*(MIRROR\s+TOPIC\s+PARTITION\s|No (mirror|failed) partitions found|\[\]\s*$)`)
	mirrorJSON = regexp.MustCompile(`(?m)^\s*\[\s*\{\s*"mirror"\s*:`)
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
		return t.cluster.putState(cells[1], cells[2], kafkastate.MirrorState{Mirror: cells[0], State: cells[state]})
	case state < 0 && message > 2 && len(cells) >= message:
		failed := kafkastate.MirrorState{Mirror: cells[0], State: "FAILED", Error: strings.Join(cells[message:], " ")}
		return t.cluster.putState(cells[1], cells[2], failed)
	}
	return notRow("a row of kafka-cluster-mirrors --describe below its header")
}

// parseMirrorJSON parses kafka-cluster-mirrors --describe --json. Text around the list, such as a prompt, is ignored.
func (c *reader) parseMirrorJSON(path string, text io.Reader) error {
	all, err := io.ReadAll(text)
	if err != nil {
		return err
	}
	allocate(&c.States)
	var rows []struct {
		Mirror, Topic, State, ErrorMessage string
		Partition                          json.Number
	}
	start := bytes.Index(all, mirrorJSON.Find(all))
	err = json.NewDecoder(bytes.NewReader(all[start:])).Decode(&rows)
	for _, r := range rows {
		state := kafkastate.MirrorState{Mirror: r.Mirror, State: r.State, Error: r.ErrorMessage}
		err = cmp.Or(err, c.putState(r.Topic, r.Partition.String(), state))
	}
	if err != nil {
		return &format.SyntaxError{File: path, Line: 1 + bytes.Count(all[:start], []byte("\n")), Message: err.Error()}
	}
	return nil
}

// putState adds a state. A partition that has moved to another mirror may still be listed as STOPPED in the old one.
func (c *reader) putState(topic, index string, s kafkastate.MirrorState) error {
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
		c.States[p] = old
	case listed && (old.Mirror == s.Mirror || old.State != "STOPPED" && s.State != "STOPPED"):
		return fmt.Errorf("an earlier line or file gives %s the state %s", p, old.State)
	case !listed || old.State == "STOPPED":
		c.States[p] = s
	}
	return nil
}

// ExpandNames restores the topic names that the table of kafka-cluster-mirrors shortened to "...SUFFIX". A state is dropped unless
// exactly one topic fits.
func ExpandNames(c *kafkastate.Cluster) {
	const width = 40
	names := map[string][]string{}
	for name := range c.Topics {
		if len(name) > width {
			short := "..." + name[len(name)-width+3:]
			names[short] = append(names[short], name)
		}
	}
	for p, s := range maps.Clone(c.States) {
		full := kafkastate.Partition{Topic: strings.Join(names[p.Topic], ""), Index: p.Index}
		if _, listed := c.States[full]; len(names[p.Topic]) == 1 && !listed {
			c.States[full] = s
		}
		if strings.HasPrefix(p.Topic, "...") {
			delete(c.States, p)
		}
	}
}
