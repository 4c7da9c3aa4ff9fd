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
	"mirrorsim/model/wire"
)

func TestExactCutDefectsAreReported(t *testing.T) {
	for _, d := range []Defect{
		{"a common batch is cut", property.ExactCut,
			[]string{"broker a0 truncated A/t-0 to offset 2 and removed offset 2 (leader epoch 0, key=7 value=3), " +
				"but the source B/t-0 still has that batch"},
			func(*testing.T) []event.Event {
				b := Stopped()
				b.Start(ClusterA, true, 2, event.AlignedToLME)
				b.CatchUp(ClusterA)
				return b.Events
			}},
		{"a leader that died cut a common batch", property.ExactCut,
			[]string{"broker a0 truncated A/t-0 to offset 2 and removed offset 2 (leader epoch 0, key=7 value=3)", "A/t-0",
				"but the source B/t-0 still has that batch"},
			func(*testing.T) []event.Event {
				b := Stopped()
				b.Prepare(ClusterA)
				b.Cut(ClusterA, 2, event.AlignedToLME)
				b.Elect(ClusterA, A1, event.CleanElection)
				b.Fetch(ClusterA, false)
				return b.Events
			}},
		{"a differing batch stays", property.ExactCut,
			[]string{"after alignment, A/t-0 on a0 still has records that its source B/t-0 on b0 does not have",
				"A/t-0 on a0 has offset 3 (leader epoch 0, key=7 value=4)"},
			func(*testing.T) []event.Event {
				b := Stopped()
				b.Produce(P1, ClusterA, b.Data(P1, 1, 7, 3))
				b.Start(ClusterA, true, 4, event.AlignedToLME)
				b.Fetch(ClusterA, false)
				return b.Events
			}},
		{"-1 where a position is stored", property.ExactCut,
			[]string{"A/t-0 on a0 was told by b0 that there is no last mirrored epoch (-1), but B/t-0 stores last mirrored epoch 0 for mirror m"},
			func(*testing.T) []event.Event {
				b := Stopped()
				b.Start(ClusterA, false, 0, event.AlignedToLME)
				return b.Events
			}},
		{"-1 where the leader's own cluster stores a position", property.ExactCut,
			[]string{"B/t-0 on b0 was told by b0 that there is no last mirrored epoch (-1), but B/t-0 stores last mirrored epoch 0 for mirror m"},
			func(*testing.T) []event.Event {
				b := Stopped()
				b.Prepare(ClusterB)
				b.On(B0, typed.PositionRecalled{Mirror: MirrorM, Epoch: record.NoPosition, Offset: record.NoPosition})
				return b.Events
			}},
		{"a lookup that fails excuses nothing", property.ExactCut,
			[]string{"broker a0 truncated A/t-0 to offset 0 and removed offset 0 (leader epoch 0, key=7 value=1)"},
			func(*testing.T) []event.Event {
				b := Stopped()
				b.Prepare(ClusterA)
				b.On(A0, typed.LookupReturned{Mirror: MirrorM, Source: B0, Code: wire.RequestTimedOut})
				b.Cut(ClusterA, 0, event.AlignedToLME)
				b.CatchUp(ClusterA)
				return b.Events
			}},
	} {
		t.Run(d.Name, Detects(d))
	}
}

