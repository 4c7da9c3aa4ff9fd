package history

import "mirrorsim/model/event"

func worldRows() map[event.Kind]row {
	to1 := need("to", peer, anyNode, "a node")
	return map[event.Kind]row{
		event.Started: rowOf(fromAny, need("incarnation", sequence, count, "from 1")),
		event.Crashed: rowOf(fromAny, need("cause", cause, crashWords, "")),
		event.LinkSet: rowOf(fromAny, to1, need("up", to, flag, ""), ofDelay),
		event.NodeSet: rowOf(fromAny, need("hindrance", cause, hinderWords, ""), need("begins", to, flag, ""), ofDelay,
			may("partition", place, partition, 0, "default: all")),
		event.Caught: rowOf(fromAny, to1, need("message", to, apiWords, ""), need("became", cause, catchWords, ""), ofDelay),
		event.Corrupted: rowOf(fromBroker, ofPartition, need("base_offset", offsetSlot, offset, ""),
			need("corrupt", to, flag, "")),
		event.PointReached: rowOf(fromAny, need("point", to, pointWords, "")),
		event.Asserted:     rowOf(fromAny),
	}
}

func metadataRows() map[event.Kind]row {
	partitions := need("partitions", sequence, number(1, 0xffff), "count")
	return map[event.Kind]row{
		event.TopicCreated: rowOf(fromLog, ofTopic, partitions, need("min_isr", to, number(0, 255), ""),
			may("flags", from, flags, 0, "")),
		event.TopicRemoved: rowOf(fromLog, ofTopic),
		event.TopicGrown:   rowOf(fromLog, ofTopic, partitions, byMirror),
		event.PartitionChanged: rowOf(fromLog, ofPartition, may("leader", peer, broker, nobody, ""),
			inEpoch,
			need("partition_epoch", sequence, count, ""), need("isr", digestSlot, brokers, ""),
			need("replicas", offsetSlot, brokers, ""),
			need("cause", cause, changeWords, ""), may("eligible", end, brokers, 0, ""),
			may("last_known_leader", producer, brokers, 0, ""), may("reassigning", to, flag, 0, "")),
		event.MirrorCreated: rowOf(fromLog, ofMirror, need("source", to, cluster, "a cluster")),
		event.MirrorRemoved: rowOf(fromLog, ofMirror),
		event.IntentChanged: rowOf(fromLog, ofTopic, ofMirror, need("desired", to, desiredWords, ""),
			may("recoveries", sequence, count, 0, "count"),
			may("discovered", cause, flag, 0, "true if started by pattern")),
		event.AclChanged: rowOf(fromLog, need("acl", digestSlot, acl, ""), need("added", to, flag, ""), byMirror),
		event.ConfigChanged: rowOf(fromLog, ofTopic, need("config", to, configWords, ""),
			may("value", offsetSlot, form{accepts: "a value of the config, as a string"}, 0, "a string; omitted if deleted"),
			byMirror),
		event.BrokerChanged: rowOf(fromLog, need("broker", peer, broker, ""), need("incarnation", sequence, count, ""),
			need("fenced", to, flag, "")),
		event.ControllerElected: rowOf(fromLog, need("controller", peer, controller, ""),
			need("controller_epoch", leaderEpoch, epoch, "")),
	}
}

func replicaRows() map[event.Kind]row {
	return map[event.Kind]row{
		event.Recovered: rowOf(fromBroker, ofPartition, need("log_start", offsetSlot, offset, ""), need("log_end", end, offset, ""),
			need("digest", digestSlot, digest, "")),
		event.BecameLeader: rowOf(fromBroker, ofPartition, inEpoch, logEnd, need("high_watermark", end, offset, "")),
		event.BecameFollower: rowOf(fromBroker, ofPartition, inEpoch,
			may("leader", peer, broker, nobody, "")),
		event.Appended: rowOf(fromBroker, ofPartition, ofEpoch, need("origin", cause, originWords, ""),
			need("batch", batchSlot, form{accepts: "a batch"}, "")),
		event.Truncated: rowOf(fromBroker, ofPartition, ofEpoch, logEnd, need("log_end_before", end, offset, ""),
			need("cause", cause, truncateWords, "")),
		event.StartMoved: rowOf(fromBroker, ofPartition, need("log_start", offsetSlot, offset, ""),
			need("log_start_before", end, offset, "")),
		event.Compacted: rowOf(fromBroker, ofPartition, need("base_offset", offsetSlot, offset, ""),
			need("end", end, offset, "exclusive"),
			may("batch", batchSlot, form{accepts: "a batch"}, 0, "the remainder"),
			may("by_key", cause, flag, 0, "has each removal verified")),
		event.Refilled: rowOf(fromBroker, ofPartition, need("batch", batchSlot, form{accepts: "a batch"}, "with the restored records")),
		event.HighWatermark: rowOf(fromBroker, ofPartition, ofEpoch, need("high_watermark", offsetSlot, offset, ""),
			need("log_end", end, offset, "")),
		event.EpochAdded: rowOf(fromBroker, ofPartition, need("epoch", batchEpoch, epoch, ""),
			need("start", offsetSlot, offset, ""),
			need("entries", sequence, entries, "cache size")),
		event.ProducersReset: rowOf(fromBroker, ofPartition, need("offset", offsetSlot, offset, ""),
			need("entries", sequence, entries, "producers left")),
		event.FetchAnswered: rowOf(fromBroker, ofPartition, need("to", peer, fetcher, "a node"),
			need("fetcher", from, fetcherWords, ""), ofEpoch,
			need("fetch_offset", offsetSlot, offset, ""), need("last_fetched_epoch", batchEpoch, someEpoch, ""), ofCode,
			need("end", end, offset, "of the log, or of the diverging epoch"),
			may("diverging", cause, flag, 0, ""),
			may("diverging_epoch", sequence, someEpoch, 0, "")),
		event.ReplicaRemoved: rowOf(fromBroker, ofPartition, may("reassigned", cause, flag, 0, "")),
		event.ReplicaFailed:  rowOf(fromBroker, ofPartition),
		event.IntentSeen:     rowOf(fromBroker, ofTopic, ofMirror, need("desired", to, desiredWords, "")),
	}
}

