package planwriter

import (
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
)

// remarks collects the subjects of each remark, so that it is printed once.
type remarks struct {
	order    []string
	subjects map[string][]string
}

func (r *remarks) add(subject, remark string) {
	if r.subjects == nil {
		r.subjects = map[string][]string{}
	}
	list := r.subjects[remark]
	if list == nil {
		r.order = append(r.order, remark)
	}
	if list == nil || list[len(list)-1] != subject {
		r.subjects[remark] = append(list, subject)
	}
}

// lines returns "subjects: remark" for each remark, short enough for a plan's limit for one value, and passed through escape.
func (r *remarks) lines(escape func(string) string) (lines []string) {
	for _, remark := range r.order {
		subjects := summary(r.subjects[remark])
		lines = append(lines, escape(fmt.Sprintf("%s%s%.400s", subjects, when(subjects != "", ": "), remark)))
	}
	return lines
}

// summary lists names until the list is long, and then counts the rest.
func summary(names []string) (text string) {
	for i, name := range names {
		if len(text) > 120 {
			return fmt.Sprintf("%s and %d more", text, len(names)-i)
		}
		text += fmt.Sprintf("%s%.250s", when(i > 0, ", "), name)
	}
	return text
}

func when(condition bool, text string) string {
	if condition {
		return text
	}
	return ""
}

func numberIf(known bool, n int64) string {
	if known {
		return fmt.Sprint(n)
	}
	return "unknown"
}

func numbers(list []int64) string { return strings.ReplaceAll(fmt.Sprint(list), " ", ", ") }

// quoted returns a YAML list of names.
func quoted(names []string) string {
	var list []string
	for _, name := range names {
		list = append(list, strconv.Quote(name))
	}
	return "[" + strings.Join(list, ", ") + "]"
}

// sortedKeys returns the keys of the maps, each once.
func sortedKeys[V any](all ...map[string]V) (keys []string) {
	for _, m := range all {
		keys = slices.AppendSeq(keys, maps.Keys(m))
	}
	slices.Sort(keys)
	return slices.Compact(keys)
}
