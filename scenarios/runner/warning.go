package runner

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"mirrorsim/model/id"
)

// WarningKind says why a statement did not test what it seems to.
type WarningKind string

// The kinds of warning.
const (
	FaultUnfinished  WarningKind = "fault-unfinished"  // the run ended before a timed fault did
	FaultUnused      WarningKind = "fault-unused"      // a fault never took effect
	ChoiceUnused     WarningKind = "choice-unused"     // a choose line never applied
	CannotFail       WarningKind = "cannot-fail"       // an expectation had nothing to check
	RequestFailed    WarningKind = "request-failed"    // a request got an unexpected error, or no response
	StepUnused       WarningKind = "step-unused"       // a wait timed out, a cleaning removed nothing, or a read-back was incomplete
	PropertyExcused  WarningKind = "property-excused"  // a property was excused, and no expectation says so
	TombstoneExpired WarningKind = "tombstone-expired" // a copy keeps a deleted key, because its tombstone expired before it was mirrored
	MarkerExpired    WarningKind = "marker-expired"    // a transaction has another outcome on a replica that missed its expired marker
	DeletionUndone   WarningKind = "deletion-undone"   // records that DeleteRecords had deleted, or a revoked ACL, came back
	ConfigMissed     WarningKind = "config-missed"     // a copy was promoted without a config change of its source
	PartitionFailed  WarningKind = "partition-failed"  // a partition ends FAILED without further retries, and no expectation says so
	OffsetsReused    WarningKind = "offsets-reused"    // a promoted copy gives new records the offsets of deleted ones that consumers had read
)

// Warning is a statement of a scenario that did not test what it seems to. See [Options.Strict].
type Warning struct {
	Kind    WarningKind `json:"kind"`
	Line    int         `json:"line"` // 0 if unknown
	Text    string      `json:"text"` // the statement, or the excused properties
	Problem string      `json:"problem"`
	Remedy  string      `json:"remedy"`
	Seed    *uint64     `json:"seed,omitempty"` // in [Caveats]: the first seed that shows it, unless the default schedule does
}

// In formats the warning for the scenario of that name, as "file:line: warning: ...".
func (w Warning) In(file string) string {
	if w.Line > 0 {
		file += fmt.Sprint(":", w.Line)
	}
	if w.Seed != nil {
		w.Problem += fmt.Sprint(" under seed ", *w.Seed)
	}
	return fmt.Sprintf("%s: warning: %q %s; %s", file, w.Text, w.Problem, w.Remedy)
}

func (w Warning) sameStatement(o Warning) bool { return w.Line == o.Line && w.Text == o.Text }

// conclusive reports whether no other schedule can make up for w: something went wrong, or the statement applies to one schedule only.
func (w Warning) conclusive() bool {
	return w.Kind == RequestFailed || w.Kind == PropertyExcused || w.Kind == TombstoneExpired || w.Kind == MarkerExpired ||
		w.Kind == DeletionUndone || w.Kind == ConfigMissed || w.Kind == PartitionFailed || w.Kind == ChoiceUnused ||
		w.Kind == OffsetsReused || strings.HasSuffix(w.Text, " on-schedule calm")
}

// review collects the evidence for warnings during [Run]. It never affects the run, and forks have none.
type review struct {
	faults   []*faultUse
	revoked  []revocation
	granted  []grant
	mirrored []mirroredTopic
	missed   []missedConfig
	consumed map[string]lastConsume // by client
	effects  []effect
	assigned []assignment
	warnings []Warning
	skipped  bool // a seed skipped an expectation for the default schedule
}

func (v *review) warn(kind WarningKind, line int, text, problem, remedy string) {
	w := Warning{Kind: kind, Line: line, Text: text, Problem: problem, Remedy: remedy}
	if !slices.ContainsFunc(v.warnings, w.sameStatement) {
		v.warnings = append(v.warnings, w)
	}
}

// warnings returns the warnings of the finished run, ordered by line.
func (r *Execution) warnings() []Warning {
	if r.review == nil || r.Result.Stopped {
		return nil
	}
	r.reviewFaults()
	r.reviewRequests()
	r.reviewUnanswered()
	r.reviewConsumers()
	r.reviewHolds()
	r.reviewExcuses()
	r.reviewScenario()
	r.reviewChoices()
	r.reviewLosses()
	r.reviewNoLoss()
	r.reviewFailedPartitions()
	r.reviewMissedConfigs()
	r.reviewRevocations()
	r.reviewGroupFilters()
	r.reviewTopicFilters()
	slices.SortStableFunc(r.review.warnings, func(a, b Warning) int { return cmp.Compare(a.Line, b.Line) })
	return r.review.warnings
}

func (r *Execution) reviewRequests() {
	for _, x := range r.Result.Refused {
		problem, remedy := r.diagnose(x)
		r.review.warn(RequestFailed, x.Line, x.Text, problem, remedy)
	}
	for _, pt := range r.Ledger().Parts {
		for c, cp := range pt.In {
			if cp.Reassigning {
				r.review.warn(StepUnused, 0, "reassign "+r.Ledger().Where(pt, id.Cluster(c)), "never completed",
					"every added replica must join the ISR, even one that a later reassignment has removed again")
			}
		}
	}
	for ticket, x := range r.watch().calls.All() {
		if _, done := r.watch().calls.Waiting(ticket); x.Step != nil && !done {
			request := string(x.Step.Do.AppendText(nil))
			r.review.warn(RequestFailed, x.Step.Line, request, "got no response", "send it while its client is up, and wait for it")
		}
	}
}

func (r *Execution) reviewChoices() {
	if r.Result.Unused == 0 || r.Options.Choices != nil {
		return
	}
	for _, d := range r.Scenario.Schedule {
		if !slices.Contains(r.Result.Deviations, d) {
			r.review.warn(ChoiceUnused, 0, fmt.Sprint("choose ", d), "never applied", "remove it, or minimize the failure again")
			return // the later ones usually follow from the first
		}
	}
}
