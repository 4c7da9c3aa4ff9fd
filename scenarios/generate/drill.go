package generate

import (
	"mirrorsim/faults"
	"mirrorsim/model/id"
	"mirrorsim/model/wire"
	"mirrorsim/scenarios/format"
)

// needs lists what an operation depends on: partitions, and the requests that their leaders send or receive for it.
type needs []need

type need struct {
	log  format.TP
	apis []wire.API
}

func on(log format.TP, apis ...wire.API) need { return need{log, apis} }

// drill runs an operation while one of its dependencies is hindered, gives it time to retry, and then moves leaders.
// A delayed message may still be in flight when drill returns, so it meets the caller's next steps.
func (d *dense) drill(all needs, operation func()) {
	n, length := pick(d, drillOf, all...), pick(d, drillOf, 2*roundTrips, 3*id.Second, 3*id.Second, 7*id.Second)
	if d.chance(durationOf, 5) { // sessions, transactions and requests time out
		length = pick(d, durationOf, 17*id.Second, 33*id.Second)
	}
	if d.chance(briefStateOf, briefStatePercent) {
		d.meetNewLeader(n.log, length, operation)
		return
	}
	d.hinder(n, length)
	if d.chance(drillOf, 25) {
		d.hinder(pick(d, drillOf, all...), length)
	}
	end := d.now + length
	operation()
	d.now = max(d.now+d.shortGap(), end-pick(d, drillOf, roundTrips/2, roundTrips/2, length/2, length))
	for range pick(d, drillOf, 0, 1, 1, 2, 3) {
		d.replaceLeader(n.log)
		n = pick(d, drillOf, n, pick(d, drillOf, all...))
	}
	if d.chance(drillOf, 50) {
		d.now = max(d.now, end) + 3*roundTrips
	}
}

// briefStatePercent is the share of drills that aim at a new leader's first moments.
const briefStatePercent = 15

// meetNewLeader runs an operation, and makes its later requests meet a new leader of tp whose high watermark is below its log end.
// A coordinator is loading for as long. That state normally lasts one round trip.
func (d *dense) meetNewLeader(tp format.TP, length id.Duration, operation func()) {
	// The first response has the operation's first write, and the second the high watermark that commits it.
	nth := pick[uint32](d, briefStateOf, 2, 2, 2, 3, 4)
	d.inject(faults.Fault{Kind: faults.Drop, Target: leaderOf(tp), TP: tp.String(), API: wire.Fetch + 1, Nth: nth})
	operation()
	d.now += roundTrips * pick[id.Duration](d, briefStateOf, 1, 1, 2)
	// The old leader must not fetch from the new one yet.
	d.inject(faults.Fault{Kind: faults.Late, Target: leaderOf(tp), API: wire.Fetch, For: roundTrips, Amount: int64(length), Overtaken: true})
	d.do(&format.Elect{Partition: tp})
	d.now += pick(d, briefStateOf, roundTrips, length+3*roundTrips)
}

// hinder impairs a dependency for the given time, counted from when it returns.
func (d *dense) hinder(n need, length id.Duration) {
	leader := leaderOf(n.log)
	node := pick(d, hindranceOf, leader, faults.Target{Node: d.broker(n.log.Cluster, d.ask(whichBroker, 6))})
	switch d.ask(hindranceOf, 12) {
	case 0, 1, 2: // appends are not replicated
		d.inject(faults.Fault{Kind: faults.Drop, Target: leader, TP: n.log.String(), API: wire.Fetch + 1, For: length})
	case 3, 4: // no leader, or a single replica
		first := d.ask(whichBroker, 6)
		for i := range d.clusterNamed(n.log.Cluster).Brokers - d.ask(hindranceOf, 2) {
			d.inject(faults.Fault{Kind: faults.DiskError, Target: faults.Target{Node: d.broker(n.log.Cluster, first+i)},
				TP: n.log.String(), For: heartbeat + length + d.shortGap()})
		}
		d.now += heartbeat
	case 5: // a broker misses an election
		d.inject(faults.Fault{Kind: faults.Stale, Target: node, For: length + syncPass})
		d.do(&format.Elect{Partition: n.log})
		d.now += d.shortGap()
	case 6:
		d.inject(faults.Fault{Kind: pick(d, hindranceOf, faults.Stale, faults.Pause, faults.DiskFull), Target: node, For: length})
	default:
		d.hinderMessage(leader, pick(d, hindranceOf, n.apis...), length)
	}
}

