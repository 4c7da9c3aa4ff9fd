package format

import "strings"

// notes collects the comment lines that wait for their statement.
type notes struct {
	text    strings.Builder
	waiting bool // a comment has been added since the last take
	room    int  // bytes of the file's further comments that are kept
}

// addLine adds a comment to the waiting note.
func (n *notes) addLine(comment string) {
	if n.waiting {
		n.add("\n")
	}
	n.waiting = true
	n.add(comment)
}

// add continues the last comment. Nothing is kept after the first text that does not fit.
func (n *notes) add(text string) {
	if len(text) > n.room {
		n.room = 0
		return
	}
	n.room -= len(text)
	n.text.WriteString(text)
}

// take returns the waiting note, which no longer waits.
func (n *notes) take() string {
	note := n.text.String()
	n.text.Reset()
	n.waiting = false
	return note
}
