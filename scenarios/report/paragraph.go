package report

import (
	"regexp"
	"strings"

	"mirrorsim/scenarios/wording"
)

func countWords(s string) int { return len(strings.Fields(s)) }

// indented joins the parts that are not empty into a wrapped paragraph below a problem.
func indented(parts ...string) string {
	paragraph := strings.Join(strings.Fields(strings.Join(parts, " ")), " ")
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

func joinLines(lines []string) string {
	if len(lines) == 0 {
		return ""
	}
	return strings.Join(lines, "\n") + "\n"
}

// backticked matches a statement or a command in backticks.
var backticked = regexp.MustCompile("`[^`]*`")

// wrapped breaks a paragraph into lines. A quoted statement that fits on a line stays on one, because users copy it.
func wrapped(paragraph string) string {
	const longestKept, fixedSpace = 100, "\x00"
	if paragraph == "" {
		return ""
	}
	kept := backticked.ReplaceAllStringFunc(paragraph, func(statement string) string {
		if len(statement) > longestKept {
			return statement
		}
		return strings.ReplaceAll(statement, " ", fixedSpace)
	})
	return strings.ReplaceAll(joinLines(wording.Wrap(kept, "    ")), fixedSpace, " ")
}

// leaderLines indents the lines of a message that quote a leader under test. They are bounded already, and are kept whole.
func leaderLines(quoted string) (lines []string) {
	for line := range strings.Lines(quoted) {
		lines = append(lines, "    "+strings.TrimSuffix(line, "\n"))
	}
	return lines
}
