package planwriter_test

import (
	"strings"
	"testing"

	"mirrorsim/scenarios/plan"
)

// The output was saved from showuon/kafka d9454425e8, with 18 partitions, before and after the source was killed.
func TestSavedOutputOfTheDecemberPrototype(t *testing.T) {
	sourceDead := saved(t, "december-source-dead", "")
	sourceDead.Source = nil
	for name, c := range map[string]struct {
		options plan.ImportOptions
		states  map[string]int
	}{
		"mirroring":   {saved(t, "december-mirroring", ""), map[string]int{"MIRRORING": 18}},
		"source dead": {sourceDead, map[string]int{"STOPPED": 6, "FAILED": 9, "PAUSED": 3}},
	} {
		t.Run(name, func(t *testing.T) {
			text := imported(t, c.options)
			for state, want := range c.states {
				if got := strings.Count(text, " state: "+state+"\n"); got != want {
					t.Errorf("%d partitions are %s, want %d:\n%s", got, state, want, text)
				}
			}
			contains(t, text, `forward: {name: "m", from: source, to: mirror}`, `"g":`)
			if _, err := plan.Parse("imported.yaml", []byte(text)); err != nil {
				t.Error(err)
			}
		})
	}
}
