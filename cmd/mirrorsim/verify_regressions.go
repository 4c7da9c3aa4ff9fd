package main

import (
	"bytes"
	"context"
	"io"
	"slices"
	"strings"

	"mirrorsim/scenarios/catalogue"
	"mirrorsim/scenarios/corpus"
	"mirrorsim/scenarios/findings"
)

// corpusPrefix marks the name of a scenario of the corpus, which may equal that of a finding.
const corpusPrefix = "corpus:"

// findBuiltIn returns the test case, finding or corpus scenario of that name.
func findBuiltIn(name string) (catalogue.File, error) {
	if inCorpus, ok := strings.CutPrefix(name, corpusPrefix); ok {
		files := corpus.All()
		if i := slices.IndexFunc(files, func(f catalogue.File) bool { return f.Name == inCorpus }); i >= 0 {
			return files[i], nil
		}
	}
	return findings.Find(name)
}

// regressions returns the scenarios that verify adds to the test cases for a leader under hardened: the findings and the corpus. Each is
// a race that once broke a leader, and many are too rare for a sweep.
func (f *verifyFlags) regressions() (names []string) {
	if d := &f.design; d.leader == nil || len(d.sets) > 0 || !d.leaderDefaultsToHardened() && d.revision != findings.Hardened {
		return nil
	}
	for _, file := range findings.All() {
		names = append(names, file.Name)
	}
	for _, file := range corpus.All() {
		names = append(names, corpusPrefix+file.Name)
	}
	return names
}

// verifyRegression verifies one of those, and prints it only if it fails or is skipped. Its wrong lines and its warnings are about the
// scenario and the built-in leader, so they are left out.
func (rep *verified) verifyRegression(ctx context.Context, out io.Writer, name string, f *verifyFlags, asJSON bool) error {
	s, err := load(name)
	if err != nil {
		return err
	}
	s.Wrong = nil
	own := *f
	own.design.revision = "" // it was hardened or absent, and a scenario that names another revision has to be skipped
	own.policy.strict = false
	f = &own
	var text bytes.Buffer
	before := *rep
	if err := rep.verifyScenario(ctx, &text, name, s, f, asJSON); err != nil {
		return err
	}
	for i := len(before.Caveats); i < len(rep.Caveats); i++ {
		rep.Caveats[i].Warnings = rep.Caveats[i].Warnings[:0]
	}
	if len(rep.Problems) > len(before.Problems) || len(rep.Skipped) > len(before.Skipped) || rep.Undecided > before.Undecided {
		_, err = text.WriteTo(out)
	}
	return err
}
