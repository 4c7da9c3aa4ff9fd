package generate

import (
	"mirrorsim/faults"
	"mirrorsim/model/id"
	"mirrorsim/scenarios/format"
)

// groups returns the clients that are members of groups.
func (g *generator) groups() []string { return g.clients(format.Group, "") }

// join passes to add the steps in which a group reads tp and most other partitions of the topic.
func (g *generator) join(client string, tp format.TP, add func(format.Act)) {
	committed, reset := g.x.committed && g.chance(groupsOf, 50), format.Reset(g.ask(resetOf, 2))
	for _, from := range g.partitions(tp.Cluster) {
		if from == tp || g.chance(groupsOf, 70) {
			add(&format.Consume{Client: client, From: from, ReadCommitted: committed, Reset: reset})
		}
	}
}

// moveGroups has most groups follow a failover: they leave the old side, and go on at the new one. Some do not leave.
func (g *generator) moveGroups(from, to string) {
	for _, client := range g.groups() {
		switch g.ask(groupMoveOf, 8) {
		case 6:
		case 7:
			g.join(client, g.anyPartition(to), g.then)
		default:
			g.then(&format.Leave{Client: client, On: g.elsewhere(from)})
			g.join(client, g.anyPartition(to), g.then)
		}
	}
}

// elsewhere is a cluster as the acts of groups name it: their home, A, by no name.
func (g *generator) elsewhere(cluster string) string {
	if cluster == "A" {
		return ""
	}
	return cluster
}

// groupWork adds what groups and admins do to the window: a commit, an end of reading and another beginning, a crash and a
// restart, or a reset of an offset, which is refused where the group is active.
func (g *generator) groupWork(from, to string) {
	for _, client := range g.groups() {
		on := from
		if g.chance(groupsOf, 25) {
			on = to
		}
		at := g.some()
		switch g.ask(groupWorkOf, 6) {
		case 1:
			g.at(at, &format.Commit{Client: client, On: g.elsewhere(on)})
		case 2:
			g.at(at, &format.Leave{Client: client, On: g.elsewhere(on)})
			at += id.Second * id.Duration(1+g.ask(offsetOf, 20))
			fallthrough
		case 3:
			g.join(client, g.anyPartition(on), func(a format.Act) { g.at(at, a) })
		case 4:
			g.at(at, &format.ResetOffset{Client: client, Partition: g.anyPartition(on), To: int64(g.ask(countOf, 12))})
		case 5:
			g.restartMember(client, on, at)
		}
	}
}

// restartMember crashes a group's member, and starts a new one well before the old one's session has expired. The restart is a step of its
// own, so that the client is up for the later steps even if the run is behind their times.
func (g *generator) restartMember(client, on string, at id.Duration) {
	if g.level == faults.None {
		return
	}
	step := func(kind faults.Kind) format.Act {
		return &format.Fault{Plan: faults.Planned{Fault: faults.Fault{Kind: kind, Target: faults.Target{Node: client}}}}
	}
	g.at(at, step(faults.Crash))
	g.at(at+id.Second, step(faults.Heal))
	g.join(client, g.anyPartition(on), func(a format.Act) { g.at(at+2*id.Second, a) })
}
