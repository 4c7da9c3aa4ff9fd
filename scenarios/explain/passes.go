package explain

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"mirrorsim/checkers/ledger"
	"mirrorsim/checkers/liveness"
	"mirrorsim/scenarios/diagnose"
	"mirrorsim/scenarios/diagnose/result"
	"mirrorsim/scenarios/diagnose/warnings"
	"mirrorsim/scenarios/explain/internal/mechanism"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/runner"
)

// noKnownFlaw begins a sentence about a failure that no fix is named for. A flaw whose mechanism was not seen may still be its cause.
const noKnownFlaw = "no known flaw of the protocol was found to cause "

// Remedy puts Verdict.PassesWith into words. [Advise] says more about a run that no fix makes pass.
func Remedy(fixes []string) string {
	if len(fixes) == 0 {
		return noKnownFlaw + "this failure, so check the scenario's steps and expectations first"
	}
	return "this run passes with a fix: " + setFlags(fixes)
}

// Advise returns a verdict with only PassesWith and Advice. r is the result of running s with o under d.
//
// PassesWith is a minimal list of published fixes with which the run has no failure at all. Only the fixes of findings whose mechanism the
// run shows are tried, because any other option can make a run pass merely by shifting its timing. The list is empty if those do not
// suffice, or if the leader is not the built-in one.
//
// Advice names the next step. If no fix makes the whole run pass, it names the fix of the first failure and what fails next with it, or
// else the step to check.
//
// Unlike [Classify], it does not decide whether a failure is new.
func Advise(ctx context.Context, s *format.Scenario, d *runner.Design, o runner.Options, r *diagnose.Diagnosis) (*Verdict, error) {
	c, err := newInquiry(s, d, o)
	if err != nil {
		return nil, err
	}
	if c.design.Config.Leader != nil || !r.Violated() {
		return &Verdict{}, nil
	}
	if slices.ContainsFunc(r.Problems(), isWrongStep) { // an option that replaces the step would only hide it
		return &Verdict{Advice: Advice{Fix: wrongStep}}, nil
	}
	c.policy.Strict = r.Strict
	next := c.advise(ctx, c.suspectsOf(ctx, r), r)
	if c.err != nil {
		return nil, c.err
	}
	return &Verdict{PassesWith: next.passesWith.strings(), Advice: next}, nil
}

// noFlawFound is the advice on a run of which further runs have shown at most that it passes without the user's options.
func (c *inquiry) noFlawFound(ctx context.Context, r *diagnose.Diagnosis, restated string) Advice {
	if effect := c.optionsToCheck(ctx, r); effect != "" {
		return Advice{Fix: effect}
	}
	return Advice{NoFlaw: true, restated: restated}
}

func (c *inquiry) advise(ctx context.Context, suspects []*flaw, r *diagnose.Diagnosis) Advice {
	switch f := c.smallestFix(ctx, suspects, passed); {
	case len(f) > 0:
		next := Advice{Fix: c.fullRemedy(ctx, f), Findings: c.flawsFixedBy(f, suspects)}
		next.passesWith = f
		return next
	case len(r.Failures) > 0:
		return c.partialRemedy(ctx, suspects, r)
	}
	return c.noFlawFound(ctx, r, Remedy(nil))
}

// fullRemedy returns the advice for a run that passes with a fix. The flags end it, so that they can be copied.
func (c *inquiry) fullRemedy(ctx context.Context, f fix) string {
	advice, fixed := Remedy(f.strings()), c.run(ctx, f.on(c.design.Config))
	switch loss := lossOf(fixed); {
	case fixed.Harmed() && loss.records() > 0:
		return "although " + loss.String() + " even when fixed, this failure needs a fix: " + setFlags(f.strings())
	case fixed.Harmed():
		return "this failure needs a fix, which leaves other harm that the file does not accept: " + setFlags(f.strings())
	case loss.records() > 0:
		return "although " + loss.String() + " even when fixed, " + advice
	}
	return advice
}

// flawsFixedBy names the suspects that f is for.
func (c *inquiry) flawsFixedBy(f fix, suspects []*flaw) (names []string) {
	for _, finding := range blame(c.design.Config, f, suspects) {
		names = append(names, finding.Name)
	}
	return names
}

