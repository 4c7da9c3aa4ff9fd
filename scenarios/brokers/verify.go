package brokers

import (
	"cmp"
	"context"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"mirrorsim/scenarios/brokers/internal/drive"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/runner"
)

// Fix is the answer of VerifyFix.
type Fix struct {
	Finding string   `json:"finding"`
	Options []string `json:"options"` // the fix, as NAME=TOKEN
	Verdict string   `json:"verdict"` // fixed, still present, broke something else or inconclusive
	Reason  string   `json:"reason"`
	Checks  []Check  `json:"checks"` // one for each of Report.Runs, and then the scenarios that were not run
	// Untested says what the verdict "fixed" does not cover.
	Untested []string `json:"untested,omitempty"`
	// Symptom is set if the verdict is "still present". It is the title of the finding or variant that failed, and then what goes wrong
	// in the simulated run that the brokers matched, if there is one.
	Symptom string `json:"symptom,omitempty"`
	// OutageSeconds is the longest outage of the finding and its variants.
	OutageSeconds int `json:"outage_seconds,omitempty"`
}

// Check is what one scenario says about a fix.
type Check struct {
	Scenario string `json:"scenario"`
	Role     string `json:"role"`    // finding, variant or control
	Verdict  string `json:"verdict"` // passed, still present, broke something else, inconclusive or not run
	Reason   string `json:"reason,omitempty"`
	// OutageSeconds is the longest time for which the run held a fault after the last action under it, as measured.
	OutageSeconds int `json:"outage_seconds,omitempty"`
}

const (
	fixed, present, broken, notRun = "fixed", "still present", "broke something else", "not run"
	subject, variant, control      = "finding", "variant", "control"
)

// VerifyFix reports whether a Kafka build has fixed a finding. It runs the finding, the variants of its root cause and the controls,
// and stops once a failure makes the answer certain. Options.Sets names further changes in the build; Protocol and Seeds are not used.
// Errors are as for Run.
func VerifyFix(ctx context.Context, finding *format.Scenario, o Options) (*Report, error) {
	v, err := o.planFix(ctx, finding)
	if err = cmp.Or(ctx.Err(), err); err != nil {
		return nil, err
	}
	return v.execute(ctx, &o)
}

func (v *verification) execute(ctx context.Context, o *Options) (*Report, error) {
	runs := v.runs()
	if len(runs) == 0 {
		return v.report(nil), nil
	}
	results, err := o.execute(ctx, runs, func(r *drive.Run, res Result) bool {
		t := v.trials[slices.IndexFunc(v.trials, func(t *trial) bool { return t.run == r })]
		t.Verdict, t.Reason = check(r, res, t.Role)
		t.OutageSeconds = int(r.Outage.Quiet.Seconds())
		o.log(t.heading())
		return v.certain()
	})
	if len(results) == 0 {
		return nil, err
	}
	report := v.report(results)
	return report, cmp.Or(err, ctx.Err()) // an interruption also ends the simulations behind the report
}

// find returns the first trial with the verdict and the role, or nil. An empty role stands for any.
func (v *verification) find(role, verdict string) *trial {
	for _, t := range v.trials {
		if t.Verdict == verdict && t.Role == cmp.Or(role, t.Role) {
			return t
		}
	}
	return nil
}

// failure returns the trial that rules out "fixed", or nil. The finding's own failure comes first; then any breakage, and a variant's.
func (v *verification) failure() *trial {
	return cmp.Or(v.find(subject, present), v.find(control, broken), v.find("", broken), v.find("", present))
}

// certain reports whether the remaining runs can be skipped. Other failures wait for the finding itself, so that a build
// without the fix always gets the same answer.
func (v *verification) certain() bool {
	return v.find(subject, present) != nil || v.failure() != nil && v.find(subject, pending) == nil
}

// report returns the verdict, given the results of the runs that have ended.
func (v *verification) report(results map[*drive.Run]Result) *Report {
	report := reportOf(v.runs(), results, nil)
	f := &Fix{Finding: v.finding, Options: v.options}
	report.Fix = f
	if t := v.longestOutage(); t != nil {
		f.OutageSeconds = t.OutageSeconds
	}
	failure := v.failure()
	doubt := cmp.Or(v.find("", inconclusive), v.find(subject, notRun))
	skipped := "the command was stopped"
	switch {
	case failure != nil:
		f.Verdict, f.Reason = failure.Verdict, failure.Scenario+": "+failure.Reason
		f.Symptom = failure.symptom()
		report.Exit = 1
	case doubt != nil:
		f.Verdict, f.Reason = inconclusive, doubt.Scenario+": "+doubt.Reason
		report.Exit = 4
	case report.Unfinished > 0:
		f.Verdict, f.Reason = inconclusive, fmt.Sprintf("%d runs passed, but %d did not finish", len(results), report.Unfinished)
		report.Exit = 4
	default:
		f.Verdict, f.Reason = fixed, fmt.Sprintf("%d runs match the model with the fix", len(results))
		f.Untested = v.untested()
		report.Exit = 0
	}
	if v.certain() {
		skipped = "the answer was already certain"
	}
	var rest []Check
	for _, t := range v.trials {
		switch {
		case t.run == nil:
			rest = append(rest, t.Check)
		case t.Verdict == pending:
			rest = append(rest, Check{Scenario: t.Scenario, Role: t.Role, Verdict: notRun, Reason: skipped})
		default:
			f.Checks = append(f.Checks, t.Check)
		}
	}
	f.Checks = append(f.Checks, rest...)
	return report
}

