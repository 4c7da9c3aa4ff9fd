package record

import (
	"encoding/binary"

	"mirrorsim/model/id"
)

// Group is a consumer group: the client that is its only member, on whichever cluster, and the group's id, by which lists
// and patterns name it. A group of that id exists on every cluster, with offsets of its own on each.
type Group struct {
	Client id.Node
	Name   string // group.id; never empty
}

// Words are the group's fields as numbers, in a fixed order, appended to dst.
func (g Group) Words(dst []uint64) []uint64 { return append(dst, uint64(g.Client), TextWord(g.Name)) }

// GroupKind is the kind of a __consumer_offsets record.
type GroupKind uint8

// The kinds, with Kafka's key versions: OffsetCommitKey 1, GroupMetadataKey 2.
const (
	OffsetCommit  GroupKind = 1
	GroupMetadata GroupKind = 2
	// OffsetFence is not in Kafka. It has no group, and its Offset is the fencing token of Partition (offset-reclamp=all-and-fence).
	OffsetFence GroupKind = 3
)

// CommitOrigin says by whom an offset was committed.
type CommitOrigin uint8

// The origins. All but the member's are foreign: of somebody who is not in the group.
const (
	CommitMember CommitOrigin = iota // the group's member
	CommitMirror                     // mirror-wide work, from the source's offset (section 9 of the design)
	CommitAdmin                      // an admin's AlterConsumerGroupOffsets
	CommitLower                      // a leader that cut its log: the offset stood above the cut (D31)
)

// String returns the origin's word in history files.
func (o CommitOrigin) String() string {
	words := [...]string{CommitMember: "member", CommitMirror: "mirror", CommitAdmin: "admin", CommitLower: "lowered"}
	if int(o) < len(words) {
		return words[o]
	}
	return "?"
}

// GroupRecord is one record of __consumer_offsets. The key is (kind, group) of a GroupMetadata and (kind, group, partition)
// of an OffsetCommit. A tombstone has no value.
type GroupRecord struct {
	Kind      GroupKind
	Group     Group
	Partition id.Partition // OffsetCommit
	Tombstone bool         // OffsetCommit: the topic was deleted

	Generation int32  // GroupMetadata: raised by every join; OffsetCommit: in which it was committed, -1 if foreign
	Member     uint32 // GroupMetadata: the member; 0: the group is empty

	Offset int64 // OffsetCommit: the next one to read
	Epoch  int32 // OffsetCommit: leader epoch of the record before it; -1: not known
	Origin CommitOrigin
	Mirror id.Mirror // OffsetCommit: of CommitMirror and CommitLower, for which mirror
	// CreatedAt, of an OffsetCommit, is where the metadata log created the topic: one that is made again under its id, as a mirror
	// makes it, has other offsets. Kafka's is never given out twice.
	CreatedAt int64
	// Synced, of an OffsetCommit, is the source commit that a mirror copied last. Local commits carry it forward, and so does the
	// tombstone of an expired offset, in a record header.
	Synced SourceVersion
}

// appendRecord appends a __consumer_offsets record: fixed-width fields, big endian, but for the group's id.
func (g *GroupRecord) appendRecord(dst []byte, delta int32) []byte {
	var keyBuf, buf [64]byte
	key := append(keyBuf[:0], byte(g.Kind), byte(g.Group.Client))
	key = append(key, g.Group.Name...)
	value := buf[:0]
	if g.Kind != GroupMetadata {
		key = binary.BigEndian.AppendUint32(key, g.Partition.Word())
	}
	switch {
	case g.Tombstone && g.Synced != (SourceVersion{}):
		header := g.appendSynced(binary.BigEndian.AppendUint64([]byte(syncedHeader), uint64(g.CreatedAt)))
		return appendWithHeaders(dst, delta, key, nil, header)
	case g.Tombstone:
		value = nil
	case g.Kind != GroupMetadata:
		value = binary.BigEndian.AppendUint64(value, uint64(g.Offset))
		value = binary.BigEndian.AppendUint32(value, uint32(g.Epoch))
		value = binary.BigEndian.AppendUint32(value, uint32(g.Generation))
		value = append(value, byte(g.Origin), byte(g.Mirror))
		value = binary.BigEndian.AppendUint64(value, uint64(g.CreatedAt))
		if g.Synced != (SourceVersion{}) {
			value = g.appendSynced(value)
		}
	default:
		value = binary.BigEndian.AppendUint32(value, uint32(g.Generation))
		value = binary.BigEndian.AppendUint32(value, g.Member)
	}
	return appendRecord(dst, delta, key, value)
}

// syncedHeader begins the headers of a tombstone that has a source version: one header, its key, and the length of its 21-byte value.
// The numbers are zigzag varints.
const syncedHeader = "\x02\x0csynced\x2a"

func (g *GroupRecord) appendSynced(dst []byte) []byte {
	dst = append(dst, byte(g.Synced.Cluster))
	dst = binary.BigEndian.AppendUint32(dst, uint32(g.Synced.Epoch))
	return binary.BigEndian.AppendUint64(dst, uint64(g.Synced.Offset))
}

// NewGroups is a batch of __consumer_offsets records, not yet at an offset. It has at least one record.
func NewGroups(groups []GroupRecord) *Batch {
	b := &Batch{Last: int64(len(groups) - 1), LeaderEpoch: -1, ProducerID: NoProducer, ProducerEpoch: -1,
		BaseSequence: NoSequence, Groups: groups}
	return b.Sealed()
}
