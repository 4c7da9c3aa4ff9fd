package format

import (
	"slices"
	"strings"
)

// Finding classifies the flaw that a scenario demonstrates. It does not affect the run.
type Finding struct {
	Pos
	Class    string // a flaw: design, prototype or kafka (released, without mirroring); else question, interpretation, operator or fixed
	Harm     string // failover, divergence, loss, unavailable, consumers, misconfiguration, recopy or bookkeeping
	Basis    string // text (the KIP), code (the prototype) or interpretation (ours)
	Upstream string // reproduced, fixed, read, documented or simulation
	Version  string // the version that reproduced or fixed the flaw; set only with those values of Upstream
	Cause    string // the scenario that describes the root cause; empty if this one does

	Likelihood string // of the harm: common, occasional or rare; empty if it is not rated
}

// HarmRank orders the values of [Finding].Harm, with 0 for the worst.
func HarmRank(harm string) int {
	worstFirst := []string{"failover", "loss", "divergence", "unavailable", "consumers", "misconfiguration", "recopy", "bookkeeping"}
	return slices.Index(worstFirst, harm)
}

// Text is the free text of a title, evidence, fix or cost statement.
type Text struct {
	Pos
	Text string
}

// textStatements are the statements whose argument is the rest of the line, in canonical order.
var textStatements = []string{"title", "evidence", "fix", "cost"}

// text returns the field that one of textStatements fills.
func (s *Scenario) text(keyword string) *Text {
	return []*Text{&s.Title, &s.Evidence, &s.Fix, &s.Cost}[slices.Index(textStatements, keyword)]
}

// parseText reads one of textStatements:
//
//	title Failover can leave a transaction open forever
func parseText(l *line) {
	keyword := l.words[0]
	field := l.p.s.text(keyword)
	if field.Text != "" {
		l.fail(keyword, "this statement is given twice")
	}
	l.word("text up to the end of the line")
	l.next = len(l.words)
	*field = Text{l.p.pos(), strings.Join(l.words[1:], " ")}
}

// findingOption is one key=value word of the finding statement.
type findingOption struct {
	key      string
	value    *string
	required bool
	values   []string // nil if any value is accepted
}

func (f *Finding) options() []findingOption {
	return []findingOption{
		{"class", &f.Class, true, []string{"design", "prototype", "fixed", "interpretation", "kafka", "question", "operator"}},
		{"harm", &f.Harm, true,
			[]string{"failover", "divergence", "loss", "unavailable", "consumers", "misconfiguration", "recopy", "bookkeeping"}},
		{"likelihood", &f.Likelihood, false, []string{"common", "occasional", "rare"}},
		{"basis", &f.Basis, true, []string{"text", "code", "interpretation"}},
		{"upstream", &f.Upstream, true, []string{"reproduced", "fixed", "read", "documented", "simulation"}},
		{"version", &f.Version, false, nil},
		{"cause", &f.Cause, false, nil},
	}
}

// parseFinding reads:
//
//	finding class=prototype harm=consumers basis=code upstream=simulation cause=abort-that-failed
func parseFinding(l *line) {
	if l.p.s.Finding != nil {
		l.fail("finding", "this statement is given twice")
	}
	f := &Finding{Pos: l.p.pos()}
	options := f.options()
	forms := mapped(options, func(o findingOption) string { return o.key + "=" + strings.ToUpper(o.key) })
	given := map[string]string{}
	for l.more() {
		key, value := l.option("finding", forms...)
		given[key] = value
	}
	for _, o := range options {
		*o.value = given[o.key]
		switch {
		case *o.value == "" && o.required:
			l.fail("", "the option "+o.key+" is missing", o.values...)
		case *o.value != "" && o.values != nil && !slices.Contains(o.values, *o.value):
			l.fail(*o.value, "unknown value of "+o.key, o.values...)
		}
	}
	if (f.Upstream == "reproduced" || f.Upstream == "fixed") != (f.Version != "") {
		l.fail("", "version=VERSION and upstream=reproduced or upstream=fixed must be given together")
	}
	l.p.s.Finding = f
}

func (f *Finding) appendText(dst []byte) []byte {
	dst = append(dst, "finding"...)
	for _, o := range f.options() {
		dst = appendValue(dst, " "+o.key+"=", *o.value)
	}
	return dst
}

// appendMetadata appends the statements that describe the scenario. The finding statement follows the title.
func (s *Scenario) appendMetadata(dst []byte) []byte {
	for _, keyword := range textStatements {
		if t := s.text(keyword); t.Text != "" {
			dst = append(appendNote(dst, t.Note, ""), keyword+" "+t.Text+"\n"...)
		}
		if keyword == "title" && s.Finding != nil {
			dst = appendStatement(dst, s.Finding)
		}
	}
	return dst
}
