package format

import (
	"slices"
	"strings"
	"sync"

	"mirrorsim/model/protocol"
)

// A scope limits a statement to some protocols. It lists revisions and options, of which one must match, or with unless none:
//
//	under add-remove aligned: expect error last=INVALID_CLUSTER_MIRROR_STATE
//	unless stop-bump=if-not-above: expect state B/orders-0=STOPPING

// cutScope reads the scope at the start of a line, if any, and returns it with the words of the statement.
func (p *parser) cutScope(words []string) (scope string, rest []string, err *SyntaxError) {
	if words[0] != "under" && words[0] != "unless" {
		return "", words, nil
	}
	l := &line{p: p, words: words}
	colon := slices.IndexFunc(words, func(w string) bool { return strings.HasSuffix(w, ":") })
	if colon < 0 || colon == len(words)-1 {
		l.fail(words[0], "incomplete scope", words[0]+" REVISION|DECISION=OPTION...: STATEMENT")
		return "", words, l.err
	}
	scope, rest = strings.TrimSuffix(strings.Join(words[:colon+1], " "), ":"), words[colon+1:]
	l.words, l.next = strings.Fields(scope), 1
	l.someItems("REVISION or DECISION=OPTION", endOfLine, func() {
		if strings.Contains(l.peek(), "=") {
			l.decision()
		} else {
			l.revision()
		}
	})
	l.words = slices.DeleteFunc(l.words, func(w string) bool { return w == "," })
	if words[0] == "unless" && coversEveryProtocol(l.words) {
		l.fail(words[0], "no protocol is in this scope", "fewer revisions or options")
	}
	scopable := slices.Contains([]string{"topic", "at", "after", "until", "wait", "expect", "wrong"}, rest[0]) || isAct(rest[0])
	if !scopable && slices.Contains(keywords(), rest[0]) {
		l.fail(rest[0], "this statement cannot have a scope", "a step", "expect", "wrong", "topic")
	}
	return strings.Join(l.words, " "), rest, l.err
}

func (p Pos) appendScope(dst []byte) []byte {
	if p.Scope == "" {
		return dst
	}
	return append(dst, p.Scope+": "...)
}

// skipped is a step that is out of scope. It keeps its place, so that the other steps keep their numbers.
type skipped struct{ Act }

// Under returns the scenario as it runs under a protocol: topics, expectations and wrong lines that are out of scope are left
// out, and [Scenario.Unroll] skips such steps. The error says that the scenario needs a topic that is left out.
func (s *Scenario) Under(c protocol.Config) (*Scenario, error) {
	excluded := outOfScope(c)
	u := *s
	u.Topics = slices.DeleteFunc(slices.Clone(s.Topics), func(t Topic) bool { return excluded(t.Pos) })
	u.Expect = slices.DeleteFunc(slices.Clone(s.Expect), func(e Expect) bool { return excluded(e.Pos) })
	u.Wrong = slices.DeleteFunc(slices.Clone(s.Wrong), func(w Wrong) bool { return excluded(w.Pos) })
	if len(u.Topics) < len(s.Topics) {
		built, err := Build(&u)
		if err != nil {
			return nil, &InputError{Word: s.Name, Message: "scenario " + s.Name + " needs a topic that is out of scope: " + err.Error()}
		}
		u.Steps = built.Steps // * now stands for fewer topics
	}
	u.Steps = slices.Clone(u.Steps)
	for i, step := range u.Steps {
		if u.Steps[i].Scope = ""; excluded(step.Pos) {
			u.Steps[i].Do = skipped{step.Do}
		}
	}
	for i := range u.Topics {
		u.Topics[i].Scope = ""
	}
	return &u, nil
}

// SkippedChecks returns the lines of the expectations, waits and wrong lines that are out of scope under a protocol, in order.
func (s *Scenario) SkippedChecks(c protocol.Config) (lines []int) {
	excluded := outOfScope(c)
	note := func(p Pos, check bool) {
		if check && excluded(p) {
			lines = append(lines, p.Line)
		}
	}
	for _, step := range s.Steps {
		_, waits := step.Do.(*Until)
		note(step.Pos, waits)
	}
	for _, e := range s.Expect {
		note(e.Pos, true)
	}
	for _, w := range s.Wrong {
		note(w.Pos, true)
	}
	slices.Sort(lines)
	return lines
}

// outOfScope returns a function that reports whether a statement does not apply under c.
func outOfScope(c protocol.Config) func(Pos) bool {
	revision := sync.OnceValue(func() string { return nearestRevision(&c) })
	matches := func(word string) bool {
		if key, token, option := strings.Cut(word, "="); option {
			return c.Get(key) == token
		}
		return word == revision()
	}
	return func(p Pos) bool {
		words := strings.Fields(p.Scope)
		return len(words) > 0 && slices.ContainsFunc(words[1:], matches) == (words[0] == "unless")
	}
}

// coversEveryProtocol reports whether the words of a scope list every revision, or every option of a decision.
func coversEveryProtocol(words []string) bool {
	lacks := func(prefixes ...string) func(string) bool {
		return func(name string) bool {
			return !slices.ContainsFunc(prefixes, func(prefix string) bool { return slices.Contains(words, prefix+name) })
		}
	}
	everyRevision := !slices.ContainsFunc(protocol.Revisions(), func(p protocol.Preset) bool { return lacks("")(p.Name) })
	everyOption := func(d protocol.Decision) bool { return !slices.ContainsFunc(d.Tokens(), lacks(d.Name+"=", d.ID+"=")) }
	return everyRevision || slices.ContainsFunc(protocol.Decisions(), everyOption)
}

// nearestRevision names the revision that c derives from: of those with its terminology, the one with the fewest other options.
// A Config does not record its revision.
func nearestRevision(c *protocol.Config) (name string) {
	decisions := protocol.Decisions()
	fewest := len(decisions) + 1
	for _, preset := range protocol.Revisions() {
		r, err := protocol.Revision(preset.Name)
		if err != nil || r.Naming != c.Naming || r.LogAlignment != c.LogAlignment {
			continue
		}
		differences := 0
		for _, d := range decisions {
			if r.Get(d.ID) != c.Get(d.ID) {
				differences++
			}
		}
		if differences < fewest {
			name, fewest = preset.Name, differences
		}
	}
	return name
}