func setFlags(fixes []string) string { return "--set " + strings.Join(fixes, " --set ") }

// passed is false for a run that was cut off, which has not checked everything.
func passed(r *diagnose.Diagnosis) bool { return !r.Violated() && !r.ReachedBound }

// suspectsOf returns the flaws whose mechanism precedes a violation of r, or has obstructed one of its failovers, mirrors or waits.
func (c *inquiry) suspectsOf(ctx context.Context, r *diagnose.Diagnosis) (suspects []*flaw) {
	config := c.design.Config
	for _, p := range r.Problems() {
		suspects = appendNew(suspects, c.occurred(ctx, config, p).flawsOf(config)...)
	}
	atRest, _ := liveness.Quiet(r.Ledger)
	if len(r.Failures) > 0 && c.err == nil && (!atRest || mechanism.MayObstruct(c.scenario, r.Result)) {
		var blocking mechanisms
		blocking, c.err = mechanism.Obstructing(c.scenario, c.optionsFor(ctx, config))
		suspects = appendNew(suspects, blocking.flawsOf(config)...)
	}
	if firstUnfinished(r) >= 0 && !atRest && len(c.fixOfFirstFailure(ctx, suspects, r)) == 0 {
		suspects = appendNew(suspects, c.suspectsBehindWait(ctx, r)...)
	}
	return suspects
}

// fixOfFirstFailure returns a minimal list of the suspects' fixes with which the run gets past the first failed statement of r, or nil.
func (c *inquiry) fixOfFirstFailure(ctx context.Context, suspects []*flaw, r *diagnose.Diagnosis) fix {
	return c.smallestFix(ctx, suspects, func(fixed *diagnose.Diagnosis) bool { return getsPast(fixed, r) })
}

// withRestOfFixes adds the options of every suspect's fix that includes f.
func (c *inquiry) withRestOfFixes(f fix, suspects []*flaw) fix {
	all := f
	for _, suspect := range suspects {
		if len(f.without(suspect.fix.decides)) == 0 {
			all = all.with(suspect.fix.without(func(s runner.Set) bool { return c.own.decides(s) || c.design.Config.Get(s.Name) == s.Token }))
		}
	}
	return all
}

// doesWorse reports whether a run has a kind of harm, or a refused step, that another has not.
func doesWorse(r, other *diagnose.Diagnosis) bool {
	return slices.ContainsFunc(r.Warnings, func(w warnings.Warning) bool {
		return w.Fails && !slices.ContainsFunc(other.Warnings, func(x warnings.Warning) bool { return x.Kind == w.Kind && x.Line == w.Line })
	})
}

// smallestFix returns a minimal list of the suspects' fixes with which the run is acceptable, or nil. It leaves out no part of a fix that
// prevents harm.
func (c *inquiry) smallestFix(ctx context.Context, suspects []*flaw, acceptable func(*diagnose.Diagnosis) bool) fix {
	works := func(f fix) bool { return acceptable(c.run(ctx, f.on(c.design.Config))) }
	found, _ := cureAmong(c.design.Config, suspects, c.own, works)
	if len(found) == 0 {
		return nil
	}
	if all := c.withRestOfFixes(found, suspects); works(all) {
		found = all
	}
	whole := c.run(ctx, found.on(c.design.Config))
	return reduce(found, func(f fix) bool { return works(f) && !doesWorse(c.run(ctx, f.on(c.design.Config)), whole) })
}

// partialRemedy returns the advice for a run that has an unmet expectation or an unfinished step, and that no fix makes pass.
func (c *inquiry) partialRemedy(ctx context.Context, suspects []*flaw, r *diagnose.Diagnosis) Advice {
	first := r.Failures[0]
	if advice := r.Blockers(first).RepeatedStop; advice != "" { // a fix that accepts the stop would promote a stale copy
		return Advice{restated: advice}
	}
	if f := c.fixOfFirstFailure(ctx, suspects, r); len(f) > 0 {
		effect := fmt.Sprintf("%s fixes the first failure (%s%s). With it, %s", setFlags(f.strings()),
			runner.AtLine(first.Line), first.Text, nextFailure(c.run(ctx, f.on(c.design.Config))))
		return Advice{Fix: effect, Findings: c.flawsFixedBy(f, suspects)}
	}
	return c.remedyInScenario(ctx, suspects, r)
}

