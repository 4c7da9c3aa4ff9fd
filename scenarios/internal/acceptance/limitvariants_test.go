package acceptance

import (
	"os"
	"path/filepath"
	"slices"
	"testing"

	"mirrorsim/scenarios/internal/testcase"
	"mirrorsim/scenarios/runner"
)

// Each variant adds a circumstance to a known limit. The limit's violation must still be the only problem. Most are variants of a loss,
// and add something that is no exception to promotion-keeps.
func TestVariantsOfKnownLimits(t *testing.T) {
	files, err := filepath.Glob("../../corpus/limits/variants/*.scn")
	if err != nil || len(files) == 0 {
		t.Fatalf("%v: %d files", err, len(files))
	}
	otherProperties := map[string][]string{
		"replica-misses-a-marker-without-a-mirror": {"consumer-progress"},
		"follower-rejoins-without-a-reused-offset": {"loss-accounted"},
		"divergence-expires-before-a-retry":        {"cross-check"},
		"gap-of-an-unmodified-sources-own-cleaner": {"exact-cut"},
		"own-epoch-returns-while-mirroring":        {"lag-drains"},
		"divergence-commits-a-stale-batch":         {"electable-complete"},
		"divergence-hides-a-marker":                {"consumer-progress"},
		"divergence-of-a-deposed-leader":           {"consumer-progress"},
		"migration-config-write-held-up":           {"metadata-sync"},
		"migration-sync-from-a-stale-broker":       {"metadata-sync"},
		"migration-configs-of-several-topics":      {"metadata-sync"},

		"both-compacted-except-on-a-follower":                  {"electable-complete"},
		"replica-misses-the-marker-on-a-migrated-copy":         {"consumer-progress"},
		"replica-loses-a-marker-with-the-power":                {"client-transactions"},
		"replica-misses-a-marker-before-a-stop":                {"no-open-transaction"},
		"replica-misses-an-abort-before-a-commit":              {"client-transactions"},
		"replica-misses-an-abort-on-the-isr":                   {"electable-complete"},
		"replica-misses-the-marker-of-deleted-records":         {"client-transactions"},
		"replica-misses-the-marker-that-replaces-its-own":      {"consumer-progress"},
		"replica-spreads-an-open-transaction-by-a-refill":      {"consumer-progress"},
		"source-without-a-leader-takes-no-marker":              {"isr-heals", "consumer-progress"},
		"source-without-a-leader-takes-no-write":               {"becomes-writable", "isr-heals"},
		"source-without-a-leader-holds-up-a-local-transaction": {"reaches-desired", "lag-drains", "isr-heals", "consumer-progress"},
		"source-without-a-leader-beside-a-failure":             {"reaches-desired", "lag-drains", "isr-heals", "fault-isolation"},
		"replica-leads-without-a-marker":                       {"client-transactions"},
		"replica-truncates-a-commit-that-has-expired":          {"loss-accounted"},
		"replica-keeps-an-open-transaction-to-itself":          {"client-records"},
		"replica-commits-what-a-group-has-skipped":             {"group-offset"},
		"replica-commits-what-its-leader-compacted":            {"electable-complete", "client-transactions"},
		"replica-leads-after-one-that-missed-an-abort":         {"electable-complete", "client-transactions", "promotion-keeps"},

		"refused-isr-change-and-reused-offsets": {
			"loss-accounted", "durability", "electable-complete", "linearizable-log", "cross-check", "client-records"},
	}
	for _, file := range files {
		t.Run(filepath.Base(file), func(t *testing.T) {
			source, err := os.ReadFile(file)
			if err != nil {
				t.Fatal(err)
			}
			s, err := testcase.Parse(file, source)
			if err != nil {
				t.Fatal(err)
			}
			d, err := runner.Choose(s, "", nil)
			if err != nil {
				t.Fatal(err)
			}
			r, err := runner.Run(s, runner.Options{Protocol: d.Config, CrossCheck: true})
			if err != nil {
				t.Fatal(err)
			}
			want, listed := otherProperties[s.Name]
			if !listed {
				want = []string{"promotion-keeps"}
			}
			violates := func(p runner.Problem, property string) bool { return p.Property == property }
			if problems := r.Problems(); !slices.EqualFunc(problems, want, violates) {
				t.Errorf("got %v, want one violation of each of %v", problems, want)
			}
		})
	}
}
