package timeline

import (
	"fmt"
	"strings"

	"mirrorsim/checkers/spell"
	"mirrorsim/model/id"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/calls"
)

// Step is a step that has begun.
type Step struct {
	*format.Step
	Moment
	Number     int         // as expect error counts it
	AfterEvent uint64      // the index of the last event before it
	ops        []uint32    // the admin operations that began during it
	divergence *Divergence // of a start, once it has taken effect
}

// Statement is a line of a scenario. One of a generated scenario has only its number as a step. The zero value is none.
type Statement struct {
	Line, Number int
	Step         string
}

// StatementOf returns the statement of a refused step. The steps of a repeat share their number, and generated ones have no line.
func StatementOf(x calls.Refusal) Statement { return Statement{x.Line, x.Step, x.Text} }

// String names the statement within a sentence.
func (s Statement) String() string {
	const longest = 70
	text := s.Step
	if len(text) > longest {
		text = text[:strings.LastIndexByte(text[:longest], ' ')+1] + "..."
	}
	switch {
	case s.Line > 0:
		return fmt.Sprintf("line %d (`%s`)", s.Line, text)
	case s.Number > 0:
		return fmt.Sprintf("step %d (`%s`)", s.Number, text)
	}
	return "`" + text + "`"
}

// Statement returns the line of the step, or else its number.
func (s *Step) Statement() Statement {
	if s.Line > 0 {
		return Statement{Line: s.Line, Step: s.text()}
	}
	return Statement{Number: s.Number, Step: s.text()}
}

// text spells the step as a person would, with whole days as such.
func (s *Step) text() string {
	inDays := func(d id.Duration) bool { return d > 0 && d%(24*60*id.Minute) == 0 }
	text := string(s.Do.AppendText(nil))
	switch a := s.Do.(type) {
	case *format.Wait:
		if inDays(a.For) {
			return "wait " + spell.Age(a.For)
		}
	case *format.Fault:
		if d := a.Plan.Fault.For; inDays(d) {
			return strings.Replace(text, " for "+d.String(), " for "+spell.Age(d), 1)
		}
	}
	return text
}

// Writer returns the client of a produce or process step.
func (s *Step) Writer() string {
	if a, ok := s.Do.(*format.Process); ok {
		return a.Client
	}
	return s.Do.(*format.Produce).Client
}

// String names the step within a sentence.
func (s *Step) String() string {
	if s == nil {
		return "the initial state"
	}
	return s.Statement().String()
}

// Is matches the steps of type A that meet a condition.
func Is[A format.Act](match func(A) bool) func(*Step) bool {
	return func(s *Step) bool {
		a, ok := s.Do.(A)
		return ok && match(a)
	}
}

// Reading is what a consume or process step tells its client to read.
type Reading struct {
	Client    string
	From      format.TP
	Committed bool // only committed records
}

// ReadingOf returns the zero value for any other action.
func ReadingOf(act format.Act) Reading {
	switch a := act.(type) {
	case *format.Consume:
		return Reading{a.Client, a.From, a.ReadCommitted}
	case *format.Process:
		return Reading{a.Client, a.From, true}
	}
	return Reading{}
}

// Cite names the line of a step within a sentence. It returns "" if s is nil or has no line.
func Cite(s *format.Step) string {
	if s == nil || s.Line == 0 {
		return ""
	}
	return (&Step{Step: s}).String()
}

// Position is when something happened in a run.
type Position struct {
	Step int         // how many steps had begun; one more than all of them for the end of the run
	Time id.Duration // when the last of them began, or when the run ended
}
