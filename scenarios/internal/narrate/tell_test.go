package narrate

import (
	"testing"

	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// sentence is an event and the text that describes it.
type sentence struct {
	event typed.Event
	want  string
}

// The clients and the partition that checkSentences has names for.
var (
	producer  = id.Node(2)
	group     = id.Node(3)
	partition = id.Partition{Topic: 1, Index: 2}
)

// checkSentences checks the sentences of events that happen at the given time.
func checkSentences(t *testing.T, at id.Duration, table []sentence) {
	t.Helper()
	tell := &Teller{Names: &id.Names{
		Clusters: []string{"A", "B"},
		Nodes:    []string{"a0", "b0", "tx", "g"},
		Mirrors:  []string{"", "m"},
		Topics:   map[id.Topic]string{1: "t"},
	}}
	for _, c := range table {
		e := c.event.Pack()
		e.At = at
		if got := tell.Sentence(&e); got != c.want {
			t.Errorf("%v is told as %q, want %q", e.Kind, got, c.want)
		}
	}
}

func TestMetadataSentences(t *testing.T) {
	checkSentences(t, 0, []sentence{
		{typed.TopicCreated{Topic: 1, Partitions: 3}, ""},
		{typed.TopicRemoved{Topic: 1}, "t is deleted"},
		{typed.MirrorCreated{Mirror: 1}, ""},
		{typed.MirrorRemoved{Mirror: 1}, "mirror m is deleted"},
		{typed.IntentChanged{Topic: 1, Mirror: 1, Desired: record.WantNone}, "t leaves mirror m"},
		{typed.IntentChanged{Topic: 1, Mirror: 1, Desired: record.WantPaused}, "t is asked to pause mirroring (mirror m)"},
		{typed.IntentChanged{Topic: 1, Mirror: 1, Desired: record.WantMirroring, Recoveries: 2},
			"t is asked to start mirroring (mirror m), recovery request 2"},
	})
	checkSentences(t, 1, []sentence{
		{typed.TopicCreated{Topic: 1, Partitions: 3}, "t is created with 3 partitions"},
		{typed.MirrorCreated{Mirror: 1}, "mirror m from A is created or changed"},
	})
}

func TestReplicaSentences(t *testing.T) {
	marker := record.NewMarker(record.Commit, 5, 0, 0).At(7, 3)
	checkSentences(t, 0, []sentence{
		{typed.StartMoved{Partition: partition, LogStart: 9, LogStartBefore: 4}, "t-2 log start offset moves from 4 to 9"},
		{typed.ReplicaRemoved{Partition: partition}, "t-2 replica and its log are deleted"},
		{typed.Appended{Partition: partition, Origin: event.FromCoordinator, BatchEpoch: 3, Batch: marker},
			"t-2 appends commit marker 7@3 from the transaction coordinator"},
	})
}

func TestMirrorSentences(t *testing.T) {
	stored := func(state record.State, reason record.Reason, attempts int16) typed.StateStored {
		return typed.StateStored{Partition: partition, Mirror: 1, Before: record.Mirroring, State: state, Reason: reason, Attempts: attempts}
	}
	entered := func(before, state record.State) typed.StateEntered {
		return typed.StateEntered{Partition: partition, Mirror: 1, Before: before, State: state}
	}
	checkSentences(t, 0, []sentence{
		{stored(record.Failed, record.SourceUnreachable, 2), "t-2 state MIRRORING -> FAILED: no broker of the source answers; attempt 2"},
		{stored(record.Failed, record.SourceDeleted, record.NotRetryable),
			"t-2 state MIRRORING -> FAILED: the source has deleted the topic; no more retries"},
		{stored(record.Pausing, record.NoReason, 0), "t-2 state MIRRORING -> PAUSING"},
		{entered(record.Mirroring, record.EpochFencing), "t-2 enters EPOCH_FENCING to raise its leader epoch"},
		{entered(record.Mirroring, record.UleRecovery), "t-2 enters ULE_RECOVERY to wait for every replica to truncate"},
		{entered(record.Mirroring, record.Pausing), "t-2 enters PAUSING to remove its fetcher"},
		{entered(record.Pausing, record.Paused), "t-2 enters PAUSED"},
		{typed.EntryRemoved{Partition: partition, Mirror: 1, Entry: record.LastMirroredEpochs}, "t-2 LME in mirror m is deleted"},
		{typed.EntryRemoved{Partition: partition, Mirror: 1, Entry: record.MirrorPartitionState}, "t-2 state in mirror m is deleted"},
	})
}

func TestTransactionSentences(t *testing.T) {
	abort := typed.TransactionStored{
		TransactionalID: producer,
		Before:          record.TransactionOngoing,
		State:           record.PrepareAbort,
		ProducerID:      5,
		ProducerEpoch:   1,
		Partitions:      2,
	}
	checkSentences(t, 0, []sentence{
		{abort, "transaction of tx is PrepareAbort, was Ongoing (producer ID 5, epoch 1, 2 partitions)"},
		{typed.TransactionCalled{Cluster: 1, Commit: true, ProducerID: 5}, "commits its transaction on B (producer ID 5, epoch 0)"},
		{typed.TransactionCalled{ProducerID: 5}, "aborts its transaction on A (producer ID 5, epoch 0)"},
		{typed.TransactionReturned{Commit: true, Code: wire.InvalidTxnState}, "transaction commit fails: INVALID_TXN_STATE"},
		{typed.TransactionReturned{}, "transaction abort succeeds"},
	})
}

func TestAdminSentences(t *testing.T) {
	failed := typed.MirrorDescribed{
		Partition: partition,
		Desired:   record.WantMirroring,
		State:     record.Failed,
		Reason:    record.StorageError,
		Attempts:  3,
		Epoch:     -1,
		Offset:    -1,
	}
	stopped := typed.MirrorDescribed{
		Partition: partition,
		Desired:   record.WantStopped,
		State:     record.Stopped,
		Lag:       4,
		LagKnown:  true,
		Epoch:     2,
		Offset:    6,
	}
	checkSentences(t, 0, []sentence{
		{failed, "t-2 described: desired mirroring, FAILED (this broker's storage fails), attempts 3, lag unknown, last mirrored epoch -1"},
		{stopped, "t-2 described: desired stopped, STOPPED, lag 4, last mirrored epoch 2 offset 6"},
		{typed.AdminReturned{Topic: 1, Mirror: 1}, "t request succeeds"},
		{typed.AdminReturned{Mirror: 1, Code: wire.ClusterMirrorNotEmpty}, "mirror m request fails: CLUSTER_MIRROR_NOT_EMPTY"},
	})
}

func TestGroupSentences(t *testing.T) {
	checkSentences(t, 0, []sentence{
		{typed.GroupStored{Group: group, Generation: 3, Active: true}, "group g is active in generation 3"},
		{typed.GroupStored{Group: group, Generation: 3}, "group g is empty"},
		{typed.OffsetStored{Partition: partition, Group: group, Offset: 7, Epoch: 1, Origin: record.CommitMirror},
			"t-2 offset of group g is set to 7@1 by the mirror"},
		{typed.OffsetStored{Partition: partition, Group: group, Tombstone: true}, "t-2 offset of group g is deleted with the topic"},
		{typed.GroupJoined{Cluster: 1, Generation: 2}, "joins its group on B, generation 2"},
		{typed.GroupReturned{Cluster: 1, Leave: true}, "leaving the group on B succeeds"},
		{typed.OffsetFetched{Partition: partition, Offset: -1}, "t-2 has no committed offset on A"},
		{typed.OffsetFetched{Partition: partition, Offset: 7, Epoch: 1}, "t-2 committed offset is 7@1 on A"},
	})
}
