package ledger

import (
	"slices"

	"mirrorsim/checkers/internal/facts/book"
	"mirrorsim/checkers/outage"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
)

// Topology is what a ledger must know before the first event: to which cluster each node belongs, how to print names,
// and the choices of the protocol that change what a correct history looks like.
type Topology struct {
	Cluster []id.Cluster // by node
	Names   *id.Names    // nil prints numbers; a topic named orders#2 is a later topic of the name orders

	Controllers []id.Node // of all clusters; nil if unknown

	RewritesEpochs          bool // D8=rewrite: a mirrored batch carries the destination's leader epoch
	RewritesProducers       bool // D9=map-negative: a mirrored batch carries another producer id
	ResetClosesTransactions bool // D21=producers-and-transactions
	ResetAbortsTransactions bool // D21=producers-and-abort: the transactions that a reset closes count as aborted
	PositionEpoch           bool // D1: a last mirrored position has an epoch
	PositionOffset          bool // D1: it has an offset; with neither, nothing is stored
	DropsEarlyPauses        bool // D25=drop: a pause may be answered as a success and never done
	StopsDeleted            bool // D24=stop: the deletion of the source's topic stops it
	HandsOverStopped        bool // D47: any mirror may start a stopped topic
	RefusesFailed           bool // D18, by what D48 reads: a stop is refused while a partition is FAILED
	ChecksReverse           bool // D20=checked: a lookup waits until it is known that the chain of mirrors is no loop

	LowersOffsets bool  // offset-reclamp=all: a mirror that truncates has every group offset lowered before it appends
	PromptRetries int16 // up to this many failures in a row, FAILED is retried within about a minute; 0 if unknown

	// ClusterNumbers has, under stop-bump=own-era, the number that selects each cluster's ranges of leader epochs. Otherwise it is nil.
	ClusterNumbers []int

	ReportsCauses bool        // leaders report FailureCauseSeen
	FetchTimeout  id.Duration // the shortest timeout of a leader's request to the source; 0 if unknown
	// RequestTimeout is the least time for which brokers and clients wait for a broker that is only slow. 0 means FetchTimeout.
	RequestTimeout id.Duration
	// HeartbeatSlack and MetadataSlack are the least delays with which a broker's heartbeats and its metadata fetches time out, if faults
	// add them to a round trip. They are 0 if unknown, and negative if the latency alone is too long.
	HeartbeatSlack, MetadataSlack id.Duration

	MetadataRefresh id.Duration // mirror.metadata.refresh.interval.ms
	MetadataRetry   id.Duration // after which a broker repeats an unanswered metadata fetch; 0 if unknown
	Sync            []SyncLists // of each mirror

	// Options has the token that the run chose for each decision, by the decision's name, and whether its "leader" is "built-in".
	// A token is "custom" where the user's code has replaced the rule. Without Options, kip-step is not exercised.
	Options map[string]string
	// MayLackEvents says that the history was recorded, and that a whole kind of event may be missing from it.
	MayLackEvents bool
}

// Ledger is the state of the clusters after the last event of a history. It holds nothing that grows with the length of the run, apart
// from the records that were lost.
//
// Each fact belongs to one of its parts, from Metadata to Records. Anything may read a part, and only its own methods change it. A part
// reaches the others through its pointer to the ledger, so copy a Ledger only with [Ledger.Clone], which says how to add a fact.
type Ledger struct {
	Topology  Topology
	Clusters  int         // how many there are
	Parts     []*Part     // by slot, in the order in which they were first seen
	Sorted    []int32     // the slots, ordered by topic and partition index
	words     []uint32    // the id of each partition in Sorted, packed for the search
	last      slotOf      // the partition of the last event: events of one partition come in runs
	Now       id.Duration // of the last event
	Outages   outage.Set  // when each injected fault was in force
	LastEvent uint64      // the index of the last event

	Metadata   Metadata   // nodes, topics, configs, ACLs and mirrors
	Logs       Logs       // the log of each replica
	Clients    Clients    // the requests of producers, consumers and admin clients
	Groups     Groups     // committed offsets, and what each group has read
	Histories  Histories  // the committed batches, and why any is gone
	Mirrors    Mirrors    // mirror states, their failures and retries
	Production Production // failovers, and which cluster is in production
	Records    Records    // what producers have written and were told; transactions and processors
	Accounting Accounting // what has become of each record

	Change // of the last event
}

// NoCluster stands for "no cluster" in tables.
const NoCluster id.Cluster = 255

type slotOf struct {
	word uint32
	Slot int32
}

