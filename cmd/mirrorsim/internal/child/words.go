package child

import (
	"errors"
	"fmt"
	"strings"
	"unicode"
)

// split splits a command line at white space outside of single or double quotes. Nothing is expanded. A backslash escapes a quote or
// a space, except within single quotes. Any other backslash is kept, as a Windows path needs. The libraries that split as a shell does
// drop those backslashes.
func split(line string) ([]string, error) {
	var words []string
	var word strings.Builder
	var quote rune
	inWord := false
	runes := []rune(line)
	for i := 0; i < len(runes); i++ {
		switch c := runes[i]; {
		case c == '\\' && i+1 < len(runes) && escapable(runes[i+1], quote):
			i++
			word.WriteRune(runes[i])
			inWord = true
		case quote != 0 && c == quote:
			quote = 0
		case quote == 0 && (c == '\'' || c == '"'):
			quote, inWord = c, true
		case quote != 0 || !unicode.IsSpace(c):
			word.WriteRune(c)
			inWord = true
		case inWord:
			words, inWord = append(words, word.String()), false
			word.Reset()
		}
	}
	if quote != 0 {
		return nil, fmt.Errorf("the command has no closing %c", quote)
	}
	if inWord {
		words = append(words, word.String())
	}
	if len(words) == 0 || words[0] == "" {
		return nil, errors.New("the command is empty")
	}
	return words, nil
}

func escapable(c, quote rune) bool {
	return c == '"' && quote != '\'' || quote == 0 && (c == '\'' || c == ' ')
}
