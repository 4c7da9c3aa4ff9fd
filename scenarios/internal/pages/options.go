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

// Options explains each protocol option that the page of a root cause names, starting with those of its commands.
func (e *entry) Options() (list []option, err error) {
	texts := []string{e.FixedCommand(), e.Fix.Text, e.Cost.Text, e.Story}
	for _, variant := range e.Variants {
		texts = append(texts, variant.Story, variant.Command())
	}
	decisions := protocol.Decisions()
	for _, match := range assignment.FindAllStringSubmatch(strings.Join(texts, " "), -1) {
		set, name, token := strings.TrimRight(match[0], ","), match[1], strings.TrimRight(match[2], ",")
		i := slices.IndexFunc(decisions, func(d protocol.Decision) bool { return d.Name == name })
		if i < 0 || slices.ContainsFunc(list, func(o option) bool { return o.Set == set }) { // the text also quotes Kafka's configs
			continue
		}
		answer, err := answerOf(decisions[i], token)
		if err != nil {
			return nil, fmt.Errorf("%s: %w", e.Name, err)
		}
		list = append(list, option{set, decisions[i].Doc, answer})
	}
	return list, nil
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
