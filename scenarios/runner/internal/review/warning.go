package review

import (
	"cmp"
	"slices"

	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/result"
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
)

// InjectedFaults is the text of the warning about all injected faults together.
const InjectedFaults = "injected faults"

// Class says what a warning reports. That decides whether another run of the same scenario can withdraw it.
type Class uint8

const (
	// Harm is something that went wrong in the run. It stands whatever the other runs show.
	Harm Class = iota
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
}

// diagnosis is what a warning says about its statement.
type diagnosis struct {
	problem, remedy string
	finding         string // that causes the problem, or ""
}

// explained returns a diagnosis in the order of every such warning: the fact, at most one remedy, and how to accept the problem.
func explained(problem string, why result.Explanation, accept string) diagnosis {
	d := diagnosis{problem: problem, remedy: why.Remedy, finding: why.Finding}
	if why.Fact != "" {
		d.problem += ": " + why.Problem()
	}
	switch {
	case accept == "":
		d.remedy = cmp.Or(d.remedy, "no safe remedy is known")
	case d.remedy == "":
		d.remedy = "if you expect this outcome, " + accept
	default:
		d.remedy += ", or " + accept
	}
	return d
}

// repeats reports whether w adds nothing to an earlier warning. A statement that has a warning gets another only for a new kind of
// harm, so no warning hides harm.
func (w Warning) repeats(earlier Warning) bool {
	sameStatement := w.Line == earlier.Line && w.Text == earlier.Text
	return sameStatement && (w.Class != Harm || earlier.Class == Harm && earlier.Kind == w.Kind)
}

func (r *Review) add(w Warning) {
	if !slices.ContainsFunc(r.warnings, w.repeats) {
		r.warnings = append(r.warnings, w)
	}
}

// harm warns of something that went wrong in the run.
func (r *Review) harm(kind string, line int, text, problem, remedy string) {
	r.diagnosedHarm(kind, line, text, diagnosis{problem: problem, remedy: remedy})
}

// diagnosedHarm is like harm, and keeps the finding of d.
func (r *Review) diagnosedHarm(kind string, line int, text string, d diagnosis) {
	r.add(Warning{Class: Harm, Kind: kind, Line: line, Text: text, Problem: d.problem, Remedy: d.remedy, Finding: d.finding})
}

// ineffective warns of a statement that applies to every schedule, and tested nothing in this run.
func (r *Review) ineffective(kind string, line int, text, problem, remedy string) {
	r.add(Warning{Class: Ineffective, Kind: kind, Line: line, Text: text, Problem: problem, Remedy: remedy})
}

// withdrawIneffective removes the warnings that a statement tested nothing, so that a more exact one can take their place.
func (r *Review) withdrawIneffective(line int, text string) {
	r.warnings = slices.DeleteFunc(r.warnings, func(w Warning) bool { return w.Class != Harm && w.Line == line && w.Text == text })
}

// cannotFail warns of an expectation that tested nothing in this run.
func (r *Review) cannotFail(e *format.Expect, problem, remedy string) {
	class := Ineffective
	if e.Calm {
		class = IneffectiveOnItsSchedule
	}
	r.add(Warning{Class: class, Kind: CannotFail, Line: e.Line, Text: e.String(), Problem: problem, Remedy: remedy})
}

// overlooks warns of an expectation that was met although the run has harm, which it does not count.
func (r *Review) overlooks(e *format.Expect, problem, remedy string) {
	r.harm(CannotFail, e.Line, e.String(), problem, remedy)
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
