package protocol

import "strings"

// Preset is a revision: a named set of choices, and where each comes from.
type Preset struct {
	Name    string
	Doc     string
	Base    string   // the revision that it changes; "" when Changes has every decision, in the order of their numbers
	Names   Naming   // what it calls things; a revision with a base has that of its base
	Changes []Change // what it chooses
}

// Change is one choice of a revision.
type Change struct {
	Decision string // the id, such as "D22"
	Token    string
	Mark     Mark
	Reason   string // why, in a sentence; "" where the mark is Said
}

// Mark says how a revision comes to a choice.
type Mark uint8

// The marks of section 12 of the design, and one for what is changed on purpose.
const (
	Said      Mark = iota // the revision's own text says so
	Reading               // the text is silent, and this is the design's reading
	Unasked               // the design chooses nothing, as nothing in this revision asks
	Changed               // it is chosen against the base, for the reason given
	Prototype             // the prototype's code does so; the reason names the class
)

// String is the mark as the table of section 12 prints it: "", "*" or "–". A change has "+", prototype code "†".
func (m Mark) String() string {
	switch m {
	case Reading:
		return "*"
	case Unasked:
		return "–"
	case Changed:
		return "+"
	case Prototype:
		return "†"
	}
	return ""
}

// Basis names what a choice with this mark rests on.
func (m Mark) Basis() string {
	switch m {
	case Reading:
		return "our interpretation"
	case Unasked:
		return "not applicable"
	case Changed:
		return "our change"
	case Prototype:
		return "prototype code"
	}
	return "KIP text"
}

// Revisions are the named sets of choices, each after the one that it is based on. The caller owns the answer.
func Revisions() []Preset {
	older := published("add-remove", "Early KIP-1279 text: a failover truncates to the last stable offset.", addRemove)
	older.Names = OlderNames
	return []Preset{
		older,
		published("start-stop", "Later KIP-1279 text: a failover aborts open transactions.", startStop),
		published("aligned", "The KIP-1279 prototype, as in its development fork, with LOG_ALIGNMENT.", aligned),
		first(),
		hardened(),
	}
}

// presets are the revisions, built once because every protocol and wrong line of a scenario looks one up. They are read-only.
var presets = Revisions()

// Revision is the Config of the revision of that name. The error is an *UnknownError that lists the names.
func Revision(name string) (Config, error) {
	var names []string
	for _, p := range presets {
		if p.Name == name {
			return p.config(), nil
		}
		names = append(names, p.Name)
	}
	return Config{}, &UnknownError{Kind: "revision", Word: name, Want: names}
}

// config is p's choices over those of its base.
func (p Preset) config() Config {
	c := Config{Naming: p.Names, LogAlignment: p.Name == "aligned"}
	for _, base := range presets {
		if p.Base == base.Name {
			c = base.config()
		}
	}
	for _, change := range p.Changes {
		if err := c.Set(change.Decision, change.Token); err != nil {
			panic("protocol: revision " + p.Name + ": " + err.Error()) // a wrong word in this file
		}
	}
	return c
}

