package format

import (
	"fmt"
	"strings"

	"mirrorsim/scenarios/textfile"
)

// SyntaxError says what is wrong with a scenario file: where, at which word, and what would be accepted there. It maps
// to the JSON of mirrorsim.error/1 field by field.
type SyntaxError struct {
	File    string
	Line    int            // from 1
	Word    string         // as written, shortened if very long; empty at the end of a line
	Want    []string       // what would be accepted, in the order of the manual; may be empty
	Message string         // one clause without the word
	More    []*SyntaxError // others of the same file, behind this one and at most 9; they have none themselves
}

// Error is a line for the error and one for each of More: file, line, word, message, and what would be accepted.
func (e *SyntaxError) Error() string {
	return strings.Join(append([]string{e.text()}, mapped(e.More, (*SyntaxError).text)...), "\n")
}

func (e *SyntaxError) text() string {
	where := fmt.Sprintf("%s:%d: ", e.File, e.Line)
	if e.Word != "" {
		where += fmt.Sprintf("%q: ", textfile.Clip(e.Word))
	}
	return where + textfile.ClipMessage(e.Message) + accepted(e.Message, e.Word, e.Want)
}
