package format

import (
	"cmp"
	"slices"
	"strings"

	"mirrorsim/model/id"
)

// Until waits for a condition:
//
//	until state B/orders-0=MIRRORING
//	until lag B/orders-0=0 within 30s
//	until isr B/orders-0=2
//	until read r=12
//	until leader B/orders-0=b1
//	until config orders on B retention.ms=1000
//	until passes m=2
//	until acl topic:orders alice read on B
//	until quiet
//	until writable B/orders-0
//	until state A/orders-0=MIRRORING within 1m or-go-on
//
// It has completed when the condition is met. One that is not met within its time fails the run, and says what it waits
// for; with or-go-on the run goes on instead.
type Until struct {
	Cond   Condition
	Within id.Duration // since the wait began; 0: DefaultWithin
	OrGoOn bool
}

// DefaultWithin is how long a wait may take that names no time: longer than any chain of Kafka's default time-outs.
const DefaultWithin = 10 * id.Minute

// Limit is how long the wait may take.
func (a *Until) Limit() id.Duration {
	return cmp.Or(a.Within, DefaultWithin)
}

// Condition is what an until waits for. Each of its types stands in the file of its keyword, such as lag.go; those that are
// expectations as well stand in that of the expectation.
type Condition interface {
	// AppendText appends what follows the word until.
	AppendText(dst []byte) []byte
	// Met tells whether it is so; if not, waits says in words what is so instead.
	Met(v View) (waits string, met bool)
}

var conditions = []keyed[Condition]{
	{"caught-up", parseCaughtUp},
	{"state", parseStateIs},
	{"lag", parseLagIs},
	{"isr", parseISRIs},
	{"read", parseReadIs},
	{"leo", becomes(parseOffsetIs)},
	{"hw", becomes(parseOffsetIs)},
	{"lso", becomes(parseOffsetIs)},
	{"start", becomes(parseOffsetIs)},
	{"same-log", becomes(parseSameLog)},
	{"leader", becomes(parseLeaderIs)},
	{"epoch", becomes(parseEpochIs)},
	{"position", becomes(parsePositionIs)},
	{"committed", becomes(parseCommittedIs)},
	{"attempts", becomes(parseAttemptsAre)},
	{"reason", becomes(parseReasonIs)},
	{"config", becomes(parseConfigIs)},
	{"passes", parsePassesAre},
	{"acl", becomes(parseAclIs)},
	{"no-acl", becomes(parseAclIs)},
	{"quiet", func(*line) Condition { return Quiet{} }},
	{"writable", func(l *line) Condition { return writable{l.tp()} }},
}

// Becomes waits until an expectation of the same words is met:
//
//	until leo B/orders-0=3
type Becomes struct{ Expectation }

func becomes(parse func(*line) Expectation) func(*line) Condition {
	return func(l *line) Condition { return Becomes{parse(l)} }
}

// Met checks the expectation.
func (c Becomes) Met(v View) (string, bool) {
	if err := forWait(c.Expectation).Check(v); err != nil {
		return err.Error(), false
	}
	return "", true
}

func conditionKeywords() []string { return keywordsOf(conditions) }

func parseUntil(l *line) {
	l.acceptReportWords(expectKeywords())
	a := &Until{Cond: l.condition(conditions[l.oneOf("unknown condition", conditionKeywords()...)].parse)}
	a.Within = l.positiveAfter("within", "the timeout cannot be zero")
	a.OrGoOn = l.skip("or-go-on")
	l.addStep(When{}, a)
}

// Keyword is until.
func (a *Until) Keyword() string { return "until" }

// AppendText appends the line.
func (a *Until) AppendText(dst []byte) []byte {
	dst = a.Cond.AppendText(append(dst, "until "...))
	if a.Within != 0 {
		dst = append(dst, " within "+a.Within.String()...)
	}
	return appendFlag(dst, " or-go-on", a.OrGoOn)
}

// Simpler is nothing: a shrinker drops a wait, or keeps it.
func (a *Until) Simpler() []Act { return nil }

// partitionIs reads TP=value.
func (l *line) partitionIs(form string) (tp TP, word, value string) {
	key, value := l.compared(form, "=")
	word = key + "=" + value
	if l.err == nil {
		tp = l.plainTP(word, key)
	}
	return tp, word, value
}

// compared is like pair, but names the mistake if the word has a comparison that is not among the accepted ones.
func (l *line) compared(form string, accepted ...string) (key, value string) {
	l.joinComparison()
	word := l.peek()
	if i := strings.IndexAny(word, "!<>="); i > 0 {
		op := strings.TrimSuffix(word[i:], strings.TrimLeft(word[i:], "!<>="))
		if !slices.Contains(accepted, op) {
			l.fail(word, "this statement cannot compare with "+op, mapped(accepted, func(op string) string {
				return strings.Replace(form, "=", op, 1)
			})...)
		}
	}
	return l.pair(form)
}
