package declared

import (
	"slices"
	"strings"

	"mirrorsim/model/protocol"
)

// Option is one answer to a decision.
type Option struct{ Name, Token string }

// String returns the option as --set takes it.
func (o Option) String() string { return o.Name + "=" + o.Token }

// decision lists the options of one decision that can be declared.
type decision struct {
	name   string
	tokens []string // nil for all of them
	// textsOnly says that the option adds or removes a step, which the leaders of other revisions always take.
	textsOnly bool
	// elsewhere says that the rest of the cluster follows these options, and that they ask nothing new of the leader.
	elsewhere bool
}

const stopOrder = "stop-order"

var decisions = []decision{
	// protocol.Config.Reference turns these into values that every leader computes.
	{name: "marker"},
	{name: "epoch-source"},
	{name: "marker-rerun"},
	{name: "stop-bump"},
	{name: "open-transactions"},
	{name: stopOrder, tokens: []string{"fetchers,record,bump,transactions,reset", "fetchers,bump,transactions,record,reset"}},
	{name: "lookup-above"},
	{name: "alignment-truncation"},
	{name: "epoch-floor"},
	{name: "divergence", tokens: []string{"truncate", "fail-or-recover", "truncate-or-recover", "refill-first"}},
	{name: "below-source-start", tokens: []string{"keep", "drop"}},
	{name: "unknown-stop"},
	{name: "failed-stop"},
	{name: "stop-from"},
	{name: "stopped-sync"},
	// These select kip1279.Fixes.
	{name: "lookup-missing", tokens: []string{"minus-one", "fail-over-records"}, textsOnly: true},
	{name: "alignment-wait", tokens: []string{"isr-or-all", "source-then-isr-or-all"}, textsOnly: true},
	{name: "source-epoch", textsOnly: true},
	{name: "offset-reclamp", tokens: []string{"no", "synced", "all"}, textsOnly: true},
	{name: "position-end", textsOnly: true},
	{name: "lookup-over", tokens: []string{"same-name", "latest-run-or-own"}},

	{name: "coordinator-fence", tokens: []string{"none", "leader-epoch-equal", "leader-epoch"}, elsewhere: true},
	{name: "reverse-check", elsewhere: true},
	{name: "producer-ids", tokens: []string{"keep-and-reset", "own-range"}, elsewhere: true},
	{name: "absent-replica", tokens: []string{"fetch-only", "realign"}, elsewhere: true},
}

// Options returns what a leader of the KIP's texts can declare. Of the orders of a stop, it has only those of the two texts.
func Options() (list []Option) {
	all := protocol.Decisions()
	for _, d := range decisions {
		tokens := d.tokens
		if tokens == nil {
			tokens = all[slices.IndexFunc(all, func(x protocol.Decision) bool { return x.Name == d.name })].Tokens()
		}
		for _, token := range tokens {
			list = append(list, Option{d.name, token})
		}
	}
	return list
}

// Accepted reports whether a leader of the revision can declare o, which must be a valid option.
func (o Option) Accepted(revision string) bool {
	i := slices.IndexFunc(decisions, func(d decision) bool { return d.name == o.Name })
	switch {
	case i < 0, decisions[i].textsOnly && !protocol.KIPLeader().Implements(revision):
		return false
	case o.Name == stopOrder: // no leader but the built-in one keeps its fetcher during the other steps
		return strings.HasPrefix(o.Token, "fetchers,")
	}
	return decisions[i].tokens == nil || slices.Contains(decisions[i].tokens, o.Token)
}

// ChangesLeader reports whether a leader that declares o has to act differently.
func (o Option) ChangesLeader() bool {
	return slices.ContainsFunc(decisions, func(d decision) bool { return d.name == o.Name && !d.elsewhere })
}

// milderFixes go part of the way from the texts to a published fix, or reach it by other means.
var milderFixes = []Option{
	{"epoch-source", "mirrored"},
	{"marker-rerun", "keep-first"},
	{"stop-bump", "above-position"},
	{"epoch-floor", "fenced-plus-one"},
	{"divergence", "truncate-or-recover"},
	{"below-source-start", "drop"},
	{"offset-reclamp", "synced"},
	{"coordinator-fence", "leader-epoch-equal"},
}

// NoWorseThanText reports whether o, although it is no published fix, adds no flaw that the revision's text does not have.
func (o Option) NoWorseThanText(revision string) bool {
	wordForWord := revision == "start-stop" && o == Option{"epoch-source", "leader"} // Stop 5.2
	return wordForWord || slices.Contains(milderFixes, o)
}
