package shrink

import (
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/runner"
)

// checkInterval is the number of smaller scenarios after which a rule is checked, as long as it has not been broken. Most minimizations
// never break it, and checking each scenario would more than double their cost.
const checkInterval = 8

// guard keeps a minimization within a rule. Its zero value has none.
type guard struct {
	rule      Rule
	approved  kept // the last scenario that has passed the rule, or else the original
	unchecked int  // scenarios that were taken since
	broken    bool // a check has failed, and the minimizer has yet to go back
	checksAll bool // it has gone back, and takes no scenario without a check
}

// minimizeWithinRule is minimize, except that the best scenario is then the original or one that has passed the rule. That also holds
// if it stops early.
func (k *shrinker) minimizeWithinRule() {
	g := &k.guard
	g.approved = k.kept
	k.minimize()
	if g.rule == nil || !g.broken && g.check(k.kept) {
		return
	}
	k.kept, g.broken, g.checksAll = g.approved, false, true
	clear(k.seen) // the scenarios that were taken after the approved one may be reached again
	k.minimize()
}

// admits reports whether the minimizer may take a smaller scenario, whose run has failure p.
func (g *guard) admits(smaller *format.Scenario, p runner.Problem) bool {
	return !g.checksAll || g.rule(smaller, p)
}

// noteTaken counts a scenario that the minimizer has taken, and checks it if it is due.
func (g *guard) noteTaken(best kept) {
	if g.rule == nil || g.checksAll {
		return
	}
	if g.unchecked++; g.unchecked == checkInterval {
		g.broken = !g.check(best)
	}
}

// check reports whether a scenario passes the rule, and approves it if so.
func (g *guard) check(best kept) bool {
	if best.best != g.approved.best && !g.rule(best.best, best.last) {
		return false
	}
	g.approved, g.unchecked = best, 0
	return true
}
