package syncing_test

import (
	"strings"
	"testing"

	. "mirrorsim/checkers"
	. "mirrorsim/checkers/internal/checks/checktest"
	"mirrorsim/checkers/ledger"
	"mirrorsim/checkers/property"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// A source's value is not due only while it conflicts with a compaction lag that the mirror excludes. The source's maximum is 5, and
// the sync copies nothing.
func TestExcludedCompactionLag(t *testing.T) {
	const minimum, missing = record.MinCompactionLagMs, "max.compaction.lag.ms"
	for _, c := range []struct {
		name             string
		excluded         bool
		own              int64 // the copy's minimum
		retention        bool  // the source has retention.ms too
		then             func(b *syncing)
		synced, promoted string // the config that each property misses
	}{
		{name: "conflict", excluded: true, own: 9},
		{name: "another value is skipped", excluded: true, own: 9, retention: true, synced: "retention.ms", promoted: "retention.ms"},
		{name: "no conflict", excluded: true, own: 5, synced: missing, promoted: missing},
		{name: "not excluded", own: 9, synced: missing, promoted: missing},
		{name: "the conflict has just ended", excluded: true, own: 9, then: func(b *syncing) {
			b.deletes(BLog, minimum, 0)
			b.sets(BLog, minimum, 1, 0)
			b.wait(1)
		}},
		{name: "the conflict ended long ago", excluded: true, own: 9, synced: missing, then: func(b *syncing) {
			b.deletes(BLog, minimum, 0)
			b.wait(4)
		}},
		{name: "a change ends no conflict", excluded: true, own: 5, synced: missing, promoted: missing, then: func(b *syncing) {
			b.sets(BLog, minimum, 1, 0)
		}},
	} {
		t.Run(c.name, func(t *testing.T) {
			b := &syncing{now: id.Second}
			b.Boot()
			b.sets(BLog, minimum, c.own, 0)
			b.sets(ALog, maximumLag(), 5, 0)
			if c.retention {
				b.sets(ALog, record.RetentionMs, 5, 0)
			}
			b.now += 60 * id.Second
			b.desires(record.WantMirroring, false)
			b.Store(ClusterB, record.Preparing)
			b.Store(ClusterB, record.Mirroring)
			b.wait(9)
			if c.then != nil {
				c.then(b)
			}
			b.desires(record.WantStopped, false)
			lists := ledger.SyncLists{Cluster: ClusterB, Mirror: MirrorM}
			lists.Excluded[minimum] = c.excluded
			wantMissing(t, b, lists, property.MetadataSync, c.synced)
			wantMissing(t, b, lists, property.PromotedConfigs, c.promoted)
		})
	}
}

// wantMissing requires that b's history violates p for that config, or not at all if config is "".
func wantMissing(t *testing.T, b *syncing, lists ledger.SyncLists, p property.ID, config string) {
	t.Helper()
	top := TwoClusters
	top.MetadataRefresh, top.Sync = 60*id.Second, []ledger.SyncLists{lists}
	s, err := NewSuite(top, p.String())
	if err != nil {
		t.Fatal(err)
	}
	for i := range b.Events {
		s.Observe(&b.Events[i])
	}
	s.Finish()
	found := s.Verdicts()[0].Violations
	if (len(found) > 0) != (config != "") || len(found) > 0 && !strings.Contains(found[0].Sentence, config) {
		t.Errorf("%s: violations %v, want %q", p, found, config)
	}
}