var exactCutCases = []StateCase{
	{"no mirror", property.NotExercised, "", func(b *Builder) { b.Produce(P1, ClusterA, b.Data(P1, 1, 7, 0)) }},
	{"copied anew when nothing was stored", property.Holds, "", func(b *Builder) {
		b.Produce(P1, ClusterA, b.Data(P1, 1, 7, 0))
		b.Append(B0, b.Logs[A0][0], event.FromMirror)
		b.Start(ClusterB, false, 0, event.AlignedToLME)
		b.CatchUp(ClusterB)
	}},
	{"copied anew after the mirror was deleted", property.Holds, "", func(b *Builder) {
		three(b)
		b.StopMirror(ClusterB)
		b.On(B1, typed.EntryRemoved{Mirror: MirrorM, Entry: record.LastMirroredEpochs})
		b.Start(ClusterA, false, 0, event.AlignedToLME)
		b.CatchUp(ClusterA)
	}},
	{"what differs is cut by the next leader too", property.Holds, "", func(b *Builder) {
		three(b)
		b.StopMirror(ClusterB)
		b.Produce(P1, ClusterA, b.Data(P1, 1, 7, 3))
		b.Prepare(ClusterA)
		b.Truncate(A0, 3, event.AlignedToLME)
		b.Elect(ClusterA, A1, event.CleanElection)
		b.Truncate(A1, 3, event.AlignedToLME)
		b.Fetch(ClusterA, false)
	}},
	{"nothing, in words, was stored, and something is common", property.Violated, "", func(b *Builder) {
		three(b)
		b.Position(ClusterB, record.NoPosition)
		editPositions(b, func(p *typed.PositionStored) { p.Offset = record.NoPosition })
		b.Start(ClusterA, false, 0, event.AlignedToLME)
		b.CatchUp(ClusterA)
	}},
	{"what is stored is of a mirror of another source", property.Holds, "", func(b *Builder) {
		three(b)
		b.On(BLog, typed.MirrorCreated{Mirror: MirrorM + 1, Source: ClusterB})
		b.Position(ClusterB, 0)
		editPositions(b, func(p *typed.PositionStored) { p.Mirror = MirrorM + 1 })
		b.Start(ClusterA, false, 0, event.AlignedToLME)
		b.CatchUp(ClusterA)
	}},
	{"the excuse of the run before excuses nothing", property.Violated, "", func(b *Builder) {
		b.Produce(P1, ClusterA, b.Data(P1, 1, 7, 0))
		b.Append(B0, b.Logs[A0][0], event.FromMirror)
		b.Prepare(ClusterB)
		b.On(B0, typed.LookupReturned{Mirror: MirrorM, Source: A0})
		b.StopMirror(ClusterB)
		b.Position(ClusterA, 0)
		b.Prepare(ClusterB)
		b.On(B0, typed.LookupReturned{Mirror: MirrorM, Source: A0, Found: true})
		b.Cut(ClusterB, 0, event.AlignedToLME)
		b.CatchUp(ClusterB)
	}},
	{"copied anew, but something was cut before the source said so", property.Violated, "", func(b *Builder) {
		hasOne(b)
		b.Cut(ClusterB, 0, event.AlignedToLME)
		b.On(B0, typed.LookupReturned{Mirror: MirrorM, Source: A0})
		b.Fetch(ClusterB, false)
	}},
	{"what is cut where the source's answer diverges, it does not excuse", property.Violated, "", func(b *Builder) {
		hasOne(b)
		b.On(B0, typed.LookupReturned{Mirror: MirrorM, Source: A0})
		b.Cut(ClusterB, 0, event.Diverged)
		b.Fetch(ClusterB, false)
	}},
	{"the source said so to the leader before", property.Violated, "", func(b *Builder) {
		hasOne(b)
		b.On(B0, typed.LookupReturned{Mirror: MirrorM, Source: A0})
		b.Elect(ClusterB, B1, event.CleanElection)
		b.Cut(ClusterB, 0, event.AlignedToLME)
		b.Fetch(ClusterB, false)
	}},
	{"the leader since is told so too", property.Holds, "", func(b *Builder) {
		hasOne(b)
		b.On(B0, typed.LookupReturned{Mirror: MirrorM, Source: A0})
		b.Elect(ClusterB, B1, event.CleanElection)
		b.On(B1, typed.LookupReturned{Mirror: MirrorM, Source: A0})
		b.Cut(ClusterB, 0, event.AlignedToLME)
		b.Fetch(ClusterB, false)
	}},
	{"asked again, the source names a position", property.Violated, "", func(b *Builder) {
		hasOne(b)
		b.On(B0, typed.LookupReturned{Mirror: MirrorM, Source: A0})
		b.On(B0, typed.LookupReturned{Mirror: MirrorM, Source: A0, Found: true})
		b.Cut(ClusterB, 0, event.AlignedToLME)
		b.Fetch(ClusterB, false)
	}},
	{"asked again, the source does not answer", property.Violated, "", func(b *Builder) {
		hasOne(b)
		b.On(B0, typed.LookupReturned{Mirror: MirrorM, Source: A0})
		b.On(B0, typed.LookupReturned{Mirror: MirrorM, Source: A0, Code: wire.RequestTimedOut})
		b.Cut(ClusterB, 0, event.AlignedToLME)
		b.Fetch(ClusterB, false)
	}},
	{"an unclean election at the source has brought back what its position leaves out", property.NotPromised,
		"unclean election of b1 restored offset 2", func(b *Builder) {
			broughtBack(b, event.UncleanElection, true, 2)
		}},
	{"an election that is not unclean", property.Violated, "", func(b *Builder) { broughtBack(b, event.CleanElection, true, 2) }},
	{"an unclean election before the stop", property.Violated, "", func(b *Builder) { broughtBack(b, event.UncleanElection, false, 2) }},
	{"an unclean election, and a cut to below the position and the damage", property.Violated, "", func(b *Builder) {
		broughtBack(b, event.UncleanElection, true, 1)
	}},
	{"an unclean election, and a cut where the source's answer diverges", property.NotPromised, "unclean election of b1", func(b *Builder) {
		broughtBack(b, event.UncleanElection, true, 3)
		b.Prepare(ClusterA)
		b.Cut(ClusterA, 2, event.Diverged)
		b.Fetch(ClusterA, false)
	}},
	{"a log start hides what was lost uncleanly", property.NotPromised,
		"unclean election of a1 removed offset 3",
		func(b *Builder) { b.Events = UncleanlyLost(func(*Builder) {}).Events }},
	{"and at the next alignment too", property.NotPromised, "unclean election of a1 removed offset 3",
		func(b *Builder) { *b = *twiceAligned(func(*Builder) {}) }},
	{"a log start hides what was never there", property.NotPromised, "unclean election of a1", func(b *Builder) {
		*b = *twiceAligned(func(b *Builder) {
			b.Produce(P2, ClusterB, b.Data(P2, 1, 8, 0))
			b.Produce(P1, ClusterA, b.Data(P1, 1, 9, 2))
		})
	}},
	{"what the cleaner removed for what was cut is missing", property.Violated, "", func(b *Builder) { cleanedAndCut(b, 2, false) }},
	{"what the cleaner removed for what was cut is missing at the source too", property.Holds, "", func(b *Builder) {
		cleanedAndCut(b, 2, false, func() { b.Compact(B0, 0, 0) })
	}},
	{"what a leader copied without, whose cleaner removed it for what was cut, is missing", property.Violated, "", func(b *Builder) {
		copiedAndCut(b, 3, 0)
	}},
	{"what a leader copied as little of", property.Violated, "", func(b *Builder) { copiedAndCut(b, 3, 1) }},
	{"what a leader copied without is copied again", property.Holds, "", func(b *Builder) { copiedAndCut(b, 0, 0) }},
	{"what the cleaner removed for what was cut is copied again", property.Holds, "", func(b *Builder) { cleanedAndCut(b, 0, false) }},
	{"what outdates what the cleaner removed has stayed", property.Holds, "", func(b *Builder) { cleanedAndCut(b, 3, false) }},
	{"the cut begins above a gap, and takes what is common", property.Violated, "", func(b *Builder) { cleanedAndCut(b, 1, false) }},
	{"the cleaner has removed what nothing outdated", property.Holds, "", func(b *Builder) {
		b.Produce(P1, ClusterA, b.Data(P1, 1, 7, 0))
		b.Produce(P2, ClusterA, b.Data(P2, 1, 8, 0))
		cleanedBehind(b, b.Data(P2, 1, 8, 1))
	}},
	{"the cleaner had removed it before what was cut was written", property.Holds, "", func(b *Builder) {
		b.Produce(P1, ClusterA, b.Data(P1, 1, 7, 0))
		b.Produce(P2, ClusterA, b.Data(P2, 1, 8, 0))
		b.Start(ClusterB, false, 0, event.AlignedToLME)
		b.CatchUp(ClusterB)
		b.StopMirror(ClusterB)
		b.Compact(A0, 0, 0)
		b.Compact(A1, 0, 0)
		b.Produce(P1, ClusterA, b.Data(P1, 1, 7, 1))
		b.Start(ClusterA, true, 2, event.AlignedToLME)
		b.Fetch(ClusterA, false)
	}},
	{"two have outdated what the cleaner removed, of which one was cut", property.Holds, "", func(b *Builder) {
		b.Produce(P1, ClusterA, b.Data(P1, 1, 7, 0))
		b.Produce(P1, ClusterA, b.Data(P1, 1, 7, 1))
		cleanedBehind(b, b.Data(P1, 1, 7, 2))
	}},
	{"the marker of what the cleaner removed was cut", property.Violated, "", func(b *Builder) { cleanedAndCut(b, 2, true) }},
	{"the marker of what the cleaner removed has stayed", property.Holds, "", func(b *Builder) { cleanedAndCut(b, 3, true) }},
	{"the source has lost what was common when it was cut", property.Holds, "", func(b *Builder) {
		three(b)
		b.StopMirror(ClusterB)
		b.Prepare(ClusterA)
		b.Cut(ClusterA, 2, event.AlignedToLME)
		b.Cut(ClusterB, 2, event.Diverged)
		b.Fetch(ClusterA, false)
	}},
	{"the resets of two clusters are equal bytes", property.Holds, "", func(b *Builder) {
		three(b)
		b.StopMirror(ClusterB)
		b.Elect(ClusterA, A0, event.EpochBump)
		b.Append(A0, record.NewReset(), event.FromStop)
		b.Replicate(ClusterA)
		b.Start(ClusterA, true, 3, event.AlignedToLME)
		b.CatchUp(ClusterA)
	}},
	{"PREPARING is entered, and everything is cut, before it is stored", property.Holds, "", func(b *Builder) {
		b.Produce(P1, ClusterA, b.Data(P1, 1, 7, 0))
		b.Append(B0, b.Logs[A0][0], event.FromMirror)
		b.On(B0, typed.StateEntered{Mirror: MirrorM, State: record.Preparing, Run: 1})
		b.On(B0, typed.LookupReturned{Mirror: MirrorM, Source: A0})
		b.Store(ClusterB, record.Preparing)
		b.Cut(ClusterB, 0, event.AlignedToLME)
		b.CatchUp(ClusterB)
	}},
	{"PREPARING is stored again, in a run of another number", property.Violated, "", func(b *Builder) {
		three(b)
		b.StopMirror(ClusterB)
		b.Prepare(ClusterA)
		b.Cut(ClusterA, 2, event.AlignedToLME)
		b.Store(ClusterA, record.Preparing)
		b.Fetch(ClusterA, false)
	}},
	{"a truncation in MIRRORING removes a common batch", property.Violated, "", func(b *Builder) {
		three(b)
		b.Cut(ClusterB, 2, event.Diverged)
		b.CatchUp(ClusterB)
	}},
	{"the coordinator of the source lost the position beyond the budget", property.NotPromised,
		"unclean election of b0 removed offset 0 (leader epoch 0) of B/" + TwoClusters.Names.Partition(StatesP), func(b *Builder) {
			three(b)
			b.StopMirror(ClusterB)
			b.LoseStates(ClusterB)
			b.Start(ClusterA, false, 0, event.AlignedToLME)
		}},
	{"what the source lost beyond the budget is not in __mirror_state", property.Violated, "", func(b *Builder) {
		three(b)
		b.StopMirror(ClusterB)
		b.LoseInternal(ClusterB, event.TransactionStateTopic)
		b.LoseInternal(ClusterB, event.ConsumerOffsetsTopic)
		b.Start(ClusterA, false, 0, event.AlignedToLME)
	}},
	{"the coordinator lost MIRRORING beyond the budget, and the log begins anew", property.NotPromised,
		"unclean election of a0 removed offset 0 (leader epoch 0) of A/" + TwoClusters.Names.Partition(StatesP), func(b *Builder) {
			failedBack(b)
			b.LoseStates(ClusterA)
			beginAgain(b, record.Unknown)
		}},
	{"the coordinator lost what came after PREPARING", property.NotPromised,
		"unclean election of a0 removed offset 0 (leader epoch 0) of A/" + TwoClusters.Names.Partition(StatesP), func(b *Builder) {
			failedBack(b)
			b.LoseStates(ClusterA)
			beginAgain(b, record.Preparing)
		}},
	{"the log begins anew, and nothing was lost", property.Violated, "", func(b *Builder) {
		failedBack(b)
		beginAgain(b, record.Unknown)
	}},
	{"the log begins anew, and the coordinator knew that it followed", property.NotPromised, "unclean election of a0", func(b *Builder) {
		failedBack(b)
		b.LoseStates(ClusterA)
		beginAgain(b, record.Mirroring)
	}},
	{"the coordinator lost something before the log began", property.NotPromised, "unclean election of a0", func(b *Builder) {
		three(b)
		b.StopMirror(ClusterB)
		b.LoseStates(ClusterA)
		beginAgain(b, record.Unknown)
	}},
}

