package review

import (
	"cmp"
	"slices"
	"strings"

	"mirrorsim/model/wire"
	"mirrorsim/scenarios/format"
)

// stepKind tells apart the steps for which one error code needs different remedies.
type stepKind uint8

const (
	anyStep stepKind = iota
	startStep
	stopStep
	pauseStep
	resumeStep
	recoverStep
	describeStep
	createMirrorStep
	deleteMirrorStep
	createTopicsStep
	createPartitionsStep
	deleteTopicsStep
	deleteRecordsStep
	resetOffsetStep
)

var kindOfRequest = map[format.Request]stepKind{
	format.StartTopics:   startStep,
	format.StopTopics:    stopStep,
	format.PauseTopics:   pauseStep,
	format.ResumeTopics:  resumeStep,
	format.RecoverTopics: recoverStep,
}

// kindOfStep returns anyStep for a step that has no remedies of its own.
func kindOfStep(a format.Act) stepKind {
	switch a := a.(type) {
	case *format.Operate:
		return kindOfRequest[a.Request]
	case *format.Describe:
		return describeStep
	case *format.CreateMirror:
		return createMirrorStep
	case *format.DeleteMirror:
		return deleteMirrorStep
	case *format.CreateTopics:
		return createTopicsStep
	case *format.CreatePartitions:
		return createPartitionsStep
	case *format.DeleteTopics:
		return deleteTopicsStep
	case *format.DeleteRecords:
		return deleteRecordsStep
	case *format.ResetOffset, *format.ResetOffsetWithEpoch:
		return resetOffsetStep
	}
	return anyStep
}

// refusedStep is a kind of step together with the error that it got.
type refusedStep struct {
	code wire.Code
	kind stepKind
}

// Clauses that several remedies share.
const (
	awaitState     = "wait for the state that it needs with `until`"
	startDiscards  = "a start discards what was written only to the destination"
	stopPromotes   = "the copy is then promoted, and " + costOfAStop
	startItFirst   = "`start` the topic in this mirror first, if its copy is not on that cluster yet"
	nameItsMirror  = "name the mirror that has the topic, or `start` it in this one first (" + startDiscards + ")"
	awaitIfRunning = "if this mirror is running the topic, " + awaitState + ", after a `recover` if it is FAILED for good"
	emptyTheMirror = "first `stop` each topic that it still mirrors (" + costOfAStop + "), and add `until writable` for all its topics " +
		"(on the July 2026 prototype, deleting the mirror then makes those topics read-only)"
	endBeforeFence = "end the transaction before it times out or another producer takes its transactional id"
)

// transientCodes are the errors that end by themselves once the cluster has recovered or caught up.
var transientCodes = []wire.Code{
	wire.NotLeaderOrFollower,
	wire.LeaderNotAvailable,
	wire.NotEnoughReplicas,
	wire.NotEnoughReplicasAfterAppend,
	wire.ConcurrentTransactions,
}

