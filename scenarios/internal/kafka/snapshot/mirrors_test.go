package snapshot

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

const (
	toolRow   = `{"mirror":"dr","topic":"orders","partition":0,"state":"MIRRORING"}`
	sortedRow = `{"destinationOffset":10,"lag":0,"mirror":"dr","partition":1,"sourceOffset":10,"state":"PAUSED","topic":"orders"}`
)

// readStates returns the mirror states in a file, or the error.
func readStates(t *testing.T, text string) string {
	path := filepath.Join(t.TempDir(), "mirrors.json")
	if err := os.WriteFile(path, []byte(text), 0o644); err != nil {
		t.Fatal(err)
	}
	c, err := ReadSaved([]string{path})
	if err != nil {
		return err.Error()
	}
	return fmt.Sprint(c.States)
}

func TestJSONIsRecognisedByStructure(t *testing.T) {
	list := "[" + sortedRow + "," + toolRow + "]"
	indented := strings.NewReplacer("[", "[\n  ", "{", "{\n    ", ",", ",\n    ", ":", ": ", "}", "\n  }", "]", "\n]\n").Replace(list)
	for name, text := range map[string]string{
		"as printed":       "[" + toolRow + "," + sortedRow + "]",
		"sorted":           list,
		"indented":         indented,
		"CRLF":             strings.ReplaceAll(indented, "\n", "\r\n"),
		"pasted":           strings.ReplaceAll(indented, " ", "\u00a0"),
		"coloured":         strings.ReplaceAll(indented, "{", "\x1b[1;39m{\x1b[0m"),
		"a nested value":   strings.Replace(list, "{", `{"a":{"b":[{"c":"}"}]},`, 1),
		"a terminal":       "$ kafka-cluster-mirrors.sh\n[2026-07-01 10:00:00] WARN slow\n" + list + "$ ",
		"several commands": "[][" + sortedRow + "][][" + toolRow + "]",
	} {
		if got := readStates(t, text); got != "map[orders-0:{dr MIRRORING } orders-1:{dr PAUSED }]" {
			t.Errorf("%s: %s", name, got)
		}
	}
	for _, empty := range []string{"[]", "[ ]\n", "[\n]\n"} {
		if got := readStates(t, empty); got != "map[]" {
			t.Errorf("%q: %s", empty, got)
		}
	}
}

func TestOtherJSONIsRefused(t *testing.T) {
	for _, c := range []struct{ text, want string }{
		{`[{"topic":"orders","partition":0}]`, "not the output of a known tool"},
		{`[{"name":"mirror","tags":{"mirror":"dr"}}]`, "not the output of a known tool"},
		{"[\n" + sortedRow + ",\n" + `{"mirror":"dr","partition":2}]`, "mirrors.json:3: expected a mirror, a topic and a state"},
		{"[\n" + sortedRow[:60], "mirrors.json:2: unexpected EOF"},
		{"[\n" + sortedRow, "mirrors.json:2: "},
	} {
		if got := readStates(t, c.text); !strings.Contains(got, c.want) {
			t.Errorf("got %s, want %q", got, c.want)
		}
	}
}
