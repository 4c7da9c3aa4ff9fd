package wording

import "github.com/dustin/go-humanize/english"

// And joins items in their order, as in "a, b and c".
func And(items []string) string { return english.WordSeries(items, "and") }
