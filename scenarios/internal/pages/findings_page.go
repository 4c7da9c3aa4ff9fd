package pages

import (
	_ "embed"
	"fmt"
	"slices"
	"strings"
	"text/template"

	"mirrorsim/scenarios/findings"
	"mirrorsim/scenarios/format"
)

//go:embed findings.tmpl
var findingsTemplate string

// labels are the page's words for a finding's harm, basis and upstream status.
var labels = map[string]string{
	"unavailable": "unavailable", "divergence": "logs diverge", "loss": "data loss", "consumers": "consumers affected",
	"failover": "failover blocked", "misconfiguration": "wrong configs", "recopy": "needless recopy", "bookkeeping": "wrong stored state",

	"text": "KIP text", "code": "prototype code", "interpretation": "our interpretation",

	"reproduced": "reproduced on brokers", "read": "read in upstream code", "documented": "documented", "simulation": "simulation only",
}

// rootCause is one entry of FINDINGS.md.
type rootCause struct {
	*format.Scenario
	Explanation string
	Violation   *format.Wrong // under the latest revision that has the flaw
	Variants    []*format.Scenario
}

// Reproduced reports whether the flaw was seen on real brokers.
func (c *rootCause) Reproduced() bool { return c.Finding.Upstream == "reproduced" }

// Status says how the flaw is known. Finding.Upstream covers only the prototype, so a bug in released Kafka has its own label.
func (c *rootCause) Status() string {
	if c.Finding.Class == "kafka" {
		return "reproduced on Kafka 4.4.0"
	}
	return labels[c.Finding.Upstream]
}

// rank orders reproduced flaws first, then by harm. Among equals, it prefers fewer clusters, a flaw in the design, and fewer steps.
func (c *rootCause) rank() []int {
	harm := format.HarmRank(c.Finding.Harm)
	if !c.Reproduced() {
		harm += format.HarmRank("bookkeeping") + 1
	}
	return []int{harm, len(c.Clusters), slices.Index([]string{"design", "prototype", "kafka", "interpretation", "fixed"}, c.Finding.Class), len(c.Unroll())}
}

// FindingsPage returns FINDINGS.md. It runs nothing: the tests of packages findings and brokers verify what the files claim.
func FindingsPage() (string, error) {
	causes, err := rootCauses()
	if err != nil {
		return "", err
	}
	page, err := template.New("findings").Funcs(template.FuncMap{
		"label": func(value string) string { return labels[value] },
		"upper": upper,
		"class": func(class string) []*rootCause {
			return slices.DeleteFunc(slices.Clone(causes), func(c *rootCause) bool { return c.Finding.Class != class })
		},
		"anchor": anchor,
	}).Parse(findingsTemplate)
	if err != nil {
		return "", err
	}
	var b strings.Builder
	err = page.Execute(&b, causes)
	return b.String(), err
}

// rootCauses groups the findings by cause, in rank order.
func rootCauses() ([]*rootCause, error) {
	byCause := map[string][]*format.Scenario{}
	for _, f := range findings.All() {
		s, err := f.Scenario()
		if err != nil {
			return nil, err
		}
		if s.Finding == nil {
			return nil, fmt.Errorf("%s has no finding statement", f.Path)
		}
		byCause[s.Finding.Cause] = append(byCause[s.Finding.Cause], s)
	}
	var causes []*rootCause
	for _, s := range byCause[""] {
		_, explanation, _ := strings.Cut(s.Story, "Finding: ")
		causes = append(causes, &rootCause{s, explanation, latestViolation(s), byCause[s.Name]})
	}
	slices.SortStableFunc(causes, func(a, b *rootCause) int { return slices.Compare(a.rank(), b.rank()) })
	return causes, nil
}

// latestViolation returns the first wrong line of the latest published revision that has one, or nil.
func latestViolation(s *format.Scenario) *format.Wrong {
	for _, revision := range []string{"aligned", "start-stop", "add-remove"} {
		if i := slices.IndexFunc(s.Wrong, func(w format.Wrong) bool { return w.Revision == revision }); i >= 0 {
			return &s.Wrong[i]
		}
	}
	return nil
}

func upper(s string) string { return strings.ToUpper(s[:1]) + s[1:] }
