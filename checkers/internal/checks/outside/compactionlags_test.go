package outside_test

import (
	"bytes"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/record"
)

// The read-back may lack a source's value only if it conflicts with a compaction lag that the mirror excludes.
func TestExcludedCompactionLag(t *testing.T) {
	text, err := os.ReadFile("../../../../scenarios/corpus/excluded-compaction-lag-conflicts.scn")
	if err != nil {
		t.Fatal(err)
	}
	mirroring, _, _ := bytes.Cut(text, []byte("stop t in B/m"))
	file := filepath.Join(t.TempDir(), "lags.scn")
	if err := os.WriteFile(file, append(mirroring, "after 30s live read-back\n"...), 0o600); err != nil {
		t.Fatal(err)
	}
	for name, falsify := range map[string]func(r *run){
		"not excluded": func(r *run) { r.Mirrors[0].ExcludedConfigs[record.MinCompactionLagMs] = false },
		"no conflict": func(r *run) {
			for _, e := range r.configs(record.MinCompactionLagMs) {
				edit(e, func(x *typed.ConfigValue) { x.Value = 3000 })
			}
		},
		"another value is skipped": func(r *run) {
			for _, e := range r.configs(record.RetentionMs) {
				drop(e)
			}
		},
	} {
		t.Run(name, func(t *testing.T) {
			r := playFile(t, file, "")
			falsify(r)
			r.anomaly(t, "unsynced-config")
		})
	}
}

// configs returns the destination's answers about config k.
func (r *run) configs(k record.ConfigKey) []*event.Event {
	return slices.DeleteFunc(r.find(event.ConfigValue, "b-admin"), func(e *event.Event) bool { return typed.AsConfigValue(e).Config != k })
}
