package narrate

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"mirrorsim/checkers/property"
	"mirrorsim/checkers/spell"
	"mirrorsim/model/id"
)

// InSeconds is a virtual time in seconds, to the millisecond.
func InSeconds(us int64) string { return fmt.Sprintf("%.3f", float64(us)/float64(id.Second)) }

// mostNames is how many partitions a row names one by one.
const mostNames = 3

// List is names in a row, those with a lower number first, without those between the first and the last if they are many.
func List(names []string) string {
	slices.SortFunc(names, func(a, b string) int { return cmp.Or(cmp.Compare(len(a), len(b)), cmp.Compare(a, b)) })
	if len(names) <= mostNames {
		return strings.Join(names, ", ")
	}
	return fmt.Sprintf("%s … %s (%d)", names[0], names[len(names)-1], len(names))
}

// mostWords is how long a step may be that the page prints as it is.
const mostWords = 12

// Shortened is a step without the middle of a long list of names: start t01 … t50 in m.
func Shortened(act string) string {
	words := strings.Fields(act)
	last := slices.Index(words, "in")
	if last < 0 {
		last = slices.Index(words, "on")
	}
	if len(words) <= mostWords || last < mostWords/2 {
		return act
	}
	first := 2 // the act and the first name
	if words[0] == "at" || words[0] == "after" {
		first += 2
	}
	return strings.Join(words[:first], " ") + " … " + strings.Join(words[last-1:], " ")
}

// Status is a status as JSON has it: without a blank.
func Status(s property.Status) string { return strings.ReplaceAll(s.String(), " ", "-") }

// Timestamp is [Time] for the moment of an event. It keeps the milliseconds for the first hour, as in 4m10.208s.
func Timestamp(d id.Duration) string {
	rounded := (d + id.Millisecond/2) / id.Millisecond * id.Millisecond
	if rounded < id.Minute || rounded >= 60*id.Minute {
		return Time(d)
	}
	return fmt.Sprint(int64(rounded/id.Minute), "m", Time(rounded%id.Minute))
}

// Time formats a virtual time or a duration in at most ten characters, if it is below 100 days: 12.345s, 4m10s or 2d16h.
func Time(d id.Duration) string {
	if d >= id.Minute {
		return spell.Age(d)
	}
	return InSeconds(int64(d)) + "s"
}
