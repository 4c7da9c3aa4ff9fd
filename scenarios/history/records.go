package history

import (
	"github.com/go-json-experiment/json/jsontext"

	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// state is a record of __mirror_state, with what checkers read of it.
type state struct {
	Entry       jsontext.Value `json:"entry"`
	Mirror      jsontext.Value `json:"mirror"`
	Partition   jsontext.Value `json:"partition"`
	Life        lenientWide    `json:"life"`
	Tombstone   bool           `json:"tombstone,omitzero"`
	Run         int32          `json:"run,omitzero"`
	LeaderEpoch int32          `json:"leader_epoch,omitzero"`
	State       jsontext.Value `json:"state,omitempty"`
	StateEpoch  int32          `json:"state_epoch,omitzero"`
	Epoch       int32          `json:"epoch,omitzero"`
	Offset      lenientWide    `json:"offset,omitzero"`
}

// transaction is a record of __transaction_state, with the fields that checkers read.
type transaction struct {
	Client        jsontext.Value   `json:"client"`
	ProducerID    lenientWide      `json:"producer_id"`
	ProducerEpoch int16            `json:"producer_epoch"`
	State         jsontext.Value   `json:"state"`
	Partitions    []jsontext.Value `json:"partitions,omitempty"`
}

// group is a record of __consumer_offsets: an offset commit if it has a partition, and otherwise the group's membership.
type group struct {
	Group      jsontext.Value `json:"group,omitempty"`
	Fence      jsontext.Value `json:"fence,omitempty"` // in place of Group: the partition whose fencing token Offset is
	Generation int32          `json:"generation"`
	Member     uint32         `json:"member,omitzero"`
	Partition  jsontext.Value `json:"partition,omitempty"`
	Origin     jsontext.Value `json:"origin,omitempty"`
	Mirror     jsontext.Value `json:"mirror,omitempty"`
	Tombstone  bool           `json:"tombstone,omitzero"`
	Offset     offsetOrToken  `json:"offset,omitzero"`
	Epoch      int32          `json:"epoch,omitzero"`
	Life       lenientWide    `json:"life,omitzero"`
	Synced     *sourceVersion `json:"synced,omitempty"`
}

// sourceVersion is a record.SourceVersion.
type sourceVersion struct {
	Cluster jsontext.Value `json:"cluster"`
	Epoch   int32          `json:"epoch"`
	Offset  lenientWide    `json:"offset"`
}

// recordCodec converts the named values in the records of internal topics. It keeps the first error.
type recordCodec struct {
	names *names
	bad   *refusal
}

func (c *recordCodec) put(f form, v int64) jsontext.Value {
	text, ok := f.put(nil, c.names, v)
	if !ok && c.bad == nil {
		c.bad = refuse("not " + f.accepts)
	}
	return text
}

func (c *recordCodec) take(field string, f form, raw jsontext.Value) int64 {
	v, bad := f.take(raw, c.names)
	if bad != nil && c.bad == nil {
		c.bad = refuse("a record's "+field+": "+bad.message, bad.want...)
	}
	return v
}

func (c *recordCodec) takePartition(f form, raw jsontext.Value) id.Partition {
	return partitionOf(c.take("partition", f, raw))
}

func (c *recordCodec) putTransaction(t *record.Transaction) transaction {
	x := transaction{Client: c.put(client, int64(t.Client)), ProducerID: lenientWide(t.ProducerID), ProducerEpoch: t.ProducerEpoch,
		State: c.put(transactionWords, int64(t.State))}
	for _, p := range t.Partitions {
		x.Partitions = append(x.Partitions, c.put(clientPartition, int64(p.Word())))
	}
	return x
}

func (c *recordCodec) takeTransaction(x *transaction) record.Transaction {
	t := record.Transaction{Client: id.Node(c.take("client", client, x.Client)), ProducerID: int64(x.ProducerID),
		ProducerEpoch: x.ProducerEpoch, State: record.TransactionState(c.take("state", transactionWords, x.State)),
		Next: record.NoProducer, Previous: record.NoProducer}
	for _, p := range x.Partitions {
		t.Partitions = append(t.Partitions, c.takePartition(clientPartition, p))
	}
	return t
}

func (c *recordCodec) putGroup(g *record.GroupRecord) group {
	if g.Kind == record.OffsetFence {
		token := offsetOrToken{lenientWide: lenientWide(g.Offset), isToken: true}
		return group{Fence: c.put(clientPartition, int64(g.Partition.Word())), Offset: token, Life: lenientWide(g.CreatedAt)}
	}
	x := group{Group: c.put(client, int64(g.Group.Client)), Generation: g.Generation, Member: g.Member, Tombstone: g.Tombstone,
		Offset: offsetOrToken{lenientWide: lenientWide(g.Offset)}, Epoch: g.Epoch, Life: lenientWide(g.CreatedAt)}
	if g.Kind == record.OffsetCommit {
		x.Partition, x.Origin = c.put(clientPartition, int64(g.Partition.Word())), c.put(commitWords, int64(g.Origin))
	}
	if g.Mirror != 0 {
		x.Mirror = c.put(mirror, int64(g.Mirror))
	}
	if v := g.Synced; v != (record.SourceVersion{}) {
		x.Synced = &sourceVersion{Cluster: c.put(cluster, int64(v.Cluster)), Epoch: v.Epoch, Offset: lenientWide(v.Offset)}
	}
	return x
}

func (c *recordCodec) takeGroup(x *group) record.GroupRecord {
	if x.Fence != nil {
		fenced := c.takePartition(clientPartition, x.Fence)
		return record.GroupRecord{Kind: record.OffsetFence, Partition: fenced, Offset: int64(x.Offset.lenientWide), CreatedAt: int64(x.Life)}
	}
	member := id.Node(c.take("group", client, x.Group))
	g := record.GroupRecord{Kind: record.GroupMetadata, Group: record.Group{Client: member, Name: c.names.of.Node(member)},
		Generation: x.Generation, Member: x.Member, Tombstone: x.Tombstone, Offset: int64(x.Offset.lenientWide), Epoch: x.Epoch,
		CreatedAt: int64(x.Life)}
	if x.Partition != nil || x.Origin != nil {
		g.Kind, g.Partition = record.OffsetCommit, c.takePartition(clientPartition, x.Partition)
		g.Origin = record.CommitOrigin(c.take("origin", commitWords, x.Origin))
	}
	if x.Mirror != nil {
		g.Mirror = id.Mirror(c.take("mirror", mirror, x.Mirror))
	}
	if v := x.Synced; v != nil {
		g.Synced = record.SourceVersion{Cluster: id.Cluster(c.take("cluster", cluster, v.Cluster)), Epoch: v.Epoch, Offset: int64(v.Offset)}
	}
	return g
}

func (c *recordCodec) putState(s *record.MirrorState) state {
	x := state{
		Entry:       c.put(entryWords, int64(s.Kind)),
		Mirror:      c.put(mirror, int64(s.Mirror)),
		Partition:   c.put(partition, int64(s.Partition.Word())),
		Life:        lenientWide(s.Life),
		Tombstone:   s.Tombstone,
		Run:         s.Run,
		LeaderEpoch: s.LeaderEpoch,
		StateEpoch:  s.StateEpoch,
		Epoch:       s.Epoch,
		Offset:      lenientWide(s.Offset),
	}
	if s.Kind == record.MirrorPartitionState && !s.Tombstone {
		x.State = c.put(stateWords, int64(s.State))
	}
	return x
}

func (c *recordCodec) takeState(x *state) record.MirrorState {
	s := record.MirrorState{Kind: record.MirrorStateKind(c.take("entry", entryWords, x.Entry)),
		Mirror: id.Mirror(c.take("mirror", mirror, x.Mirror)), Partition: c.takePartition(partition, x.Partition),
		Life: int64(x.Life), Tombstone: x.Tombstone, Run: x.Run, LeaderEpoch: x.LeaderEpoch, StateEpoch: x.StateEpoch,
		Epoch: x.Epoch, Offset: int64(x.Offset)}
	if s.Kind == record.MirrorPartitionState && !s.Tombstone {
		s.State = record.State(c.take("state", stateWords, x.State))
	}
	return s
}

func convertAll[From, To any](records []From, convert func(*From) To) (converted []To) {
	for i := range records {
		converted = append(converted, convert(&records[i]))
	}
	return converted
}
