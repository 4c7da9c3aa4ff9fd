package generate

import (
	"strconv"

	"mirrorsim/faults"
	"mirrorsim/model/id"
	"mirrorsim/model/point"
	"mirrorsim/model/wire"
	"mirrorsim/scenarios/format"
)

// ingredient adds one kind of client activity, operator action or fault to a dense scenario, at its current time.
type ingredient func(*dense)

// chooseIngredients enables a random subset of the ingredients, so that the enabled ones meet each other often.
func (d *dense) chooseIngredients() {
	d.menu = []ingredient{(*dense).writeEitherSide}
	for _, x := range []ingredient{
		(*dense).electionBurst, (*dense).absentReplica, (*dense).laggingFollower, (*dense).deposedLeader, (*dense).bounceLeader,
		(*dense).partitionClusters, (*dense).delayRequest, (*dense).loseAdminResponse, (*dense).backToBackRequests,
		(*dense).removeRecords, (*dense).moveCoordinator, (*dense).changeMetadata, (*dense).strayRequest, (*dense).movePartition,
		(*dense).replaceDisk, (*dense).strikeFollowerTwice,
	} {
		if d.chance(ingredientOf, 30) {
			d.menu = append(d.menu, x)
		}
	}
	if d.transactional("A") != "" {
		d.menu = append(d.menu, (*dense).transaction)
	}
	if len(d.groups()) > 0 {
		d.menu = append(d.menu, (*dense).moveGroup, (*dense).delayOffsetCommit)
	}
	if d.spare != "" {
		d.menu = append(d.menu, (*dense).suspendSpare, (*dense).suspendSpare)
	}
	if d.x.unclean {
		d.menu = append(d.menu, (*dense).uncleanElection)
	}
}

// mix adds n ingredients, each followed by a gap.
func (d *dense) mix(n int, gap func() id.Duration) {
	for range n {
		pick(d, ingredientOf, d.menu...)(d)
		d.now += gap()
	}
}

// writeEitherSide writes to the writable cluster, or to a side that the client should have left.
func (d *dense) writeEitherSide() { d.do(d.smallWrite(pick(d, sideOf, d.writable(), d.from, d.to))) }

// elect moves a cluster's leadership to the next replica.
func (d *dense) elect(cluster string, unclean bool) {
	d.leader[cluster]++
	d.do(&format.Elect{Partition: d.target(cluster), Unclean: unclean})
}

// electionBurst drives one cluster's leader epoch up, with writes in some of the epochs.
func (d *dense) electionBurst() {
	cluster := pick(d, sideOf, d.from, d.to)
	for range 1 + d.ask(electsOf, pick(d, electsOf, 1, 3, 3, 14)) {
		d.elect(cluster, false)
		d.now += 150 * id.Millisecond
		if (d.stopped || cluster == d.from) && d.chance(burstsOf, 30) {
			d.do(d.smallWrite(cluster))
		}
	}
}

// absentReplica takes a follower down until after a later operator request.
func (d *dense) absentReplica() {
	if len(d.absent) > 0 {
		return
	}
	broker := faults.Target{Node: d.replica(pick(d, sideOf, d.from, d.to), 1)}
	d.absent = append(d.absent, broker)
	d.inject(faults.Fault{Kind: faults.Crash, Target: broker})
	if d.chance(variantOf, 70) {
		d.now += 10 * id.Second // it is fenced and leaves the ISR
	}
}

// laggingFollower interrupts replication to a follower in one direction.
func (d *dense) laggingFollower() {
	cluster, direction := d.side(), d.ask(variantOf, 2)
	link := faults.Target{Node: d.replica(cluster, direction), Peer: d.replica(cluster, 1-direction)}
	d.inject(faults.Fault{Kind: faults.Cut, Target: link, For: d.duration()})
}

// deposedLeader elects a new leader while the old one receives no metadata and keeps acting as leader.
func (d *dense) deposedLeader() {
	cluster := d.side()
	d.inject(faults.Fault{Kind: faults.Stale, Target: leaderOf(d.target(cluster)), For: d.duration()})
	d.elect(cluster, false)
}

