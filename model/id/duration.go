package id

import (
	"fmt"
	"strconv"
	"strings"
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

// ParseDuration reads a whole number and a unit: us, ms, s, m, h or d. The result is at most 2^53 microseconds.
func ParseDuration(s string) (Duration, error) {
	i := len(s) - len(strings.TrimLeft(s, "0123456789"))
	n, err := strconv.ParseInt(s[:i], 10, 64)
	if err == nil {
		for _, u := range units {
			if u.name == s[i:] && n <= 1<<53/int64(u.size) {
				return Duration(n) * u.size, nil
			}
		}
	}
	return 0, fmt.Errorf("%q is not a time: a whole number and us, ms, s, m, h or d, such as 500ms", s)
}
