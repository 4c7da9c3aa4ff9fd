package runner

import (
	"fmt"
	"slices"
	"strings"

	"mirrorsim/scenarios/diagnose/reuse"
	"mirrorsim/scenarios/diagnose/warnings"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/calls"
	"mirrorsim/scenarios/internal/failure"
)

// WarningKind is the cause of a [Warning].
type WarningKind string

// The kinds of warning.
const (
	FaultUnfinished  WarningKind = warnings.FaultUnfinished  // the run ended before a timed fault did
	FaultUnused      WarningKind = warnings.FaultUnused      // a fault never took effect
	ChoiceUnused     WarningKind = warnings.ChoiceUnused     // a choose line never applied
	CannotFail       WarningKind = warnings.CannotFail       // an expectation had nothing to check
	RequestFailed    WarningKind = warnings.RequestFailed    // a request got an unexpected error, or no response
	StepUnused       WarningKind = warnings.StepUnused       // a step had no effect, a wait timed out, or a read-back was incomplete
	PropertyExcused  WarningKind = warnings.PropertyExcused  // a property was excused, and no expectation says so
	TombstoneExpired WarningKind = warnings.TombstoneExpired // a replica keeps a deleted key, because it missed the expired tombstone
	MarkerExpired    WarningKind = warnings.MarkerExpired    // a transaction has another outcome on a replica that missed its expired marker
	DeletionUndone   WarningKind = warnings.DeletionUndone   // records that DeleteRecords had deleted, or a revoked ACL, came back
	ConfigMissed     WarningKind = warnings.ConfigMissed     // a copy was promoted without a config change of its source
	PartitionFailed  WarningKind = warnings.PartitionFailed  // a partition ends FAILED without further retries, and no expectation says so
	OffsetsReused    WarningKind = warnings.OffsetsReused    // a promoted copy gives new records offsets that consumers had read
	AmbiguousName    WarningKind = warnings.AmbiguousName    // a name is both a partition and a topic, or both a node and a cluster
	DefaultReset     WarningKind = warnings.DefaultReset     // a group names no reset policy, and Java's default would have skipped records
	MemberRejoined   WarningKind = warnings.MemberRejoined   // a group has moved, and its old member is active on the old source
	AvoidableLoss    WarningKind = warnings.AvoidableLoss    // an allowance or a bound accepts more than the lag of a running mirror
	NotModelled      WarningKind = warnings.NotModelled      // real brokers would refuse or ignore a step that works in the model
	EndsUnwritable   WarningKind = warnings.EndsUnwritable   // a topic ends unwritable or mid-stop under `expect no-loss`, or in a mirror loop

	// HangingTransaction says that a run without a liveness phase ends with a transaction that no coordinator will end.
	HangingTransaction WarningKind = warnings.HangingTransaction
	// TransactionalIDBlocked says that under aligned a transaction has to end on a read-only partition.
	TransactionalIDBlocked WarningKind = warnings.TransactionalIDBlocked

	// Only a runbook gets these.

	RecordsLost     WarningKind = warnings.RecordsLost     // records were lost or skipped, and no line accepts them
	ReadAgain       WarningKind = warnings.ReadAgain       // a group has read records twice, and no line counts them
	Duplicates      WarningKind = warnings.Duplicates      // a log has records twice, and no line counts them
	WrongResults    WarningKind = warnings.WrongResults    // a processor does not have one result for each input, and no line allows that
	PartitionPaused WarningKind = warnings.PartitionPaused // a standby of production ends PAUSED, and no final expectation says so
)

// Warning is harm that no line of the scenario accepts, or something that the run did not test. [Result.Verdict] says what follows from it.
type Warning struct {
	Kind    WarningKind `json:"kind"`
	Line    int         `json:"line"` // 0 if unknown
	Text    string      `json:"text"` // the statement, or the excused properties
	Problem string      `json:"problem"`
	Remedy  string      `json:"remedy"`
	Seed    *uint64     `json:"seed,omitempty"`   // in [Caveats]: the first seed that shows it, unless the default schedule does
	Fails   bool        `json:"fails,omitempty"`  // it is harm that fails the run
	Excuse  string      `json:"excuse,omitempty"` // the name with which `expect excused` accepts it
	Finding string      `json:"-"`                // the name of the finding that Problem gives as the cause, or ""

	Ineffective bool               `json:"-"` // its statement tested nothing, so a run in which it does withdraws the warning
	AcceptedBy  format.Expectation `json:"-"` // a final line that accepts it in this run, and is more exact than Excuse; or nil
	RuledOutBy  format.Expectation `json:"-"` // if it fails the run, a final line that it makes false

	AutoCreatesOn string `json:"-"` // the cluster whose auto-create=false accepts it, or ""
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
	if !w.Fails {
		file += "warning: "
	}
	return fmt.Sprintf("%s%q %s; %s", file, w.Text, w.Problem, w.Remedy)
}

func (w Warning) sameStatement(o Warning) bool { return w.Line == o.Line && w.Text == o.Text }

// addWarnings gives the result of the finished run its warnings, ordered by line.
func (r *Execution) addWarnings(reused []reuse.Range) {
	res := r.Result
	if r.breached() || r.abandoned() {
		return
	}
	outcome := warnings.Outcome{Verdicts: res.Verdicts, Deviations: res.Deviations, UnusedChoices: res.Unused,
		SkipsChecks: len(res.outOfScope) > 0}
	for _, x := range res.Refused {
		outcome.Refused = append(outcome.Refused, calls.Refusal(x))
	}
	for _, x := range res.Unanswered {
		outcome.Unanswered = append(outcome.Unanswered, calls.Refusal(x))
	}
	for _, w := range r.review.Finish(&outcome, warnings.ReusedOffsets(reused, &r.Names)) {
		r.judgeNoHarm(w)
		r.addWarning(w)
	}
}

func (r *Execution) addWarning(x warnings.Warning) {
	class := r.Scenario.Class
	w := Warning{Kind: WarningKind(x.Kind), Line: x.Line, Text: x.Text, Problem: x.Problem, Remedy: x.Remedy, Finding: x.Finding,
		Excuse: x.Excuse, Ineffective: x.Class == warnings.Ineffective, AcceptedBy: x.AcceptedBy, RuledOutBy: x.RuledOutBy,
		AutoCreatesOn: x.AutoCreatesOn}
	w.Fails = x.Class == warnings.Harm && (class == format.Runbook || class == format.Injected && w.Kind == RecordsLost)
	if !w.Ineffective || !slices.ContainsFunc(r.Options.Withdrawn, w.sameStatement) {
		r.Result.Warnings = append(r.Result.Warnings, w)
	}
}

// judgeNoHarm fails the no-harm lines about the kind of w.
func (r *Execution) judgeNoHarm(w warnings.Warning) {
	for i := range r.Scenario.Expect {
		e := &r.Scenario.Expect[i]
		line, ok := e.Do.(format.NoHarm)
		if ok && line.Kind == w.Kind && r.At.complete && !r.hasFailed(e) && (!e.Calm || !r.perturbed()) {
			r.fail(e.Line, e.String(), fmt.Sprintf("%q %s", w.Text, w.Problem), failure.Facts{Expect: e})
		}
	}
}
