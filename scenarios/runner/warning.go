package runner

import (
	"fmt"
	"strings"

	"mirrorsim/scenarios/runner/internal/calls"
	"mirrorsim/scenarios/runner/internal/reuse"
	"mirrorsim/scenarios/runner/internal/review"
)

// WarningKind is the cause of a [Warning].
type WarningKind string

// The kinds of warning.
const (
	FaultUnfinished  WarningKind = review.FaultUnfinished  // the run ended before a timed fault did
	FaultUnused      WarningKind = review.FaultUnused      // a fault never took effect
	ChoiceUnused     WarningKind = review.ChoiceUnused     // a choose line never applied
	CannotFail       WarningKind = review.CannotFail       // an expectation had nothing to check
	RequestFailed    WarningKind = review.RequestFailed    // a request got an unexpected error, or no response
	StepUnused       WarningKind = review.StepUnused       // a step had no effect, a wait timed out, or a read-back was incomplete
	PropertyExcused  WarningKind = review.PropertyExcused  // a property was excused, and no expectation says so
	TombstoneExpired WarningKind = review.TombstoneExpired // a replica keeps a deleted key, because it missed the expired tombstone
	MarkerExpired    WarningKind = review.MarkerExpired    // a transaction has another outcome on a replica that missed its expired marker
	DeletionUndone   WarningKind = review.DeletionUndone   // records that DeleteRecords had deleted, or a revoked ACL, came back
	ConfigMissed     WarningKind = review.ConfigMissed     // a copy was promoted without a config change of its source
	PartitionFailed  WarningKind = review.PartitionFailed  // a partition ends FAILED without further retries, and no expectation says so
	OffsetsReused    WarningKind = review.OffsetsReused    // a promoted copy gives new records offsets that consumers had read
	AmbiguousName    WarningKind = review.AmbiguousName    // a name is both a partition and a topic, or both a node and a cluster
	DefaultReset     WarningKind = review.DefaultReset     // a group names no reset policy, and Java's default would have skipped records
	MemberRejoined   WarningKind = review.MemberRejoined   // a group has moved, and its old member is active on the old source
	AvoidableLoss    WarningKind = review.AvoidableLoss    // an allowance or a bound accepts more than the lag of a running mirror
	NotModelled      WarningKind = review.NotModelled      // real brokers would refuse or ignore a step that works in the model
	EndsUnwritable   WarningKind = review.EndsUnwritable   // a topic ends unwritable or mid-stop under `expect no-loss`, or in a mirror loop

	// HangingTransaction says that a run without a liveness phase ends with a transaction that no coordinator will end.
	HangingTransaction WarningKind = review.HangingTransaction
	// TransactionalIDBlocked says that under aligned a transaction has to end on a read-only partition.
	TransactionalIDBlocked WarningKind = review.TransactionalIDBlocked
)

// Warning is a statement of a scenario that did not test what it seems to, or harm that does not fail the run. See [Options.Strict].
type Warning struct {
	Kind    WarningKind `json:"kind"`
	Line    int         `json:"line"` // 0 if unknown
	Text    string      `json:"text"` // the statement, or the excused properties
	Problem string      `json:"problem"`
	Remedy  string      `json:"remedy"`
	Seed    *uint64     `json:"seed,omitempty"` // in [Caveats]: the first seed that shows it, unless the default schedule does
	Finding string      `json:"-"`              // the name of the finding that Problem gives as the cause, or ""
}

// In formats the warning for the scenario of that name, as "file:line: warning: ...". Without a name, it has no place.
func (w Warning) In(file string) string {
	switch {
	case file == "":
	case w.Line > 0:
		file += fmt.Sprint(":", w.Line, ": ")
	default:
		file += ": "
	}
	if w.Seed != nil {
		symptom, _, _ := strings.Cut(w.Problem, ": ")
		w.Problem = fmt.Sprint(symptom, " under seed ", *w.Seed, w.Problem[len(symptom):])
	}
	return fmt.Sprintf("%swarning: %q %s; %s", file, w.Text, w.Problem, w.Remedy)
}

func (w Warning) sameStatement(o Warning) bool { return w.Line == o.Line && w.Text == o.Text }

// addWarnings gives the result of the finished run its warnings, ordered by line.
func (r *Execution) addWarnings(reused []reuse.Range) {
	res := r.Result
	if r.breached() || r.abandoned() {
		return
	}
	outcome := review.Outcome{Verdicts: res.Verdicts, Deviations: res.Deviations, UnusedChoices: res.Unused,
		SkipsChecks: len(res.outOfScope) > 0}
	for _, x := range res.Refused {
		outcome.Refused = append(outcome.Refused, calls.Refusal(x))
	}
	for _, x := range res.Unanswered {
		outcome.Unanswered = append(outcome.Unanswered, calls.Refusal(x))
	}
	for _, w := range append(review.ReusedOffsets(reused, &r.Names), r.review.Finish(&outcome)...) {
		res.addWarning(w)
	}
}

func (r *Result) addWarning(x review.Warning) {
	w := Warning{Kind: WarningKind(x.Kind), Line: x.Line, Text: x.Text, Problem: x.Problem, Remedy: x.Remedy, Finding: x.Finding}
	r.Warnings = append(r.Warnings, w)
	if x.Class == review.Ineffective {
		r.ineffective = append(r.ineffective, w)
	}
}