func reportRows() map[event.Kind]row {
	return map[event.Kind]row{
		event.ReplicaReported: rowOf(fromBroker, ofPartition, ofEpoch, need("log_start", offsetSlot, offset, ""),
			need("log_end", end, offset, ""),
			need("high_watermark", producer, offset, ""), need("epoch_entries", sequence, entries, "number of epoch-reported that follow"),
			need("producer_entries", op, entries, "likewise"),
			need("cause", cause, reportWords, ""),
			need("digest", digestSlot, digest, "")),
		event.EpochReported: rowOf(fromBroker, ofPartition, need("epoch", batchEpoch, epoch, ""),
			need("start", offsetSlot, offset, "")),
		event.ProducerReported: rowOf(fromBroker, ofPartition, ofProducer, ofIdentity, need("last_sequence",
			sequence, someEpoch, ""),
			need("transaction_start", offsetSlot, someOffset, ""),
			need("last_offset", end, someOffset, "")),
	}
}

func mirrorRows() map[event.Kind]row {
	run := need("run", end, offset, "times PREPARING was stored")
	seqRun := need("run", sequence, count, "times PREPARING was stored")
	stateEpoch := need("state_epoch", sequence, count, "states stored so far")
	writer := need("writer", peer, broker, "")
	before := need("before", from, stateWords, "a state")
	source := need("source", peer, broker, "a broker")
	answeredBy := may("source", peer, broker, nobody, "a broker; none after a timeout")
	at := need("stored_at", end, offset, "offset in __mirror_state")
	foundFlag := need("found", cause, flag, "")
	sourceEpoch := need("source_epoch", batchEpoch, someEpoch, "")
	return map[event.Kind]row{
		event.StateReadCalled:       rowOf(fromBroker, ofPartition, ofMirror, ofOp, ofEpoch),
		event.StateReadReturned:     rowOf(fromBroker, ofPartition, ofMirror, ofOp, ofState, stateEpoch, ofRun, causeCode),
		event.StateWriteCalled:      rowOf(fromBroker, ofPartition, ofMirror, ofOp, ofState, ofEpoch, ofRun),
		event.StateWriteReturned:    rowOf(fromBroker, ofPartition, ofMirror, ofOp, ofState, stateEpoch, causeCode),
		event.PositionWriteCalled:   rowOf(fromBroker, ofPartition, ofMirror, ofOp, lmeEpoch, lmeOffset, ofEpoch, run),
		event.PositionWriteReturned: rowOf(fromBroker, ofPartition, ofMirror, ofOp, causeCode),
		event.StateStored: rowOf(fromBroker, ofPartition, ofMirror, writer, ofOp, before, ofState, ofEpoch, stateEpoch, ofRun, at,
			may("reason", cause, reasonWords, 0, ""),
			may("attempts", digestSlot, attempts, 0, "-1 if not retryable")),
		event.StateCommitted:    rowOf(fromBroker, ofPartition, ofMirror, ofHome, ofState, ofEpoch, stateEpoch, ofRun),
		event.PositionStored:    rowOf(fromBroker, ofPartition, ofMirror, writer, ofOp, lmeEpoch, lmeOffset, ofEpoch, seqRun, at),
		event.PositionCommitted: rowOf(fromBroker, ofPartition, ofMirror, ofHome, lmeEpoch, lmeOffset, ofEpoch, seqRun),
		event.EntryRemoved:      rowOf(fromBroker, ofPartition, ofMirror, need("entry", from, entryWords, "")),
		event.CoordinatorLoaded: rowOf(fromBroker, ofPartition, ofEpoch, need("entries", sequence, count, "")),
		event.StateEntered:      rowOf(fromBroker, ofPartition, ofMirror, before, ofState, ofEpoch, ofRun),
		event.PositionRecalled:  rowOf(fromBroker, ofPartition, ofMirror, lmeEpoch, lmeOffset, foundFlag),
		event.LookupReturned:    rowOf(fromBroker, ofPartition, ofMirror, answeredBy, lmeEpoch, lmeOffset, ofCode, foundFlag),
		event.Aligned:           rowOf(fromBroker, ofPartition, ofMirror, ofEpoch, logEnd, may("initial", cause, flag, 0, "before the history began")),
		event.MirrorFetchStarted: rowOf(fromBroker, ofPartition, ofMirror, source, need("fetch_offset", offsetSlot, offset, ""),
			ofEpoch, sourceEpoch),
		event.MirrorFetched: rowOf(fromBroker, ofPartition, ofMirror, source, need("fetch_offset", offsetSlot, offset, ""),
			need("source_high_watermark", end, someOffset, ""), ofEpoch, sourceEpoch, ofCode,
			may("diverging", cause, flag, 0, "")),
		event.MirrorFetchStopped: rowOf(fromBroker, ofPartition, ofMirror, ofEpoch, logEnd),
		event.StopStepDone: rowOf(fromBroker, ofPartition, ofMirror, need("step", to, stepWords, ""), ofEpoch, logEnd,
			need("batch_epoch", batchEpoch, someEpoch, "of the last batch")),
		event.WritableChanged: rowOf(fromBroker, ofPartition, ofMirror, ofEpoch, need("writable", to, flag, ""),
			ofRun),
		event.MirrorSynced: rowOf(fromBroker, ofMirror, source, need("requests", sequence, count, "count, to the controller")),
	}
}

