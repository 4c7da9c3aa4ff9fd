package format

import (
	"errors"
	"fmt"
	"slices"
	"strings"
)

// ConfigMirror has the admin of a mirror's destination replace one of the mirror's topic or group filters, or delete it:
//
//	config m on B exclude=__.*,clicks
//	config m on B exclude-groups=g,h-.*
//	config m on B groups=
//
// It has completed when the admin has the result. The metadata sync acts on the new filter later.
type ConfigMirror struct {
	Mirror   MirrorRef // always with its cluster
	Exclude  bool      // exclude or exclude-groups; otherwise include or groups
	Patterns []string  // nil deletes the filter
	Topics   bool      // the filter selects topics, not groups
}

// mirrorFilter is a key of a mirror's config.
type mirrorFilter struct {
	key             string
	topics, exclude bool
}

var mirrorFilters = []mirrorFilter{
	{key: "include", topics: true},
	{key: "exclude", topics: true, exclude: true},
	{key: "groups"},
	{key: "exclude-groups", exclude: true},
}

func findMirrorFilter(key string) (mirrorFilter, bool) {
	if i := slices.IndexFunc(mirrorFilters, func(f mirrorFilter) bool { return f.key == key }); i >= 0 {
		return mirrorFilters[i], true
	}
	return mirrorFilter{}, false
}

// configuresMirror reports whether a config line is about a mirror. A topic may have a mirror's name, so the key decides first.
func (l *line) configuresMirror() bool {
	rest := l.words[l.next:]
	namesOne := len(rest) > 2 && rest[1] == "on"
	isTopic := namesOne && l.p.s.TopicOf(rest[2], rest[0]) != nil
	isMirror := namesOne && l.p.s.FindMirror(MirrorRef{rest[2], rest[0]}) != nil
	for _, w := range rest {
		key, _, isSetting := strings.Cut(w, "=")
		if f, ok := findMirrorFilter(key); ok && isSetting {
			return !f.topics || isMirror || namesOne && !isTopic // a topic's config may have any key: the controller refuses it
		}
	}
	return isMirror && !isTopic
}

func parseConfigMirror(l *line) *ConfigMirror {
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
	filter, known := findMirrorFilter(key)
	if l.err == nil && !known {
		l.fail(key+"="+value, "not a topic or group filter of a mirror", "include=", "exclude=", "groups=", "exclude-groups=")
	}
	a.Topics, a.Exclude = filter.topics, filter.exclude
	if l.err == nil && value != "" {
		a.Patterns = l.list(key+"="+value, value)
		l.checkPatterns(a.Patterns)
	}
	return a
}

// Keyword is config.
func (a *ConfigMirror) Keyword() string { return "config" }

func (a *ConfigMirror) key() string {
	i := slices.IndexFunc(mirrorFilters, func(f mirrorFilter) bool { return f.topics == a.Topics && f.exclude == a.Exclude })
	return mirrorFilters[i].key
}

// AppendText appends the line.
func (a *ConfigMirror) AppendText(dst []byte) []byte {
	return append(dst, "config "+a.Mirror.Name+" on "+a.Mirror.Cluster+" "+a.key()+"="+strings.Join(a.Patterns, ",")...)
}

// Simpler is the same request with one pattern less.
func (a *ConfigMirror) Simpler() []Act {
	return mapped(oneLess(a.Patterns), func(patterns []string) Act { return &ConfigMirror{a.Mirror, a.Exclude, patterns, a.Topics} })
}

// mirrorFilterIs is that a filter of a mirror has these entries, in any order, by the metadata log of its cluster:
//
//	expect config m on B include=orders-.*
//	expect config m on B exclude=__.*,clicks
//	expect config m on B groups=
//
// An empty value stands for the default.
type mirrorFilterIs struct{ Want ConfigMirror }

// filterView is a View that knows the filters of mirrors.
type filterView interface {
	// MirrorFilters returns a mirror with its present topic and group filters. ok is false while the mirror does not exist.
	MirrorFilters(m MirrorRef) (filters Mirror, ok bool)
}

// AppendText appends the expectation.
func (e mirrorFilterIs) AppendText(dst []byte) []byte { return e.Want.AppendText(dst) }

// Check compares the entries as text.
func (e mirrorFilterIs) Check(v View) error {
	view, ok := v.(filterView)
	if !ok {
		return errors.New("this view does not know the filters of mirrors")
	}
	ref := e.Want.Mirror
	m, exists := view.MirrorFilters(ref)
	if !exists {
		return absent.Errorf("mirror %s does not exist on %s", ref.Name, ref.Cluster)
	}
	got, want := m.Groups, e.Want.Patterns
	switch {
	case e.Want.Topics && e.Want.Exclude:
		got, want = m.Excludes(), (&Mirror{Exclude: want}).Excludes()
	case e.Want.Topics:
		got = m.Include
	case e.Want.Exclude:
		got = m.NoGroups
	}
	if slices.Equal(slices.Sorted(slices.Values(got)), slices.Sorted(slices.Values(want))) {
		return nil
	}
	return fmt.Errorf("mirror %s on %s has %s=%s", ref.Name, ref.Cluster, e.Want.key(), strings.Join(got, ","))
}