// hasOne has B hold A's record, and PREPARING stored there.
func hasOne(b *Builder) {
	b.Produce(P1, ClusterA, b.Data(P1, 1, 7, 0))
	b.Append(B0, b.Logs[A0][0], event.FromMirror)
	b.Replicate(ClusterB)
	b.Prepare(ClusterB)
}

// broughtBack has B stopped behind two records of A, and b1, which has a third, elected behind the stop or before it; A is aligned to
// B, and its log is cut to end by the position.
func broughtBack(b *Builder, cause event.ChangeCause, behind bool, end int64) {
	b.Produce(P1, ClusterA, b.Data(P1, 1, 7, 0))
	b.Produce(P1, ClusterA, b.Data(P1, 1, 7, 1))
	b.Start(ClusterB, false, 0, event.AlignedToLME)
	b.CatchUp(ClusterB)
	b.Produce(P1, ClusterA, b.Data(P1, 1, 7, 2))
	if !behind {
		b.Elect(ClusterB, B1, cause)
	}
	b.StopMirror(ClusterB)
	b.Truncate(B1, 2, event.Diverged)
	b.Append(B1, b.Logs[A0][2], event.FromMirror)
	if behind {
		b.Elect(ClusterB, B1, cause)
	}
	b.Prepare(ClusterA)
	b.On(A0, typed.LookupReturned{Mirror: MirrorM, Source: B1, Found: true})
	b.Cut(ClusterA, end, event.AlignedToLME)
	b.Fetch(ClusterA, false)
}

