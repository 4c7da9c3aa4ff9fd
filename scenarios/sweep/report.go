package sweep

import (
	"cmp"
	"fmt"
	"slices"

	"mirrorsim/checkers/property"
	"mirrorsim/checkers/spell"
	"mirrorsim/faults"
	"mirrorsim/scenarios/explain"
	"mirrorsim/scenarios/internal/narrate"
	"mirrorsim/scenarios/runner"
	"mirrorsim/scenarios/shrink"
)

// SweepReport is a sweep as JSON, schema mirrorsim.sweep/1. Fields may be added within a version, none removed. But for
// WallSeconds it is a function of the options, Jobs not among them, unless the sweep was stopped or has a time limit.
type SweepReport struct {
	Schema       string                  `json:"schema"`           // mirrorsim.sweep/1
	Version      string                  `json:"version"`          // of the program
	Protocol     runner.ReportProtocol   `json:"protocol"`         // the first of Protocols
	Protocols    []runner.ReportProtocol `json:"protocols"`        // dealt over the seeds
	Faults       string                  `json:"faults"`           // the level of faults
	SeedStart    uint64                  `json:"seed_start"`       // the first seed
	Count        int                     `json:"count"`            // seeds asked for, over all shards; 0 if only time limits them
	Runs         int                     `json:"runs"`             // done; a second run of a seed does not count
	Holds        int                     `json:"holds"`            // runs in which everything held
	Violated     int                     `json:"violated"`         // runs in which something did not
	Unknown      int                     `json:"unknown"`          // runs in which a check did not finish
	NotPromised  int                     `json:"not_promised"`     // beyond the budget of faults, and not violated
	Compared     int                     `json:"compared"`         // seeds that were run twice and compared
	StoppedEarly bool                    `json:"stopped_early"`    // interrupted before all runs were done
	Verdict      string                  `json:"verdict"`          // holds, violated or unknown
	Properties   []SweepProperty         `json:"properties"`       // each over all runs
	Coverage     []SweepCoverage         `json:"coverage"`         // the situations that the runs must meet
	Arms         []*SweepArm             `json:"arms"`             // of the adversary's strategies; empty where the level of faults deals none
	Reach        []SweepReach            `json:"reach"`            // what the runs hit of the protocol
	Canary       *SweepCanary            `json:"canary,omitempty"` // of a standard sweep: a defect that must be found
	Short        []string                `json:"short"`            // why a sweep without a violation is no pass, in sentences
	Failures     []*SweepFailure         `json:"failures"`         // groups of violations
	Deliveries   uint64                  `json:"deliveries"`       // inputs that nodes handled, in all runs
	Events       uint64                  `json:"events"`           // entries of the histories of all runs
	WallSeconds  float64                 `json:"wall_seconds"`     // that the sweep took; the one field that differs between two equal sweeps

	Simulation      string  `json:"simulation,omitempty"`       // the simulation version; only results of one version are summed
	Shard           Shard   `json:"shard,omitzero"`             // with --shard: the share of the seeds that this report covers
	DurationSeconds float64 `json:"duration_seconds,omitempty"` // the time limit
	ShrinkRuns      int     `json:"shrink_runs,omitempty"`      // the minimizer's run budget per group
	Doom            bool    `json:"doom,omitempty"`             // --doom was given
	FaultsEnd       bool    `json:"faults_end,omitempty"`       // --faults-end was given
	// AllowKnown means that --allow-known was given. Violated and Failures then cover only new failures.
	AllowKnown   bool           `json:"allow_known,omitempty"`
	Known        int            `json:"known,omitempty"`         // with it: runs that failed only by published findings
	Findings     []SweepFinding `json:"findings,omitempty"`      // with it: those findings, by harm and then by frequency
	BlindPercent *float64       `json:"blind_percent,omitempty"` // the properties' blind checks, of all checks; absent in older reports
	Hang         string         `json:"hang,omitempty"`          // how a leader under test first failed to answer, and in which run
	// PartlyJudged counts the runs with a check that was excused, blind or suspended, or with an accepted wait. It is absent if an older
	// version has done some of the runs.
	PartlyJudged *int `json:"partly_judged,omitempty"`
	// Unconfirmed counts those of the Known runs that need the fix of a finding without showing its mechanism. It is absent without
	// AllowKnown, and if an older version has done some of the runs.
	Unconfirmed *int `json:"unconfirmed,omitempty"`
	// UnknownSeed is the lowest seed that Unknown counts, and UnknownReproduce the command that runs it. Older reports lack both.
	UnknownSeed      *uint64 `json:"unknown_seed,omitempty"`
	UnknownReproduce string  `json:"unknown_reproduce,omitempty"`
	// Strict means that --strict was given. An unconfirmed run then makes the verdict unknown.
	Strict bool `json:"strict,omitempty"`
	// LeaderTally is what AllowKnown has accepted from a leader under test. Known counts its runs, and there are no Findings.
	LeaderTally *explain.LeaderTally `json:"leader_tally,omitempty"`
	// Earlier holds the results of other simulation versions in the resume file. This report does not count them.
	Earlier []*SweepReport `json:"earlier,omitempty"`

	HasPages bool `json:"-"` // set by a caller that writes Pages, so that Text does not suggest them

	designs    []*runner.Design
	level      faults.Level
	reached    reached
	invariants []runner.Invariant
}

