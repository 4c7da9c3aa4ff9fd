package leader

import "mirrorsim/model/kip1279"

// Input is one thing that has happened, and the partition as it is now. Each [Kind] says which of the other fields it sets.
type Input struct {
	// Kind is Elected, Changed, or the kind of the request that this input replies to.
	Kind Kind `json:"kind"`
	// View is the partition as it is now. Every input has it.
	View View `json:"view"`

	// Config is the broker's configuration.
	Config *Config `json:"config,omitzero"`
	// Record is the state that the coordinator has stored.
	Record *Record `json:"record,omitzero"`
	// LME is the last mirrored epoch and offset. It is nil if none is stored. An epoch and offset of -1 is a stored value:
	// nothing was mirrored.
	LME *kip1279.LME `json:"lme,omitzero"`
	// LMERun is the Run under which LME was stored. An LME of an earlier run says nothing about the current stop.
	LMERun int32 `json:"lmeRun,omitzero"`
	// SourceEpoch is the source's leader epoch.
	SourceEpoch int32 `json:"sourceEpoch,omitzero"`
	// SourceNumber is the source's ClusterNumber, or 0 if the source does not support mirroring.
	SourceNumber uint8 `json:"sourceNumber,omitzero"`
	// Fetched is the source's response to a fetch.
	Fetched *Fetched `json:"fetched,omitzero"`
	// Removed says that a truncation has lowered the log end offset.
	Removed bool `json:"removed,omitzero"`

	// Rejected says that a write had no effect. For the coordinator, another write came first. That can be an earlier attempt of the same
	// request, so only ReadState can tell what is stored.
	Rejected bool `json:"rejected,omitzero"`
	// Error is TimedOut, or Kafka's error code from a source broker that does not lead the partition in the expected epoch. The source's
	// leader has to be found again. OFFSET_OUT_OF_RANGE is not an Error; see Fetched.
	Error kip1279.Code `json:"error,omitzero"`
	// Failure says that the host has given up on the request.
	Failure Reason `json:"failure,omitzero"`
}

// TimedOut is the Error of a fetch that got no response.
const TimedOut kip1279.Code = "REQUEST_TIMED_OUT"

// View is the partition at the start of a Step. It shows the effect of every earlier command that changes the log.
type View struct {
	// Desired is the operator's request. It is never kip1279.NotMirrored.
	Desired kip1279.Desired `json:"desired"`
	// LeaderEpoch is the partition's leader epoch in this broker's metadata.
	LeaderEpoch int32 `json:"leaderEpoch"`
	// Recovery rises with each RecoverMirrorTopics request.
	Recovery int32 `json:"recovery,omitzero"`
	// Unclean is the topic's mirror.unclean.leader.election.enable.
	Unclean bool `json:"unclean,omitzero"`
	// Tiered is the topic's remote.storage.enable. A mirror does not support tiered storage.
	Tiered bool `json:"tiered,omitzero"`

	// Replication is the conditions that hold. They can change without an input; use Await.
	Replication Replication `json:"replication"`
	// Log is the bounds and the epoch cache of the leader's log.
	Log kip1279.Log `json:"log"`
	// LastStable is the last stable offset (LSO): the high watermark, or the start of the first transaction whose marker is not below it.
	LastStable int64 `json:"lastStableOffset,omitzero"`
	// Tail is the log's last data batch and every control batch after it, or the whole log if it has no data. It is empty only if the log
	// has no batch. It is enough for the rules of a stop.
	Tail []kip1279.Batch `json:"tail,omitzero"`
	// Open lists the transactions that have no marker in the log.
	Open []kip1279.OpenTransaction `json:"open,omitzero"`
}

// Replication is a set of conditions on the partition's replicas: those that hold, or those to wait for.
type Replication struct {
	// Committed says that the high watermark is at the log end.
	Committed bool `json:"committed,omitzero"`
	// MinISR says that the ISR meets min.insync.replicas.
	MinISR bool `json:"minIsr,omitzero"`
	// ISRFetched says that every ISR member has fetched since the election and has followed the last truncation. Before that the log must
	// not grow, or a follower could miss the truncation. It always holds in the revisions that have no such wait.
	ISRFetched bool `json:"isrFetched,omitzero"`
	// ISRTruncated says that every ISR member has followed the last truncation.
	ISRTruncated bool `json:"isrTruncated,omitzero"`
	// AllTruncated says that every replica has followed the last truncation, even one that is out of sync. It does not hold while a
	// replica is offline.
	AllTruncated bool `json:"allTruncated,omitzero"`
}

// Meets reports whether every condition of want holds in r.
func (r Replication) Meets(want Replication) bool {
	return (r.Committed || !want.Committed) &&
		(r.MinISR || !want.MinISR) &&
		(r.ISRFetched || !want.ISRFetched) &&
		(r.ISRTruncated || !want.ISRTruncated) &&
		(r.AllTruncated || !want.AllTruncated)
}

// Config is what a Machine is told once, when it is elected.
type Config struct {
	// Revision names the protocol that the rest of the cluster runs: add-remove, start-stop, aligned or hardened.
	Revision string `json:"revision"`
	// Node is the broker's number in the simulation, unique across clusters. With Topic and Partition, it identifies the Machine in logs.
	Node int32 `json:"node"`
	// Topic is the topic's name.
	Topic string `json:"topic"`
	// Partition is the partition's index.
	Partition int32 `json:"partition"`
	// ClusterNumber is a number from 1 to 16 that selects the cluster's range of leader epochs. The rules of a stop take one less.
	ClusterNumber uint8 `json:"clusterNumber"`
	// RetryMillis is the delay before the first retry of a FAILED partition. It doubles with each failure, up to RetryMaxMillis.
	RetryMillis int64 `json:"retryMillis"`
	// RetryMaxMillis is the longest delay before a retry.
	RetryMaxMillis int64 `json:"retryMaxMillis"`
	// RetryAttempts is how many consecutive failures are retried without the operator.
	RetryAttempts int64 `json:"retryAttempts"`
}

// Fetched is the source's response to a fetch, without the records. Pass it to kip1279.FetchRules.OnFetch.
type Fetched struct {
	kip1279.FetchResponse
	// CreatedAt identifies the incarnation of the source's topic. It is higher once the topic has been deleted and created again under the
	// same id, and 0 if the source does not report it.
	CreatedAt int64 `json:"createdAt,omitzero"`
	// Batches is the headers of the batches, oldest first. It is empty if the response is out of range or diverges.
	Batches []kip1279.Batch `json:"batches,omitzero"`
}
