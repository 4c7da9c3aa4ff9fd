package generate

import (
	"strconv"

	"mirrorsim/faults"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/model/setting"
	"mirrorsim/model/wire"
	"mirrorsim/scenarios/format"
)

// Each operation in this file builds up some state, changes it in a drill, and then does work that depends on the outcome.

func (d *dense) drillWrite() {
	client, tp := d.producer(d.from), d.target(d.from)
	write := func() { d.doAndWait(d.writeAs(client, tp, 7)) }
	d.drill(needs{on(tp, wire.Produce, wire.Produce, wire.Fetch, wire.Metadata), on(d.target(d.to), wire.Fetch, wire.Metadata)}, func() {
		write()
		pick(d, variantOf, write, d.removeRecords, d.feedSource)()
	})
	write()
}

func (d *dense) drillRead() {
	tp := d.target(d.side())
	d.drill(needs{on(tp, wire.ListOffsets, wire.Fetch, wire.DeleteRecords)}, func() {
		d.useClients(d.target(d.from))
		d.removeRecords()
		d.reread(tp)
	})
	d.do(d.smallWrite(d.from))
}

// drillTransaction hinders the beginning or the end of a transaction, which may be a fence.
func (d *dense) drillTransaction() {
	client, tp, log := d.transactional(d.from), d.target(d.from), d.internal(d.from, format.TransactionTopic)
	write, end := func() { d.writeInTransaction(client, tp); d.now += roundTrips }, func() { d.endTransaction(client) }
	fence := func() { d.inject(faults.Fault{Kind: faults.FenceProducer, Target: faults.Target{Node: client}}) }
	if d.chance(durationOf, 12) { // the producer abandons it, and the drill meets the coordinator's timeout
		end()
		d.now += id.Second
		write()
		d.now += setting.Default().TxnTimeout - heartbeat - 2*id.Second
		d.drill(needs{on(log, wire.WriteTxnMarkers), on(tp, wire.WriteTxnMarkers)}, func() {})
		return
	}
	if d.chance(variantOf, 30) {
		end()
		d.drill(needs{on(tp, wire.Produce, wire.AddPartitionsToTxn), on(log, wire.AddPartitionsToTxn, wire.InitProducerId)}, write)
		pick(d, endOf, end, end, fence)()
	} else {
		write()
		d.drill(needs{on(tp, wire.WriteTxnMarkers), on(log, wire.EndTxn, wire.EndTxn, wire.InitProducerId)}, pick(d, endOf, end, end, fence))
	}
	write()
	d.now += d.anyGap()
	end()
}

// drillGroup has records arrive during an offset commit. The group then leaves, may be rewound, and resumes.
func (d *dense) drillGroup() {
	group, tp := pick(d, whichClient, d.groups()...), d.target(pick(d, sideOf, d.from, d.from, d.to))
	log := d.internal(tp.Cluster, format.GroupTopic)
	d.join(group, tp, d.doAndWait)
	d.drill(needs{on(log, wire.OffsetCommit)}, func() {
		d.doAndWait(d.smallWrite(d.from))
		d.do(&format.Commit{Client: group, On: d.elsewhere(tp.Cluster)})
		d.do(d.smallWrite(d.from))
	})
	d.doAndWait(&format.Leave{Client: group, On: d.elsewhere(tp.Cluster)})
	if d.chance(resetOf, 40) {
		d.now += syncPass
		d.doAndWait(&format.ResetOffset{Client: group, Partition: tp, To: pick[int64](d, resetOf, 0, 0, 1, 5)})
	}
	if d.chance(groupMoveOf, 60) {
		d.drill(needs{on(log, wire.JoinGroup, wire.OffsetFetch, wire.Heartbeat)}, func() { d.join(group, tp, d.do) })
	}
}

func (d *dense) configure(cluster string, key record.ConfigKey, value string) {
	d.doAndWait(&format.Config{Topics: []string{"t"}, On: cluster, Key: key.String(), Value: value})
}

// drillOutage takes two leaders down in turn, and brings the stale one back first. An override of a config that governs
// the outage may have been deleted before, or be in effect across another change of the topic.
func (d *dense) drillOutage() {
	tp := d.target(pick(d, sideOf, d.from, d.to))
	if d.chance(changeOf, 50) {
		key, value := record.UncleanElection, strconv.FormatBool(!d.x.unclean)
		if d.chance(changeOf, 40) {
			key, value = record.MinInsyncReplicas, pick(d, changeOf, "1", "2")
		}
		d.configure(tp.Cluster, key, value)
		if d.chance(changeOf, 50) {
			d.configure(tp.Cluster, key, "")
		} else {
			pick(d, changeOf, d.grow, d.changeMetadata)()
			defer d.configure(tp.Cluster, key, "")
		}
	}
	d.drill(needs{on(tp, wire.AlterPartition, wire.AlterPartition, wire.BrokerHeartbeat)}, func() {
		for range 2 {
			d.inject(faults.Fault{Kind: faults.Shutdown, Target: leaderOf(tp), For: roundTrips * pick[id.Duration](d, durationOf, 1, 4)})
			d.doAndWait(d.smallWrite(d.from))
			d.doAndWait(d.smallWrite(d.from))
		}
	})
	d.do(d.smallWrite(d.from))
}

