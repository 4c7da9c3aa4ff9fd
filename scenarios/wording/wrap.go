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

// Fold breaks text into lines of at most width characters. A longer word gets a line of its own.
func Fold(text string, width int) string {
	lines := breakLines(strings.Join(strings.Fields(text), " "), "", max(width, 0))
	last := &lines[len(lines)-1]
	if word, rest, more := strings.Cut(*last, " "); more && len(*last) > width {
		*last = word + "\n" + Fold(rest, width)
	}
	return strings.Join(lines, "\n")
}

// Wrap breaks a line at spaces to fit a terminal and indents the continuation lines. Unlike Fold it keeps runs of spaces.
func Wrap(text, indent string) []string {
	const width = 110
	return breakLines(text, indent, width)
}

// breakLines breaks text at spaces, up to the first word that fits on no line. The wrapping libraries either break at hyphens, which
// flags and names contain, or cannot make the continuation lines narrower than the first.
func breakLines(text, indent string, width int) (lines []string) {
	for len(text) > width {
		at := strings.LastIndexByte(text[:width+1], ' ')
		if at <= len(indent) {
			break
		}
		lines, text = append(lines, text[:at]), indent+text[at+1:]
	}
	return append(lines, text)
}

// Sentence gives a clause its full stop. It keeps the case of the first letter, which may begin a name.
func Sentence(clause string) string {
	if clause == "" || strings.HasSuffix(clause, ".") {
		return clause
	}
	return clause + "."
}

// Capitalized returns a clause, which begins with an ASCII letter, as the start of a sentence.
func Capitalized(clause string) string { return strings.ToUpper(clause[:1]) + clause[1:] }