// first is the revision for which the built-in test cases are written, and the base of hardened.
func first() Preset {
	return Preset{
		Name: "first",
		Doc:  "Ours: start-stop with fixes for ordinary failover and failback.",
		Base: "start-stop",
		Changes: []Change{
			{"D2", "log", Changed, "With cache, an election or bump during the stop records an epoch that was never mirrored, and the " +
				"failback keeps divergent records."},
			{"D5", "keep-first", Changed, "With overwrite, a stop that runs again records the epoch of its own markers, and the " +
				"failback keeps divergent records."},
			{"D11", "truncate-or-recover", Changed, "With truncate, an offline replica can return with records that the source has " +
				"lost. With fail-or-recover, divergence inside the last common epoch fails the failback. Both miss records hidden by " +
				"compaction or an empty log."},
			{"D12", "source-then-isr-or-all", Changed, "With isr-or-all, MIRRORING starts before divergence inside the last common " +
				"epoch is truncated, and an immediate stop keeps it."},
			{"D15", "fenced-exactly", Changed, "With unconstrained, a consumer sees a batch epoch above the leader epoch and waits for " +
				"newer metadata forever (scenario E2)."},
			{"D16", "leader-epoch", Changed, "With none, a deposed leader's late write can overwrite its successor's (scenario S3)."},
			{"D19", "hw-and-epoch", Changed, "With none or leo, an offset can point past the replicated records, and the group skips " +
				"new ones after a failover (scenario O1). With hw, it can refer to records that the destination never had."},
			{"D20", "checked", Changed, "With unchecked, two mirrors in opposite directions truncate both logs to 0 (scenario F7)."},
			{"D21", "producers-and-transactions", Changed, "With producers, a follower can keep a transaction open that its leader " +
				"never knew about. If it is elected, its last stable offset is stuck."},
			{"D22", "latest-run-or-own", Changed, "With same-name, a failback under another mirror name (scenario F2) or a restarted " +
				"mirror copies everything again. This option needs stop-bump=own-era if the source's log can be replaced."},
			{"D31", "all", Changed, "With no or synced, a group that kept reading on the old source resumes above the truncation point " +
				"and skips records."},
			{"D32", "fenced", Changed, "With stops, a commit in flight during the failover can rewind a group that has moved to the " +
				"destination."},
			{"D33", "newest", Changed, "With out-of-range, a fetcher whose last epoch is above all of its leader's repeats the same " +
				"fetch forever."},
			{"D41", "realign", Changed, "With fetch-only, a replica that missed alignment can return with different records in the " +
				"same epoch (scenario K4)."},
			{"D44", "log-start", Changed, "With none, a group's offset can be out of range on the destination, and its reset policy " +
				"can skip every record."},
			{"D46", "stopping", Changed, "With illegal, a partition that is stopped before it starts mirroring stays read-only " +
				"forever."},
			{"D49", "fail-over-records", Changed, "With minus-one, starting a mirror deletes local records that were never mirrored. " +
				"The cost is that a failback after DeleteMirror is refused too."},
			{"D52", "forget", Changed, "With keep, a leader that has truncated can raise the high watermark over records that its " +
				"followers lack."},
			{"D55", "no-overlap", Changed, "With below-start, a follower keeps records and open transactions that its leader " +
				"discarded."},
			{"D56", "fenced", Changed, "With unchecked, a broker that missed a topic's deletion counts as a replica of the new topic."},
			{"D65", "skip-copies", Changed, "With any, two clusters whose patterns match one topic mirror each other, and neither is " +
				"writable."},
			{"D66", "before-mirroring", Changed, "With periodic, a topic that fails over before the first sync never gets the source's " +
				"configs."},
			{"D61", "drop", Changed, "With keep, a failback can retain records that the new source never had, hidden below its log start offset."},
			{"D62", "keep-log", Changed, "With no-lme, a partition that exists only on the destination is treated as a new, empty mirror."},
			{"D63", "recheck", Changed, "With none, a sync in progress can change a topic after its failover, or restore an outdated config."},
			{"D67", "isr", Changed, "With none, an ISR member that missed the truncation can be elected, and its committed records " +
				"differ from those that the old leader appended in their place."},
			{"D68", "drop", Changed, "With keep, an election during a stop that is taken back leaves mirrored records without an " +
				"entry in the leader epoch cache."},
			{"D74", "safe", Changed, "With kafka, a replica that was moved away and back can be elected with an empty log, and a config " +
				"change can leave a partition without any electable replica."},
			{"D80", "at-marker", Changed, "With kafka, a replica or mirror that has caught up in bulk can serve aborted records to " +
				"read_committed consumers."},
		},
	}
}

