package runbooktest

import (
	"testing"

	"mirrorsim/model/id"
)

func TestOracleErasesSkipWithItsCopy(t *testing.T) {
	mirroring := step{production: "A", current: []string{"A", "B"}}
	promoted := step{production: "B", current: []string{"B"}}
	deleted := step{production: "A", current: []string{"A"}, dropsCopy: "B"}
	for _, c := range []struct {
		name    string
		steps   []step
		skipped bool
	}{
		{"the copy remains", []step{mirroring}, true},
		{"the copy is deleted", []step{deleted}, false},
		{"the copy is deleted after it was in production", []step{promoted, deleted}, true},
	} {
		const clusterB = id.Cluster(1)
		o := newOracle()
		o.names = &id.Names{Clusters: []string{"A", "B"}}
		o.records = []*sentRecord{{serial: 1}}
		o.beginStep(mirroring)
		g := o.group("g")
		o.moved(g, o.records[0].partition, clusterB, 0)
		o.moved(g, o.records[0].partition, clusterB, 1)
		delete(g.positions, clusterB)
		for _, s := range c.steps {
			o.beginStep(s)
		}
		if got := g.skipped(1); got != c.skipped {
			t.Errorf("%s: skipped = %t, want %t", c.name, got, c.skipped)
		}
	}
}
