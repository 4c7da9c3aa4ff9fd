package ledger

import (
	"slices"
	"sort"

	"mirrorsim/checkers/internal/facts/atomicity"
	"mirrorsim/checkers/internal/facts/book"
	"mirrorsim/checkers/internal/facts/processing"
	"mirrorsim/checkers/internal/facts/production"
	"mirrorsim/checkers/outage"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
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

	ReportsCauses bool        // leaders report FailureCauseSeen
	FetchTimeout  id.Duration // the shortest timeout of a leader's request to the source; 0 if unknown
	// RequestTimeout is the least time for which brokers and clients wait for a broker that is only slow. 0 means FetchTimeout.
	RequestTimeout id.Duration

	MetadataRefresh id.Duration // mirror.metadata.refresh.interval.ms
	MetadataRetry   id.Duration // after which a broker repeats an unanswered metadata fetch; 0 if unknown
	Sync            []SyncLists // of each mirror

	// Options has the token that the run chose for each decision, by the decision's name, and whether its "leader" is "built-in".
	// A token is "custom" where the user's code has replaced the rule. Without Options, kip-step is not exercised.
	Options map[string]string
	// MayLackEvents says that the history was recorded, and that a whole kind of event may be missing from it.
	MayLackEvents bool
}

// Ledger is one fold of a history. Every checker, wait, expectation, report and story reads it, so that they cannot
// disagree about what happened. It holds nothing that grows with the length of the run but what was lost for good.
type Ledger struct {
	Topology     Topology
	Clusters     int
	Index        []slotOf // sorted by word
	last         slotOf   // the partition of the last event: events of one partition come in runs
	Parts        []*Part  // by slot, in the order in which they were first seen
	Topics       []*Topic
	Nodes        []nodeState
	control      []id.Node         // by cluster: the active controller as the metadata log says, id.None before the first
	Sources      [][]id.Cluster    // of mirrors: by destination cluster, then mirror; noCluster where none
	Clients      []*client         // by node; nil for a node that is no client
	entries      int               // how many (cluster, mirror, partition) have an entry number
	Txns         []Coordinated     // by cluster and transactional id
	Groups       []GroupReads      // in the order in which they first read
	apps         []processing.App  // the processors that have been started
	commits      []GroupCommit     // committed offsets, in the order in which they were first committed
	started      bool              // a node has started, so the initial state is complete
	openWrites   []openWrite       // never changed in place
	atomicity    atomicity.Tracker // never changed in place
	brokenLogs   []brokenLog       // never changed in place
	inclusions   []inclusion       // never changed in place
	topicFilters []topicFilter     // oldest first; never changed in place
	moment       production.Moment // of the latest step of any partition's timeline
	SyncPasses   []passes          // ordered by cluster and mirror
	acls         [][]ACLBinding    // by cluster, ordered by word
	Now          id.Duration       // of the last event
	Calm         id.Duration       // since when no node, link, registration or controller has changed
	Outages      outage.Set        // when each injected fault was in force
	LastEvent    uint64            // of the last event
	Servers      outage.Servers    // the nodes that the metadata logs have named

	Change // of the last event

	Report replicaReport

	damaged        bool   // some History has damage
	internalDamage string // the first damage to an internal topic

	repeatedStops []repeatedStop // never changed in place
}

// replicaReport is what a replica says of itself: its events stand together in the history.
type replicaReport struct {
	node      id.Node
	Epochs    []Epoch
	Producers []ProducerEntry
	orphans   []ProducerEntry // open transactions without an entry, from below the log start offset
	waits     int32           // entries that have not come yet
	reloaded  bool            // it follows a truncation or restart
}

// ProducerEntry is one entry of a replica's producer state as it reports it.
type ProducerEntry struct {
	Producer    int64
	Epoch       int32
	Sequence    int32
	Transaction int64 // the first offset of its open transaction; -1 if none
	Last        int64 // the last offset of its newest batch
}

// NoCluster stands for "no cluster" in tables.
const NoCluster id.Cluster = 255

type slotOf struct {
	word uint32
	Slot int32
}

type nodeState struct {
	Cluster   id.Cluster
	Down      bool
	Fenced    bool          // the controller does not elect it
	lostPower bool          // its last crash was a power loss
	erased    bool          // its disk was lost, and it has not restarted since
	WasFull   bool          // its disk has been full
	States    *id.Partition // the partition of __mirror_state that it has appended to last; nil if it has to none

	MetadataLog bool // it has announced a controller's election
}