// hardened is the revision under which every property is to hold within the fault budget.
func hardened() Preset {
	return Preset{
		Name: "hardened",
		Doc:  "Ours: first with further fixes, meant to satisfy every property within the fault model.",
		Base: "first",
		Changes: []Change{
			{"D1", "epoch-and-offset", Changed, "A second safeguard next to divergence=truncate-or-recover. With epoch alone, an old " +
				"source whose log start offset has passed the failover offset can miss records."},
			{"D5", "keep-longest", Changed, "With keep-first, a later leader that mirrored further keeps too low an offset, and the " +
				"failback truncates records that both sides have."},
			{"D7", "own-era", Changed, "With above-log, two clusters can write different records in the same leader epoch, which " +
				"hides the divergence."},
			{"D9", "own-range", Changed, "With keep-and-reset, a producer that keeps its id across a failover can collide with a new " +
				"one, whose batch is then acknowledged as a duplicate."},
			{"D37", "create-above", Changed, "With create, a topic that is deleted and mirrored again restarts at epoch 0 under its " +
				"old id. Clients that saw a higher epoch wait forever."},
			{"D21", "producers-and-abort", Changed, "With producers-and-transactions, a replica that has an aborted batch but not its " +
				"marker shows the batch to read_committed consumers."},
			{"D47", "all-numbered", Changed, "With error, a retried start can undo a stop that was accepted in between, and truncate the " +
				"promoted cluster. With numbered, a duplicate of a stop by pattern or of CreateMirror can take effect later."},
			{"D40", "hw", Changed, "With leo, a stop that runs again on a leader with a shorter log keeps an offset that this leader " +
				"never mirrored."},
			{"D71", "keep-transactions", Changed, "With abort-transactions, a start that is refused or taken back aborts committed " +
				"transactions, or leaves them open."},
			{"D16", "compare-and-set", Changed, "With leader-epoch, a leader's delayed or duplicated write can overwrite its own later one."},
			{"D54", "barrier", Changed, "With committed, a deposed coordinator can return an old LME or miss an active reverse mirror."},
			{"D31", "all-and-fence", Changed, "With all, an early stop or a sync in flight can leave a group offset above the log end, " +
				"and the group skips new records."},
			{"D72", "stored", Changed, "With per-fetcher, a mirror can follow a deposed source leader with a shorter log, and truncate " +
				"records that both clusters had committed."},
			{"D76", "divergence", Changed, "With lme, an LME that is older than the divergence truncates records that both clusters " +
				"have, and a failover before they are copied again loses them."},
			{"D11", "refill-first", Changed, "With truncate-or-recover, a failback truncates shared records to refill a compaction gap, " +
				"and a failover before they are copied again loses them."},
			{"D77", "between", Changed, "With across, both clusters can compact a key in favour of their own newer value. A failback " +
				"truncates one of these, and a failover before the other is copied leaves the key without a value."},
			{"D62", "confirm", Changed, "With keep-log, a mirror takes a new topic for deleted and stops, if no source broker has " +
				"heard of it yet. A stale response to the LME lookup also lets it truncate shared records to match a deposed leader."},
			{"D63", "versioned", Changed, "With recheck, a restart, a coordinator move or a delayed write lets the sync restore a revoked " +
				"ACL, an old config or an old group offset."},
			{"D66", "even-if-paused", Changed, "With before-mirroring, a topic that is paused before its alignment is promoted without " +
				"the source's configs."},
			{"D61", "drop-transactions", Changed, "With drop, a source that restarts its log where the copy ends leaves the copy " +
				"with a transaction that no marker will end."},
			{"D55", "any-topic", Changed, "With no-overlap, a follower whose log is empty can keep a transaction open that its leader " +
				"has truncated."},
			{"D82", "new-epoch", Changed, "With kafka, a late AlterPartition request can add a follower to the ISR that lacks " +
				"acknowledged records."},
			{"D83", "synced", Changed, "With cached, a mirror keeps fetching from a source leader that has lost its controller. It " +
				"reports no lag, and a failover loses everything that the new leader has accepted."},
			{"D15", "fenced", Changed, asAligned},
			{"D68", "truncate", Changed, asAligned},
			{"D38", "ignore", Changed, asAligned},
			{"D51", "mirroring-or-paused", Changed, asAligned},
			{"D57", "first-error", Changed, asAligned},
			{"D58", "wait", Changed, asAligned},
			{"D60", "local-leader", Changed, asAligned},
			{"D64", "consecutive", Changed, asAligned},
			{"D70", "live-replicas", Changed, asAligned},
			{"D79", "keep-newest", Changed, "With source, a standby cannot have a shorter retention than production. With own, it empties " +
				"its log, which divergence=refill-first then copies again at every check."},
		},
	}
}

