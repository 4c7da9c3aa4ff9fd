package snapshot

import (
	"errors"
	"regexp"
)

// notRow is a parser's error for a line that does not have the shape of its rows.
type notRow string

func (e notRow) Error() string { return "expected " + string(e) }

var (
	prompt  = regexp.MustCompile(`^($|[#$] |#$)`)
	logLine = regexp.MustCompile(`^(\[?\d{4}-\d\d-\d\d[T ]|\[?\d\d:\d\d:\d\d\b|(?i:error|warning):|Exception |Caused by:|at \S+\()`)
	failure = regexp.MustCompile(`(?m)^\s*(?i:error)\b|\b(ERROR|FATAL)\b|\w(Exception|Error)\b|exit code [1-9]|^Killed|^Terminated`)
	// rowLike matches a part of a row of any of the tools: a label, TOPIC:PARTITION, or numeric columns.
	rowLike = regexp.MustCompile(`^Topic:|\b(Partition|PartitionCount|Leader|Replicas|Isr):` +
		`|^[\w.-]*:(\d|[^\s:/]*:\d)` +
		`|\S\s+(-|\d+)\s+(-|\d+)(\s|$)|^\S+\s+[\w.-]+\s+\d+$`)
	namedGroup = regexp.MustCompile(`^Error: Consumer group '(.+)' does not exist`)
)

// readLine parses a line of a saved terminal session. Whether it is a row is decided first, since a topic or a group may be named
// like a log message. A damaged row is an error, a tool's error message is a gap, and anything else is skipped with a note.
// Neither a gap nor a note quotes the line, which may hold a secret.
func (c *reader) readLine(parse func(string) error, place, line string) error {
	if prompt.MatchString(line) {
		return nil
	}
	err := parse(line)
	if _, other := errors.AsType[notRow](err); !other || rowLike.MatchString(line) && !logLine.MatchString(line) {
		return err
	}
	switch group := namedGroup.FindStringSubmatch(line); {
	case !failure.MatchString(line):
		c.Notes = append(c.Notes, Remark{Subject: place, Text: "skipped, not a row of the tool"})
	case group != nil && err == notRow(groupRow):
		allocate(&c.Groups)
		c.Group(group[1]).Partial = true
		c.Gap(group[1], "kafka-consumer-groups could not describe the group: save its output again")
	default:
		c.GroupsPartial = c.GroupsPartial || err == notRow(groupRow)
		c.Gap(place, "the tool reported an error, so its output may be incomplete: fix the error and save it again")
	}
	return nil
}
