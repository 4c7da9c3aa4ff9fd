package wording

import (
	"fmt"

	"github.com/dustin/go-humanize/english"
)

// And joins items in their order, as in "a, b and c".
func And(items []string) string { return english.WordSeries(items, "and") }

// FirstFew is like [And], but names at most three items. Of a longer list it names two, and counts the rest.
func FirstFew(items []string) string {
	const shown = 3
	if len(items) > shown {
		items = append(items[:shown-1:shown-1], fmt.Sprint(len(items)-shown+1, " more"))
	}
	return And(items)
}
