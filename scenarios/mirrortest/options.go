package mirrortest

import (
	"errors"
	"fmt"
	"slices"

	"mirrorsim/faults"
	"mirrorsim/model/protocol"
	"mirrorsim/scenarios/explain"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/report"
	"mirrorsim/scenarios/runner"
)

// maxSeed is the largest seed that the mirrorsim command accepts.
const maxSeed = 1<<53 - 1

// Option configures a test.
type Option func(*config)

type config struct {
	revision   string
	sets       []string
	first      uint64
	count      int
	invariants []runner.Invariant
	sometimes  sightings
	rules      *protocol.Rules
	leader     *protocol.Leader // without its revision
	want       string
	strict     bool
	known      map[string]int      // with AllowKnown, the runs of each finding; otherwise nil
	tally      explain.LeaderTally // logged with AllowKnown and Leader
	inject     faults.Level
	startFrom  [][]string // the paths of each StartFrom
	view       report.View
	err        error // an invalid option
}

// Protocol selects a revision and overrides single options, as --protocol and --set do:
//
//	mirrortest.Protocol("aligned", "abort-failure=retry")
//
// A revision replaces any earlier Protocol option, and an empty one adds its overrides to it. If no option names a revision, the
// scenario's protocol line applies, or else [runner.DefaultRevision]. With [Leader] the default is hardened.
// [Fuzz] ignores the protocol and set lines of its scenarios, and [CheckRules] ignores their protocol lines.
func Protocol(revision string, sets ...string) Option {
	return func(c *config) {
		if revision != "" {
			c.revision, c.sets = revision, nil
		}
		c.sets = slices.Concat(c.sets, sets)
	}
}

// Seeds runs seeds 0 to count-1.
func Seeds(count int) Option { return SeedRange(0, count) }

// SeedRange runs count seeds, starting at first.
func SeedRange(first uint64, count int) Option {
	return func(c *config) {
		c.first, c.count = first, count
		if count < 1 || first > maxSeed || uint64(count-1) > maxSeed-first {
			c.err = fmt.Errorf("%d seeds from %d: want at least one seed, and none above 2^53-1", count, first)
		}
	}
}

// Inject adds the crashes, network partitions and other faults of each seed to a written scenario, as --inject does.
// The default is 100 seeds. Package inject has the details.
func Inject(level faults.Level) Option {
	return func(c *config) {
		if c.inject = level; level == faults.None || checkLevel(level) != nil {
			c.err = fmt.Errorf("cannot inject faults of level %v; use faults.Light, Swarm or Beyond", level)
		}
	}
}

// Invariant adds a property that is checked after every event. All runs share check, so it must not keep state.
func Invariant(name string, check runner.EventCheck) Option {
	return Invariants(runner.Invariant{Name: name, Check: check})
}

// Invariants adds properties that may keep state or be checked at the end of a run.
func Invariants(list ...runner.Invariant) Option {
	return func(c *config) { c.invariants = append(c.invariants, list...) }
}

// Rules replaces the revision's rules for the last mirrored epoch, the truncation offset and the epoch bump.
// The revision's other safeguards may hide a wrong rule; [CheckRules] turns them off. If a test has several Rules options, only the
// last one applies.
func Rules(rules protocol.Rules) Option {
	return func(c *config) { c.rules = &rules }
}

// Strict fails a test whose scenario has a [runner.Warning], such as a fault that never fires, or leaves a property undecided.
// With [Seeds], a fault or expectation must be effective in at least one run, and no run may have a warning that reports harm.
// With [AllowKnown], it also fails an unconfirmed run, which needs the fix of a finding without showing its mechanism.
// It is for written scenarios: [Sweep] and [Fuzz] reject it.
func Strict() Option { return func(c *config) { c.strict = true } }

// AllowKnown passes a run that fails only by published findings, and logs their names, as --allow-known does. A failure that needs
// the test's own options or rules is never known, and neither is a violated custom invariant. See [explain.Classify].
// A failed run is repeated with the findings' fixes, and is inconclusive if such a rerun reaches the bound on work.
// With [Leader], it passes a run that fails only by the flaws of the KIP's text. The revision must then be start-stop or add-remove,
// and a run in which the leader does not follow the text fails the test as inconclusive.
func AllowKnown() Option { return func(c *config) { c.known = map[string]int{} } }

// Inspect adds a view of the minimized run to the report of a failure, as run --trace and --at do:
//
//	mirrortest.Inspect(report.View{Trace: true, At: "violation"})
//
// A failure under custom rules lists each of their calls even without it.
func Inspect(view report.View) Option {
	return func(c *config) {
		if _, err := view.Attach(&runner.Options{}); err != nil {
			c.err = err
		}
		c.view = view
	}
}

// WantViolation inverts a test: it passes at the first run that violates the property, and fails if none does. The property is
// a built-in one, an invariant of the test, [runner.Expectation] or, with [Leader], [runner.LeaderContract].
// A step that does not finish violates runner.Expectation too, so read the logged violation when you write such a test.
// No other violation fails the test, not even that of an invariant; those of the passing run are logged.
// If a test has several WantViolation options, only the last one applies.
func WantViolation(property string) Option {
	return func(c *config) {
		if c.want = property; property == "" {
			c.err = errors.New("WantViolation needs the name of a property")
		}
	}
}

// configure is applyOptions for every function but Fuzz.
func configure(t TB, options []Option) *config {
	t.Helper()
	c := applyOptions(t, options)
	if len(c.startFrom) > 0 {
		announceIgnored(t, "StartFrom, which applies only to Fuzz. To run a file, use RunFile.")
	}
	return c
}

// applyOptions stops the test if an option is invalid, or if two conflict.
func applyOptions(t TB, options []Option) *config {
	t.Helper()
	c := &config{}
	for _, apply := range options {
		if apply != nil {
			apply(c)
		}
	}
	must(t, c.err)
	must(t, c.checkLeader())
	must(t, c.checkWant())
	must(t, c.checkSometimes(t))
	return c
}

// checkWant refuses a wanted violation that no run of the test could have.
func (c *config) checkWant() error {
	names := []string{runner.Expectation}
	if c.leader != nil {
		names = append(names, runner.LeaderContract)
	}
	for _, x := range c.invariants {
		names = append(names, x.Name)
	}
	names = append(names, format.Properties()...)
	if c.want == "" || slices.Contains(names, c.want) {
		return nil
	}
	return &format.InputError{Word: c.want, Message: fmt.Sprintf("WantViolation: unknown property %q", c.want), Want: names}
}

// design returns the protocol under which s runs. s is nil for generated scenarios.
func (c *config) design(t TB, s *format.Scenario) *runner.Design {
	t.Helper()
	if s == nil && c.strict {
		t.Fatalf("mirrortest: Strict is for written scenarios; generated faults and requests often have no effect")
	}
	if s == nil && c.inject != faults.None {
		t.Fatalf("mirrortest: Inject is for written scenarios; generated ones have their own faults")
	}
	d, err := runner.ChooseWithLeader(s, c.revision, c.sets, c.leader)
	must(t, err)
	if s != nil && s.Revision != "" && s.Revision != d.Revision && c.revision == "" {
		t.Logf("the scenario runs under %s, because only the built-in leader has the revision %s", d.Revision, s.Revision)
	}
	d.Config.Rules = c.rules
	return d
}

func checkLevel(level faults.Level) error {
	if int(level) >= len(faults.Levels()) {
		return fmt.Errorf("unknown fault level %d", level)
	}
	return nil
}

func must(t TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatalf("mirrortest: %v", err)
	}
}
