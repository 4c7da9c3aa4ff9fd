package result

import (
	"slices"

	"mirrorsim/checkers/ledger"
	"mirrorsim/model/id"
	"mirrorsim/scenarios/format"
)

// Position is when something happened in a run.
type Position struct {
	Step int         // how many steps had begun; one more than all of them for the end of the run
	Time id.Duration // when the last of them began, or when the run ended
}

// positionOf returns the position of the last step that matches, or the end of the run. j may be nil.
func (j *Journal) positionOf(match func(*step) bool) Position {
	if j == nil {
		return Position{}
	}
	for i := range slices.Backward(j.begun) {
		if match(&j.begun[i]) {
			return Position{i + 1, j.begun[i].time}
		}
	}
	return Position{len(j.begun) + 1, j.clock.time}
}

// now returns the position of the step that has begun last.
func (j *Journal) now() Position { return j.positionOf(func(*step) bool { return true }) }

// PositionOfStep returns when the step on a line last began. A step without a line is found by its number. The result is the end of the
// run if there is no such step.
func PositionOfStep(t *Table, number, line int) Position {
	return t.journal.positionOf(func(s *step) bool { return s.Line == line && (line > 0 || s.number == number && number > 0) })
}

// PositionOfEvent returns the step during which an event happened. Index 0 stands for the end of the run.
func PositionOfEvent(t *Table, index uint64) Position {
	return t.journal.positionOf(func(s *step) bool { return s.afterEvent < index })
}

// StepAt returns the step of a position, or nil for the end of the run.
func StepAt(t *Table, at Position) *format.Step {
	if t.journal == nil || at.Step < 1 || at.Step > len(t.journal.begun) {
		return nil
	}
	return t.journal.begun[at.Step-1].Step
}

// IsNoRunbook reports whether the scenario is a finding, or a program has chosen its steps.
func IsNoRunbook(t *Table) bool {
	return t.journal != nil && (t.journal.scenario.Finding != nil || format.IsGenerated(t.journal.scenario.Name))
}

// Ending says how a run ended, if it was cut short or left steps without a response. It returns "" otherwise.
func Ending(cutShort string, unanswered int) string {
	open := ledger.Several(unanswered, "step", "steps") + " had no response yet"
	switch {
	case unanswered == 0:
		return cutShort
	case cutShort == "":
		return open + " when the run ended"
	}
	return cutShort + "; " + open
}
