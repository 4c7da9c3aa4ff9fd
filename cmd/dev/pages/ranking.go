package pages

import (
	"cmp"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"mirrorsim/cmd/dev/pages/repro"
	"mirrorsim/scenarios/findings"
	"mirrorsim/scenarios/format"
)

// entry is a finding as the pages print it.
type entry struct {
	*format.Scenario
	Violation *format.Wrong // under the latest revision that has the flaw; nil if the model does not have it
	Variants  []*entry

	// Both are nil unless the finding's steps have run on Kafka.
	Steps     *repro.Steps
	Recording *repro.Recording
}

// root is the repository's directory.
const root = "../../../"

// december is the commit of showuon/kafka on which the findings of mirroring were run and read.
const december = "d9454425e8"

// Flaw reports whether the finding counts as a flaw: it is not a question, an operator's mistake or fixed.
func (e *entry) Flaw() bool {
	return !e.Fixed() && slices.Contains([]string{"kafka", "design", "prototype"}, e.Finding.Class)
}

// Fixed reports whether the December build has the fix.
func (e *entry) Fixed() bool { return e.Finding.Upstream == "fixed" }

// Prominent reports whether FINDINGS.md sums up a reproduced flaw of mirroring, and does not just list it.
func (e *entry) Prominent() bool { return e.Finding.Harm == "loss" && e.Finding.Likelihood != "rare" }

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
	others, err := unmodelled()
	causes = append(causes, others...)
	slices.SortStableFunc(causes, compareRank)
	return causes, err
}

// unmodelled returns the flaws that have no scenario.
func unmodelled() ([]*entry, error) {
	paths, err := filepath.Glob(root + "scenarios/findings/unmodelled/*.txt")
	if err != nil {
		return nil, err
	}
	entries := make([]*entry, len(paths))
	for i, path := range paths {
		text, err := os.ReadFile(path)
		if err != nil {
			return nil, err
		}
		s, err := format.Parse(path, text)
		if err != nil {
			return nil, err
		}
		entries[i] = &entry{Scenario: s}
		if err := entries[i].loadSteps(); err != nil {
			return nil, err
		}
	}
	return entries, nil
}

// HasBrokerRuns reports whether scenarios/findings/evidence has runs of the scenario.
func (e *entry) HasBrokerRuns() bool {
	_, err := os.Stat(root + "scenarios/findings/evidence/" + e.Name + ".yaml")
	return err == nil
}

func newEntry(s *format.Scenario) (e *entry, err error) {
	e = &entry{Scenario: s, Violation: latestViolation(s)}
	if s.Finding == nil || e.Violation == nil {
		return nil, errors.New("want a finding statement and a wrong line")
	}
	if isRoot, hasOptions := s.Finding.Cause == "", len(e.fixOptions()) > 0; isRoot != hasOptions {
		return nil, errors.New(`want an "Options:" paragraph in a root cause, and none in a variant`)
	}
	return e, e.loadSteps()
}

func (e *entry) loadSteps() (err error) {
	if !repro.Recorded(e.Name) {
		return nil
	}
	if e.Steps, err = repro.Of(e.Scenario); err != nil {
		return err
	}
	e.Recording, err = e.Steps.Recording(e.Name)
	return err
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

// Commit returns the commit or release in the finding's version, or "".
func (e *entry) Commit() string {
	_, commit, _ := strings.Cut(e.Finding.Version, "@")
	return commit
}

// Status says how the finding is known.
func (e *entry) Status() string {
	if e.Finding.Class == "kafka" && e.Commit() != "" {
		return "reproduced on Kafka " + e.Commit()
	}
	if e.Finding.Class == "kafka" {
		return "simulation only"
	}
	return statuses[e.Finding.Upstream] + " " + cmp.Or(e.Commit(), december)
}
