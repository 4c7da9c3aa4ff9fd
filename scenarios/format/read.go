package format

import (
	"fmt"
	"math"
	"strconv"
	"strings"

	"mirrorsim/checkers/spell"
)

// ReadIs is that a consumer has read at least so many records, over all partitions:
//
//	read r=12
type ReadIs struct {
	Client string
	N      int64
}

func parseReadIs(l *line) Condition { return l.clientRead(math.MaxInt64) }

// clientRead reads CLIENT=N.
func (l *line) clientRead(most int64) ReadIs {
	const overAll = "this counts a client's records over all topics and clusters, so it names no topic or partition"
	if rest := l.words[l.next:]; l.more() && strings.Contains(rest[0], "/") {
		l.fail(rest[0], overAll, "CLIENT=N")
	} else if len(rest) > 1 && strings.Contains(rest[1], "/") {
		client, _, _ := strings.Cut(rest[0], "=")
		l.fail(rest[1], overAll, client+"=N")
	}
	key, value := l.pair("CLIENT=N")
	word := key + "=" + value
	l.checkClient(word, key, "read", Consumer, Group, Processor)
	return ReadIs{key, l.number(word, value, 0, most)}
}

// AppendText appends the condition.
func (c ReadIs) AppendText(dst []byte) []byte { return fmt.Appendf(dst, "read %s=%d", c.Client, c.N) }

// Met compares the number. More than asked for meets it: answers carry several records.
func (c ReadIs) Met(v View) (string, bool) {
	n := v.Read(c.Client)
	return fmt.Sprintf("%s has read %s", c.Client, spell.Several(n, "record", "records")), n >= c.N
}

// ReadsAre is that a consumer has read exactly so many records, over all partitions:
//
//	expect reads r=12
type ReadsAre struct {
	Client string
	N      int64
}

func parseReadsAre(l *line) Expectation { return ReadsAre(l.clientRead(1 << 53)) }

// AppendText appends the expectation.
func (e ReadsAre) AppendText(dst []byte) []byte {
	return append(dst, "reads "+e.Client+"="+strconv.FormatInt(e.N, 10)...)
}

// Check compares the number.
func (e ReadsAre) Check(v View) error {
	if n := v.Read(e.Client); n != e.N {
		return fmt.Errorf("%s has read %s", e.Client, spell.Several(n, "record", "records"))
	}
	return nil
}