// Part is one partition on all clusters.
//
// In the comments of its types, a run is one period of mirroring, from PREPARING to STOPPED, and a stop is the failover of a partition,
// from STOPPING to STOPPED. "The event" in the comment of a uint64 field is the index of that event in the history.
type Part struct {
	ID       id.Partition
	Slot     int32
	Topic    int32
	Replicas []*Shadow      // by node; nil where the node has none
	In       []*ClusterPart // by cluster
	Loss     Losses
	book     book.Book // empty for an internal topic
	sides    sides
	flows    []flow // never changed in place
}

// NewLedger is an empty ledger.
func NewLedger(t Topology) *Ledger {
	l := &Ledger{Topology: t}
	for _, c := range t.Cluster {
		l.Clusters = max(l.Clusters, int(c)+1)
	}
	l.bind()
	l.Clients.ByNode = make([]*client, len(t.Cluster))
	l.Metadata.init(t, l.Clusters)
	l.last.Slot = -1
	if l.Topology.Names == nil {
		l.Topology.Names = &id.Names{}
	}
	return l
}

// bind points the parts of l to l.
func (l *Ledger) bind() {
	l.Metadata.ledger = l
	l.Logs.ledger = l
	l.Clients.ledger = l
	l.Groups.ledger = l
	l.Histories.ledger = l
	l.Mirrors.ledger = l
	l.Production.ledger = l
	l.Records.ledger = l
	l.Accounting.ledger = l
}

// Fold takes in the next event of the history. It keeps no reference to e, only to its batch.
func (l *Ledger) Fold(e *event.Event) {
	l.Now, l.LastEvent = e.At, e.Index
	l.resetChange()
	switch e.Kind.Group() {
	case event.WorldEvents:
		l.foldWorld(e)
	case event.MetadataEvents:
		l.Metadata.foldMetadata(e)
	case event.ReplicaEvents:
		l.Logs.foldReplica(e)
	case event.MirrorEvents:
		l.Mirrors.foldMirror(e)
	case event.CoordinatorEvents:
		l.foldCoordinator(e)
	case event.ClientEvents:
		l.Clients.foldClient(e)
	case event.AdminEvents, event.OutsideEvents:
		l.foldAdmin(e)
	}
	if len(l.Records.apps) > 0 || e.Kind == event.ProcessorAssigned {
		l.Records.foldProcessors(e)
	}
	l.addSubject(e)
}

// addSubject gives the partition or the topic of e an entry, even if e has changed nothing, so that a checker of e can look it up.
func (l *Ledger) addSubject(e *event.Event) {
	switch group := e.Kind.Group(); {
	case e.Partition.Topic == 0, group == event.WorldEvents, group == event.OutsideEvents:
	case e.Kind == event.AdminCalled && typed.AsAdminCalled(e).Unclean:
		l.addPart(e.Partition)
	case group == event.MetadataEvents, group == event.AdminEvents, e.Kind == event.IntentSeen:
		l.Metadata.addTopic(e.Partition.Topic)
	default:
		l.addPart(e.Partition)
	}
}

// foldWorld applies starts, crashes and injected faults.
func (l *Ledger) foldWorld(e *event.Event) {
	if int(e.Node) >= len(l.Metadata.Nodes) || e.Kind == event.PointReached || e.Kind == event.TimeSkipped {
		return
	}
	l.Outages.Observe(e)
	if e.Kind == event.Started && !l.Metadata.started && e.At == 0 {
		l.Records.bookInitialLogs()
		l.Groups.foldInitialOffsets()
	}
	l.Metadata.foldNode(e)
	switch e.Kind {
	case event.Corrupted:
		l.Logs.foldCorrupted(e)
	case event.NodeSet:
		if set := typed.AsNodeSet(e); set.Hindrance == event.DiskBroken {
			l.Logs.foldDiskBroken(e.Node, set)
		}
	case event.Crashed:
		l.Clients.foldClientCrashed(e.Node)
		l.Logs.foldBrokerCrashed(e.Node, typed.AsCrashed(e), e.Index)
	}
}

// foldCoordinator applies an event of a transaction or group coordinator.
func (l *Ledger) foldCoordinator(e *event.Event) {
	c := l.Cluster(e.Node)
	if c == NoCluster {
		return
	}
	switch e.Kind {
	case event.TransactionStored:
		l.Records.foldTransactionStored(c, typed.AsTransactionStored(e))
	case event.GroupStored:
		l.Groups.foldGroupStored(c, typed.AsGroupStored(e).Group)
	case event.OffsetFetchHeld:
		l.Groups.foldOffsetFetchHeld(c, typed.AsOffsetFetchHeld(e))
	case event.OffsetStored:
		l.Groups.foldOffsetStored(c, typed.AsOffsetStored(e))
	case event.OffsetCommitted:
		l.Groups.foldOffsetCommitted(e.Node, typed.AsOffsetCommitted(e), e.Index)
	}
}

