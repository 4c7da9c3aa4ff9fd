package failover_test

import (
	"testing"

	. "mirrorsim/checkers/internal/checks/checktest"
	"mirrorsim/checkers/property"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/protocol"
	"mirrorsim/model/record"
)

// dirtyCut has the stop of B cut its log to 2, in the middle of what is mirrored.
func dirtyCut(b *Builder) {
	b.Intent(ClusterB, record.WantStopped)
	b.Store(ClusterB, record.Stopping)
	b.On(B0, typed.StopStepDone{Mirror: MirrorM, Step: protocol.StepFetchers, LogEnd: b.End(B0)})
	b.Truncate(B0, 2, event.CutToLastStable)
	b.Store(ClusterB, record.Stopped)
}

func TestCleanSwitchDefectsAreReported(t *testing.T) {
	for _, d := range []Defect{
		{"lost by the stop", property.CleanSwitch,
			[]string{"the failover to B/t-0 began with no lag at offset 3 and A/t-0 on a0 has offset 2 (leader epoch 0, key=7" +
				" value=3)"},
			func(*testing.T) []event.Event {
				b := Mirrored()
				dirtyCut(b)
				return b.Events
			}},
		{"cut at the failback", property.CleanSwitch,
			[]string{"the failover to B/t-0 began with no lag at offset 3, but during failback broker a0 truncated A/t-0 to offset 1 and " +
				"removed offset 1 (leader epoch 0, key=7 value=2)"},
			func(*testing.T) []event.Event {
				b := Stopped()
				b.Produce(P1, ClusterA, b.Data(P1, 1, 7, 3)) // which may be cut
				b.Start(ClusterA, true, 1, event.AlignedToLME)
				return b.Events
			}},
	} {
		t.Run(d.Name, Detects(d))
	}
}

// cutTooDeep is a failback of A that cuts it to 1.
func cutTooDeep(b *Builder) {
	b.Start(ClusterA, true, 1, event.AlignedToLME)
	b.CatchUp(ClusterA)
}

// leftOutHistory has a0's cleaner remove the record at 0, for one at 2, and B copy what is left, or as many records as it has left after
// all; B stops behind a1, which has none of that and is elected uncleanly, or behind a0.
func leftOutHistory(b *Builder, left int, lost bool, then ...func()) {
	b.Produce(P1, ClusterA, b.Data(P1, 1, 7, 0))
	b.Produce(P2, ClusterA, b.Data(P2, 1, 8, 0))
	b.Produce(P1, ClusterA, b.Data(P1, 1, 7, 1))
	whole := b.Logs[A0][0]
	b.Compact(A0, 0, 0)
	b.Start(ClusterB, false, 0, event.AlignedToLME)
	b.Fetch(ClusterB, false)
	if left > 0 {
		b.Append(B0, whole, event.FromMirror)
	}
	b.Append(B0, b.Logs[A0][0], event.FromMirror)
	b.Replicate(ClusterB)
	if lost {
		b.Truncate(A1, 2, event.Diverged)
		b.Elect(ClusterA, A1, event.UncleanElection)
		b.Truncate(A0, 2, event.Diverged)
	}
	b.CatchUp(ClusterB)
	for _, f := range then {
		f()
	}
	b.StopMirror(ClusterB)
}

// A cut beyond the switch does not end it: the failback is an occasion, besides the stop.
func TestCleanSwitchOccasions(t *testing.T) {
	if v := VerdictOf(t, Judge(t, F1().Events), property.CleanSwitch.String()); v.Status != property.Holds || v.Occasions != 2 {
		t.Errorf("clean-switch %v on %d occasions, want 2", v.Status, v.Occasions)
	}
}