// symptom says how a finding shows in a run that still has it. It is "" for any other verdict.
func (t *trial) symptom() string {
	if t.Verdict != present {
		return ""
	}
	r := t.run
	title := cmp.Or(r.Scenario.Title.Text, t.Scenario)
	if p := r.Matching(r.Rival(r.Actual), r.Actual); p != nil && p.Symptom != "" && len(r.Actual) == len(r.Steps) {
		return title + ": " + withoutWaits(p.Symptom)
	}
	return title
}

// waits matches the end of a liveness violation: what the model's nodes wait for, and which option would help a scenario's author.
var waits = regexp.MustCompile(`; (\S+ says: |no node reports waiting).*`)

func withoutWaits(violation string) string { return waits.ReplaceAllString(violation, "") }

// untested lists the ways in which a build that passed every run may still lack a part of the fix.
func (v *verification) untested() (list []string) {
	for _, t := range v.trials {
		if t.run == nil {
			list = append(list, fmt.Sprintf("the variant %s: %s", t.Scenario, t.title))
		}
	}
	list = append(list, v.narrow...)
	for _, flaw := range v.flaws {
		differs := func(r *drive.Run) bool { return r.Matching([]runner.Set{flaw}, r.Actual) == nil }
		if !slices.ContainsFunc(v.runs(), differs) {
			list = append(list, fmt.Sprintf("the option %s: every run would look the same with %s=%s", flaw.Name, flaw.Name, flaw.Token))
		}
	}
	return append(list, v.untestedOutages(),
		"races and large logs: the steps ran one at a time, on a few records",
		"ACLs, exclude patterns, and topic configs that no step changes")
}

// longestOutage returns the trial that held a fault longest, or nil. Controls do not count, because they do not exercise the fix.
func (v *verification) longestOutage() (longest *trial) {
	for _, t := range v.trials {
		if t.Role != control && t.OutageSeconds > 0 && (longest == nil || t.OutageSeconds > longest.OutageSeconds) {
			longest = t
		}
	}
	return longest
}

func (v *verification) untestedOutages() string {
	t := v.longestOutage()
	if t == nil {
		return "outages: no run of the finding or its variants held a fault"
	}
	o := t.run.Outage
	text := fmt.Sprintf("outages of more than %ds, so a fix that gives up later also passes: %s held `%s` for %ds",
		t.OutageSeconds, t.Scenario, o.Fault, int(o.Held.Seconds()))
	if o.Quiet < o.Held {
		text += fmt.Sprintf(", %ds of it after `%s`", t.OutageSeconds, o.Last)
	}
	return text
}

func check(r *drive.Run, res Result, role string) (verdict, reason string) {
	difference := firstDifference(res.Steps)
	switch unfixed := r.Matching(r.Rival(r.Actual), r.Actual); {
	case res.MatchesWith != nil && len(r.Actual) == len(r.Steps) && unfixed.Worst != "":
		options := strings.Join(res.MatchesWith, ", ")
		violated := strings.Join(unfixed.Violated, ", ")
		return present, difference + ". The run matches the model with " + options + ", which violates " + violated
	case res.MatchesWith != nil:
		return inconclusive, difference + ". The run matches the model with " + strings.Join(res.MatchesWith, ", ") + ", but shows no violation"
	case res.Faults != nil && role != control && r.DiffersWhereTheFixActs(r.Actual):
		return present, "in part: " + res.Faults[0]
	case res.Faults != nil:
		return broken, res.Faults[0]
	case res.Model == differs && role == control:
		return broken, difference
	case res.Model == differs:
		return inconclusive, difference + ". The model without the fix does not match either"
	case res.Brokers != passed || len(r.Actual) < len(r.Steps):
		worst := slices.Collect(strings.Lines(withoutWaits(res.Worst)))
		return inconclusive, strings.Join(slices.Concat(res.Listed, res.Doubts, worst), "; ")
	case role != control && r.Matching(r.Rivals, r.Actual) != nil:
		return inconclusive, "on this build, the run would look the same without the fix"
	}
	return passed, ""
}

// firstDifference says where a run leaves the model with the fix, or returns "". A missing leader explains every other missing fact.
func firstDifference(steps []Step) string {
	i := slices.IndexFunc(steps, func(s Step) bool { return s.Differing != nil })
	if i < 0 {
		return ""
	}
	s := steps[i]
	for _, tp := range s.model.Led() {
		if !slices.Contains(s.brokers.Led(), tp) {
			return fmt.Sprintf("after `%s`, %s is absent or has no leader, but with the fix it has one", s.Do, tp)
		}
	}
	name := s.Differing[0]
	got, want := cmp.Or(s.Brokers[name], "none"), cmp.Or(s.Model[name], "none")
	return fmt.Sprintf("after `%s`, %s is %s, but the fix gives %s", s.Do, name, got, want)
}

// words returns options as NAME=TOKEN, sorted.
func words(options []runner.Set) (list []string) {
	for _, o := range options {
		list = append(list, o.Name+"="+o.Token)
	}
	return slices.Sorted(slices.Values(list))
}
