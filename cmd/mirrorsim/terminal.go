package main

import (
	"fmt"
	"io"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"
)

// escapingWriter spells out the characters that a terminal would act on, such as escape codes and direction marks. All output passes
// through one, so no title, file name or message from the input can reach the terminal raw. It keeps line breaks and tabs, and JSON
// keeps its meaning: an encoder has already escaped the characters below a space, and the others get JSON's own \u form.
type escapingWriter struct {
	w       io.Writer
	partial []byte // the beginning of a character that the next write completes
}

func (e *escapingWriter) Write(p []byte) (int, error) {
	var b strings.Builder
	rest := append(e.partial, p...)
	for len(rest) > 0 && utf8.FullRune(rest) {
		r, size := utf8.DecodeRune(rest)
		switch char := rest[:size]; {
		case r < ' ' && r != '\n' && r != '\t', !utf8.Valid(char):
			b.WriteString(strings.Trim(strconv.Quote(string(char)), `"`))
		case r > '~' && unicode.In(r, unicode.Cc, unicode.Bidi_Control, unicode.Zl, unicode.Zp):
			fmt.Fprintf(&b, `\u%04x`, r)
		default:
			b.Write(char)
		}
		rest = rest[size:]
	}
	e.partial = append([]byte(nil), rest...)
	_, err := io.WriteString(e.w, b.String())
	return len(p), err
}

// unescaped returns the stream behind w, for the program's own terminal codes.
func unescaped(w io.Writer) io.Writer {
	if e, ok := w.(*escapingWriter); ok {
		return e.w
	}
	return w
}
