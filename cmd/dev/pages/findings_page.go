package pages

import (
	"embed"
	"slices"
	"strings"
	"sync"
	"text/template"

	"mirrorsim/checkers/property"
	"mirrorsim/cmd/dev/pages/repro"
)

//go:embed findings.tmpl finding.tmpl
var templateFiles embed.FS

// labels are the pages' words for a finding's class and harm.
var labels = map[string]string{
	"kafka": "Kafka bug", "design": "design flaw", "prototype": "prototype bug", "question": "question for the KIP",
	"interpretation": "result of our interpretation of the KIP", "operator": "operator mistake", "fixed": "fixed upstream",

	// A harm begins with the words that mirrorsim run prints.
	"loss":             property.DataLost.String(),
	"divergence":       property.LogsDiverged.String(),
	"failover":         property.Unavailable.String() + " (failover blocked)",
	"unavailable":      property.Unavailable.String(),
	"consumers":        property.ConsumersAffected.String(),
	"recopy":           property.NeedlessRecopy.String(),
	"misconfiguration": property.Hazard.String() + " (wrong configs)",
	"bookkeeping":      property.Hazard.String(),
}

// statuses are the pages' words for what is known about the December build. A commit follows them.
var statuses = map[string]string{"reproduced": "reproduced on", "fixed": "fixed in", "read": "read in"}

// ranking is the data of the templates. Every root cause is in exactly one of its lists, in rank order.
type ranking struct {
	Reproduced, Read []*entry // the flaws
	NotFlaws, Fixed  []*entry
}

// rank runs the model for each finding that has recorded steps, so the pages share its result.
var rank = sync.OnceValues(func() (r ranking, err error) {
	causes, err := rootCauses()
	for _, e := range causes {
		switch {
		case e.Fixed():
			r.Fixed = append(r.Fixed, e)
		case !e.Flaw():
			r.NotFlaws = append(r.NotFlaws, e)
		case e.Finding.Upstream == "reproduced":
			r.Reproduced = append(r.Reproduced, e)
		default:
			r.Read = append(r.Read, e)
		}
	}
	return r, err
})

// Flaws returns the root causes that count as flaws.
func (r ranking) Flaws() []*entry { return slices.Concat(r.Reproduced, r.Read) }

// All returns every root cause.
func (r ranking) All() []*entry { return slices.Concat(r.Flaws(), r.NotFlaws, r.Fixed) }

// Modelled returns the root causes that have a scenario.
func (r ranking) Modelled() []*entry {
	return slices.DeleteFunc(r.All(), func(e *entry) bool { return e.Violation == nil })
}

// readmeRows is how many findings the README lists.
const readmeRows = 7

// Top returns the README's findings.
func (r ranking) Top() []*entry { return r.Reproduced[:min(readmeRows, len(r.Reproduced))] }

// findingsPage returns FINDINGS.md. The tests of packages findings and brokers verify what the scenario files claim.
func findingsPage() (string, error) { return renderRanking("findings.tmpl") }

// findingsDir holds the page of each root cause, and nothing else.
const findingsDir = "docs/findings"

// findingPages returns the contents of findingsDir by file name.
func findingPages() (map[string]string, error) {
	r, err := rank()
	if err != nil {
		return nil, err
	}
	pages := map[string]string{}
	for _, e := range r.All() {
		if pages[e.Name+".md"], err = render("finding.tmpl", e); err != nil {
			return nil, err
		}
	}
	return pages, nil
}

func renderRanking(name string) (string, error) {
	r, err := rank()
	if err != nil {
		return "", err
	}
	return render(name, r)
}

var templates = sync.OnceValues(func() (*template.Template, error) {
	return template.New("").Funcs(template.FuncMap{
		"label":    func(value string) string { return labels[value] },
		"december": func() string { return december },
		"upper":    upper,
		"anchor":   anchor,
		"linked":   linkFindings,
		"page":     func(e *entry) string { return findingsDir + "/" + e.Name + ".md" },
		"preamble": func() string { return repro.Preamble },
		"class": func(list []*entry, classes ...string) []*entry {
			return slices.DeleteFunc(slices.Clone(list), func(e *entry) bool { return !slices.Contains(classes, e.Finding.Class) })
		},
	}).ParseFS(templateFiles, "*.tmpl")
})

func render(name string, data any) (string, error) {
	all, err := templates()
	if err != nil {
		return "", err
	}
	var b strings.Builder
	err = all.ExecuteTemplate(&b, name, data)
	return b.String(), err
}

func upper(s string) string { return strings.ToUpper(s[:1]) + s[1:] }
