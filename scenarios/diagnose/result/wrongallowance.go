package result

import (
	"fmt"
	"slices"

	"mirrorsim/checkers/ledger"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/expect"
	"mirrorsim/scenarios/internal/lists"
)

// wrongAllowance names the category of a loss if the scenario seems to mean it with another one. That is an allowance for its topic and
// cluster in a category of which the run has no loss. It returns "" if there is none, or if no allowance can accept the loss.
func (t *Table) wrongAllowance(x Loss) string {
	canAccept := func(c ledger.Category) bool { return c.Allowable() && c.String() == x.Category }
	if t.timeline == nil || x.Category == skipped || !slices.ContainsFunc(ledger.Categories(), canAccept) {
		return ""
	}
	for _, e := range t.scenario().Expect {
		line, _ := expect.AsNoLoss(e.Do)
		for _, a := range line.Allowances {
			isUsed := slices.ContainsFunc(t.Losses, func(y Loss) bool { return y.Category == a.Category })
			if !isUsed && a.Group == "" && a.TP.Cluster == x.Cluster && a.TP.Topic == x.Topic {
				return fmt.Sprintf("`%s` does not cover these records, which count as `%s`.", a.Category, t.CategoryToAllow(x.Category, a.TP))
			}
		}
	}
	return ""
}

// CategoryToAllow returns the category that a new allowance names for the losses of one category in a topic. Late writes to an old source
// are allowed as after, even if a failback has discarded them. An allowance for discarded records would take precedence over that one, so
// the scenario must neither have nor need any in that topic.
func (t *Table) CategoryToAllow(category string, topic format.TP) string {
	discarded, after := ledger.LossDiscarded.String(), ledger.LossWrittenAfter.String()
	losses := lists.Filter(t.Losses, func(x Loss) bool { return x.Cluster == topic.Cluster && x.Topic == topic.Topic })
	isLateWrite := func(x Loss) bool { return x.why.afterStop > 0 }
	needsOwn := func(x Loss) bool { return x.Category == after || x.Category == discarded && !isLateWrite(x) }
	allowsDiscarded := func(e format.Expect) bool {
		line, _ := expect.AsNoLoss(e.Do)
		return slices.ContainsFunc(line.Allowances, func(a format.Allowance) bool { return a.Category == discarded })
	}
	if category != discarded || !slices.ContainsFunc(losses, isLateWrite) {
		return category
	}
	if slices.ContainsFunc(losses, needsOwn) || slices.ContainsFunc(t.scenario().Expect, allowsDiscarded) {
		return discarded
	}
	return after
}
