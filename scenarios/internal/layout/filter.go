package layout

import (
	"slices"
	"strings"

	"mirrorsim/model/record"
	"mirrorsim/scenarios/format"
)

// This file says what a mirror's filters select, for the checkers and the warnings. It does not use the model's matching, which is
// under test.
//
// A config step can replace a filter. [GroupRecord] and [TopicRecord] build that change, and [Groups] follows it in the history.

func orDefault(entries []string, defaults ...string) []string {
	if len(entries) == 0 {
		return defaults
	}
	return entries
}

// IncludesTopic reports whether the patterns that m is declared with start a topic.
func IncludesTopic(m *format.Mirror, name string) bool {
	return PassesTopic(false, m.Include, name) && PassesTopic(true, m.Exclude, name)
}

// PassesTopic reports whether mirror.topics.exclude, or else mirror.topics.include, lets a topic through.
func PassesTopic(exclude bool, entries []string, topic string) bool {
	if exclude {
		return !format.MatchesAny(orDefault(entries, "__.*"), topic)
	}
	return format.MatchesAny(entries, topic)
}

// IncludesGroup reports whether the filters that m is declared with sync a group.
func IncludesGroup(m *format.Mirror, name string) bool {
	return passesGroup(false, m.Groups, name) && passesGroup(true, m.NoGroups, name)
}

// passesGroup reports whether mirror.groups.exclude, or else mirror.groups.include, lets a group through.
func passesGroup(exclude bool, entries []string, group string) bool {
	return len(entries) == 0 || format.MatchesAny(entries, group) != exclude
}

// ExcludesConfig reports whether m leaves a topic config out of its sync.
func ExcludesConfig(m *format.Mirror, k record.ConfigKey) bool {
	if len(m.ExcludeConfigs) > 0 {
		return slices.ContainsFunc(k.Names(), func(name string) bool { return format.MatchesAny(m.ExcludeConfigs, name) })
	}
	return slices.Contains([]record.ConfigKey{record.FollowerThrottled, record.LeaderThrottled, record.TimestampAfterMax,
		record.TimestampBeforeMax, record.TimestampType, record.UncleanElection, record.MirrorUncleanElection, record.MinInsyncReplicas}, k)
}

// IncludesACL reports whether m syncs an ACL.
func IncludesACL(m *format.Mirror, a record.Acl) bool {
	return a.Resource != record.MirrorResource && slices.ContainsFunc(orDefault(m.Acls, "topic:.*", "group:.*"), func(entry string) bool {
		names, ok := strings.CutPrefix(entry, record.ResourceTypes()[a.Resource]+":")
		return ok && format.MatchesAny([]string{names}, a.Name)
	})
}
