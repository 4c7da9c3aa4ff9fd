package warnings

import (
	"fmt"
	"maps"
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
}

// filterEntries is one filter of a mirror, as a statement writes it.
type filterEntries struct {
	of      namespace
	verb    string // includes or excludes
	entries []string
}

// checkFilterSpelling warns of a filter entry that was meant for a name of the scenario, and misses it. On a mirror line, an entry that
// resembles no name gets no warning, because a filter from a real cluster also names what the scenario leaves out.
func (fl *filters) checkFilterSpelling() {
	groups := namespace{"group", lists.Map(fl.run.Layout().Groups(), func(g record.Group) string { return g.Name })}
	topics, configs := namespace{"topic", fl.topicNames()}, namespace{"config", record.ConfigNames()}
	for _, m := range fl.run.Layout().Scenario.Mirrors {
		for _, f := range []filterEntries{{groups, "includes", m.Groups}, {groups, "excludes", m.NoGroups}} {
			fl.checkEntries(m.Line, "mirror "+m.Name, f, f.misspells)
		}
		for _, f := range []filterEntries{
			{topics, "includes", m.Include}, {topics, "excludes", m.Exclude}, {configs, "excludes", m.ExcludeConfigs},
		} {
			fl.checkEntries(m.Line, "mirror "+m.Name, f, f.missesByQuotesOrCase)
		}
	}
	for _, due := range fl.run.Steps() {
		a, ok := due.Step.Do.(*format.ConfigMirror)
		if !ok {
			continue
		}
		statement, f := string(a.AppendText(nil)), filterEntries{groups, "includes", a.Patterns}
		if a.Exclude {
			f.verb = "excludes"
		}
		if !a.Topics {
			fl.checkEntries(due.Step.Line, statement, f, f.misspells)
			fl.checkGroupNames(due.Step.Line, statement, f)
			continue
		}
		f.of = topics
		meantFor := f.missesByQuotesOrCase
		if a.Exclude { // such a step is there to exclude something that the scenario has, so a similar name is a mistake too
			meantFor = f.misspells
		}
		fl.checkEntries(due.Step.Line, statement, f, meantFor)
	}
}

// patternSyntax has the characters that make an entry a pattern. A dot is not one of them, because names have dots.
const patternSyntax = `\*+?|^$()[]{}`

// checkGroupNames warns of a name in a step that is no group of the scenario. A pattern may be meant for groups that do not exist yet.
func (fl *filters) checkGroupNames(line int, statement string, f filterEntries) {
	for _, entry := range f.entries {
		if !strings.ContainsAny(entry, patternSyntax) && !slices.Contains(f.of.names, entry) {
			fl.warn.ineffective(StepUnused, line, statement, plain(f.verb+" no group by "+entry))
		}
	}
}

func (fl *filters) checkEntries(line int, statement string, f filterEntries, meantFor func(name, entry string) bool) {
	for _, entry := range f.entries {
		if slices.ContainsFunc(f.of.names, func(name string) bool { return format.MatchesAny([]string{entry}, name) }) {
			continue
		}
		if i := slices.IndexFunc(f.of.names, func(name string) bool { return meantFor(name, entry) }); i >= 0 {
			fl.warn.ineffective(StepUnused, line, statement,
				detailed(fmt.Sprintf("%s no %s by %s", f.verb, f.of.noun, entry), "that does not match "+f.of.names[i]+" as it is spelled"))
		}
	}
}

// missesByQuotesOrCase reports whether only the quotes or the letter case of an entry keep the filter from matching a name. A quote may
// stand at one end only, because a quoted list is split at its commas.
func (f filterEntries) missesByQuotesOrCase(name, entry string) bool {
	unquoted := strings.Trim(entry, "\"'`“”‘’")
	return format.MatchesAny([]string{"(?i)" + unquoted}, name) && !format.MatchesAny(f.entries, name)
}

// misspells also allows for one wrong letter in every three, in a name that the filter does not match otherwise.
func (f filterEntries) misspells(name, entry string) bool {
	isNear := levenshtein.ComputeDistance(entry, name) <= len(name)/3
	return f.missesByQuotesOrCase(name, entry) || isNear && !format.MatchesAny(f.entries, name)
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
		warn := func(d diagnosis) {
			fl.warn.ineffective(StepUnused, due.Step.Line, string(a.AppendText(nil)), d)
		}
		ofStep := func(x layout.Exclusion) bool {
			return x.Mirror == a.Mirror && !layout.PassesTopic(true, a.Patterns, x.Topic)
		}
		if i := slices.IndexFunc(pending, ofStep); i >= 0 {
			topic := a.Mirror.Cluster + "/" + pending[i].Topic
			d := plain("has not stopped " + topic + " yet, so the run does not show the cost of its failover")
			if pending[i].Paused {
				d.detail = "an exclusion does not stop a paused topic"
			}
			warn(d)
			pending = slices.DeleteFunc(pending, ofStep)
		}
		for _, entry := range a.Patterns {
			matches := func(name string) bool { return format.MatchesAny([]string{entry}, name) }
			if entry != metadata.DefaultExclude && !slices.ContainsFunc(fl.topicNames(), matches) {
				warn(plain("excludes no topic by " + entry))
			}
		}
	}
}
