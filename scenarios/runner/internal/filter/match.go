package filter

import (
	"regexp"
	"slices"
	"strings"
	"sync"

	"mirrorsim/model/record"
	"mirrorsim/scenarios/format"
)

var (
	literalName = regexp.MustCompile(`^[\w.-]*$`)
	patterns    sync.Map // filter entry → *regexp.Regexp, nil if the entry is invalid
)

// MatchesAny reports whether a name equals a literal entry, or matches an RE2 entry as a whole.
func MatchesAny(entries []string, name string) bool {
	return slices.ContainsFunc(entries, func(entry string) bool {
		cached, ok := patterns.Load(entry)
		if !ok {
			text := entry
			if literalName.MatchString(entry) {
				text = regexp.QuoteMeta(entry)
			}
			cached, _ = regexp.Compile(`^(?:` + text + `)$`)
			patterns.Store(entry, cached)
		}
		pattern, _ := cached.(*regexp.Regexp)
		return pattern != nil && pattern.MatchString(name)
	})
}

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
		return !MatchesAny(orDefault(entries, "__.*"), topic)
	}
	return MatchesAny(entries, topic)
}

// IncludesGroup reports whether the filters that m is declared with sync a group.
func IncludesGroup(m *format.Mirror, name string) bool {
	return passesGroup(false, m.Groups, name) && passesGroup(true, m.NoGroups, name)
}

// passesGroup reports whether mirror.groups.exclude, or else mirror.groups.include, lets a group through.
func passesGroup(exclude bool, entries []string, group string) bool {
	return len(entries) == 0 || MatchesAny(entries, group) != exclude
}

// ExcludesConfig reports whether m leaves a topic config out of its sync.
func ExcludesConfig(m *format.Mirror, k record.ConfigKey) bool {
	if len(m.ExcludeConfigs) > 0 {
		return slices.ContainsFunc(k.Names(), func(name string) bool { return MatchesAny(m.ExcludeConfigs, name) })
	}
	return slices.Contains([]record.ConfigKey{record.FollowerThrottled, record.LeaderThrottled, record.TimestampAfterMax,
		record.TimestampBeforeMax, record.TimestampType, record.UncleanElection, record.MirrorUncleanElection, record.MinInsyncReplicas}, k)
}

// IncludesACL reports whether m syncs an ACL.
func IncludesACL(m *format.Mirror, a record.Acl) bool {
	return a.Resource != record.MirrorResource && slices.ContainsFunc(orDefault(m.Acls, "topic:.*", "group:.*"), func(entry string) bool {
		pattern, ok := strings.CutPrefix(entry, record.ResourceTypes()[a.Resource]+":")
		return ok && MatchesAny([]string{pattern}, a.Name)
	})
}
