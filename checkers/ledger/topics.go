package ledger

import (
	"slices"

	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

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

// addTopic returns the index of a topic in Topics, and creates an entry that is missing. Only a fold may call it.
func (md *Metadata) addTopic(t id.Topic) int32 {
	if i := md.TopicIndex(t); i >= 0 {
		return i
	}
	md.Topics = append(md.Topics, md.newTopic(t))
	return int32(len(md.Topics) - 1)
}

// TopicIndex returns the index of a topic in Topics, or -1 if no event has named it.
func (md *Metadata) TopicIndex(t id.Topic) int32 {
	return int32(slices.IndexFunc(md.Topics, func(x *Topic) bool { return x.ID == t }))
}

// FindTopic returns what is known of a topic. If no event has named it, no cluster has it.
func (md *Metadata) FindTopic(t id.Topic) *Topic {
	if i := md.TopicIndex(t); i >= 0 {
		return md.Topics[i]
	}
	return md.newTopic(t)
}

func (md *Metadata) newTopic(t id.Topic) *Topic {
	l := md.ledger
	return &Topic{ID: t, Desired: make([]record.Desired, l.Clusters),
		Mirror: make([]id.Mirror, l.Clusters), Seen: make([]record.Desired, len(md.Nodes)), MinISR: make([]uint8, l.Clusters),
		madeMinISR: make([]uint8, l.Clusters), configs: make([]topicConfigs, l.Clusters),
		Partitions: make([]partitionCount, l.Clusters), DesiredAt: make([]id.Duration, l.Clusters), DesiredBy: make([]uint64, l.Clusters)}
}

// topicToChange is the topic at i, which no clone shares any more.
func (md *Metadata) topicToChange(i int32) *Topic {
	if t := md.Topics[i]; t.shared {
		u := *t
		u.shared = false
		u.Desired, u.Mirror, u.Seen = slices.Clone(t.Desired), slices.Clone(t.Mirror), slices.Clone(t.Seen)
		u.Partitions, u.DesiredAt, u.DesiredBy = slices.Clone(t.Partitions), slices.Clone(t.DesiredAt), slices.Clone(t.DesiredBy)
		u.MinISR, u.madeMinISR, u.configs = slices.Clone(t.MinISR), slices.Clone(t.madeMinISR), slices.Clone(t.configs)
		md.Topics[i] = &u
	}
	return md.Topics[i]
}

// MirrorsUncleanElections tells whether the partition's topic has mirror.unclean.leader.election.enable on cluster c.
func (md *Metadata) MirrorsUncleanElections(pt *Part, c id.Cluster) bool {
	if x := md.Topics[pt.Topic].Config(c, record.MirrorUncleanElection); x.Set {
		return x.Number == 1
	}
	return md.Topics[pt.Topic].unclean>>c&1 != 0
}

// foldIntentSeen records the desired mirror state that a broker has seen for a topic.
func (md *Metadata) foldIntentSeen(broker id.Node, seen typed.IntentSeen) {
	i := md.addTopic(seen.Topic)
	md.topicToChange(i).Seen[broker] = seen.Desired
	for _, pt := range md.ledger.Parts {
		if pt.Topic == i {
			md.ledger.Mirrors.weighSides(pt)
		}
	}
}

// forgetSeen records that a broker's metadata image no longer has the topic at index i.
func (md *Metadata) forgetSeen(i int32, broker id.Node) {
	md.topicToChange(i).Seen[broker] = record.WantNone
}

// markFailedOver records that pt is the partition of its topic whose production has moved last.
func (md *Metadata) markFailedOver(pt *Part) { md.topicToChange(pt.Topic).failedOver = &pt.ID }

func (t *Topic) appendState(dst []byte) []byte {
	for c, d := range t.Desired {
		dst = append(dst, byte(d), byte(t.Mirror[c]), t.MinISR[c], t.madeMinISR[c], byte(t.Partitions[c].N))
		dst = t.configs[c].appendState(dst)
	}
	for _, d := range t.Seen {
		dst = append(dst, byte(d))
	}
	return Words(dst, t.unclean, t.electable)
}
