package runner

import (
	"regexp"
	"slices"
	"strings"
	"sync"

	"mirrorsim/model/record"
	"mirrorsim/scenarios/format"
)

// The checkers learn what a mirror's filters select from this file. It does not use the model's matching, which is under test.

var (
	literalName = regexp.MustCompile(`^[\w.-]*$`)
	patterns    sync.Map // filter entry → *regexp.Regexp, nil if the entry is invalid
)

// matchesAny reports whether a name equals a literal entry, or matches an RE2 entry as a whole.
func matchesAny(entries []string, name string) bool {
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

func includesTopic(m *format.Mirror, name string) bool {
	return passesTopicFilter(false, m.Include, name) && passesTopicFilter(true, m.Exclude, name)
}

// passesTopicFilter reports whether mirror.topics.exclude, or else mirror.topics.include, lets a topic through.
func passesTopicFilter(exclude bool, entries []string, topic string) bool {
	if exclude {
		return !matchesAny(orDefault(entries, "__.*"), topic)
	}
	return matchesAny(entries, topic)
}

func includesGroup(m *format.Mirror, name string) bool {
	return passesFilter(false, m.Groups, name) && passesFilter(true, m.NoGroups, name)
}

// passesFilter reports whether mirror.groups.exclude, or else mirror.groups.include, lets a group through.
func passesFilter(exclude bool, entries []string, group string) bool {
	return len(entries) == 0 || matchesAny(entries, group) != exclude
}

func excludesConfig(m *format.Mirror, k record.ConfigKey) bool {
	if len(m.ExcludeConfigs) > 0 {
		return slices.ContainsFunc(k.Names(), func(name string) bool { return matchesAny(m.ExcludeConfigs, name) })
	}
	return slices.Contains([]record.ConfigKey{record.FollowerThrottled, record.LeaderThrottled, record.TimestampAfterMax,
		record.TimestampBeforeMax, record.TimestampType, record.UncleanElection, record.MirrorUncleanElection, record.MinInsyncReplicas}, k)
}

func includesACL(m *format.Mirror, a record.Acl) bool {
	return a.Resource != record.MirrorResource && slices.ContainsFunc(orDefault(m.Acls, "topic:.*", "group:.*"), func(entry string) bool {
		pattern, ok := strings.CutPrefix(entry, record.ResourceTypes()[a.Resource]+":")
		return ok && matchesAny([]string{pattern}, a.Name)
	})
}
