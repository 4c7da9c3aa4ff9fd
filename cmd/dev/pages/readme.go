package pages

import (
	"errors"
	"fmt"
	"regexp"

	"mirrorsim/model/protocol"
)

var (
	readmeTable = regexp.MustCompile(`(?s)(\n## What it has found\n.*?\n)(?:\|[^\n]*\n)+`)
	readmeCount = regexp.MustCompile("\\d+ of `start-stop`'s \\d+ decisions are our interpretation")
)

// readme returns the README with the current ranking in the table under "What it has found", and the current count of interpretations.
func readme(old string) (string, error) {
	table, err := renderRanking("readme")
	if err != nil {
		return "", err
	}
	match := readmeTable.FindStringSubmatchIndex(old)
	if match == nil {
		return "", errors.New(`the README has no table under "What it has found"`)
	}
	return withInterpretations(old[:match[3]] + table + old[match[1]:])
}

// withInterpretations updates the sentence that says how many decisions of start-stop are our interpretation.
func withInterpretations(readme string) (string, error) {
	if !readmeCount.MatchString(readme) {
		return "", fmt.Errorf("no line of the README matches %q", readmeCount)
	}
	interpreted := 0
	for _, revision := range protocol.Revisions() {
		for _, choice := range revision.Changes {
			if revision.Name == "start-stop" && choice.Mark == protocol.Reading {
				interpreted++
			}
		}
	}
	sentence := fmt.Sprintf("%d of `start-stop`'s %d decisions are our interpretation", interpreted, len(protocol.Decisions()))
	return readmeCount.ReplaceAllLiteralString(readme, sentence), nil
}
