package textfile

import (
	"strconv"
	"strings"
	"unicode/utf8"
)

// Clip shortens a word of the input for an error message. A word that could be a valid name stays whole.
func Clip(word string) string {
	const longest, shown = 300, 40
	if len(word) <= longest {
		return word
	}
	return strings.ToValidUTF8(word[:shown], "") + "..."
}

// ClipMessage shortens a message that quotes the input: first its words, then the whole.
func ClipMessage(message string) string {
	const longest = 1500
	var b strings.Builder
	for word := range strings.SplitSeq(message, " ") {
		if b.Len() > longest {
			return b.String() + "..."
		}
		b.WriteString(Clip(word) + " ")
	}
	return strings.TrimSuffix(b.String(), " ")
}

// Escape replaces the characters of a name that a terminal would not show as they are, such as line breaks, escape codes and
// direction marks, with Go escapes. Use it wherever a name from a cluster or a file is printed.
func Escape(name string) string {
	var b strings.Builder
	for len(name) > 0 {
		r, size := utf8.DecodeRuneInString(name)
		if char := name[:size]; strconv.IsPrint(r) && utf8.ValidString(char) {
			b.WriteString(char)
		} else {
			b.WriteString(strings.Trim(strconv.Quote(char), `"`))
		}
		name = name[size:]
	}
	return b.String()
}

// WithoutValue returns the key with which a text begins. An error quotes no more of a file that is of the wrong kind, because that may
// be a properties file, whose values are secrets.
func WithoutValue(text string) string {
	if i := strings.IndexAny(text, "=: \t\f\r\n"); i >= 0 {
		return text[:i]
	}
	return text
}
