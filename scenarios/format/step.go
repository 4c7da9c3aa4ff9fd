package format

import (
	"slices"
	"strings"
)

// Acts by their first word, in the order of the manual.
var acts = []keyed[Act]{
	{"produce", parseProduce},
	{"move", parseMove},
	{"consume", parseConsume},
	{"process", parseProcess},
	{"commit", parseCommit},
	{"abort", parseAbort},
	{"leave", parseLeave},
	{"start", parseOperate},
	{"stop", parseOperate},
	{"pause", parseOperate},
	{"resume", parseOperate},
	{"recover", parseOperate},
	{"create", parseCreateMirror},
	{"delete", parseDeleteMirror},
	{"describe", parseDescribe},
	{"create-topics", parseCreateTopics},
	{"delete-topics", parseDeleteTopics},
	{"create-partitions", parseCreatePartitions},
	{"delete-records", parseDeleteRecords},
	{"retention", parseRetention},
	{"compact", parseCompact},
	{"reset-offset", parseResetOffset},
	{"config", parseConfig},
	{"acl", parseAlterAcl},
	{"elect", parseElect},
	{"reassign", parseReassign},
	{"production", parseProduction},
	{"fault", parseFault},
	{"live", parseLive},
}

func isAct(w string) bool { return slices.Contains(Acts(), w) }

// parseTimed reads an act, with its time if it has one:
//
//	produce p A/orders-0 3
//	at 10s fault crash b1
//	after 500ms stop orders in m
func parseTimed(l *line) {
	var when When
	l.next = 1
	switch l.words[0] {
	case "at":
		when.Kind = At
	case "after":
		when.Kind = After
	default:
		l.next = 0
	}
	if when.Kind != Then {
		w := l.word("a time")
		when.Time = l.time(w, w)
	}
	l.addStep(when, l.act())
}

// act reads an act from its first word on.
func (l *line) act() Act {
	w := l.word("an action")
	if l.err != nil {
		return nil
	}
	if i := slices.Index(Acts(), w); i >= 0 {
		return acts[i].parse(l)
	}
	l.fail(w, "unknown action", Acts()...)
	return nil
}

// Acts are the keywords of all acts.
func Acts() []string { return keywordsOf(acts) }

// maxSteps bounds the steps of a run, repeats counted out.
const maxSteps = 100_000

// addStep adds a step where it belongs: to the scenario, or to the innermost open repeat.
func (l *line) addStep(when When, do Act) {
	if l.err != nil {
		return
	}
	l.end()
	if n := len(l.p.s.Steps); n > 0 && l.err == nil {
		if _, ok := l.p.s.Steps[n-1].Do.(*Live); ok {
			l.fail(l.words[0], "live must be the last step", "expect", "choose", "wrong")
		}
	}
	if _, live := do.(*Live); l.p.scope != "" && (live || len(l.p.open) > 0) {
		l.fail(l.words[0], "live and the steps of a repeat cannot have a scope")
	}
	times := l.p.times()
	if l.p.steps += times; l.p.steps > maxSteps {
		l.fail(l.words[0], "the scenario has more than 100000 steps, counting repeats")
	}
	if a, ok := do.(*Produce); ok && l.err == nil {
		l.countProduced(a, int64(times))
	}
	if l.err == nil {
		l.p.followTopics(do)
	}
	l.p.add(Step{l.p.pos(), when, do})
}

// times returns how often the open repeats run a step.
func (p *parser) times() int {
	times := 1
	for _, r := range p.open {
		times *= r.Do.(*Repeat).Count
	}
	return times
}

func (p *parser) add(step Step) {
	steps := &p.s.Steps
	if n := len(p.open); n > 0 {
		steps = &p.open[n-1].Do.(*Repeat).Body
	}
	*steps = append(*steps, step)
}

func (s *Step) appendText(dst []byte, indent string) []byte {
	dst = appendNote(dst, s.Note, indent)
	dst = s.appendScope(append(dst, indent...))
	if r, ok := s.Do.(*Repeat); ok {
		return r.appendText(dst, indent)
	}
	return s.appendPadded(s.When.appendText(dst), s.Do)
}

func (w When) appendText(dst []byte) []byte {
	switch w.Kind {
	case At:
		dst = append(dst, "at "+w.Time.String()+" "...)
	case After:
		dst = append(dst, "after "+w.Time.String()+" "...)
	}
	return dst
}

// String is the step as it stands in the file, without its comment and scope.
func (s *Step) String() string {
	bare := *s
	bare.Pos = Pos{Padded: s.Padded}
	return strings.TrimSpace(string(bare.appendText(nil, "")))
}

// changed returns a copy of an act with one change, for Simpler.
func changed[T any](a *T, change func(*T)) *T {
	b := *a
	change(&b)
	return &b
}
