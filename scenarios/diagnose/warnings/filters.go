package warnings

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/agnivade/levenshtein"

	"mirrorsim/model/metadata"
	"mirrorsim/model/record"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/layout"
	"mirrorsim/scenarios/internal/lists"
)

// filters finds the entries of a mirror's filters that do not select what they were meant to.
type filters struct {
	subject
}

// namespace is the names that one kind of filter selects from.
type namespace struct {
	noun  string
	names []string

	// isTypo reports whether an entry of an exclusion step was meant to be a name. It is nil if no such step selects from the names.
	isTypo func(name, entry string) bool
}

// filterEntries is one filter of a mirror, as a statement writes it.
type filterEntries struct {
	of      namespace
	verb    string // includes or excludes
	entries []string
}

// checkFilterSpelling warns of a filter entry that was meant for a name of the scenario, and misses it. An entry that resembles no name
// gets no warning, because a filter from a real cluster also names what the scenario leaves out.
func (fl *filters) checkFilterSpelling() {
	groups := namespace{"group", lists.Map(fl.run.Layout().Groups(), func(g record.Group) string { return g.Name }), isGroupTypo}
	topics, configs := namespace{"topic", fl.topicNames(), isTopicTypo}, namespace{noun: "config", names: record.ConfigNames()}
	for _, m := range fl.run.Layout().Scenario.Mirrors {
		for _, f := range []filterEntries{
			{groups, "includes", m.Groups}, {groups, "excludes", m.NoGroups},
			{topics, "includes", m.Include}, {topics, "excludes", m.Exclude},
			{configs, "excludes", m.ExcludeConfigs},
		} {
			fl.checkEntries(m.Line, "mirror "+m.Name, f, f.missesByQuotesOrCase)
		}
	}
	for _, due := range fl.run.Steps() {
		a, ok := due.Step.Do.(*format.ConfigMirror)
		if !ok {
			continue
		}
		f := filterEntries{groups, "includes", a.Patterns}
		if a.Topics {
			f.of = topics
		}
		meantFor := f.missesByQuotesOrCase
		if a.Exclude { // such a step is there to exclude something that the scenario has, so a similar name is a mistake too
			f.verb, meantFor = "excludes", f.misspells
		}
		fl.checkEntries(due.Step.Line, string(a.AppendText(nil)), f, meantFor)
	}
}

func (fl *filters) checkEntries(line int, statement string, f filterEntries, meantFor func(name, entry string) bool) {
	for _, entry := range f.entries {
		if slices.ContainsFunc(f.of.names, func(name string) bool { return format.MatchesAny([]string{entry}, name) }) {
			continue
		}
		if i := slices.IndexFunc(f.of.names, func(name string) bool { return meantFor(name, entry) }); i >= 0 {
			fl.warn.ineffective(StepUnused, line, statement, plain(fmt.Sprintf("%s no %s by %s", f.verb, f.of.noun, entry),
				fmt.Sprintf("to match %s, spell it exactly and without quotes", f.of.names[i])))
		}
	}
}

// missesByQuotesOrCase reports whether only the quotes or the letter case of an entry keep the filter from matching a name. A quote may
// stand at one end only, because a quoted list is split at its commas.
func (f filterEntries) missesByQuotesOrCase(name, entry string) bool {
	unquoted := strings.Trim(entry, "\"'`“”‘’")
	return format.MatchesAny([]string{"(?i)" + unquoted}, name) && !format.MatchesAny(f.entries, name)
}

// misspells also allows for a typing mistake.
func (f filterEntries) misspells(name, entry string) bool {
	return f.missesByQuotesOrCase(name, entry) || f.of.isTypo(name, entry)
}

// isTopicTypo allows for one wrong letter in every three, and for one in any name.
func isTopicTypo(name, entry string) bool {
	return levenshtein.ComputeDistance(entry, name) <= max(1, len(name)/3)
}

var (
	number    = regexp.MustCompile(`[0-9]+`)
	hyphenate = strings.NewReplacer("_", "-", ".", "-").Replace
)

// isGroupTypo allows for other separators and only one slip, because real groups often have similar names. A name that is short, or
// that differs only in a number, belongs to another group.
func isGroupTypo(name, entry string) bool {
	const shortest = 4
	if len(name) < shortest || number.ReplaceAllString(name, "") == number.ReplaceAllString(entry, "") {
		return false
	}
	return levenshtein.ComputeDistance(hyphenate(entry), hyphenate(name)) <= 1 || swapsTwoLetters(name, entry)
}

// swapsTwoLetters reports whether entry is name with two adjacent letters exchanged.
func swapsTwoLetters(name, entry string) bool {
	for i := 1; i < len(name); i++ {
		swapped := []byte(name)
		swapped[i-1], swapped[i] = swapped[i], swapped[i-1]
		if string(swapped) == entry {
			return true
		}
	}
	return false
}

func (fl *filters) topicNames() []string {
	return lists.Map(slices.Sorted(maps.Keys(fl.run.Layout().Names.Topics)), fl.run.Layout().TopicName)
}

// checkTopicFilters warns of an exclusion whose failover the run has not reached, and of an entry that excludes no topic.
func (fl *filters) checkTopicFilters() {
	pending := layout.PendingExclusions(fl.run)
	for _, due := range slices.Backward(fl.run.Begun()) {
		a, ok := due.Step.Do.(*format.ConfigMirror)
		if !ok || !a.Topics || !a.Exclude {
			continue
		}
		warn := func(problem, remedy string) {
			fl.warn.ineffective(StepUnused, due.Step.Line, string(a.AppendText(nil)), plain(problem, remedy))
		}
		ofStep := func(x layout.Exclusion) bool {
			return x.Mirror == a.Mirror && !layout.PassesTopic(true, a.Patterns, x.Topic)
		}
		if i := slices.IndexFunc(pending, ofStep); i >= 0 {
			topic := a.Mirror.Cluster + "/" + pending[i].Topic
			remedy := "add `until writable " + topic + "`"
			if pending[i].Paused {
				remedy = "an exclusion does not stop a paused topic, so resume it and " + remedy + "; " + costOfAStop
			}
			warn("has not stopped "+topic+" yet, so the run does not show the cost of its failover", remedy)
			pending = slices.DeleteFunc(pending, ofStep)
		}
		for _, entry := range a.Patterns {
			matches := func(name string) bool { return format.MatchesAny([]string{entry}, name) }
			if entry != metadata.DefaultExclude && !slices.ContainsFunc(fl.topicNames(), matches) {
				warn("excludes no topic by "+entry, "name a declared topic")
			}
		}
	}
}