// hinderMessage drops, delays, reorders or duplicates requests of one type, or their responses.
func (d *dense) hinderMessage(node faults.Target, api wire.API, length id.Duration) {
	f := faults.Fault{Kind: pick(d, hindranceOf, faults.Twice, faults.Twice, faults.Late, faults.Late, faults.Drop), Target: node,
		API: api + wire.API(d.ask(hindranceOf, 2)), Nth: pick[uint32](d, hindranceOf, 0, 1, 1, 2)}
	if f.Nth == 0 {
		f.For = length
	}
	if f.Kind.Takes() {
		f.Amount = int64(length + roundTrips*pick[id.Duration](d, hindranceOf, 0, 1, 3, 6, 12))
	}
	if f.Kind == faults.Twice && d.chance(hindranceOf, 40) {
		f.Kind, f.Overtaken = faults.Late, true
	}
	d.inject(f)
}

// replaceLeader moves the leadership of a partition, or restarts its leader or a controller.
func (d *dense) replaceLeader(tp format.TP) {
	switch d.ask(reloadOf, 9) {
	case 4:
		d.inject(faults.Fault{Kind: faults.Crash, Target: faults.Target{Node: d.clusterNamed(tp.Cluster).Controller(0)}, For: roundTrips / 4})
	case 0, 1:
		d.reload(tp)
	case 2, 3:
		d.inject(faults.Fault{Kind: faults.Crash, Target: leaderOf(tp), For: roundTrips / 4})
	default:
		d.do(&format.Elect{Partition: tp})
	}
	d.now += roundTrips
}

// chooseDrills selects two of the operations, so that a run repeats each of them.
func (d *dense) chooseDrills() {
	all := []ingredient{(*dense).drillWrite, (*dense).drillRead, (*dense).drillOutage, (*dense).drillFailure, (*dense).drillSuspension,
		(*dense).drillSync, (*dense).drillDeletion}
	if d.x.committed {
		all = append(all, (*dense).drillTransaction, (*dense).drillTransaction)
	}
	if len(d.groups()) > 0 {
		all = append(all, (*dense).drillGroup, (*dense).drillGroup)
	}
	if d.x.unclean {
		all = append(all, (*dense).drillUncleanElection, (*dense).drillUncleanElection)
	}
	if d.spare != "" {
		all = append(all, (*dense).drillSuspension, (*dense).drillSuspension)
	}
	if d.spare != "" && !d.migrates {
		all = append(all, (*dense).drillLoop)
	}
	d.menu = []ingredient{pick(d, drillOf, all...), pick(d, drillOf, all...)}
}

// drills is the body of a dense scenario that has one hindered operation at a time: some while mirroring, a failover, and a failback.
func (d *dense) drills() {
	rest := func() id.Duration { return max(d.healedAt-d.now, 0) + 2*id.Second }
	d.chooseDrills()
	for round := range pick(d, roundsOf, 1, 1, 2) {
		d.transaction()
		d.mix(3-2*round, rest)
		d.drillStop()
		d.now += rest()
		d.drillStart()
		d.now += rest()
	}
	d.mix(d.ask(burstsOf, 2), rest)
	if d.chance(secondOf, 40) {
		d.drillStop()
	}
}

// addCompanion adds a topic that every mirror request and config change of t names too.
func (d *dense) addCompanion() {
	d.s.Topics = append(d.s.Topics, format.Topic{Name: "w", On: "A", Partitions: 1, Replicas: 2})
	both := pick(d, otherOf, []string{"w", "t"}, []string{"w", "t"}, []string{"t", "w"})
	for _, step := range d.s.Steps {
		switch a := step.Do.(type) {
		case *format.Operate:
			a.Topics = both
			if a.Request == format.StopTopics && d.chance(otherOf, 15) {
				a.Patterns = []string{"w"}
			}
		case *format.Config:
			a.Topics = both
		}
	}
}