func (d *dense) bounceLeader() {
	d.inject(faults.Fault{Kind: pick(d, variantOf, faults.Crash, faults.Pause, faults.Shutdown), Target: leaderOf(d.target(d.side())),
		For: d.duration()})
}

func (d *dense) movePartition() { d.reassign(d.target(d.side())) }

// replaceDisk has a replica return without its logs.
func (d *dense) replaceDisk() {
	broker := faults.Target{Node: d.replica(d.side(), d.ask(variantOf, 2))}
	d.inject(faults.Fault{Kind: faults.EmptyDisk, Target: broker, For: d.duration(), Spare: d.level.Promised()})
}

// uncleanElection elects a follower that has missed a write.
func (d *dense) uncleanElection() {
	cluster := d.writable()
	link := faults.Target{Node: d.replica(cluster, 1), Peer: d.replica(cluster, 0)}
	outOfISR := removalTime(uncleanLag)
	d.inject(faults.Fault{Kind: faults.Cut, Target: link, For: outOfISR + id.Second})
	d.do(d.smallWrite(cluster)) // an idle follower would stay in the ISR
	d.now += outOfISR
	d.do(d.smallWrite(cluster))
	d.now += 500 * id.Millisecond
	if d.chance(variantOf, 50) {
		d.laggingFollower()
	}
	d.elect(cluster, true)
	d.now += d.shortGap()
	d.do(d.smallWrite(cluster))
}

// partitionClusters cuts the destination off from its source.
func (d *dense) partitionClusters() {
	d.inject(faults.Fault{Kind: faults.Cut, Target: faults.Target{Node: d.from, Peer: d.to}, For: d.duration()})
}

// startAndLoseSource starts the mirror, holds it in EPOCH_FENCING, and gives it a leader that cannot reach the source.
func (d *dense) startAndLoseSource() {
	d.now = max(d.now, d.healedAt) + id.Second
	d.inject(faults.Fault{Kind: faults.Drop, Target: leaderOf(d.target(d.to)), API: wire.BumpLeaderEpoch, For: 2 * id.Second})
	d.do(request(format.StartTopics, d.to))
	d.now += id.Second
	d.inject(faults.Fault{Kind: faults.Cut, Target: faults.Target{Node: d.to, Peer: d.from}, For: recovery})
	d.elect(d.to, false)
	d.now += recovery
}

// suspendSpare keeps the spare cluster from fetching for a while, so it misses what happens to its source.
func (d *dense) suspendSpare() {
	if d.chance(variantOf, 50) {
		d.inject(faults.Fault{Kind: faults.Cut, Target: faults.Target{Node: d.source[d.spare], Peer: d.spare}, For: d.duration()})
		return
	}
	d.do(request(format.PauseTopics, d.spare))
	d.at(d.now+2*d.duration(), request(format.ResumeTopics, d.spare))
}

// delayRequest delays or duplicates a request that changes state in the destination, often into a later phase.
func (d *dense) delayRequest() {
	d.delay(pick(d, variantOf, wire.WriteMirrorStates, wire.WriteMirrorStates, wire.BumpLeaderEpoch, wire.AlterPartition, wire.MirrorTopics))
}

// delayOffsetCommit delays or duplicates an offset commit in the destination, and gives the groups something to commit.
func (d *dense) delayOffsetCommit() {
	d.delay(wire.OffsetCommit)
	d.do(d.smallWrite(d.writable()))
	d.now += 5 * id.Second // a group commit and an offset sync
}

func (d *dense) delay(api wire.API) {
	d.inject(faults.Fault{
		Kind:   pick(d, variantOf, faults.Late, faults.Twice),
		Target: faults.Target{Node: d.broker(d.to, d.ask(whichBroker, 6))},
		API:    api,
		Nth:    pick[uint32](d, variantOf, 1, 1, 2, 3),
		Amount: int64(2 * d.duration()),
	})
}

