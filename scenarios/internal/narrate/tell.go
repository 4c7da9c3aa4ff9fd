package narrate

import (
	"fmt"
	"strings"

	"mirrorsim/checkers"
	"mirrorsim/model/event"
	"mirrorsim/model/id"
	"mirrorsim/model/protocol"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// Teller puts events into sentences.
type Teller struct{ Names *id.Names }

// Sentence is what the event says in the protocol's words; "" for one that a story leaves out.
func (t *Teller) Sentence(e *event.Event) string {
	for _, of := range []func(*event.Event) string{t.world, t.metadata, t.log, t.mirror, t.client} {
		if s := of(e); s != "" {
			return s
		}
	}
	return ""
}

func (t *Teller) world(e *event.Event) string {
	switch e.Kind {
	case event.Started:
		if e.Sequence > 1 {
			return fmt.Sprintf("restarts (incarnation %d)", e.Sequence)
		}
	case event.Crashed:
		return [...]string{event.ProcessCrash: "crashes", event.PowerLoss: "loses power", event.CleanShutdown: "shuts down cleanly",
			event.DiskLost: "loses its disk"}[e.Cause&3]
	case event.LinkSet:
		switch {
		case e.To == 0:
			return fmt.Sprintf("link to %s goes down", t.Names.Node(e.Peer))
		case e.Offset > 0:
			return fmt.Sprintf("link to %s slows by %v", t.Names.Node(e.Peer), id.Duration(e.Offset))
		}
		return fmt.Sprintf("link to %s is restored", t.Names.Node(e.Peer))
	case event.NodeSet:
		return t.hindrance(e)
	case event.Caught:
		return t.caught(e)
	case event.Corrupted:
		if e.To == 0 {
			return fmt.Sprintf("the corrupt batch at offset %d of %s is repaired", e.Offset, t.Names.Partition(e.Partition))
		}
		return fmt.Sprintf("the batch at offset %d of %s is corrupted on disk", e.Offset, t.Names.Partition(e.Partition))
	case event.Asserted:
		return "fails a model assertion"
	}
	return ""
}

// hindrance is what began, or ceased, to hinder a node.
func (t *Teller) hindrance(e *event.Event) string {
	by := id.Duration(e.Offset)
	switch what, on := event.Hindrance(e.Cause), e.To == 1; {
	case what == event.Paused && on:
		return "pauses"
	case what == event.Paused:
		return "resumes"
	case what == event.SlowInputs && on:
		return fmt.Sprintf("slows down: every input waits %v", by)
	case what == event.SlowInputs:
		return "is back to normal speed"
	case what == event.DiskFull && on:
		return "runs out of disk space"
	case what == event.DiskFull:
		return "has disk space again"
	case what == event.DiskBroken && on && e.Partition != id.Partition{}:
		return "gets disk errors on " + t.Names.Partition(e.Partition)
	case what == event.DiskBroken && on:
		return "gets disk errors on all logs"
	case what == event.DiskBroken:
		return "has a working disk again"
	case on:
		return fmt.Sprintf("delays its responses by %v", by)
	}
	return "stops delaying its responses"
}

func (t *Teller) caught(e *event.Event) string {
	text := wire.API(e.To).String() + " to " + t.Names.Node(e.Peer)
	switch by := id.Duration(e.Offset); event.Catch(e.Cause) {
	case event.Late:
		return fmt.Sprintf("%s is delayed by %v", text, by)
	case event.Twice:
		return fmt.Sprintf("%s is delivered twice, %v apart", text, by)
	}
	return text + " is dropped"
}

func (t *Teller) metadata(e *event.Event) string {
	switch e.Kind {
	case event.PartitionChanged:
		return t.partitionChanged(e)
	case event.TopicCreated:
		if e.At > 0 {
			return fmt.Sprintf("%s is created with %s", t.Names.Topic(e.Partition.Topic), partitions(e))
		}
	case event.TopicGrown:
		return fmt.Sprintf("%s is expanded to %s%s", t.Names.Topic(e.Partition.Topic), partitions(e), t.byMirror(e))
	case event.TopicRemoved:
		return t.Names.Topic(e.Partition.Topic) + " is deleted"
	case event.MirrorCreated:
		if e.At > 0 {
			return fmt.Sprintf("mirror %s from %s is created or changed", t.Names.Mirror(e.Mirror), t.Names.Cluster(id.Cluster(e.To)))
		}
	case event.MirrorRemoved:
		return fmt.Sprintf("mirror %s is deleted", t.Names.Mirror(e.Mirror))
	case event.IntentChanged:
		return t.intentChanged(e)
	case event.ConfigChanged:
		return t.configChanged(e)
	case event.AclChanged:
		return fmt.Sprintf("ACL %s is %s%s", t.Names.Acl(e.Digest), [...]string{"removed", "added"}[e.To&1], t.byMirror(e))
	case event.BrokerChanged:
		if e.To == 1 {
			return t.Names.Node(e.Peer) + " is fenced"
		}
		if e.At > 0 {
			return t.Names.Node(e.Peer) + " is unfenced"
		}
	}
	return ""
}

func partitions(e *event.Event) string {
	return checkers.Several(int(e.Sequence), "partition", "partitions")
}

func (t *Teller) partitionChanged(e *event.Event) string {
	p := t.Names.Partition(e.Partition)
	switch event.ChangeCause(e.Cause) {
	case event.CleanElection:
		return fmt.Sprintf("%s elects leader %s in epoch %d", p, t.Names.Node(e.Peer), e.LeaderEpoch)
	case event.UncleanElection:
		return fmt.Sprintf("%s elects leader %s in epoch %d (unclean election)", p, t.Names.Node(e.Peer), e.LeaderEpoch)
	case event.NoLeader:
		return fmt.Sprintf("%s has no leader in epoch %d%s", p, e.LeaderEpoch, t.outsideISR(e))
	case event.EpochBump:
		return fmt.Sprintf("%s leader epoch bumped to %d", p, e.LeaderEpoch)
	case event.IsrChange:
		return fmt.Sprintf("%s ISR is %s%s", p, t.set(id.Set(e.Digest)), t.outsideISR(e))
	case event.Reassigned:
		return fmt.Sprintf("%s is reassigned to %s in epoch %d", p, t.set(id.Set(e.Offset)), e.LeaderEpoch)
	}
	return ""
}

// outsideISR lists the replicas outside the ISR that matter to an election or a reassignment.
func (t *Teller) outsideISR(e *event.Event) (text string) {
	if e.End != 0 {
		text = "; eligible: " + t.set(id.Set(e.End))
	} else if e.ProducerID != 0 {
		text = "; last known leader: " + t.set(id.Set(e.ProducerID))
	}
	if e.To == 1 {
		text += "; replicas during reassignment: " + t.set(id.Set(e.Offset))
	}
	return text
}

func (t *Teller) intentChanged(e *event.Event) string {
	topic, mirror := t.Names.Topic(e.Partition.Topic), t.Names.Mirror(e.Mirror)
	if record.Desired(e.To) == record.WantNone {
		return fmt.Sprintf("%s leaves mirror %s", topic, mirror)
	}
	action := "start mirroring"
	switch record.Desired(e.To) {
	case record.WantPaused:
		action = "pause mirroring"
	case record.WantStopped:
		action = "stop mirroring and fail over"
	}
	text := fmt.Sprintf("%s is asked to %s (mirror %s)", topic, action, mirror)
	if e.Cause == 1 {
		text += " by topic discovery"
	}
	if e.Sequence > 0 {
		text += fmt.Sprintf(", recovery request %d", e.Sequence)
	}
	return text
}

func (t *Teller) configChanged(e *event.Event) string {
	topic, k := t.Names.Topic(e.Partition.Topic), record.ConfigKey(e.To)
	if e.From == 0 {
		return fmt.Sprintf("%s config %s is deleted%s", topic, k, t.byMirror(e))
	}
	return fmt.Sprintf("%s config %s=%s is set%s", topic, k, record.ConfigText(k, e.Offset), t.byMirror(e))
}

// byMirror says whose mirror-wide work has written a record of the metadata log; "" where a user has.
func (t *Teller) byMirror(e *event.Event) string {
	if e.Mirror == 0 {
		return ""
	}
	return " by mirror " + t.Names.Mirror(e.Mirror)
}

// Brokers returns the names of the brokers in s.
func (t *Teller) Brokers(s id.Set) []string {
	names := []string{}
	for n := range id.Node(id.MaxBrokers) {
		if s.Has(n) {
			names = append(names, t.Names.Node(n))
		}
	}
	return names
}

func (t *Teller) set(s id.Set) string { return fmt.Sprint(t.Brokers(s)) }

func (t *Teller) log(e *event.Event) string {
	p := t.Names.Partition(e.Partition)
	switch e.Kind {
	case event.Appended:
		if event.Origin(e.Cause) == event.FromInternal || strings.HasPrefix(t.Names.Topic(e.Partition.Topic), "__") {
			return ""
		}
		what := ""
		if !e.Batch.IsData() {
			what = e.Batch.Control.String() + " marker "
		}
		from := [...]string{event.FromClient: " from a producer", event.FromMirror: " from the source",
			event.FromStop: " while stopping", event.FromLeader: " from the leader",
			event.FromCoordinator: " from the transaction coordinator"}[e.Cause]
		if e.Batch.IsData() && e.Batch.Transactional {
			from += " (transactional)"
		}
		return fmt.Sprintf("%s appends %s%s@%d%s", p, what, Span(e.Batch.Base, e.Batch.Last), e.BatchEpoch, from)
	case event.Truncated:
		why := [...]string{event.Diverged: "diverging epoch", event.AlignedToLME: "alignment to the LME",
			event.CutToLastStable: "last stable offset", event.BeyondLeader: "offset out of range",
			event.RestartedAt: "restart from an empty log"}[e.Cause]
		if e.Offset == e.End {
			return fmt.Sprintf("%s has nothing to truncate at offset %d (%s)", p, e.End, why)
		}
		if e.Offset > e.End {
			return fmt.Sprintf("%s drops its log, which ended at offset %d, and restarts empty at offset %d", p, e.End, e.Offset)
		}
		return fmt.Sprintf("%s truncates from offset %d to %d (%s)", p, e.End, e.Offset, why)
	case event.FetchAnswered:
		if e.Cause == 1 {
			return fmt.Sprintf("%s reports divergence to %s: epoch %d ends at offset %d", p, t.Names.Node(e.Peer), e.Sequence, e.End)
		}
	case event.StartMoved:
		return fmt.Sprintf("%s log start offset moves from %d to %d", p, e.End, e.Offset)
	case event.ReplicaFailed:
		return p + " is offline: its log directory has failed"
	case event.Compacted:
		switch {
		case e.Batch == nil:
			return fmt.Sprintf("%s compaction removes batch %s", p, Span(e.Offset, e.End-1))
		case e.Sequence == 0:
			return fmt.Sprintf("%s compaction empties batch %s, keeping its producer state", p, Span(e.Offset, e.End-1))
		}
		return fmt.Sprintf("%s compaction keeps %d of the records in batch %s", p, e.Sequence, Span(e.Offset, e.End-1))
	case event.Refilled:
		return fmt.Sprintf("%s refills a compaction gap: batch %s has %d of its records", p, Span(e.Offset, e.End-1), e.Batch.Size())
	case event.ReplicaRemoved:
		return p + " replica and its log are deleted" + [...]string{"", " after a reassignment"}[e.Cause&1]
	case event.ProducersReset:
		return fmt.Sprintf("%s resets producer state at offset %d (entries left: %d)", p, e.Offset, e.Sequence)
	}
	return ""
}

// Span formats a range of offsets.
func Span(first, last int64) string {
	if first == last {
		return fmt.Sprint(first)
	}
	return fmt.Sprintf("%d-%d", first, last)
}

func (t *Teller) mirror(e *event.Event) string {
	p := t.Names.Partition(e.Partition)
	switch e.Kind {
	case event.StateReadReturned:
		if e.Cause == 0 {
			return fmt.Sprintf("%s reads its mirror state: %s", p, record.State(e.To).Name(t.Names))
		}
		return fmt.Sprintf("%s cannot read its mirror state: %s", p, wire.Code(e.Cause))
	case event.StateWriteReturned:
		if e.Cause != 0 {
			return fmt.Sprintf("%s cannot store state %s: %s", p, record.State(e.To).Name(t.Names), wire.Code(e.Cause))
		}
	case event.StateStored:
		if e.From == e.To {
			return fmt.Sprintf("%s state %s is stored again%s", p, record.State(e.To).Name(t.Names), failure(e))
		}
		return fmt.Sprintf("%s state %s -> %s%s", p, record.State(e.From).Name(t.Names), record.State(e.To).Name(t.Names), failure(e))
	case event.StateEntered:
		return fmt.Sprintf("%s enters %s%s", p, record.State(e.To).Name(t.Names), doing[e.To])
	case event.EntryRemoved:
		what := "state"
		if record.MirrorStateKind(e.From) == record.LastMirroredEpochs {
			what = "LME"
		}
		return fmt.Sprintf("%s %s in mirror %s is deleted", p, what, t.Names.Mirror(e.Mirror))
	case event.TransactionStored:
		return fmt.Sprintf("transaction of %s is %s, was %s (producer ID %d, epoch %d, %s)", t.Names.Node(e.Peer),
			record.TransactionState(e.To), record.TransactionState(e.From), e.ProducerID, e.BatchEpoch, partitions(e))
	case event.GroupStored:
		if e.To == 1 {
			return fmt.Sprintf("group %s is active in generation %d", t.Names.Node(e.Peer), e.Sequence)
		}
		return fmt.Sprintf("group %s is empty", t.Names.Node(e.Peer))
	case event.OffsetStored:
		if e.To == 1 {
			return fmt.Sprintf("%s offset of group %s is deleted with the topic", p, t.Names.Node(e.Peer))
		}
		return fmt.Sprintf("%s offset of group %s is set to %d@%d by %s", p, t.Names.Node(e.Peer), e.Offset, e.BatchEpoch,
			committer(record.CommitOrigin(e.Cause)))
	case event.PositionStored:
		return fmt.Sprintf("%s stores the last mirrored epoch (LME): %s", p, lme(e))
	case event.PositionRecalled:
		return fmt.Sprintf("%s reads its own cluster's LME: %s", p, lme(e))
	case event.LookupReturned:
		if e.To != 0 {
			return fmt.Sprintf("%s LME lookup at %s fails: %s", p, t.Names.Node(e.Peer), wire.Code(e.To))
		}
		return fmt.Sprintf("%s looks up the LME at %s: %s", p, t.Names.Node(e.Peer), lme(e))
	case event.Aligned:
		return fmt.Sprintf("%s finishes alignment at offset %d", p, e.Offset)
	case event.MirrorFetchStarted:
		return fmt.Sprintf("%s fetches from %s at offset %d (source leader epoch %d)", p, t.Names.Node(e.Peer), e.Offset, e.BatchEpoch)
	case event.MirrorFetchStopped:
		return fmt.Sprintf("%s stops fetching at offset %d", p, e.Offset)
	case event.StopStepDone:
		return fmt.Sprintf("%s completes stop step %q", p, protocol.Step(e.To))
	case event.MirrorSynced:
		return fmt.Sprintf("mirror %s syncs metadata from %s (controller requests: %d)", t.Names.Mirror(e.Mirror), t.Names.Node(e.Peer), e.Sequence)
	case event.WritableChanged:
		if e.To == 1 {
			return p + " is writable"
		}
		return p + " is read-only"
	}
	return ""
}

// committer is by whom an offset was committed.
func committer(o record.CommitOrigin) string {
	switch o {
	case record.CommitMember:
		return "its consumer"
	case record.CommitMirror:
		return "the mirror"
	case record.CommitAdmin:
		return "an admin"
	}
	return "the leader, at a truncation or stop"
}

// doing says of a state what its action waits for, where the state's name does not.
var doing = [record.States]string{
	record.EpochFencing: " to raise its leader epoch",
	record.UleRecovery:  " to wait for every replica to truncate",
	record.Pausing:      " to remove its fetcher",
}

// failure is the reason and the attempts that are stored with a state; "" for none.
func failure(e *event.Event) string {
	reason, attempts := record.Reason(e.Cause), int16(e.Digest)
	switch {
	case reason == record.NoReason:
		return ""
	case attempts < 0:
		return fmt.Sprintf(": %s; no more retries", reason)
	}
	return fmt.Sprintf(": %s; attempt %d", reason, attempts)
}

func lme(e *event.Event) string { return LME(e.BatchEpoch, e.Offset) }

// LME formats a last mirrored epoch and offset.
func LME(epoch int32, end int64) string {
	if epoch < 0 && end < 0 {
		return "none"
	}
	return fmt.Sprintf("epoch %d%s", epoch, offset(end))
}

func offset(o int64) string {
	if o < 0 {
		return ""
	}
	return fmt.Sprintf(" offset %d", o)
}

func (t *Teller) client(e *event.Event) string {
	p := t.Names.Partition(e.Partition)
	switch e.Kind {
	case event.ProduceReturned:
		if e.To == 0 {
			return fmt.Sprintf("%s acknowledged at %d by %s", p, e.Offset, t.Names.Node(e.Peer))
		}
		return fmt.Sprintf("%s produce fails: %s", p, wire.Code(e.To))
	case event.TransactionCalled:
		return fmt.Sprintf("%s its transaction on %s (producer ID %d, epoch %d)", [...]string{"aborts", "commits"}[e.To&1],
			t.Names.Cluster(id.Cluster(e.From)), e.ProducerID, e.BatchEpoch)
	case event.TransactionReturned:
		return fmt.Sprintf("transaction %s %s", [...]string{"abort", "commit"}[e.Cause&1], response(e))
	case event.GroupJoined:
		return fmt.Sprintf("joins its group on %s, generation %d", t.Names.Cluster(id.Cluster(e.From)), e.Sequence)
	case event.GroupReturned:
		return fmt.Sprintf("%s on %s %s", [...]string{"offset commit", "leaving the group"}[e.Cause&1],
			t.Names.Cluster(id.Cluster(e.From)), response(e))
	case event.OffsetFetched:
		if e.Offset < 0 {
			return p + " has no committed offset"
		}
		return fmt.Sprintf("%s committed offset is %d@%d", p, e.Offset, e.BatchEpoch)
	case event.MirrorDescribed:
		return fmt.Sprintf("%s described: %s", p, t.description(e))
	case event.AdminReturned:
		what := t.Names.Topic(e.Partition.Topic)
		switch {
		case e.Partition.Topic != 0:
		case e.Mirror != 0:
			what = "mirror " + t.Names.Mirror(e.Mirror)
		default:
			what = "admin"
		}
		return fmt.Sprintf("%s request %s", what, response(e))
	case event.ConsumerRead:
		return fmt.Sprintf("%s consumes %s", p, Span(e.Offset, e.End-1))
	case event.ConsumerMoved:
		return fmt.Sprintf("%s consumer is at offset %d (%s)", p, e.Offset, wire.Code(e.To))
	}
	return ""
}

// response describes the error code of a response.
func response(e *event.Event) string {
	if code := wire.Code(e.To); code != wire.OK {
		return "fails: " + code.String()
	}
	return "succeeds"
}

// description is what DescribeMirrors answered.
func (t *Teller) description(e *event.Event) string {
	lag, attempts := "unknown", ""
	if e.End == 1 {
		lag = fmt.Sprint(e.Offset)
	}
	if e.Cause != 0 {
		attempts = fmt.Sprintf(" (%s), attempts %d", record.Reason(e.Cause), e.Sequence)
	}
	return fmt.Sprintf("desired %s, %s%s, lag %s, last mirrored epoch %d%s", record.Desired(e.From), record.State(e.To).Name(t.Names), attempts,
		lag, e.BatchEpoch, offset(e.ProducerID))
}

// Row is an event as a line of fixed columns: virtual time, node, what it did.
func (t *Teller) Row(e *event.Event, text string) string {
	return Columns(e.At, t.Names.Node(e.Node), text)
}

// Columns formats a line of a trace.
func Columns(at id.Duration, who, text string) string {
	return fmt.Sprintf("  %9.3fs  %-14s %s", float64(at)/float64(id.Second), who, text)
}

// TextColumn indents a line to the text of [Columns].
const TextColumn = "                             "

// AboutTopic reports whether the Partition of such an event stands for its whole topic.
func AboutTopic(k event.Kind) bool {
	switch k {
	case event.TopicCreated, event.TopicRemoved, event.TopicGrown, event.IntentChanged, event.ConfigChanged, event.AdminReturned:
		return true
	}
	return false
}