// cleanedAndCut has B stopped behind two records of A, the first of which A's cleaner removes: a newer one of the same key at 2, which B
// lacks, has outdated it, or A's marker there has aborted it. A is aligned to B, and its log is cut to end; a cut to 3 is one of B's log
// that has 2 as well.
func cleanedAndCut(b *Builder, end int64, aborted bool, then ...func()) {
	first, other := b.Data(P1, 1, 7, 0), b.Data(P2, 1, 8, 0)
	if aborted {
		first.InTransaction()
	}
	last := b.Data(P1, 1, 7, 1)
	if aborted {
		last = record.NewMarker(record.Abort, 7, 0, 0)
	}
	b.Produce(P1, ClusterA, first)
	b.Produce(P2, ClusterA, other)
	if end < 3 {
		b.Start(ClusterB, false, 0, event.AlignedToLME)
		b.CatchUp(ClusterB)
		b.Append(A0, last, event.FromClient)
		b.Replicate(ClusterA)
	} else {
		b.Append(A0, last, event.FromClient)
		b.Replicate(ClusterA)
		b.Start(ClusterB, false, 0, event.AlignedToLME)
		b.CatchUp(ClusterB)
	}
	b.StopMirror(ClusterB)
	b.Append(A0, b.Data(P2, 1, 8, 1), event.FromClient)
	b.Replicate(ClusterA)
	for _, n := range []id.Node{A0, A1} {
		b.Compact(n, 0, 0)
	}
	for _, f := range then {
		f()
	}
	b.Start(ClusterA, true, end, event.AlignedToLME)
	b.Fetch(ClusterA, false)
}

