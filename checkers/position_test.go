package checkers

import (
	"testing"

	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// withOffset is a topology under marker=epoch-and-offset.
func withOffset() Topology {
	t := topology
	t.PositionOffset = true
	return t
}

// editPositions changes every stored position, and the commit that follows it likewise.
func editPositions(b *builder, change func(*typed.PositionStored)) {
	var stored typed.PositionStored
	for i := range b.events {
		switch e := &b.events[i]; e.Kind {
		case event.PositionStored:
			edit(e, change)
			stored = typed.AsPositionStored(e)
		case event.PositionCommitted:
			replace(e, positionCommitted(stored))
		}
	}
}

// dropPositions replaces every event that tells of the position with one that no checker reads.
func dropPositions(b *builder) {
	for i := range b.events {
		if e := &b.events[i]; e.Kind == event.PositionStored || e.Kind == event.PositionCommitted {
			e.Kind = event.PointReached
		}
	}
}

// rerun is a stop that was interrupted before its reset was replicated: b1 leads without it, and stops again.
func rerun(b *builder, again func()) {
	three(b)
	b.intent(clusterB, record.WantStopped)
	b.store(clusterB, record.Stopping)
	b.position(clusterB, 0)
	b.elect(clusterB, b0, event.EpochBump)
	b.append(b0, record.NewReset(), event.FromStop)
	b.elect(clusterB, b1, event.CleanElection)
	again()
	b.append(b1, record.NewReset(), event.FromStop)
	b.truncate(b0, 3, event.Diverged)
	b.replicate(clusterB)
	b.store(clusterB, record.Stopped)
}

// home has coordinator n append the position of B's t-0 to its log of __mirror_state, and be loaded.
func (b *builder) home(n id.Node, epoch int32) {
	states := []record.MirrorState{{Kind: record.LastMirroredEpochs, Mirror: mirrorM, Partition: t0, Epoch: epoch, Offset: 3,
		Run: b.run[clusterB]}}
	x := record.NewStates(states).At(0, 0)
	b.on(n, typed.Appended{Partition: statesP, Origin: event.FromInternal, Batch: x, LogEnd: x.Last + 1})
}

// changedPositions is a stop whose positions are changed.
func changedPositions(with func(*typed.PositionStored)) func(*testing.T) []event.Event {
	return func(*testing.T) []event.Event {
		b := stopped()
		editPositions(b, with)
		return b.events
	}
}

var positionDefects = []defect{
	{"nothing is stored", PositionDurable,
		[]string{"B/t-0 is STOPPED and stores nothing, but the failover offset is 3, so it should store last mirrored epoch 0"},
		func(*testing.T) []event.Event {
			b := stopped()
			dropPositions(b)
			return b.events
		}},
	{"another epoch", PositionDurable,
		[]string{"B/t-0 is STOPPED and stores last mirrored epoch 1, but the failover offset is 3, so it should store last mirrored " +
			"epoch 0"},
		changedPositions(func(p *typed.PositionStored) { p.Epoch = 1 })},
	{"of an earlier run", PositionDurable,
		[]string{"B/t-0 is STOPPED and stores last mirrored epoch 0 from the earlier mirroring run 0, but the failover offset is 3"},
		changedPositions(func(p *typed.PositionStored) { p.Run = 0 })},
	{"stored though the log is empty", PositionDurable,
		[]string{"B/t-0 is STOPPED and stores last mirrored epoch 0, but the failover offset is 0, so it should store nothing"},
		func(*testing.T) []event.Event {
			b := &builder{}
			b.boot()
			b.start(clusterB, false, 0, event.AlignedToLME)
			b.catchUp(clusterB)
			b.position(clusterB, 0)
			b.stopMirror(clusterB)
			return b.events
		}},
	{"of the markers of a stop that runs again", PositionDurable,
		[]string{"B/t-0 is STOPPED and stores last mirrored epoch 1, but the failover offset is 3"},
		func(*testing.T) []event.Event {
			b := mirrored()
			b.store(clusterB, record.Stopping)
			b.position(clusterB, 0)
			b.elect(clusterB, b0, event.EpochBump)
			b.append(b0, record.NewReset(), event.FromStop)
			b.replicate(clusterB)
			b.position(clusterB, 1)
			b.append(b0, record.NewReset(), event.FromStop)
			b.replicate(clusterB)
			b.store(clusterB, record.Stopped)
			return b.events
		}},
	{"of a log that the source has not agreed to", PositionDurable,
		[]string{"A/t-0 is STOPPED and stores last mirrored epoch 1, but alignment did not finish and the logs are known to match up to " +
			"offset 3"},
		func(*testing.T) []event.Event {
			b := mirrored()
			b.stopMirror(clusterB)
			b.elect(clusterA, a0, event.EpochBump)
			b.produce(p1, clusterA, b.data(p1, 1, 7, 3))
			b.prepare(clusterA)
			b.store(clusterA, record.Stopping)
			b.position(clusterA, 1)
			b.store(clusterA, record.Stopped)
			return b.events
		}},
	{"changed after STOPPED", PositionDurable,
		[]string{"the __mirror_state entry of B/t-0 had last mirrored epoch 0 at STOPPED",
			"but now it has last mirrored epoch 4 at coordinator b1"},
		func(*testing.T) []event.Event {
			b := stopped()
			b.position(clusterB, 4)
			return b.events
		}},
	{"lost by a new coordinator", PositionDurable, []string{"but now it has nothing at coordinator b0"},
		func(*testing.T) []event.Event {
			b := mirrored()
			b.home(b1, 0)
			b.stopMirror(clusterB)
			b.on(b0, typed.BecameLeader{Partition: statesP})
			b.on(b0, typed.CoordinatorLoaded{Partition: statesP})
			return b.events
		}},
}

func TestPositionDurableDefectsAreReported(t *testing.T) {
	for _, d := range positionDefects {
		t.Run(d.name, d.run)
	}
}

var positionCases = []stateCase{
	{"no stop", NotExercised, "", three},
	{"nothing stored of an empty log", Holds, "", func(b *builder) {
		b.start(clusterB, false, 0, event.AlignedToLME)
		b.catchUp(clusterB)
		b.stopMirror(clusterB)
	}},
	{"nothing, in words, stored of an empty log", Holds, "", func(b *builder) {
		b.start(clusterB, false, 0, event.AlignedToLME)
		b.catchUp(clusterB)
		b.position(clusterB, record.NoPosition)
		editPositions(b, func(p *typed.PositionStored) { p.Offset = record.NoPosition })
		b.stopMirror(clusterB)
	}},
	{"a stop before the source has agreed keeps what was stored", Holds, "", func(b *builder) {
		three(b)
		b.stopMirror(clusterB)
		b.produce(p2, clusterB, b.data(p2, 1, 7, 0))
		b.prepare(clusterB)
		b.stopMirror(clusterB)
	}},
	{"a stop that runs again without the first reset", Holds, "", func(b *builder) {
		rerun(b, func() { b.position(clusterB, 0) })
	}},
	{"a stop that fails after its reset, and goes on", Holds, "", func(b *builder) {
		three(b)
		b.intent(clusterB, record.WantStopped)
		b.store(clusterB, record.Stopping)
		b.position(clusterB, 0)
		b.elect(clusterB, b0, event.EpochBump)
		b.append(b0, record.NewReset(), event.FromStop)
		b.replicate(clusterB)
		b.store(clusterB, record.Failed)
		b.store(clusterB, record.Stopping)
		b.append(b0, record.NewReset(), event.FromStop)
		b.replicate(clusterB)
		b.store(clusterB, record.Stopped)
	}},
	{"the next stop stores another one", Holds, "", func(b *builder) {
		three(b)
		b.stopMirror(clusterB)
		b.elect(clusterA, a0, event.EpochBump)
		b.produce(p1, clusterA, b.data(p1, 1, 7, 3))
		b.start(clusterB, true, 3, event.AlignedToLME)
		b.catchUp(clusterB)
		b.stopMirror(clusterB)
	}},
	{"a new coordinator has replayed it", Holds, "", func(b *builder) {
		three(b)
		b.home(b1, 0)
		b.stopMirror(clusterB)
		b.home(b0, 0)
		b.on(b0, typed.CoordinatorLoaded{Partition: statesP})
	}},
	{"the coordinator of other partitions has replayed its log", Holds, "", func(b *builder) {
		three(b)
		b.home(b1, 0)
		b.stopMirror(clusterB)
		other := id.Partition{Topic: statesP.Topic, Index: 1}
		b.on(b0, typed.BecameLeader{Partition: other})
		b.on(b0, typed.CoordinatorLoaded{Partition: other})
	}},
	{"back and forth, and back again", Holds, "", func(b *builder) {
		three(b)
		b.stopMirror(clusterB)
		b.produce(p2, clusterB, b.data(p2, 1, 7, 0))
		b.start(clusterA, true, 3, event.AlignedToLME)
		b.catchUp(clusterA)
		b.stopMirror(clusterA)
		b.start(clusterB, true, 5, event.AlignedToLME)
		b.catchUp(clusterB)
		b.stopMirror(clusterB)
	}},
	{"the mirror is deleted", Holds, "", func(b *builder) {
		three(b)
		b.stopMirror(clusterB)
		b.deleteMirror(clusterB)
		b.position(clusterB, 4)
	}},
	{"any damage to an internal topic excuses it", NotPromised, "unclean election of b0", func(b *builder) {
		three(b)
		b.loseStates(clusterB)
		b.stopMirror(clusterB)
		dropPositions(b)
	}},
}

func TestPositionDurableStatus(t *testing.T) { runStates(t, PositionDurable, positionCases) }

// The offset counts where D1 stores one, and with marker=none nothing may be stored.
func TestPositionByMarker(t *testing.T) {
	none := topology
	none.PositionEpoch = false
	for _, c := range []struct {
		name   string
		with   Topology
		offset int64
		want   Status
	}{
		{"right offset", withOffset(), 3, Holds},
		{"wrong offset", withOffset(), 2, Violated},
		{"offset that is not looked at", topology, 2, Holds},
		{"a position without a marker", none, 3, Violated},
		{"no marker, and none stored", none, record.NoPosition, Holds},
	} {
		t.Run(c.name, func(t *testing.T) {
			b := stopped()
			editPositions(b, func(p *typed.PositionStored) { p.Offset = c.offset })
			if c.offset == record.NoPosition {
				dropPositions(b)
			}
			if v := b.verdict(t, c.with, PositionDurable); v.Status != c.want {
				t.Errorf("position-durable is %v, want %v: %v", v.Status, c.want, v.Violations)
			}
		})
	}
	b := &builder{}
	b.boot()
	rerun(b, func() { b.elect(clusterB, b1, event.EpochBump) })
	if v := b.verdict(t, withOffset(), PositionDurable); v.Status != Holds {
		t.Errorf("the boundary of a stop that ran again is not that of the log in charge: %v", v.Violations)
	}
}

// A leader that has been deposed and does not know appends its reset, and is elected again with it: the boundary is below it.
func TestResetOfALeaderThatIsElectedAgain(t *testing.T) {
	for name, want := range map[string]Status{"epoch of the source": Holds, "epoch of the reset": Violated} {
		t.Run(name, func(t *testing.T) {
			b := mirrored()
			b.intent(clusterB, record.WantStopped)
			b.store(clusterB, record.Stopping)
			stored := int32(0)
			if want == Violated {
				stored = 1
			}
			b.position(clusterB, stored)
			b.elect(clusterB, b0, event.EpochBump)
			b.leader[clusterB] = id.None
			b.epoch[clusterB]++
			b.register(clusterB, event.NoLeader, id.SetOf(b0))
			b.epoch[clusterB]-- // it acts in the epoch that it knows
			b.append(b0, record.NewReset(), event.FromStop)
			b.epoch[clusterB]++
			b.elect(clusterB, b0, event.CleanElection)
			b.replicate(clusterB)
			b.store(clusterB, record.Stopped)
			if v := verdictOf(t, judge(t, b.events), PositionDurable.String()); v.Status != want {
				t.Errorf("%v %v, want %v", v.Status, v.Violations, want)
			}
		})
	}
}

// A mirror that is deleted after its entry gets no further tombstone. Its successor is checked all the same.
func TestEntryAfterTwoDeletionsIsChecked(t *testing.T) {
	b := stopped()
	b.deleteMirror(clusterB)
	b.on(bLog, typed.MirrorRemoved{Mirror: mirrorM})
	b.createMirror(clusterB)
	b.start(clusterB, false, 0, event.AlignedToLME)
	b.stopMirror(clusterB)
	b.position(clusterB, 4)
	wantViolated(t, judge(t, b.events), PositionDurable.String(), "now it has last mirrored epoch 4")
}
