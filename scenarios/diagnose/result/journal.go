package result

import (
	"slices"

	"mirrorsim/checkers/ledger"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
	"mirrorsim/scenarios/diagnose/lag"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/expect"
)

// Run is what a journal asks of its run.
type Run interface {
	// SyncsGroup reports whether the filters of a mirror cover a group.
	SyncsGroup(c id.Cluster, m id.Mirror, group id.Node) bool
	// FailureOf returns the error of a step whose admin operations are known to have changed nothing about a topic, and otherwise OK.
	FailureOf(step *format.Step, ops []uint32, topic string) wire.Code
	// StopThatMissed returns the stop that has left a partition's topic out, during the partition's present outage on a source, or nil.
	StopThatMissed(source id.Cluster, p id.Partition) *format.Step
	// OffsetsRetention returns for how long an unused group offset is kept. expires is false if it is kept forever.
	OffsetsRetention() (limit id.Duration, expires bool)
	// FetchTimeout returns how soon a fetcher notices that its connection has failed.
	FetchTimeout() id.Duration
	// TopicName returns the name by which patterns select a topic.
	TopicName(id.Topic) string
	// SyncsConfig reports whether the sync of a mirror covers a topic config.
	SyncsConfig(format.MirrorRef, record.ConfigKey) bool
	// MirrorFilters returns the filters that a mirror has now.
	MirrorFilters(format.MirrorRef) (m format.Mirror, exists bool)
}

// Journal records when the steps of a run began, and the events that can explain a loss.
type Journal struct {
	scenario *format.Scenario
	run      Run
	accepted map[expect.Breach]bool   // by the scenario's allowances
	bounded  map[expect.Breach]bool   // by the bounds that the run has met
	expected map[expect.Identity]bool // by the exact counts that the run has met
	rejected map[expect.Identity]bool // no line of a runbook accepts them
	blockers map[statement]Blockers
	inForce  []FaultsInForce
	refusals map[statement]Explanation

	clock     moment // of the latest entry
	lastEvent uint64 // its index
	begun     []step // even those that have had no effect; see inquiry.steps
	topics    map[id.Topic][]entry
	parts     map[id.Partition][]entry
	stops     []entry // that a controller has accepted, one for each topic
	members   []entry
	groups    []entry   // whether a group has a member, as its coordinator has stored it, and the changes of group filters
	outages   []outages // by the ledger's slot
	lag       *lag.Tracker

	differences []*watchedDifference // empty unless the run follows the prototype
	unstopped   unstoppedTopics
	addedNotes  []string

	fullDisks      id.Set
	hasHalted      bool // a full disk has halted a broker. A scenario can delay that beyond its end
	frozen         id.Set
	lastResorts    lastResorts
	stopOps        map[uint32]bool
	failedOps      map[uint32]bool // the admin operations that have returned an error
	highWatermarks map[replica]int64
	leaderEnds     map[clusterPart]leaderEnd
	waiting        map[clusterPart][]waitingWrite  // oldest first
	readAgain      map[GroupOffset]int64           // how many records, if any
	counted        map[GroupOffset]readCount       // the latest exact count of the group's reads that has held
	syncs          map[clusterMirror][]id.Duration // when the mirror has completed a metadata sync
	lastFilter     filterResult
}

// clusterMirror is a mirror on its destination.
type clusterMirror struct {
	cluster id.Cluster
	mirror  id.Mirror
}

// replica is a partition on one broker.
type replica struct {
	broker    id.Node
	partition id.Partition
}

// moment is a point of the run. Its order decides between entries of the same virtual time.
type moment struct {
	order int
	time  id.Duration
}

// step is a step that has begun.
type step struct {
	*format.Step
	moment
	number     int         // as expect error counts it
	afterEvent uint64      // the index of the last event before it
	ops        []uint32    // the admin operations that began during it
	divergence *divergence // of a start, once it has taken effect
}

// entry is an event on one cluster.
type entry struct {
	moment
	kind     kind
	cluster  id.Cluster
	from, to int64 // the offsets that it is about; to is exclusive
	batch    *record.Batch
	topic    id.Topic
	group    id.Node   // or the client that sent the batch
	unsynced []id.Node // at a stop, the groups that the mirror's filters left out
	mirror   id.Mirror
	source   id.Cluster // of that mirror, which may be deleted later
	desired  record.Desired
	state    record.State
	reason   record.Reason // of a FAILED state
	code     wire.Code     // with which a group has stopped reading

	divergence  *divergence      // at a start
	emptyLeader id.Set           // the successor, if it had a new disk and was elected as the last known leader
	oldLeader   id.Node          // that had the records
	intact      id.Set           // the other members of the ISR, when a batch of the leader was corrupted
	config      *configChange    // that has happened
	expiredBy   record.ConfigKey // the config under which records expire in that way

	origin  record.CommitOrigin // of a stored offset
	accepts lag.Acceptance      // since a change of service

	byStop        bool  // a stop has truncated the log to its last stable offset
	highWatermark int64 // before a truncation
	logStart      int64 // when a group moved
}

type kind uint8

