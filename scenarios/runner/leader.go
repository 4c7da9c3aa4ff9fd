package runner

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"mirrorsim/model/protocol"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/lists"
)

// leaderRevision is the default revision of a run with a leader.
const leaderRevision = "hardened"

// LeaderSideError says that a design has options which its leader would ignore.
type LeaderSideError struct {
	Options []string // as NAME=TOKEN
}

// Error names the options.
func (e *LeaderSideError) Error() string {
	return strings.Join(e.Options, ", ") + ": the built-in leader follows this option, but another leader would ignore it"
}

// ChooseWithLeader is [Choose] for a run with leader l, or with the built-in leader if l is nil. If s names no revision that l can run,
// the default is the first of l.Revisions, or else hardened. The design has a copy of l with its revision.
//
// A leader-side option in sets declares that l follows it, and so does one in a scenario that was stored from a run with a leader.
// Any other, and one that only the built-in leader can follow, is a *LeaderSideError.
func ChooseWithLeader(s *format.Scenario, revision string, sets []string, l *protocol.Leader) (*Design, error) {
	if l == nil {
		return Choose(s, revision, sets)
	}
	supported, fallback := leaderRevisions(), leaderRevision
	if len(l.Revisions) > 0 {
		supported, fallback = l.Revisions, l.Revisions[0]
	}
	if _, err := protocol.Revision(revision); err == nil && !slices.Contains(supported, revision) {
		return nil, &format.InputError{Word: revision, Message: "protocol " + revision + ": this leader does not have that revision",
			Want: supported}
	}
	if s == nil || !slices.Contains(supported, s.Revision) {
		revision = cmp.Or(revision, fallback)
	}
	d, err := Choose(s, revision, sets)
	if err != nil {
		return nil, err
	}
	d.lead(l)
	isDeclared := func(o protocol.Declared) bool {
		onCommandLine := slices.ContainsFunc(sets, func(set string) bool { return DecisionName(strings.Split(set, "=")[0]) == o.Name })
		return o.Accepted(d.Revision) && (onCommandLine || s != nil && s.Leader != "")
	}
	if ignored := slices.DeleteFunc(d.leaderSide(), isDeclared); len(ignored) > 0 {
		return nil, refusal(ignored, d.Revision)
	}
	return d, nil
}

// refusal returns the error for options that a leader has not declared.
func refusal(ignored []protocol.Declared, revision string) error {
	err := &LeaderSideError{Options: lists.Map(ignored, protocol.Declared.String)}
	if slices.ContainsFunc(ignored, func(o protocol.Declared) bool { return !o.Accepted(revision) }) {
		return fmt.Errorf("%w; docs/rules.md lists the options that it can declare", err)
	}
	return fmt.Errorf("%w; if it follows the option, declare that with --set %s", err, strings.Join(err.Options, " --set "))
}

func leaderRevisions() (names []string) {
	for _, p := range protocol.Revisions() {
		if p.Name != firstRevision {
			names = append(names, p.Name)
		}
	}
	return names
}

// lead gives d a copy of l that names d's revision. l may be nil.
func (d *Design) lead(l *protocol.Leader) {
	if l != nil {
		d.Config.Leader = new(*l)
		d.Config.Leader.Revision = d.Revision
	}
}

// leaderSide returns the options in which d differs from its revision, and which its leader has to follow by itself.
func (d *Design) leaderSide() (options []protocol.Declared) {
	base, err := protocol.Revision(d.Revision)
	if d.Config.Leader == nil || err != nil {
		return nil
	}
	for _, name := range d.Config.LeaderSide(&base) {
		options = append(options, protocol.Declared{Name: name, Token: d.Config.Get(name)})
	}
	return options
}

// leaderName is the value of --leader, or "" for the built-in leader and for a Go value.
func (d *Design) leaderName() string {
	if d.Config.Leader == nil {
		return ""
	}
	return d.Config.Leader.Name
}

// LeaderFlag is " --leader NAME", quoted for a shell, or "" if the design has no leader that a command line can name.
func (p ReportProtocol) LeaderFlag() string {
	if p.Leader == "" {
		return ""
	}
	return " --leader " + Quoted(p.Leader)
}

// checkLeader refuses a scenario that was stored from a run with another leader. A Go value has no name, and may stand for any.
func checkLeader(s *format.Scenario, l *protocol.Leader) error {
	if s == nil || s.Leader == "" || l != nil && (l.Name == "" || l.Name == s.Leader) {
		return nil
	}
	return &format.InputError{Word: s.Leader,
		Message: fmt.Sprintf("scenario %s was stored from a run with the leader %q, not this one; a file never starts a program",
			s.Name, s.Leader),
		Want: []string{"the same --leader, if you trust it", "the file without its leader line"}}
}

// builtInOnly returns what makes a wrong line a claim about the built-in leader: its leader-side options, and a revision other than
// hardened, whose flaws another leader need not have, or other than that of d, which it need not implement.
// It is empty if d has no leader, or if the line can be checked with it.
func (d *Design) builtInOnly(w *format.Wrong) (reasons []string, err error) {
	if d.Config.Leader == nil {
		return nil, nil
	}
	broken, err := d.Under(w)
	if err != nil {
		return nil, err
	}
	mended, err := broken.With(w.Mend)
	if err != nil {
		return nil, err
	}
	needed := slices.Concat(broken.leaderSide(), mended.leaderSide())
	needed = slices.DeleteFunc(needed, func(o protocol.Declared) bool { return slices.Contains(d.leaderSide(), o) })
	reasons = slices.Compact(slices.Sorted(slices.Values(lists.Map(needed, protocol.Declared.String))))
	if broken.Revision != leaderRevision || broken.Revision != d.Revision {
		reasons = slices.Insert(reasons, 0, "protocol "+broken.Revision)
	}
	return reasons, nil
}

// withLeader judges a wrong line that came out otherwise with another leader. The line breaks the protocol outside the leader, and
// describes one interleaving. A leader that avoids it, or meets another symptom, is not at fault unless it breaks its contract.
func (c Check) withLeader() Check {
	switch r := cmp.Or(c.Mended, c.Result); {
	case r.Breach != nil && !r.Hung():
	case r.Unknown():
		c.Problem, c.Result = "", r
	case r.Assertion == "":
		return Check{Scenario: c.Scenario, Wrong: c.Wrong, Skipped: []string{"its timing"}}
	}
	return c
}
