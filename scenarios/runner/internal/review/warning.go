package review

import (
	"slices"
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

// Warning has the fields of runner.Warning that one run decides.
type Warning struct {
	Kind    string
	Line    int
	Text    string
	Problem string
	Remedy  string
}

// warn adds a warning, unless its statement has one already.
func (r *Review) warn(kind string, line int, text, problem, remedy string) {
	if !slices.ContainsFunc(r.warnings, func(w Warning) bool { return w.Line == line && w.Text == text }) {
		r.warnings = append(r.warnings, Warning{kind, line, text, problem, remedy})
	}
}

// StepUnused warns that the current step had no effect. The user cannot act on a step that was injected, so that gets no warning.
func (r *Review) StepUnused(problem, remedy string) {
	if r == nil {
		return
	}
	if step := r.Current(); !r.Injected(step) {
		r.warn(StepUnused, step.Line, step.String(), problem, remedy)
	}
}