// refusalRemedies has the remedies for the errors that a wait alone may not cure. An entry for anyStep holds for every kind of step that
// can get the code and has no entry of its own. A remedy states its condition if the code has several causes, and its cost if it can
// lose records.
var refusalRemedies = map[refusedStep]string{
	// Mirrors.
	{wire.InvalidClusterMirrorName, anyStep}: "use a legal topic name for the mirror, " +
		"without the suffix `.paused`, `.stopped` or `.removed`",
	{wire.ClusterMirrorAlreadyExists, anyStep}:         "remove this step, or declare the mirror `absent` if this step is to create it",
	{wire.UnknownClusterMirror, anyStep}:               "`create` the mirror first (its include= starts topics, and " + startDiscards + ")",
	{wire.UnknownClusterMirror, deleteMirrorStep}:      "remove this step, because the mirror does not exist at that point",
	{wire.ClusterMirrorNotEmpty, anyStep}:              emptyTheMirror,
	{wire.InvalidClusterMirrorState, deleteMirrorStep}: emptyTheMirror,

	// Patterns.
	{wire.UnsupportedVersion, stopStep}:     "name the topics, because this protocol has no stop by pattern (" + costOfAStop + ")",
	{wire.InvalidRequest, createMirrorStep}: "correct the pattern that is not valid",
	{wire.InvalidRequest, startStep}: "if the mirror excludes the topic, as it does after a stop by pattern, " +
		"first change its exclude= with `config` (" + startDiscards + ")",

	// The identity of a mirrored topic.
	{wire.InconsistentTopicId, anyStep}: "the destination has another topic of that name, " +
		"so leave the topic out, or delete that one first (which loses its records)",
	{wire.TopicAlreadyInClusterMirror, anyStep}: "leave the topic out if a mirror is running it, " +
		"or start it in the mirror that stopped it (" + startDiscards + ")",
	{wire.TopicNotInClusterMirror, anyStep}: nameItsMirror,

	// A mirror request for a topic that is missing. Creating it on the destination would give it another topic id.
	{wire.UnknownTopicOrPartition, startStep}: "create the topic on the source first, " +
		"and declare its copy with `id-of=` if this protocol's start creates none",
	{wire.UnknownTopicOrPartition, stopStep}:     startItFirst,
	{wire.UnknownTopicOrPartition, pauseStep}:    startItFirst,
	{wire.UnknownTopicOrPartition, resumeStep}:   startItFirst,
	{wire.UnknownTopicOrPartition, recoverStep}:  startItFirst,
	{wire.UnknownTopicOrPartition, describeStep}: startItFirst,

	// The desired state of a mirrored topic.
	{wire.MirrorTopicNotStopped, startStep}:    "the topic is paused, so use `resume`",
	{wire.MirrorTopicAlreadyPaused, pauseStep}: "leave the topic out, because it is already paused",
	{wire.MirrorTopicAlreadyPaused, stopStep}:  "`resume` the topic first, and let it reach MIRRORING (" + costOfAStop + ")",
	{wire.MirrorTopicBeingStopped, anyStep}:    "the topic is stopped, so leave it out, or pause it before its stop",
	{wire.MirrorTopicNotPaused, anyStep}:       "leave the topic out, or use `start` if it is stopped (" + startDiscards + ")",

	// INVALID_CLUSTER_MIRROR_STATE does not say whether the request came too early or can never succeed.
	{wire.InvalidClusterMirrorState, startStep}: "leave out a topic that is mirroring, `resume` one that is paused, " +
		"and put `until writable` after a stop (" + startDiscards + ")",
	{wire.InvalidClusterMirrorState, stopStep}:    awaitIfRunning + " (" + costOfAStop + "); otherwise " + nameItsMirror,
	{wire.InvalidClusterMirrorState, pauseStep}:   awaitIfRunning + "; otherwise leave the topic out",
	{wire.InvalidClusterMirrorState, resumeStep}:  "leave out a topic that this mirror has not paused, and let a pause reach PAUSED first",
	{wire.InvalidClusterMirrorState, recoverStep}: "leave the topic out, or put this step where one of its partitions is FAILED",

	// Changes to a read-only copy.
	{wire.ReadOnlyTopic, anyStep}: "put `until writable` before it if the topic is being stopped, and otherwise write to the source",
	{wire.MirrorTopicNotStopped, deleteTopicsStep}: "the topic must be stopped first, so put a `stop` before it " +
		"(" + stopPromotes + "; the deletion then loses the copy's records)",
	{wire.MirrorTopicNotStopped, deleteRecordsStep}: "the topic must be STOPPED first, so put this step after its `stop` and " +
		"`until writable` (" + stopPromotes + ")",
	{wire.MirrorTopicNotStopped, createPartitionsStep}: "add the partitions on the source, from which a running mirror copies them",

	// Topics and partitions.
	{wire.UnknownTopicOrPartition, anyStep}:     "declare or create the topic on that cluster first",
	{wire.TopicAlreadyExists, createTopicsStep}: "leave the topic out, because that cluster already has it",
	{wire.InvalidPartitions, anyStep}:           "ask for more partitions than the topic has, or leave the topic out",
	{wire.InvalidConfig, anyStep}:               "use a config that clients may set",
	{wire.ElectionNotNeeded, anyStep}:           "name a broker that is not the leader, or remove this step",
	{wire.EligibleLeadersNotAvailable, anyStep}: "elect another replica that is up and, for a clean election, in the ISR",
	{wire.OffsetOutOfRange, deleteRecordsStep}: "use an offset that is not above the high watermark on that cluster " +
		"(every record below it is deleted, even one written after a failover)",
	{wire.PolicyViolation, deleteRecordsStep}: "set cleanup.policy=compact,delete first (retention can then delete records too)",

	// Groups and transactions.
	{wire.UnknownMemberId, resetOffsetStep}:  "the group still has a member on that cluster, so put a `leave` before it",
	{wire.ProducerFenced, anyStep}:           endBeforeFence,
	{wire.InvalidProducerEpoch, anyStep}:     endBeforeFence,
	{wire.InvalidProducerIdMapping, anyStep}: "end the transaction on the cluster where it began, before the producer uses another one",
	{wire.InvalidTxnState, anyStep}:          "end the transaction on the cluster where it began, after its writes and before it times out",
}

// remedyForRefusal returns how a step can avoid an error. It returns "" if no remedy is known to hold.
func remedyForRefusal(a format.Act, code wire.Code) string {
	if slices.Contains(transientCodes, code) {
		return awaitState
	}
	if topic := internalTopicStartedBy(a); topic != "" && code == wire.InconsistentTopicId {
		return "leave out " + topic + ", because each cluster has its own internal topics"
	}
	return cmp.Or(refusalRemedies[refusedStep{code, kindOfStep(a)}], refusalRemedies[refusedStep{code, anyStep}])
}

// internalTopicStartedBy returns the first internal topic that a start names, or "". Kafka's own topics all begin with two underscores,
// including those that the model lacks. No remedy may advise deleting one.
func internalTopicStartedBy(a format.Act) string {
	if start, ok := a.(*format.Operate); ok && start.Request == format.StartTopics {
		for _, topic := range start.Topics {
			if strings.HasPrefix(topic, "__") {
				return topic
			}
		}
	}
	return ""
}
