package problems

import (
	"regexp"
	"strings"
	"unicode"
	"unicode/utf8"

	"mirrorsim/scenarios/wording"
)

func countWords(s string) int { return len(strings.Fields(s)) }

// sentence gives a clause its full stop. It keeps the case of the first letter, which may begin a name.
func sentence(clause string) string {
	if last, _ := utf8.DecodeLastRuneInString(clause); clause == "" || last == '.' {
		return clause
	}
	return clause + "."
}

// indented joins the parts that are not empty into a wrapped paragraph below a problem.
func indented(parts ...string) string {
	paragraph := strings.Join(strings.FieldsFunc(strings.Join(parts, " "), unicode.IsSpace), " ")
	if paragraph == "" {
		return ""
	}
	return wrapped("  " + paragraph)
}

func paragraphs(all []string) (told string) {
	for _, paragraph := range all {
		told += wrapped(paragraph)
	}
	return told
}

func text(lines []string) string {
	if len(lines) == 0 {
		return ""
	}
	return strings.Join(lines, "\n") + "\n"
}

// quoted matches a statement or a command in backticks.
var quoted = regexp.MustCompile("`[^`]*`")

// wrapped breaks a paragraph into lines. A quoted statement that fits on a line stays on one, because users copy it.
func wrapped(paragraph string) string {
	const longestKept, fixedSpace = 100, "\x00"
	if paragraph == "" {
		return ""
	}
	kept := quoted.ReplaceAllStringFunc(paragraph, func(statement string) string {
		if len(statement) > longestKept {
			return statement
		}
		return strings.ReplaceAll(statement, " ", fixedSpace)
	})
	return strings.ReplaceAll(text(wording.Wrap(kept, "    ")), fixedSpace, " ")
}