// copiedAndCut has B stopped behind a batch of two records of A and one more, and A take two that outdate the first ones. a0's
// cleaner leaves so many of them, and a1 copies what a0 has only then, leads, is aligned to B, and cut to end.
func copiedAndCut(b *Builder, end int64, left int) {
	b.Produce(P1, ClusterA, b.Data(P1, 2, 7, 0))
	b.Produce(P2, ClusterA, b.Data(P2, 1, 8, 0))
	b.Start(ClusterB, false, 0, event.AlignedToLME)
	b.CatchUp(ClusterB)
	b.StopMirror(ClusterB)
	b.Truncate(A1, 0, event.Diverged)
	b.Append(A0, b.Data(P1, 2, 7, 2), event.FromClient)
	b.HighWatermark(A0, b.End(A0))
	b.Compact(A0, left, 0)
	b.Follow(A0, A1)
	b.Elect(ClusterA, A1, event.CleanElection)
	b.Start(ClusterA, true, end, event.AlignedToLME)
	b.Fetch(ClusterA, false)
}

// cleanedBehind has B stopped behind what A has, and A take last and clean its first record away; A is aligned to B, and last is cut.
func cleanedBehind(b *Builder, last *record.Batch) {
	b.Start(ClusterB, false, 0, event.AlignedToLME)
	b.CatchUp(ClusterB)
	b.StopMirror(ClusterB)
	b.Produce(P1, ClusterA, last)
	b.Compact(A0, 0, 0)
	b.Compact(A1, 0, 0)
	b.Start(ClusterA, true, b.End(A0)-1, event.AlignedToLME)
	b.Fetch(ClusterA, false)
}

