package warnings

import (
	"fmt"
	"slices"

	"mirrorsim/checkers/ledger"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/expect"
)

// checkLostRecords warns once of all the lost and skipped records that no line of a runbook counts. The result table has their causes.
func (r *Review) checkLostRecords() {
	isKeptValue := func(b expect.Breach) bool { return b.Category == ledger.LossUndeleted }
	unaccepted := r.Losses().Rejected(func(b expect.Breach) bool {
		return isKeptValue(b) && r.isExcused(string(TombstoneExpired)) || r.isAccepted(b)
	})
	r.Journal().Reject(unaccepted)
	if unaccepted = slices.DeleteFunc(unaccepted, isKeptValue); len(unaccepted) == 0 { // such a value has a warning of its own
		return
	}
	losses := r.Losses().Describe(unaccepted)
	d := diagnosis{problem: "has lost or skipped records that no line accepts: " + losses[0], remedy: "remove the cause of the loss"}
	if more := len(losses) - 1; more > 0 {
		d.problem += fmt.Sprintf(", and %d more", more)
	}
	d.ruledOutBy = format.NoLoss{}
	if line, ok := r.Losses().LineThatAllowsAll(); ok {
		d.acceptedBy = line
	}
	r.diagnosedHarm(RecordsLost, 0, "scenario "+r.Layout().Scenario.Name, d)
}

// isAccepted reports whether a line accepts b. A line that this schedule skips accepts its categories, whatever its numbers are.
func (r *Review) isAccepted(b expect.Breach) bool {
	return slices.ContainsFunc(r.Layout().Scenario.Expect, func(e format.Expect) bool {
		noLoss, isNoLoss := expect.AsNoLoss(e.Do)
		switch {
		case !r.Losses().Counts(e.Do, b):
			return false
		case isNoLoss && r.isSkipped(&e):
			return r.Losses().HasAllowance(noLoss, b)
		case isNoLoss:
			return r.allowedBy(&e)(b)
		case expect.IsBound(e.Do): // the run fails by a bound that is exceeded
			return r.Losses().NamesCluster(e.Do, b) && (acceptsSome(e.Do) || !r.isSkipped(&e))
		}
		return r.hasShown(e.Do, b)
	})
}

// allowedBy returns the test of whether the allowances of a no-loss line accept a breach. It must not be called before the run ends.
func (r *Review) allowedBy(e *format.Expect) func(expect.Breach) bool {
	key := e.String()
	if r.allowed[key] == nil {
		r.allowed[key] = r.Losses().AcceptedBy(e.Do, r.Layout().Scenario.Expect, r.Checked())
	}
	return r.allowed[key]
}

// unacceptedOf returns the records of a category, except those that a runbook accepts as lost. A value that has outlived its tombstone is
// accepted with that tombstone.
func (r *Review) unacceptedOf(report *ledger.LossReport, category ledger.Category) (records []ledger.LostRecord) {
	if records = report.Records(category); len(records) == 0 || !r.isRunbook() {
		return records
	}
	records = nil
	for _, b := range expect.Without(expect.Breaches(r.Ledger(), report), r.isAccepted) {
		if b.Category == category {
			records = append(records, b.LostRecord)
		}
	}
	return records
}
