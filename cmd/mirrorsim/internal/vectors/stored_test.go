package vectors

import (
	"compress/gzip"
	"io"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/go-json-experiment/json"
)

// Every released vector still parses, and the rules give its results. Unlike the pinned hash, the fixture is never updated.
func TestStoredVectorsKeepTheirResults(t *testing.T) {
	const released = 20274
	byName, failed, count := rulesByName(), map[string]bool{}, 0
	for line := range strings.Lines(gunzip(t, "../../testdata/fbba4b36/vectors.jsonl.gz")) {
		count++
		var stored map[string]any
		if err := json.Unmarshal([]byte(line), &stored); err != nil {
			t.Fatal(err)
		}
		name, _ := stored["rule"].(string)
		if byName[name] == nil {
			t.Fatalf("no rule for %s", line)
		}
		if failed[name] { // one failure per rule is enough
			continue
		}
		computed, err := byName[name].recompute(line)
		var got any
		if err == nil {
			err = json.Unmarshal(computed, &got)
		}
		if err != nil {
			t.Errorf("%v in %s", err, line)
			failed[name] = true
		} else if !extends(got, stored) {
			t.Errorf("%s has changed:\nrelease: %snow:     %s", stored["name"], line, computed)
			failed[name] = true
		}
	}
	if count != released {
		t.Errorf("read %d vectors, want %d", count, released)
	}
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

func gunzip(t *testing.T, path string) string {
	t.Helper()
	file, err := os.Open(path)
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = file.Close() }()
	z, err := gzip.NewReader(file)
	if err != nil {
		t.Fatal(err)
	}
	text, err := io.ReadAll(z)
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}
