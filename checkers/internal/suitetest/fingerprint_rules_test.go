package suitetest_test

// specimenValues open the conditions under which AppendState reads other fields. Keys are names, as in a rule. 0 is also nil.
var specimenValues = map[string]int64{
	"Ledger.Clusters":            1,
	"ACLBinding.Mirror":          4,
	"Shadow.LostEnd":             128,
	"MirrorState.recovered":      1,
	"MirrorRun.resetIndex":       1,
	"flow.last":                  -1,
	"appenders.n":                1,
	"attempt.recent":             128,
	"attempt.earlier":            128,
	"storedState.replacedAt":     1,
	"electableComplete.unfenced": 4,
	"elections.incarnations":     4,
	"durability.PerCluster.Rows": 4,

	// A part points back to its ledger.
	"Metadata.ledger":   0,
	"Accounting.ledger": 0,
	"Records.ledger":    0,
	"Production.ledger": 0,
	"Mirrors.ledger":    0,
	"Histories.ledger":  0,
	"Groups.ledger":     0,
	"Clients.ledger":    0,
	"Logs.ledger":       0,

	// A fact points back into the ledger.
	"at.Ledger":      0,
	"at.Part":        0,
	"at.ClusterPart": 0,
}

// fieldRules list every field of the suite that is not exactly in its fingerprint, and the exceptions inside such fields.
var fieldRules = []rule{
	{reduced, "an event index: only whether it is set, or its order against another one, is kept", `
		MirrorState.recovered MirrorState.moved MirrorRun.resetIndex recovery.called stop.Index flow.last
		History.Batches.Committed History.Batches.Acked History.Batches.Mirrored corruption.appended Shadow.Log.Index
		exactCut.rejectedAt loweredOffsets.index stopKeepsMirrored.index storedState.replacedAt pendingRead.index mirrorRun.index
		aclOrigin.index`},
	{reduced, "a virtual time: only whether it is set is kept", `
		retry.longest topicFilter.rejectedAt requested.until`},
	{reduced, "only whether it equals another field is kept", `
		Shadow.Cuts SourceResponse.Cuts readState.cuts MirrorFetcher.Leaving MirrorEntry.Number Failover.entry Topic.failedOver`},
	{reduced, "only whether it is zero decides a verdict", `
		row.occasions row.violated`},
	{reduced, "only the number of replicas decides a verdict", `
		History.Batches.Replicas`},
	{reduced, "it is kept for the entries that it selects", `
		pendingRead.node`},

	{omitted, "a virtual time: worlds that differ only in times are merged by design", `
		Ledger.Now Metadata.LastChange Servers.changed spread.known spread.clearFrom spread.slowness
		Topic.DesiredAt partitionCount.Since partitionCount.Asked TopicConfig.Since TopicConfig.Asked TopicConfig.conflictEnded
		ACLBinding.Since ACLBinding.Asked mirrorSyncs.Recent retry.Since retry.undisturbed sides.since sides.total Transaction.at
		Writes.Timeouts Entry.AppendedAt Shadow.TruncatedAt Write.Timestamp Event.At proposal.at Origin.At
		Outage.Since Outage.delay Outage.settled Outage.dropped noOpenTransaction.at attempt.silentSince busySecond.second halt.trouble sight.at
		rejection.since awaitedOffset.since mirrorRun.at mirrorRun.known staleWrite.at departureFromFailed.At`},
	{omitted, "an event index: worlds that differ only in indexes are merged by design", `
		Ledger.LastEvent Outage.Began GroupReads.began noOpenTransaction.began
		Topic.DesiredBy partitionCount.Index TopicConfig.Index ACLBinding.Index PastCommit.Index Op.Called Ack.Index
		client.ended Transaction.Index
		CommittedLog.ExcusedAt MirrorRun.Began MirrorRun.eraIndex MirrorRun.EndedBy stop.stepped Removal.earlier.Index
		Failover.began Write.Appended owedRecord.Committed drop.Index row.detected Event.Index Origin.Event
		cleanSwitch.index failedWrite.index clamp.index groupCommit.index entryHistory.forgotten entryHistory.highestAt removal.by
		noOpenTransaction.index sealedLME.index truncatedBatch.index pendingStop.index busySecond.first halt.storedAt sight.index
		rejection.index awaitedOffset.standing acknowledgement.index metadataChange.index appender.index followerKeepsShared.asked.value`},
	{omitted, "an incarnation, named by its offset in the metadata log: it is left out as event indexes are", `
		Event.Life proposal.life entry.Life factReader.lives`},
	{omitted, "it points back to the ledger", `
		Metadata.ledger Logs.ledger Clients.ledger Groups.ledger Histories.ledger Mirrors.ledger Production.ledger
		Records.ledger Accounting.ledger`},
	{omitted, "the same in every world of a search", `
		Ledger.Topology Ledger.Clusters nodeState.Cluster Suite.byKind Suite.unjudged Reporter.selected Reporter.keepsAll`},
	{omitted, "set when the run ends, and no world is compared after that", `
		Suite.finished Suite.lived Suite.accepted`},
	{omitted, "written and read within one step of the world", `
		Ledger.Change Logs.Report nodeState.States client.polled Reporter.unlocated row.last
		factReader.appended factReader.accepted factReader.committed factReader.responded`},
	{omitted, "it only saves work or memory", `
		Ledger.last Topic.shared Shadow.shared factReader.shared newestLeader.confirmed receipts.widest member.checked member.checkedTo
		Groups.readsBySlot Groups.commitsBySlot client.readsBySlot`},
	{omitted, "a number in the order of first sight, which only has to be unique or the newest", `
		Part.Slot Mirrors.entries Production.moment`},
	{omitted, "it only pairs a response with its request", `
		deletion.op recovery.op proposal.stored.Op requested.op pendingStop.op failedWrite.request storedState.request
		retry.op pendingRead.request resultBatch.op write.op request.op`},
	{omitted, "it describes a call to the scenario that made it, and no checker reads it", `
		client.Last.Op`},
	{omitted, "it is only printed", `
		CommittedLog.Excuse damage.why drop.Leader Losses.alignments lookedUp.alignment
		Failover.PositionEpoch Failover.SourceDeleted Failover.ByDeletion
		row.excused row.blind row.suspended row.notJudged row.kept row.excuses`},
	{exact, "kept, although the rest of the alignment is not", `
		lookedUp.alignment.Found lookedUp.alignment.Epoch`},
	{omitted, "no checker reads it", `
		resultBatch.inputs.LeaderEpoch
		Shadow.Version Heard.Version SourceResponse.Version Entry.Produced`},
	{omitted, "only a recorded history sets it, and those are not searched", `
		checker.occurred checker.doubtful`},
	{omitted, "only a test reads it", `
		checker.exercised`},
	{omitted, "it is never set there", `
		client.admin.Base client.Last.waits besidePartitions.busySecond.elections besidePartitions.busySecond.fetched`},
	{omitted, "only the sums of the dropped entries are stored", `
		Shadow.below`},
	{exact, "those sums", `
		Shadow.below.sum Shadow.below.content`},
	{omitted, "Entry.sum covers the batches of the log", `
		Entry.Batch.LeaderEpoch Entry.Batch.CRC Entry.Now.Base Entry.Now.LeaderEpoch Removal.earlier.sum Removal.earlier.content
		Shadow.Reset`},
	{omitted, "PastCommit.sum covers the chain", `
		PastCommit.Offset PastCommit.Epoch PastCommit.Version PastCommit.Previous`},
	{omitted, "Op.Crc covers it", `
		Op.Producer Op.Sequence Op.built Op.Stored.CRC`},
	{omitted, "another field implies it", `
		Servers.brokers Servers.control Topic.ID Topic.Internal Topic.MirrorStates Topic.Offsets electionRules.before
		successor.Record.Key MirrorRun.Reset.CRC Timeline.terms Timeline.candidates Timeline.mirrors`},
	{omitted, "it only explains the gaps of a response in flight, which the world's own fingerprint has", `
		Shadow.former`},
	{omitted, "it is kept once, in the history of the partition", `
		Origin.Node`},
	{exact, "that history", `
		History.Batches.Batch.Origin.Node`},
	{omitted, "a received batch is identified by its records, which a mirror does not rewrite", `
		receipts.list.batch`},
	{exact, "those records", `
		receipts.list.batch.Records`},

	{unchecked, "a batch is identified by its base offset, leader epoch and CRC, and the CRC covers the rest", `
		Batch.Last Batch.ProducerID Batch.ProducerEpoch Batch.BaseSequence Batch.Control Batch.Transactional Batch.CoordinatorEpoch
		Batch.Records Batch.States Batch.Transactions Batch.Deltas Batch.Groups Batch.Raw`},
	{unchecked, "an event index whose order shows only with several clusters, as in TestStateTellsHowFarDamageHasReached", `
		flow.first damage.index`},
	{unchecked, "the rest of a chain, whose first links are tested", `
		Removal.earlier.Removal.earlier`},
}