// SweepProperty is one property over all runs.
type SweepProperty struct {
	ID          string `json:"id"`           // of the property
	Verdict     string `json:"verdict"`      // holds, violated, not-promised, not-exercised or unknown
	Occasions   uint64 `json:"occasions"`    // in all runs
	Violations  uint64 `json:"violations"`   // in all runs
	NotPromised int    `json:"not_promised"` // runs in which a fault outside the fault model excused it

	Exercised int     `json:"exercised,omitempty"` // runs with at least one check; absent if none, and in older reports
	Blind     uint64  `json:"blind,omitempty"`     // checks that were given up, because they were derived checks on a damaged partition
	Seed      *uint64 `json:"seed,omitempty"`      // the lowest seed that violates it
	Reproduce string  `json:"reproduce,omitempty"` // the command that runs that seed
}

// SweepCoverage is one situation that the runs of a sweep must meet.
type SweepCoverage struct {
	ID      string  `json:"id"`      // of the situation
	Runs    int     `json:"runs"`    // that met it
	Percent float64 `json:"percent"` // of the runs
	Want    int     `json:"want"`    // percent, in a standard sweep
}

// SweepFailure is a group of failures.
type SweepFailure struct {
	Property string `json:"property"` // that is violated
	// Group is a hash of the property and the failed check. Failures of one group are likely to have one reason.
	Group      string         `json:"group"`
	Trail      []string       `json:"trail"`                 // the last points of the protocol before it
	Runs       int            `json:"runs"`                  // that belong to it
	Arms       map[string]int `json:"arms,omitempty"`        // of the runs, those of each strategy
	Examples   []uint64       `json:"examples"`              // seeds, at most 4
	Sentence   string         `json:"sentence"`              // of the first example, as are the fields below
	Reproduce  string         `json:"reproduce"`             // the command; empty if the failure needs Go rules or invariants
	Shrunk     string         `json:"shrunk,omitempty"`      // a scenario file that fails by itself
	ShrunkTo   *shrink.Size   `json:"shrunk_to,omitempty"`   // the size of the shrunk scenario
	ShrunkRuns int            `json:"shrunk_runs,omitempty"` // that shrinking took

	Doom *shrink.DoomReport `json:"doom,omitempty"` // where the shrunk run was lost, with --doom

	Harm  property.Harm `json:"harm"`            // the worst in each of its runs; unknown in older reports
	Worse string        `json:"worse,omitempty"` // the example's violation with that harm, if the first one did less

	New   string   `json:"new,omitempty"`   // with --allow-known: why the first example is not a known finding
	Fixes []string `json:"fixes,omitempty"` // with it: the options that remove the known failures which hide this one

	ID    string   `json:"id,omitempty"`    // unique in the sweep: Group, with -2, -3 and so on if harm or protocol divides its runs
	Seeds []uint64 `json:"seeds,omitempty"` // of its runs, the lowest 1,000; older reports have only Examples

	ShrunkPartly bool   `json:"shrunk_partly,omitempty"` // the minimizer was interrupted or used up its runs
	NotShrunk    string `json:"not_shrunk,omitempty"`    // why there is no minimized scenario
}

