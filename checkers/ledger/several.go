package ledger

import (
	"strconv"

	"github.com/dustin/go-humanize/english"
)

// Several is a number with what there is one of, or many: 1 run, 2 runs. If many is "", the plural is regular.
// english.Plural would put commas into the number, which offsets and other numbers of the same message lack.
func Several[N ~int | ~int64 | ~uint64](n N, one, many string) string {
	return strconv.FormatInt(int64(n), 10) + " " + english.PluralWord(int(n), one, many)
}
