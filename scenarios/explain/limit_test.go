package explain

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"mirrorsim/checkers/property"
	"mirrorsim/cmd/dev/testenv"
	"mirrorsim/scenarios/explain/internal/mechanism"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/testcase"
	"mirrorsim/scenarios/runner"
)

const limitsDir = "../corpus/limits"

// limitScenario reads a file of limitsDir. edits are pairs of old and new text.
func limitScenario(name string, edits ...string) *format.Scenario {
	text := string(must(os.ReadFile(filepath.Join(limitsDir, name+".scn"))))
	return must(testcase.Parse(name, []byte(strings.NewReplacer(edits...).Replace(text))))
}

func requireOnlyLimit(t *testing.T, v *Verdict, name string) {
	t.Helper()
	if v.New != nil || len(v.Findings) != 1 || v.Findings[0].Name != name || !v.Findings[0].Limit {
		t.Errorf("want only the limit %s; got findings %v and the new failure %v", name, v.Findings, v.New)
	}
}

func TestEachLimitHasAScenarioAndARowInTheManual(t *testing.T) {
	page := string(must(os.ReadFile("../../docs/properties.md")))
	var want []string
	for _, limit := range mechanism.Limits() {
		want = append(want, filepath.Join(limitsDir, limit.Name+".scn"))
		if !strings.Contains(page, "| [`"+limit.Name+"`]") {
			t.Errorf("docs/properties.md has no row for %s", limit.Name)
		}
		if format.HarmRank(limit.Harm) < 0 {
			t.Errorf("%s has the unknown harm %q", limit.Name, limit.Harm)
		}
	}
	slices.Sort(want)
	if diff := cmp.Diff(want, must(filepath.Glob(limitsDir+"/*.scn"))); diff != "" {
		t.Errorf("scenarios of limits (-want +got):\n%s", diff)
	}
}

func TestClassifyAcceptsEachLimit(t *testing.T) {
	for _, limit := range mechanism.Limits() {
		t.Run(limit.Name, func(t *testing.T) {
			requireOnlyLimit(t, classified(t, limitScenario(limit.Name), design("hardened")), limit.Name)
		})
	}
}

func TestClassifyAcceptsTheVariantsOfLimits(t *testing.T) {
	testenv.Long(t)
	const bothCompacted = "both-compacted-after-expiry"
	limitOf := map[string]string{
		"both":       bothCompacted,
		"compacted":  bothCompacted,
		"promoted":   bothCompacted,
		"unrelated":  bothCompacted,
		"divergence": "divergence-below-the-log-start",
		"follower":   "follower-rejoins-with-a-gap",
		"gap":        "migration-gap-is-not-refilled",
		"migration":  "migration-sync-overtaken",
		"own":        "migration-lme-in-own-epoch",
		"refused":    "refused-isr-change-arrives-late",
		"replica":    "replica-misses-an-expired-marker",
		"source":     "migration-source-without-a-leader",
	}
	for _, file := range must(filepath.Glob(limitsDir + "/variants/*.scn")) {
		variant := strings.TrimSuffix(filepath.Base(file), ".scn")
		firstWord, _, _ := strings.Cut(variant, "-")
		want := limitOf[firstWord]
		t.Run(variant, func(t *testing.T) {
			requireOnlyLimit(t, classified(t, limitScenario("variants/"+variant), design("hardened")), want)
		})
	}
}

// hardened fixes these bugs of Kafka's, except in a cluster that runs unmodified Kafka.
func TestKafkaBugsAreLimitsOnlyWhereUnmodified(t *testing.T) {
	for finding, limit := range map[string]string{
		"refused-isr-change-arrives-late":          "refused-isr-change-arrives-late",
		"divergence-below-the-log-start":           "divergence-below-the-log-start",
		"retry-acknowledged-at-another-record":     "divergence-below-the-log-start",
		"migration-follower-starts-above-a-record": "migration-follower-starts-above-a-record",
		"empty-follower-inside-the-leaders-log":    "migration-follower-starts-above-a-record",
	} {
		t.Run(finding, func(t *testing.T) {
			unmodified := limitScenario("../../findings/"+finding, "\ntopic t on A", " unmodified\ntopic t on A")
			requireOnlyLimit(t, classified(t, unmodified, design("hardened")), limit)
			modified := limitScenario(limit, " unmodified\n", "\n")
			if r := must(runner.Run(modified, runner.Options{Protocol: design("hardened").Config, CrossCheck: true})); r.Violated() {
				t.Errorf("%s without an unmodified cluster: %s", limit, r.Summary())
			}
		})
	}
}

func TestExplainNamesEachLimit(t *testing.T) {
	testenv.Long(t)
	for _, limit := range mechanism.Limits() {
		t.Run(limit.Name, func(t *testing.T) {
			t.Parallel()
			x := explained(t, limitScenario(limit.Name), design("hardened"))
			if !x.Known || !slices.Equal(x.Findings, []string{limit.Name}) || !strings.Contains(x.Text(false), "Limit:") {
				t.Fatal(x.Text(true))
			}
			minimized := must(testcase.Parse("minimized", []byte(x.Failures[0].Scenario)))
			requireOnlyLimit(t, classified(t, minimized, design("hardened")), limit.Name)
		})
	}
}

