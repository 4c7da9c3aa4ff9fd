package findings

import (
	"regexp"
	"strings"

	"mirrorsim/scenarios/format"
)

// paragraphLabel matches the start of each paragraph, except the first.
var paragraphLabel = regexp.MustCompile(`\n(Finding|Note|Runs|Trunk|Workaround|Workaround tested|Workaround details|` +
	`Steps|Observed|Options|Rules|Costs|Alternative|Tested|Tested in part|Related):[ \n]`)

// Outline returns the first paragraph, which has no label.
func Outline(s *format.Scenario) string { return paragraphLabel.Split(s.Story, 2)[0] }

// Paragraph returns the text from a label up to the next one, or "" if the comment lacks that label.
func Paragraph(s *format.Scenario, label string) string {
	texts := paragraphLabel.Split(s.Story, -1)
	for i, match := range paragraphLabel.FindAllStringSubmatch(s.Story, -1) {
		if match[1] == label {
			return strings.TrimSpace(texts[i+1])
		}
	}
	return ""
}

// Options returns every option that the fix of a root cause needs, starting with its own. A variant has none.
func Options(s *format.Scenario) (options []format.Set) {
	for option := range strings.FieldsSeq(Paragraph(s, "Options")) {
		key, token, _ := strings.Cut(option, "=")
		options = append(options, format.Set{Key: key, Token: token})
	}
	return options
}