const (
	// Of a topic:
	desiredChanged kind = iota
	topicCreated
	topicRemoved
	configChanged

	// Of a partition:
	sent           // by a producer
	written        // for a producer
	committed      // by a COMMIT marker
	truncated      // by a leader
	leftWithLeader // whose successor has a shorter log
	leaderMoved    // to another broker
	corrupted      // on the leader's disk
	expired        // by retention, DeleteRecords or the cleaner
	stateStored
	offsetStored
	offsetRemoved
	groupMoved     // to offset to
	readAgain      // by a group
	serviceChanged // the cluster takes other writes than before

	// Of a client:
	memberJoined
	memberLeft
	memberCrashed

	// Of a group:
	groupOccupied
	groupEmptied
	groupFilterChanged // of a mirror on the cluster
)

// NewJournal returns an empty journal for a run of s.
func NewJournal(s *format.Scenario, run Run) *Journal {
	return &Journal{
		scenario:       s,
		run:            run,
		expected:       map[expect.Identity]bool{},
		blockers:       map[statement]Blockers{},
		refusals:       map[statement]Explanation{},
		topics:         map[id.Topic][]entry{},
		parts:          map[id.Partition][]entry{},
		failedOps:      map[uint32]bool{},
		stopOps:        map[uint32]bool{},
		highWatermarks: map[replica]int64{},
		leaderEnds:     map[clusterPart]leaderEnd{},
		waiting:        map[clusterPart][]waitingWrite{},
		readAgain:      map[GroupOffset]int64{},
		counted:        map[GroupOffset]readCount{},
		syncs:          map[clusterMirror][]id.Duration{},
		lag:            lag.NewTracker(),
		lastResorts:    lastResorts{},
	}
}

// AddInitialOffset notes an offset that a group starts with, as a member's commit at time 0. No event shows such an offset. It must
// precede the first event, and a later call counts as a later commit.
func (j *Journal) AddInitialOffset(x GroupOffset, offset int64) {
	commit := entry{moment: j.tick(0), kind: offsetStored, cluster: x.Cluster, group: x.Group, to: offset, origin: record.CommitMember}
	j.parts[x.Partition] = append(j.parts[x.Partition], commit)
}

// Begin notes that a step begins. It does nothing if j is nil.
func (j *Journal) Begin(s *format.Due, now id.Duration) {
	if j != nil {
		j.begun = append(j.begun, step{Step: s.Step, moment: j.tick(now), number: s.Number, afterEvent: j.lastEvent})
	}
}

// Expect notes the losses of an exact count that the run has met.
func (j *Journal) Expect(losses []expect.Identity) {
	for _, x := range losses {
		j.expected[x] = true
	}
}

// Reject notes the losses that fail a runbook because none of its lines accepts them.
func (j *Journal) Reject(losses []expect.Breach) {
	j.rejected = map[expect.Identity]bool{}
	for _, x := range losses {
		j.rejected[x.Identity()] = true
	}
}

// AddNote gives the table a note that no limit hides.
func (j *Journal) AddNote(sentence string) { j.addedNotes = append(j.addedNotes, sentence) }

// End notes when the run has ended, which can be long after its last event, and which losses its allowances and its bounds have accepted.
func (j *Journal) End(l *ledger.Ledger, now id.Duration, accepted, bounded map[expect.Breach]bool) {
	j.measureAll(l)
	j.tick(now)
	j.accepted, j.bounded = accepted, bounded
}

// isAllowed reports whether the scenario accepts b by an allowance, a bound or an exact count.
func (j *Journal) isAllowed(b expect.Breach) bool {
	return j.accepted[b] || j.bounded[b] || j.expected[b.Identity()]
}

func (j *Journal) tick(now id.Duration) moment {
	j.clock = moment{j.clock.order + 1, now}
	return j.clock
}

