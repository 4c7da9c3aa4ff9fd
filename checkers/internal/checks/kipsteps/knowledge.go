package kipsteps

import (
	"slices"

	"mirrorsim/checkers/internal/checks"
	"mirrorsim/checkers/internal/facts/depend"
	"mirrorsim/checkers/ledger"
	"mirrorsim/checkers/property"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// A history has no messages, and any message can be late, lost or duplicated. This file infers what a node must have known from the order
// of events alone. Where that leaves a doubt, the check is skipped.

// clusterFacts says whether a cluster's controller and mirror coordinators answer from current state.
type clusterFacts struct {
	brokers     id.Set
	absent      id.Set    // the brokers that have crashed and not registered again; no lookup is followed meanwhile
	controllers []id.Node // that have been active and have not crashed since; a deposed one may still answer
	stateTopic  id.Topic  // __mirror_state
	hasDeleted  bool      // a topic or a mirror, whose entries each broker invalidates at its own pace
}

// topicFacts are the values of a topic's mirror.name on one cluster, and how far each broker has replayed them.
type topicFacts struct {
	intents []intent // oldest first; only appended to
	cursors []cursor // by node
}

// cursor is a lower bound on a broker's place in the intents.
type cursor struct {
	reported int32 // it reports once for each intent that it replays, and once when it starts
	replayed int32 // up to and including the one that it reported last
}

// partitionFacts is one partition on one cluster.
type partitionFacts struct {
	members members
	entries []entry
}

// members have been in the ISR, and among the replicas, in every registration of the current leader epoch. The leader knows one of those.
type members struct{ isr, replicas id.Set }

// entry is what __mirror_state holds for the partition under one mirror.
type entry struct {
	mirror id.Mirror
	state  register[record.State]
	lme    register[lme]

	lmeRun     int32 // the latest run for which an LME was stored, or -1
	alignedRun int32 // the run that last went from PREPARING to MIRRORING, or -1; a late write can bring back another run
}

// register is a stored value. Unless it is pending, a read of the current coordinator returns it.
type register[T comparable] struct {
	value   T
	version int32 // tells the latest write from an earlier one of the same value
	pending bool
}

func (r *register[T]) store(v T, version int32) {
	*r = register[T]{v, version, r.pending || v != r.value}
}

func (r *register[T]) commit(v T, version int32) {
	r.pending = v != r.value || r.pending && version != r.version
}

// replica is one broker's replica of a partition.
type replica struct {
	leader leader
	// fetchOffset is at most the offset that its leader last heard from it, apart from a fetch that is still waiting for records.
	fetchOffset int64
	hasFetched  bool
}

func (r *replica) mayHaveFetchedUpTo(end int64) bool { return r.hasFetched && r.fetchOffset <= end }

// followerAnswered notes a follower's fetch offset. It rises only when the current leader has accepted a higher one.
func (j *judge) followerAnswered(answer typed.FetchAnswered, accepted bool) {
	r := j.replica(answer.To)
	leader, _ := j.l.Leader(j.cluster, answer.Partition)
	if !r.hasFetched || answer.FetchOffset < r.fetchOffset || accepted && leader == j.e.Node {
		r.fetchOffset, r.hasFetched = answer.FetchOffset, true
	}
}

// before returns the intent that precedes the one with index i.
func (t *topicFacts) before(i int) intent {
	if i > 0 {
		return t.intents[i-1]
	}
	return intent{}
}

func (t *topicFacts) current() intent { return t.before(len(t.intents)) }

func (t *topicFacts) cursor(n id.Node) *cursor {
	for len(t.cursors) <= int(n) {
		t.cursors = append(t.cursors, cursor{})
	}
	return &t.cursors[n]
}

func newIntent(mirror id.Mirror, desired record.Desired) intent {
	if desired == record.WantNone {
		return intent{}
	}
	return intent{mirror, desired}
}

// intentChanged adds a value of mirror.name. A broker may have read the states for a pending request before or after it.
func (j *judge) intentChanged(next intent) {
	t := j.topic()
	j.intentWritten(t.current(), next)
	t.intents = append(slices.Clip(t.intents), next)
	for q := range j.pendingRequests() {
		q.intents = append(slices.Clip(q.intents), next)
		for i := range q.states {
			q.states[i] |= setOf(record.Unknown)
		}
	}
}

func (j *judge) intentSeen(seen intent) {
	t := j.topic()
	at := t.cursor(j.e.Node)
	first := int(max(at.reported, at.replayed-1))
	if at.reported++; first < len(t.intents) {
		j.suffixDetected(t.before(first), t.intents[first:], seen)
		at.replayed = int32(first + slices.Index(t.intents[first:], seen) + 1)
	}
	for _, pt := range j.l.Parts {
		if pt.ID.Topic == j.e.Partition.Topic {
			j.replicaIn(pt, j.e.Node).leader.desired |= setOf(seen.desired)
		}
	}
}

// desiredSeen returns the desired state that the event's broker sees for the topic.
func (j *judge) desiredSeen() record.Desired { return j.metadata().Seen[j.e.Node] }

// informedBrokers returns the brokers of a cluster that know the topic's current intent and all of its partitions.
func (j *judge) informedBrokers(c id.Cluster) (informed id.Set) {
	t, facts := j.topicOn(c), j.metadata()
	if len(t.intents) == 0 {
		return j.clusters[c].brokers
	}
	for n, at := range t.cursors {
		if int(at.replayed) == len(t.intents) && facts.Partitions[c].Index < facts.DesiredBy[c] {
			informed = informed.With(id.Node(n))
		}
	}
	return informed
}

// knowsUncleanSupport reports whether the event's broker must know that the topic supports unclean elections.
func (j *judge) knowsUncleanSupport() bool {
	t := j.metadata()
	setBeforeIntent := t.Config(j.cluster, record.MirrorUncleanElection).Index < t.DesiredBy[j.cluster]
	return j.l.Metadata.MirrorsUncleanElections(j.part(), j.cluster) && setBeforeIntent && j.informedBrokers(j.cluster).Has(j.e.Node)
}

// knownMembers returns the members that the event's broker knows of. They are empty if it is deposed or has missed a bump.
func (j *judge) knownMembers(log *ledger.Shadow) members {
	if !j.part().In[j.cluster].Current(j.e.Node, log) {
		return members{}
	}
	return j.partitionOn(j.cluster).members
}

// mayRefuseAppends reports whether the event's broker may have had a full disk, or too few in-sync replicas for acks=all.
func (j *judge) mayRefuseAppends(log *ledger.Shadow) bool {
	return j.l.Metadata.Nodes[j.e.Node].WasFull || j.knownMembers(log).isr != j.l.Replicas(j.cluster, j.e.Partition)
}

func (j *judge) partitionChanged(change typed.PartitionChanged) {
	m := &j.partitionOn(j.cluster).members
	if change.Cause == event.PartitionCreated || change.LeaderEpoch != j.l.Was.LeaderEpoch {
		*m = members{change.ISR, change.Replicas}
		if change.Partition.Topic == j.clusters[j.cluster].stateTopic {
			j.forgetInFlight()
		}
	}
	m.isr, m.replicas = m.isr&change.ISR, m.replicas&change.Replicas
}

// storeIsKnown reports whether a cluster's coordinators return the registers of the event's topic: no deposed coordinator still
// serves reads, and no fault has destroyed a stored value.
func (j *judge) storeIsKnown(c id.Cluster) bool {
	if j.clusters[c].hasDeleted || !j.option("loading-answer", "error") {
		return false
	}
	for index := uint16(0); ; index++ {
		pt := j.l.Seek(id.Partition{Topic: j.clusters[c].stateTopic, Index: index})
		if pt == nil {
			return index > 0
		}
		for n, log := range pt.Replicas {
			if log != nil && log.Role == ledger.Leading && !pt.In[c].Current(id.Node(n), log) {
				return false
			}
		}
	}
}

// entryIsDamaged reports whether a fault has destroyed a value of the partition's entry under mirror m that has not been stored again.
func (j *judge) entryIsDamaged(c id.Cluster, p id.Partition, m id.Mirror) bool {
	damage := j.l.Histories.DamageTo(depend.Since(depend.At(c, p).MirrorEntry(m), j.e.Index))
	if damage != "" {
		checks.Suspend(j.r, property.KIPStep, damage)
	}
	return damage != ""
}

// forgetInFlight forgets the requests and lookups in flight to the event's cluster, which another node may now answer from older state.
func (j *judge) forgetInFlight() {
	j.requests = slices.DeleteFunc(j.requests, func(q request) bool { return q.cluster == j.cluster })
	for _, pt := range j.l.Parts {
		j.doubtLookups(pt)
	}
}

// doubtLookups forgets the answers that the event's cluster would give to the lookups of a partition.
func (j *judge) doubtLookups(pt *ledger.Part) {
	if int(pt.Slot) < len(j.replicas) {
		for n := range j.replicas[pt.Slot] {
			j.replicas[pt.Slot][n].leader.prepare.informed &^= j.clusters[j.cluster].brokers
		}
	}
}

// recordedLMEs returns the LMEs of the event's partition on a cluster, under the mirrors that count.
func (j *judge) recordedLMEs(c id.Cluster, counts func(id.Mirror) bool) (recorded []lme, known bool) {
	for _, x := range j.partitionOn(c).entries {
		if x.lme.pending || counts(x.mirror) && j.entryIsDamaged(c, j.e.Partition, x.mirror) {
			return nil, false
		}
		if counts(x.mirror) && x.lmeRun >= 0 {
			recorded = append(recorded, x.lme.value)
		}
	}
	return recorded, true
}

func (p *partitionFacts) entry(m id.Mirror) *entry {
	i := slices.IndexFunc(p.entries, func(x entry) bool { return x.mirror == m })
	if i < 0 {
		i, p.entries = len(p.entries), append(p.entries, entry{mirror: m, lme: register[lme]{value: noLME}, lmeRun: -1, alignedRun: -1})
	}
	return &p.entries[i]
}

func (j *judge) stateStored(stored typed.StateStored) {
	entry := j.partitionOn(j.cluster).entry(stored.Mirror)
	entry.state.store(stored.State, stored.StateEpoch)
	if stored.Before == record.Preparing && stored.State == record.Mirroring {
		entry.alignedRun = stored.Run
	}
	for q := range j.pendingRequests() {
		if int(stored.Partition.Index) < len(q.states) {
			q.states[stored.Partition.Index] |= setOf(stored.State)
		}
	}
	if x := &j.replica(stored.Writer).leader; x.write.op == stored.Op && x.chosen == stored.State {
		x.write.appended = true
	}
}

func (j *judge) lmeStored(stored typed.PositionStored) {
	value := lme{stored.Epoch, stored.Offset}
	x := j.partitionOn(j.cluster).entry(stored.Mirror)
	x.lme.store(value, stored.Run)
	x.lmeRun = max(x.lmeRun, stored.Run)
	j.doubtLookups(j.part())
	mayKeepFirst := !j.option("marker-rerun", "overwrite")
	if s := &j.replica(stored.Writer).leader.step; s.write.op == stored.Op && (s.lme == value || mayKeepFirst) {
		s.write.appended = true
	}
}

func (j *judge) lmeCommitted(commit typed.PositionCommitted) {
	j.partitionOn(j.cluster).entry(commit.Mirror).lme.commit(lme{commit.Epoch, commit.Offset}, commit.Run)
	j.doubtLookups(j.part())
}

// requestCalled starts to follow one topic of a start, stop, pause or resume.
func (j *judge) requestCalled(call typed.AdminCalled) {
	action, ok := call.Request.Action()
	cluster := &j.clusters[j.cluster]
	if !ok || action == wire.RecoverMirrorTopics || call.Patterns ||
		!slices.Equal(cluster.controllers, []id.Node{j.l.Metadata.Controller(j.cluster)}) {
		return
	}
	q := request{op: call.Op, cluster: j.cluster, topic: call.Topic, mirror: call.Mirror, action: action}
	if !slices.ContainsFunc(j.l.Metadata.Topics, func(t *ledger.Topic) bool { return t.ID == call.Topic }) { // no cluster has had it
		q.intents = []intent{{}}
		j.requests = append(j.requests, q)
		return
	}
	q.intents = []intent{j.topic().current()}
	readable := j.storeIsKnown(j.cluster)
	var unread set[record.State] // a broker that forwards the request with older metadata reads no state
	if cluster.brokers&^j.informedBrokers(j.cluster) != 0 {
		unread = setOf(record.Unknown)
	}
	for index := range j.metadata().Partitions[j.cluster].N {
		states := anyState
		if pt := j.l.Seek(id.Partition{Topic: call.Topic, Index: index}); readable && pt != nil &&
			!j.entryIsDamaged(j.cluster, pt.ID, call.Mirror) {
			if stored := j.partitions.At(j.l, pt, j.cluster).entry(call.Mirror).state; !stored.pending {
				states = setOf(stored.value) | unread
			}
		}
		q.states = append(q.states, states)
	}
	j.requests = append(j.requests, q)
}

// pendingRequests yields the requests for the event's topic on its cluster.
func (j *judge) pendingRequests() func(yield func(*request) bool) {
	return func(yield func(*request) bool) {
		for i := range j.requests {
			if q := &j.requests[i]; q.cluster == j.cluster && q.topic == j.e.Partition.Topic && !yield(q) {
				return
			}
		}
	}
}

// brokerChanged notes a registration. A broker starts only when it has replayed its own, and so every intent before it. The time of a
// crash gives a bound too, but one that tells apart two orders of unrelated events, which the exhaustive search takes for one.
func (j *judge) brokerChanged(change typed.BrokerChanged) {
	n, cluster := change.Broker, &j.clusters[j.cluster]
	cluster.brokers = cluster.brokers.With(n)
	for len(j.registered) <= int(n) {
		j.registered = append(j.registered, 0)
	}
	if change.Incarnation <= j.registered[n] {
		return
	}
	j.registered[n], cluster.absent = change.Incarnation, cluster.absent.Without(n)
	for i := int(j.cluster); i < len(j.topics); i += j.l.Clusters {
		t := &j.topics[i]
		*t.cursor(n) = cursor{reported: int32(max(len(t.intents)-1, 0))}
	}
}

// crashed forgets all that a node had in memory.
func (j *judge) crashed() {
	n, cluster := j.e.Node, &j.clusters[j.cluster]
	cluster.controllers = slices.DeleteFunc(cluster.controllers, func(c id.Node) bool { return c == n })
	if !cluster.brokers.Has(n) {
		return
	}
	cluster.absent = cluster.absent.With(n)
	j.forgetInFlight()
	for _, pt := range j.l.Parts {
		j.replicaIn(pt, n).leader = leader{}
	}
	for i := int(j.cluster); i < len(j.topics); i += j.l.Clusters {
		*j.topics[i].cursor(n) = cursor{}
	}
}

// original returns the source's batch of which b is a copy, or nil. A retry can have put the same records there in several epochs.
func (j *judge) original(b *record.Batch) (found *record.Batch) {
	source, ok := j.l.Metadata.Source(j.cluster, j.metadata().Mirror[j.cluster])
	if !ok || !j.informedBrokers(j.cluster).Has(j.e.Node) {
		return nil
	}
	for _, x := range j.part().In[source].History.At(b.Base) {
		if ledger.SameRecords(x.Batch, b) && (found == nil || x.LeaderEpoch == b.LeaderEpoch) {
			found = x.Batch
		}
	}
	return found
}
