package format

import (
	"slices"
)

// expectations are their first words with their parsers, in the order of the manual.
var expectations = []keyed[Expectation]{
	{"serving", parseServing},
	{"standby", parseStandby},
	{"log", parseLogIs},
	{"same-log", parseSameLog},
	{"leo", parseOffsetIs},
	{"hw", parseOffsetIs},
	{"lso", parseOffsetIs},
	{"start", parseOffsetIs},
	{"state", func(l *line) Expectation { return Now{parseStateIs(l)} }},
	{"attempts", parseAttemptsAre},
	{"reason", parseReasonIs},
	{"described", parseDescribedIs},
	{"lag", parseLagWas},
	{"leader", parseLeaderIs},
	{"isr", func(l *line) Expectation { return Now{parseISRIs(l)} }},
	{"epoch", parseEpochIs},
	{"epoch-cache", parseEpochCacheIs},
	{"position", parsePositionIs},
	{"committed", parseCommittedIs},
	{"config", parseConfigIs},
	{"asked", parseAskedIs},
	{"acl", parseAclIs},
	{"no-acl", parseAclIs},
	{"no-loss", parseNoLoss},
	{"exactly-once", parseExactlyOnce},
	{Lost.String(), parseReportIs},
	{TakenAfter.String(), parseReportIs},
	{CutByStop.String(), parseReportIs},
	{Discarded.String(), parseReportIs},
	{Trimmed.String(), parseReportIs},
	{CopiedAgain.String(), parseReportIs},
	{Followed.String(), parseReportIs},
	{Unexplained.String(), parseReportIs},
	{Duplicates.String(), parseReportIs},
	{TurnedRound.String(), parseReportIs},
	{Hanging.String(), parseReportIs},
	{Faulted.String(), parseReportIs},
	{"read-again", parseGroupReadIs},
	{passedOver, parseGroupReadIs},
	{"aborted", parseAborted},
	{"reads", parseReadsAre},
	{"error", parseErrorIs},
	{"holds", parseHolds},
	{"excused", parseExcused},
	{"no-harm", parseNoHarm},
}

func expectKeywords() []string { return keywordsOf(expectations) }

// parseExpect reads an expectation, which may be for the calm schedule only:
//
//	expect leo A/orders-0=5
//	expect epoch B/orders-0=1 on-schedule calm
func parseExpect(l *line) {
	e := Expect{After: len(l.p.s.Steps)}
	l.acceptReportWords(expectKeywords())
	e.Do = l.expectation(expectations[l.oneOf("unknown expectation", expectKeywords()...)].parse)
	if l.skip("on-schedule") {
		l.keyword("calm")
		e.Calm = true
	}
	e.Pos = l.p.pos()
	l.p.s.Expect = append(l.p.s.Expect, e)
}

func (e *Expect) appendText(dst []byte) []byte {
	dst = e.appendPadded(append(dst, "expect "...), e.Do)
	return appendFlag(dst, " on-schedule calm", e.Calm)
}

// Now expects that a condition is met:
//
//	expect state B/orders-0=STOPPED
//	expect isr B/orders-0=2
type Now struct{ Condition }

// Check says what is so instead.
func (e Now) Check(v View) error {
	switch c := e.Condition.(type) {
	case Becomes:
		return forWait(c.Expectation).Check(v)
	case CaughtUp:
		return c.check(v)
	}
	what, met := e.Met(v)
	if met {
		return nil
	}
	var found Mismatch
	switch c := e.Condition.(type) {
	case StateIs:
		found.Name = v.State(c.TP).String()
	case writable:
		found.Name = v.State(c.TP).String()
	case LagIs:
		if _, known := v.Lag(c.TP); !known {
			found = absent
		}
	}
	return found.Errorf("%s", what)
}

// String is the expectation as it stands in the file, without its comment.
func (e *Expect) String() string { return string(e.appendText(nil)) }

// keywordIndex is which of the words the expectation began with.
func (l *line) keywordIndex(words []string) int {
	return max(slices.Index(words, l.words[l.next-1]), 0)
}
