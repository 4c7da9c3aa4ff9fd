package pages

import (
	_ "embed"
	"errors"
	"regexp"
	"slices"
	"strings"
	"sync"
	"text/template"

	"mirrorsim/scenarios/internal/repro"
)

//go:embed findings.tmpl
var findingsTemplate string

// labels are the pages' words for a finding's class, harm, basis and upstream status.
var labels = map[string]string{
	"kafka": "Kafka bug", "design": "design flaw", "prototype": "prototype bug",

	"unavailable": "unavailable", "divergence": "logs diverge", "loss": "data loss", "consumers": "consumers affected",
	"failover": "failover blocked", "misconfiguration": "wrong configs", "recopy": "needless recopy", "bookkeeping": "wrong stored state",

	"text": "KIP text", "code": "prototype code", "interpretation": "our interpretation",

	"reproduced": "reproduced on the prototype", "read": "read in upstream code", "documented": "documented", "simulation": "simulation only",
}

// ranking is the data of the templates. Every root cause is in exactly one of its lists, in rank order.
type ranking struct {
	Ready, OtherFlaws []*entry
	NotFlaws          []*entry
}

// rank runs the model for each finding that is ready, so the pages share its result.
var rank = sync.OnceValues(func() (r ranking, err error) {
	causes, err := rootCauses()
	for _, e := range causes {
		switch {
		case !e.Flaw():
			r.NotFlaws = append(r.NotFlaws, e)
		case e.Ready():
			r.Ready = append(r.Ready, e)
		default:
			r.OtherFlaws = append(r.OtherFlaws, e)
		}
	}
	return r, err
})

// Flaws returns the root causes that count as flaws.
func (r ranking) Flaws() []*entry { return slices.Concat(r.Ready, r.OtherFlaws) }

// All returns every root cause.
func (r ranking) All() []*entry { return slices.Concat(r.Flaws(), r.NotFlaws) }

// readmeRows is how many findings the README lists.
const readmeRows = 6

// Top returns the README's findings.
func (r ranking) Top() []*entry { return r.Ready[:min(readmeRows, len(r.Ready))] }

// FindingsPage returns FINDINGS.md. The tests of packages findings and brokers verify what the scenario files claim.
func FindingsPage() (string, error) { return render("findings") }

var readmeTable = regexp.MustCompile(`(?s)(\n## What it has found\n.*?\n)(?:\|[^\n]*\n)+`)

// Readme returns the README with the current ranking in the table under "What it has found".
func Readme(old string) (string, error) {
	table, err := render("readme")
	match := readmeTable.FindStringSubmatchIndex(old)
	if match == nil {
		return "", errors.New(`the README has no table under "What it has found"`)
	}
	return old[:match[3]] + table + old[match[1]:], err
}

func render(name string) (string, error) {
	r, err := rank()
	if err != nil {
		return "", err
	}
	page, err := template.New("findings").Funcs(template.FuncMap{
		"label":    func(value string) string { return labels[value] },
		"upper":    upper,
		"anchor":   anchor,
		"number":   func(index int) int { return index + 1 },
		"preamble": func() string { return repro.Preamble },
		"class": func(list []*entry, classes ...string) []*entry {
			return slices.DeleteFunc(slices.Clone(list), func(e *entry) bool { return !slices.Contains(classes, e.Finding.Class) })
		},
	}).Parse(findingsTemplate)
	if err != nil {
		return "", err
	}
	var b strings.Builder
	err = page.ExecuteTemplate(&b, name, r)
	return b.String(), err
}

func upper(s string) string { return strings.ToUpper(s[:1]) + s[1:] }