var cleanSwitchCases = []StateCase{
	{"no stop", property.NotExercised, "", three},
	{"clean, and what the old source took later is cut", property.Holds, "", func(b *Builder) {
		three(b)
		b.StopMirror(ClusterB)
		b.Produce(P1, ClusterA, b.Data(P1, 1, 7, 3))
		b.Start(ClusterA, true, 3, event.AlignedToLME)
		b.CatchUp(ClusterA)
	}},
	{"the source has taken a record since", property.NotExercised, "", func(b *Builder) {
		three(b)
		b.Produce(P1, ClusterA, b.Data(P1, 1, 7, 3))
		dirtyCut(b)
	}},
	{"the source has a record above its high watermark", property.NotExercised, "", func(b *Builder) {
		three(b)
		b.Append(A0, b.Data(P1, 1, 7, 3), event.FromClient)
		b.Fetch(ClusterB, false)
		dirtyCut(b)
	}},
	{"a transaction is open at the source", property.NotExercised, "", func(b *Builder) {
		b.Produce(P1, ClusterA, b.Data(P1, 1, 7, 0).InTransaction())
		b.Start(ClusterB, false, 0, event.AlignedToLME)
		b.CatchUp(ClusterB)
		b.Intent(ClusterB, record.WantStopped)
		b.Store(ClusterB, record.Stopping)
		b.Truncate(B0, 0, event.CutToLastStable)
		b.Store(ClusterB, record.Stopped)
	}},
	{"a follower of the destination is behind", property.NotExercised, "", func(b *Builder) {
		three(b)
		b.Truncate(B1, 2, event.Diverged)
		b.StopMirror(ClusterB)
		cutTooDeep(b)
	}},
	{"a follower that is behind is out of the ISR", property.Violated, "", func(b *Builder) {
		three(b)
		b.Truncate(B1, 2, event.Diverged)
		b.Register(ClusterB, event.IsrChange, id.SetOf(B0))
		dirtyCut(b)
	}},
	{"stopped when it was PAUSED", property.NotExercised, "", func(b *Builder) {
		three(b)
		b.Store(ClusterB, record.Pausing)
		b.Store(ClusterB, record.Paused)
		dirtyCut(b)
	}},
	{"the mirror is deleted before the failback", property.Holds, "", func(b *Builder) {
		three(b)
		b.StopMirror(ClusterB)
		b.DeleteMirror(ClusterB)
		cutTooDeep(b)
	}},
	{"the destination's topic is deleted before the failback", property.Holds, "", func(b *Builder) {
		three(b)
		b.StopMirror(ClusterB)
		b.On(BLog, typed.TopicRemoved{Topic: TopicT})
		b.Elect(ClusterB, B0, event.PartitionCreated)
		cutTooDeep(b)
	}},
	{"STOPPING is entered before it is stored, and lost something", property.Violated, "", func(b *Builder) {
		three(b)
		b.On(B0, typed.StateEntered{Mirror: MirrorM, Before: record.Mirroring, State: record.Stopping, Run: 1})
		b.On(B0, typed.MirrorFetchStopped{Mirror: MirrorM, LogEnd: 3})
		dirtyCut(b)
	}},
	{"the old source had a harmless unclean election since", property.Violated, "", func(b *Builder) {
		three(b)
		b.StopMirror(ClusterB)
		b.Elect(ClusterA, A1, event.UncleanElection)
		cutTooDeep(b)
	}},
	{"what is cut lies below the new source's log start, or beyond the switch", property.Holds, "", func(b *Builder) {
		three(b)
		b.StopMirror(ClusterB)
		b.On(B0, typed.StartMoved{LogStart: 3})
		b.On(B1, typed.StartMoved{LogStart: 3})
		b.Produce(P1, ClusterA, b.Data(P1, 1, 7, 3))
		cutTooDeep(b)
	}},
	{"what is cut stood above a gap that compaction had left, and is copied again", property.Holds, "", func(b *Builder) {
		three(b)
		b.StopMirror(ClusterB)
		b.Produce(P1, ClusterA, b.Data(P1, 1, 7, 3))
		b.Compact(A0, 0, 1)
		b.Compact(A1, 0, 1)
		cutTooDeep(b)
	}},
	{"a gap that compaction had left, and nothing has to be cut", property.Violated, "", func(b *Builder) {
		three(b)
		b.StopMirror(ClusterB)
		b.Compact(A0, 0, 1)
		b.Compact(A1, 0, 1)
		cutTooDeep(b)
	}},
	{"a record was never mirrored, for what the source has lost since had outdated it", property.NotPromised,
		"unclean election of a1", func(b *Builder) {
			leftOutHistory(b, 0, true)
		}},
	{"it was mirrored after all", property.Holds, "", func(b *Builder) { leftOutHistory(b, 1, true) }},
	{"a cleaner was told to remove it, and what outdates it", property.Holds, "", func(b *Builder) {
		leftOutHistory(b, 0, false, func() {
			b.Produce(P2, ClusterA, b.Data(P2, 1, 8, 1))
			b.CatchUp(ClusterB)
			b.Compact(B0, 0, 2)
		})
	}},
	{"what had outdated it was mirrored", property.Holds, "", func(b *Builder) { leftOutHistory(b, 0, false) }},
	{"the position was lost beyond the budget", property.NotPromised,
		"unclean election of b0 removed offset 0 (leader epoch 0) of B/" + TwoClusters.Names.Partition(StatesP), func(b *Builder) {
			three(b)
			b.StopMirror(ClusterB)
			b.LoseStates(ClusterB)
			cutTooDeep(b)
		}},
}

func TestCleanSwitchStatus(t *testing.T) { RunStates(t, property.CleanSwitch, cleanSwitchCases) }
