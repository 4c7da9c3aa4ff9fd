package syncing_test

import (
	"slices"
	"testing"

	. "mirrorsim/checkers/internal/checks/checktest"
	"mirrorsim/checkers/ledger"
	"mirrorsim/checkers/property"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// Two mirrors into B include one ACL: m from A, of t, and n from C, of u.
func TestAclsOfTwoMirrors(t *testing.T) {
	const mirrorN, clusterC, cLog id.Mirror = 2, 2, 11
	top, names := TwoClusters, *TwoClusters.Names
	names.Clusters, names.Nodes = append(slices.Clip(names.Clusters), "C"), append(slices.Clip(names.Nodes), "c-log")
	names.Mirrors, names.Acls = []string{"", "m", "n"}, map[uint64]string{aclOfGroup: "group:g alice read"}
	top.Cluster, top.Names, top.MetadataRefresh = append(slices.Clip(top.Cluster), id.Cluster(clusterC)), &names, 60*id.Second
	included := []ledger.SyncedAcl{{Word: aclOfGroup}}
	top.Sync = []ledger.SyncLists{{Cluster: ClusterB, Mirror: MirrorM, Acls: included}, {Cluster: ClusterB, Mirror: mirrorN, Acls: included}}
	u := id.Partition{Topic: id.NewTopic(id.Cluster(clusterC), 1)}
	for _, c := range []struct {
		name, why string
		want      property.Status
		write     func(b *syncing)
	}{
		{"they undo each other's writes", "mirrors m and n of B both include ACL group:g alice read, and their sources disagree on it",
			property.NotPromised, func(b *syncing) {
				b.acl(ALog, aclOfGroup, true, 0)
				for range 9 {
					b.acl(BLog, aclOfGroup, true, MirrorM)
					b.wait(1)
					b.acl(BLog, aclOfGroup, false, mirrorN)
					b.wait(1)
				}
			}},
		{"their sources agree", "", property.Holds, func(b *syncing) {
			b.acl(ALog, aclOfGroup, true, 0)
			b.acl(id.Node(cLog), aclOfGroup, true, 0)
			b.acl(BLog, aclOfGroup, true, MirrorM)
			b.wait(9)
		}},
		{"their sources agree, and it does not come", "", property.Violated, func(b *syncing) {
			b.acl(ALog, aclOfGroup, true, 0)
			b.acl(id.Node(cLog), aclOfGroup, true, 0)
			b.wait(9)
		}},
		{"the other's source has changed since", "", property.Holds, func(b *syncing) {
			b.acl(ALog, aclOfGroup, true, 0)
			b.acl(id.Node(cLog), aclOfGroup, true, 0)
			b.acl(BLog, aclOfGroup, true, MirrorM)
			b.acl(id.Node(cLog), aclOfGroup, false, 0)
			b.acl(BLog, aclOfGroup, false, mirrorN)
		}},
		{"their sources agree, and one undoes the other's write from stale metadata", "", property.Holds, func(b *syncing) {
			b.acl(ALog, aclOfGroup, true, 0)
			b.acl(id.Node(cLog), aclOfGroup, true, 0)
			b.acl(BLog, aclOfGroup, true, MirrorM)
			b.acl(BLog, aclOfGroup, false, mirrorN)
		}},
		{"the other mirrors nothing any more", "", property.Holds, func(b *syncing) {
			b.acl(ALog, aclOfGroup, true, 0)
			b.acl(BLog, aclOfGroup, true, MirrorM)
			b.desires(record.WantStopped, false)
			b.acl(BLog, aclOfGroup, false, mirrorN)
			b.wait(9)
		}},
	} {
		t.Run(c.name, func(t *testing.T) {
			b := &syncing{now: id.Second}
			b.Boot()
			b.On(BLog, typed.MirrorCreated{Mirror: mirrorN, Source: id.Cluster(clusterC)})
			b.desires(record.WantMirroring, false)
			b.emits(BLog, typed.IntentChanged{Topic: u.Topic, Mirror: mirrorN, Desired: record.WantMirroring})
			c.write(b)
			if v := b.Verdict(t, top, property.MetadataSync); v.Status != c.want || v.Why != c.why {
				t.Errorf("%v because %q, want %v because %q: %v", v.Status, v.Why, c.want, c.why, v.Violations)
			}
		})
	}
}
