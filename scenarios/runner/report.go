package runner

import (
	"fmt"
	"slices"
	"strings"

	"mirrorsim/checkers/property"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/failure"
	"mirrorsim/scenarios/internal/narrate"
)

// Version is the version of this program, as reports carry it.
const Version = "v0.1.0"

// Report is a run as JSON, schema mirrorsim.run/1. Fields may be added within a version, none removed.
type Report struct {
	Schema       string            `json:"schema"`                // mirrorsim.run/1
	Version      string            `json:"version"`               // of the program
	Simulation   string            `json:"simulation"`            // the simulation version
	Scenario     string            `json:"scenario"`              // its name
	Seed         *uint64           `json:"seed"`                  // null: the calm schedule
	Protocol     ReportProtocol    `json:"protocol"`              // the design of the run
	Faults       string            `json:"faults"`                // the level of faults
	Verdict      string            `json:"verdict"`               // holds, violated, unknown or not-promised
	Harm         property.Harm     `json:"harm,omitempty"`        // the worst of the violations
	Properties   []ReportProperty  `json:"properties"`            // the verdict on each
	Violations   []ReportViolation `json:"violations"`            // in their order, of all properties
	NotPromised  []ReportExcuse    `json:"not_promised"`          // properties of which the run was beyond the budget
	Accepted     []string          `json:"accepted"`              // waits that the design accepts (section 13), in words
	Failures     []ReportFailure   `json:"failures"`              // expectations that were not met
	Refused      []ReportRefusal   `json:"refused"`               // steps that were answered with an error that no expect error speaks of
	Assertion    string            `json:"assertion,omitempty"`   // of the model: what it says, if one fired
	LeaderHang   string            `json:"leader_hang,omitempty"` // why a leader under test left the run undecided
	Deliveries   uint64            `json:"deliveries"`            // inputs that nodes handled
	Events       uint64            `json:"events"`                // entries of the history
	Choices      uint64            `json:"choices"`               // questions that were asked of chance
	Deviations   int               `json:"deviations"`            // answers that were not the calm one
	VirtualUs    int64             `json:"virtual_us"`            // virtual time of the whole run, in microseconds
	SkippedUs    int64             `json:"skipped_us,omitempty"`  // the part of it that was idle, and was not simulated
	Hash         string            `json:"hash"`                  // of the whole history: 16 hex digits
	Reproduce    string            `json:"reproduce"`             // the command that repeats it
	StoppedEarly bool              `json:"stopped_early"`         // it was interrupted: nothing of it is judged
	Pictures     []string          `json:"pictures,omitempty"`    // files: pages that show the violations of cross-check, in their order
	Replay       *ReportReplay     `json:"replay,omitempty"`      // of a recording: how it compares

	Strict       bool      `json:"strict"`                 // warnings make the verdict unknown
	Warnings     []Warning `json:"warnings"`               // statements that did not test what they seem to
	NotExercised []string  `json:"not_exercised"`          // includes the liveness properties of a run without a liveness phase
	OutOfScope   []int     `json:"out_of_scope,omitempty"` // the lines of the checks that do not apply to the protocol

	// NotJudged lists the properties with a check that damage made blind, or that a fault suspended.
	NotJudged []ReportExcuse `json:"not_judged,omitempty"`

	CutShort   string `json:"cut_short,omitempty"`  // why the run ended before its scenario did
	Unanswered []int  `json:"unanswered,omitempty"` // the steps that had no response yet when the run ended

	ReachedBound bool `json:"reached_bound,omitempty"` // the run was cut short because it had done too much work

	Nonconformance string `json:"nonconformance,omitempty"` // where a leader under test first broke one of its rules

	LossReport []ReportRecord `json:"loss_report,omitempty"` // its records, without transactions and duplicates
	Result     *ResultTable   `json:"result,omitempty"`      // absent if the run was interrupted
}

// ReportReplay says how a replay compares with its recording.
type ReportReplay struct {
	Same    bool   `json:"same"`              // whether the history is the recorded one
	Differs string `json:"differs,omitempty"` // the first event that differs, in words
	Removed int    `json:"removed"`           // deviations that were taken out of the recording
	Unused  int    `json:"unused"`            // deviations that no longer apply
}

// ReportProtocol is the design of a run.
type ReportProtocol struct {
	Revision string            `json:"revision"` // its name
	Set      map[string]string `json:"set"`      // options that were put in place of the revision's, by the name of the decision

	Leader string `json:"leader,omitempty"` // the value of --leader; absent for the built-in leader
}

// ReportProperty is one property's verdict: holds, violated, not-promised, not-exercised or unknown.
type ReportProperty struct {
	ID         string `json:"id"`         // of the property
	Verdict    string `json:"verdict"`    // holds, violated, not-promised, not-exercised or unknown
	Occasions  uint64 `json:"occasions"`  // on which it could have failed
	Violations uint64 `json:"violations"` // how many
}

// ReportViolation is one violation with the indexes of the events that show it.
type ReportViolation struct {
	Property string        `json:"property"` // that is violated
	Sentence string        `json:"sentence"` // what contradicts it, with numbers
	Events   [2]uint64     `json:"events"`   // indexes of those that show it; 0 where a fact is that something is missing
	Group    string        `json:"group"`    // failures of one group are likely to have one reason
	Harm     property.Harm `json:"harm"`     // what it does to users
}

// ReportExcuse is a property that the run was beyond the budget of.
type ReportExcuse struct {
	Property string `json:"property"` // that is not promised
	Why      string `json:"why"`      // what was beyond the budget
}

