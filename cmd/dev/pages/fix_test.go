package pages

import (
	"cmp"
	"slices"
	"strings"
	"testing"

	"mirrorsim/cmd/dev/testenv"
	"mirrorsim/model/protocol"
	"mirrorsim/scenarios/catalogue"
	"mirrorsim/scenarios/findings"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/runner"
)

// configWith returns the protocol of the page's first command, with more options.
func (e *entry) configWith(options []format.Set) protocol.Config {
	return must(must(new(runner.Design).Under(e.Violation)).With(options)).Config
}

// runUnder identifies a run on the default schedule.
type runUnder struct {
	scenario *format.Scenario
	config   protocol.Config
}

// failures remembers why each run fails. Many pages share a revision, and some share their options.
type failures map[runUnder]string

// of returns why s fails under config, or "" if it passes.
func (f failures) of(s *format.Scenario, config protocol.Config) string {
	key := runUnder{s, config}
	if why, known := f[key]; known {
		return why
	}
	switch r, err := runner.Run(s, runner.Options{Protocol: config, CrossCheck: true}); {
	case err != nil:
		f[key] = err.Error()
	case r.Violated() || r.ReachedBound:
		f[key] = r.Verdict() + ": " + r.Summary()
	default:
		f[key] = ""
	}
	return f[key]
}

func testScenario(name string) *format.Scenario {
	path := "cmd/dev/pages/testdata/" + name + ".scn"
	return must(catalogue.File{Path: path, Source: []byte(readFile(path))}.Scenario())
}

// brokenByFix lists, by page, the scenarios that pass without its fix and fail with it. A "Cost" links many findings for other reasons,
// so a link alone excuses nothing.
var brokenByFix = map[string][]string{
	"failover-with-dead-source": {
		"stopped-before-it-began", "stop-of-an-empty-log", "late-write-of-a-deposed-leader", "stop-before-the-logs-are-compared",
	},
	"first-mirror-over-own-records":     {"stopped-before-it-began", "diverged-replica-is-elected", "one-epoch-two-histories"},
	"cut-to-the-last-stable-offset":     {"offset-of-records-of-one-replica"},
	"epoch-of-the-leader":               {"stop-of-an-empty-log"},
	"trimmed-beyond-the-boundary":       {"promoted-before-the-gap-is-copied"},
	"late-write-of-a-deposed-leader":    {"promoted-before-the-gap-is-copied"},
	"stop-before-the-logs-are-compared": {"promoted-before-the-gap-is-copied"},
}

// costLinks reports whether the page's "Cost" links the page of a finding, other than as a required option.
func (e *entry) costLinks(s *format.Scenario) bool {
	return strings.Contains(must(linkFindings(e.Cost.Text+e.Costs())), "]("+cmp.Or(s.Finding.Cause, s.Name)+".md")
}

func TestAWholeFixPassesAndBreaksOnlyTheFindingsThatItsCostLinks(t *testing.T) {
	testenv.Long(t)
	scenarios, failure := []*format.Scenario{testScenario("full-fix-hangs-a-consumer")}, failures{}
	for _, file := range findings.All() {
		scenarios = append(scenarios, must(file.Scenario()))
	}
	for _, e := range must(rank()).Modelled() {
		t.Run(e.Name, func(t *testing.T) {
			flawed, fixed := e.configWith(nil), e.configWith(e.fixOptions())
			if why := failure.of(e.Scenario, fixed); why != "" {
				t.Errorf("%s: %s", e.FixedCommand(), why)
			}
			for _, s := range scenarios {
				breaks := failure.of(s, flawed) == "" && failure.of(s, fixed) != ""
				switch listed := slices.Contains(brokenByFix[e.Name], s.Name); {
				case breaks && !listed:
					t.Errorf("the fix breaks %s: %s", s.Name, failure.of(s, fixed))
				case listed && !breaks:
					t.Errorf("the fix does not break %s, so remove that from brokenByFix and from the cost", s.Name)
				case breaks && !e.costLinks(s):
					t.Errorf("the fix breaks %s, but the cost does not link its page", s.Name)
				}
			}
		})
	}
}

// These fixes pass their own scenarios without the check, so the test above cannot see that they need it.
func TestAFixThatRestartsLogsAlsoChecksEmptyFollowers(t *testing.T) {
	check, failure := format.Set{Key: "absent-replica", Token: "realign"}, failures{}
	for name, restart := range map[string]format.Set{
		"empty-follower-misses-a-restart": {Key: "divergence", Token: "refill-first"},
		"empty-isr-member-restarts":       {Key: "follower-restart", Token: "no-overlap"},
	} {
		s := testScenario(name)
		pages := slices.DeleteFunc(must(rank()).Modelled(), func(e *entry) bool { return !slices.Contains(e.fixOptions(), restart) })
		if len(pages) == 0 {
			t.Errorf("%s: no fix has %s=%s", name, restart.Key, restart.Token)
		}
		for _, e := range pages {
			if why := failure.of(s, e.configWith(e.fixOptions())); why != "" {
				t.Errorf("%s fails with the fix of %s: %s", name, e.Name, why)
			}
			unchecked := slices.DeleteFunc(e.fixOptions(), func(option format.Set) bool { return option == check })
			if failure.of(s, e.configWith(unchecked)) == "" {
				t.Errorf("%s passes with the fix of %s, even without the check", name, e.Name)
			}
		}
	}
}

func pagesByName() map[string]*entry {
	pages := map[string]*entry{}
	for _, e := range must(rank()).Modelled() {
		pages[e.Name] = e
	}
	return pages
}

