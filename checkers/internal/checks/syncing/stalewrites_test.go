package syncing_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	. "mirrorsim/checkers/internal/checks/checktest"
	"mirrorsim/checkers/ledger"
	"mirrorsim/checkers/property"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// A sync copies a value and then its successor. A delayed write restores the first one, and no later sync repairs that.
func TestAStaleWriteIsASecondViolationOnlyIfItLasts(t *testing.T) {
	topology := TwoClusters
	topology.MetadataRefresh = 60 * id.Second
	topology.Sync = []ledger.SyncLists{{Cluster: ClusterB, Mirror: MirrorM, Acls: []ledger.SyncedAcl{{Word: aclOfGroup}}}}
	for _, c := range []struct {
		name    string
		write   func(b *syncing, log id.Node, version int64, by id.Mirror)
		overdue string // words of the second violation
	}{
		{"config", func(b *syncing, log id.Node, version int64, by id.Mirror) {
			b.sets(log, record.RetentionMs, version, by)
		}, "but on the destination"},
		{"ACL", func(b *syncing, log id.Node, version int64, by id.Mirror) {
			b.acl(log, aclOfGroup, version == 1, by)
		}, "is not synced"},
	} {
		for laterSyncs, wantOverdue := range map[int]bool{0: false, 1: false, 4: true} {
			t.Run(fmt.Sprintf("%s, %d syncs later", c.name, laterSyncs), func(t *testing.T) {
				b := &syncing{now: id.Second}
				b.Boot()
				b.desires(record.WantMirroring, false)
				for _, version := range []int64{1, 2} {
					c.write(b, ALog, version, 0)
					c.write(b, BLog, version, MirrorM)
				}
				b.wait(9)
				c.write(b, BLog, 1, MirrorM)
				b.wait(laterSyncs)

				violations := b.Verdict(t, topology, property.MetadataSync).Violations
				reports := func(words string) bool {
					return slices.ContainsFunc(violations, func(v property.Violation) bool { return strings.Contains(v.Sentence, words) })
				}
				if !reports("had already applied newer metadata") || reports(c.overdue) != wantOverdue {
					t.Errorf("got %v; want the stale write, and an overdue sync: %t", violations, wantOverdue)
				}
			})
		}
	}
}