// Topic holds what is known of a topic: by cluster what the controller wants, by node what a broker has seen of it.
type Topic struct {
	ID           id.Topic
	Partitions   []partitionCount // by cluster
	Internal     bool             // __mirror_state, __transaction_state or __consumer_offsets
	MirrorStates bool             // __mirror_state
	Offsets      bool             // __consumer_offsets
	MinISR       []uint8          // by cluster: min.insync.replicas
	madeMinISR   []uint8          // by cluster: that with which it was created
	configs      []topicConfigs   // by cluster
	Desired      []record.Desired // by cluster
	DesiredAt    []id.Duration    // by cluster: when it changed last
	DesiredBy    []uint64         // by cluster: the event that said so
	Mirror       []id.Mirror      // by cluster: the one that the desired state belongs to
	Seen         []record.Desired // by node
	unclean      uint64           // the clusters on which it was created with mirror.unclean.leader.election.enable
	electable    uint64           // those on which it was created with unclean.leader.election.enable
	failedOver   *id.Partition    // the partition for which production moved last; nil if it has for none
	shared       bool             // a clone has the same topic
}

// partitionCount is how many partitions a topic has on a cluster, since when, which event said so, and when a user asked for
// it last.
type partitionCount struct {
	N     uint16
	Since id.Duration
	Index uint64
	Asked id.Duration
}

// Part is one partition on all clusters.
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
		l.Nodes = append(l.Nodes, nodeState{Cluster: c})
		l.Clusters = max(l.Clusters, int(c)+1)
	}
	l.Clients = make([]*client, len(t.Cluster))
	l.Sources = make([][]id.Cluster, l.Clusters)
	l.control = slices.Repeat([]id.Node{id.None}, l.Clusters)
	l.acls = make([][]ACLBinding, l.Clusters)
	l.last.Slot = -1
	if l.Topology.Names == nil {
		l.Topology.Names = &id.Names{}
	}
	return l
}

// Fold takes in the next event of the history. It keeps no reference to e, only to its batch.
func (l *Ledger) Fold(e *event.Event) {
	l.Now, l.LastEvent = e.At, e.Index
	l.Change.reset()
	switch e.Kind.Group() {
	case event.WorldEvents:
		l.foldWorld(e)
	case event.MetadataEvents:
		l.FoldMetadata(e)
	case event.ReplicaEvents:
		l.foldReplica(e)
	case event.MirrorEvents:
		l.foldMirror(e)
	case event.CoordinatorEvents:
		l.foldCoordinator(e)
	case event.ClientEvents:
		l.foldClient(e)
	case event.AdminEvents, event.OutsideEvents:
		l.foldAdmin(e)
	}
	if len(l.apps) > 0 || e.Kind == event.ProcessorAssigned {
		l.foldProcessors(e)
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
		l.addTopic(e.Partition.Topic)
	default:
		l.addPart(e.Partition)
	}
}

// foldWorld applies starts, crashes and injected faults.
func (l *Ledger) foldWorld(e *event.Event) {
	if int(e.Node) >= len(l.Nodes) {
		return
	}
	if e.Kind != event.PointReached && e.Kind != event.TimeSkipped {
		l.Calm = e.At
		l.Outages.Observe(e)
	}
	switch e.Kind {
	case event.Corrupted:
		l.foldCorrupted(e)
	case event.NodeSet:
		set := typed.AsNodeSet(e)
		if set.Hindrance == event.DiskFull {
			l.Nodes[e.Node].WasFull = true
		}
		if set.Hindrance == event.DiskBroken {
			l.foldDiskBroken(e.Node, set)
		}
	case event.Started:
		if !l.started && e.At == 0 {
			l.bookInitialLogs()
			l.foldInitialOffsets()
		}
		l.started = true
		l.Nodes[e.Node].Down, l.Nodes[e.Node].erased = false, false
	case event.Crashed:
		crash := typed.AsCrashed(e)
		n, lost := &l.Nodes[e.Node], crash.Cause.LosesWrites()
		n.Down, n.lostPower = true, n.Down && n.lostPower || lost
		n.erased = n.erased || crash.Cause == event.DiskLost
		if k := l.Clients[e.Node]; k != nil {
			k.crashed()
		}
		for _, pt := range l.Parts {
			if s := pt.Replicas[e.Node]; s != nil {
				s.forgetRole()
			}
			if lost && e.Node < id.MaxBrokers {
				pt.In[n.Cluster].suspect(id.SetOf(e.Node), &pt.In[n.Cluster].Registration, e.Index)
			}
			l.weighSides(pt)
		}
		for i := range l.Topics {
			l.topicToChange(int32(i)).Seen[e.Node] = record.WantNone // a broker replays the metadata log again when it starts
		}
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
		l.foldTransactionStored(c, typed.AsTransactionStored(e))
	case event.GroupStored:
		l.foldGroupStored(c, typed.AsGroupStored(e).Group)
	case event.OffsetStored:
		l.foldOffsetStored(c, typed.AsOffsetStored(e))
	case event.OffsetCommitted:
		l.foldOffsetCommitted(e.Node, typed.AsOffsetCommitted(e), e.Index)
	}
}

