package wording

import "strings"

// Folded is a text behind a prefix, in lines of at most 118 characters.
func Folded(prefix, text string) string {
	var b strings.Builder
	WriteFolded(&b, prefix, text)
	return b.String()
}

// WriteFolded writes text behind a prefix, in lines of at most 118 characters.
func WriteFolded(b *strings.Builder, prefix, text string) {
	for line := range strings.SplitSeq(Fold(text, 118-len(prefix)), "\n") {
		b.WriteString(prefix + line + "\n")
		prefix = strings.Repeat(" ", len(prefix))
	}
}

// Fold breaks text into lines of at most width characters.
func Fold(text string, width int) string {
	var b strings.Builder
	column := 0
	for _, word := range strings.Fields(text) {
		switch {
		case column == 0:
		case column+1+len(word) > width:
			b.WriteByte('\n')
			column = 0
		default:
			b.WriteByte(' ')
			column++
		}
		b.WriteString(word)
		column += len(word)
	}
	return b.String()
}

// Wrap breaks a line at spaces to fit a terminal and indents the continuation lines. Unlike Fold it keeps runs of spaces.
func Wrap(text, indent string) (lines []string) {
	const width = 110
	for len(text) > width {
		at := strings.LastIndexByte(text[:width+1], ' ')
		if at <= len(indent) {
			break
		}
		lines, text = append(lines, text[:at]), indent+text[at+1:]
	}
	return append(lines, text)
}
