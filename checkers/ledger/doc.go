// Package ledger derives the state of the clusters from the history of a run: each replica's log, leaders and ISRs, mirror states,
// client operations, and the records lost at each failover. Checkers, scenario expectations and reports all read one [Ledger], so they
// agree on what happened. The ledger records facts, including wrong behaviour. The checkers report the violations.
//
// # Reading the ledger
//
// [Ledger.Fold] applies one event. The suite in package checkers folds each event first, and then passes the ledger and the event to the
// checkers. A custom invariant is called after them. Both therefore see the state after the event. To read a history of your own:
//
//	l := ledger.NewLedger(topology)
//	l.Fold(&e) // for each event
//	reports := l.LossReports()
//
// Most properties need only the methods below. c is a cluster, n is a broker, and p is a partition such as e.Partition.
//
//	l.Cluster(n)      the cluster of a node; for the event of a client, use l.ClusterOfEvent(e)
//	l.Name(n)         the name of a node, for messages
//	l.Partitions()    all partitions so far, including those of internal topics
//	l.Leader(c, p)    the leader, or id.None, and the leader epoch
//	l.ISR(c, p)       the in-sync replicas; l.Replicas(c, p) has all replicas
//	l.Log(n, p)       a broker's log, with Start, End and HighWatermark; nil if it has never had one
//	l.State(c, p)     the committed mirror state; l.Desired(c, p) is the state that the operator asked for
//	l.Writable(c, p)  whether the leader of a mirrored partition accepts writes; l.PartWritable also covers ordinary topics
//	l.Lag(c, p)       the mirror's lag, if it is known
//	l.Position(c, p)  the committed last mirrored epoch (LME) and offset
//	l.Lost(c, p)      the number of records lost at a failover away from c
//	l.Now             the virtual time of the event
//
// Four fields say what the event changed. Fold clears the last two for every event. Was and Cut keep stale values, so read them only
// for the kinds of event that the comments in [Ledger] name. Was.HW is the previous high watermark on a HighWatermark event.
//
//	l.Was          values from before the event, such as the log end offset, and the produce request that the event completed
//	l.Cut          the log entries that a truncation or restart removed, or that compaction or a refill replaced
//	l.Missing      the committed batches that the event showed to be lost: unexplained, or acknowledged and removed by a fault
//	l.Transitions  the mirror states that took effect with the event
//
// A reader must not change the ledger, or keep a pointer into it after it returns. [Ledger.Part], [Metadata.TopicIndex], [Ledger.Entry],
// [Metadata.Config], [Ledger.Stored] and [Ledger.ReadsOfGroup] create an entry that is missing. [Ledger.Seek] looks up a partition without
// creating it.
//
// To add a property, follow the example in [mirrorsim/checkers/internal/checks]. The checkers of package failover read typed facts, which
// [mirrorsim/checkers/internal/checks/failover] derives from the event and the ledger.
//
// # Structure
//
//	Ledger                the whole run; Topology has the nodes and the protocol options that change what is correct
//	  Topics[pt.Topic]    Topic: partition count, configs and desired mirror state, by cluster
//	  Parts[pt.Slot]      Part (pt): one partition on all clusters
//	    Replicas[n]       Shadow (s): the replica on one broker, or nil
//	    In[c]             ClusterPart (cp): the partition on one cluster
//	    Loss              Losses: its failovers, and the batches that they and truncations removed
//	    book              book.Book: its records, and what their producers were told
//
// Fold dispatches on the group of the event's kind:
//
//	world           foldWorld        ledger.go
//	metadata        FoldMetadata     metadata.go
//	replica         foldReplica      replica.go
//	mirror          foldMirror       mirror.go
//	coordinator     foldCoordinator  ledger.go
//	client          foldClient       client.go
//	admin, outside  foldAdmin        admin.go
//
// ledger.go also declares Ledger, Topic and Part, and cluster.go declares ClusterPart. query.go has the simple accessors, and clone.go has
// Clone and AppendState. sentence.go and several.go format messages ([Ledger.Where], [Spell]). site.go assigns an event or a
// liveness violation to a cluster.
//
// Each of the following sections, up to Vocabulary, describes one group of facts. Readers are packages in checkers/internal, except for
// runner, which is scenarios/runner.
//
// # Nodes and cluster metadata
//
// Leaders, ISRs, eligible leader replicas, partition counts, configs, ACLs, mirrors and desired states are those of each cluster's metadata
// log. A broker may not have seen them yet. Its own view is in Shadow.Role and Topic.Seen, which a crash resets, and Shadow.LeaderEpoch.
// [ClusterPart.Current] reports whether a broker is the leader and knows it. Ledger.Nodes says which nodes are down.
// Ledger.Outages says when each injected fault was in force. Time bounds read it through checks.Work.
//
// Deleting a topic starts a new [ClusterPart.Incarnation]. The committed history, mirror entries and pending produce requests carry over.
//
//   - Events: the metadata group; Started, Crashed and IntentSeen; MirrorSynced for metadata syncs.
//   - Files: metadata.go, configs.go, acls.go; passes.go counts each mirror's completed metadata syncs.
//   - Accessors: [Ledger.Leader], [Ledger.ISR], [ClusterPart.Electable], [Ledger.Desired], [Metadata.Source], [Metadata.Config], [Metadata.ACL],
//     [Metadata.SyncsDone], [Metadata.Up].
//   - Readers: most checkers. Package syncing reads configs, ACLs and syncs.
//
// # Replica logs
//
// A [Shadow] is one replica's log, rebuilt from its events: batches, offsets, leader epoch cache, and open and ended transactions.
// Compaction never removes an [Entry]. Entry.Batch stays as it was first appended, and Entry.Now is what is left, or nil. A replica that
// copies a compaction gap gets entries for the missing batches too, if another log lists them. [Shadow.Equal] and [Shadow.Holds] therefore
// ignore compaction, while [Shadow.Batches] returns only what is left.
//
// There are three ways to get a log. [Ledger.Log] returns a given broker's. [Logs.OfLeader] returns that of the leader in the metadata
// log, or nil. [Logs.OfCluster] returns the cluster's log even while it has no leader: the newest leader's, or that of an intact
// electable replica if the newest leader has lost writes or was reassigned.
//
//   - Events: Appended, Truncated, HighWatermark, StartMoved, EpochAdded, Compacted, Refilled, Recovered, role changes, ReplicaRemoved.
//   - Files: shadow.go has the log, and replica.go applies the events. transactions.go tracks the transactions in one log and its last
//     stable offset. compaction.go records what a cleaner removed, and refill.go what a replica restored in a gap. replicareport.go
//     collects the epoch cache and producer state that a replica reports about itself, in Ledger.Report, for comparison with its shadow.
//   - Accessors: [Shadow.At], [Shadow.Position], [Shadow.Epochs], [Shadow.LastStable], [Shadow.TransactionOf], [Shadow.Hidden].
//   - Readers: replication, responses, loss, failover, runner.
//
// # Committed history
//
// ClusterPart.History, a [committed.History], lists each batch that a replica of the cluster has appended. It says whether the batch was
// committed and whether the cluster holds it, which means that the newest leader does. A batch is committed once a leader's high watermark
// passes it or a client gets an acks=all acknowledgement. Every committed batch that the cluster no longer holds has a [committed.Fate].
// A follower's truncation counts only if that follower is elected.
//
// An unclean election, or the loss of unflushed writes on every electable replica, is outside the fault model. History records the batches
// that such a fault changed as damage. A checker states the class of each check, and package checks decides whether damage excuses it.
//
//   - Events: Appended, HighWatermark, Truncated, StartMoved, Compacted, Refilled, BecameLeader, PartitionChanged, TopicRemoved, Crashed,
//     ProduceReturned.
//   - Files: fates.go updates the history and decides each fate. excuses.go and dependencies.go look up damage. flows.go records when
//     each cluster mirrored from which, and so how far damage has reached. trimmed.go tells batches that retention or DeleteRecords
//     removed from those that a mirror skipped. past.go bounds memory: it forgets batches below every log start offset. It also
//     compares a batch with its mirrored copy ([Topology.Mirrors]), and has the accessors [Ledger.Stored] and [Histories.IsForgotten].
//   - Accessors: [Histories.Original], [Histories.WasBelowLogStart], [Logs.OnSomeDisk], [Histories.DamageTo], [Part.Fault].
//   - Readers: loss, failover, responses; checks reads the damage.
//
// # Mirror state
//
// A [MirrorEntry] is the coordinator's state, run number and LME for one mirror of a partition. A state that is only stored (StateStored)
// starts no run and no stop. It takes effect at most once: when its batch or the state is reported as committed, or when a leader's read or
// write returns it. [Ledger.State] can lag behind that, because it waits for the coordinator to report the commit or to load its log.
// Late commits from a deposed coordinator are ignored ([Mirrors.IsStaleCommit]). These fields of [ClusterPart] follow a run:
//
//	Mirrored  PREPARING has taken effect, and STOPPED has not
//	Begun     a leader has begun to align its log with the source
//	Fenced    a leader has entered PREPARING, and STOPPED has neither been entered nor taken effect since
//	Copy      a leader has truncated to the LME in this run
//	Aligned   a fetch between the two current leaders succeeded without divergence; it can be cleared again before MIRRORING
//	Stop      the latest stop, from STOPPING until the next run begins; Stop.Active stays true after STOPPED
//	Probe     the last response without an error that a source broker sent to the mirror fetcher
//	Heard     the source's high watermark in the last such response that arrived, for the lag; unknown after a divergence
//
// A leader that enters STOPPING also begins the stop, if that comes before the state takes effect.
//
//   - Events: the mirror group; FetchAnswered for Probe; Appended for the failover offset; MirrorDescribed; RecoverMirrorTopics requests.
//   - Files: mirror.go applies the events. transitions.go lets states take effect, and begins runs and stops. mirrorfetch.go updates
//     Aligned and Heard. failure.go keeps the reason for FAILED and counts consecutive failures. retry.go follows the retries, and decides
//     whether one is overdue or cannot succeed. described.go keeps DescribeMirrors responses. sides.go measures how long both clusters
//     were writable. legalstate.go is the table of legal transitions.
//   - Accessors: [Ledger.State], [Ledger.Position], [Ledger.Lag], [Mirrors.RunningFrom], [Mirrors.Failure], [Mirrors.Described],
//     [Ledger.PartWritable], which unlike [Ledger.Writable] is also true of an ordinary topic.
//   - Readers: failover, intent, runner; replication reads Probe and Heard.
//
// # Clients, transactions and groups
//
// A produce request is an [Op] in ClusterPart.Pending from its call until it returns, and is then in Was.Op. A success with acks=all adds
// an [Ack] to ClusterPart.Acked. For a consumer, the ledger keeps its position and the state of the log that last responded to it. A read
// can be compared with that log only if Was.Judgeable is true. Ledger.Txns has the last stored state of each transactional id.
//
// A group has one member, whose node names it. [GroupCommit] is its committed offset on one cluster, with the earlier ones. [GroupReads]
// has the records that it has received on any cluster, and those that it has skipped. Package delivery judges that.
//
//   - Events: the client, coordinator and admin groups; Appended; FetchAnswered to a consumer; BatchPolled.
//   - Files: client.go (producers and consumers), admin.go (admin requests), commits.go (committed offsets), groupevents.go (what package
//     delivery is told), groupreads.go (which skips count), reporttransactions.go (transaction coordinators).
//   - Accessors: [Clients.ReadTo], [Groups.CommittedOffset], [Groups.GroupReads].
//   - Readers: responses, loss, intent, runner; failover and syncing read committed offsets.
//
// # The account of records
//
// [Accounting.Of] gives each record one [Fate] on each cluster that has to serve it. It is the only place that decides what is lost. It
// looks at the cluster's standing log first. If the record is not there, the lists of the next section name the cause. If they do not, the
// partition's book says whether the record was deleted on purpose, and its trail says at which failover it was left behind
// ([mirrorsim/checkers/internal/facts/production]). Otherwise its loss is unexplained. The reports on processors use the same account.
//
//   - Events: Appended, ProduceReturned, TransactionReturned, StartMoved, Compacted, TopicRemoved, Corrupted, NodeSet, and failovers.
//   - Files: the bookkeeper of writes.go keeps the book. production.go decides which clusters have to serve a record, from the timeline of
//     [mirrorsim/checkers/internal/facts/production]. The audit of account.go and absent.go decides the fates, with searchable.go to find a
//     record in a log and availability.go and replicaset.go to tell whether a consumer can reach it. retention.go says whether a record
//     has outlived retention.ms. processorlogs.go shows the account to [mirrorsim/checkers/internal/facts/processing].
//   - Accessors: [Accounting.Of], LossReport.Missing for the records that are gone, and [LossReport.Lossless] for the verdict.
//   - Readers: loss, runner, and the reports in scenarios.
//
// # Failovers and the loss report
//
// [Losses] has a partition's failovers, its active cluster, and a [LossList] for each way to lose a batch. The active cluster is the
// one in production. A [Failover] is recorded
// when STOPPED takes effect, and the batches that the source had and the destination lacks are listed then. Other batches are listed when
// they get their fate. A batch stops counting as lost once the active cluster holds it again.
//
//   - Events: those of the committed history and the mirror state; LogCleaned for retention checks, and with AdminReturned for
//     DeleteRecords.
//   - Files: reportlosses.go records failovers and the active cluster, and losslist.go has the list. report.go builds a [LossReport] from
//     the account, categories.go lists its categories, and reporttext.go prints it.
//     Four files each find special cases. reporttransactions.go: reversed and hanging
//     transactions, and duplicates. deletions.go: records served again after DeleteRecords. orphans.go: keys that compaction left with no
//     value, or with a deleted one. expiredmarkers.go: transactions whose marker was compacted away before a replica copied it.
//   - Accessors: [Ledger.LossReport], [Ledger.LossReports], [Ledger.Lost], [Losses.Accounts].
//   - Readers: loss, runner, and the reports in scenarios.
//
// # Progress
//
// These are computed on demand from the facts above. [Ledger.Quiet] (quiet.go) reports whether all work is done: no request is in flight,
// live ISR members have caught up, and mirrors are in their desired states with no lag. The runner waits for it.
//
// In the liveness phase, [Ledger.Tasks] lists what each partition must achieve, and [Ledger.PendingOf] says why a task is not done yet.
// [Ledger.Pending] combines them. All three ask one type, liveness (liveness.go). It has one function for each property (demands.go),
// whose result is done, pending, or waiting for a named cause (progress.go). waits.go has the waits that follow from the protocol's design,
// and lasting.go those that a faulty broker causes. faultisolation.go finds the partitions that cannot go on, and counts corrupt batches
// (Corrupted events). The readers are checkers/liveness.go and runner.
//
// # Vocabulary
//
//	afflicted     unable to mirror for a reason of its own, such as a corrupt batch at the source
//	alignment     the truncation of a new mirror's log until it matches the source's
//	authority     the cluster in production, also called the active cluster or the cluster in charge
//	boundary      the failover offset: the destination's log end after the stop's truncation, before its first local batch
//	calm          Ledger.Calm: the time of the last change to a node, link, broker registration, controller, leader or ISR
//	consent       a mirror fetch response without a diverging epoch
//	core          the brokers that are up in the liveness phase; the others are down for good
//	cut           a truncation; Shadow.Cuts also counts compactions and refills, which make earlier fetch responses stale too
//	dark          an electable replica that may have lost writes and has not caught up again
//	departure     the offset from which two clusters' logs may differ
//	era           a counter of a partition on a cluster that rises when a run begins or the topic is deleted; it dates local writes
//	excuse        the damage, or documented limit, because of which a failed check is not a violation
//	fate          the reason why a cluster no longer has a batch
//	holder        the broker whose log counts as the cluster's: the newest leader, even if it is down
//	index         an event's number in the history; "the event" in the comment of a uint64 field is this number
//	intent        the desired mirror state
//	marker        a control batch: COMMIT, ABORT, or MIRROR_PID_RESET, which is called the reset
//	orphan        a record that compaction removed because of a newer record or ABORT marker; a mirror then truncated that newer entry
//	owed          Losses.owed: truncated by the active cluster, which must copy it again
//	own, local    written on this cluster, as opposed to mirrored
//	pass          one metadata sync of a mirror
//	position      the LME and last mirrored offset; but Shadow.Position is an index into Shadow.Log, and a consumer's is its next offset
//	run           one period of mirroring, from PREPARING to STOPPED; elsewhere, a whole simulation
//	settled       in a LossList, below every log start offset; in a Shadow, where markers no longer hold back the last stable offset
//	shadow        the ledger's copy of a replica
//	stands        is in a log; the standing log is the cluster's
//	stop          the failover of a partition, from STOPPING to STOPPED
//	thinned       compacted
//	trimmed       below a log start offset
//	turned        a transaction that a stop aborted; it is reported as reversed if its coordinator committed it
//	unmarked      held without the marker that ended its transaction
//	word          an id or value packed into an integer
//
// # Adding a fact
//
// State that only one checker needs belongs in that checker. To add a fact that several readers share:
//
//  1. Add a field to Ledger, Topic, Part, ClusterPart or Shadow. Deleting a topic resets the fields of ClusterPart, unless foldTopicRemoved
//     copies them. Removing a replica resets those of Shadow.
//  2. Update it in the fold for the event's group. Change a Topic only through topicToChange, because clones share topics. If a checker
//     needs the previous value, save it in Was.
//  3. Make [Ledger.Clone] isolate it. Plain values are copied with their struct. Clone a slice or map, or replace it on every change.
//     A slice that is only appended to may be shared if Clone clips its capacity.
//  4. Append it in [Ledger.AppendState] if a later verdict or expectation depends on it. The search merges worlds with equal bytes, so an
//     omitted field can hide a violation. Leave out times and event indexes, which would keep equal states apart.
//  5. If it grows with the log, drop its old entries in forget (past.go).
//
// TestFingerprintHasEveryField in checkers/internal/suitetest fails until the field is appended, or listed with a reason. There,
// clone_test.go tests steps 3 and 5, as does TestClonesAreEqualAndIsolated in scenarios/runner, but only for fields that their histories
// write to. Add a case for the new field.
package ledger
