package checkers

import (
	"slices"
	"strings"

	"mirrorsim/checkers/internal/checks"
	"mirrorsim/checkers/liveness"
	"mirrorsim/checkers/property"
	"mirrorsim/model/id"
)

// JudgeLive judges the liveness properties at the end of a run's second phase, which was to take no longer than bound.
// waits are what nodes say that they wait for, a line each; a violation quotes those that name its partition. It is
// called at most once, before Finish.
func (s *Suite) JudgeLive(core id.Set, bound id.Duration, waits []string) {
	s.lived = true
	liveness.NewJudge(s.ledger, core).Tasks(func(t liveness.Task) {
		if t.Property == property.IsrHeals { // which is asked once of every partition on every surviving cluster
			s.judgeExclusion(t, bound)
		}
		s.tally.Exercised(t.Property)
		p, pending := liveness.NewJudge(s.ledger, core).PendingOf(t)
		if !pending {
			return
		}
		where := s.ledger.Where(t.Pt, t.Cluster)
		sentence := "after a liveness phase of " + bound.String() + ", " + where + " " + p.Why + "; " + quote(where, waits)
		if p.Accepted {
			s.accepted = append(s.accepted, t.Property.String()+": "+sentence)
			checks.Suspend(&s.tally.Reporter, t.Property, "the wait of "+where+" is an accepted limit")
			return
		}
		v := p.Subject.Violation(sentence, p.Facts, [2]uint64{})
		v.Site = t.Site()
		checks.Limit(&s.tally.Reporter, p.Excuse).Violated(t.Property, v)
	})
}

// Accepted is a line for each wait that JudgeLive has found and that the design accepts (section 13).
func (s *Suite) Accepted() []string { return s.accepted }

// quote is what nodes wait for with that partition, in words.
func quote(where string, waits []string) string {
	var list []string
	for _, w := range waits {
		if slices.Contains(strings.FieldsFunc(w, func(r rune) bool { return r == ' ' || r == ':' || r == ',' }), where) {
			list = append(list, w)
		}
	}
	if len(list) == 0 {
		return "no node reports waiting on this partition"
	}
	return strings.Join(list, "; ")
}
