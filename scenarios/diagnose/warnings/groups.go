package warnings

import (
	"fmt"
	"slices"

	"mirrorsim/checkers/ledger"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/wire"
	"mirrorsim/scenarios/format"
)

// member is a group's consumer of one partition on one cluster, from its consume step until it leaves.
type member struct {
	group id.Node
	place
	step *format.Step

	startedInDrill drillTest    // nil if the partition did not exist then
	crash          *memberCrash // nil unless its client has crashed since

	replaced  bool // the group has since been given the topic on another cluster
	restarted bool // and after that, a node of this cluster has started
	rejoined  bool // and then the member was active, while production was elsewhere
	read      bool // and it has read from the partition
	failover  int  // the index of the partition's latest failover when it rejoined, or -1 if it had none
}

// defaultReset counts the records that a consume step without reset= would have skipped with reset=latest.
type defaultReset struct {
	step   *format.Step
	unread int64
}

// observeGroups follows the members of the groups.
func (r *Review) observeGroups(e *event.Event) {
	switch e.Kind {
	case event.ConsumerAssigned:
		r.memberAssigned(e.Node, typed.AsConsumerAssigned(e))
	case event.GroupCalled:
		if call := typed.AsGroupCalled(e); call.Leave {
			r.memberLeft(e.Node, call.Cluster)
		}
	case event.ConsumerMoved:
		r.memberMoved(e.Node, typed.AsConsumerMoved(e))
	case event.Started:
		for i := range r.members {
			m := &r.members[i]
			m.restarted = m.restarted || m.replaced && m.cluster == r.Layout().Cluster[e.Node]
		}
	case event.GroupJoined:
		c := typed.AsGroupJoined(e).Cluster
		r.noteOldMembers(e.Node, false, func(m member) bool { return m.cluster == c })
	case event.ConsumerRead:
		read := typed.AsConsumerRead(e)
		if !r.cutOffFromProduction(place{read.Cluster, read.Partition}) {
			r.productionReads.of(read.Partition).noteRead(e.Node, read)
		}
		r.noteOldMembers(e.Node, true, func(m member) bool { return m.place == place{read.Cluster, read.Partition} })
	case event.FetchAnswered: // a member whose session has outlived its coordinator needs no JoinGroup
		if fetch := typed.AsFetchAnswered(e); fetch.Code == wire.OK {
			at := place{r.Layout().Cluster[e.Node], fetch.Partition}
			r.noteOldMembers(fetch.To, false, func(m member) bool { return m.restarted && m.place == at })
		}
	}
}

func (r *Review) memberAssigned(client id.Node, assigned typed.ConsumerAssigned) {
	if !r.Layout().Scenario.IsGroup(r.Layout().Names.Node(client)) {
		return
	}
	next := member{group: client, place: place{assigned.Cluster, assigned.Partition}}
	if pt := r.Ledger().Seek(next.partition); pt != nil {
		next.startedInDrill = pt.DrillTest(r.Ledger(), next.cluster)
	}
	for _, x := range slices.Backward(r.Calls().Assignments()) {
		if x.Client == client && next.place == (place{x.Cluster, x.Partition}) {
			next.step = x.Step
			break
		}
	}
	r.endMembers(func(m member) bool { return m.group == client && m.place == next.place })
	for i := range r.members {
		if m := &r.members[i]; m.group == client && m.cluster != next.cluster && m.partition == next.partition {
			m.replaced, r.anyReplaced = true, true
		}
	}
	if next.step != nil {
		r.members = append(r.members, next)
	}
}

// memberLeft ends the members of a group on cluster c. One that came back and has read nothing has done no harm.
func (r *Review) memberLeft(group id.Node, c id.Cluster) {
	leaves := func(m member) bool { return m.group == group && m.cluster == c }
	r.members = slices.DeleteFunc(r.members, func(m member) bool { return leaves(m) && !m.read })
	r.endMembers(leaves)
}

func (r *Review) endMembers(ends func(member) bool) {
	for _, m := range r.members {
		if m.rejoined && ends(m) {
			r.rejoined = append(r.rejoined, m)
		}
	}
	r.members = slices.DeleteFunc(r.members, ends)
}

// memberMoved notes a reset whose outcome the default policy has decided.
func (r *Review) memberMoved(group id.Node, moved typed.ConsumerMoved) {
	i := slices.IndexFunc(r.members, func(m member) bool { return m.group == group && m.place == place{moved.Cluster, moved.Partition} })
	if i < 0 || moved.Code != wire.OK {
		return
	}
	step := r.members[i].step
	if a, ok := step.Do.(*format.Consume); !ok || a.Reset != format.Earliest || a.NamesEarliest {
		return
	}
	unread := r.Ledger().UnreadAtReset(group, moved.Cluster, moved.Partition)
	if k := slices.IndexFunc(r.resets, func(x defaultReset) bool { return x.step == step }); k >= 0 {
		r.resets[k].unread += unread
	} else if unread > 0 {
		r.resets = append(r.resets, defaultReset{step, unread})
	}
}

// noteOldMembers notes the active members of a group that have been replaced, on a cluster that production has left.
// An injected liveness phase restarts a source that the runbook leaves down, so what happens then is not the runbook's fault.
func (r *Review) noteOldMembers(group id.Node, read bool, active func(member) bool) {
	if !r.anyReplaced || r.Injected(r.Current()) {
		return
	}
	for i := range r.members {
		m := &r.members[i]
		if m.group == group && r.rejoinedInDrill(*m) {
			m.rejoined, m.read = false, false
		}
		if m.group != group || !m.replaced || m.read || !active(*m) {
			continue
		}
		if left, back := r.Ledger().ProductionLeft(m.partition, m.cluster); left && !back {
			m.rejoined, m.read, m.failover = true, read, len(r.Ledger().Seek(m.partition).Loss.Failovers)-1
		}
	}
}

// rejoinedInDrill reports whether the failover after which m was active has turned out to be a drill. m was serving production then.
func (r *Review) rejoinedInDrill(m member) bool {
	if !m.rejoined {
		return false
	}
	left, _ := r.Ledger().ProductionLeft(m.partition, m.cluster)
	return !left || m.failover >= 0 && r.Ledger().Seek(m.partition).Loss.Failovers[m.failover].Undone
}

// checkGroups warns of the resets that Java's default policy would have turned into a loss, and of the old members that came back.
func (r *Review) checkGroups() {
	for _, x := range r.resets {
		r.harm(DefaultReset, x.step.Line, x.step.String(),
			"had no usable committed offset, and reset to earliest by default; Java's default is latest, which would have skipped "+
				ledger.Several(x.unread, "record", "records"),
			"add your consumer's auto.offset.reset, as reset=latest or reset=earliest")
	}
	r.endMembers(func(member) bool { return true })
	for _, m := range r.rejoined {
		if r.rejoinedInDrill(m) {
			continue
		}
		group, cluster := r.Layout().Names.Node(m.group), r.Layout().Names.Cluster(m.cluster)
		r.harm(MemberRejoined, m.step.Line, m.step.String(),
			fmt.Sprintf("was still running after the group had moved, so the old member of %s rejoined on %s: "+
				"it reads there as well, and no sync updates its offsets", group, cluster),
			fmt.Sprintf("add `leave %s on %s` before the group moves or, if %[2]s is down then, `fault crash %[1]s for 1s`", group, cluster))
	}
}
