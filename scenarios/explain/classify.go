package explain

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"mirrorsim/model/protocol"
	"mirrorsim/scenarios/diagnose"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/runner"
	"mirrorsim/scenarios/shrink"
)

// Verdict divides the failures of a run into known findings and the first new failure.
type Verdict struct {
	// Findings account for the known failures, in the order of the run. Limits come last. See [Finding.SameFix] and [Finding.Limit].
	Findings []Finding
	// New is the first failure that no finding accounts for, or nil.
	New *runner.Problem
	// Why says why New is not known.
	Why string
	// Design is the protocol that shows New: the caller's with Fixes, which remove the known failures that could hide it.
	Design *runner.Design
	Fixes  []string // as NAME=TOKEN
	// Result is the run under Design. Without a new failure, it is the run in which the known ones are fixed.
	Result *diagnose.Diagnosis
	// PassesWith is the list of fixes of [Advise] if New is a false expectation or an unfinished step.
	PassesWith []string
	// Advice is that of [Advise] in that case.
	Advice Advice

	doubt *doubt // the first failure with an unconfirmed attribution
}

// doubt is a failure of the run under design that a finding's fix removes, although it does not show that finding's mechanism.
type doubt struct {
	design  *runner.Design
	problem runner.Problem
}

// Unconfirmed reports whether the run has no new failure, but one that only has the same fix as a finding. A new bug that the fix masks
// looks the same.
func (v *Verdict) Unconfirmed() bool { return v.New == nil && unconfirmed(v.Findings) }

// Classify decides whether a run fails only by published findings and known limits. r is the result of running s with o under d, which
// may be nil for the scenario's own protocol.
//
// A violation is known if a finding's fix removes it, and not by chance. The fix is trusted if the finding's own scenario has the
// same symptom. Any other symptom is minimized and confirmed as [Explain] does it. The run is repeated with more and more fixes
// until it passes, and once with all of them, so a known failure cannot hide a later one. If the run does not show the mechanism of a
// finding whose fix it needs, the failure still counts as known, but see [Verdict.Unconfirmed].
//
// The known limits of hardened have no fix. A violation is put down to one if the run shows that limit's mechanism for the very record,
// broker or group that the violation names, and if the same check fails under plain hardened.
//
// A failure is always new if it needs the caller's rules or options, if it violates a custom invariant, or if this build violates
// the property in a finding's scenario, or in one of a few controls, where the published revision does not.
// A published fix among those options does not make a
// failure new if the scenario needs that fix to finish, or if a finding describes the failure.
//
// A run with a false expectation or an unfinished step always has a new failure, even if a finding is the cause: the scenario does
// not do what it says under d. Why then names the fix with which it would.
//
// With a leader under test, the question is whether that leader or the KIP's text is at fault, and no findings are named. Under
// add-remove and start-stop, a violation is put down to the design if the leader has followed its rules throughout the run (see
// [runner.Result.Nonconformance]), or if the same run with leader.NewKIP fails the same check on the same partition. With an option
// that can add flaws only the latter counts, and that run is without the option. An unmet line of a built-in scenario is put down to
// the design if that run has it too, or if the leader has followed its rules and the line depends on timing, or the leader has
// used a freedom of the rules ([runner.Result.UsedFreedom]). Under other revisions every failure of a leader is new.
func Classify(ctx context.Context, s *format.Scenario, d *runner.Design, o runner.Options, r *runner.Result) (*Verdict, error) {
	v, err := classifyCauses(ctx, s, d, o, r)
	if err != nil || len(r.Failures) == 0 || v.Design.Config.Leader != nil || v.New != nil && v.New.Property != runner.Expectation {
		return v, err
	}
	if v.Design, err = d.Resolve(s); err != nil {
		return nil, err
	}
	unmet := r.Failures[0].Problem()
	again := newTrial(s, o) // r may lack a diagnosis
	diagnosis := again.run(ctx, v.Design.Config)
	if again.err != nil {
		return v, again.err
	}
	advised, err := Advise(ctx, s, d, o, diagnosis)
	if err == nil {
		v.PassesWith, v.Advice = advised.PassesWith, advised.Advice
	}
	v.New, v.Fixes, v.Result = &unmet, []string{}, diagnosis
	v.Why = "a false expectation or an unfinished step is never accepted as known; " + v.Advice.sentence()
	return v, err
}

