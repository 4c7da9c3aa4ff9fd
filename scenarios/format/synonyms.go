package format

import (
	"slices"
	"strings"
)

// synonyms maps the words that reports print to the keywords of expect, until and allowances.
var synonyms = map[string]string{"reversed": "turned-round", "skipped": "passed-over", "lme": "position"}

// longestKeyword is the most words that a keyword has when its dashes are written as spaces.
const longestKeyword = 4

// acceptReportWords replaces the next words by the one of keywords that they stand for. Reports print "LME", "reversed" and
// "copied again" for position, turned-round and copied-again.
func (l *line) acceptReportWords(keywords []string) {
	for end := min(l.next+longestKeyword, len(l.words)); end > l.next; end-- {
		word := strings.ToLower(strings.Join(l.words[l.next:end], "-"))
		if keyword, ok := synonyms[word]; ok {
			word = keyword
		}
		if slices.Contains(keywords, word) {
			l.words = slices.Concat(l.words[:l.next], []string{word}, l.words[end:])
			return
		}
	}
}
