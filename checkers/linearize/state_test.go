package linearize_test

import (
	"testing"

	. "mirrorsim/checkers/internal/checks/checktest"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// stateLog writes a history of cluster B's only __mirror_state partition.
type stateLog struct {
	*Builder
	partition   id.Partition
	coordinator id.Node
	epoch       int32
}

func newStateLog() *stateLog {
	l := &stateLog{Builder: Booted(), partition: id.Partition{Topic: StateTopic}, epoch: -1}
	l.On(BLog, typed.TopicCreated{Topic: StateTopic, Partitions: 1, MinISR: 1, Flags: event.MirrorStateTopic})
	l.elect(B0, event.CleanElection)
	return l
}

func (l *stateLog) elect(broker id.Node, cause event.ChangeCause) {
	l.coordinator = broker
	l.epoch++
	both := id.SetOf(B0, B1)
	l.On(BLog, typed.PartitionChanged{Partition: l.partition, Leader: broker, LeaderEpoch: l.epoch, ISR: both, Replicas: both, Cause: cause})
	l.On(broker, typed.BecameLeader{Partition: l.partition, LeaderEpoch: l.epoch})
}

// storeFirstState has the coordinator append a state at offset 0, and returns the response to that write.
func (l *stateLog) storeFirstState() typed.StateWriteReturned {
	l.Ops++
	op := event.OpOf(uint8(B0), l.Ops)
	state := record.MirrorState{
		Kind: record.MirrorPartitionState, Mirror: MirrorM, Partition: T0, State: record.Preparing, StateEpoch: 1, Run: 1,
	}
	batch := record.NewStates([]record.MirrorState{state}).At(0, l.epoch)
	l.On(B0, typed.StateWriteCalled{Mirror: MirrorM, Op: op, State: state.State, Run: 1})
	l.On(l.coordinator, typed.Appended{
		Partition: l.partition, LogEnd: 1, Origin: event.FromInternal, Batch: batch, ProducerID: -1, BaseSequence: -1,
	})
	l.On(l.coordinator, typed.StateStored{Mirror: MirrorM, Writer: B0, Op: op, State: state.State, StateEpoch: 1, Run: 1})
	return typed.StateWriteReturned{Mirror: MirrorM, Op: op, State: state.State, StateEpoch: 1}
}

func (l *stateLog) commit() {
	l.On(l.coordinator, typed.HighWatermark{Partition: l.partition, HighWatermark: 1, LogEnd: 1})
}

// B0 loads a batch at an unclean election. B1 lacks that batch, is elected cleanly, and stores a state at its offset.
func TestAWriteOverALoadedBatchIsJudged(t *testing.T) {
	for name, c := range map[string]struct {
		commitsLoaded, commitsWrite bool
		anomalies                   int
	}{
		"only the new write is committed":            {commitsWrite: true},
		"the write is acknowledged without a commit": {anomalies: 1},
		"the batch that B1 lacks had been committed": {commitsLoaded: true, commitsWrite: true, anomalies: 1},
	} {
		t.Run(name, func(t *testing.T) {
			l := newStateLog()
			l.storeFirstState()
			l.elect(B0, event.UncleanElection)
			if c.commitsLoaded {
				l.commit()
			}
			l.elect(B1, event.CleanElection)
			response := l.storeFirstState()
			if c.commitsWrite {
				l.commit()
			}
			l.On(B0, response)
			if anomalies, counts := CrossChecked(l.Events); len(anomalies) != c.anomalies || counts.NotChecked > 0 {
				t.Errorf("%v, %+v", anomalies, counts)
			}
		})
	}
}
