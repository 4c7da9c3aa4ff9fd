package webpage

import (
	"fmt"

	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/lists"
)

// runbook is a scenario as the summary lists it.
type runbook struct {
	Setup string      // the statements before the first step
	Steps []statement // with the expectations among them
}

// statement is a line of a scenario's file.
type statement struct {
	Line    int // 0 if it was not parsed
	Text    string
	Comment string
}

func statementOf(at format.Pos, text string) statement { return statement{at.Line, text, at.Note} }

func runbookOf(s *format.Scenario) *runbook {
	setup := *s
	setup.Story, setup.ScheduleNote, setup.EndNote = "", "", ""
	setup.Steps, setup.Expect, setup.Schedule, setup.Wrong = nil, nil, nil, nil
	setup.Settings = lists.Filter(s.Settings, func(x format.Set) bool { return x.Line > 0 }) // the others are defaults
	r := &runbook{Setup: setup.String()}

	expect := s.Expect
	for i := range len(s.Steps) + 1 {
		for ; len(expect) > 0 && expect[0].After <= i; expect = expect[1:] {
			r.Steps = append(r.Steps, statementOf(expect[0].Pos, expect[0].String()))
		}
		if i < len(s.Steps) {
			r.addStep(&s.Steps[i], "")
		}
	}
	return r
}

// addStep gives each step of a repeat a row of its own, because a problem can cite its line.
func (r *runbook) addStep(step *format.Step, indent string) {
	repeat, ok := step.Do.(*format.Repeat)
	if !ok {
		r.Steps = append(r.Steps, statementOf(step.Pos, indent+step.String()))
		return
	}
	r.Steps = append(r.Steps, statementOf(step.Pos, fmt.Sprintf("%srepeat %d", indent, repeat.Count)))
	for i := range repeat.Body {
		r.addStep(&repeat.Body[i], indent+"  ")
	}
	r.Steps = append(r.Steps, statement{Text: indent + "end", Comment: repeat.EndNote})
}
