package plan

import (
	"bytes"
	"regexp"

	"mirrorsim/scenarios/format"
)

// fenceLine captures the indentation and the fence of a line that opens or closes a Markdown code block.
var fenceLine = regexp.MustCompile("^([ \t]*)((?:`{3,}|~{3,})\\w*)\\s*$")

// markdownFence returns the error for the first Markdown fence in a file that is not YAML, or nil if it has none. An indented fence can
// be part of a text, so it counts only if it begins the file, or is on the line at which the parser gave up.
func (r *reader) markdownFence(failedLine int) *format.SyntaxError {
	number, begun := 0, false
	for line := range bytes.Lines(r.src) {
		number++
		match := fenceLine.FindSubmatch(line)
		if match != nil && (len(match[1]) == 0 || !begun || number == failedLine) {
			return &format.SyntaxError{File: r.file, Line: number, Word: clip(string(match[2])),
				Message: "this is a Markdown code fence", Want: []string{"the plan alone, without the fences around it"}}
		}
		begun = begun || len(bytes.TrimSpace(line)) > 0
	}
	return nil
}
