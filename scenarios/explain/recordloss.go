package explain

import (
	"strings"

	"mirrorsim/checkers/spell"
	"mirrorsim/scenarios/diagnose"
)

// recordLoss counts what a run has lost, whether or not its scenario allows that. Advice that promises a pass must also state it.
type recordLoss struct{ lost, skipped int }

func lossOf(r *diagnose.Diagnosis) (loss recordLoss) {
	table := r.Table()
	if table == nil {
		return loss
	}
	for _, topic := range table.Topics {
		loss.lost += topic.Lost
	}
	for _, x := range table.Losses {
		if x.Group != "" || x.Consumer != "" {
			loss.skipped += x.Records
		}
	}
	return loss
}

func (x recordLoss) records() int { return x.lost + x.skipped }

// String returns a clause about the run.
func (x recordLoss) String() string {
	var clauses []string
	if x.lost > 0 {
		clauses = append(clauses, "it loses "+spell.Several(x.lost, "record", "records"))
	}
	if x.skipped > 0 {
		clauses = append(clauses, "its consumers skip "+spell.Several(x.skipped, "record", "records"))
	}
	return strings.Join(clauses, " and ")
}