func coordinatorRows() map[event.Kind]row {
	group := need("group", peer, client, "")
	coordinatorEpoch := need("coordinator_epoch", leaderEpoch, someEpoch, "")
	commit := []field{ofPartition, group, may("mirror", mirrorSlot, mirror, 0, ""),
		need("offset", offsetSlot, someOffset, "next to read"),
		need("epoch", batchEpoch, someEpoch, "of the previous record"),
		need("generation", sequence, someEpoch, "-1 for a non-member"),
		need("origin", cause, commitWords, ""),
		may("tombstone", to, flag, 0, ""),
		need("stored_end", end, offset, "next offset in __consumer_offsets")}
	return map[event.Kind]row{
		event.TransactionStored: rowOf(fromBroker, need("transactional_id", peer, client, ""), ofProducer,
			ofIdentity,
			need("before", from, transactionWords, ""), need("state", to, transactionWords, ""), coordinatorEpoch,
			need("partitions", sequence, count, "count")),
		event.GroupStored: rowOf(fromBroker, group, need("generation", sequence, count, ""),
			need("active", to, flag, ""),
			coordinatorEpoch),
		event.OffsetStored:    rowOf(fromBroker, append(append([]field(nil), commit...), coordinatorEpoch)...),
		event.OffsetCommitted: rowOf(fromBroker, commit...),
	}
}

func clientRows() map[event.Kind]row {
	server := may("broker", peer, broker, nobody, "")
	ending := need("commit", to, flag, "")
	leave := need("leave", to, flag, "false: commit")
	ended, left := ending, leave
	ended.slot, left.slot = cause, cause
	return map[event.Kind]row{
		event.ProducerIdReceived: rowOf(fromClient, onCluster, ofProducer, ofIdentity),
		event.ProduceCalled: rowOf(fromClient, toPartition, ofOp, onCluster, ofProducer, ofIdentity, need("sequence",
			sequence, someEpoch, ""),
			need("records", end, offset, "count"), need("crc", digestSlot, crc, ""),
			need("acks", to, acks, "")),
		event.ProduceSent: rowOf(fromClient, toPartition, ofOp, onCluster, need("broker", peer, broker, ""), need("attempt",
			sequence, count, "from 0")),
		event.ProduceReturned: rowOf(fromClient, toPartition, ofOp, onCluster, server,
			need("base_offset", offsetSlot, someOffset, ""),
			ofCode),
		event.ConsumerRead: rowOf(fromClient, ofPartition, onCluster, need("broker", peer, broker, ""),
			need("from", offsetSlot, offset, "an offset"), need("to", end, offset, "exclusive"), inEpoch,
			need("read_committed", to, flag, ""), need("digest", digestSlot, digest, "")),
		event.ConsumerMoved: rowOf(fromClient, toPartition, onCluster, need("position", offsetSlot, someOffset, ""),
			need("epoch", leaderEpoch, someEpoch, "of the previous record"), ofCode,
			need("read_committed", cause, flag, ""), may("resets_to_latest", sequence, flag, 0, "")),
		event.TransactionCalled:   rowOf(fromClient, ofOp, onCluster, ofProducer, ofIdentity, ending),
		event.TransactionReturned: rowOf(fromClient, ofOp, onCluster, ofProducer, ofIdentity, ofCode, ended),
		event.ConsumerAssigned:    rowOf(fromClient, toPartition, onCluster),
		event.GroupJoined:         rowOf(fromClient, onCluster, need("generation", sequence, count, "")),
		event.GroupCalled:         rowOf(fromClient, ofOp, onCluster, leave),
		event.GroupReturned:       rowOf(fromClient, ofOp, onCluster, ofCode, left),
		event.OffsetFetched: rowOf(fromClient, toPartition, onCluster,
			need("offset", offsetSlot, someOffset, ""),
			need("epoch", batchEpoch, someEpoch, "")),
	}
}

