package warnings

import (
	"cmp"
	"slices"

	"mirrorsim/scenarios/diagnose/result"
	"mirrorsim/scenarios/format"
)

// The kinds of warning. Package runner documents them.
const (
	FaultUnfinished  = "fault-unfinished"
	FaultUnused      = "fault-unused"
	ChoiceUnused     = "choice-unused"
	CannotFail       = "cannot-fail"
	RequestFailed    = "request-failed"
	StepUnused       = "step-unused"
	PropertyExcused  = "property-excused"
	TombstoneExpired = "tombstone-expired"
	MarkerExpired    = "marker-expired"
	DeletionUndone   = "deletion-undone"
	ConfigMissed     = "config-missed"
	PartitionFailed  = "partition-failed"
	OffsetsReused    = "offsets-reused"
	AmbiguousName    = "ambiguous-name"
	DefaultReset     = "default-reset"
	MemberRejoined   = "member-rejoined"
	AvoidableLoss    = "avoidable-loss"
	NotModelled      = "not-modelled"
	EndsUnwritable   = "ends-unwritable"

	HangingTransaction     = "hanging-transaction"
	TransactionalIDBlocked = "transactional-id-blocked"

	RecordsLost     = "records-lost"
	ReadAgain       = "read-again"
	Duplicates      = "duplicates"
	WrongResults    = "wrong-results"
	PartitionPaused = "partition-paused"
)

// InjectedFaults is the text of the warning about all injected faults together.
const InjectedFaults = "injected faults"

// Class says what a warning reports. That decides whether another run of the same scenario can withdraw it.
type Class uint8

const (
	// Harm is something that went wrong in the run. It stands whatever the other runs show.
	Harm Class = iota
	// Untested is something that the run could not judge. It stands whatever the other runs show.
	Untested
	// Ineffective is a statement that tested nothing in this run. Any run in which it does test something withdraws the warning.
	Ineffective
	// IneffectiveOnItsSchedule is a statement that applies to one schedule only, and tested nothing there. The other runs skip it, so
	// the warning stands.
	IneffectiveOnItsSchedule
)

// Warning has the fields of runner.Warning that one run decides, and its class.
type Warning struct {
	Class   Class
	Kind    string
	Line    int
	Text    string
	Problem string
	Remedy  string
	Finding string

	Excuse     string             // the name with which `expect excused` accepts it, or ""
	AcceptedBy format.Expectation // a more exact line that accepts it in this run, or nil
	RuledOutBy format.Expectation // for harm, a line that it makes false when the run ends

	AutoCreatesOn string // the cluster whose auto-create=false accepts it, or ""
}

// diagnosis is what a warning says about its statement.
type diagnosis struct {
	problem, remedy string
	finding         string // that causes the problem, or ""

	acceptedBy, ruledOutBy format.Expectation // as in Warning; either may be nil
}

// explained returns a diagnosis with the fact and the remedy of an explanation.
func explained(problem string, why result.Explanation) diagnosis {
	d := diagnosis{problem: problem, remedy: why.Remedy, finding: why.Finding}
	if why.Fact != "" {
		d.problem += ": " + why.Problem()
	}
	return d
}

// orAccept adds a clause on how to accept the problem to a remedy, which may be empty. A runbook gets no such clause: its report has the
// lines that accept all its runs together.
func (r *Review) orAccept(remedy, clause string) string {
	switch {
	case r.isRunbook():
		return remedy
	case remedy == "":
		return "if you expect this outcome, " + clause
	}
	return remedy + ", or " + clause
}

// acceptedAtEnd returns d with the line that accepts its problem, and that is true when the run ends.
func (r *Review) acceptedAtEnd(d diagnosis, line format.Expectation) diagnosis {
	d.remedy, d.acceptedBy = r.orAccept(d.remedy, r.acceptAtEnd(line)), line
	return d
}

// repeats reports whether w adds nothing to an earlier warning. A statement that has a warning gets another only for a new kind of
// harm, so no warning hides harm.
func (w Warning) repeats(earlier Warning) bool {
	sameStatement := w.Line == earlier.Line && w.Text == earlier.Text
	return sameStatement && (!w.stands() || earlier.stands() && earlier.Kind == w.Kind && earlier.Excuse == w.Excuse)
}

// stands reports whether w is about the run, and not about a statement that tested nothing.
func (w Warning) stands() bool { return w.Class == Harm || w.Class == Untested }

func (r *Review) add(w Warning) {
	if !slices.ContainsFunc(r.warnings, w.repeats) {
		r.warnings = append(r.warnings, w)
	}
}

// harm warns of something that went wrong in the run.
func (r *Review) harm(kind string, line int, text, problem, remedy string) {
	r.diagnosedHarm(kind, line, text, diagnosis{problem: problem, remedy: remedy})
}

// diagnosedHarm is like harm, and keeps the finding and the lines of d.
func (r *Review) diagnosedHarm(kind string, line int, text string, d diagnosis) {
	w := d.warning(Harm, kind, line, text)
	if slices.Contains(format.NamedHarms(), kind) {
		w.Excuse, w.RuledOutBy = kind, cmp.Or[format.Expectation](w.RuledOutBy, format.NoHarm{Kind: kind})
	}
	r.add(w)
}

// untested warns of something that the run could not judge.
func (r *Review) untested(kind string, line int, text, problem, remedy string) {
	r.add(Warning{Class: Untested, Kind: kind, Line: line, Text: text, Problem: problem, Remedy: remedy})
}

// unmodelled warns of a step that works in the model, and not on real brokers. name is its kind, as `expect excused` spells it.
func (r *Review) unmodelled(name string, line int, text string, d diagnosis) {
	w := d.warning(Untested, NotModelled, line, text)
	w.Excuse = name
	r.add(w)
}

func (d diagnosis) warning(class Class, kind string, line int, text string) Warning {
	return Warning{Class: class, Kind: kind, Line: line, Text: text, Problem: d.problem, Remedy: cmp.Or(d.remedy, "no safe remedy is known"),
		Finding: d.finding, AcceptedBy: d.acceptedBy, RuledOutBy: d.ruledOutBy}
}

// ineffective warns of a statement that applies to every schedule, and tested nothing in this run.
func (r *Review) ineffective(kind string, line int, text, problem, remedy string) {
	r.add(Warning{Class: Ineffective, Kind: kind, Line: line, Text: text, Problem: problem, Remedy: remedy})
}

// withdrawIneffective removes the warnings that a statement tested nothing, so that a more exact one can take their place.
func (r *Review) withdrawIneffective(line int, text string) {
	r.warnings = slices.DeleteFunc(r.warnings, func(w Warning) bool { return !w.stands() && w.Line == line && w.Text == text })
}

// cannotFail warns of an expectation that tested nothing in this run.
func (r *Review) cannotFail(e *format.Expect, problem, remedy string) {
	class := Ineffective
	if e.Calm {
		class = IneffectiveOnItsSchedule
	}
	r.add(Warning{Class: class, Kind: CannotFail, Line: e.Line, Text: e.String(), Problem: problem, Remedy: remedy})
}

// overlooks warns of an expectation that was met although it leaves out a part of the run.
func (r *Review) overlooks(e *format.Expect, problem, remedy string) {
	r.untested(CannotFail, e.Line, e.String(), problem, remedy)
}

// StepUnused warns that the current step had no effect. The user cannot act on a step that was injected, so that gets no warning.
func (r *Review) StepUnused(problem, remedy string) {
	if r == nil {
		return
	}
	if step := r.Current(); !r.Injected(step) {
		r.ineffective(StepUnused, step.Line, step.String(), problem, remedy)
	}
}