// addPart returns the entry of a partition, and creates one that is missing. Only a fold may call it.
func (l *Ledger) addPart(p id.Partition) *Part {
	w := p.Word()
	if l.last.word == w && l.last.Slot >= 0 {
		return l.Parts[l.last.Slot]
	}
	i, found := l.find(w)
	if !found {
		l.Index = slices.Insert(l.Index, i, slotOf{w, int32(len(l.Parts))})
		pt := l.newPart(p)
		l.Parts = append(l.Parts, pt)
		for c, requested := range l.Topics[pt.Topic].DesiredBy {
			l.trackFlows(pt, id.Cluster(c), requested)
		}
	}
	l.last = l.Index[i]
	return l.Parts[l.last.Slot]
}

// Seek returns the entry of a partition, or nil if no event has named it.
func (l *Ledger) Seek(p id.Partition) *Part {
	if l.last.word == p.Word() && l.last.Slot >= 0 {
		return l.Parts[l.last.Slot]
	}
	if i, found := l.find(p.Word()); found {
		return l.Parts[l.Index[i].Slot]
	}
	return nil
}

func (l *Ledger) find(word uint32) (int, bool) {
	i := sort.Search(len(l.Index), func(i int) bool { return l.Index[i].word >= word })
	return i, i < len(l.Index) && l.Index[i].word == word
}

func (l *Ledger) newPart(p id.Partition) *Part {
	pt := &Part{ID: p, Slot: int32(len(l.Parts)), Topic: l.addTopic(p.Topic), Loss: Losses{Authority: NoCluster}}
	pt.Replicas = make([]*Shadow, len(l.Nodes))
	pt.In = make([]*ClusterPart, l.Clusters)
	for c := range pt.In {
		pt.In[c] = newClusterPart()
	}
	return pt
}

// addTopic returns the index of a topic in Topics, and creates an entry that is missing. Only a fold may call it.
func (l *Ledger) addTopic(t id.Topic) int32 {
	if i := l.TopicIndex(t); i >= 0 {
		return i
	}
	l.Topics = append(l.Topics, l.newTopic(t))
	return int32(len(l.Topics) - 1)
}

// TopicIndex returns the index of a topic in Topics, or -1 if no event has named it.
func (l *Ledger) TopicIndex(t id.Topic) int32 {
	return int32(slices.IndexFunc(l.Topics, func(x *Topic) bool { return x.ID == t }))
}

// FindTopic returns what is known of a topic. If no event has named it, no cluster has it.
func (l *Ledger) FindTopic(t id.Topic) *Topic {
	if i := l.TopicIndex(t); i >= 0 {
		return l.Topics[i]
	}
	return l.newTopic(t)
}

func (l *Ledger) newTopic(t id.Topic) *Topic {
	return &Topic{ID: t, Desired: make([]record.Desired, l.Clusters),
		Mirror: make([]id.Mirror, l.Clusters), Seen: make([]record.Desired, len(l.Nodes)), MinISR: make([]uint8, l.Clusters),
		madeMinISR: make([]uint8, l.Clusters), configs: make([]topicConfigs, l.Clusters),
		Partitions: make([]partitionCount, l.Clusters), DesiredAt: make([]id.Duration, l.Clusters), DesiredBy: make([]uint64, l.Clusters)}
}

// Cluster is the cluster of node n.
func (l *Ledger) Cluster(n id.Node) id.Cluster {
	if int(n) < len(l.Nodes) {
		return l.Nodes[n].Cluster
	}
	return NoCluster
}

// shadow is the replica of pt on node n, made at first sight.
func (l *Ledger) shadow(pt *Part, n id.Node) *Shadow {
	s := pt.Replicas[n]
	if s == nil {
		s = NewShadow()
		pt.Replicas[n] = s
		for _, o := range pt.Replicas {
			s.Thinned = s.Thinned || o != nil && o.Thinned
		}
	}
	return s
}