func adminRows() map[event.Kind]row {
	about := may("topic", topicSlot, topic, 0, "")
	index := may("index", indexSlot, entries, 0, "of the partition")
	under := may("mirror", mirrorSlot, mirror, 0, "")
	return map[event.Kind]row{
		event.AdminCalled: rowOf(fromAdmin, ofOp, onCluster, need("request", to, adminWords, ""), about, index, under,
			may("unclean", cause, flag, 0, ""), may("client", peer, client, nobody, "the producer or group"), may("patterns", sequence, flag, 0, "")),
		event.AdminReturned: rowOf(fromAdmin, ofOp, onCluster, about, index, under, ofCode),
		event.MirrorDescribed: rowOf(fromAdmin, ofPartition, ofMirror, ofOp, need("desired", from, desiredWords, ""), ofState,
			need("reason", cause, reasonWords, ""), need("attempts", sequence, attempts, ""),
			need("lag", offsetSlot, number(-maxOffset, maxOffset), "0 if unknown"),
			need("lag_known", end, flag, ""), lmeEpoch, need("offset", producer, someOffset, "last mirrored")),
	}
}

func outsideRows() map[event.Kind]row {
	callers := []Role{Client, Admin}
	stage := need("stage", cause, wordsOf([]string{event.Declared: "declared", event.Requested: "requested",
		event.Acknowledged: "acknowledged", event.Described: "described"}), "")
	cleaning := need("cleaning", cause, wordsOf([]string{event.DeleteBefore: "delete", event.CompactByKey: "compact",
		event.CompactByOffset: "compact-by-offset"}), "")
	request := may("op", op, operation, 0, "")
	records := need("batch", batchSlot, form{accepts: "a batch"}, "")
	return map[event.Kind]row{
		event.RecordingStarted: rowOf(fromAdmin, need("settle_us", offsetSlot, duration, "the longest delay without a fault"),
			need("start_creates_topics", to, flag, "")),
		event.BatchSent:      rowOf(fromClient, toPartition, ofOp, records),
		event.BatchPolled:    rowOf(callers, records),
		event.LogCleaned:     rowOf(fromAdmin, request, toPartition, cleaning, may("before", offsetSlot, someOffset, 0, "-1 for the high watermark")),
		event.MirrorIncludes: rowOf(fromAdmin, ofMirror, may("topic", place, topic, 0, ""), may("group", peer, client, nobody, "")),
		event.MirrorValue:    rowOf(fromAdmin, stage, request, ofMirror, need("source", to, cluster, "a cluster")),
		event.TopicValue: rowOf(fromAdmin, stage, request, ofTopic, need("partitions", offsetSlot, entries, "count"),
			may("unclean", to, flag, 0, "")),
		event.ConfigValue: rowOf(fromAdmin, stage, request, ofTopic, need("config", to, configWords, ""),
			may("value", offsetSlot, form{accepts: "a value of the config, as a string"}, 0, "a string; omitted if deleted")),
		event.ACLValue: rowOf(fromAdmin, stage, request, need("acl", digestSlot, acl, ""), need("present", to, flag, "")),
		event.OffsetValue: rowOf(callers, stage, request, toPartition, onCluster, need("group", peer, client, ""),
			need("offset", offsetSlot, someOffset, ""), need("epoch", batchEpoch, someEpoch, "")),
		event.ClusterRead: rowOf(fromAdmin, need("round", sequence, count, "from 1")),
		event.LogRead: rowOf(fromAdmin, ofPartition, need("broker", peer, broker, ""), need("read_committed", to, flag, ""),
			need("earliest", offsetSlot, offset, ""), need("latest", end, offset, "")),
	}
}
