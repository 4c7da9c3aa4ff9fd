package failover_test

import (
	"testing"

	. "mirrorsim/checkers/internal/checks/checktest"
	"mirrorsim/checkers/ledger"
	"mirrorsim/checkers/property"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// withOffset is a topology under marker=epoch-and-offset.
func withOffset() ledger.Topology {
	t := TwoClusters
	t.PositionOffset = true
	return t
}

// editPositions changes every stored position, and the commit that follows it likewise.
func editPositions(b *Builder, change func(*typed.PositionStored)) {
	var stored typed.PositionStored
	for i := range b.Events {
		switch e := &b.Events[i]; e.Kind {
		case event.PositionStored:
			Edit(e, change)
			stored = typed.AsPositionStored(e)
		case event.PositionCommitted:
			Replace(e, PositionCommitted(stored))
		}
	}
}

// dropPositions replaces every event that tells of the position with one that no checker reads.
func dropPositions(b *Builder) {
	for i := range b.Events {
		if e := &b.Events[i]; e.Kind == event.PositionStored || e.Kind == event.PositionCommitted {
			e.Kind = event.PointReached
		}
	}
}

// rerun is a stop that was interrupted before its reset was replicated: b1 leads without it, and stops again.
func rerun(b *Builder, again func()) {
	three(b)
	b.Intent(ClusterB, record.WantStopped)
	b.Store(ClusterB, record.Stopping)
	b.Position(ClusterB, 0)
	b.Elect(ClusterB, B0, event.EpochBump)
	b.Append(B0, record.NewReset(), event.FromStop)
	b.Elect(ClusterB, B1, event.CleanElection)
	again()
	b.Append(B1, record.NewReset(), event.FromStop)
	b.Truncate(B0, 3, event.Diverged)
	b.Replicate(ClusterB)
	b.Store(ClusterB, record.Stopped)
}

// changedPositions is a stop whose positions are changed.
func changedPositions(with func(*typed.PositionStored)) func(*testing.T) []event.Event {
	return func(*testing.T) []event.Event {
		b := Stopped()
		editPositions(b, with)
		return b.Events
	}
}

var positionDefects = []Defect{
	{"nothing is stored", property.PositionDurable,
		[]string{"B/t-0 is STOPPED and stores nothing, but the failover offset is 3, so it should store last mirrored epoch 0"},
		func(*testing.T) []event.Event {
			b := Stopped()
			dropPositions(b)
			return b.Events
		}},
	{"another epoch", property.PositionDurable,
		[]string{"B/t-0 is STOPPED and stores last mirrored epoch 1, but the failover offset is 3, so it should store last mirrored " +
			"epoch 0"},
		changedPositions(func(p *typed.PositionStored) { p.Epoch = 1 })},
	{"of an earlier run", property.PositionDurable,
		[]string{"B/t-0 is STOPPED and stores last mirrored epoch 0 from the earlier mirroring run 0, but the failover offset is 3"},
		changedPositions(func(p *typed.PositionStored) { p.Run = 0 })},
	{"stored though the log is empty", property.PositionDurable,
		[]string{"B/t-0 is STOPPED and stores last mirrored epoch 0, but the failover offset is 0, so it should store nothing"},
		func(*testing.T) []event.Event {
			b := &Builder{}
			b.Boot()
			b.Start(ClusterB, false, 0, event.AlignedToLME)
			b.CatchUp(ClusterB)
			b.Position(ClusterB, 0)
			b.StopMirror(ClusterB)
			return b.Events
		}},
	{"of the markers of a stop that runs again", property.PositionDurable,
		[]string{"B/t-0 is STOPPED and stores last mirrored epoch 1, but the failover offset is 3"},
		func(*testing.T) []event.Event {
			b := Mirrored()
			b.Store(ClusterB, record.Stopping)
			b.Position(ClusterB, 0)
			b.Elect(ClusterB, B0, event.EpochBump)
			b.Append(B0, record.NewReset(), event.FromStop)
			b.Replicate(ClusterB)
			b.Position(ClusterB, 1)
			b.Append(B0, record.NewReset(), event.FromStop)
			b.Replicate(ClusterB)
			b.Store(ClusterB, record.Stopped)
			return b.Events
		}},
	{"of a log that the source has not agreed to", property.PositionDurable,
		[]string{"A/t-0 is STOPPED and stores last mirrored epoch 1, but alignment did not finish and the logs are known to match up to " +
			"offset 3"},
		func(*testing.T) []event.Event {
			b := Mirrored()
			b.StopMirror(ClusterB)
			b.Elect(ClusterA, A0, event.EpochBump)
			b.Produce(P1, ClusterA, b.Data(P1, 1, 7, 3))
			b.Prepare(ClusterA)
			b.Store(ClusterA, record.Stopping)
			b.Position(ClusterA, 1)
			b.Store(ClusterA, record.Stopped)
			return b.Events
		}},
	{"changed after STOPPED", property.PositionDurable,
		[]string{"the __mirror_state entry of B/t-0 had last mirrored epoch 0 at STOPPED",
			"but now it has last mirrored epoch 4 at coordinator b1"},
		func(*testing.T) []event.Event {
			b := Stopped()
			b.Position(ClusterB, 4)
			return b.Events
		}},
	{"lost by a new coordinator", property.PositionDurable, []string{"but now it has nothing at coordinator b0"},
		func(*testing.T) []event.Event {
			b := Mirrored()
			b.Home(B1, 0)
			b.StopMirror(ClusterB)
			b.On(B0, typed.BecameLeader{Partition: StatesP})
			b.On(B0, typed.CoordinatorLoaded{Partition: StatesP})
			return b.Events
		}},
}

func TestPositionDurableDefectsAreReported(t *testing.T) {
	for _, d := range positionDefects {
		t.Run(d.Name, Detects(d))
	}
}

var positionCases = []StateCase{
	{"no stop", property.NotExercised, "", three},
	{"nothing stored of an empty log", property.Holds, "", func(b *Builder) {
		b.Start(ClusterB, false, 0, event.AlignedToLME)
		b.CatchUp(ClusterB)
		b.StopMirror(ClusterB)
	}},
	{"nothing, in words, stored of an empty log", property.Holds, "", func(b *Builder) {
		b.Start(ClusterB, false, 0, event.AlignedToLME)
		b.CatchUp(ClusterB)
		b.Position(ClusterB, record.NoPosition)
		editPositions(b, func(p *typed.PositionStored) { p.Offset = record.NoPosition })
		b.StopMirror(ClusterB)
	}},
	{"a stop before the source has agreed keeps what was stored", property.Holds, "", func(b *Builder) {
		three(b)
		b.StopMirror(ClusterB)
		b.Produce(P2, ClusterB, b.Data(P2, 1, 7, 0))
		b.Prepare(ClusterB)
		b.StopMirror(ClusterB)
	}},
	{"a stop that runs again without the first reset", property.Holds, "", func(b *Builder) {
		rerun(b, func() { b.Position(ClusterB, 0) })
	}},
	{"a stop that fails after its reset, and goes on", property.Holds, "", func(b *Builder) {
		three(b)
		b.Intent(ClusterB, record.WantStopped)
		b.Store(ClusterB, record.Stopping)
		b.Position(ClusterB, 0)
		b.Elect(ClusterB, B0, event.EpochBump)
		b.Append(B0, record.NewReset(), event.FromStop)
		b.Replicate(ClusterB)
		b.Store(ClusterB, record.Failed)
		b.Store(ClusterB, record.Stopping)
		b.Append(B0, record.NewReset(), event.FromStop)
		b.Replicate(ClusterB)
		b.Store(ClusterB, record.Stopped)
	}},
	{"the next stop stores another one", property.Holds, "", func(b *Builder) {
		three(b)
		b.StopMirror(ClusterB)
		b.Elect(ClusterA, A0, event.EpochBump)
		b.Produce(P1, ClusterA, b.Data(P1, 1, 7, 3))
		b.Start(ClusterB, true, 3, event.AlignedToLME)
		b.CatchUp(ClusterB)
		b.StopMirror(ClusterB)
	}},
	{"a new coordinator has replayed it", property.Holds, "", func(b *Builder) {
		three(b)
		b.Home(B1, 0)
		b.StopMirror(ClusterB)
		b.Home(B0, 0)
		b.On(B0, typed.CoordinatorLoaded{Partition: StatesP})
	}},
	{"the coordinator of other partitions has replayed its log", property.Holds, "", func(b *Builder) {
		three(b)
		b.Home(B1, 0)
		b.StopMirror(ClusterB)
		other := id.Partition{Topic: StatesP.Topic, Index: 1}
		b.On(B0, typed.BecameLeader{Partition: other})
		b.On(B0, typed.CoordinatorLoaded{Partition: other})
	}},
	{"back and forth, and back again", property.Holds, "", func(b *Builder) {
		three(b)
		b.StopMirror(ClusterB)
		b.Produce(P2, ClusterB, b.Data(P2, 1, 7, 0))
		b.Start(ClusterA, true, 3, event.AlignedToLME)
		b.CatchUp(ClusterA)
		b.StopMirror(ClusterA)
		b.Start(ClusterB, true, 5, event.AlignedToLME)
		b.CatchUp(ClusterB)
		b.StopMirror(ClusterB)
	}},
	{"the mirror is deleted", property.Holds, "", func(b *Builder) {
		three(b)
		b.StopMirror(ClusterB)
		b.DeleteMirror(ClusterB)
		b.Position(ClusterB, 4)
	}},
	{"damage to the partition's mirror state excuses it", property.NotPromised, "unclean election of b0", func(b *Builder) {
		three(b)
		b.LoseStates(ClusterB)
		b.StopMirror(ClusterB)
		dropPositions(b)
	}},
}

func TestPositionDurableStatus(t *testing.T) { RunStates(t, property.PositionDurable, positionCases) }

// The offset counts where D1 stores one, and with marker=none nothing may be stored.
func TestPositionByMarker(t *testing.T) {
	none := TwoClusters
	none.PositionEpoch = false
	for _, c := range []struct {
		name   string
		with   ledger.Topology
		offset int64
		want   property.Status
	}{
		{"right offset", withOffset(), 3, property.Holds},
		{"wrong offset", withOffset(), 2, property.Violated},
		{"offset that is not looked at", TwoClusters, 2, property.Holds},
		{"a position without a marker", none, 3, property.Violated},
		{"no marker, and none stored", none, record.NoPosition, property.Holds},
	} {
		t.Run(c.name, func(t *testing.T) {
			b := Stopped()
			editPositions(b, func(p *typed.PositionStored) { p.Offset = c.offset })
			if c.offset == record.NoPosition {
				dropPositions(b)
			}
			if v := b.Verdict(t, c.with, property.PositionDurable); v.Status != c.want {
				t.Errorf("position-durable is %v, want %v: %v", v.Status, c.want, v.Violations)
			}
		})
	}
	b := &Builder{}
	b.Boot()
	rerun(b, func() { b.Elect(ClusterB, B1, event.EpochBump) })
	if v := b.Verdict(t, withOffset(), property.PositionDurable); v.Status != property.Holds {
		t.Errorf("the boundary of a stop that ran again is not that of the log in charge: %v", v.Violations)
	}
}

// A leader that has been deposed and does not know appends its reset, and is elected again with it: the boundary is below it.
func TestResetOfALeaderThatIsElectedAgain(t *testing.T) {
	for name, want := range map[string]property.Status{"epoch of the source": property.Holds, "epoch of the reset": property.Violated} {
		t.Run(name, func(t *testing.T) {
			b := Mirrored()
			b.Intent(ClusterB, record.WantStopped)
			b.Store(ClusterB, record.Stopping)
			stored := int32(0)
			if want == property.Violated {
				stored = 1
			}
			b.Position(ClusterB, stored)
			b.Elect(ClusterB, B0, event.EpochBump)
			b.Leader[ClusterB] = id.None
			b.Epoch[ClusterB]++
			b.Register(ClusterB, event.NoLeader, id.SetOf(B0))
			b.Epoch[ClusterB]-- // it acts in the epoch that it knows
			b.Append(B0, record.NewReset(), event.FromStop)
			b.Epoch[ClusterB]++
			b.Elect(ClusterB, B0, event.CleanElection)
			b.Replicate(ClusterB)
			b.Store(ClusterB, record.Stopped)
			if v := VerdictOf(t, Judge(t, b.Events), property.PositionDurable.String()); v.Status != want {
				t.Errorf("%v %v, want %v", v.Status, v.Violations, want)
			}
		})
	}
}

// A mirror that is deleted after its entry gets no further tombstone. Its successor is checked all the same.
func TestEntryAfterTwoDeletionsIsChecked(t *testing.T) {
	b := Stopped()
	b.DeleteMirror(ClusterB)
	b.On(BLog, typed.MirrorRemoved{Mirror: MirrorM})
	b.CreateMirror(ClusterB)
	b.Start(ClusterB, false, 0, event.AlignedToLME)
	b.StopMirror(ClusterB)
	b.Position(ClusterB, 4)
	WantViolated(t, Judge(t, b.Events), property.PositionDurable.String(), "now it has last mirrored epoch 4")
}
