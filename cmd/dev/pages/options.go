package pages

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"mirrorsim/model/protocol"
)

// option is a choice of a protocol decision, with the words of `mirrorsim protocols --explain`.
type option struct{ Set, Question, Answer string }

var assignment = regexp.MustCompile(`([a-z-]+)=([a-z,-]+)`)

// sibling matches a reference to another option of the same decision, such as "As keep-first".
var sibling = regexp.MustCompile(`\b(?:[Aa]s|is) ([a-z-]+)`)

// aside matches a pointer to a whole decision, which a finding's page does not describe.
var aside = regexp.MustCompile(` \(see [a-z-]+\)`)

// Options explains each protocol option that the page of a root cause names, starting with those of its commands.
// The options that these explanations refer to come last.
func (e *entry) Options() (list []option, err error) {
	texts := []string{e.FixedCommand(), e.Fix.Text, e.Cost.Text, e.Story}
	for _, variant := range e.Variants {
		texts = append(texts, variant.Story, variant.Command())
	}
	decisions := protocol.Decisions()
	pending := assignment.FindAllString(strings.Join(texts, " "), -1)
	for n := 0; n < len(pending); n++ {
		set := strings.TrimRight(pending[n], ",")
		name, token, _ := strings.Cut(set, "=")
		i := slices.IndexFunc(decisions, func(d protocol.Decision) bool { return d.Name == name })
		if i < 0 || slices.ContainsFunc(list, func(o option) bool { return o.Set == set }) { // the text also quotes Kafka's configs
			continue
		}
		answer, err := answerOf(decisions[i], token)
		if err != nil {
			return nil, fmt.Errorf("%s: %w", e.Name, err)
		}
		answer = spellOut(decisions[i], aside.ReplaceAllString(answer, ""))
		list = append(list, option{set, decisions[i].Doc, answer})
		pending = append(pending, assignment.FindAllString(answer, -1)...)
	}
	return list, nil
}

// spellOut writes the options that an answer refers to as their rows do: "As any" becomes "As `discovery=any`".
func spellOut(d protocol.Decision, answer string) string {
	answer = assignment.ReplaceAllStringFunc(answer, func(set string) string {
		trimmed := strings.TrimRight(set, ",")
		return code(trimmed) + set[len(trimmed):]
	})
	return sibling.ReplaceAllStringFunc(answer, func(words string) string {
		if first, token, _ := strings.Cut(words, " "); slices.Contains(d.Tokens(), token) {
			return first + " " + code(d.Name+"="+token)
		}
		return words
	})
}

// answerOf returns the description of a token, or of each part of a token that is a list.
func answerOf(d protocol.Decision, token string) (string, error) {
	var answers []string
	for part := range strings.SplitSeq(token, ",") {
		i := slices.Index(d.Tokens(), part)
		if i < 0 {
			return "", fmt.Errorf("%s has no option %s", d.Name, part)
		}
		answers = append(answers, d.Options[i].Doc)
	}
	return strings.Join(answers, " "), nil
}

// code is a word as the pages set words of scenario files.
func code(word string) string { return "`" + word + "`" }