// stateNeeds is what a change of the mirror state in a cluster depends on.
func (d *dense) stateNeeds(cluster string) needs {
	return needs{on(d.target(cluster), wire.Fetch, wire.BumpLeaderEpoch, wire.WriteMirrorStates, wire.ReadMirrorStates),
		on(d.internal(cluster, format.StateTopic), wire.WriteMirrorStates, wire.ReadMirrorStates)}
}

// truncationNeeds is what the destination depends on to truncate to its source's log.
func (d *dense) truncationNeeds() needs {
	all := append(d.stateNeeds(d.to), on(d.target(d.from), wire.Fetch, wire.Metadata, wire.LastMirroredPosition))
	if len(d.groups()) > 0 {
		offsets := on(d.internal(d.to, format.GroupTopic), wire.LowerOffsets, wire.LowerOffsets, wire.OffsetCommit)
		all = append(all, offsets, offsets)
	}
	return all
}

// send sends a mirror request. Sometimes it or its response is hindered.
func (d *dense) send(what format.Request, cluster string) {
	if d.chance(repeatsOf, 20) {
		d.hinderMessage(faults.Target{Node: d.clusterNamed(cluster).Admin()}, wire.MirrorTopics, 2*roundTrips)
	}
	d.do(request(what, cluster))
}

// failMirror makes the mirror partition FAILED, for a reason that is retried or one that is not.
func (d *dense) failMirror() {
	if d.chance(variantOf, 60) {
		d.configure(d.to, record.RemoteStorageEnable, "true")
		d.configure(d.to, record.RemoteStorageEnable, "")
	} else {
		d.inject(faults.Fault{Kind: faults.DiskFull, Target: leaderOf(d.target(d.to)), For: d.duration()})
	}
	d.doAndWait(d.smallWrite(d.from))
}

// drillFailure fails the mirror partition, and recovers it, once or twice.
func (d *dense) drillFailure() {
	for range 1 + d.ask(againOf, 2) {
		d.drill(d.stateNeeds(d.to), func() {
			if d.chance(reloadOf, 40) { // so that a write of the previous state is hindered too
				d.replaceLeader(d.target(d.to))
			}
			d.failMirror()
		})
		d.strayRequest()
		d.now = max(d.now, d.healedAt) + id.Second
		d.send(format.RecoverTopics, d.to)
		d.now += id.Second
	}
}

// drillSuspension changes a source while its mirror is paused or cut off.
func (d *dense) drillSuspension() {
	cluster := d.to
	changes := []func(){d.feedSource, d.removeRecords, d.expireRecords, d.electionBurst, d.changeMetadata, d.grow, d.strayRequest}
	if d.x.unclean {
		changes = append(changes, d.uncleanElection, d.uncleanElection, d.uncleanElection)
	}
	if d.source[d.spare] == d.to {
		cluster, changes = d.spare, []func(){d.copyAgain, pick(d, variantOf, changes...)}
	}
	link := faults.Target{Node: cluster, Peer: d.source[cluster]}
	suspend, resume := func() { d.send(format.PauseTopics, cluster) }, func() { d.send(format.ResumeTopics, cluster) }
	if d.chance(pausesOf, 30) {
		suspend = func() { d.inject(faults.Fault{Kind: faults.Cut, Target: link}) }
		resume = func() { d.inject(faults.Fault{Kind: faults.Heal, Target: link}) }
	}
	d.drill(d.stateNeeds(cluster), suspend)
	d.doAndWait(d.smallWrite(d.from))
	pick(d, variantOf, changes...)()
	d.drill(d.stateNeeds(cluster), resume)
}

func (d *dense) grow() {
	d.do(&format.CreatePartitions{Topics: []string{"t"}, On: d.from, Partitions: d.partition + 2})
}

// copyAgain deletes the destination's topic and has the mirror create it again under the same id.
func (d *dense) copyAgain() {
	d.do(request(format.StopTopics, d.to))
	d.now += id.Second
	d.doAndWait(&format.DeleteTopics{Topics: []string{"t"}, On: d.to})
	d.removeRecords()
	d.doAndWait(request(format.StartTopics, d.to))
}

// drillDeletion deletes the destination's topic or mirror, whose stored states and offsets must not outlive it.
func (d *dense) drillDeletion() {
	d.drill(d.truncationNeeds(), pick(d, deletesOf, d.copyAgain, func() { d.recreateMirror(d.to, d.from) }))
	d.do(request(format.StartTopics, d.to))
	d.useClients(d.target(d.from))
}

// recreateMirror stops and deletes a cluster's mirror, and creates it with the given source.
func (d *dense) recreateMirror(cluster, source string) {
	d.doAndWait(request(format.StopTopics, cluster))
	d.now += id.Second
	d.replaceMirror(cluster, source)
}