// delayStateWrite delivers one of the destination leader's next state writes late or again: after an election, and often after
// the coordinator has reloaded.
func (d *dense) delayStateWrite() {
	d.inject(faults.Fault{
		Kind:   pick(d, stateWriteOf, faults.Late, faults.Twice),
		Target: leaderOf(d.target(d.to)),
		API:    wire.WriteMirrorStates,
		Nth:    pick[uint32](d, stateWriteOf, 1, 2, 3),
		Amount: int64(3 * id.Second),
	})
	d.leader[d.to]++
	d.at(d.now+500*id.Millisecond, &format.Elect{Partition: d.target(d.to)})
	if d.chance(stateWriteOf, 60) {
		state := d.internal(d.to, format.StateTopic)
		for n := range id.Duration(d.clusterNamed(d.to).Brokers) { // all the way round, to the broker that the write is sent to
			d.at(d.now+id.Second+n*roundTrips, &format.Elect{Partition: state})
		}
	}
}

// loseAdminResponse makes the admin client retry a request that has already taken effect.
func (d *dense) loseAdminResponse() {
	cluster := format.Cluster{Name: d.side()}
	d.inject(faults.Fault{Kind: faults.Drop, Target: faults.Target{Node: cluster.Admin()}, API: wire.MirrorTopics + 1, Nth: 1})
}

// reversals are the pairs of requests that leave a running mirror running.
var reversals = [][2]format.Request{{format.StopTopics, format.StartTopics}, {format.PauseTopics, format.ResumeTopics}}

// backToBackRequests sends a request and reverses it before it can complete.
func (d *dense) backToBackRequests() {
	pair := [2]format.Request{format.StartTopics, format.StopTopics}
	if !d.stopped {
		pair = pick(d, variantOf, reversals...)
	}
	d.do(request(pair[0], d.to))
	d.now += d.shortGap()
	d.do(request(pair[1], d.to))
}

// removeRecords applies DeleteRecords, retention or compaction to a cluster that takes writes.
func (d *dense) removeRecords() {
	cluster := pick(d, sideOf, d.writable(), d.from)
	switch tp := d.target(cluster); d.ask(variantOf, 4) {
	case 0, 1:
		d.do(&format.DeleteRecords{Partition: tp, Before: -1})
	case 2:
		d.do(&format.Retention{Partition: tp, Before: int64(1 + d.ask(startOf, 16))})
	default:
		d.do(&format.Compact{Partition: tp})
	}
}

// expireRecords deletes all of the source's records, whether or not they were consumed or their transaction has ended.
func (d *dense) expireRecords() {
	d.transaction()
	d.now += 500 * id.Millisecond
	d.do(&format.DeleteRecords{Partition: d.target(d.from), Before: -1})
	d.now += 2 * d.duration() // the new log start takes up to two long polls to reach the destination's followers
}

func (d *dense) moveCoordinator() {
	cluster := d.side()
	d.do(&format.Elect{Partition: d.target(cluster), Coordinator: format.MirrorRef{Cluster: cluster, Name: "m"}})
}

// changeMetadata changes a topic config or an ACL on the writable cluster.
func (d *dense) changeMetadata() { d.do(d.change(d.writable())) }

// transaction runs transactions on the writable cluster.
func (d *dense) transaction() { d.interleaveTransactions(d.target(d.writable())) }

// delayVerification leaves the first batch of a transaction waiting at the destination's leader for the coordinator's response.
func (d *dense) delayVerification() {
	client, tp := d.transactional(d.to), d.target(d.to)
	if client == "" {
		return
	}
	d.endTransaction(client)
	d.inject(faults.Fault{Kind: faults.Late, Target: leaderOf(tp), API: wire.AddPartitionsToTxn + 1, Nth: 1, Amount: int64(2 * roundTrips)})
	d.doAndWait(d.writeAs(client, tp, 3))
}

// moveProducer points a producer at the destination while it has unacknowledged batches or an open transaction on the source.
func (d *dense) moveProducer() {
	if client := d.transactional(d.from); client != "" && d.chance(variantOf, 50) {
		d.now += roundTrips
		d.writeInTransaction(client, d.target(d.to))
		d.do(&format.Commit{Client: client, On: d.to})
		return
	}
	n := len(d.s.Clients)
	d.s.Clients = append(d.s.Clients, format.Client{Name: "moved" + strconv.Itoa(n), On: d.from})
	write := d.writeAs(d.s.Clients[n].Name, d.target(d.from), 4)
	// Kafka requires live producers to have distinct ids, and the KIP protects only new producers. Within the fault model, this
	// one therefore has an id that the destination never allocates.
	if d.level.Promised() {
		write.PID = 1_000_000 + int64(n)
	}
	d.inject(faults.Fault{Kind: faults.Drop, Target: faults.Target{Node: write.Client}, API: wire.Produce + 1, For: roundTrips})
	d.doAndWait(write)
	d.do(&format.Move{Client: write.Client, From: write.To, To: d.target(d.to)})
}

