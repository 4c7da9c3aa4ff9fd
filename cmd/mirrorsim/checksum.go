package main

import (
	"fmt"
	"hash/crc32"
	"io"
	"regexp"
	"strconv"

	"mirrorsim/scenarios/format"
)

// Users edit the scenarios that mirrorsim writes, and keep their names and headers. So such a file ends in a checksum.

var checksumLine = regexp.MustCompile(`(?m)^# mirrorsim checksum .*\n?`)

// withChecksum returns the text of a scenario with its checksum as the last line, in place of any other.
func withChecksum(scenario string) string {
	scenario = checksumLine.ReplaceAllString(scenario, "")
	return fmt.Sprintf("%s# mirrorsim checksum %08x: once this file is edited, no output replaces it.\n",
		scenario, crc32.ChecksumIEEE([]byte(scenario)))
}

// isUneditedScenario reports whether the content is a scenario as mirrorsim wrote it.
func isUneditedScenario(content io.Reader) (bool, error) {
	const maxScenarioBytes = 64 << 20
	data, err := io.ReadAll(io.LimitReader(content, maxScenarioBytes))
	if err != nil {
		return false, err
	}
	text := string(data)
	if checksumLine.MatchString(text) {
		return text == withChecksum(text), nil
	}
	return agreesWithHeader(text), nil
}

// searchHeader matches the comment and the name that a search gives to a scenario.
var searchHeader = regexp.MustCompile(`\A(?:#.*\n)*(?:` +
	`# Shrunk in .* to (\d+) steps? and (\d+) perturbations?\.\n(?:#.*\n)*scenario \S+-shrunk|` + // shrink, explain and sweep
	`# Found by exploring .*\n#.*\nscenario \S+-explored` + // explore
	`)\n`)

// agreesWithHeader judges a scenario without a checksum, as earlier releases wrote them. It must have the header of a search and
// the canonical form. A minimized one must also have the size that its header states, and no closing comment.
// An edit that keeps all of these goes unnoticed.
func agreesWithHeader(text string) bool {
	header := searchHeader.FindStringSubmatch(text)
	if header == nil {
		return false
	}
	s, err := format.Parse("", []byte(text))
	if err != nil || string(s.AppendText(nil)) != text {
		return false
	}
	steps, perturbations := header[1], header[2]
	if steps == "" {
		return true
	}
	return steps == strconv.Itoa(len(s.Unroll())-1) && perturbations == strconv.Itoa(len(s.Schedule)) && s.EndNote == ""
}