// These bound the examples and the seeds of a group.
const (
	keptExamples = 4
	keptSeeds    = 1000
)

// standardRuns is from how many runs under faults a sweep must meet the situations as often as they want.
const standardRuns = 500

// situations are what the runs of a standard sweep must meet, and in how many percent of them.
var situations = []struct {
	id   string
	want int
	// wantOfText applies where the flaws of the KIP's text are accepted from a leader. They refuse some stops and block some failbacks, and
	// a run that has a violation tries no lasting outage.
	wantOfText int
	met        func(*runner.Coverage) bool
}{
	{"finished-stop", 95, 85, func(c *runner.Coverage) bool { return c.FinishedStop }},
	{"finished-failback", 75, 65, func(c *runner.Coverage) bool { return c.FinishedFailback }},
	{"fault-while-aligning-or-stopping", 30, 30, func(c *runner.Coverage) bool { return c.FaultWhileAligningOrStopping }},
	{"lost-at-failover", 50, 40, func(c *runner.Coverage) bool { return c.LostAtFailover }},
	{"permanent-fault", 50, 40, func(c *runner.Coverage) bool { return c.PermanentFault }},
}

func newSweepReport(o *SweepOptions) *SweepReport {
	r := &SweepReport{Schema: reportSchema, Version: runner.Version, Faults: o.Level.String(), SeedStart: o.Start,
		Count: o.Count, Short: []string{}, Arms: []*SweepArm{}, Failures: []*SweepFailure{}, designs: o.Designs, level: o.Level,
		reached: newReached(), invariants: o.Invariants, Shard: o.Shard, DurationSeconds: o.Duration.Seconds(),
		ShrinkRuns: max(o.Shrink, 0), Doom: o.Doom, FaultsEnd: o.FaultsEnd, AllowKnown: o.AllowKnown, BlindPercent: new(0.0),
		PartlyJudged: new(0)}
	for _, d := range o.Designs {
		r.Protocols = append(r.Protocols, d.Report())
	}
	r.Protocol = r.Protocols[0]
	if o.AllowKnown {
		r.Unconfirmed, r.Strict = new(0), o.Strict
	}
	if o.AllowKnown && o.Designs[0].Config.Leader != nil {
		r.LeaderTally = &explain.LeaderTally{}
	}
	if o.Level.Budget().Portfolio {
		for _, a := range faults.Arms() {
			r.Arms = append(r.Arms, &SweepArm{Name: a.String()})
		}
	}
	for _, p := range property.Properties() {
		r.Properties = append(r.Properties, SweepProperty{ID: p.ID})
	}
	for _, x := range o.Invariants {
		r.Properties = append(r.Properties, SweepProperty{ID: x.Name})
	}
	for _, s := range situations {
		c := SweepCoverage{ID: s.id, Want: s.want}
		if r.LeaderTally != nil {
			c.Want = s.wantOfText
		}
		r.Coverage = append(r.Coverage, c)
	}
	return r
}

