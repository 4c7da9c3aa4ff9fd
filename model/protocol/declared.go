package protocol

import (
	"slices"
	"strings"
)

// This file lists the options that a leader under test can declare with --set.
//
// Only the built-in leader reads the options. Any other leader follows one because its author has implemented it, so the author has to
// say so. The monitor and the kip leader then follow the option too.

// Declared is one answer to a decision.
type Declared struct{ Name, Token string }

// String returns the option as --set takes it.
func (o Declared) String() string { return o.Name + "=" + o.Token }

// declarable lists the options of one decision that can be declared.
type declarable struct {
	name   string
	tokens []string // nil for all of them
	// textsOnly says that the option adds or removes a step, which the leaders of other revisions always take.
	textsOnly bool
	// elsewhere says that the rest of the cluster follows these options, and that they ask nothing new of the leader.
	elsewhere bool
}

const stopOrder = "stop-order"

var declarables = []declarable{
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

// DeclaredOptions returns what a leader of the KIP's texts can declare. Of the orders of a stop, it has only those of the two texts.
func DeclaredOptions() (list []Declared) {
	all := Decisions()
	for _, d := range declarables {
		tokens := d.tokens
		if tokens == nil {
			tokens = all[slices.IndexFunc(all, func(x Decision) bool { return x.Name == d.name })].Tokens()
		}
		for _, token := range tokens {
			list = append(list, Declared{d.name, token})
		}
	}
	return list
}

// Accepted reports whether a leader of the revision can declare o, which must be a valid option.
func (o Declared) Accepted(revision string) bool {
	i := slices.IndexFunc(declarables, func(d declarable) bool { return d.name == o.Name })
	switch {
	case i < 0, declarables[i].textsOnly && !KIPLeader().Implements(revision):
		return false
	case o.Name == stopOrder: // no leader but the built-in one keeps its fetcher during the other steps
		return strings.HasPrefix(o.Token, "fetchers,")
	}
	return declarables[i].tokens == nil || slices.Contains(declarables[i].tokens, o.Token)
}

// ChangesLeader reports whether a leader that declares o has to act differently.
func (o Declared) ChangesLeader() bool {
	return slices.ContainsFunc(declarables, func(d declarable) bool { return d.name == o.Name && !d.elsewhere })
}

// milderFixes go part of the way from the texts to a published fix, or reach it by other means.
var milderFixes = []Declared{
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
func (o Declared) NoWorseThanText(revision string) bool {
	wordForWord := revision == "start-stop" && o == Declared{"epoch-source", "leader"} // Stop 5.2
	return wordForWord || slices.Contains(milderFixes, o)
}