// ReportFailure is an expectation that was not met, or a step that did not complete.
type ReportFailure struct {
	Line   int    `json:"line"`   // of the scenario
	Expect string `json:"expect"` // the line
	Got    string `json:"got"`    // what was so instead
}

// NameAssertion puts what an assertion of the model says behind the sentence that one fired, which the history alone cannot tell.
func NameAssertion(verdicts []property.Verdict, text string) {
	for i := range verdicts {
		v := &verdicts[i]
		if text == "" || v.Property != property.Assertion.String() {
			continue
		}
		v.Violations = slices.Clone(v.Violations)
		for k := range v.Violations {
			v.Violations[k].Sentence += ": " + text
		}
	}
}

// ReportRefusal is a step that was answered with an error that no expect error speaks of.
type ReportRefusal struct {
	Step int    `json:"step"` // from 1, as expect error counts them
	Line int    `json:"line"` // of the scenario
	Text string `json:"text"` // the line
	Code string `json:"code"` // the first error of the step
}

// Verdict is what a run comes to. Violated beats unknown, and unknown beats holds. A run beyond the fault budget never holds.
func (r *Result) Verdict() string {
	switch {
	case (r.Violated() || r.Harmed()) && !r.Stopped:
		return property.Violated.String()
	case r.Stopped || r.Unknown() || r.Class == format.Runbook && len(r.Warnings) > 0:
		return property.Unknown.String()
	case r.Unpromised:
		return property.NotPromised.String()
	}
	return property.Holds.String()
}

// Harmed reports whether the run fails by harm that its scenario does not accept.
func (r *Result) Harmed() bool {
	return slices.ContainsFunc(r.Warnings, func(w Warning) bool { return w.Fails })
}

// Unknown reports whether any property was left undecided, or a strict run has warnings.
func (r *Result) Unknown() bool {
	return AnyIs(r.Verdicts, property.Unknown) || r.Strict && len(r.Warnings) > 0
}

// AnyIs tells whether one of the verdicts is of that status.
func AnyIs(verdicts []property.Verdict, s property.Status) bool {
	return slices.ContainsFunc(verdicts, func(v property.Verdict) bool { return v.Status == s })
}

// ExitStatus is the exit status of a run: 0 holds, 1 violated, 4 unknown or not promised.
func (r *Result) ExitStatus() int { return narrate.ExitStatus(r.Verdict()) }

// Report is the run as it is printed in JSON. name is how the command named the scenario; seed is nil on the calm schedule.
func (r *Result) Report(name string, d *Design, seed *uint64) *Report {
	rep := &Report{Schema: "mirrorsim.run/1", Version: Version, Scenario: name, Seed: seed, Faults: "none", Verdict: r.Verdict(),
		Protocol: d.Report(), Simulation: SimulationVersion(),
		Properties: []ReportProperty{}, Violations: []ReportViolation{}, NotPromised: []ReportExcuse{},
		Accepted: []string{}, Failures: []ReportFailure{}, Refused: []ReportRefusal{}, Assertion: r.Assertion,
		Deliveries: r.Deliveries, Events: r.Events, Choices: r.Choices, Deviations: len(r.Deviations),
		SkippedUs: int64(r.Skipped),
		VirtualUs: int64(r.Virtual), Hash: fmt.Sprintf("%016x", r.Hash), Reproduce: Reproduce(name, d, seed), StoppedEarly: r.Stopped,
		Harm: Worst(r.Verdicts...).Harm, Strict: r.Strict, Warnings: []Warning{}, NotExercised: []string{}}
	if rep.StoppedEarly {
		return rep
	}
	for _, v := range r.Verdicts {
		rep.Properties = append(rep.Properties, ReportProperty{v.Property, narrate.Status(v.Status), v.Occasions, v.Count})
		for i, x := range v.Violations {
			rep.Violations = append(rep.Violations, ReportViolation{v.Property, x.Sentence, x.Events, r.problem(&v, i).Group, x.Harm})
		}
	}
	c := r.Caveats()
	rep.LeaderHang = c.hang
	rep.Warnings, rep.NotPromised, rep.NotExercised, rep.OutOfScope = c.Warnings, c.Excused, c.NotExercised, c.OutOfScope
	rep.Accepted, rep.NotJudged = append(rep.Accepted, r.Accepted...), c.NotJudged
	if r.Ledger != nil {
		rep.LossReport, rep.Result = ReportRecords(r.Ledger), r.Table()
	}
	for _, f := range r.Failures {
		rep.Failures = append(rep.Failures, ReportFailure{f.Line, f.Text, failure.Of(r, f).Message()})
	}
	for _, x := range r.Refused {
		rep.Refused = append(rep.Refused, ReportRefusal{x.Step, x.Line, x.Text, x.Code.String()})
	}
	rep.CutShort, rep.ReachedBound, rep.Nonconformance = r.CutShort, r.ReachedBound, r.Nonconformance
	for _, x := range r.Unanswered {
		rep.Unanswered = append(rep.Unanswered, x.Step)
	}
	return rep
}

// Reproduce is the command that repeats a run. With a seed, it names the simulation version.
func Reproduce(name string, d *Design, seed *uint64) string {
	if strings.HasPrefix(name, "-") {
		name = "./" + name // otherwise it would be read as a flag
	}
	text := "mirrorsim run " + Quoted(name)
	if seed == nil {
		return strings.TrimSpace(text + " " + d.Flags())
	}
	return strings.TrimSpace(fmt.Sprint(text, " --seed ", *seed, " ", d.Flags())) + " --simulation " + SimulationVersion()
}
