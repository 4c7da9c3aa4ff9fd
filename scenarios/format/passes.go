package format

import (
	"fmt"

	"mirrorsim/checkers/spell"
)

// PassesAre is that so many passes of mirror-wide work over the topics of a mirror, or more, are done: the source was asked for
// its topics and their configs, and has answered:
//
//	until passes m=2
type PassesAre struct {
	Mirror MirrorRef
	N      int64
}

func parsePassesAre(l *line) Condition {
	m, n := l.mirrorIs()
	return PassesAre{m, n}
}

// mirrorIs reads MIRROR=N.
func (l *line) mirrorIs() (MirrorRef, int64) {
	key, value := l.pair("MIRROR=N")
	return l.lookupMirror(key), l.number(key+"="+value, value, 0, 1<<31-1)
}

// AppendText appends the condition.
func (c PassesAre) AppendText(dst []byte) []byte {
	return fmt.Appendf(dst, "passes %v=%d", c.Mirror, c.N)
}

// Met compares the number.
func (c PassesAre) Met(v View) (string, bool) {
	done, _ := v.Passes(c.Mirror)
	return fmt.Sprintf("the metadata sync count of mirror %v is %d", c.Mirror, done), int64(done) >= c.N
}

// askedIs is that the last pass over the topics of a mirror asked the controller for so many changes:
//
//	expect asked m=0
type askedIs struct {
	Mirror MirrorRef
	N      int64
}

func parseAskedIs(l *line) Expectation {
	m, n := l.mirrorIs()
	return askedIs{m, n}
}

// AppendText appends the expectation.
func (e askedIs) AppendText(dst []byte) []byte { return fmt.Appendf(dst, "asked %v=%d", e.Mirror, e.N) }

// Check compares the number.
func (e askedIs) Check(v View) error {
	switch done, asked := v.Passes(e.Mirror); {
	case done == 0:
		return absent.Errorf("mirror %v has not completed a metadata sync", e.Mirror)
	case int64(asked) != e.N:
		requests := spell.Several(asked, "request", "requests")
		return fmt.Errorf("the last metadata sync of mirror %v sent %s to the controller", e.Mirror, requests)
	}
	return nil
}