// The cost of chain-across-a-failback states this.
func TestOwnEpochRangesExposeARepeatedStop(t *testing.T) {
	pages := pagesByName()
	chain, repeatedStop := pages["chain-across-a-failback"], pages["stop-that-runs-again"]
	if !chain.costLinks(repeatedStop.Scenario) {
		t.Errorf("the cost of %s does not link %s", chain.Name, repeatedStop.Name)
	}
	s, aligned := testScenario("own-era-repeats-a-stop"), must(runner.Choose(nil, "aligned", nil))
	for _, c := range []struct {
		options []format.Set
		exposed bool
	}{
		{nil, false},
		{[]format.Set{{Key: "stop-bump", Token: "own-era"}}, true},
		{chain.fixOptions(), true},
		{append(chain.fixOptions(), format.Set{Key: "epoch-source", Token: "log"}), false},
		{slices.Concat(chain.fixOptions(), repeatedStop.fixOptions()), false},
	} {
		why := failures{}.of(s, must(aligned.With(c.options)).Config)
		if c.exposed && !strings.Contains(why, "truncated A/t-0 to offset 0") || !c.exposed && why != "" {
			t.Errorf("aligned%s: got %q, want exposed=%t", setFlags(c.options), why, c.exposed)
		}
	}
}

// The costs of divergence-below-the-log-start and migration-follower-starts-above-a-record state this.
func TestRestartingFollowersOfAMirroredTopicNeedsRealignment(t *testing.T) {
	s, pages := testScenario("empty-isr-member-restarts"), pagesByName()
	for _, name := range []string{"divergence-below-the-log-start", "migration-follower-starts-above-a-record"} {
		e, failure := pages[name], failures{}
		if failure.of(s, e.configWith(e.fixOptions())) == "" {
			t.Errorf("%s passes with the fix of %s alone", s.Name, name)
		}
		if why := failure.of(s, e.configWith(append(e.fixOptions(), format.Set{Key: "absent-replica", Token: "realign"}))); why != "" {
			t.Errorf("%s fails with the fix of %s and absent-replica=realign: %s", s.Name, name, why)
		}
	}
}

// The costs of stop-before-the-logs-are-compared and cut-into-a-gap state this.
func TestComparingLogsFirstBlocksAFailoverFromALeaderlessSource(t *testing.T) {
	pages := pagesByName()
	refill := pages["cut-into-a-gap"].fixOptions()
	compare, stopAnyTime := pages["stop-before-the-logs-are-compared"].fixOptions(), pages["failover-with-dead-source"].fixOptions()
	s, aligned := testScenario("source-without-a-leader"), must(runner.Choose(nil, "aligned", nil))
	for _, c := range []struct {
		options []format.Set
		blocked bool
	}{
		{nil, false},
		{compare, true}, {slices.Concat(compare, stopAnyTime), false},
		{refill, true}, {slices.Concat(refill, stopAnyTime), false},
	} {
		why := failures{}.of(s, must(aligned.With(c.options)).Config)
		if c.blocked && !strings.Contains(why, "failover-available") || !c.blocked && why != "" {
			t.Errorf("aligned%s: got %q, want blocked=%t", setFlags(c.options), why, c.blocked)
		}
	}
}

// requirementsOf returns the options that every finding with this fix lists. It returns nil if no finding has this fix.
func (r ranking) requirementsOf(fix format.Set) (common []format.Set) {
	for _, e := range r.Modelled() {
		switch options := e.fixOptions(); {
		case options[0] != fix:
		case common == nil:
			common = options
		default:
			common = slices.DeleteFunc(common, func(option format.Set) bool { return !slices.Contains(options, option) })
		}
	}
	return common
}

func TestAWholeFixIncludesTheRequirementsOfItsOptions(t *testing.T) {
	testenv.Long(t)
	r := must(rank())
	for _, e := range r.Modelled() {
		options := e.fixOptions()
		for _, option := range options {
			missing := slices.DeleteFunc(r.requirementsOf(option), func(s format.Set) bool { return slices.Contains(options, s) })
			if len(missing) > 0 {
				t.Errorf("%s lists %s=%s, which requires%s", e.Name, option.Key, option.Token, setFlags(missing))
			}
		}
	}
}

func TestAWholeFixIncludesTheOptionsOfItsWrongLine(t *testing.T) {
	for _, e := range must(rank()).Modelled() {
		for i, set := range e.Violation.Mend {
			if at := slices.Index(e.fixOptions(), format.Set{Key: set.Key, Token: set.Token}); at != i {
				t.Errorf("%s: want its options to begin with%s", e.Name, setFlags(e.Violation.Mend))
			}
		}
	}
}

func TestAPageGivesItsStepsBeforeItsFix(t *testing.T) {
	testenv.Long(t)
	for name, page := range must(findingPages()) {
		_, fix, _ := strings.Cut(page, "\n## Fix\n")
		for _, heading := range []string{"## Steps", "## In the model", "## An alternative"} {
			if fix == "" || strings.Contains(fix, "\n"+heading) {
				t.Errorf("%s: want the fix after %q", name, heading)
			}
		}
	}
}

func TestAPageSaysIfItsPatchHadOnlyPartOfTheFix(t *testing.T) {
	testenv.Long(t)
	pages := must(findingPages())
	for name, want := range map[string]string{
		"cut-into-a-gap":                 "in the model, and in part [on the prototype]",
		"divergence-below-the-log-start": "in the model, and in part [on Kafka's code]",
		"aborted-read-after-bulk-copy":   "in the model, and [on Kafka's code]",
		"grown-and-stopped":              "in the model only",
	} {
		if !strings.Contains(pages[name+".md"], "**Tested:** "+want) {
			t.Errorf("%s: want it to be tested %s", name, want)
		}
	}
}
