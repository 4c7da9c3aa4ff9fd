package timeline

import (
	"cmp"
	"slices"

	"mirrorsim/checkers/ledger"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/runner"
)

// Groups records the members, offsets and reads of the consumer groups.
type Groups struct {
	run       runner.View
	log       *Log
	readAgain map[GroupOffset]int64     // how many records, if any
	counted   map[GroupOffset]readCount // the latest exact count of the group's reads that has held
}

// readCount is the state of a group's reading of a partition when a count of its reads held.
type readCount struct {
	Moment
	readAgain int64
}

func (g *Groups) observe(l *ledger.Ledger, e *event.Event) {
	switch e.Kind {
	case event.OffsetStored:
		x, k := typed.AsOffsetStored(e), OffsetStored
		if x.Tombstone {
			k = OffsetRemoved
		}
		g.log.note(e, Entry{Kind: k, Cluster: l.Cluster(e.Node), Group: x.Group, To: x.Offset, Origin: x.Origin})
	case event.ConsumerMoved:
		g.noteMove(l, e, typed.AsConsumerMoved(e))
	case event.ConsumerRead:
		g.noteRead(l, e, typed.AsConsumerRead(e))
	case event.ProcessorAssigned:
		g.noteMember(e, MemberJoined, typed.AsProcessorAssigned(e).Cluster)
	case event.GroupCalled:
		if call := typed.AsGroupCalled(e); call.Leave {
			g.noteMember(e, MemberLeft, call.Cluster)
		}
	case event.GroupStored:
		x, k := typed.AsGroupStored(e), GroupEmptied
		if x.Active {
			k = GroupOccupied
		}
		g.log.Groups = append(g.log.Groups, Entry{Moment: g.log.tick(e.At), Kind: k, Cluster: l.Cluster(e.Node), Group: x.Group})
	case event.GroupFilterChanged:
		group := typed.AsGroupFilterChanged(e).Group
		g.log.Groups = append(g.log.Groups, Entry{Moment: g.log.tick(e.At), Kind: GroupFilterChanged, Cluster: l.Cluster(e.Node), Group: group})
	case event.Crashed:
		g.noteMember(e, MemberCrashed, ledger.NoCluster)
	}
}

func (g *Groups) noteMember(e *event.Event, k Kind, c id.Cluster) {
	g.log.Members = append(g.log.Members, Entry{Moment: g.log.tick(e.At), Kind: k, Cluster: c, Group: e.Node})
}

// noteMove records a position that is not where the consumer's last read ended.
func (g *Groups) noteMove(l *ledger.Ledger, e *event.Event, x typed.ConsumerMoved) {
	move := Entry{Kind: GroupMoved, Cluster: x.Cluster, Group: e.Node, To: x.Position, Code: x.Code}
	if pt := l.Seek(x.Partition); pt != nil {
		if log := l.Logs.OfCluster(pt, x.Cluster); log != nil {
			move.LogStart = log.Start
		}
	}
	g.log.note(e, move)
}

// noteRead records a read in which a group has received a record that it had received before.
func (g *Groups) noteRead(l *ledger.Ledger, e *event.Event, x typed.ConsumerRead) {
	offset := GroupOffset{e.Node, x.Cluster, x.Partition}
	if again, _ := l.Groups.GroupReads(e.Node, x.Cluster, x.Partition); again > 0 && again > g.readAgain[offset] {
		g.readAgain[offset] = again
		g.log.note(e, Entry{Kind: ReadAgain, Cluster: x.Cluster, Group: e.Node})
	}
}

// noteInitialOffsets records the scenario's initial offsets as members' commits at time 0. No event shows them, and the order of their
// lines means nothing. A group commits rising offsets, so the highest counts as the latest.
func (g *Groups) noteInitialOffsets() {
	byOffset := func(a, b format.InitialOffset) int { return cmp.Compare(a.Offset, b.Offset) }
	for _, x := range slices.SortedStableFunc(slices.Values(g.run.Layout().Scenario.Initial.Offsets), byOffset) {
		at := g.OffsetOf(x.Group, x.TP)
		commit := Entry{Moment: g.log.tick(0), Kind: OffsetStored, Cluster: at.Cluster, Group: at.Group, To: x.Offset,
			Origin: record.CommitMember}
		g.log.Parts[at.Partition] = append(g.log.Parts[at.Partition], commit)
	}
}

// noteMet records the exact counts of reads in an expectation that has held.
func (g *Groups) noteMet(condition format.Expectation) {
	for _, x := range g.exactlyCountedBy(condition) {
		g.counted[x] = readCount{g.log.clock, g.readAgain[x]}
	}
}

// LastCount returns when an exact count of the reads at an offset last held, and whether the group has read records again since.
func (g *Groups) LastCount(x GroupOffset) (held Moment, hasGrown bool) {
	return g.counted[x].Moment, g.readAgain[x] > g.counted[x].readAgain
}

// exactlyCountedBy returns the offsets at which a condition counts exactly what a group has read, or has read again.
func (g *Groups) exactlyCountedBy(condition format.Expectation) (offsets []GroupOffset) {
	for _, part := range format.PerPartition(condition, g.run.Checked()) {
		switch e := part.(type) {
		case format.ReadsAre:
			return g.OffsetsOf(e.Client)
		case format.GroupReadIs:
			if !e.PassedOver && !e.AtMost {
				offsets = append(offsets, g.OffsetOf(e.Client, e.TP))
			}
		}
	}
	return offsets
}

// OffsetOf returns a group's offset for the partition that tp names now.
func (g *Groups) OffsetOf(group string, tp format.TP) GroupOffset {
	c, p := g.run.Partition(tp)
	return GroupOffset{Group: g.run.Layout().Node[group], Cluster: c, Partition: p}
}

// OffsetsOf returns a group's offsets for every partition on every cluster.
func (g *Groups) OffsetsOf(group string) (offsets []GroupOffset) {
	for _, p := range g.run.Ledger().Partitions() {
		for c := range id.Cluster(g.run.Ledger().Clusters) {
			offsets = append(offsets, GroupOffset{Group: g.run.Layout().Node[group], Cluster: c, Partition: p})
		}
	}
	return offsets
}
