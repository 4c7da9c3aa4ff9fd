package failover_test

import (
	"testing"

	. "mirrorsim/checkers/internal/checks/checktest"
	"mirrorsim/checkers/property"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// A position that an old leader stored may be committed without an event, when a new coordinator loads. The new leader
// records the same one again: the commit is of that, and not of the old leader's.
func TestSamePositionOfTwoLeaders(t *testing.T) {
	for _, c := range []struct {
		name      string
		committed int32 // the leader epoch of the position that is committed
		want      property.Status
	}{
		{"the new leader's", 1, property.Holds},
		{"the old leader's", 0, property.Violated},
	} {
		t.Run(c.name, func(t *testing.T) {
			b := Mirrored()
			b.Store(ClusterB, record.Stopping)
			position := typed.PositionStored{Mirror: MirrorM, Writer: B0, Epoch: 0, Offset: 3, Run: b.Run[ClusterB]}
			b.On(B1, position)
			b.Elect(ClusterB, B0, event.EpochBump)
			b.Store(ClusterB, record.Stopping)
			position.LeaderEpoch = 1
			b.On(B1, position)
			position.LeaderEpoch = c.committed
			b.On(B1, PositionCommitted(position))
			if v := VerdictOf(t, Judge(t, b.Events), property.LegalState.String()); v.Status != c.want {
				t.Errorf("%v %+v, want %v", v.Status, v.Violations, c.want)
			}
		})
	}
}

// A coordinator that was paused tells, when its successor has committed more, that what it stored before was committed. It
// takes nothing back; told by the coordinator in charge, the same would be a write of a deposed leader that took effect.
func TestCommitToldLate(t *testing.T) {
	home := id.Partition{Topic: StateTopic}
	for _, c := range []struct {
		name   string
		leader id.Node // of the partition of __mirror_state
		want   property.Status
		state  record.State
	}{
		{"by the one before", B0, property.Holds, record.Stopped},
		{"by the one in charge", B1, property.Violated, record.Mirroring},
	} {
		t.Run(c.name, func(t *testing.T) {
			b := Stopped()
			b.Events = append(b.Events, EventOn(BLog, typed.PartitionChanged{
				Partition:   home,
				Leader:      c.leader,
				LeaderEpoch: 7,
				ISR:         id.SetOf(B0, B1),
				Replicas:    id.SetOf(B0, B1),
				Cause:       event.CleanElection,
			}))
			stored := typed.StateStored{
				Mirror:     MirrorM,
				Writer:     B0,
				Before:     record.Mirroring,
				State:      record.Mirroring,
				StateEpoch: 9,
			}
			b.On(B1, stored)
			committed := StateCommitted(stored)
			committed.StoredIn = home
			b.On(B1, committed)
			s := Judge(t, b.Events)
			if v := VerdictOf(t, s, property.LegalState.String()); v.Status != c.want {
				t.Errorf("%v %+v, want %v", v.Status, v.Violations, c.want)
			}
			if got := s.Ledger().State(ClusterB, T0); got != c.state {
				t.Errorf("the committed state is %v, want %v", got, c.state)
			}
		})
	}
}

// What a deposed leader is told is of no account; the leader in charge is never told old things.
func TestReadOfADeposedLeader(t *testing.T) {
	for n, want := range map[id.Node]property.Status{B0: property.Violated, B1: property.Holds} {
		b := Stopped()
		b.State[ClusterB], b.Version[ClusterB] = record.Preparing, 1
		b.Read(n)
		if v := VerdictOf(t, Judge(t, b.Events), property.LegalState.String()); v.Status != want {
			t.Errorf("a read of broker %d: %v %+v, want %v", n, v.Status, v.Violations, want)
		}
	}
}

// A write is answered with the state epoch under which it was stored, or with that of one of its repeats.
func TestAnswerOfAWrite(t *testing.T) {
	for _, c := range []struct {
		name     string
		stored   []int32 // state epochs, by attempts of one write
		answered int32
		code     wire.Code
		want     string
	}{
		{"as it was stored", []int32{9}, 9, wire.OK, ""},
		{"as its repeat was stored", []int32{9, 10}, 10, wire.OK, ""},
		{"refused", []int32{9}, 0, wire.RequestTimedOut, ""},
		{"never stored", nil, 9, wire.OK, ""},
		{"with another state epoch", []int32{9, 10}, 8, wire.OK,
			"B/t-0: b0 was told that its write was stored as STOPPED#8, but the coordinator stored STOPPED#9 STOPPED#10"},
	} {
		t.Run(c.name, func(t *testing.T) {
			b := Stopped()
			op := event.OpOf(uint8(B0), 4000)
			for _, epoch := range c.stored {
				b.On(B1, typed.StateStored{
					Mirror:     MirrorM,
					Writer:     B0,
					Op:         op,
					Before:     record.Stopped,
					State:      record.Stopped,
					StateEpoch: epoch,
				})
			}
			b.On(B0, typed.StateWriteReturned{Mirror: MirrorM, Op: op, State: record.Stopped, StateEpoch: c.answered, Code: c.code})
			got := ""
			for _, v := range VerdictOf(t, Judge(t, b.Events), property.LegalState.String()).Violations {
				got += v.Sentence
			}
			if got != c.want {
				t.Errorf("%q, want %q", got, c.want)
			}
		})
	}
}

func TestReadsAreJudgedOnceTheDeletedReplicaIsRemoved(t *testing.T) {
	for removed, want := range map[bool]property.Status{false: property.Holds, true: property.Violated} {
		b := Stopped()
		b.Removes(BLog)
		b.On(B1, typed.EntryRemoved{Mirror: MirrorM, Entry: record.MirrorPartitionState})
		b.On(BLog, typed.TopicCreated{Partitions: 1, MinISR: 1})
		b.Register(ClusterB, event.PartitionCreated, id.SetOf(B0, B1))
		if removed {
			b.On(B0, typed.ReplicaRemoved{})
		}
		b.Version[ClusterB] += 7 // a state epoch that the new topic never had
		b.Read(B0)
		if v := VerdictOf(t, Judge(t, b.Events), property.LegalState.String()); v.Status != want {
			t.Errorf("replica removed %v: %v %v, want %v", removed, v.Status, v.Violations, want)
		}
	}
}
