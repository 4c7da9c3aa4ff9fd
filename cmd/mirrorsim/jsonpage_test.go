package main

import (
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"mirrorsim/scenarios/audit"
	"mirrorsim/scenarios/brokers"
	"mirrorsim/scenarios/explore"
	"mirrorsim/scenarios/plan"
	"mirrorsim/scenarios/report"
	"mirrorsim/scenarios/shrink"
	"mirrorsim/scenarios/sweep"
)

// schemas are the types that --json prints, by the NAME in mirrorsim.NAME/1.
var schemas = map[string]any{
	"audit": audit.Report{}, "check": report.HistoryReport{}, "compare": sweep.DesignComparison{}, "doom": shrink.DoomReport{},
	"error": errorReport{}, "explore": explore.ExploreReport{},
	"import": plan.ImportReport{}, "plan": plan.PlanReport{}, "protocols": protocolsReport{}, "run": runJSON{},
	"scenarios": listing{}, "shrink": shrunkReport{}, "states": report.StateMachine{}, "sweep": sweep.SweepReport{},
	"verify": verified{}, "explain": explainReport{}, "brokers": brokers.Report{},
}

// jsonKeys returns the keys of a type as dotted paths. An optional key ends in a question mark.
func jsonKeys(t reflect.Type, prefix string, outer ...reflect.Type) (keys []string) {
	if slices.Contains(outer, t) {
		return nil // a recursive type
	}
	switch t.Kind() {
	case reflect.Pointer, reflect.Slice, reflect.Array, reflect.Map:
		return jsonKeys(t.Elem(), prefix, outer...)
	case reflect.Struct:
		for _, f := range reflect.VisibleFields(t) {
			name, option, _ := strings.Cut(f.Tag.Get("json"), ",")
			if name == "" || name == "-" {
				continue
			}
			key := prefix + name
			if strings.HasPrefix(option, "omit") {
				key += "?"
			}
			keys = append(append(keys, key), jsonKeys(f.Type, prefix+name+".", append(outer, t)...)...)
		}
	}
	return keys
}

// Each line of the fixture is an object's path and its released keys. No key may disappear or become optional.
func TestReleasedJSONKeysExist(t *testing.T) {
	var keys []string
	for name, value := range schemas {
		keys = append(keys, jsonKeys(reflect.TypeOf(value), name+".")...)
	}
	for line := range strings.Lines(contentOf(t, "testdata/json-keys.txt")) {
		object, released, _ := strings.Cut(line, ": ")
		for key := range strings.FieldsSeq(released) {
			if path := object + "." + key; !slices.Contains(keys, path) && !slices.Contains(keys, strings.TrimSuffix(path, "?")) {
				t.Errorf("%s is missing or has become optional", path)
			}
		}
	}
}

func TestPagesJSON(t *testing.T) {
	want := "\n| Name | Go type |\n|---|---|\n"
	for _, name := range slices.Sorted(maps.Keys(schemas)) {
		want += fmt.Sprintf("| %s | `%T` |\n", name, schemas[name])
	}
	wantGenerated(t, "../../docs/file-formats.md", "", want)
}

// wantGenerated checks the first generated block after a heading of a page, or rewrites it under -update.
func wantGenerated(t *testing.T, path, heading, want string) {
	t.Helper()
	const begin, end = "<!-- generated: go test ./cmd/mirrorsim -run Pages -update -->\n", "\n<!-- end of generated -->"
	above, section, _ := strings.Cut(contentOf(t, path), heading)
	head, rest, _ := strings.Cut(section, begin)
	got, tail, ok := strings.Cut(rest, end)
	if *update && ok {
		saveAs(t, path, above+heading+head+begin+want+end+tail)
	} else if d := cmp.Diff(want, got); d != "" {
		t.Errorf("%s is out of date; run this test with -update:\n%s", path, d)
	}
}