// strayRequest sends a request that the destination must refuse or ignore in most states.
func (d *dense) strayRequest() {
	tp := d.target(d.to)
	list := []format.Act{describe(tp), request(format.RecoverTopics, d.to), request(format.ResumeTopics, d.to),
		&format.DeleteRecords{Partition: tp, Before: -1}, &format.Retention{Partition: tp, Before: farthestStart},
		&format.Compact{Partition: tp}, d.change(d.to)}
	if d.stopped {
		list = append(list, request(format.PauseTopics, d.to), request(format.StopTopics, d.to))
	} else {
		list = append(list, request(format.StartTopics, d.to), &format.DeleteMirror{Mirror: format.MirrorRef{Cluster: d.to, Name: "m"}},
			&format.CreatePartitions{Topics: []string{"t"}, On: d.to, Partitions: 3})
	}
	d.do(pick(d, variantOf, list...))
}

// moveGroup has a group join or leave either cluster, so some groups keep reading on the old source.
func (d *dense) moveGroup() {
	group, cluster := pick(d, whichClient, d.groups()...), pick(d, sideOf, d.from, d.to)
	if d.chance(groupMoveOf, 40) {
		d.do(&format.Leave{Client: group, On: d.elsewhere(cluster)})
		return
	}
	d.visit(group, cluster)
}

// visit has a group consume on a cluster and, half of the time, leave again.
func (d *dense) visit(group, cluster string) {
	d.join(group, d.target(cluster), d.do)
	if d.chance(groupMoveOf, 50) {
		d.at(d.now+d.duration(), &format.Leave{Client: group, On: d.elsewhere(cluster)})
	}
}

// failpoint is a random step of the coming start or stop.
func (d *dense) failpoint(what format.Request) faults.When {
	first, last := point.StateStored, point.ReplicasFollowed
	if what == format.StopTopics {
		first, last = point.FetcherRemoved, point.ProducersReset
	}
	return faults.When{Point: first + point.Point(d.ask(variantOf, int(last-first)+1)), Nth: 1}
}

// interruption stops the broker that has reached a failpoint.
func (d *dense) interruption() faults.Fault {
	kind := pick(d, variantOf, faults.Crash, faults.Crash, faults.Pause, faults.Cut, faults.Shutdown)
	return faults.Fault{Kind: kind, Target: faults.Target{Role: faults.There}, For: d.duration()}
}

// sideFault hits something that the destination's leader depends on: its disk, a coordinator, the controller or a client.
func (d *dense) sideFault() faults.Fault {
	leader, cluster := leaderOf(d.target(d.to)), faults.Target{Node: d.to}
	list := []faults.Fault{
		{Kind: faults.DiskFull, Target: leader, For: d.duration()},
		{Kind: faults.DiskError, Target: leader, For: d.duration()},
		{Kind: faults.DiskSlow, Target: leader, For: d.duration(), Amount: int64(id.Second)},
		{Kind: faults.Corrupt, Target: leader, For: d.duration(), Amount: int64(d.ask(startOf, 4))},
		{Kind: faults.MoveCoordinator, Target: faults.Target{Role: "coordinator " + d.to + "/m " + d.target(d.to).String()}},
		{Kind: faults.RepeatRequest, Target: cluster, Nth: 1},
	}
	if d.clusterNamed(d.to).Controllers > 1 {
		list = append(list, faults.Fault{Kind: faults.MoveController, Target: cluster})
	}
	if client := d.transactional(d.to); client != "" {
		list = append(list, faults.Fault{Kind: faults.FenceProducer, Target: faults.Target{Node: client}})
	}
	return pick(d, variantOf, list...)
}
