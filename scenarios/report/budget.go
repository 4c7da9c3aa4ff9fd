package report

import (
	"mirrorsim/checkers/spell"
)

// budget admits the optional parts of a report while there is room.
type budget struct {
	words   int
	refused int
}

// leftOutWords is the length of the line that counts the parts for which there was no room.
const leftOutWords = 8

// take returns the part if there is room for it. Otherwise it counts the part as left out, and returns "".
func (b *budget) take(part string) string {
	taken := b.takePart(part)
	if taken != part {
		b.refused++
	}
	return taken
}

// takePart is like take for an excerpt of something that has already been counted as left out.
func (b *budget) takePart(part string) string {
	n := countWords(part)
	if n > 0 && n+leftOutWords > b.words {
		return ""
	}
	b.words -= n
	return part
}

func (b *budget) leftOut() string {
	if b.refused == 0 {
		return ""
	}
	return "--verbose has " + spell.Several(b.refused, "more problem or note", "more problems or notes") + ".\n"
}
