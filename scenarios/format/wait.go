package format

import "mirrorsim/model/id"

// Wait lets virtual time pass:
//
//	wait 30s
type Wait struct{ For id.Duration }

func parseWait(l *line) {
	w := l.word("a time")
	l.addStep(When{}, &Wait{l.time(w, w)})
}

// Keyword is wait.
func (a *Wait) Keyword() string { return "wait" }

// AppendText appends the line.
func (a *Wait) AppendText(dst []byte) []byte { return append(dst, "wait "+a.For.String()...) }

// Simpler returns nil: a shrinker drops a wait or keeps it.
func (a *Wait) Simpler() []Act { return nil }