// classifyCauses is like [Classify], but takes a false expectation or an unfinished step as known if a finding causes it.
func classifyCauses(ctx context.Context, s *format.Scenario, d *runner.Design, o runner.Options, r *runner.Result) (*Verdict, error) {
	c, err := newInquiry(s, d, o)
	if err != nil {
		return nil, err
	}
	if c.design.Config.Leader != nil {
		v := c.classifyLeader(ctx, r)
		return v, c.err
	}
	c.results[c.design.Config] = &diagnose.Diagnosis{Result: r}
	v := c.classify(ctx)
	v.Findings = appendNew(v.Findings, c.limitsIn(ctx, v.Design.Config)...)
	if v.New != nil {
		v.Design = fixed(c.design, c.needed(ctx, v.Design.Config))
		v.Result = c.run(ctx, v.Design.Config)
		first, _ := v.Result.Find(v.New.Property, v.New.Group)
		*v.New, _ = c.otherThanLimit(ctx, v.Design.Config, first, first.Group)
	}
	if v.New == nil && c.hung != nil {
		v.Findings, v.Result = nil, c.hung
	}
	v.Fixes = difference(v.Design.Config, c.design.Config).strings()
	return v, c.err
}

// needed returns the fixes in config without which the run would not have exactly the same failures.
func (c *inquiry) needed(ctx context.Context, config protocol.Config) fix {
	want := c.run(ctx, config).Problems()
	same := func(p, q runner.Problem) bool { // a command with these fixes must also print the same numbers
		x, y := p.Identity, q.Identity
		return x.Detail == y.Detail && x.Found == y.Found && p.String() == q.String()
	}
	sameFailures := func(f fix) bool { return slices.EqualFunc(c.run(ctx, f.on(c.design.Config)).Problems(), want, same) }
	return reduce(difference(config, c.design.Config), sameFailures)
}

// Exposed returns the findings that cause the violations of a conformance case under d, or nil if a violation has another cause.
// It is [Classify] on the default schedule, except that the options of d count as part of the published revision.
func Exposed(ctx context.Context, s *format.Scenario, d *runner.Design) ([]Finding, error) {
	c, err := newInquiry(s, d, runner.Options{})
	if err != nil {
		return nil, err
	}
	if c.design.Config.Leader != nil {
		return nil, nil
	}
	c.own, c.baseline, c.published = nil, c.design.Config, c.design.Config
	if v := c.classify(ctx); c.hung == nil && (v.New == nil || v.New.Property == runner.Expectation) {
		return appendNew(v.Findings, c.limitsIn(ctx, v.Design.Config)...), c.err
	}
	return nil, c.err
}

// StillNew returns a [shrink.ShrinkOptions].Keep that stops a new failure under d from being minimized into a known one.
func StillNew(ctx context.Context, d *runner.Design, invariants []runner.Invariant) func(*format.Scenario, *runner.Result) bool {
	return func(s *format.Scenario, r *runner.Result) bool {
		v, err := classifyCauses(ctx, s, d, runner.Options{Invariants: invariants}, r)
		return err == nil && v.New != nil
	}
}

// confirmRuns bounds the minimizer where Classify needs a confirmed fix.
const confirmRuns = 600

// inquiry is a failed run under investigation.
type inquiry struct {
	*trial
	design    *runner.Design
	revision  string
	published protocol.Config // the revision's options
	own       fix             // the user's options that are not published fixes
	baseline  protocol.Config // the design without those and without custom rules
	underway  *Failure        // what to report of the failure that was minimized last, if its explanation is interrupted
}

