package host

import (
	"bytes"
	"encoding/json"
	"os"
	"testing"

	"mirrorsim/model/leader"
)

// storedLines decodes the lines that one side wrote after the handshake, in the transcript of protocol version 1. ">" is the host and "<"
// the child.
func storedLines[T any](t *testing.T, side string) (values []T) {
	t.Helper()
	transcript, err := os.ReadFile("../../../../cmd/mirrorsim/testdata/bc75bc2a/leader-transcript.txt")
	if err != nil {
		t.Fatal(err)
	}
	for line := range bytes.Lines(transcript) {
		if text, ok := bytes.CutPrefix(line, []byte(side+" ")); ok {
			var value T
			if err := json.Unmarshal(text, &value); err != nil {
				t.Fatalf("%v in %s", err, line)
			}
			values = append(values, value)
		}
	}
	return values[1:]
}

func TestStoredCommandsAreStillLegal(t *testing.T) {
	const releasedKinds = 19
	kinds := map[leader.Kind]bool{}
	for _, out := range storedLines[leader.Output](t, "<") {
		if err := checkOutput(&out); err != nil {
			t.Errorf("%v in %+v", err, out)
		}
		for _, c := range out.Commands {
			kinds[c.Kind] = true
		}
	}
	if len(kinds) != releasedKinds {
		t.Errorf("the transcript has %d kinds of command, want %d", len(kinds), releasedKinds)
	}
}
