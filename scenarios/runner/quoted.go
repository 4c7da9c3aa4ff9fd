package runner

import (
	"fmt"
	"regexp"
	"strings"
	"unicode"
	"unicode/utf8"

	"mirrorsim/scenarios/wording"
)

// plainWord is what a shell takes as it is.
var plainWord = regexp.MustCompile(`^[A-Za-z0-9_./:=,@%+-]+$`)

// Quoted is a word of a command that is printed, such as a file's name, so that a shell takes it as one word.
func Quoted(word string) string {
	if plainWord.MatchString(word) {
		return word
	}
	if strings.ContainsFunc(word, func(r rune) bool { return r != '\t' && (!unicode.IsGraphic(r) || r == utf8.RuneError) }) {
		var octal strings.Builder // printf turns it back, and a terminal does not act on it
		for _, b := range []byte(word) {
			if char := string(rune(b)); b != '%' && b != '-' && plainWord.MatchString(char) {
				octal.WriteString(char)
			} else {
				fmt.Fprintf(&octal, `\%03o`, b)
			}
		}
		return `"$(printf '` + octal.String() + `')"`
	}
	return wording.SingleQuoted(word)
}
