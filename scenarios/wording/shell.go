package wording

import "strings"

// SingleQuoted returns text as one word of a POSIX shell, in single quotes. The quoting libraries spell an apostrophe differently or
// omit the quotes, which would change the commands in JSON reports and in messages.
func SingleQuoted(text string) string {
	return "'" + strings.ReplaceAll(text, "'", `'\''`) + "'"
}
