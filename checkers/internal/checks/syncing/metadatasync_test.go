package syncing_test

import (
	"strings"
	"testing"

	. "mirrorsim/checkers"
	. "mirrorsim/checkers/internal/checks/checktest"
	"mirrorsim/checkers/ledger"
	"mirrorsim/checkers/property"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// The ACL bindings of these tests: about t, about a group, and one that no list includes.
const (
	aclOfT uint64 = iota + 1
	aclOfGroup
	aclOfNone
)

// syncing writes a history of mirror-wide work over the topic t of B, which mirrors A, by a clock of its own.
type syncing struct {
	Builder
	now id.Duration
}

func (b *syncing) emits(n id.Node, x typed.Event) {
	b.On(n, x).At = b.now
}

// wait lets time pass, in which n passes are done.
func (b *syncing) wait(n int) {
	for range n {
		b.passes(60 * id.Second)
	}
}

// passes has a pass be done after that time.
func (b *syncing) passes(after id.Duration) {
	b.now += after
	b.emits(B0, typed.MirrorSynced{Mirror: MirrorM, Source: A0})
}

func (b *syncing) sets(n id.Node, k record.ConfigKey, value int64, m id.Mirror) {
	b.emits(n, typed.ConfigChanged{Config: k, Set: true, Value: value, ByMirror: m})
}

func (b *syncing) deletes(n id.Node, k record.ConfigKey, m id.Mirror) {
	b.emits(n, typed.ConfigChanged{Config: k, ByMirror: m})
}

func (b *syncing) acl(n id.Node, word uint64, added bool, m id.Mirror) {
	b.emits(n, typed.AclChanged{ACL: word, Added: added, ByMirror: m})
}

func (b *syncing) grows(n id.Node, to int32, m id.Mirror) {
	b.emits(n, typed.TopicGrown{Partitions: to, ByMirror: m})
}

func (b *syncing) desires(d record.Desired, discovered bool) {
	b.emits(BLog, typed.IntentChanged{Mirror: MirrorM, Desired: d, Discovered: discovered})
}

func (b *syncing) link(from, to id.Node, up bool, late id.Duration) {
	b.emits(from, typed.LinkSet{To: to, Up: up, Delay: late})
}

func maximumLag() record.ConfigKey {
	k, _ := record.ParseConfigKey("max.compaction.lag.ms")
	return k
}

// copiesMinimumLag syncs a minimum compaction lag to a copy whose own maximum is 5.
func copiesMinimumLag(b *syncing, minimum int64) {
	b.sets(BLog, maximumLag(), 5, 0)
	b.sets(ALog, record.MinCompactionLagMs, minimum, 0)
	b.sets(BLog, record.MinCompactionLagMs, minimum, MirrorM)
}

// syncCases are histories behind the start of t, with words of the violation, "" where there is none.
var syncCases = []struct {
	name  string
	write func(b *syncing)
	words string
}{
	{"what the source has is set, and what it deletes stays", func(b *syncing) {
		b.sets(ALog, record.RetentionMs, 5, 0)
		b.sets(BLog, record.RetentionMs, 5, MirrorM)
		b.deletes(ALog, record.RetentionMs, 0)
		b.wait(9)
	}, ""},
	{"a compaction lag that conflicts with the source's is deleted", func(b *syncing) {
		copiesMinimumLag(b, 9)
		b.deletes(BLog, maximumLag(), MirrorM)
	}, ""},
	{"one that does not conflict is deleted", func(b *syncing) {
		copiesMinimumLag(b, 5)
		b.deletes(BLog, maximumLag(), MirrorM)
	}, "deleted config max.compaction.lag.ms, although deletions must not be synced"},
	{"a config does not come", func(b *syncing) {
		b.sets(ALog, record.CleanupPolicy, 1, 0)
		b.wait(4)
	}, "config cleanup.policy of topic t has been compact on A since 1s, but on the destination B it is not set"},
	{"it has another value", func(b *syncing) {
		b.sets(BLog, record.RetentionMs, 4, 0)
		b.sets(ALog, record.RetentionMs, 5, 0)
		b.wait(4)
	}, "config retention.ms of topic t has been 5 on A since 1s, but on the destination B it is 4"},
	{"it has another value, which mirror-wide work has set late", func(b *syncing) {
		b.sets(ALog, record.RetentionMs, 4, 0)
		b.sets(ALog, record.RetentionMs, 5, 0)
		b.now += 20 * id.Second
		b.sets(BLog, record.RetentionMs, 4, MirrorM)
		for range 4 {
			b.passes(5 * id.Second)
		}
	}, "config retention.ms of topic t has been 5 on A since 1s, but on the destination B it is 4"},
	{"it has not had the time", func(b *syncing) {
		b.sets(ALog, record.RetentionMs, 5, 0)
		b.wait(3)
	}, ""},
	{"an excluded one does not come", func(b *syncing) {
		b.sets(ALog, record.MinInsyncReplicas, 2, 0)
		b.wait(9)
	}, ""},
	{"no pass is done any more", func(b *syncing) {
		b.sets(ALog, record.RetentionMs, 5, 0)
		b.now += 331 * id.Second
		b.emits(B0, typed.HighWatermark{})
	}, "config retention.ms of topic t has been 5 on A since 1s"},
	{"the topic was resumed just now", func(b *syncing) {
		b.sets(ALog, record.RetentionMs, 5, 0)
		b.desires(record.WantPaused, false)
		b.wait(9)
		b.desires(record.WantMirroring, false)
		b.wait(3)
	}, ""},
	{"a source broker is down, which costs one sync", func(b *syncing) {
		b.sets(ALog, record.RetentionMs, 5, 0)
		b.emits(A1, typed.Crashed{})
		b.wait(4)
	}, ""},
	{"a source broker is down for long", func(b *syncing) {
		b.sets(ALog, record.RetentionMs, 5, 0)
		b.emits(A1, typed.Crashed{})
		b.wait(9)
	}, "it is not set"},
	{"every source broker is down", func(b *syncing) {
		b.sets(ALog, record.RetentionMs, 5, 0)
		for _, broker := range Brokers(ClusterA) {
			b.emits(broker, typed.Crashed{})
		}
		b.wait(9)
	}, ""},
	{"a link between two source brokers is cut", func(b *syncing) {
		b.sets(ALog, record.RetentionMs, 5, 0)
		b.link(A0, A1, false, 0)
		b.wait(9)
	}, "it is not set"},
	{"a link is late", func(b *syncing) {
		b.sets(ALog, record.RetentionMs, 5, 0)
		b.link(B0, A1, true, 5)
		b.wait(9)
	}, ""},
	{"a link was cut, and works", func(b *syncing) {
		b.sets(ALog, record.RetentionMs, 5, 0)
		b.link(B0, A1, false, 0)
		b.link(B0, A1, true, 0)
		b.wait(4)
	}, "config retention.ms of topic t has been 5 on A since 1s"},
	{"an excluded config is set", func(b *syncing) { b.sets(BLog, record.MinInsyncReplicas, 2, MirrorM) },
		"on cluster B, the metadata sync of mirror m set config min.insync.replicas, which is excluded"},
	{"a config is deleted", func(b *syncing) {
		b.sets(BLog, record.RetentionMs, 5, 0)
		b.deletes(BLog, record.RetentionMs, MirrorM)
	}, "the metadata sync of mirror m deleted config retention.ms, although deletions must not be synced"},
	{"a config is written again", func(b *syncing) {
		b.sets(ALog, record.RetentionMs, 5, 0)
		b.sets(BLog, record.RetentionMs, 5, MirrorM)
		b.sets(BLog, record.RetentionMs, 5, MirrorM)
	}, "the metadata sync of mirror m set config retention.ms to 5, the value it already had"},
	{"a value is set that the source had a moment ago", func(b *syncing) {
		b.sets(ALog, record.RetentionMs, 5, 0)
		b.sets(ALog, record.RetentionMs, 6, 0)
		b.sets(BLog, record.RetentionMs, 5, MirrorM)
	}, ""},
	{"a value is set that is older than one that was synced", func(b *syncing) {
		b.sets(ALog, record.RetentionMs, 5, 0)
		b.sets(ALog, record.RetentionMs, 6, 0)
		b.sets(BLog, record.RetentionMs, 6, MirrorM)
		b.sets(BLog, record.RetentionMs, 5, MirrorM)
	}, "set config retention.ms of topic t to 5, although it had already applied newer metadata of A"},
	{"the source returns to an earlier value", func(b *syncing) {
		for _, value := range []int64{5, 6, 5} {
			b.sets(ALog, record.RetentionMs, value, 0)
		}
		for _, value := range []int64{5, 6, 5} {
			b.sets(BLog, record.RetentionMs, value, MirrorM)
		}
	}, ""},
	{"an ACL is added that was revoked before a config that was synced", func(b *syncing) {
		b.acl(ALog, aclOfT, true, 0)
		b.acl(ALog, aclOfT, false, 0)
		b.sets(ALog, record.RetentionMs, 5, 0)
		b.sets(BLog, record.RetentionMs, 5, MirrorM)
		b.acl(BLog, aclOfT, true, MirrorM)
	}, "added ACL topic:t alice read, although it had already applied newer metadata of A"},
	{"a value is set that the source has not", func(b *syncing) {
		b.sets(ALog, record.RetentionMs, 5, 0)
		b.wait(1)
		b.sets(BLog, record.RetentionMs, 6, MirrorM)
	}, "the metadata sync of mirror m set config retention.ms to 6, which is not the source's value"},
	{"a config of a paused topic is set", func(b *syncing) {
		b.sets(ALog, record.RetentionMs, 5, 0)
		b.desires(record.WantPaused, false)
		b.sets(BLog, record.RetentionMs, 5, MirrorM)
	}, "the metadata sync of mirror m set config retention.ms for topic t, whose desired state is paused"},
	{"a user sets one of a stopped topic", func(b *syncing) {
		b.desires(record.WantStopped, false)
		b.sets(BLog, record.RetentionMs, 5, 0)
	}, ""},
	{"a stopped topic is grown", func(b *syncing) {
		b.desires(record.WantStopped, false)
		b.grows(BLog, 2, MirrorM)
	}, "the metadata sync of mirror m added partitions for topic t, whose desired state is stopped"},
	{"partitions do not come", func(b *syncing) {
		b.grows(ALog, 2, 0)
		b.wait(4)
	}, "topic t has had 2 partitions on A since 1s, but has 1 on the destination B"},
	{"partitions come", func(b *syncing) {
		b.grows(ALog, 2, 0)
		b.grows(BLog, 2, MirrorM)
		b.wait(9)
	}, ""},
	{"a stopped topic is discovered", func(b *syncing) {
		b.desires(record.WantStopped, false)
		b.desires(record.WantMirroring, true)
	}, "the metadata sync of mirror m started mirroring t, whose desired state was already stopped"},
	{"a plain topic is discovered", func(b *syncing) {
		b.desires(record.WantNone, false)
		b.desires(record.WantMirroring, true)
	}, ""},
	{"ACLs are made equal", func(b *syncing) {
		b.acl(ALog, aclOfT, true, 0)
		b.acl(BLog, aclOfGroup, true, 0)
		b.acl(ALog, aclOfNone, true, 0)
		b.acl(BLog, aclOfT, true, MirrorM)
		b.acl(BLog, aclOfGroup, false, MirrorM)
		b.wait(9)
	}, ""},
	{"an ACL does not come", func(b *syncing) { b.acl(ALog, aclOfT, true, 0); b.wait(4) },
		"ACL topic:t alice read is not synced by mirror m: A has the ACL, but B lacks the ACL"},
	{"an ACL does not go", func(b *syncing) { b.acl(BLog, aclOfGroup, true, 0); b.wait(4) }, "A lacks the ACL, but B has the ACL"},
	{"an ACL of a topic that is paused does not come", func(b *syncing) {
		b.desires(record.WantPaused, false)
		b.acl(ALog, aclOfT, true, 0)
		b.wait(9)
	}, ""},
	{"one of a paused topic is added", func(b *syncing) {
		b.desires(record.WantPaused, false)
		b.acl(ALog, aclOfT, true, 0)
		b.acl(BLog, aclOfT, true, MirrorM)
	}, "the metadata sync of mirror m added ACL topic:t alice read, although the desired state of t is paused"},
	{"a stopped mirror removes one that the reverse mirror has just copied to its source", func(b *syncing) {
		b.desires(record.WantStopped, false)
		b.emits(ALog, typed.MirrorCreated{Mirror: MirrorM, Source: ClusterB})
		b.acl(BLog, aclOfGroup, true, 0)
		b.acl(ALog, aclOfGroup, true, MirrorM)
		b.acl(BLog, aclOfGroup, false, MirrorM)
	}, "the metadata sync of mirror m removed ACL group:g alice read, undoing a user's newer change, although it mirrors no topic"},
	{"a stopped mirror copies a user's removal that is newer than the user's addition", func(b *syncing) {
		b.desires(record.WantStopped, false)
		b.emits(ALog, typed.MirrorCreated{Mirror: MirrorM, Source: ClusterB})
		b.acl(BLog, aclOfGroup, true, 0)
		b.acl(ALog, aclOfGroup, true, MirrorM)
		b.acl(ALog, aclOfGroup, false, 0)
		b.acl(BLog, aclOfGroup, false, MirrorM)
	}, ""},
	{"one that is not included is added", func(b *syncing) {
		b.acl(ALog, aclOfNone, true, 0)
		b.acl(BLog, aclOfNone, true, MirrorM)
	}, "the metadata sync of mirror m added ACL mirror:m alice alter, which is not in its include list"},
	{"one is added twice", func(b *syncing) {
		b.acl(ALog, aclOfT, true, 0)
		b.acl(BLog, aclOfT, true, MirrorM)
		b.acl(BLog, aclOfT, true, MirrorM)
	}, "the metadata sync of mirror m added ACL topic:t alice read, which changed nothing"},
	{"one is removed that the source has", func(b *syncing) {
		b.acl(ALog, aclOfT, true, 0)
		b.acl(BLog, aclOfT, true, MirrorM)
		b.wait(1)
		b.acl(BLog, aclOfT, false, MirrorM)
	}, "the metadata sync of mirror m removed ACL topic:t alice read, which contradicts the source"},
}

// Each clause of metadata-sync, and what must not be taken for a violation of it.
func TestMetadataSync(t *testing.T) {
	top, names := TwoClusters, *TwoClusters.Names
	names.Acls = map[uint64]string{aclOfT: "topic:t alice read", aclOfGroup: "group:g alice read", aclOfNone: "mirror:m alice alter"}
	lists := ledger.SyncLists{Cluster: ClusterB, Mirror: MirrorM,
		Acls: []ledger.SyncedAcl{{Word: aclOfT, Topics: []id.Topic{TopicT}}, {Word: aclOfGroup}}}
	lists.Excluded[record.MinInsyncReplicas] = true
	top.Names, top.MetadataRefresh, top.Sync = &names, 60*id.Second, []ledger.SyncLists{lists}
	for _, c := range syncCases {
		t.Run(c.name, func(t *testing.T) {
			b := &syncing{now: id.Second}
			b.Boot()
			b.desires(record.WantMirroring, false)
			c.write(b)
			s, err := NewSuite(top, property.MetadataSync.String())
			if err != nil {
				t.Fatal(err)
			}
			for i := range b.Events {
				s.Observe(&b.Events[i])
			}
			fork := s.Clone()
			s.Finish()
			fork.Finish()
			v, w := s.Verdicts()[0], fork.Verdicts()[0]
			switch {
			case len(w.Violations) != len(v.Violations):
				t.Errorf("a clone finds %v", w.Violations)
			case c.words == "" && len(v.Violations) > 0:
				t.Errorf("refused: %v", v.Violations)
			case c.words != "" && (len(v.Violations) == 0 || !strings.Contains(v.Violations[0].Sentence, c.words)):
				t.Errorf("%v, want one with %q", v.Violations, c.words)
			}
		})
	}
}
