package child

import (
	"bytes"
	"encoding/json"
	"os"
	"slices"
	"testing"

	"mirrorsim/model/leader"
)

// storedLines returns the lines that one side wrote in the transcript of protocol version 1: ">" is the host and "<" the child.
func storedLines(side string) (lines [][]byte) {
	for line := range bytes.Lines(must(os.ReadFile("../../testdata/bc75bc2a/leader-transcript.txt"))) {
		if text, ok := bytes.CutPrefix(line, []byte(side+" ")); ok {
			lines = append(lines, text)
		}
	}
	return lines
}

// The host may add keys to an input, but every released key is still written, with the same value.
func TestStoredInputsAreStillWritten(t *testing.T) {
	lines := storedLines(">")
	if string(lines[0]) != hello+"\n" {
		t.Errorf("the handshake is %s, and was %s", hello, lines[0])
	}
	for _, line := range lines[1:] {
		var r struct {
			Seq   uint64
			Slot  int
			Input leader.Input
		}
		if err := json.Unmarshal(line, &r); err != nil {
			t.Fatalf("%v in %s", err, line)
		}
		written := header{r.Seq, r.Slot}.appendLine(nil, must(json.Marshal(&r.Input)))
		if !extends(parsed(t, written), parsed(t, line)) {
			t.Errorf("an input has changed:\nrelease: %snow:     %s", line, written)
		}
	}
}

// Package host checks that the commands of the same answers are still legal.
func TestStoredAnswersAreStillAccepted(t *testing.T) {
	for _, line := range storedLines("<")[1:] {
		if _, err := decode(line); err != nil {
			t.Errorf("%v in %s", err, line)
		}
	}
}

func parsed(t *testing.T, line []byte) (value any) {
	t.Helper()
	d := json.NewDecoder(bytes.NewReader(line))
	d.UseNumber()
	if err := d.Decode(&value); err != nil {
		t.Fatalf("%v in %s", err, line)
	}
	return value
}

// extends reports whether two JSON values are equal, apart from keys that only got has.
func extends(got, stored any) bool {
	switch stored := stored.(type) {
	case map[string]any:
		object, ok := got.(map[string]any)
		for key, want := range stored {
			if member, found := object[key]; !found || !extends(member, want) {
				return false
			}
		}
		return ok
	case []any:
		list, ok := got.([]any)
		return ok && slices.EqualFunc(list, stored, extends)
	}
	return got == stored
}