// addPart returns the entry of a partition, and creates one that is missing. Only a fold may call it.
func (l *Ledger) addPart(p id.Partition) *Part {
	w := p.Word()
	if l.last.word == w && l.last.Slot >= 0 {
		return l.Parts[l.last.Slot]
	}
	i, found := slices.BinarySearch(l.words, w)
	if !found {
		l.words = slices.Insert(l.words, i, w)
		l.Sorted = slices.Insert(l.Sorted, i, int32(len(l.Parts)))
		pt := l.newPart(p)
		l.Parts = append(l.Parts, pt)
		for c, requested := range l.Topic(pt).DesiredBy {
			l.Histories.trackFlows(pt, id.Cluster(c), requested)
		}
	}
	l.last = slotOf{w, l.Sorted[i]}
	return l.Parts[l.last.Slot]
}

// Seek returns the entry of a partition, or nil if no event has named it.
func (l *Ledger) Seek(p id.Partition) *Part {
	if l.last.word == p.Word() && l.last.Slot >= 0 {
		return l.Parts[l.last.Slot]
	}
	if i, found := slices.BinarySearch(l.words, p.Word()); found {
		return l.Parts[l.Sorted[i]]
	}
	return nil
}

func (l *Ledger) newPart(p id.Partition) *Part {
	pt := &Part{ID: p, Slot: int32(len(l.Parts)), Topic: l.Metadata.addTopic(p.Topic), Loss: Losses{Authority: NoCluster}}
	pt.Replicas = make([]*Shadow, len(l.Metadata.Nodes))
	pt.In = make([]*ClusterPart, l.Clusters)
	for c := range pt.In {
		pt.In[c] = newClusterPart()
	}
	return pt
}

// Cluster is the cluster of node n.
func (l *Ledger) Cluster(n id.Node) id.Cluster {
	if int(n) < len(l.Metadata.Nodes) {
		return l.Metadata.Nodes[n].Cluster
	}
	return NoCluster
}

// inTopology reports whether the topology has the node of e, and the cluster that e addresses, if it addresses one.
func (l *Ledger) inTopology(e *event.Event) bool {
	c, addresses := typed.Cluster(e)
	return int(e.Node) < len(l.Metadata.Nodes) && (!addresses || int(c) < l.Clusters)
}

// foldAdmin applies the operator's requests and their responses. It needs only a few of the outside view's events.
func (l *Ledger) foldAdmin(e *event.Event) {
	if !l.inTopology(e) {
		return
	}
	switch e.Kind {
	case event.BatchSent:
		l.Records.foldBatchSent(typed.AsBatchSent(e))
	case event.BatchPolled:
		l.Clients.foldBatchPolled(e.Node, typed.AsBatchPolled(e).Batch)
	case event.MirrorIncludes:
		l.Production.foldMirrorIncludes(l.Cluster(e.Node), typed.AsMirrorIncludes(e))
	case event.TopicFilterValue:
		l.Production.foldTopicFilterValue(l.Cluster(e.Node), typed.AsTopicFilterValue(e))
	case event.ProductionNamed:
		l.Production.foldProductionNamed(l.Cluster(e.Node), typed.AsProductionNamed(e).Topic)
	case event.AdminCalled:
		call := typed.AsAdminCalled(e)
		l.Clients.add(e.Node).adminCalled(call)
		l.Mirrors.foldRecoveryCalled(call, e.Index)
		l.Production.foldStopCalled(call)
	case event.AdminReturned:
		result := typed.AsAdminReturned(e)
		l.Clients.add(e.Node).adminReturned(result)
		l.Mirrors.foldRecoveryReturned(result)
		l.Production.foldStopReturned(result, e.Index)
		l.Records.foldDeletionReturned(result)
	case event.MirrorDescribed:
		l.Mirrors.foldDescribed(l.Cluster(e.Node), typed.AsMirrorDescribed(e))
	case event.LogCleaned:
		l.Records.foldDeletionCalled(l.Cluster(e.Node), typed.AsLogCleaned(e))
		l.Records.foldRetentionCheck(l.Cluster(e.Node), typed.AsLogCleaned(e))
	}
}