// The finding has a fix, after which the limit remains.
func TestALimitIsKnownUnderAPublishedRevision(t *testing.T) {
	testenv.Long(t)
	x := explained(t, limitScenario("variants/both-compacted-while-mirroring"), design("aligned"))
	if !x.Known || len(x.Fixes) == 0 || !slices.Contains(x.Findings, "both-compacted-after-expiry") {
		t.Error(x.Text(false))
	}
}

// Partition 0 meets the limit. Partition 1 then loses a key in the same words, but by an option that lets the cleaner remove the value
// at the failover before it has expired.
func TestALimitHidesNoLaterViolationOfItsProperty(t *testing.T) {
	s := limitScenario("both-compacted-after-expiry",
		"partitions=1", "partitions=2",
		"start t in m\n", "produce p A/t-1 1 key=1\nstart t in m\nuntil hw B/t-1=1\n",
		"compact A/t-0\n", `until writable B/t-1
produce p A/t-1 1 key=1
produce p A/t-1 1
produce q B/t-1 1 key=1
produce q B/t-1 1
wait 1s
compact A/t-1
compact B/t-1
compact A/t-0
`,
		"until writable A/t-0\n", "until writable A/t\n")
	v := classified(t, s, design("hardened", "failover-compaction=across"))
	if v.New == nil || !strings.Contains(v.New.Sentence, "A/t-1") || !strings.Contains(v.New.Sentence, "compacted on both clusters") {
		t.Errorf("want the loss in A/t-1 as new; got %v", v.New)
	}
	if !slices.Contains(names(v.Findings), "both-compacted-after-expiry") {
		t.Errorf("the limit in A/t-0 is not named: %v", v.Findings)
	}
	testenv.Long(t)
	x := explained(t, s, design("hardened", "failover-compaction=across"))
	if f := x.Failures[0]; x.Known || !strings.Contains(f.Original, "A/t-1") || !strings.Contains(f.New, "failover-compaction=across") {
		t.Errorf("want the loss in A/t-1, and the option as its cause:\n%s", x.Text(false))
	}
}

// Each edit takes away the circumstance that makes the failure unavoidable, and an option brings the violation back.
func TestAViolationWithoutTheMechanismIsNoLimit(t *testing.T) {
	for name, c := range map[string]struct {
		edits  []string
		option string
	}{
		"variants/migration-sync-from-a-stale-broker": {[]string{" unmodified\n", "\n"}, "sync-recheck=none"},
		"../migration-write-of-a-deleted-config":      {[]string{" unmodified\n", "\n"}, "sync-recheck=none"},
		"migration-sync-overtaken":                    {[]string{" unmodified\n", "\n"}, "sync-recheck=none"},
		"both-compacted-after-expiry":                 {[]string{" keep=1,2,3", ""}, "failover-compaction=across"},
		"abort-lost-in-an-unclean-election":           {[]string{" unmodified\n", "\n"}, "divergence=truncate absent-replica=fetch-only"},
	} {
		s, d := limitScenario(name, c.edits...), design("hardened", strings.Fields(c.option)...)
		trial := newTrial(s, runner.Options{})
		problems := trial.run(t.Context(), d.Config).Problems()
		if len(problems) == 0 {
			t.Fatalf("%s: the run passes", name)
		}
		if limit := must(mechanism.LimitBehind(s, trial.optionsFor(t.Context(), d.Config), problems[0])); limit != nil {
			t.Errorf("%s: %v is taken for %s", name, problems[0], limit.Name)
		}
	}
}

// manyPartitions returns both-compacted-after-expiry with more partitions than a verdict keeps violations. The cleaner of the last one
// gets the given options.
func manyPartitions(lastCleaner string) *format.Scenario {
	const partitions = property.KeptViolations + 2
	var text strings.Builder
	for line := range strings.Lines(string(must(os.ReadFile(limitsDir + "/both-compacted-after-expiry.scn")))) {
		if !strings.Contains(line, "/t-0") {
			text.WriteString(strings.Replace(line, "partitions=1", fmt.Sprint("partitions=", partitions), 1))
			continue
		}
		for i := range partitions {
			if i == partitions-1 {
				line = strings.Replace(line, " keep=1,2,3", lastCleaner, 1)
			}
			text.WriteString(strings.Replace(line, "/t-0", fmt.Sprint("/t-", i), 1))
		}
	}
	return must(testcase.Parse("many", []byte(text.String())))
}

func TestALimitIsKnownAmongMoreViolationsThanAreKept(t *testing.T) {
	testenv.Long(t)
	s, d := manyPartitions(" keep=1,2,3"), design("hardened")
	if r := must(runner.Run(s, runner.Options{Protocol: d.Config})); !dropsViolations(r, "promotion-keeps") {
		t.Fatalf("the run drops no violation: %s", r.Summary())
	}
	requireOnlyLimit(t, classified(t, s, d), "both-compacted-after-expiry")
}

// The option lets the last partition's cleaner remove the value at the failover before it has expired.
func TestALimitHidesNoViolationThatIsNotKept(t *testing.T) {
	testenv.Long(t)
	if v := classified(t, manyPartitions(""), design("hardened", "failover-compaction=across")); v.New == nil {
		t.Errorf("only %v is reported", v.Findings)
	}
}
