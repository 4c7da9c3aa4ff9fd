package pages

import (
	"regexp"
	"strings"
)

// paragraphLabel matches the start of each paragraph of a finding's opening comment, except the first. Package findings describes them.
var paragraphLabel = regexp.MustCompile(`\n(Finding|Note|Rules|Alternative|Tested|Related):[ \n]`)

// paragraph returns the text from a label up to the next one, or "" if the comment lacks that label.
func (e *entry) paragraph(label string) string {
	texts := paragraphLabel.Split(e.Story, -1)
	for i, match := range paragraphLabel.FindAllStringSubmatch(e.Story, -1) {
		if match[1] == label {
			return strings.TrimSpace(texts[i+1])
		}
	}
	return ""
}

// Outline says what the scenario does.
func (e *entry) Outline() string { return paragraphLabel.Split(e.Story, 2)[0] }

// Explanation states the flaw.
func (e *entry) Explanation() string { return e.paragraph("Finding") }

// Note has the limits of the evidence and other details, which only the finding's own page prints. It may be empty.
func (e *entry) Note() string { return e.paragraph("Note") }

// Rules lists every rule of the fix, each with the function of the model that applies it.
func (e *entry) Rules() string { return e.paragraph("Rules") }

// Alternative describes a fix that needs no upgrade of the other nodes. It may be empty.
func (e *entry) Alternative() string { return e.paragraph("Alternative") }

// Tested describes the runs of the fix on patched brokers. It is empty if the fix ran in the model only.
func (e *entry) Tested() string { return e.paragraph("Tested") }

// Related describes another bug in the same code, which the model does not have. It may be empty.
func (e *entry) Related() string { return e.paragraph("Related") }
