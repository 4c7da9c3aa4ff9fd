package workaround

import (
	"fmt"
	"io"
	"regexp"
	"slices"
	"strings"

	"mirrorsim/scenarios/explain"
	"mirrorsim/scenarios/findings"
	"mirrorsim/scenarios/runner"
)

// testedRevision is the only one under which the workarounds have run.
const testedRevision = "aligned"

// Printer prints each workaround at most once. The zero value is ready for use.
type Printer struct {
	printed []string // the names of their findings
}

// Print writes one line for each named finding that has a workaround. It writes nothing unless d is of the tested revision.
func (p *Printer) Print(w io.Writer, d *runner.Design, names ...string) {
	if d.Revision != testedRevision {
		return
	}
	for _, name := range names {
		words := wordsOf(name)
		if words == "" || slices.Contains(p.printed, name) {
			continue
		}
		p.printed = append(p.printed, name)
		fmt.Fprintf(w, "workaround for %s (tested in the model only): %s See docs/examples/workarounds/%[1]s-avoided.scn.\n", name, words)
	}
}

// wordsOf returns the workaround of a finding as one line, or "" if it has none. A variant does not inherit that of its root cause.
func wordsOf(name string) string {
	file, err := findings.Find(name)
	if err != nil {
		return ""
	}
	s, err := file.Scenario()
	if err != nil {
		return ""
	}
	_, paragraph, _ := strings.Cut(s.Story, "\nWorkaround:")
	paragraph, _, _ = strings.Cut(paragraph, "\nOptions:")
	return strings.Join(strings.Fields(paragraph), " ")
}

// Confirmed returns the names of the findings whose mechanism was seen, and not only their fix.
func Confirmed(list []explain.Finding) (names []string) {
	for _, f := range list {
		if !f.SameFix && !f.Limit {
			names = append(names, f.Name)
		}
	}
	return names
}

// blamed matches the two ways in which a sentence gives findings as a cause: the start of the advice on a failed statement, and the end
// of the problem of a warning.
var blamed = regexp.MustCompile(`^known flaws? ([a-z0-9, -]+):|\(see the finding ([a-z0-9-]+)\)$`)

// NamedIn returns the findings that a sentence of [explain.Advise], or the problem of a warning, gives as the cause.
func NamedIn(sentence string) []string {
	match := blamed.FindStringSubmatch(sentence)
	if match == nil {
		return nil
	}
	list := strings.Replace(match[1]+match[2], " and ", ", ", 1)
	return strings.Split(list, ", ")
}

// NamedInWarnings is [NamedIn] for each warning.
func NamedInWarnings(warnings []runner.Warning) (names []string) {
	for _, w := range warnings {
		names = append(names, NamedIn(w.Problem)...)
	}
	return names
}
