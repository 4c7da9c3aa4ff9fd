package narrate

import (
	"fmt"
	"strings"
	"unicode/utf8"

	"mirrorsim/model/id"
	"mirrorsim/scenarios/wording"
)

// Cells are the parts of a line of a trace.
type Cells struct {
	At        id.Duration
	Who, Text string
}

// String formats the line on its own.
func (c Cells) String() string { return leastWidths.Format(c) }

// Widths are those of the columns before the text.
type Widths struct{ time, who int }

var leastWidths = Widths{time: 10, who: 14}

// WidthsOf returns the widths in which all the lines fit.
func WidthsOf(lines []Cells) Widths {
	w := leastWidths
	for _, c := range lines {
		w.time = max(w.time, len(Timestamp(c.At)))
		w.who = max(w.who, utf8.RuneCountInString(c.Who))
	}
	return w
}

// Format returns a line in these columns.
func (w Widths) Format(c Cells) string {
	return fmt.Sprintf("  %*s  %-*s %s", w.time, Timestamp(c.At), w.who, c.Who, c.Text)
}

// Wrap is like Format, but continues a long text in its own column.
func (w Widths) Wrap(c Cells) []string {
	textColumn := len(w.Format(Cells{}))
	return wording.Wrap(w.Format(c), strings.Repeat(" ", textColumn))
}
