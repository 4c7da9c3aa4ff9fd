package assess

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"mirrorsim/checkers/spell"
	"mirrorsim/scenarios/explain"
	"mirrorsim/scenarios/internal/lists"
	"mirrorsim/scenarios/remedy"
	"mirrorsim/scenarios/verdict"
)

// maxRounds bounds the search for accepting lines. A line can uncover another warning, as an allowance does for a loss that is no lag, and
// an exact line that some seed refutes gives way to an excuse.
const maxRounds = 4

// Acceptance is the edits that accept everything that a runbook's runs have met. They were tried in one run of each outcome, and in the
// slow run.
type Acceptance struct {
	Edits []remedy.Edit `json:"edits"`
	Runs  int           `json:"runs"`
}

// Accept returns the edits that accept the harm of a runbook's runs, and the steps that the model cannot judge. It returns nil if there is
// nothing to accept, or if a run has a problem that no line accepts, such as a violation or a step that timed out.
func (p *Plan) Accept(ctx context.Context, d *Decision) *Acceptance {
	if !p.Scenario.Origin.IsRunbook() || d.tally.Violating > 0 {
		return nil
	}
	draft, err := remedy.NewDraft(p.Scenario)
	if err != nil {
		return nil
	}
	a := amendment{original: p.Scenario, draft: draft}
	examples := lists.Map(d.outcomes, func(o *outcome) Run { return o.example })
	if d.slow != nil && !slices.ContainsFunc(examples, func(x Run) bool { return x.IsSlow() }) {
		examples = append(examples, *d.slow)
	}
	trial := *p
	trial.AllowKnown, trial.Classify = true, acceptViolations
	for range maxRounds {
		changed, ok := a.extend(d)
		switch {
		case !ok || !changed && (a.isEmpty() || d.Status != verdict.Passed):
			return nil
		case !changed:
			return &Acceptance{a.edits(), len(examples)}
		}
		if d, err = trial.try(ctx, a.edited(), examples); err != nil {
			return nil
		}
	}
	return nil
}

// acceptViolations is a Plan.Classify for runs whose violations are known to be accepted. More expectations change no event of a run.
func acceptViolations(_ context.Context, x *Run) (*explain.Verdict, error) {
	return &explain.Verdict{Result: x.Diagnosis}, nil
}

// String lists the edits. The new lines can be pasted into the file, with their conditions as comments.
func (a *Acceptance) String() string {
	if a == nil {
		return ""
	}
	var changes, additions strings.Builder
	for _, e := range a.Edits {
		switch {
		case e.Line == 0:
			fmt.Fprintf(&additions, "  %s # %s\n", e.Text, e.Condition)
		case e.Text == "":
			fmt.Fprintf(&changes, "  Remove line %d.\n", e.Line)
		default:
			fmt.Fprintf(&changes, "  Change line %d to `%s`, %s.\n", e.Line, e.Text, e.Condition)
		}
	}
	heading := "To accept this, end the file with the lines below"
	switch {
	case additions.Len() == 0:
		heading = "To accept this, make the changes below"
	case changes.Len() > 0:
		heading = "To accept this, make the changes below, and end the file with the lines after them"
	}
	return fmt.Sprintf("%s (tried in %s):\n%s%s", heading, spell.Several(a.Runs, "run", "runs"), &changes, &additions)
}