func newInquiry(s *format.Scenario, d *runner.Design, o runner.Options) (*inquiry, error) {
	d, err := d.Resolve(s)
	if err != nil {
		return nil, err
	}
	name := cmp.Or(d.Revision, runner.DefaultRevision)
	revision, err := protocol.Revision(name)
	if err != nil {
		return nil, err
	}
	changes := difference(d.Config, revision)
	own := changes.without(func(s runner.Set) bool { return published(s, revision) })
	return &inquiry{trial: newTrial(s, o), design: d, revision: name, published: revision, own: own,
		baseline: changes.without(own.decides).on(revision)}, nil
}

func (c *inquiry) classify(ctx context.Context) *Verdict {
	v := &Verdict{Design: c.design}
	for round := 0; ; round++ {
		v.Result = c.run(ctx, v.Design.Config)
		problems := c.problems(ctx, v.Design)
		if len(problems) == 0 {
			break
		}
		if v.New, v.Why = c.foreign(ctx, v.Design, problems); v.New != nil {
			return v
		}
		var first *Failure
		for _, p := range problems {
			// The first failure's fix may hide a later one. An unfamiliar symptom must not disappear without a cause of its own.
			if first != nil && (c.familiar(p) || c.shows(ctx, first.cure.on(v.Design.Config), p)) {
				continue
			}
			f := c.attribute(ctx, v.Design, p)
			if f.New != "" || round == maxFailures {
				v.New, v.Why = &p, cmp.Or(f.New, unexplained(nil))
				return v
			}
			findings := c.findingsOf(ctx, v.Design.Config, p, f)
			v.Findings = appendNew(v.Findings, summary(findings, c.occurred(ctx, v.Design.Config, p))...)
			if v.doubt == nil && unconfirmed(findings) {
				v.doubt = &doubt{v.Design, p}
			}
			first = cmp.Or(first, f)
		}
		v.Design = fixed(v.Design, first.cure)
	}
	if len(v.Findings) > 0 {
		v.Findings = appendNew(v.Findings, c.behindLead(ctx)...)
	}
	// An option can hide a failure by shifting its timing. The run with all fixes is a second chance to see it.
	if all := fixed(c.design, allFixes(c.design.Config, c.own)); len(v.Findings) > 0 {
		problems := c.beyondLimits(ctx, all.Config)
		if len(problems) > 0 && problems[0].Property != runner.Expectation { // violations come first
			v.New, v.Why, v.Design, v.Result = &problems[0], unexplained(nil), all, c.run(ctx, all.Config)
		}
	}
	return v
}

// behindLead returns the findings whose mechanism caused the run's lead violation. The fix of an earlier failure can remove that
// violation merely by shifting the timing, and the list of findings must still explain the worst harm.
func (c *inquiry) behindLead(ctx context.Context) []Finding {
	r := c.run(ctx, c.design.Config)
	ranked, problems := r.Ranked(), r.Problems()
	if len(problems) == 0 { // the run was interrupted
		return nil
	}
	lead := ranked[0]
	if first := problems[0]; lead.Property == runner.Expectation || lead.Property == first.Property && lead.Group == first.Group {
		return nil // the first failure is always attributed
	}
	occurred := c.occurred(ctx, c.design.Config, lead)
	if len(occurred) == 0 {
		return nil
	}
	f := c.attribute(ctx, c.design, lead)
	if f.New != "" {
		return nil
	}
	return slices.DeleteFunc(summary(c.findingsOf(ctx, c.design.Config, lead, f), occurred), func(x Finding) bool { return x.SameFix })
}

// attribute finds the cause of failure p of the run under d. That is a finding, or else the published fixes that the user has set.
func (c *inquiry) attribute(ctx context.Context, d *runner.Design, p runner.Problem) *Failure {
	f := c.findCure(ctx, d, p)
	if f.New == "" {
		c.preferSeenInRun(ctx, d, p, f)
	}
	if f.New == "" && c.knownDespiteUsersFixes(ctx, d, p, f) {
		return f
	}
	if why := c.needsUsersFixes(ctx, d, p); why != "" {
		return &Failure{New: why}
	}
	return f
}

