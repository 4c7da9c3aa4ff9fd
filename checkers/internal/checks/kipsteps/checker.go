package kipsteps

import (
	"slices"

	"mirrorsim/checkers/internal/checks"
	"mirrorsim/checkers/ledger"
	"mirrorsim/checkers/property"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// Checkers returns the family's checkers for a new run.
func Checkers() []checks.Checker { return []checks.Checker{&checker{}} }

type checker struct {
	checks.Defaults
	clusters   []clusterFacts
	topics     []topicFacts // by the ledger's index of the topic, and then by cluster
	partitions checks.PerCluster[partitionFacts]
	replicas   [][]replica // by the partition's slot, and then by node
	requests   []request
	started    id.Set  // the brokers that have started; their earlier events only declare an initial state
	registered []int32 // by broker: its newest incarnation in the metadata log

	occurred  kindSet // in a history that may lack some
	doubtful  []doubtful
	exercised uint64 // a bit for each step that has been checked
}

func (*checker) Properties() []property.ID { return []property.ID{property.KIPStep} }

func (*checker) Kinds() []event.Kind {
	return []event.Kind{
		event.Started, event.Crashed, event.AdminCalled, event.AdminReturned, event.OffsetStored, event.MirrorSynced,
		event.TopicCreated, event.TopicGrown, event.TopicRemoved, event.PartitionChanged, event.MirrorCreated, event.MirrorRemoved,
		event.IntentChanged, event.ConfigChanged, event.AclChanged, event.BrokerChanged, event.ControllerElected,
		event.StateStored, event.StateCommitted, event.PositionStored, event.PositionCommitted, event.EntryRemoved,
		event.IntentSeen, event.BecameLeader, event.BecameFollower, event.ReplicaRemoved, event.ReplicaFailed, event.FetchAnswered,
		event.Appended, event.Truncated, event.StartMoved, event.EpochAdded, event.HighWatermark, event.Compacted, event.ProducersReset,
		event.StateReadReturned, event.StateWriteCalled, event.StateWriteReturned, event.StateEntered, event.WritableChanged,
		event.PositionRecalled, event.LookupReturned, event.Aligned, event.MirrorFetchStarted, event.MirrorFetched, event.MirrorFetchStopped,
		event.PositionWriteCalled, event.PositionWriteReturned, event.StopStepDone,
	}
}

func (c *checker) Observe(l *ledger.Ledger, e *event.Event, r *checks.Reporter) {
	j := judge{c, l, e, r, l.ClusterOfEvent(e)}
	if len(l.Topology.Options) == 0 || j.cluster == ledger.NoCluster {
		return
	}
	if c.clusters == nil {
		c.clusters = make([]clusterFacts, l.Clusters)
	}
	if l.Topology.MayLackEvents {
		j.noteKind()
	}
	if e.Kind.Group() == event.MetadataEvents {
		j.observeMetadata()
	} else {
		j.observeNode()
	}
}

// observeMetadata takes a record of the metadata log.
func (j *judge) observeMetadata() {
	switch e, cluster := j.e, &j.clusters[j.cluster]; e.Kind {
	case event.IntentChanged:
		change := typed.AsIntentChanged(e)
		j.intentChanged(newIntent(change.Mirror, change.Desired))
	case event.PartitionChanged:
		j.partitionChanged(typed.AsPartitionChanged(e))
	case event.ConfigChanged:
		j.configSynced(typed.AsConfigChanged(e))
	case event.AclChanged:
		j.aclSynced(typed.AsAclChanged(e))
	case event.BrokerChanged:
		j.brokerChanged(typed.AsBrokerChanged(e))
	case event.ControllerElected:
		if n := typed.AsControllerElected(e).Controller; !slices.Contains(cluster.controllers, n) {
			cluster.controllers = append(cluster.controllers, n)
		}
		j.forgetInFlight()
	case event.TopicCreated:
		if created := typed.AsTopicCreated(e); created.Flags.Has(event.MirrorStateTopic) {
			cluster.stateTopic = created.Topic
		}
		j.forgetInFlight()
	case event.TopicGrown:
		j.forgetInFlight()
	case event.TopicRemoved:
		j.intentChanged(intent{})
		fallthrough
	case event.MirrorRemoved:
		cluster.hasDeleted = true
		j.forgetInFlight()
	}
}

// observeNode takes an event of an admin, a coordinator or a replica.
func (j *judge) observeNode() {
	switch e := j.e; e.Kind {
	case event.Started:
		if e.Node < id.MaxBrokers {
			j.started = j.started.With(e.Node)
		}
	case event.Crashed:
		j.crashed()
	case event.AdminCalled:
		j.requestCalled(typed.AsAdminCalled(e))
	case event.AdminReturned:
		result := typed.AsAdminReturned(e)
		if i := slices.IndexFunc(j.requests, func(q request) bool { return q.op == result.Op && q.topic == result.Topic }); i >= 0 {
			j.requestReturned(j.requests[i], result)
			j.requests = slices.Delete(j.requests, i, i+1)
		}
	case event.OffsetStored:
		j.offsetSynced(typed.AsOffsetStored(e))
	case event.MirrorSynced:
		j.syncEnded()
	case event.EntryRemoved:
		j.clusters[j.cluster].hasDeleted = true
	case event.StateStored:
		j.stateStored(typed.AsStateStored(e))
	case event.StateCommitted:
		if commit := typed.AsStateCommitted(e); !j.l.Mirrors.IsStaleCommit(j.cluster, e) {
			j.partitionOn(j.cluster).entry(commit.Mirror).state.commit(commit.State, commit.StateEpoch)
		}
	case event.PositionStored:
		j.lmeStored(typed.AsPositionStored(e))
	case event.PositionCommitted:
		if !j.l.Mirrors.IsStaleCommit(j.cluster, e) {
			j.lmeCommitted(typed.AsPositionCommitted(e))
		}
	case event.IntentSeen:
		seen := typed.AsIntentSeen(e)
		j.intentSeen(newIntent(seen.Mirror, seen.Desired))
	default:
		if pt := j.part(); j.started.Has(e.Node) && !j.l.Topic(pt).Internal && int(e.Node) < len(pt.Replicas) {
			j.observeReplica(&j.replicaIn(pt, e.Node).leader, pt.Replicas[e.Node])
		}
	}
}

func (j *judge) observeReplica(x *leader, log *ledger.Shadow) {
	switch e := j.e; {
	case log == nil:
	case e.Kind == event.FetchAnswered:
		j.fetchAnswered(log, typed.AsFetchAnswered(e))
	case e.Kind == event.ProducersReset:
		j.producersExpired(typed.AsProducersReset(e))
	case e.Kind == event.BecameFollower, e.Kind == event.ReplicaRemoved, e.Kind == event.ReplicaFailed:
		*x = leader{}
	case log.Role == ledger.Leading && j.option("leader", "built-in"):
		j.observeLeader(x, log)
		j.remember(x, log)
	}
}

func (j *judge) fetchAnswered(log *ledger.Shadow, answer typed.FetchAnswered) {
	switch hasPosition := answer.Code == wire.OK || answer.Code == wire.OffsetOutOfRange; {
	case answer.To >= id.MaxBrokers:
	case answer.Fetcher == event.MirrorFetcher && !j.replica(answer.To).leader.hasRead: // the fetcher went with its leadership
	case answer.Fetcher == event.Follower:
		j.followerAnswered(answer, answer.Code == wire.OK && !answer.Diverging)
	case answer.Fetcher == event.MirrorFetcher && hasPosition:
		next := answers{count: 1, lastEpoch: answer.LastFetchedEpoch, position: j.sourceAnswered(log, answer)}
		if next.position.outOfRange {
			next.logStart, next.logEnd = log.Start, log.End
		}
		f := &j.replica(answer.To).leader.fetcher
		if f.answers.count > 0 && f.answers != next {
			next = answers{count: 2}
		}
		f.answers, f.sourceHW = next, max(f.sourceHW, log.HighWatermark)
	}
}

// observeLeader takes an event of a partition's built-in leader.
func (j *judge) observeLeader(x *leader, log *ledger.Shadow) {
	switch e := j.e; e.Kind {
	case event.StateReadReturned:
		j.stateRead(x, typed.AsStateReadReturned(e))
	case event.StateWriteCalled:
		j.stateChosen(x, typed.AsStateWriteCalled(e))
	case event.StateWriteReturned:
		j.stateWritten(x, typed.AsStateWriteReturned(e))
	case event.StateEntered:
		j.stateEntered(x, typed.AsStateEntered(e))
	case event.WritableChanged:
		if typed.AsWritableChanged(e).Writable {
			j.madeWritable(x)
		}
	case event.PositionRecalled:
		own := typed.AsPositionRecalled(e)
		x.prepare.own, x.prepare.found, x.prepare.recalled = lme{own.Epoch, own.Offset}, own.Found, true
	case event.LookupReturned:
		j.lookupReturned(x, typed.AsLookupReturned(e))
	case event.Aligned:
		j.replicasAwaited(x, log)
	case event.MirrorFetchStarted:
		j.fetcherStarted(x, log, typed.AsMirrorFetchStarted(e))
	case event.MirrorFetched:
		j.fetched(x, log, typed.AsMirrorFetched(e))
	case event.MirrorFetchStopped:
		x.fetcher = fetcher{}
	case event.PositionWriteCalled:
		j.lmeSent(x, log, typed.AsPositionWriteCalled(e))
	case event.PositionWriteReturned:
		j.lmeWritten(x, typed.AsPositionWriteReturned(e))
	case event.StopStepDone:
		j.stepDone(x, log, typed.AsStopStepDone(e))
	case event.Appended:
		switch appended := typed.AsAppended(e); appended.Origin {
		case event.FromMirror:
			j.batchMirrored(x, appended.Batch)
		case event.FromStop:
			j.markerAppended(x, log, appended.Batch)
		}
	case event.Truncated:
		switch cut := typed.AsTruncated(e); cut.Cause {
		case event.AlignedToLME:
			j.truncatedToLME(x, log, cut)
		case event.CutToLastStable:
			j.truncatedToLSO(x, log, cut)
		case event.Diverged, event.RestartedAt:
			j.truncatedByFetcher(x, cut)
		}
	}
}

// remember keeps what the next step is judged by. The ledger shows a log only as it is after an event.
func (j *judge) remember(x *leader, log *ledger.Shadow) {
	switch {
	case x.entered == record.Preparing && x.prepare.phase == truncating:
		x.prepare.offset = j.truncationOffset(log, x.prepare.lme)
	case x.entered == record.Stopping:
		x.step.lastStable, x.step.open = log.LastStable(), len(log.Open)
		x.step.removesAll = x.step.lastStable == log.Start
	}
}

// These return the state of the event's topic, partition and replicas. The checker's own is created at first sight.

func (j *judge) part() *ledger.Part         { return j.l.Seek(j.e.Partition) }
func (j *judge) metadata() *ledger.Topic    { return j.l.Metadata.FindTopic(j.e.Partition.Topic) }
func (j *judge) topic() *topicFacts         { return j.topicOn(j.cluster) }
func (j *judge) replica(n id.Node) *replica { return j.replicaIn(j.part(), n) }

func (j *judge) partitionOn(c id.Cluster) *partitionFacts { return j.partitions.At(j.l, j.part(), c) }

func (j *judge) topicOn(c id.Cluster) *topicFacts {
	first := int(j.l.Metadata.TopicIndex(j.e.Partition.Topic)) * j.l.Clusters
	for len(j.topics) < first+j.l.Clusters {
		j.topics = append(j.topics, topicFacts{})
	}
	return &j.topics[first+int(c)]
}

func (j *judge) replicaIn(pt *ledger.Part, n id.Node) *replica {
	for len(j.replicas) <= int(pt.Slot) {
		j.replicas = append(j.replicas, nil)
	}
	row := &j.replicas[pt.Slot]
	for len(*row) <= int(n) {
		*row = append(*row, replica{})
	}
	return &(*row)[n]
}
