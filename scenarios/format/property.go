package format

import (
	"mirrorsim/checkers/property"
)

// Properties are the ids that a file may name: those that a checker judges.
func Properties() []string {
	return mapped(property.Properties(), func(p property.Property) string { return p.ID })
}

// property reads the id of a property.
func (l *line) property() string {
	w := l.word("the id of a property")
	l.checkOneOf(w, "unknown property", Properties())
	return w
}
