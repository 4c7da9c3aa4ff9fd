package suitetest_test

import (
	"slices"
	"testing"

	. "mirrorsim/checkers/internal/checks/checktest"
	"mirrorsim/checkers/linearize"
	"mirrorsim/checkers/liveness"
	"mirrorsim/checkers/property"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// storedRecord is a record that a test removes from an internal topic.
type storedRecord struct {
	cluster id.Cluster
	topic   event.TopicFlags
	batch   *record.Batch
}

func stateRecord(c id.Cluster, p id.Partition) storedRecord {
	lme := record.MirrorState{Kind: record.LastMirroredEpochs, Mirror: MirrorM, Partition: p}
	return storedRecord{c, event.MirrorStateTopic, record.NewStates([]record.MirrorState{lme})}
}

func transactionRecord(c id.Cluster, client id.Node) storedRecord {
	state := record.Transaction{Client: client, ProducerID: int64(client), Partitions: []id.Partition{T0}}
	return storedRecord{c, event.TransactionStateTopic, record.NewTransactions([]record.Transaction{state})}
}

func offsetRecord(c id.Cluster, group id.Node, p id.Partition) storedRecord {
	commit := record.GroupRecord{Kind: record.OffsetCommit, Group: record.Group{Client: group, Name: "g"}, Partition: p}
	return storedRecord{c, event.ConsumerOffsetsTopic, &record.Batch{Groups: []record.GroupRecord{commit}}}
}

// Each violation is repeated after the loss of each record. B has mirrored t-0 from A, and A has never been a mirror.
func TestLostRecordExcusesOnlyTheChecksThatDependOnIt(t *testing.T) {
	t1 := id.Partition{Topic: TopicT, Index: 1}
	records := map[string]storedRecord{
		"state on B":               stateRecord(ClusterB, T0),
		"state of t-1 on B":        stateRecord(ClusterB, t1),
		"p2 on A":                  transactionRecord(ClusterA, P2),
		"p2 on B":                  transactionRecord(ClusterB, P2),
		"p1 on B":                  transactionRecord(ClusterB, P1),
		"offset on A":              offsetRecord(ClusterA, R1, T0),
		"offset on B":              offsetRecord(ClusterB, R1, T0),
		"offset for t-1 on B":      offsetRecord(ClusterB, R1, t1),
		"another group's one on B": offsetRecord(ClusterB, P1, T0),
	}
	takeForDuplicate := func(b *Builder) {
		op := b.Call(P2, ClusterB, b.Data(P2, 1, 7, 0), wire.AcksAll)
		b.Returned(P2, ClusterB, op, 0, wire.OK)
	}
	for _, c := range []struct {
		property  property.ID
		start     func() *Builder
		violate   func(*Builder)
		excusedBy []string
	}{
		{property.GroupOffset, Mirrored, func(b *Builder) { b.CommitStored(ClusterB, record.CommitMirror, 4, 0) },
			[]string{"state on B", "offset on A", "offset on B"}},
		{property.AckOffset, Stopped, takeForDuplicate, []string{"state on B", "p2 on B"}},
		{property.Durability, Mirrored, func(b *Builder) { b.Truncate(A0, 2, event.Diverged) }, nil},
	} {
		for name, lost := range records {
			t.Run(c.property.String()+"/"+name, func(t *testing.T) {
				b := c.start()
				b.LoseBatch(lost.cluster, lost.topic, lost.batch)
				c.violate(b)
				want := property.Violated
				if slices.Contains(c.excusedBy, name) {
					want = property.NotPromised
				}
				if v := b.Verdict(t, TwoClusters, c.property); v.Status != want {
					t.Errorf("%v because %q, want %v: %v", v.Status, v.Why, want, v.Violations)
				}
			})
		}
	}
}

// The linearizability check keeps its own account of damage. It accepts a batch that is taken for a duplicate only if the fault can have
// removed the reset marker or the producer's epoch bump.
func TestCrossCheckExcusesOnlyRelatedDamage(t *testing.T) {
	for _, c := range []struct {
		name      string
		lost      storedRecord
		anomalies int
	}{
		{"the partition's state", stateRecord(ClusterB, T0), 0},
		{"another partition's state", stateRecord(ClusterB, id.Partition{Topic: TopicT, Index: 1}), 1},
		{"the producer's state", transactionRecord(ClusterB, P2), 0},
		{"another producer's state", transactionRecord(ClusterB, P1), 1},
		{"a group offset", offsetRecord(ClusterB, R1, T0), 1},
	} {
		t.Run(c.name, func(t *testing.T) {
			b := Mirrored()
			b.On(BLog, typed.PartitionChanged{Partition: StatesP, Leader: B1, ISR: id.SetOf(B1)})
			b.On(B1, typed.BecameLeader{Partition: StatesP})
			b.LoseBatch(c.lost.cluster, c.lost.topic, c.lost.batch)
			b.On(B0, typed.BecameLeader{Partition: StatesP, LeaderEpoch: 1})
			op := b.Call(P2, ClusterB, b.Data(P2, 1, 7, 0), wire.AcksAll)
			b.Returned(P2, ClusterB, op, 0, wire.OK)
			anomalies, _ := CrossChecked(b.Events)
			anomalies = slices.DeleteFunc(anomalies, func(a linearize.Anomaly) bool { return a.Object != "B/t-0" })
			if len(anomalies) != c.anomalies {
				t.Errorf("%v, want %d anomalies", anomalies, c.anomalies)
			}
		})
	}
}

func TestCrossCheckIgnoresLaterDamage(t *testing.T) {
	b, lost := Mirrored(), stateRecord(ClusterB, T0)
	op := b.Call(P2, ClusterB, b.Data(P2, 1, 7, 0), wire.AcksAll)
	b.Returned(P2, ClusterB, op, 0, wire.OK)
	b.On(BLog, typed.PartitionChanged{Partition: StatesP, Leader: B1, ISR: id.SetOf(B1)})
	b.On(B1, typed.BecameLeader{Partition: StatesP})
	b.LoseBatch(lost.cluster, lost.topic, lost.batch)
	b.On(B0, typed.BecameLeader{Partition: StatesP, LeaderEpoch: 1})
	anomalies, _ := CrossChecked(b.Events)
	if !slices.ContainsFunc(anomalies, func(a linearize.Anomaly) bool { return a.Object == "B/t-0" }) {
		t.Errorf("%v, want an anomaly of B/t-0", anomalies)
	}
}

func TestOnlyThePartitionsStateExcusesAnUnfinishedStop(t *testing.T) {
	for _, c := range []struct {
		name    string
		lost    storedRecord
		excused bool
	}{
		{"the partition's state", stateRecord(ClusterB, T0), true},
		{"another partition's state", stateRecord(ClusterB, id.Partition{Topic: TopicT, Index: 1}), false},
		{"a transaction", transactionRecord(ClusterB, P2), false},
		{"a group offset", offsetRecord(ClusterB, R1, T0), false},
	} {
		b := Mirrored()
		b.LoseBatch(c.lost.cluster, c.lost.topic, c.lost.batch)
		b.Want(ClusterB, record.WantStopped)
		pending := liveness.NewJudge(Fold(b), wholeCore).Pending()
		i := slices.IndexFunc(pending, func(p liveness.Pending) bool { return p.Property == property.ReachesDesired })
		if i < 0 || (pending[i].Excuse != "") != c.excused {
			t.Errorf("after the loss of %s, %+v is pending; want reaches-desired, excused: %t", c.name, pending, c.excused)
		}
	}
}
