package verdict

import (
	"fmt"
	"slices"
	"strings"

	"mirrorsim/checkers/ledger"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/runner"
)

// conditions says when it is right to accept each kind of warning.
var conditions = map[runner.WarningKind]string{
	runner.RecordsLost:            "only if you can afford to lose those records",
	runner.AvoidableLoss:          "only if you mean to lose records that the mirror could have copied",
	runner.ReadAgain:              "only if the application can process a record twice",
	runner.Duplicates:             "only if its consumers can handle duplicates",
	runner.WrongResults:           "only if the application can tolerate those results",
	runner.RequestFailed:          "only if the request is meant to fail",
	runner.EndsUnwritable:         "only if production is meant to end without taking writes",
	runner.PartitionFailed:        "only if the standby is meant to stay failed",
	runner.PartitionPaused:        "only if the standby is meant to stay paused",
	runner.DefaultReset:           "only if that is your consumer's auto.offset.reset",
	runner.ConfigMissed:           "only if the promoted topic is meant to have that value",
	runner.MemberRejoined:         "only if the group is meant to stay active on the old source",
	runner.HangingTransaction:     "only if read_committed consumers may stay blocked",
	runner.TransactionalIDBlocked: "only if you will not use that transactional id on that cluster again",
	runner.TombstoneExpired:       "only if a deleted key may keep its value",
	runner.MarkerExpired:          "only if a transaction may have another outcome on the copy",
	runner.DeletionUndone:         "only if what was deleted may come back",
	runner.OffsetsReused:          "only if no consumer keeps its offset without a leader epoch",
	runner.PropertyExcused:        "only if the fault that breaks them is intended",
	runner.NotModelled:            "only if you have tested that step on your own brokers, or take the risk",
}

// condition returns the conditions of all the warnings that x accepts.
func (x offer) condition() string {
	var all []string
	for _, w := range x.warnings {
		if c := x.conditionFor(w); !slices.Contains(all, c) {
			all = append(all, c)
		}
	}
	return strings.Join(all, ", and ")
}

func (x offer) conditionFor(w runner.Warning) string {
	discards := func(a format.Allowance) bool { return a.Category == ledger.LossDiscarded.String() }
	noLoss, _ := x.Do.(format.NoLossExcept)
	_, isExcuse := x.Do.(format.Excused)
	switch {
	case slices.ContainsFunc(noLoss.Allowances, discards):
		return conditions[w.Kind] + ", and the discarded ones are test records or late writes to an old source"
	case w.Kind == runner.RequestFailed && w.Line > 0 && !isExcuse:
		return fmt.Sprintf("only if line %d is meant to fail", w.Line)
	}
	return conditions[w.Kind]
}
