package format

import (
	"regexp"
	"slices"
	"sync"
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
