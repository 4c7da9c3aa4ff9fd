package narrate

import (
	"fmt"
	"slices"
	"strings"
)

// Offsets formats offsets as "offsets 3-5, 9". It leaves out all but the first few ranges.
func Offsets(offsets []int64) string {
	const shown = 4
	offsets = slices.Compact(slices.Sorted(slices.Values(offsets)))
	if len(offsets) == 1 {
		return fmt.Sprint("offset ", offsets[0])
	}
	var ranges []string
	for len(offsets) > 0 && len(ranges) < shown {
		n := 1
		for n < len(offsets) && offsets[n] == offsets[n-1]+1 {
			n++
		}
		ranges, offsets = append(ranges, Span(offsets[0], offsets[n-1])), offsets[n:]
	}
	if len(offsets) > 0 {
		ranges = append(ranges, "...")
	}
	return "offsets " + strings.Join(ranges, ", ")
}