// drillLoop starts a mirror that would close a cycle through the spare cluster, and takes it back.
func (d *dense) drillLoop() {
	d.recreateMirror(d.from, d.spare)
	lookup := func(cluster string) need {
		return on(d.internal(cluster, format.StateTopic), wire.LastMirroredPosition)
	}
	d.drill(needs{lookup(d.spare), lookup(d.to)}, func() { d.doAndWait(request(format.StartTopics, d.from)) })
	d.recreateMirror(d.from, d.to)
}

// drillSync changes configs, ACLs and offsets over several sync passes, often while a broker has stale metadata.
func (d *dense) drillSync() {
	change := func() {
		d.configure(d.from, record.RetentionMs, strconv.Itoa(int(d.now/id.Millisecond)))
		for range 3 {
			d.changeMetadata()
		}
		d.do(d.smallWrite(d.from))
		d.now += syncPass
	}
	change()
	if d.chance(syncsOf, 60) {
		broker := d.broker(pick(d, sideOf, d.from, d.from, d.to), d.ask(whichBroker, 6))
		d.inject(faults.Fault{Kind: faults.Stale, Target: faults.Target{Node: broker}, For: 4 * syncPass})
	}
	d.drill(needs{d.syncNeed()}, change)
	change()
}

func (d *dense) syncNeed() need {
	return on(d.internal(d.to, format.StateTopic), wire.DescribeTopicPartitions, wire.DescribeConfigs, wire.DescribeAcls,
		wire.IncrementalAlterConfigs, wire.CreateAcls, wire.OffsetFetch, wire.BoundOffset, wire.OffsetCommit)
}

// drillUncleanElection has the source lose records that were mirrored and consumed.
func (d *dense) drillUncleanElection() {
	tp := d.target(d.from)
	d.inject(faults.Fault{Kind: faults.Shutdown, Target: leaderOf(tp), For: 3 * syncPass})
	back := d.now + 3*syncPass
	d.useClients(tp)
	if d.chance(compactionOf, 40) { // the lost records have superseded or outlived others
		d.removeRecords()
	}
	d.now = back - roundTrips
	d.inject(faults.Fault{Kind: faults.Drop, Target: leaderOf(tp), TP: tp.String(), API: wire.Fetch + 1, For: 3 * roundTrips})
	d.now += 3 * roundTrips
	d.drill(d.truncationNeeds(), func() { d.elect(d.from, true); d.useClients(tp) })
	d.do(d.smallWrite(d.from))
}

// drillStop fails over. Clients then use both clusters, so that the logs and the groups' offsets diverge.
func (d *dense) drillStop() {
	d.moment()
	planned := d.chance(plannedOf, 55)
	if planned {
		d.now = max(d.now, d.healedAt+recovery)
	} else {
		d.transaction()
		pick(d, variantOf, d.feedSource, d.removeRecords, d.failMirror, func() { d.doAndWait(request(format.PauseTopics, d.to)) })()
	}
	d.drill(append(d.stateNeeds(d.to), d.syncNeed()), func() {
		d.changeMetadata()
		if !planned {
			d.feedSource()
			d.do(d.smallWrite(d.from))
		}
		d.send(format.StopTopics, d.to)
	})
	d.stopped = true
	d.settle()
	d.useClients(d.target(d.from))
	for _, group := range d.groups() {
		if d.chance(groupMoveOf, 50) {
			d.do(&format.Leave{Client: group, On: d.elsewhere(d.from)})
		}
		if d.chance(groupMoveOf, 50) {
			d.visit(group, d.to)
		}
	}
	d.changeMetadata()
	d.useClients(d.target(d.to))
}

// drillStart fails back, or mirrors in the same direction again.
func (d *dense) drillStart() {
	d.moment()
	if d.chance(trimsOf, 25) {
		d.removeRecords()
	}
	d.stopped = false
	if !d.chance(restartOf, 12) && !d.migrates {
		d.from, d.to = d.to, d.from
	}
	lookup := on(d.internal(d.from, format.StateTopic), wire.ReadMirrorStates, wire.LastMirroredPosition)
	if d.migrates { // the source stores no mirror states
		lookup = on(d.target(d.from), wire.LastMirroredPosition)
	}
	d.drill(append(d.truncationNeeds(), lookup), func() {
		d.send(format.StartTopics, d.to)
		if d.chance(impatienceOf, 35) {
			d.pauseAndResume()
		}
	})
	d.useClients(d.target(d.from))
	for _, group := range d.groups() { // it resumes after new records have taken the truncated offsets
		if d.chance(groupMoveOf, 50) {
			d.doAndWait(d.writeAs(d.producer(d.from), d.target(d.from), 12))
			d.visit(group, d.to)
		}
	}
}

// pauseAndResume restarts the destination's fetcher under the same leader, as an operator does whose mirror seems to be stuck.
func (d *dense) pauseAndResume() {
	d.now += roundTrips * pick[id.Duration](d, impatienceOf, 1, 2, 4)
	d.do(request(format.PauseTopics, d.to))
	d.now += roundTrips / 2
	d.do(request(format.ResumeTopics, d.to))
}
