package format

import (
	"fmt"
	"net/url"
)

// parseLeader reads the name of the leader with which a run was stored. It is only ever compared, never run:
//
//	leader reference
//	leader java%20Leader.java
func parseLeader(l *line) {
	if l.p.s.Leader != "" {
		l.fail("leader", "duplicate leader statement")
	}
	word := l.word("the name of a leader")
	name, err := url.PathUnescape(word)
	if err != nil {
		l.fail(word, "invalid escape", "% and two hexadecimal digits, such as %20 for a space")
	}
	l.p.s.Leader, l.p.s.LeaderAt = name, l.p.pos()
}

// leaderStatement prints a leader's name as one word.
type leaderStatement struct {
	Pos
	name string
}

func (x leaderStatement) appendText(dst []byte) []byte {
	dst = append(dst, "leader "...)
	for _, c := range []byte(x.name) {
		if c <= ' ' || c > '~' || c == '#' || c == '%' {
			dst = fmt.Appendf(dst, "%%%02X", c)
		} else {
			dst = append(dst, c)
		}
	}
	return dst
}
