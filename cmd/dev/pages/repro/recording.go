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

// A recording has one or more runs. Each is a line with the digest of the commands, followed by everything that they printed.
//
//go:embed recorded
var recordings embed.FS

func recordingPath(finding string) string { return "recorded/" + finding + ".txt" }

// Recorded reports whether a finding's steps have been run on Kafka.
func Recorded(finding string) bool {
	_, err := recordings.ReadFile(recordingPath(finding))
	return err == nil
}

// Recording is the runs of a finding's steps on Kafka.
type Recording struct {
	Version, Commit string // as the brokers logged them
	Result          string // the first run's output after the result marker, without stack frames
	Runs            int
	Flawed          int // the runs that show the flaw; the others show the result of the fix
}

// Recording returns the stored runs of a finding's steps. It fails if other commands ran, or if a run shows neither the flaw nor its fix.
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
	runs, current := strings.CutPrefix(text, s.header())
	if !current {
		return nil, errors.New("the commands have changed since they ran")
	}
	var r Recording
	for output := range strings.SplitSeq(runs, s.header()) {
		if err := s.addRun(&r, output); err != nil {
			return nil, fmt.Errorf("run %d: %w", r.Runs+1, err)
		}
	}
	return &r, nil
}

func (s *Steps) addRun(r *Recording, output string) error {
	setup, result, finished := strings.Cut(output, "\n"+resultMarker+"\n")
	version := versionLines.FindStringSubmatch(output)
	switch got := s.pattern.FindAllString(result, -1); {
	case !finished || version == nil || strings.Contains(output, "gave up waiting"):
		return errors.New("it did not complete every step")
	case toolError.MatchString(setup):
		return fmt.Errorf("a step failed: %s", toolError.FindString(setup))
	case r.Runs > 0 && version[2] != r.Commit:
		return fmt.Errorf("it ran on %s, and the first on %s", version[2], r.Commit)
	case slices.Equal(got, s.flawed):
		r.Flawed++
	case s.fixed == nil || !slices.Equal(got, s.fixed):
		return fmt.Errorf("the result is %q, but with the flaw it would be %q", got, s.flawed)
	}
	if r.Runs++; r.Runs == 1 {
		r.Version, r.Commit, r.Result = version[1], version[2], stackFrame.ReplaceAllString(result, "")
	}
	return nil
}