// twiceAligned is uncleanlyLost, and A is made a mirror of B once more.
func twiceAligned(more func(*Builder)) *Builder {
	b := UncleanlyLost(more)
	b.Start(ClusterA, true, b.End(B0), event.AlignedToLME)
	b.CatchUp(ClusterA)
	return b
}

// failedBack has A follow B, which has taken a record.
func failedBack(b *Builder) {
	three(b)
	b.StopMirror(ClusterB)
	b.Produce(P2, ClusterB, b.Data(P2, 1, 7, 0))
	b.Start(ClusterA, true, 3, event.AlignedToLME)
	b.CatchUp(ClusterA)
}

// beginAgain has A stored PREPARING over that state, and cut by what B recorded at its stop, but for one record of it.
func beginAgain(b *Builder, from record.State) {
	b.State[ClusterA], b.Run[ClusterA] = from, 0
	b.Prepare(ClusterA)
	b.On(A0, typed.LookupReturned{Mirror: MirrorM, Source: B0, Found: true})
	b.Cut(ClusterA, 2, event.AlignedToLME)
	b.CatchUp(ClusterA)
}

func TestExactCutStatus(t *testing.T) { RunStates(t, property.ExactCut, exactCutCases) }

// A divergence that was answered twice is none that leads to nothing where the fetcher was removed meanwhile, so that the second
// answer is to a fetch that came twice, or where the partition was FAILED or got a new leader epoch in between.
func TestDivergencesThatLeadToSomething(t *testing.T) {
	for _, c := range []struct {
		name    string
		between func(b *Builder)
		want    property.Status
	}{
		{"nothing", func(*Builder) {}, property.Violated},
		{"the fetcher was removed", func(b *Builder) { b.On(B0, typed.MirrorFetchStopped{Mirror: MirrorM}) }, property.Holds},
		{"and started again", func(b *Builder) {
			b.On(B0, typed.MirrorFetchStopped{Mirror: MirrorM})
			b.On(B0, typed.MirrorFetchStarted{Mirror: MirrorM})
		}, property.Violated},
		{"an election", func(b *Builder) { b.Elect(ClusterB, B1, event.CleanElection) }, property.Holds},
		{"an election that has come and gone", func(b *Builder) {
			b.Elect(ClusterB, B1, event.CleanElection)
			b.Elect(ClusterB, B0, event.CleanElection)
		}, property.Holds},
		{"an election, and an answer to the leader before", func(b *Builder) {
			b.Elect(ClusterB, B1, event.CleanElection)
			b.On(B0, typed.MirrorFetched{Mirror: MirrorM, Source: A0, FetchOffset: 3, Diverging: true})
		}, property.Holds},
		{"an election, and an answer to the leader since", func(b *Builder) {
			b.Elect(ClusterB, B1, event.CleanElection)
			b.Fetch(ClusterB, true)
		}, property.Violated},
		{"FAILED, and recovered", func(b *Builder) { b.Store(ClusterB, record.Failed); b.Store(ClusterB, record.Mirroring) }, property.Holds},
	} {
		t.Run(c.name, func(t *testing.T) {
			b := Mirrored()
			b.Fetch(ClusterB, true)
			c.between(b)
			b.Fetch(ClusterB, true)
			if v := VerdictOf(t, Judge(t, b.Events), property.Convergence.String()); v.Status != c.want {
				t.Errorf("%v, want %v: %v", v.Status, c.want, v.Violations)
			}
		})
	}
}

// How far a cleaner knew that had removed something of a batch is known still where one that knew of less has gone on with it.
func TestCleanedOnceMore(t *testing.T) {
	x := new(Builder).Data(P1, 3, 7, 0).At(0, 0)
	left := func(n int) *record.Batch { return x.Compact(func(i int) bool { return i < n }) }
	for end, want := range map[int64]int64{12: 9, 3: 3} { // a truncation to 3 has removed what the first pass had read above that
		s := ledger.NewShadow()
		s.Push(x, left(2), ledger.Removal{Cleaned: 9}, 1, &TwoClusters)
		s.End = end
		s.Compact(0, left(1))
		if got := s.At(0).Cleaned; got != want {
			t.Errorf("with the log end at %d, it knew of what is below %d, want %d", end, got, want)
		}
	}
}
