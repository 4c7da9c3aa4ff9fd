package repro

import (
	"crypto/sha256"
	"embed"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
)

// A recording is a line with the digest of the commands that ran, followed by everything that they printed.
//
//go:embed recorded
var recordings embed.FS

func recordingPath(finding string) string { return "recorded/" + finding + ".txt" }

// Recorded reports whether a finding's steps have been run on Kafka.
func Recorded(finding string) bool {
	_, err := recordings.ReadFile(recordingPath(finding))
	return err == nil
}

// Recording is the run of a finding's steps on Kafka.
type Recording struct {
	Version, Commit string // as the brokers logged them
	Result          string // the output that shows the flaw, without stack frames
}

// Recording returns the stored run of a finding's steps. It fails if other commands ran, or if the run does not show the flaw.
func (s *Steps) Recording(finding string) (*Recording, error) {
	text, err := recordings.ReadFile(recordingPath(finding))
	if err != nil {
		return nil, err
	}
	r, err := s.parseRecording(string(text))
	if err != nil {
		return nil, fmt.Errorf("%s: %w; see package repro to record it again", recordingPath(finding), err)
	}
	return r, nil
}

func (s *Steps) header() string {
	return fmt.Sprintf("commands %x\n", sha256.Sum256([]byte(Preamble+s.Block)))
}

var (
	versionLines = regexp.MustCompile(`Kafka version: (\S+)\nKafka commitId: (\S+)`)
	toolError    = regexp.MustCompile(`.*(Error|Exception).*`)
	stackFrame   = regexp.MustCompile(`(?m)^\t(at |\.\.\. ).*\n`)
)

func (s *Steps) parseRecording(text string) (*Recording, error) {
	output, current := strings.CutPrefix(text, s.header())
	setup, result, finished := strings.Cut(output, "\n"+resultMarker+"\n")
	version := versionLines.FindStringSubmatch(output)
	switch got := s.pattern.FindAllString(result, -1); {
	case !current:
		return nil, errors.New("the commands have changed since they ran")
	case !finished || version == nil || strings.Contains(output, "gave up waiting"):
		return nil, errors.New("the run did not complete every step")
	case toolError.MatchString(setup):
		return nil, fmt.Errorf("a step failed: %s", toolError.FindString(setup))
	case !slices.Equal(got, s.flawed):
		return nil, fmt.Errorf("the result is %q, but with the flaw it would be %q", got, s.flawed)
	}
	return &Recording{version[1], version[2], stackFrame.ReplaceAllString(result, "")}, nil
}
