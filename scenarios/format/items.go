package format

import (
	"slices"
	"strings"
)

// Every positional list is read by [line.items], so all have the same separators. The value of a key=value option is one word, and
// is read by [line.list].

// endOfLine ends a list that nothing follows.
const endOfLine = ""

// items reads a positional list up to the word end or the end of the line. Commas, spaces or both separate the items. It calls read
// for each item, which may have several words. The list may be empty.
func (l *line) items(end string, read func()) {
	const misplaced = "a comma must stand between two items"
	l.detachCommas(end)
	ended := func() bool { return !l.more() || l.peek() == end }
	for !ended() {
		if l.peek() == "," {
			l.fail(",", misplaced)
			return
		}
		read()
		if l.skip(",") && ended() {
			l.fail(",", misplaced)
		}
	}
}

// someItems is items for a list that cannot be empty. what describes an item.
func (l *line) someItems(what, end string, read func()) {
	if !l.more() || l.peek() == end {
		l.fail(l.peek(), "incomplete statement", what)
	}
	l.items(end, read)
}

// detachCommas makes a word of each comma before the word end.
func (l *line) detachCommas(end string) {
	words, rest := slices.Clone(l.words[:l.next]), l.words[l.next:]
	for ; len(rest) > 0 && rest[0] != end; rest = rest[1:] {
		for part := range strings.SplitAfterSeq(rest[0], ",") {
			text, comma := strings.CutSuffix(part, ",")
			if text != "" {
				words = append(words, text)
			}
			if comma {
				words = append(words, ",")
			}
			if len(words) > 2*maxWords {
				l.fail(rest[0], "the list has too many items", "at most "+itoa(maxWords))
				return
			}
		}
	}
	l.words = append(words, rest...)
}

// topicNames reads a list of topics without looking them up. The rest of the statement says on which cluster they are.
func (l *line) topicNames(end string) (names []string) {
	l.items(end, func() {
		name := l.word("a topic")
		if _, topic, found := strings.Cut(name, "/"); found {
			l.fail(name, "a topic in this list takes no cluster", topic)
		}
		names = append(names, name)
	})
	return names
}

// topicNamesBefore reads a list of topics and the keyword that ends it. operand describes what follows the keyword.
func (l *line) topicNamesBefore(keyword, operand string) []string {
	names := l.topicNames(keyword)
	l.word(keyword + " " + operand)
	return names
}