// remedyInScenario returns the advice for a run that no fix takes past its first failed statement.
func (c *inquiry) remedyInScenario(ctx context.Context, suspects []*flaw, r *diagnose.Diagnosis) Advice {
	first := r.Failures[0]
	if fact := c.awaitedLoss(r, first); fact != "" && unfinished(r, first) && len(r.ViolatedProperties())+len(r.Refused) == 0 {
		return Advice{Fix: fmt.Sprintf("%s, and line %d depends on that partition", fact, first.Line)}
	}
	if _, ok := first.Do().(format.ExactlyOnce); ok && len(r.ViolatedProperties()) == 0 {
		return Advice{restated: exactlyOnceAdvice(r)}
	}
	ownLoss := c.lossAdvice(ctx, r)
	lead := r.Ranked()[0]
	if lead.Property == runner.Expectation && ownLoss != "" {
		return Advice{restated: ownLoss}
	}
	if lead.Property == runner.Expectation {
		return c.noFlawFound(ctx, r, stepToCheck(r))
	}
	f := c.smallestFix(ctx, suspects, func(fixed *diagnose.Diagnosis) bool {
		_, remains := fixed.Find(lead.Property, lead.Group)
		return !remains
	})
	if len(f) == 0 {
		return c.noFlawFound(ctx, r, stepToCheck(r))
	}
	if fixed := c.run(ctx, f.on(c.design.Config)); len(fixed.Failures) > 0 { // the flaw may be why a step of r was refused
		r = fixed
	}
	next := Advice{Fix: setFlags(f.strings()) + " removes the violation of " + lead.Property}
	next.OnlyFor, next.restated = lead.Property, cmp.Or(ownLoss, stepToCheck(r))
	return next
}

// optionsToCheck says that r passes without the options that were set over its file. It returns "" if it has none, or fails anyway.
func (c *inquiry) optionsToCheck(ctx context.Context, r *diagnose.Diagnosis) string {
	ofFile, err := runner.Choose(c.scenario, c.revision, nil)
	if err != nil {
		return ""
	}
	notSet := func(s runner.Set) bool { return !fix(c.design.Sets).decides(s) }
	undo := difference(ofFile.Config, c.design.Config).without(notSet)
	if len(undo) == 0 || !passed(c.run(ctx, undo.on(c.design.Config))) {
		return ""
	}
	failure := "this failure"
	if len(r.Failures) > 0 {
		failure = fmt.Sprintf("the first failure (%s%s)", runner.AtLine(r.Failures[0].Line), r.Failures[0].Text)
	}
	outcome := "the run passes"
	if len(c.run(ctx, undo.on(c.design.Config)).Warnings) > 0 {
		outcome = "only warnings remain"
	}
	options := difference(c.design.Config, undo.on(c.design.Config))
	return noKnownFlaw + failure + ", and " + outcome + " without " + setFlags(options.strings())
}

// stepToCheck blames the first step that was refused, or else the first statement that failed. It adds what was in its way.
func stepToCheck(r *diagnose.Diagnosis) string {
	if len(r.Refused) > 0 {
		x := r.Refused[0]
		advice := fmt.Sprintf("%sthe failure, so check the step that was refused with %v first (%s%s)", noKnownFlaw, x.Code,
			runner.AtLine(x.Line), x.Text)
		if why := r.WhyRefused(x); why.Fact != "" && why.Finding == "" { // its fix was tried
			advice += ": " + why.Problem()
		}
		return advice
	}
	first := r.Failures[0]
	blockers := r.Blockers(first)
	switch {
	case blockers.NotStarted != "":
		return runner.AtLine(first.Line) + blockers.NotStarted
	case blockers.Failed.Fact != "":
		return runner.AtLine(first.Line) + blockers.Failed.Problem()
	case blockers.Copy.Fact != "":
		return runner.AtLine(first.Line) + blockers.Copy.Problem()
	case blockers.GroupSync != "":
		return runner.AtLine(first.Line) + blockers.GroupSync
	}
	advice := fmt.Sprintf("%sthe first failure (%s%s), so check the scenario's steps and expectations", noKnownFlaw,
		runner.AtLine(first.Line), first.Text)
	if blockers.Misdirected != "" {
		advice += "; " + blockers.Misdirected
	}
	return advice
}