// asAligned is the reason where hardened prefers the prototype's choice to that of first.
const asAligned = "As in aligned, because no known scenario needs a change."

// column is which revision of the table.
type column int

const (
	addRemove column = iota
	startStop
	aligned
)

// published is one column of the table of section 12 of the design.
func published(name, doc string, at column) Preset {
	p := Preset{Name: name, Doc: doc}
	for _, row := range table {
		p.Changes = append(p.Changes, row.change(at))
	}
	return p
}

// row is one row of the table: a token for each column. A token that ends in "*" is a reading of the design where the
// text is silent. One that ends in "–" stands where the design has a dash, and why says why nothing asks there.
type row struct {
	id     string
	tokens [3]string
	why    string
	code   string // where the prototype makes the choice whose token ends in "†"
}

func choose(id, addRemove, startStop, aligned string) row {
	return row{id: id, tokens: [3]string{addRemove, startStop, aligned}}
}

func unasked(why string, r row) row {
	r.why = why
	return r
}

// in names the class or method of the prototype that a choice comes from.
func (r row) in(code string) row {
	r.code = code
	return r
}

func (r row) change(at column) Change {
	token := r.tokens[at]
	if word, ok := strings.CutSuffix(token, Reading.String()); ok {
		return Change{r.id, word, Reading, "Not settled by the KIP text or prototype code that we checked."}
	}
	if word, ok := strings.CutSuffix(token, Unasked.String()); ok {
		return Change{r.id, word, Unasked, r.why}
	}
	if word, ok := strings.CutSuffix(token, Prototype.String()); ok {
		return Change{r.id, word, Prototype, r.code}
	}
	return Change{r.id, token, Said, ""}
}

