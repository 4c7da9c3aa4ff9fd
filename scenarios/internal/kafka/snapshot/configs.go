package snapshot

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
)

// deletionConfigs are the topic configs that decide which records a broker deletes, with Kafka's defaults.
var deletionConfigs = []struct{ name, standard string }{
	{"cleanup.policy", "delete"},
	{"retention.ms", "604800000"},
	{"retention.bytes", "-1"},
	{"delete.retention.ms", "86400000"},
	{"min.compaction.lag.ms", "0"},
	{"max.compaction.lag.ms", "9223372036854775807"},
	{"local.retention.ms", "-2"},
	{"local.retention.bytes", "-2"},
	{"message.timestamp.type", "CreateTime"}, // retention.ms counts from the timestamp
}

// Difference is a topic config and its values on two clusters.
type Difference struct {
	Name   string
	Values [2]string
}

// DeletionRemedy settles a Difference.
const DeletionRemedy = "set it alike on the topic on both clusters, since a mirror does not copy broker defaults"

// DeletionDifferences compares the configs that decide which records a topic deletes. A missing config has Kafka's default.
// A nil map is not known, and differs in nothing.
func DeletionDifferences(configs [2]map[string]string) (list []Difference) {
	if configs[0] == nil || configs[1] == nil {
		return nil
	}
	for _, config := range deletionConfigs {
		d := Difference{Name: config.name}
		var effective [2]string
		for c := range configs {
			value, given := configs[c][config.name]
			if !given {
				value = config.standard
			}
			effective[c] = canonical(value)
			if d.Values[c] = effective[c]; !given {
				d.Values[c] += " (the default)"
			}
		}
		if effective[0] != effective[1] {
			list = append(list, d)
		}
	}
	return list
}

// Number parses the value of a config that is a time or a size. As in YAML, it may have underscores.
func Number(value string) (int64, error) {
	return strconv.ParseInt(strings.ReplaceAll(strings.TrimSpace(value), "_", ""), 10, 64)
}

// canonical returns one spelling for all the ways to write a number or a list.
func canonical(value string) string {
	if n, err := Number(value); err == nil {
		return strconv.FormatInt(n, 10)
	}
	words := strings.FieldsFunc(value, func(r rune) bool { return strings.ContainsRune(", []", r) })
	slices.Sort(words)
	return cmp.Or(strings.Join(slices.Compact(words), ","), "empty")
}
