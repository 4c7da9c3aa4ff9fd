package result

import (
	"fmt"
	"slices"

	"mirrorsim/checkers/ledger"
	"mirrorsim/scenarios/internal/expect"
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
				return fmt.Sprintf("`%s` does not cover these records, which count as `%s`.", a.Category, x.Category)
			}
		}
	}
	return ""
}
