package warnings

import (
	"cmp"

	"mirrorsim/scenarios/diagnose/result"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/lists"
)

// diagnosis is what a warning says about its statement.
type diagnosis struct {
	symptom, detail string // as in Warning
	remedy          string
	finding         string // that causes the problem, or ""

	acceptedBy, ruledOutBy format.Expectation // as in Warning; either may be nil
	notBefore              result.Position    // as in Warning
}

func plain(symptom, remedy string) diagnosis { return diagnosis{symptom: symptom, remedy: remedy} }

func detailed(symptom, detail, remedy string) diagnosis {
	return diagnosis{symptom: symptom, detail: detail, remedy: remedy}
}

// explained returns a diagnosis with the fact and the remedy of an explanation.
func explained(symptom string, why result.Explanation) diagnosis {
	d := diagnosis{symptom: symptom, remedy: why.Remedy, finding: why.Finding}
	if why.Fact != "" {
		d.detail = why.Problem()
	}
	return d
}

func (d diagnosis) warning(class Class, kind Kind, line int, text string) Warning {
	return Warning{
		Class: class, Kind: kind, Line: line, Text: text,
		Symptom: d.symptom, Detail: d.detail, Problem: lists.Join(": ", d.symptom, d.detail), Remedy: cmp.Or(d.remedy, "no safe remedy is known"),
		Finding: d.finding, AcceptedBy: d.acceptedBy, RuledOutBy: d.ruledOutBy, NotBefore: d.notBefore,
	}
}

// orAccept adds a clause on how to accept the problem to a remedy, which may be empty. A runbook gets no such clause: its report has the
// lines that accept all its runs together.
func (l *list) orAccept(remedy, clause string) string {
	switch {
	case l.run.isRunbook():
		return remedy
	case remedy == "":
		return "if you expect this outcome, " + clause
	}
	return remedy + ", or " + clause
}

// acceptedAtEnd returns d with the line that accepts its problem, and that is true when the run ends.
func (l *list) acceptedAtEnd(d diagnosis, line format.Expectation) diagnosis {
	d.remedy, d.acceptedBy = l.orAccept(d.remedy, l.acceptAtEnd(line)), line
	return d
}

// acceptAtEnd is the clause of a remedy that names the line which accepts the harm.
func (l *list) acceptAtEnd(e format.Expectation) string {
	return "accept it with a final " + l.quoteLine(e)
}

// quoteLine spells an expectation for a remedy, with the revision's name of a state.
func (l *list) quoteLine(e format.Expectation) string {
	text := string(e.AppendText(nil))
	if is, ok := expectedState(e); ok {
		text = "state " + is.TP.String() + "=" + is.State.Name(l.run.Layout().Names)
	}
	return "`expect " + text + "`"
}