// Observe takes the next event, which l has already folded.
func (j *Journal) Observe(l *ledger.Ledger, e *event.Event) {
	j.lastEvent = e.Index
	j.lastResorts.observe(l, e)
	switch e.Kind {
	case event.IntentChanged:
		j.noteIntent(l, e, typed.AsIntentChanged(e))
	case event.TopicCreated:
		j.noteTopic(l, e, typed.AsTopicCreated(e).Topic, entry{kind: topicCreated})
	case event.TopicRemoved:
		j.noteTopic(l, e, typed.AsTopicRemoved(e).Topic, entry{kind: topicRemoved})
	case event.ConfigChanged:
		j.noteConfig(l, e, typed.AsConfigChanged(e))
	case event.BecameLeader:
		j.followLeader(l, e)
	case event.Corrupted:
		if c := l.Cluster(e.Node); typed.AsCorrupted(e).Corrupt {
			j.noteOfLeader(l, e, entry{kind: corrupted, intact: l.Seek(e.Partition).In[c].ISR.Without(e.Node)})
		}
	case event.BatchSent:
		if b := typed.AsBatchSent(e).Batch; b != nil {
			j.note(e, entry{kind: sent, cluster: ledger.NoCluster, group: e.Node, batch: b})
		}
	case event.Appended:
		j.noteAppend(l, e)
	case event.Truncated:
		x := typed.AsTruncated(e)
		j.noteOfLeader(l, e, entry{kind: truncated, from: x.LogEnd, to: x.LogEndBefore,
			byStop: x.Cause == event.CutToLastStable, highWatermark: j.highWatermarks[replica{e.Node, e.Partition}]})
		j.followLeader(l, e)
	case event.HighWatermark:
		j.highWatermarks[replica{e.Node, e.Partition}] = typed.AsHighWatermark(e).HighWatermark
	case event.StartMoved:
		x := typed.AsStartMoved(e)
		j.noteOfLeader(l, e, entry{kind: expired, from: x.LogStartBefore, to: x.LogStart, expiredBy: record.RetentionMs})
	case event.Compacted:
		x := typed.AsCompacted(e)
		j.noteOfLeader(l, e, entry{kind: expired, from: x.BaseOffset, to: x.End, expiredBy: record.CleanupPolicy})
	case event.StateStored:
		c, x := l.Cluster(e.Node), typed.AsStateStored(e)
		j.note(e, entry{kind: stateStored, cluster: c, state: x.State, reason: x.Reason})
		if x.State == record.Preparing {
			j.noteLateWrites(l, c, e.Partition)
		}
	case event.OffsetStored:
		x, k := typed.AsOffsetStored(e), offsetStored
		if x.Tombstone {
			k = offsetRemoved
		}
		j.note(e, entry{kind: k, cluster: l.Cluster(e.Node), group: x.Group, to: x.Offset, origin: x.Origin})
	case event.MirrorSynced:
		mirror := clusterMirror{l.Cluster(e.Node), typed.AsMirrorSynced(e).Mirror}
		j.syncs[mirror] = append(j.syncs[mirror], e.At)
	case event.ConsumerMoved:
		j.noteMove(l, e, typed.AsConsumerMoved(e))
	case event.ConsumerRead:
		j.noteRead(l, e, typed.AsConsumerRead(e))
	}
	j.observeFacts(l, e)
	j.watchWrites(l, e)
	j.watchOutages(l, e)
	j.lag.Observe(l, e)
	j.unstopped.observe(l, e)
	j.observeDifferences(l, e)
}

func (j *Journal) noteAppend(l *ledger.Ledger, e *event.Event) {
	x := typed.AsAppended(e)
	if x.Origin == event.FromClient {
		j.note(e, entry{kind: written, cluster: l.Cluster(e.Node), from: x.BaseOffset, to: x.LogEnd, batch: x.Batch})
	} else if x.Batch != nil && x.Batch.Control == record.Commit {
		j.noteOfLeader(l, e, entry{kind: committed, from: x.BaseOffset, to: x.LogEnd, batch: x.Batch})
	}
	j.followLeader(l, e)
	j.noteMarker(l, e, x.Batch)
}

func (j *Journal) noteTopic(l *ledger.Ledger, e *event.Event, t id.Topic, x entry) {
	x.moment, x.cluster = j.tick(e.At), l.Cluster(e.Node)
	j.topics[t] = append(j.topics[t], x)
}

func (j *Journal) note(e *event.Event, x entry) {
	x.moment = j.tick(e.At)
	j.parts[e.Partition] = append(j.parts[e.Partition], x)
}

func (j *Journal) noteOfLeader(l *ledger.Ledger, e *event.Event, x entry) {
	x.cluster = l.Cluster(e.Node)
	if leader, _ := l.Leader(x.cluster, e.Partition); leader == e.Node {
		j.note(e, x)
	}
}

func (m moment) when() int { return m.order }

// dated is a step or an entry. A list of them is in the order of the run.
type dated interface{ when() int }

func position[T dated](list []T, m moment) (int, bool) {
	return slices.BinarySearchFunc(list, m.order, func(x T, order int) int { return x.when() - order })
}

// last returns the latest match before m, or nil.
func last[T dated](list []T, m moment, match func(*T) bool) *T {
	i, _ := position(list, m)
	for i--; i >= 0; i-- {
		if match(&list[i]) {
			return &list[i]
		}
	}
	return nil
}

// first returns the earliest match after m, or nil.
func first[T dated](list []T, m moment, match func(*T) bool) *T {
	for i, _ := position(list, moment{order: m.order + 1}); i < len(list); i++ {
		if match(&list[i]) {
			return &list[i]
		}
	}
	return nil
}

// end returns a moment after every entry.
func (j *Journal) end() moment { return moment{j.clock.order + 1, j.clock.time} }

// during returns the step that was under way at m, or nil.
func (j *Journal) during(m moment) *step { return last(j.begun, m, func(*step) bool { return true }) }

// is matches the steps of type A that meet a condition.
func is[A format.Act](match func(A) bool) func(*step) bool {
	return func(s *step) bool {
		a, ok := s.Do.(A)
		return ok && match(a)
	}
}

// on matches the entries of one kind on one cluster.
func on(k kind, c id.Cluster) func(*entry) bool {
	return func(x *entry) bool { return x.kind == k && x.cluster == c }
}
