package pages

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"mirrorsim/scenarios/catalogue"
	"mirrorsim/scenarios/format"
)

// family is a group of cases whose names begin with one of the letters.
type family struct{ letters, title string }

var families = []family{
	{"K", "Runs recorded on real brokers"},
	{"F", "Failover and failback"},
	{"T", "Transactions and producers"},
	{"S", "State machine, coordinator, controller"},
	{"EL", "Epochs, unclean elections, log start, gaps"},
	{"OC", "Groups, configs, ACLs, topics"},
	{"Q", "Runbook: what operators ask before they do it"},
}

const pageHead = `# Scenarios

The built-in test cases. Each passes under the default protocol with the options that its file sets, and many also name
an option that must violate a property. The flaws found in KIP-1279 are in [FINDINGS.md](FINDINGS.md).

    mirrorsim run F1               # run a case
    mirrorsim scenarios show F1    # print its file, with the full description
    mirrorsim scenarios verify     # check every case

The [glossary](docs/glossary.md) explains the terms.

<!-- Generated from scenarios/catalogue: go test ./scenarios/internal/pages -run Pages -update -->
`

// Page returns SCENARIOS.md: the name, title and claim of every case. It fails if a file cannot be parsed.
func Page() (string, error) {
	var b strings.Builder
	b.WriteString(pageHead)
	for i := range families {
		f := &families[i]
		title := "\n## " + f.title + "\n\n| Name | Case | Expected |\n|---|---|---|\n"
		for _, file := range f.files() {
			s, err := file.Scenario()
			if err != nil {
				return "", err
			}
			b.WriteString(title)
			title = ""
			writeCase(&b, s)
		}
	}
	return b.String(), nil
}

// files are those of the family, in the order of the letters and by number.
func (f *family) files() []catalogue.File {
	list := slices.DeleteFunc(catalogue.All(), func(x catalogue.File) bool { return !strings.ContainsRune(f.letters, rune(x.Name[0])) })
	slices.SortStableFunc(list, func(a, b catalogue.File) int {
		return cmp.Or(cmp.Compare(strings.IndexByte(f.letters, a.Name[0]), strings.IndexByte(f.letters, b.Name[0])),
			cmp.Compare(number(a.Name), number(b.Name)), cmp.Compare(a.Name, b.Name))
	})
	return list
}

// number is the number in a case's name: 10 of F10-untouched.
func number(name string) int {
	digits, _, _ := strings.Cut(name[1:], "-")
	n, err := strconv.Atoi(digits)
	if err != nil {
		panic("scenarios: the case " + name + " has no number")
	}
	return n
}

// writeCase writes a table row. The claim is the first sentence after "Expected:" in the description.
func writeCase(b *strings.Builder, s *format.Scenario) {
	_, expected, _ := strings.Cut(strings.ReplaceAll(s.Story, "\n", " ")+" ", "Expected: ")
	claim, _, _ := strings.Cut(expected, ". ")
	fmt.Fprintf(b, "| %s | %s | %s |\n", s.Name, s.Title.Text, claim)
}
