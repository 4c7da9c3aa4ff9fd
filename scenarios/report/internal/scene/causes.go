package scene

import (
	"regexp"
	"slices"

	"mirrorsim/checkers"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// evidence lists the kinds of event that explain a failure. A failure is named by its property, by the error code of a refusal, or
// by the word after expect or until.
var evidence = []struct {
	failure *regexp.Regexp
	kinds   []event.Kind
}{
	{words(`client-epoch|era-boundary|leader-epoch|leader|isr|NOT_ENOUGH_REPLICAS\w*|\w*LEADERS?_NOT_AVAILABLE|ELECTION_NOT_NEEDED`),
		[]event.Kind{event.PartitionChanged}},
	{words(`client-epoch|consumer-progress|group-offset`), []event.Kind{event.ConsumerRead, event.OffsetFetched}},
	{words(`client-epoch|group-offset|read-again|skipped|committed`), []event.Kind{event.OffsetStored}},
	{words(`failover-available|intent-obeyed|legal-state|reaches-desired|state|writable`), []event.Kind{event.StateStored}},
	{words(`INVALID_CLUSTER_MIRROR_STATE|CLUSTER_MIRROR_NOT_EMPTY`), []event.Kind{event.StateStored}},
	{words(`metadata-sync|promoted-configs|client-metadata|mirror-complete|config|acl`),
		[]event.Kind{event.ConfigChanged, event.AclChanged}},
	{words(`metadata-sync|promoted-configs`), []event.Kind{event.IntentChanged}},
	{words(`no-open-transaction|consumer-progress`), []event.Kind{event.StopStepDone}},
	{words(`transaction-isolation`), []event.Kind{event.ConsumerRead, event.TransactionCalled}},
	{words(`transaction-isolation|lso|INVALID_PRODUCER_\w+|PRODUCER_FENCED|INVALID_TXN_STATE`), []event.Kind{event.TransactionStored}},
	{words(`INVALID_TXN_STATE`), []event.Kind{event.TransactionCalled}},
	{words(`OUT_OF_ORDER_SEQUENCE_NUMBER|UNKNOWN_PRODUCER_ID|INVALID_TXN_STATE`), []event.Kind{event.ProducersReset}},
	{words(`READ_ONLY_TOPIC|MIRROR_TOPIC_\w+|TOPIC_\w+_IN_CLUSTER_MIRROR`), []event.Kind{event.IntentChanged}},
	{words(`UNKNOWN_TOPIC_OR_PARTITION|TOPIC_ALREADY_EXISTS|INCONSISTENT_TOPIC_ID`), []event.Kind{event.TopicRemoved, event.TopicCreated}},
	{words(`UNKNOWN_CLUSTER_MIRROR`), []event.Kind{event.MirrorRemoved}},
	{words(`UNKNOWN_MEMBER_ID|ILLEGAL_GENERATION`), []event.Kind{event.GroupStored}},
	{words(`REQUEST_TIMED_OUT|KAFKA_STORAGE_ERROR`), []event.Kind{event.Crashed, event.LinkSet, event.NodeSet, event.Caught}},
	{words(`no-loss|lost|discarded|trimmed|lme|position`), []event.Kind{event.PositionStored, event.Truncated}},
	{words(`exact-cut|clean-switch|log-matching|mirror-prefix|convergence`),
		[]event.Kind{event.PositionStored, event.LookupReturned, event.Truncated}},
	{words(`writable`), []event.Kind{event.PartitionChanged}},
	{words(`position-durable`), []event.Kind{event.PositionStored}},
	{words(`durability|loss-accounted|linearizable-log|client-records|replicas-aligned|consumer-progress|\w+-keeps\S*`),
		[]event.Kind{event.Truncated}},
	{words(`durability|loss-accounted|linearizable-log|client-records|electable-complete|isr-heals|lag-drains`),
		[]event.Kind{event.PartitionChanged}},
	{words(`reaches-desired|becomes-writable|lag-drains|fault-isolation`),
		[]event.Kind{event.StateStored, event.IntentChanged, event.TopicGrown}},
}

func words(pattern string) *regexp.Regexp {
	return regexp.MustCompile(`^(` + pattern + `)$`)
}

// evidenceFor returns the kinds of event that explain the failures with these names.
func evidenceFor(names ...string) (kinds []event.Kind) {
	for _, row := range evidence {
		if slices.ContainsFunc(names, row.failure.MatchString) {
			kinds = append(kinds, row.kinds...)
		}
	}
	return kinds
}

// cause returns the latest entry that can explain the error that a client got in e, or nil.
func (t *timeline) cause(l *checkers.Ledger, e *event.Event, code wire.Code) (latest *entry) {
	about, kinds := subjectOf(l.Topology.Names, e), evidenceFor(code.String())
	for s, classes := range t.entries {
		if s != (subject{}) && (s.topic != about.topic || s != about && min(s.partition, about.partition) != wholeTopic) {
			continue
		}
		for _, list := range classes {
			for _, x := range tail(list, rowsPerClass) {
				if slices.Contains(kinds, x.Kind) && concerns(l, x, e) && (latest == nil || x.Index > latest.Index) {
					latest = x
				}
			}
		}
	}
	if code == wire.ReadOnlyTopic && latest.isStop() { // a stop makes no topic read-only
		return nil
	}
	return latest
}

func (x *entry) isStop() bool {
	return x != nil && x.Kind == event.IntentChanged && typed.AsIntentChanged(&x.Event).Desired == record.WantStopped
}

// concerns reports whether x is about the client of e, or else about the cluster that the client asked.
func concerns(l *checkers.Ledger, x *entry, e *event.Event) bool {
	switch x.Kind {
	case event.TransactionStored:
		return typed.AsTransactionStored(&x.Event).TransactionalID == e.Node
	case event.GroupStored:
		return typed.AsGroupStored(&x.Event).Group == e.Node
	case event.TransactionCalled:
		return x.Node == e.Node && !typed.AsTransactionCalled(&x.Event).Commit // an abort fails the batches that are still unsent
	case event.LinkSet:
		return true
	}
	asked, _ := typed.Cluster(e)
	return l.Cluster(x.Node) == asked
}