// exactlyOnceAdvice returns the advice for an unmet exactly-once expectation.
func exactlyOnceAdvice(r *diagnose.Diagnosis) string {
	if !slices.ContainsFunc(r.Ledger.LossReports(), func(x ledger.LossReport) bool { return x.Decided }) {
		return "no failover is involved, so check the processor's steps"
	}
	return "KIP-1279 does not promise exactly-once across a failover; docs/runbook-reference.md has the order of steps that keeps it"
}

func unfinished(r *diagnose.Diagnosis, f runner.Failure) bool { return f.Unfinished() }

// firstUnfinished returns the index of the first step among the failures of r, or -1.
func firstUnfinished(r *diagnose.Diagnosis) int {
	return slices.IndexFunc(r.Failures, runner.Failure.Unfinished)
}

// failsAt reports whether r fails at the statement of f.
func failsAt(r *diagnose.Diagnosis, f runner.Failure) bool {
	return slices.ContainsFunc(r.Failures, func(g runner.Failure) bool { return g.Line == f.Line && g.Text == f.Text })
}

// getsPast reports whether the fixed run passes the statement at which the original run first failed. A fix that makes an earlier
// statement fail does not count, and neither does one that ends the run before an expectation could be checked.
func getsPast(fixed, original *diagnose.Diagnosis) bool {
	first := original.Failures[0]
	hides := func(f runner.Failure) bool {
		return !failsAt(original, f) && (f.Line < first.Line || unfinished(fixed, f) && !unfinished(original, first))
	}
	return !failsAt(fixed, first) && fixed.Assertion == "" && !slices.ContainsFunc(fixed.Failures, hides)
}

// nextFailure describes the first failed statement of r, or else its worst violation.
func nextFailure(r *diagnose.Diagnosis) string {
	if len(r.Failures) > 0 {
		f := r.Failures[0]
		return "the next failure is " + runner.AtLine(f.Line) + f.Text + ": " + f.Actual
	}
	if ranked := r.Ranked(); len(ranked) > 0 {
		return "the run violates " + ranked[0].String()
	}
	outcome, caveats := "the run passes", []string{}
	if loss := lossOf(r); loss.records() > 0 {
		caveats = append(caveats, loss.String())
	}
	if r.Harmed() {
		outcome = "no line fails"
	} else if len(r.Warnings) > 0 {
		outcome = "the run has no failure"
	}
	if rest := whatRemains(r.Warnings, len(caveats) > 0); rest != "" {
		caveats = append(caveats, rest)
	}
	if len(caveats) == 0 {
		return outcome
	}
	return outcome + ", but " + strings.Join(caveats, ", and ")
}

// whatRemains names the first harm among some list, or else the first warning. It leaves out lost records if they have been told.
func whatRemains(list []warnings.Warning, lossIsTold bool) string {
	list = slices.DeleteFunc(slices.Clone(list), func(w warnings.Warning) bool { return lossIsTold && w.Kind == warnings.RecordsLost })
	if len(list) == 0 {
		return ""
	}
	what, w := "a warning", list[0]
	if i := slices.IndexFunc(list, func(w warnings.Warning) bool { return w.Fails }); i >= 0 {
		what, w = "harm", list[i]
	}
	return what + " remains (" + runner.AtLine(w.Line) + w.Text + ")"
}

// lossAdvice names the cause of the records that r has lost. It returns "" unless a failed statement is about lost records, and the first
// such statement also fails without the user's own options.
func (c *inquiry) lossAdvice(ctx context.Context, r *diagnose.Diagnosis) string {
	i := slices.IndexFunc(r.Failures, reportsLoss)
	if i < 0 || c.baseline != c.design.Config && !failsAt(c.run(ctx, c.baseline), r.Failures[i]) {
		return ""
	}
	return result.Advice(r.Table())
}

// reportsLoss reports whether f is a no-loss expectation, or a count of lost or skipped records that found some.
func reportsLoss(f runner.Failure) bool {
	count, counts := f.Do().(format.ReportIs)
	isLoss := func(c ledger.Category) bool { return c.Allowable() && c.String() == count.Heading.String() }
	return f.IsNoLoss() || counts && f.Count > 0 && slices.ContainsFunc(ledger.Categories(), isLoss)
}
