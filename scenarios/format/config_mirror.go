package format

import (
	"slices"
	"strings"
)

// ConfigMirror has the admin of a mirror's destination replace one of the mirror's group filters, or delete it:
//
//	config m on B exclude-groups=g,h-.*
//	config m on B groups=
//
// It has completed when the admin has the result.
type ConfigMirror struct {
	Mirror   MirrorRef // always with its cluster
	Exclude  bool      // exclude-groups; otherwise groups
	Patterns []string  // nil deletes the filter
}

const (
	includeGroupsKey = "groups"
	excludeGroupsKey = "exclude-groups"
)

// configuresMirror reports whether a config line is about a mirror. A topic may have a mirror's name, so the key decides first.
func (l *line) configuresMirror() bool {
	rest := l.words[l.next:]
	if slices.ContainsFunc(rest, func(w string) bool {
		return strings.HasPrefix(w, includeGroupsKey+"=") || strings.HasPrefix(w, excludeGroupsKey+"=")
	}) {
		return true
	}
	return len(rest) > 2 && rest[1] == "on" && l.p.s.TopicOf(rest[2], rest[0]) == nil &&
		l.p.s.FindMirror(MirrorRef{rest[2], rest[0]}) != nil
}

func parseConfigMirror(l *line) Act {
	name := l.word("the name of a mirror")
	l.keyword("on")
	a := &ConfigMirror{Mirror: MirrorRef{l.cluster().Name, name}}
	if l.err == nil && l.p.s.FindMirror(a.Mirror) == nil {
		var accepted []string
		for _, m := range l.p.s.Mirrors {
			accepted = append(accepted, m.Name+" on "+m.To)
		}
		l.fail(name, "cluster "+a.Mirror.Cluster+" is not the destination of a mirror with this name", accepted...)
	}
	key, value := l.setting()
	if a.Exclude = key == excludeGroupsKey; l.err == nil && !a.Exclude && key != includeGroupsKey {
		l.fail(key+"="+value, "only a mirror's group filters can change", "groups=PATTERN,PATTERN", "exclude-groups=PATTERN,PATTERN")
	}
	if l.err == nil && value != "" {
		a.Patterns = l.list(key+"="+value, value)
		l.checkPatterns(a.Patterns)
	}
	return a
}

// Keyword is config.
func (a *ConfigMirror) Keyword() string { return "config" }

// AppendText appends the line.
func (a *ConfigMirror) AppendText(dst []byte) []byte {
	key := includeGroupsKey
	if a.Exclude {
		key = excludeGroupsKey
	}
	return append(dst, "config "+a.Mirror.Name+" on "+a.Mirror.Cluster+" "+key+"="+strings.Join(a.Patterns, ",")...)
}

// Simpler is the same request with one pattern less.
func (a *ConfigMirror) Simpler() []Act {
	return mapped(oneLess(a.Patterns), func(patterns []string) Act { return &ConfigMirror{a.Mirror, a.Exclude, patterns} })
}