// preferSeenInRun is preferSeen for a cure that has to work only in the whole run.
func (c *inquiry) preferSeenInRun(ctx context.Context, d *runner.Design, p runner.Problem, f *Failure) {
	c.preferSeen(ctx, d.Config, p, f, func(cure fix) bool {
		return !slices.ContainsFunc(cure, c.own.decides) && !c.shows(ctx, cure.on(d.Config), p)
	})
}

// likelyCure returns a fix that removes failure p of the run under d, and the findings that have that fix. It confirms nothing.
func (c *inquiry) likelyCure(ctx context.Context, d *runner.Design, p runner.Problem) *Failure {
	suspects := c.occurred(ctx, d.Config, p).first(c.suspects(d.Config, p.Property, c.run(ctx, d.Config).Result, c.scenario))
	removes := func(f fix) bool { return !c.shows(ctx, f.on(d.Config), p) }
	f := &Failure{cure: cure(d.Config, suspects, c.own, removes)}
	// Where several fixes work, the right one also lets the scenario meet its expectations.
	meets := func(f fix) bool { return removes(f) && len(c.run(ctx, f.on(d.Config)).Failures) == 0 }
	if len(f.cure) > 0 && !meets(f.cure) {
		if i := slices.IndexFunc(suspects, func(s *flaw) bool { return !slices.ContainsFunc(s.fix, c.own.decides) && meets(s.fix) }); i >= 0 {
			f.cure = suspects[i].fix
		}
	}
	f.causes = blame(d.Config, f.cure, suspects)
	return f
}

// findCure returns the fix that removes failure p of the run under d, and the findings that account for it.
func (c *inquiry) findCure(ctx context.Context, d *runner.Design, p runner.Problem) *Failure {
	switch f := c.likelyCure(ctx, d, p); {
	case len(f.cure) == 0:
		return &Failure{New: unexplained(nil)}
	case len(f.causes) > 0, c.familiar(p) && !c.shows(ctx, c.design.Config, p): // a partly fixed protocol has symptoms of its own
		return f
	case p.Property == runner.Expectation:
		return &Failure{New: unexplained(f.cure)}
	}
	f, err := c.explain(ctx, c.minimizing(d, p), c.own)
	if c.err = cmp.Or(c.err, err); err != nil {
		return &Failure{New: err.Error()}
	}
	return f
}

// familiar reports whether p is an unmet expectation, or violates a property that a finding of the revision violates.
func (c *inquiry) familiar(p runner.Problem) bool {
	return p.Property == runner.Expectation ||
		slices.ContainsFunc(flaws(), func(f *flaw) bool { return f.property == p.Property && f.appliesTo(c.baseline) })
}

// problems returns the failures of the run under d, without known limits. An expectation that the user's protocol meets does not count,
// since it may describe what a fix changes. All count if a step ended the user's run early.
func (c *inquiry) problems(ctx context.Context, d *runner.Design) []runner.Problem {
	cutShort := firstUnfinished(c.run(ctx, c.design.Config)) >= 0
	return slices.DeleteFunc(c.beyondLimits(ctx, d.Config), func(p runner.Problem) bool {
		return p.Property == runner.Expectation && !cutShort && !c.shows(ctx, c.design.Config, p)
	})
}

func (c *inquiry) minimizing(d *runner.Design, p runner.Problem) shrink.ShrinkOptions {
	return shrink.ShrinkOptions{Design: d, Choices: c.options.Choices, Net: c.options.Net, Invariants: c.options.Invariants,
		Property: p.Property, Group: p.Group, Runs: confirmRuns}
}

// unexplained says why a failure with the given cure, which may be nil, is new.
func unexplained(cure fix) string {
	if len(cure) == 0 {
		return "no published fix removes it"
	}
	return "it goes away with " + strings.Join(cure.strings(), " and ") + ", but that is not confirmed as a finding's fix"
}

// fixed returns a copy of d with f applied.
func fixed(d *runner.Design, f fix) *runner.Design {
	return &runner.Design{Config: f.on(d.Config), Revision: d.Revision, Sets: fix(d.Sets).without(f.decides).with(f)}
}