// add takes in the runs of one seed.
func (r *SweepReport) add(x *swept) {
	r.Runs++
	switch {
	case len(x.problems) > 0:
		r.Violated++
	case x.result.Unknown(), x.known != nil && x.known.Result.Unknown():
		r.Unknown++
		r.noteUnknown(new(x.seed), r.reproduce(x.design, x.seed, ""))
	case x.known != nil:
		r.Known++
		if x.known.Unconfirmed() {
			*r.Unconfirmed++
		}
	case x.result.Unpromised:
		r.NotPromised++
	default:
		r.Holds++
	}
	if r.PartlyJudged != nil && isPartlyJudged(x.result) {
		*r.PartlyJudged++
	}
	if x.result.Hung() && r.Hang == "" {
		r.Hang = r.describeHang(x)
	}
	if comparedAnyway(x.seed) {
		r.Compared++
	}
	r.Deliveries += x.result.Deliveries
	r.Events += x.result.Events
	for i := range x.result.Verdicts {
		v := &x.result.Verdicts[i]
		same := func(p SweepProperty) bool { return p.ID == v.Property }
		if v.Property == runner.LeaderContract && !slices.ContainsFunc(r.Properties, same) {
			r.Properties = append(r.Properties, SweepProperty{ID: v.Property}) // listed only with a leader under test
		}
		p := &r.Properties[slices.IndexFunc(r.Properties, same)]
		*p = sumProperties(*p, ofRun(v))
		if v.Status == property.Violated && p.Seed == nil {
			p.Seed, p.Reproduce = new(x.seed), r.reproduce(x.design, x.seed, v.Property)
		}
	}
	for i := range situations {
		if situations[i].met(&x.result.Coverage) {
			r.Coverage[i].Runs++
		}
	}
	r.reached.take(x)
	if len(r.Arms) > 0 {
		r.Arms[x.arm].Runs++
	}
	if len(x.problems) > 0 {
		r.group(x)
	}
	if x.known != nil {
		r.countFindings(x)
	}
	if r.LeaderTally != nil {
		r.LeaderTally.Add(x.result, x.known, cmp.Or(r.reproduce(x.design, x.seed, ""), fmt.Sprint("in Go, with seed ", x.seed)))
	}
}

// isPartlyJudged reports whether a fault has waived or suspended a check of the run.
func isPartlyJudged(r *runner.Result) bool {
	return slices.ContainsFunc(r.Verdicts, func(v property.Verdict) bool { return v.NotJudged != "" || v.Why != "" })
}

// ofRun returns the verdict of one run as a summand.
func ofRun(v *property.Verdict) SweepProperty {
	p := SweepProperty{
		ID:        v.Property,
		Verdict:   narrate.Status(v.Status),
		Occasions: v.Occasions,
		Blind:     v.Blind,
		Exercised: int(min(v.Occasions, 1)),
	}
	switch v.Status {
	case property.Violated:
		p.Violations = v.Count
	case property.NotPromised:
		p.NotPromised = 1
	}
	return p
}

// group files a failing run under what it failed by first: what came later may only follow from it.
func (r *SweepReport) group(x *swept) {
	p := &x.problems[0]
	f := &SweepFailure{Property: p.Property, Group: p.Group, Trail: append([]string{}, p.Trail...), Runs: 1, Examples: []uint64{x.seed},
		Seeds: []uint64{x.seed}, Sentence: p.Sentence, Harm: p.Harm, Reproduce: r.reproduce(x.design, x.seed, p.Property)}
	if worst := runner.Worst(x.result.Verdicts...); worst.Harm > p.Harm && x.known == nil && p.Property != runner.Determinism {
		f.Harm, f.Worse = worst.Harm, worst.String()
	}
	if x.known != nil {
		f.New, f.Fixes, f.Reproduce = x.known.Why, x.known.Fixes, r.reproduce(x.known.Design, x.seed, p.Property)
	}
	if len(r.Arms) > 0 {
		r.Arms[x.arm].Violated++
		f.Arms = map[string]int{x.arm.String(): 1}
	}
	r.Failures = sumBy(r.Failures, []*SweepFailure{f}, r.causeOf, sumFailures)
}

// reproduce returns the command that shows a seed's violation of a property, or "" if that takes values in Go.
func (r *SweepReport) reproduce(d *runner.Design, seed uint64, property string) string {
	ofInvariant := slices.ContainsFunc(r.invariants, func(x runner.Invariant) bool { return x.Name == property })
	if d.Config.Rules != nil || unnamedLeader(d) || ofInvariant {
		return ""
	}
	return ReproduceSeed(d, seed, r.level)
}

// finish judges the sweep as a whole.
func (r *SweepReport) finish(interrupted bool) {
	r.Reach = r.reached.report(r.designs, r.level.Budget().Portfolio)
	r.conclude(interrupted)
}