// table is section 12 of the design: what add-remove, start-stop and aligned choose. A dash takes the token of the
// neighbouring column, which is never asked for.
var table = []row{
	choose("D1", "epoch", "epoch", "epoch-and-offset†").in("MirrorMetadataManager.handleStopping"),
	choose("D2", "log*", "cache†", "cache†").
		in("MirrorCoordinator.collectAndUpdateLastMirrorEpochs, later MirrorMetadataManager.handleStopping"),
	choose("D3", "fetchers,bump,transactions,record,reset", "fetchers,record,bump,transactions,reset",
		"fetchers,record,bump,transactions,reset"),
	choose("D4", "truncate-to-lso", "abort", "abort"),
	choose("D5", "overwrite*", "overwrite*", "overwrite†").in("MirrorMetadataManager.handleStopping"),
	choose("D6", "await*", "await", "fire-and-forget†").in("MirrorMetadataManager.handleStopping"),
	choose("D7", "above-log", "above-log", "if-not-above†").in("MirrorMetadataManager.handleStopping"),
	choose("D8", "preserve", "preserve", "preserve"),
	choose("D9", "keep-and-reset", "keep-and-reset", "keep-and-reset"),
	choose("D10", "hw*", "hw*", "hw†").in("RemoteLeaderEndPoint.buildFetch, July 2026"),
	choose("D11", "truncate", "truncate*", "fail-or-recover†").in("AbstractFetcherThread.maybeTruncateToEpochEndOffsets"),
	choose("D12", "isr-or-all", "isr-or-all*", "isr-or-all"),
	choose("D13", "retry*", "retry*", "retry†").in("MirrorMetadataManager.handleLogAlignment"),
	choose("D14", "keep-all", "keep-all*", "cut-all†").in("ReplicaManager.maybeTruncateForLeaderEpoch, July 2026"),
	choose("D15", "unconstrained*", "unconstrained*", "fenced†").in("MirrorFetcherThread.validateLeaderEpoch"),
	choose("D16", "leader-epoch-equal*", "none*", "leader-and-state-epoch†").in("MirrorMetadataManager.prepareStateWrites"),
	choose("D17", "persist-first*", "persist-first*", "persist-first†").in("MirrorMetadataManager.transitionTo"),
	choose("D18", "mirroring", "any*", "mirroring-or-paused†").in("MirrorMetadataManager.validateStopMirrorStates"),
	choose("D19", "none*", "none*", "local-leo†").in("MirrorSourceSyncer.resolvePartitionLogInfo"),
	choose("D20", "unchecked*", "unchecked*", "direct†").in("MirrorMetadataManager.hasMirrorLoop"),
	choose("D21", "producers", "producers", "producers"),
	choose("D22", "same-name*", "same-name*", "max†").in("KafkaApis, in DescribeClusterMirrors, July 2026"),
	choose("D23", "retry*", "retry*", "ignore†").in("MirrorMetadataManager.abortOngoingTransactions"),
	choose("D24", "stop*", "stop*", "fail†").in("MirrorSourceSyncer.maybeFailDeletedTopics"),
	choose("D25", "refuse*", "refuse", "refuse†").in("MirrorMetadataManager.validatePauseMirrorStates"),
	choose("D26", "read-only*", "read-only*", "read-only†").in("ReplicaManager.validateReadOnlyTopic, July 2026"),
	choose("D27", "after-reset", "after-reset", "after-reset"),
	choose("D28", "metadata*", "metadata*", "metadata†").in("MirrorMetadataManager.maybeCompletePendingEpochBumps"),
	choose("D29", "after-commit*", "after-commit*", "after-commit†").in("ClusterMirrorCoordinatorService, through CoordinatorRuntime"),
	choose("D30", "leo*", "leo*", "leo†").in("Partition.maybeCompleteReplicaConvergence"),
	choose("D31", "no*", "no*", "no†").in("MirrorMetadataManager.handleLogAlignment"),
	choose("D32", "stops*", "stops*", "stops†").in("MirrorSourceSyncer.syncGroupOffsets"),
	choose("D33", "out-of-range*", "out-of-range*", "out-of-range†").in("Partition.readRecords, July 2026"),
	choose("D34", "epoch-start*", "epoch-start*", "last-epoch†").in("Partition.isFollowerInSync"),
	choose("D35", "accept*", "accept*", "accept†").in("ProducerAppendInfo.checkSequence, July 2026"),
	choose("D36", "failed*", "failed*", "failed†").in("MirrorMetadataManager.handleFailed"),
	choose("D37", "refuse", "create*", "create†").in("MirrorMetadataManager.validateStartMirrorStates"),
	choose("D38", "error*", "error*", "ignore†").in("MirrorMetadataManager.prepareStateWrites"),
	choose("D39", "as-state*", "as-state*", "none†").in("ClusterMirrorCoordinatorShard.writeLastMirrorPositions"),
	unasked("This revision records no offset.",
		choose("D40", "leo–", "leo–", "leo†").in("MirrorMetadataManager.handleStopping")),
	choose("D41", "fetch-only*", "fetch-only*", "fetch-only†").in("Partition.maybeCompleteTruncation"),
	choose("D42", "error*", "error*", "error†").in("ClusterMirrorCoordinatorService, through CoordinatorRuntime"),
	choose("D43", "floored*", "floored*", "floored†").in("MirrorFetcherThread.partitionLag"),
	choose("D44", "none*", "none*", "log-start†").in("MirrorSourceSyncer.resolvePartitionLogInfo"),
	choose("D45", "at-least*", "at-least*", "at-least†").in("MirrorMetadataManager.maybeCompletePendingEpochBumps"),
	choose("D46", "illegal*", "illegal*", "illegal†").in("MirrorPartitionMetadata.isValidStateTransition"),
	choose("D47", "error", "error", "invalid-state†").in("MirrorMetadataManager.validateMirrorStates"),
	choose("D48", "actual*", "actual*", "actual†").in("MirrorMetadataManager.validateMirrorStates"),
	choose("D49", "minus-one", "minus-one*", "minus-one"),
	unasked("This revision does not truncate during a stop.",
		choose("D50", "at-once*", "at-once–", "at-once–")),
	unasked("This revision has no stop by pattern.",
		choose("D51", "mirroring–", "mirroring", "mirroring-or-paused†").in("ConfigurationControlManager.stopExcludedTopics, July 2026")),
	choose("D52", "keep*", "keep*", "keep†").in("Partition.maybeIncrementLeaderHW and checkEnoughReplicasReachOffset"),
	choose("D53", "again*", "again*", "again†").in("MirrorMetadataManager.handleStopping"),
	choose("D54", "committed*", "committed*", "committed†").in("MirrorMetadataManager.validateMirrorStates"),
	choose("D55", "below-start*", "below-start*", "below-start†").in("AbstractFetcherThread.fetchOffsetAndTruncate, July 2026"),
	choose("D56", "unchecked*", "unchecked*", "unchecked†").in("ReplicationControlManager.createMirrorTopic, July 2026"),
	choose("D57", "after-timeout*", "after-timeout*", "first-error†").in("AbstractFetcherThread"),
	choose("D58", "ignore*", "ignore*", "wait†").in("Partition.maybeCompleteTruncation"),
	choose("D59", "at-once*", "at-once*", "after-retry†").in("MirrorMetadataManager.applyStateTransition"),
	choose("D60", "all-leaders*", "all-leaders*", "local-leader†").in("MirrorMetadataManager"),
	choose("D61", "keep*", "keep*", "keep†").in("MirrorFetcherThread.truncate"),
	choose("D62", "no-lme*", "no-lme*", "no-lme†").in("MirrorMetadataManager.handleLogAlignment"),
	choose("D63", "none*", "none*", "none†").in("MirrorSourceSyncer"),
	choose("D64", "since-alignment*", "since-alignment*", "consecutive†").
		in("MirrorPartitionMetadata; the limit of 20 is from a version proposed to Apache Kafka"),
	choose("D65", "any*", "any*", "any†").in("MirrorMetadataManager.discoverTopicsByPattern, July 2026"),
	choose("D66", "periodic", "periodic", "periodic"),
	choose("D67", "none*", "none*", "none†").in("MirrorMetadataManager.handleStopping"),
	choose("D68", "keep*", "keep*", "truncate†").in("AbstractFetcherThread.partitionFetchState, July 2026"),
	choose("D69", "skip*", "skip*", "skip†").in("MirrorSourceSyncer.doSyncSourceTopicMetadata and syncTopicConfigs"),
	choose("D70", "leader*", "leader*", "live-replicas†").in("Partition.lowWatermarkIfLeader"),
	choose("D71", "abort-transactions*", "abort-transactions*", "abort-transactions*"),
	choose("D72", "per-fetcher*", "per-fetcher*", "per-fetcher†").in("MirrorMetadataManager.updateSourceLeader, July 2026"),
	choose("D73", "included*", "included*", "replace-all†").in("MirrorSourceSyncer.syncAcls and detectAclChanges"),
	choose("D74", "kafka*", "kafka*", "kafka†").in("PartitionChangeBuilder and ReplicationControlManager.removeTopicElrs, Kafka 4.4.0"),
	choose("D75", "none*", "none*", "none*"),
	choose("D76", "lme", "lme", "lme†").in("ReplicaManager.maybeTruncateForLeaderEpoch, July 2026"),
	choose("D77", "across*", "across*", "across*"),
	choose("D78", "while-mirroring*", "while-mirroring*", "any-state†").in("MirrorMetadataManager.applyStateTransition"),
	choose("D79", "source*", "source*", "own†").in("LogManager.cleanupLogs, July 2026"),
	choose("D80", "kafka*", "kafka*", "kafka†").in("ProducerStateManager.lastStableOffset, Kafka 4.4.0"),
	choose("D81", "abort*", "abort*", "block-stop†").in("UnifiedLog.buildEndTransactionRecords, July 2026"),
	choose("D82", "kafka*", "kafka*", "kafka†").in("ReplicationControlManager.validateAlterPartitionData, Kafka 4.4.0"),
	choose("D83", "cached*", "cached*", "cached†").in("MirrorMetadataManager.updateSourceLeader, July 2026"),
	choose("D84", "per-broker*", "per-broker*", "all-brokers†").in("MirrorSourceSyncer.listSourceGroupIds"),
}
