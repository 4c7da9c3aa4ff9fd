package textfile

import "strings"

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
