package checkers

import (
	"testing"

	"mirrorsim/checkers/ledger"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

func TestExactCutDefectsAreReported(t *testing.T) {
	for _, d := range []defect{
		{"a common batch is cut", ExactCut,
			[]string{"broker a0 truncated A/t-0 to offset 2 and removed offset 2 (leader epoch 0, key=7 value=3), " +
				"but the source B/t-0 still has that batch"},
			func(*testing.T) []event.Event {
				b := stopped()
				b.start(clusterA, true, 2, event.AlignedToLME)
				b.catchUp(clusterA)
				return b.events
			}},
		{"a leader that died cut a common batch", ExactCut,
			[]string{"broker a0 truncated A/t-0 to offset 2 and removed offset 2 (leader epoch 0, key=7 value=3)", "A/t-0",
				"but the source B/t-0 still has that batch"},
			func(*testing.T) []event.Event {
				b := stopped()
				b.prepare(clusterA)
				b.cut(clusterA, 2, event.AlignedToLME)
				b.elect(clusterA, a1, event.CleanElection)
				b.fetch(clusterA, false)
				return b.events
			}},
		{"a differing batch stays", ExactCut,
			[]string{"after alignment, A/t-0 on a0 still has records that its source B/t-0 on b0 does not have",
				"A/t-0 on a0 has offset 3 (leader epoch 0, key=7 value=4)"},
			func(*testing.T) []event.Event {
				b := stopped()
				b.produce(p1, clusterA, b.data(p1, 1, 7, 3))
				b.start(clusterA, true, 4, event.AlignedToLME)
				b.fetch(clusterA, false)
				return b.events
			}},
		{"-1 where a position is stored", ExactCut,
			[]string{"A/t-0 on a0 was told by b0 that there is no last mirrored epoch (-1), but B/t-0 stores last mirrored epoch 0 for mirror m"},
			func(*testing.T) []event.Event {
				b := stopped()
				b.start(clusterA, false, 0, event.AlignedToLME)
				return b.events
			}},
		{"a lookup that fails excuses nothing", ExactCut,
			[]string{"broker a0 truncated A/t-0 to offset 0 and removed offset 0 (leader epoch 0, key=7 value=1)"},
			func(*testing.T) []event.Event {
				b := stopped()
				b.prepare(clusterA)
				b.on(a0, typed.LookupReturned{Mirror: mirrorM, Source: b0, Code: wire.RequestTimedOut})
				b.cut(clusterA, 0, event.AlignedToLME)
				b.catchUp(clusterA)
				return b.events
			}},
	} {
		t.Run(d.name, d.run)
	}
}

var exactCutCases = []stateCase{
	{"no mirror", NotExercised, "", func(b *builder) { b.produce(p1, clusterA, b.data(p1, 1, 7, 0)) }},
	{"copied anew when nothing was stored", Holds, "", func(b *builder) {
		b.produce(p1, clusterA, b.data(p1, 1, 7, 0))
		b.append(b0, b.logs[a0][0], event.FromMirror)
		b.start(clusterB, false, 0, event.AlignedToLME)
		b.catchUp(clusterB)
	}},
	{"copied anew after the mirror was deleted", Holds, "", func(b *builder) {
		three(b)
		b.stopMirror(clusterB)
		b.on(b1, typed.EntryRemoved{Mirror: mirrorM, Entry: record.LastMirroredEpochs})
		b.start(clusterA, false, 0, event.AlignedToLME)
		b.catchUp(clusterA)
	}},
	{"what differs is cut by the next leader too", Holds, "", func(b *builder) {
		three(b)
		b.stopMirror(clusterB)
		b.produce(p1, clusterA, b.data(p1, 1, 7, 3))
		b.prepare(clusterA)
		b.truncate(a0, 3, event.AlignedToLME)
		b.elect(clusterA, a1, event.CleanElection)
		b.truncate(a1, 3, event.AlignedToLME)
		b.fetch(clusterA, false)
	}},
	{"nothing, in words, was stored, and something is common", Violated, "", func(b *builder) {
		three(b)
		b.position(clusterB, record.NoPosition)
		editPositions(b, func(p *typed.PositionStored) { p.Offset = record.NoPosition })
		b.start(clusterA, false, 0, event.AlignedToLME)
		b.catchUp(clusterA)
	}},
	{"what is stored is of a mirror of another source", Holds, "", func(b *builder) {
		three(b)
		b.on(bLog, typed.MirrorCreated{Mirror: mirrorM + 1, Source: clusterB})
		b.position(clusterB, 0)
		editPositions(b, func(p *typed.PositionStored) { p.Mirror = mirrorM + 1 })
		b.start(clusterA, false, 0, event.AlignedToLME)
		b.catchUp(clusterA)
	}},
	{"the excuse of the run before excuses nothing", Violated, "", func(b *builder) {
		b.produce(p1, clusterA, b.data(p1, 1, 7, 0))
		b.append(b0, b.logs[a0][0], event.FromMirror)
		b.prepare(clusterB)
		b.on(b0, typed.LookupReturned{Mirror: mirrorM, Source: a0})
		b.stopMirror(clusterB)
		b.position(clusterA, 0)
		b.prepare(clusterB)
		b.on(b0, typed.LookupReturned{Mirror: mirrorM, Source: a0, Found: true})
		b.cut(clusterB, 0, event.AlignedToLME)
		b.catchUp(clusterB)
	}},
	{"copied anew, but something was cut before the source said so", Violated, "", func(b *builder) {
		hasOne(b)
		b.cut(clusterB, 0, event.AlignedToLME)
		b.on(b0, typed.LookupReturned{Mirror: mirrorM, Source: a0})
		b.fetch(clusterB, false)
	}},
	{"what is cut where the source's answer diverges, it does not excuse", Violated, "", func(b *builder) {
		hasOne(b)
		b.on(b0, typed.LookupReturned{Mirror: mirrorM, Source: a0})
		b.cut(clusterB, 0, event.Diverged)
		b.fetch(clusterB, false)
	}},
	{"the source said so to the leader before", Violated, "", func(b *builder) {
		hasOne(b)
		b.on(b0, typed.LookupReturned{Mirror: mirrorM, Source: a0})
		b.elect(clusterB, b1, event.CleanElection)
		b.cut(clusterB, 0, event.AlignedToLME)
		b.fetch(clusterB, false)
	}},
	{"the leader since is told so too", Holds, "", func(b *builder) {
		hasOne(b)
		b.on(b0, typed.LookupReturned{Mirror: mirrorM, Source: a0})
		b.elect(clusterB, b1, event.CleanElection)
		b.on(b1, typed.LookupReturned{Mirror: mirrorM, Source: a0})
		b.cut(clusterB, 0, event.AlignedToLME)
		b.fetch(clusterB, false)
	}},
	{"asked again, the source names a position", Violated, "", func(b *builder) {
		hasOne(b)
		b.on(b0, typed.LookupReturned{Mirror: mirrorM, Source: a0})
		b.on(b0, typed.LookupReturned{Mirror: mirrorM, Source: a0, Found: true})
		b.cut(clusterB, 0, event.AlignedToLME)
		b.fetch(clusterB, false)
	}},
	{"asked again, the source does not answer", Violated, "", func(b *builder) {
		hasOne(b)
		b.on(b0, typed.LookupReturned{Mirror: mirrorM, Source: a0})
		b.on(b0, typed.LookupReturned{Mirror: mirrorM, Source: a0, Code: wire.RequestTimedOut})
		b.cut(clusterB, 0, event.AlignedToLME)
		b.fetch(clusterB, false)
	}},
	{"an unclean election at the source has brought back what its position leaves out", NotPromised,
		"unclean election of b1 restored offset 2", func(b *builder) {
			broughtBack(b, event.UncleanElection, true, 2)
		}},
	{"an election that is not unclean", Violated, "", func(b *builder) { broughtBack(b, event.CleanElection, true, 2) }},
	{"an unclean election before the stop", Violated, "", func(b *builder) { broughtBack(b, event.UncleanElection, false, 2) }},
	{"an unclean election, and a cut to below the position", NotPromised, "unclean election of b1", func(b *builder) {
		broughtBack(b, event.UncleanElection, true, 1)
	}},
	{"an unclean election, and a cut where the source's answer diverges", NotPromised, "unclean election of b1", func(b *builder) {
		broughtBack(b, event.UncleanElection, true, 3)
		b.prepare(clusterA)
		b.cut(clusterA, 2, event.Diverged)
		b.fetch(clusterA, false)
	}},
	{"a log start hides what was lost uncleanly", NotPromised,
		"unclean election of a1 removed offset 3",
		func(b *builder) { b.events = uncleanlyLost(func(*builder) {}).events }},
	{"and at the next alignment too", NotPromised, "unclean election of a1 removed offset 3",
		func(b *builder) { *b = *twiceAligned(func(*builder) {}) }},
	{"a log start hides what was never there", NotPromised, "unclean election of a1", func(b *builder) {
		*b = *twiceAligned(func(b *builder) {
			b.produce(p2, clusterB, b.data(p2, 1, 8, 0))
			b.produce(p1, clusterA, b.data(p1, 1, 9, 2))
		})
	}},
	{"what the cleaner removed for what was cut is missing", Violated, "", func(b *builder) { cleanedAndCut(b, 2, false) }},
	{"what the cleaner removed for what was cut is missing at the source too", Holds, "", func(b *builder) {
		cleanedAndCut(b, 2, false, func() { b.compact(b0, 0, 0) })
	}},
	{"what a leader copied without, whose cleaner removed it for what was cut, is missing", Violated, "", func(b *builder) {
		copiedAndCut(b, 3, 0)
	}},
	{"what a leader copied as little of", Violated, "", func(b *builder) { copiedAndCut(b, 3, 1) }},
	{"what a leader copied without is copied again", Holds, "", func(b *builder) { copiedAndCut(b, 0, 0) }},
	{"what the cleaner removed for what was cut is copied again", Holds, "", func(b *builder) { cleanedAndCut(b, 0, false) }},
	{"what outdates what the cleaner removed has stayed", Holds, "", func(b *builder) { cleanedAndCut(b, 3, false) }},
	{"the cut begins above a gap, and takes what is common", Violated, "", func(b *builder) { cleanedAndCut(b, 1, false) }},
	{"the cleaner has removed what nothing outdated", Holds, "", func(b *builder) {
		b.produce(p1, clusterA, b.data(p1, 1, 7, 0))
		b.produce(p2, clusterA, b.data(p2, 1, 8, 0))
		cleanedBehind(b, b.data(p2, 1, 8, 1))
	}},
	{"the cleaner had removed it before what was cut was written", Holds, "", func(b *builder) {
		b.produce(p1, clusterA, b.data(p1, 1, 7, 0))
		b.produce(p2, clusterA, b.data(p2, 1, 8, 0))
		b.start(clusterB, false, 0, event.AlignedToLME)
		b.catchUp(clusterB)
		b.stopMirror(clusterB)
		b.compact(a0, 0, 0)
		b.compact(a1, 0, 0)
		b.produce(p1, clusterA, b.data(p1, 1, 7, 1))
		b.start(clusterA, true, 2, event.AlignedToLME)
		b.fetch(clusterA, false)
	}},
	{"two have outdated what the cleaner removed, of which one was cut", Holds, "", func(b *builder) {
		b.produce(p1, clusterA, b.data(p1, 1, 7, 0))
		b.produce(p1, clusterA, b.data(p1, 1, 7, 1))
		cleanedBehind(b, b.data(p1, 1, 7, 2))
	}},
	{"the marker of what the cleaner removed was cut", Violated, "", func(b *builder) { cleanedAndCut(b, 2, true) }},
	{"the marker of what the cleaner removed has stayed", Holds, "", func(b *builder) { cleanedAndCut(b, 3, true) }},
	{"the source has lost what was common when it was cut", Holds, "", func(b *builder) {
		three(b)
		b.stopMirror(clusterB)
		b.prepare(clusterA)
		b.cut(clusterA, 2, event.AlignedToLME)
		b.cut(clusterB, 2, event.Diverged)
		b.fetch(clusterA, false)
	}},
	{"the resets of two clusters are equal bytes", Holds, "", func(b *builder) {
		three(b)
		b.stopMirror(clusterB)
		b.elect(clusterA, a0, event.EpochBump)
		b.append(a0, record.NewReset(), event.FromStop)
		b.replicate(clusterA)
		b.start(clusterA, true, 3, event.AlignedToLME)
		b.catchUp(clusterA)
	}},
	{"PREPARING is entered, and everything is cut, before it is stored", Holds, "", func(b *builder) {
		b.produce(p1, clusterA, b.data(p1, 1, 7, 0))
		b.append(b0, b.logs[a0][0], event.FromMirror)
		b.on(b0, typed.StateEntered{Mirror: mirrorM, State: record.Preparing, Run: 1})
		b.on(b0, typed.LookupReturned{Mirror: mirrorM, Source: a0})
		b.store(clusterB, record.Preparing)
		b.cut(clusterB, 0, event.AlignedToLME)
		b.catchUp(clusterB)
	}},
	{"PREPARING is stored again, in a run of another number", Violated, "", func(b *builder) {
		three(b)
		b.stopMirror(clusterB)
		b.prepare(clusterA)
		b.cut(clusterA, 2, event.AlignedToLME)
		b.store(clusterA, record.Preparing)
		b.fetch(clusterA, false)
	}},
	{"a truncation in MIRRORING removes a common batch", Violated, "", func(b *builder) {
		three(b)
		b.cut(clusterB, 2, event.Diverged)
		b.catchUp(clusterB)
	}},
	{"the coordinator of the source lost the position beyond the budget", NotPromised,
		"unclean election of b0 removed offset 0 (leader epoch 0) of B/" + topology.Names.Partition(statesP), func(b *builder) {
			three(b)
			b.stopMirror(clusterB)
			b.loseStates(clusterB)
			b.start(clusterA, false, 0, event.AlignedToLME)
		}},
	{"what the source lost beyond the budget is not in __mirror_state", NotPromised, "unclean election of b0", func(b *builder) {
		three(b)
		b.stopMirror(clusterB)
		b.loseInternal(clusterB, event.TransactionStateTopic)
		b.loseInternal(clusterB, event.ConsumerOffsetsTopic)
		b.start(clusterA, false, 0, event.AlignedToLME)
	}},
	{"the coordinator lost MIRRORING beyond the budget, and the log begins anew", NotPromised,
		"unclean election of a0 removed offset 0 (leader epoch 0) of A/" + topology.Names.Partition(statesP), func(b *builder) {
			failedBack(b)
			b.loseStates(clusterA)
			beginAgain(b, record.Unknown)
		}},
	{"the coordinator lost what came after PREPARING", NotPromised,
		"unclean election of a0 removed offset 0 (leader epoch 0) of A/" + topology.Names.Partition(statesP), func(b *builder) {
			failedBack(b)
			b.loseStates(clusterA)
			beginAgain(b, record.Preparing)
		}},
	{"the log begins anew, and nothing was lost", Violated, "", func(b *builder) {
		failedBack(b)
		beginAgain(b, record.Unknown)
	}},
	{"the log begins anew, and the coordinator knew that it followed", NotPromised, "unclean election of a0", func(b *builder) {
		failedBack(b)
		b.loseStates(clusterA)
		beginAgain(b, record.Mirroring)
	}},
	{"the coordinator lost something before the log began", NotPromised, "unclean election of a0", func(b *builder) {
		three(b)
		b.stopMirror(clusterB)
		b.loseStates(clusterA)
		beginAgain(b, record.Unknown)
	}},
}

// hasOne has B hold A's record, and PREPARING stored there.
func hasOne(b *builder) {
	b.produce(p1, clusterA, b.data(p1, 1, 7, 0))
	b.append(b0, b.logs[a0][0], event.FromMirror)
	b.replicate(clusterB)
	b.prepare(clusterB)
}

// broughtBack has B stopped behind two records of A, and b1, which has a third, elected behind the stop or before it; A is aligned to
// B, and its log is cut to end by the position.
func broughtBack(b *builder, cause event.ChangeCause, behind bool, end int64) {
	b.produce(p1, clusterA, b.data(p1, 1, 7, 0))
	b.produce(p1, clusterA, b.data(p1, 1, 7, 1))
	b.start(clusterB, false, 0, event.AlignedToLME)
	b.catchUp(clusterB)
	b.produce(p1, clusterA, b.data(p1, 1, 7, 2))
	if !behind {
		b.elect(clusterB, b1, cause)
	}
	b.stopMirror(clusterB)
	b.truncate(b1, 2, event.Diverged)
	b.append(b1, b.logs[a0][2], event.FromMirror)
	if behind {
		b.elect(clusterB, b1, cause)
	}
	b.prepare(clusterA)
	b.on(a0, typed.LookupReturned{Mirror: mirrorM, Source: b1, Found: true})
	b.cut(clusterA, end, event.AlignedToLME)
	b.fetch(clusterA, false)
}

// cleanedAndCut has B stopped behind two records of A, the first of which A's cleaner removes: a newer one of the same key at 2, which B
// lacks, has outdated it, or A's marker there has aborted it. A is aligned to B, and its log is cut to end; a cut to 3 is one of B's log
// that has 2 as well.
func cleanedAndCut(b *builder, end int64, aborted bool, then ...func()) {
	first, other := b.data(p1, 1, 7, 0), b.data(p2, 1, 8, 0)
	if aborted {
		first.InTransaction()
	}
	last := b.data(p1, 1, 7, 1)
	if aborted {
		last = record.NewMarker(record.Abort, 7, 0, 0)
	}
	b.produce(p1, clusterA, first)
	b.produce(p2, clusterA, other)
	if end < 3 {
		b.start(clusterB, false, 0, event.AlignedToLME)
		b.catchUp(clusterB)
		b.append(a0, last, event.FromClient)
		b.replicate(clusterA)
	} else {
		b.append(a0, last, event.FromClient)
		b.replicate(clusterA)
		b.start(clusterB, false, 0, event.AlignedToLME)
		b.catchUp(clusterB)
	}
	b.stopMirror(clusterB)
	b.append(a0, b.data(p2, 1, 8, 1), event.FromClient)
	b.replicate(clusterA)
	for _, n := range []id.Node{a0, a1} {
		b.compact(n, 0, 0)
	}
	for _, f := range then {
		f()
	}
	b.start(clusterA, true, end, event.AlignedToLME)
	b.fetch(clusterA, false)
}

// copiedAndCut has B stopped behind a batch of two records of A and one more, and A take two that outdate the first ones. a0's
// cleaner leaves so many of them, and a1 copies what a0 has only then, leads, is aligned to B, and cut to end.
func copiedAndCut(b *builder, end int64, left int) {
	b.produce(p1, clusterA, b.data(p1, 2, 7, 0))
	b.produce(p2, clusterA, b.data(p2, 1, 8, 0))
	b.start(clusterB, false, 0, event.AlignedToLME)
	b.catchUp(clusterB)
	b.stopMirror(clusterB)
	b.truncate(a1, 0, event.Diverged)
	b.append(a0, b.data(p1, 2, 7, 2), event.FromClient)
	b.highWatermark(a0, b.end(a0))
	b.compact(a0, left, 0)
	b.follow(a0, a1)
	b.elect(clusterA, a1, event.CleanElection)
	b.start(clusterA, true, end, event.AlignedToLME)
	b.fetch(clusterA, false)
}

// cleanedBehind has B stopped behind what A has, and A take last and clean its first record away; A is aligned to B, and last is cut.
func cleanedBehind(b *builder, last *record.Batch) {
	b.start(clusterB, false, 0, event.AlignedToLME)
	b.catchUp(clusterB)
	b.stopMirror(clusterB)
	b.produce(p1, clusterA, last)
	b.compact(a0, 0, 0)
	b.compact(a1, 0, 0)
	b.start(clusterA, true, b.end(a0)-1, event.AlignedToLME)
	b.fetch(clusterA, false)
}

// twiceAligned is uncleanlyLost, and A is made a mirror of B once more.
func twiceAligned(more func(*builder)) *builder {
	b := uncleanlyLost(more)
	b.start(clusterA, true, b.end(b0), event.AlignedToLME)
	b.catchUp(clusterA)
	return b
}

// failedBack has A follow B, which has taken a record.
func failedBack(b *builder) {
	three(b)
	b.stopMirror(clusterB)
	b.produce(p2, clusterB, b.data(p2, 1, 7, 0))
	b.start(clusterA, true, 3, event.AlignedToLME)
	b.catchUp(clusterA)
}

// beginAgain has A stored PREPARING over that state, and cut by what B recorded at its stop, but for one record of it.
func beginAgain(b *builder, from record.State) {
	b.state[clusterA], b.run[clusterA] = from, 0
	b.prepare(clusterA)
	b.on(a0, typed.LookupReturned{Mirror: mirrorM, Source: b0, Found: true})
	b.cut(clusterA, 2, event.AlignedToLME)
	b.catchUp(clusterA)
}

func TestExactCutStatus(t *testing.T) { runStates(t, ExactCut, exactCutCases) }

// A divergence that was answered twice is none that leads to nothing where the fetcher was removed meanwhile, so that the second
// answer is to a fetch that came twice, or where the partition was FAILED or got a new leader epoch in between.
func TestDivergencesThatLeadToSomething(t *testing.T) {
	for _, c := range []struct {
		name    string
		between func(b *builder)
		want    Status
	}{
		{"nothing", func(*builder) {}, Violated},
		{"the fetcher was removed", func(b *builder) { b.on(b0, typed.MirrorFetchStopped{Mirror: mirrorM}) }, Holds},
		{"and started again", func(b *builder) {
			b.on(b0, typed.MirrorFetchStopped{Mirror: mirrorM})
			b.on(b0, typed.MirrorFetchStarted{Mirror: mirrorM})
		}, Violated},
		{"an election", func(b *builder) { b.elect(clusterB, b1, event.CleanElection) }, Holds},
		{"an election that has come and gone", func(b *builder) {
			b.elect(clusterB, b1, event.CleanElection)
			b.elect(clusterB, b0, event.CleanElection)
		}, Holds},
		{"an election, and an answer to the leader before", func(b *builder) {
			b.elect(clusterB, b1, event.CleanElection)
			b.on(b0, typed.MirrorFetched{Mirror: mirrorM, Source: a0, FetchOffset: 3, Diverging: true})
		}, Holds},
		{"an election, and an answer to the leader since", func(b *builder) {
			b.elect(clusterB, b1, event.CleanElection)
			b.fetch(clusterB, true)
		}, Violated},
		{"FAILED, and recovered", func(b *builder) { b.store(clusterB, record.Failed); b.store(clusterB, record.Mirroring) }, Holds},
	} {
		t.Run(c.name, func(t *testing.T) {
			b := mirrored()
			b.fetch(clusterB, true)
			c.between(b)
			b.fetch(clusterB, true)
			if v := verdictOf(t, judge(t, b.events), Convergence.String()); v.Status != c.want {
				t.Errorf("%v, want %v: %v", v.Status, c.want, v.Violations)
			}
		})
	}
}

// How far a cleaner knew that had removed something of a batch is known still where one that knew of less has gone on with it.
func TestCleanedOnceMore(t *testing.T) {
	x := new(builder).data(p1, 3, 7, 0).At(0, 0)
	left := func(n int) *record.Batch { return x.Compact(func(i int) bool { return i < n }) }
	s := ledger.NewShadow()
	s.Push(x, left(2), ledger.Removal{Cleaned: 9}, 1, &topology)
	s.End = 3
	s.Compact(0, left(1))
	if got := s.At(0).Cleaned; got != 9 {
		t.Errorf("it knew of what is below %d, want 9", got)
	}
}
