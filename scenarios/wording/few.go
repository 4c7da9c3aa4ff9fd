package wording

import (
	"fmt"
	"slices"
	"strings"
)

// Few names the first few distinct items, and counts the rest. It leaves out empty names.
func Few[T any](items []T, name func(T) string) string {
	const shown = 3
	var names []string
	for _, x := range items {
		if text := name(x); text != "" && !slices.Contains(names, text) {
			names = append(names, text)
		}
	}
	if len(names) > shown {
		return fmt.Sprintf("%s and %d more", strings.Join(names[:shown-1], ", "), len(names)-shown+1)
	}
	return strings.Join(names, ", ")
}
