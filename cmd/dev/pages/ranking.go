package pages

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"mirrorsim/cmd/dev/pages/repro"
	"mirrorsim/scenarios/findings"
	"mirrorsim/scenarios/format"
)

// entry is a finding as the pages print it.
type entry struct {
	*format.Scenario
	Violation *format.Wrong // under the latest revision that has the flaw
	Variants  []*entry

	// Both are nil unless the finding's steps have run on Kafka.
	Steps     *repro.Steps
	Recording *repro.Recording
}

// Flaw reports whether the finding counts as a flaw: it is not a question, an operator's mistake or fixed.
func (e *entry) Flaw() bool {
	return slices.Contains([]string{"kafka", "design", "prototype"}, e.Finding.Class)
}

// likelihoods starts with the likeliest value. A finding that is not rated comes last.
var likelihoods = []string{"common", "occasional", "rare", ""}

// compareRank orders by the rule that FINDINGS.md states.
func compareRank(a, b *entry) int {
	return cmp.Or(
		slices.Index(likelihoods, a.Finding.Likelihood)-slices.Index(likelihoods, b.Finding.Likelihood),
		format.HarmRank(a.Finding.Harm)-format.HarmRank(b.Finding.Harm),
		len(a.Clusters)-len(b.Clusters),
	)
}

// rootCauses returns the findings that are not variants, in rank order.
func rootCauses() ([]*entry, error) {
	byCause := map[string][]*entry{}
	for _, f := range findings.All() {
		s, err := f.Scenario()
		if err != nil {
			return nil, err
		}
		e, err := newEntry(s)
		if err != nil {
			return nil, fmt.Errorf("%s: %w", f.Path, err)
		}
		byCause[s.Finding.Cause] = append(byCause[s.Finding.Cause], e)
	}
	causes := byCause[""]
	for _, e := range causes {
		e.Variants = byCause[e.Name]
	}
	slices.SortStableFunc(causes, compareRank)
	return causes, nil
}

// HasBrokerRuns reports whether a finding with steps also has runs in scenarios/findings/evidence. The command brokers cannot run a
// scenario that needs a clock.
func (e *entry) HasBrokerRuns() bool {
	return e.Finding.Class != "kafka" && !slices.ContainsFunc(e.Settings, func(s format.Set) bool { return s.Key == "retention-check" })
}

// ObservedOnly reports whether the finding was seen on the July build in runs of which the project has no steps or recording.
func (e *entry) ObservedOnly() bool { return e.Name == "copy-runs-its-own-retention" }

// ShownByControl reports whether the finding was seen on the July build only in the control for the test of its workaround.
func (e *entry) ShownByControl() bool {
	return slices.Contains([]string{"acl-that-changes-sides", "epoch-reused-after-a-restart", "promoted-without-configs"}, e.Name)
}

// seedRuns names the recorded seed of each finding whose scenario has a race that mirrorsim brokers cannot set up.
var seedRuns = map[string]string{"fetcher-of-a-deposed-leader": "seed-730133"}

// BrokerRuns links to the recordings of mirrorsim brokers that show a finding, for a page in findingsDir.
func (e *entry) BrokerRuns() string {
	if seed, ok := seedRuns[e.Name]; ok {
		return "[one recorded run](../../scenarios/brokers/testdata/seeds/" + seed + ".yaml)"
	}
	return "[recorded runs](../../scenarios/findings/evidence/" + e.Name + ".yaml)"
}

func newEntry(s *format.Scenario) (e *entry, err error) {
	e = &entry{Scenario: s, Violation: latestViolation(s)}
	if s.Finding == nil || e.Violation == nil {
		return nil, errors.New("want a finding statement and a wrong line")
	}
	if isRoot, hasOptions := s.Finding.Cause == "", len(e.fixOptions()) > 0; isRoot != hasOptions {
		return nil, errors.New(`want an "Options:" paragraph in a root cause, and none in a variant`)
	}
	if !repro.Recorded(s.Name) {
		return e, nil
	}
	if e.Steps, err = repro.Of(s); err != nil {
		return nil, err
	}
	e.Recording, err = e.Steps.Recording(s.Name)
	return e, err
}

// latestViolation returns the first wrong line of the latest published revision that has one, else of one of ours, or nil.
func latestViolation(s *format.Scenario) *format.Wrong {
	for _, revision := range []string{"aligned", "start-stop", "add-remove", "first", findings.Hardened} {
		if i := slices.IndexFunc(s.Wrong, func(w format.Wrong) bool { return w.Revision == revision }); i >= 0 {
			return &s.Wrong[i]
		}
	}
	return nil
}

// Command runs the finding in the model.
func (e *entry) Command() string {
	return "mirrorsim run " + e.Name + " --protocol " + e.Violation.Revision + setFlags(e.Violation.Sets)
}

func setFlags(sets []format.Set) (flags string) {
	for _, set := range sets {
		flags += " --set " + set.Key + "=" + set.Token
	}
	return flags
}

// Revisions says under which published revisions the scenario violates a property. Package findings tests that the wrong lines are
// complete. They may set start-topic, because add-remove cannot create a copy.
func (e *entry) Revisions() string {
	var failing, others []string
	for _, revision := range []string{"add-remove", "start-stop", "aligned"} {
		if slices.ContainsFunc(e.Wrong, func(w format.Wrong) bool {
			return w.Revision == revision && (len(w.Sets) == 0 || len(w.Sets) == 1 && w.Sets[0].Key == "start-topic")
		}) {
			failing = append(failing, code(revision))
		} else {
			others = append(others, code(revision))
		}
	}
	switch {
	case len(failing) == 0:
		return "the scenario violates no property under the first three"
	case len(others) == 0:
		return "the scenario violates a property under each of the first three"
	}
	return "the scenario violates a property under " + strings.Join(failing, " and ") + ", and none under " + strings.Join(others, " or ")
}

// Status says how the finding is known.
func (e *entry) Status() string {
	if release, ok := strings.CutPrefix(e.Finding.Version, "apache/kafka@"); ok {
		return "reproduced on Kafka " + release
	}
	return labels[e.Finding.Upstream]
}
