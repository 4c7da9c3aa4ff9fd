package ledger

import (
	"mirrorsim/model/event"
	"mirrorsim/model/record"
)

// Change is what the last event has changed. [Ledger.Fold] resets it for each event, so a field that the event has not set is zero.
type Change struct {
	Was Previous

	// Cut has the log entries that a Truncated or Recovered event has removed. A log that restarts empty loses the entries below its new end
	// too. After a Compacted or Refilled event, it has the entries as they were before.
	Cut []Entry
	// Missing has the committed batches that the event has shown to be lost: unexplained, or acknowledged and removed by a fault.
	// An election or a change of a log can show that. The records that a failover or failback costs are in [LossReport] instead.
	Missing []MissingBatch
	// Transitions has the StateStored events whose mirror states have taken effect with the event. Read each with
	// typed.AsStateStored.
	Transitions []event.Event

	// Expired says that a leader has moved its log start offset only past records that were older than its cluster's retention.ms.
	Expired bool
	// ExpiredEarly narrows Expired: the leader's cluster was promoted without a config of its source that keeps one of the records.
	ExpiredEarly bool

	// These describe a truncation.
	cutInGap    bool  // it begins with a batch from which compaction had removed something
	cleanedTo   int64 // with cutInGap, how far the cleaner had read
	endedInGap  bool  // compaction had removed the last batch of the log
	startBefore int64 // the log start offset before it
}

// resetChange empties c, and keeps the memory of its lists.
func (c *Change) resetChange() { *c = Change{Missing: c.Missing[:0], Transitions: c.Transitions[:0]} }

// Previous has values from before an event. Each comment names the kinds of event that set the field.
type Previous struct {
	End         int64 // Appended, Truncated, Recovered: the log end offset
	HW          int64 // HighWatermark: the high watermark
	Epoch       Epoch // EpochAdded: the newest entry of the leader epoch cache, or NoEpoch if the event rebuilds or repeats one
	LeaderEpoch int32 // PartitionChanged: the leader epoch
	FirstOwn    bool  // Appended: the broker had written no batch of its own since the stop

	Op     Op   // ProduceReturned: the request that it completes; ProduceSent: the request that it retries
	Closed bool // ProduceReturned: that request was pending

	Next      int64  // ConsumerRead: the consumer's position, or -1 if that is unknown
	Judgeable bool   // ConsumerRead: the log that responded has not been truncated since, so the next fields are set
	High      int64  // ConsumerRead: the high watermark of that log when it responded
	Stable    int64  // ConsumerRead: its last stable offset then
	Isolated  bool   // ConsumerRead: the range that was read has transactional batches
	Digest    uint64 // ConsumerRead: of the batches that the consumer should have got

	Resumed Resumption     // ConsumerRead, FetchAnswered to a consumer, OffsetStored, OffsetCommitted: where a group has continued
	Probe   SourceResponse // FetchAnswered to a mirror fetcher: the previous response
	Entry   int            // EntryRemoved: the number of the entry that has ended

	Config    TopicConfig    // ConfigChanged: the config
	ACL       ACLBinding     // AclChanged: the binding
	Desired   record.Desired // IntentChanged: the desired mirror state
	DesiredBy uint64         // IntentChanged: the event that had set it
}

// MissingBatch is a lost batch. If no client was told of it, Ack.Client is id.None and Ack.Index is the event that committed it.
type MissingBatch struct {
	Ack Ack
}
