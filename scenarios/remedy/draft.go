package remedy

import (
	"slices"
	"strings"

	"mirrorsim/scenarios/format"
)

// End stands for the end of the file wherever a line is to be named.
const End = 0

// Draft is the text of a scenario with some edits. A statement keeps the number of its line in the file, even if it moves. Added ones get
// numbers above those. The methods return a changed copy.
type Draft struct {
	lines   []line
	last    int // the highest number in the file
	added   int
	removed []int
}

// line is one line of a draft.
type line struct {
	text      string
	number    int  // 0 unless it has a statement that can be named
	isNew     bool // it was added, or has moved here
	isChanged bool // it has another statement, in its place in the file
}

// NewDraft returns the draft of s without edits.
func NewDraft(s *format.Scenario) (Draft, error) {
	var d Draft
	text := s.String()
	printed, err := format.Parse(s.Name, []byte(text))
	if err != nil {
		return d, err
	}
	for text := range strings.Lines(text) {
		d.lines = append(d.lines, line{text: strings.TrimSuffix(text, "\n")})
	}
	inFile := positions(s)
	for i, at := range positions(printed) {
		d.lines[at.Line-1].number = inFile[i].Line
		d.last = max(d.last, inFile[i].Line)
	}
	return d, nil
}

// positions returns those of the statements that a report or an edit can name.
func positions(s *format.Scenario) (all []*format.Pos) {
	for i := range s.Clusters {
		all = append(all, &s.Clusters[i].Pos)
	}
	for i := range s.Clients {
		all = append(all, &s.Clients[i].Pos)
	}
	for i := range s.Mirrors {
		all = append(all, &s.Mirrors[i].Pos)
	}
	for i := range s.Expect {
		all = append(all, &s.Expect[i].Pos)
	}
	return appendSteps(all, s.Steps)
}

func appendSteps(all []*format.Pos, steps []format.Step) []*format.Pos {
	for i := range steps {
		all = append(all, &steps[i].Pos)
		if repeat, ok := steps[i].Do.(*format.Repeat); ok {
			all = appendSteps(all, repeat.Body)
		}
	}
	return all
}

// Parse returns the scenario that the text has now, with the draft's line numbers.
func (d Draft) Parse() (*format.Scenario, error) {
	var text []byte
	for _, l := range d.lines {
		text = append(append(text, l.text...), '\n')
	}
	s, err := format.Parse("draft", text)
	if err != nil {
		return nil, err
	}
	for _, at := range positions(s) {
		at.Line = d.lines[at.Line-1].number
	}
	return s, nil
}

// Added returns how many lines were added before the one with a number, which is negative for a line of the file.
func (d Draft) Added(number int) int { return number - d.last - 1 }

// IsAfter reports whether the line with one number follows that with another.
func (d Draft) IsAfter(number, other int) bool { return d.index(number) > d.index(other) }

// DropsAStatement reports whether a line of the file is gone, and has not only moved.
func (d Draft) DropsAStatement() bool {
	return slices.ContainsFunc(d.removed, func(number int) bool { return d.index(number) < 0 })
}

func (d Draft) index(number int) int {
	if number == End {
		return len(d.lines)
	}
	return slices.IndexFunc(d.lines, func(l line) bool { return l.number == number })
}

// Insert adds statements before a line.
func (d Draft) Insert(before int, statements ...string) Draft {
	for _, text := range statements {
		d.added++
		d.lines = slices.Insert(slices.Clone(d.lines), d.index(before), line{text: text, number: d.last + d.added, isNew: true})
	}
	return d
}

// Remove deletes a line.
func (d Draft) Remove(number int) Draft {
	i := d.index(number)
	if !d.lines[i].isNew {
		d.removed = append(slices.Clip(d.removed), number)
	}
	d.lines = slices.Delete(slices.Clone(d.lines), i, i+1)
	return d
}

// Replace gives a line another statement.
func (d Draft) Replace(number int, statement string) Draft {
	d.lines = slices.Clone(d.lines)
	l := &d.lines[d.index(number)]
	l.text, l.isChanged = statement, !l.isNew
	return d
}

// move takes a line to before another, and gives it a statement.
func (d Draft) move(number, before int, statement string) Draft {
	d = d.Remove(number)
	d.lines = slices.Insert(d.lines, d.index(before), line{text: statement, number: number, isNew: true})
	return d
}

// Edit is one change of a file. Its line numbers are those before any change.
type Edit struct {
	Line      int    `json:"line,omitempty"`      // to replace, or to remove if Text is empty; 0 to add Text
	Before    int    `json:"before,omitempty"`    // the line before which to add Text; 0 for the end of the file
	Text      string `json:"text,omitempty"`      // the statement
	Condition string `json:"condition,omitempty"` // under which it is right to accept that
}

// Edits returns the changes that make the file read like the draft: first the removals, and then the others in their order.
func (d Draft) Edits() (edits []Edit) {
	for _, number := range slices.Sorted(slices.Values(d.removed)) {
		edits = append(edits, Edit{Line: number})
	}
	for i, l := range d.lines {
		if l.isChanged {
			edits = append(edits, Edit{Line: l.number, Text: l.text})
		}
		if !l.isNew {
			continue
		}
		e := Edit{Text: l.text}
		if next := slices.IndexFunc(d.lines[i:], func(x line) bool { return !x.isNew && x.number > 0 }); next >= 0 {
			e.Before = d.lines[i+next].number
		}
		edits = append(edits, e)
	}
	return edits
}
