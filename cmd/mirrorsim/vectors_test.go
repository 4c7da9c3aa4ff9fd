package main

import (
	"encoding/json"
	"maps"
	"slices"
	"strings"
	"testing"
)

// vectorKeys returns the keys of the vectors as dotted paths that start with the rule. Every line must be a vector of version 1,
// which has no schema key: a port fails on a line whose rule it does not know.
func vectorKeys(t *testing.T, vectors string) map[string]bool {
	t.Helper()
	keys := map[string]bool{}
	for line := range strings.Lines(vectors) {
		var vector map[string]any
		noError(t, json.Unmarshal([]byte(line), &vector))
		rule, _ := vector["rule"].(string)
		if rule == "" || vector["schema"] != nil {
			t.Fatalf("not a vector of version 1: %s", line)
		}
		addKeys(keys, rule, vector)
	}
	return keys
}

func addKeys(keys map[string]bool, path string, value any) {
	keys[path] = true
	switch value := value.(type) {
	case map[string]any:
		for key, member := range value {
			addKeys(keys, path+"."+key, member)
		}
	case []any:
		for _, element := range value {
			addKeys(keys, path+"[]", element)
		}
	}
}

// Rules and keys may be added, but none is removed. Package vectors checks the results of the same fixture.
func TestStoredVectorKeysExist(t *testing.T) {
	sweeps(t)
	code, out, diag := command("vectors")
	if code != 0 {
		t.Fatalf("exit %d\n%s", code, diag)
	}
	released, printed := vectorKeys(t, storedText(t, storedFbba4b36+"vectors.jsonl.gz")), vectorKeys(t, out)
	for _, key := range slices.Sorted(maps.Keys(released)) {
		if !printed[key] {
			t.Errorf("%s is no longer printed", key)
		}
	}
}