// conclude derives the verdicts from the counts. It may be called again after more runs were added.
func (r *SweepReport) conclude(stopped bool) {
	r.StoppedEarly, r.Short = stopped, []string{}
	done := spell.Several(r.Runs, "run", "runs")
	want := r.Shard.share(r.Count)
	if want > 0 {
		done = fmt.Sprintf("%d of %s", r.Runs, spell.Several(want, "run", "runs"))
	}
	if stopped || r.Runs < want && r.DurationSeconds == 0 {
		r.Short = append(r.Short, "the sweep was stopped after "+done)
	} else if r.Runs == 0 {
		r.Short = append(r.Short, "no seed was run")
	}
	var all SweepProperty
	for i := range r.Properties {
		p := &r.Properties[i]
		all = sumProperties(all, *p)
		p.Verdict = narrate.Status(p.status())
		if p.status() == property.Holds && p.NotPromised > 0 && !r.level.Promised() {
			p.Verdict = narrate.Status(property.NotPromised)
		}
	}
	if r.BlindPercent != nil {
		r.BlindPercent = new(all.blindPercent())
	}
	for i := range r.Coverage {
		r.Coverage[i].Percent = float64(r.Coverage[i].Runs) * 100 / float64(max(r.Runs, 1))
	}
	r.countGroups()
	r.nameGroups()
	if c := r.Canary; c != nil && c.Seed == nil {
		r.Short = append(r.Short, c.missed())
	}
	r.Short = append(r.Short, r.refusedAsUnconfirmed()...)
	r.Short = append(r.Short, r.idleLeader()...)
	r.Short = append(r.Short, r.nonconformingLeader()...)
	if r.level != faults.None && r.Shard.Count <= 1 && r.Runs > 0 {
		r.Short = append(r.Short, r.coverageGaps()...)
	}
	r.Verdict = narrate.Status(r.status())
}

// nameGroups gives each group its ID. The groups are in the order of their lowest seeds, so an ID depends on neither shards nor
// later seeds.
func (r *SweepReport) nameGroups() {
	count := map[string]int{}
	for _, f := range r.Failures {
		f.ID = f.Group
		if count[f.Group]++; count[f.Group] > 1 {
			f.ID += fmt.Sprint("-", count[f.Group])
		}
	}
}

// coverageGaps lists the coverage requirements that a whole sweep with faults has missed.
func (r *SweepReport) coverageGaps() (gaps []string) {
	for _, p := range r.Properties {
		optional := slices.ContainsFunc(property.Properties(), func(x property.Property) bool { return x.ID == p.ID && (x.Sampled || x.Beside) })
		if p.Occasions == 0 && !optional {
			gaps = append(gaps, fmt.Sprintf("%s was not exercised in %s", p.ID, spell.Several(r.Runs, "run", "runs")))
		}
	}
	for _, c := range r.Coverage {
		if r.Runs >= standardRuns && c.Runs*100 < c.Want*r.Runs {
			gaps = append(gaps, fmt.Sprintf("%s occurred in %.1f%% of the runs; %d%% is required", c.ID, c.Percent, c.Want))
		}
	}
	if r.Runs >= mustHitRuns {
		for i := range r.Reach {
			gaps = append(gaps, r.Reach[i].short(r.Runs)...)
		}
	}
	return gaps
}

func (p *SweepProperty) blindPercent() float64 {
	return float64(p.Blind) * 100 / float64(max(p.Occasions, 1))
}

func (p *SweepProperty) status() property.Status {
	switch {
	case p.Violations > 0:
		return property.Violated
	case p.Verdict == narrate.Status(property.Unknown):
		return property.Unknown
	case p.Occasions == 0:
		return property.NotExercised
	}
	return property.Holds
}

func (r *SweepReport) status() property.Status {
	switch {
	case r.Violated > 0:
		return property.Violated
	case r.Unknown > 0 || len(r.Short) > 0:
		return property.Unknown
	case !r.level.Promised():
		return property.NotPromised
	}
	return property.Holds
}

// ExitStatus is the exit status of a sweep: 0 holds, 1 violated, 4 unknown or not promised.
func (r *SweepReport) ExitStatus() int { return r.status().ExitStatus() }

// ReproduceSeed is the command that repeats the run of a seed of a sweep. It names the simulation version.
func ReproduceSeed(d *runner.Design, seed uint64, level faults.Level) string {
	return fmt.Sprintf("mirrorsim run --seed %d --faults %v %s --simulation %s", seed, level, d.Flags(), runner.SimulationVersion())
}
