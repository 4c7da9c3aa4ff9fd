package id

import (
	"fmt"
	"regexp"
	"strconv"
)

var units = []struct {
	name string
	size Duration
}{{"d", 24 * 60 * Minute}, {"h", 60 * Minute}, {"m", Minute}, {"s", Second}, {"ms", Millisecond}, {"us", Microsecond}}

// String is the duration in the largest unit up to hours that gives a whole number: 1500ms, 2s, 1m, 48h.
func (d Duration) String() string {
	for _, u := range units[1:] {
		if d%u.size == 0 && d != 0 {
			return strconv.FormatInt(int64(d/u.size), 10) + u.name
		}
	}
	return "0s"
}

// ParseDuration reads numbers with the units d, h, m, s, ms and us, such as 500ms, 0.281s or 2d16h. Each unit comes at most once,
// the largest first. The result is a whole number of microseconds, and at most 2^53.
func ParseDuration(s string) (Duration, error) {
	var total Duration
	rest := s
	for _, u := range units {
		if m := durationTerm.FindStringSubmatch(rest); m != nil && m[3] == u.name {
			if d, ok := scale(m[1], m[2], u.size); ok {
				total, rest = total+d, rest[len(m[0]):]
			}
		}
	}
	if s == "" || rest != "" || total > longestDuration {
		return 0, fmt.Errorf("%q is not a duration: use numbers with d, h, m, s, ms or us, such as 500ms, 1.5s or 2d16h", s)
	}
	return total, nil
}

const longestDuration = 1 << 53

// durationTerm matches a whole number, up to six decimals and a unit.
var durationTerm = regexp.MustCompile(`^(\d+)(?:\.(\d{1,6}))?([a-z]+)`)

// scale multiplies a unit by a decimal number. ok is false if the result is too long, or has a fraction of a microsecond.
func scale(whole, decimals string, unit Duration) (d Duration, ok bool) {
	const million = 1_000_000
	n, err := strconv.ParseInt(whole, 10, 64)
	millionths, _ := strconv.ParseInt((decimals + "000000")[:6], 10, 64) // always six digits
	fraction := Duration(millionths) * unit
	return Duration(n)*unit + fraction/million, err == nil && n <= longestDuration/int64(unit) && fraction%million == 0
}
