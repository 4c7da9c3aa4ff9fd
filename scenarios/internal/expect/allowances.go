package expect

import (
	"fmt"
	"slices"

	"mirrorsim/checkers/ledger"
	"mirrorsim/checkers/spell"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/lists"
)

// AsNoLoss returns e with its allowances, if it is a no-loss expectation. A plain one has none.
func AsNoLoss(e format.Expectation) (format.NoLossExcept, bool) {
	switch e := e.(type) {
	case format.NoLoss:
		return format.NoLossExcept{NoLoss: e}, true
	case format.NoLossExcept:
		return e, true
	}
	return format.NoLossExcept{}, false
}

// allowances applies those of one expectation.
type allowances struct {
	Counter
	list    []format.Allowance
	limits  []limit           // by allowance
	records []map[Record]bool // by allowance: those that it counts
}

// allowancesOver returns the allowances of list, having counted the breaches of the reports.
func (k Counter) allowancesOver(reports []ledger.LossReport, list []format.Allowance) allowances {
	a := allowances{Counter: k, list: list}
	for _, x := range list {
		a.limits, a.records = append(a.limits, limitOfAllowance(x)), append(a.records, map[Record]bool{})
	}
	for i := 0; len(list) > 0 && i < len(reports); i++ {
		for _, b := range k.breaches(&reports[i]) {
			for _, allowance := range k.matching(a.limits, b) {
				a.records[allowance][b.Record()] = true
			}
		}
	}
	return a
}

func (a allowances) isExceeded(i int) bool { return int64(len(a.records[i])) > a.list[i].N }

// exceeded describes each allowance that counts too many records.
func (a allowances) exceeded() (texts []string) {
	for i, x := range a.list {
		if a.isExceeded(i) {
			texts = append(texts, fmt.Sprintf("%s more than `%v` allows", spell.Several(len(a.records[i]), "record is", "records are"), x))
		}
	}
	return texts
}

// accepts reports whether b has an allowance, and none that is exceeded. A partition's limit thus holds within that of its topic.
func (a allowances) accepts(b Breach) bool {
	matching := a.matching(a.limits, b)
	return len(matching) > 0 && !slices.ContainsFunc(matching, a.isExceeded)
}

// Accepted returns the breaches that every no-loss expectation about them accepts. It leaves out those that none is about.
func (k Counter) Accepted(expectations []format.Expect) map[Breach]bool {
	hasAllowances := func(e format.Expect) bool {
		noLoss, _ := AsNoLoss(e.Do)
		return len(noLoss.Allowances) > 0
	}
	if !slices.ContainsFunc(expectations, hasAllowances) {
		return nil
	}
	accepted := map[Breach]bool{}
	var rejected []Breach
	for _, e := range expectations {
		noLoss, ok := AsNoLoss(e.Do)
		if !ok {
			continue
		}
		reports := k.Reports(noLoss.NoLoss)
		a := k.allowancesOver(reports, noLoss.Allowances)
		for i := range reports {
			all := k.breaches(&reports[i])
			for _, b := range all {
				accepted[b] = true
			}
			rejected = append(rejected, Without(all, a.accepts)...)
		}
	}
	for _, b := range rejected {
		delete(accepted, b)
	}
	return accepted
}

// HasAllowance reports whether an allowance of e counts b, whatever its number is.
func (k Counter) HasAllowance(e format.NoLossExcept, b Breach) bool {
	return len(k.matching(lists.Map(e.Allowances, limitOfAllowance), b)) > 0
}

// LineThatAllowsAll returns the no-loss expectation with the least allowances that accept every breach. It has one for each category,
// reader, cluster and topic. ok is false if some category has no allowance.
func (k Counter) LineThatAllowsAll() (line format.NoLossExcept, ok bool) {
	reports := k.Reports(format.NoLoss{})
	for i := range reports {
		all := k.breaches(&reports[i])
		for _, b := range all {
			a := format.Allowance{Category: b.Category.String(), Group: b.Reader, TP: k.wholeTopic(b.Cluster, b.Partition.Topic)}
			switch {
			case b.GoesWithTombstone(all) || slices.Contains(line.Allowances, a):
			case !b.Category.Allowable():
				return line, false
			default:
				line.Allowances = append(line.Allowances, a)
			}
		}
	}
	for i, records := range k.allowancesOver(reports, line.Allowances).records {
		line.Allowances[i].N = int64(len(records))
	}
	return line, len(line.Allowances) > 0
}
