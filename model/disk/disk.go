package disk

import (
	"slices"
	"sort"

	"mirrorsim/model/assert"
	"mirrorsim/model/id"
	"mirrorsim/model/kip1279"
	"mirrorsim/model/record"
)

// File is one kind of file.
type File uint8

// The files. Log segments and the leader-epoch checkpoint are written at once and never synced, unless a choice says so
// (Kafka leaves that to the operating system). The high-watermark and log-start checkpoints are small files that are
// replaced whole and synced. The metadata log is synced before it is acknowledged.
const (
	LogFile File = iota
	EpochFile
	Files
)

// String is the file's name in fault plans.
func (f File) String() string {
	switch f {
	case LogFile:
		return "log"
	case EpochFile:
		return "leader-epoch-checkpoint"
	}
	return "?"
}

// Epoch is one entry of a leader-epoch checkpoint: the epoch and the offset of its first record.
type Epoch = kip1279.EpochEntry

// Snapshot is a producer snapshot file: what the log knew of producers at Offset, all that ended below it counted. Kafka
// writes one whenever a segment rolls, and syncs it. It is never changed.
type Snapshot struct {
	Offset int64
	State  interface{ AppendState(dst []byte) []byte }
}

// Partition is the files of one replica. Batches and Epochs are only ever appended to or cut, never changed in place:
// messages and forks share their prefixes. Who cuts one caps it (s[:n:n]), so that the next append moves it elsewhere.
type Partition struct {
	ID              id.Partition
	CreatedAt       int64 // offset in the metadata log of the record that created the topic: a topic of this id may come again
	AssignedAt      int64 // offset that the broker's metadata had reached when it created this replica
	Start, End      int64 // log start offset and log end offset
	Batches         []*record.Batch
	BatchesSynced   int // a power loss keeps at least so many
	Epochs          []Epoch
	EpochsSynced    int
	HighWatermark   int64      // the checkpoint
	StartCheckpoint int64      // the log-start checkpoint
	Snapshots       []Snapshot // ascending
	CleanedFrom     int64      // the first offset at which the cleaner has removed something
	CleanedTo       int64      // the end of the records that its gaps rely on, which may be above End; 0 if it has removed nothing
	SuspectTo       int64      // a gap below it may rely on a record that the log will never have
	Flipped         []int64    // first offsets of batches of which a bit is not as it was written; appended to or cut

	Segments []int64         // base offsets of the segments after the first, ascending
	Hidden   []*record.Batch // batches of the first segment that lie wholly below Start; recovery still reads them
	Aborted  []Aborted       // the transaction index, in the order of the markers
	Closed   bool            // the log was shut down cleanly and needs no recovery

	Discarded []record.DiscardedEpoch // a checkpoint that is replaced whole and synced; ascending, and no epoch of it is in Epochs
}

// Aborted is an entry of the transaction index: a transaction from offset First to its ABORT marker at Last.
type Aborted struct {
	ProducerID  int64
	First, Last int64
	// LastStable is the first offset of the oldest transaction that was open when the entry was written, or else Last+1. Only a value
	// above that can hide later entries.
	LastStable int64
}

// Disk is what one node keeps.
type Disk struct {
	Incarnation uint32       // how often the node has started, synced
	Partitions  []*Partition // ordered by ID
	Full        bool         // no batch can be appended to a log
	// Broken are the partitions whose log can be neither read nor written, each of which stands for a log directory of its
	// own (KIP-112); the zero partition stands for all. What is in them is not lost. Never changed in place.
	Broken []id.Partition
	// Of a metadata log only.
	Metadata        []record.Metadata
	ControllerEpoch int32

	CleanShutdown uint32 // the last incarnation of a broker that closed all its logs; 0 if none did
}

// Breaks tells whether the log of p can be neither read nor written.
func (d *Disk) Breaks(p id.Partition) bool {
	return slices.Contains(d.Broken, p) || slices.Contains(d.Broken, id.Partition{})
}

// Find is the files of partition p, nil if the disk has none.
func (d *Disk) Find(p id.Partition) *Partition {
	if i, ok := d.search(p); ok {
		return d.Partitions[i]
	}
	return nil
}

// Create is the files of partition p, made empty if the disk has none.
func (d *Disk) Create(p id.Partition) *Partition {
	i, ok := d.search(p)
	if ok {
		return d.Partitions[i]
	}
	d.Partitions = slices.Insert(d.Partitions, i, &Partition{ID: p})
	return d.Partitions[i]
}

// Remove deletes the files of partition p, if the disk has any.
func (d *Disk) Remove(p id.Partition) {
	if i, ok := d.search(p); ok {
		d.Partitions = append(d.Partitions[:i], d.Partitions[i+1:]...)
	}
}

func (d *Disk) search(p id.Partition) (int, bool) {
	i := sort.Search(len(d.Partitions), func(i int) bool { return !d.Partitions[i].ID.Less(p) })
	return i, i < len(d.Partitions) && d.Partitions[i].ID == p
}

// Clone is a copy of which neither side sees the other's changes. Batches and records are shared.
func (d *Disk) Clone() *Disk {
	c := *d
	c.Metadata = d.Metadata[:len(d.Metadata):len(d.Metadata)]
	c.Partitions = make([]*Partition, len(d.Partitions))
	files := make([]Partition, len(d.Partitions))
	for i, p := range d.Partitions {
		files[i] = *p
		files[i].Batches = p.Batches[:len(p.Batches):len(p.Batches)]
		files[i].Epochs = p.Epochs[:len(p.Epochs):len(p.Epochs)]
		files[i].Flipped = p.Flipped[:len(p.Flipped):len(p.Flipped)]
		files[i].Snapshots = p.Snapshots[:len(p.Snapshots):len(p.Snapshots)]
		files[i].Segments, files[i].Hidden, files[i].Aborted = slices.Clip(p.Segments), slices.Clip(p.Hidden), slices.Clip(p.Aborted)
		c.Partitions[i] = &files[i]
	}
	return &c
}

// PowerLoss cuts every file to the length that keep answers, between synced and written. Lengths are counted in batches
// and in epoch entries.
func (d *Disk) PowerLoss(keep func(f File, synced, written int64) int64) {
	for _, p := range d.Partitions {
		n := ask(keep, LogFile, p.BatchesSynced, len(p.Batches))
		if n < len(p.Batches) {
			p.Batches = p.Batches[:n:n]
			p.End = p.Start
			if n > 0 {
				p.End = p.Batches[n-1].Last + 1
			}
			if k := len(p.Segments); k > 0 {
				p.End = max(p.End, p.Segments[k-1]) // an empty segment keeps its base offset
			}
		}
		e := ask(keep, EpochFile, p.EpochsSynced, len(p.Epochs))
		p.Epochs = p.Epochs[:e:e]
	}
}

// Erase empties every log and removes the record of a clean shutdown, as when a broker's disk is replaced. The empty logs stand for
// those that the broker creates when it next reads its assignments.
func (d *Disk) Erase() {
	d.CleanShutdown = 0
	for _, p := range d.Partitions {
		*p = Partition{ID: p.ID, CreatedAt: p.CreatedAt, AssignedAt: p.AssignedAt}
	}
}

func ask(keep func(f File, synced, written int64) int64, f File, synced, written int) int {
	if synced == written {
		return written
	}
	n := int(keep(f, int64(synced), int64(written)))
	assert.That(n >= synced && n <= written, "a power loss keeps a length between synced and written")
	return n
}

// Sync makes all that was written to the log and its epoch checkpoint survive a power loss.
func (p *Partition) Sync() { p.BatchesSynced, p.EpochsSynced = len(p.Batches), len(p.Epochs) }

// AppendState appends the disk's content in a canonical form for fingerprints.
func (d *Disk) AppendState(dst []byte) []byte {
	dst = word(dst, uint64(len(d.Metadata))<<32|uint64(uint32(d.ControllerEpoch)))
	dst = word(dst, uint64(d.Incarnation)|uint64(d.CleanShutdown)<<32)
	if d.Full {
		dst = append(dst, 1)
	}
	for _, p := range d.Broken {
		dst = append(word(dst, uint64(p.Word())), 2)
	}
	var words [8]uint64
	for _, r := range d.Metadata {
		for _, w := range r.Words(words[:0]) {
			dst = word(dst, w)
		}
	}
	for _, p := range d.Partitions {
		dst = word(dst, uint64(p.ID.Word()))
		dst = word(word(dst, uint64(p.CreatedAt)), uint64(p.AssignedAt))
		dst = word(dst, uint64(p.Start))
		dst = word(dst, uint64(p.End))
		dst = word(dst, uint64(p.HighWatermark))
		dst = word(dst, uint64(p.StartCheckpoint))
		dst = word(word(dst, uint64(p.CleanedFrom)), uint64(p.CleanedTo)^uint64(p.SuspectTo)<<32)
		dst = word(dst, uint64(len(p.Batches))<<32|uint64(len(p.Epochs)))
		dst = word(dst, uint64(p.BatchesSynced)<<32|uint64(p.EpochsSynced))
		dst = word(dst, id.Bit64(p.Closed)<<63|uint64(len(p.Hidden))<<40|uint64(len(p.Segments))<<20|uint64(len(p.Aborted)))
		dst = appendBatches(appendBatches(dst, p.Hidden), p.Batches)
		for _, base := range p.Segments {
			dst = word(dst, uint64(base))
		}
		for _, t := range p.Aborted {
			dst = word(word(word(dst, uint64(t.ProducerID)), uint64(t.First)), uint64(t.Last)^uint64(t.LastStable)<<32)
		}
		for _, e := range p.Epochs {
			dst = word(dst, uint64(e.Epoch))
			dst = word(dst, uint64(e.Start))
		}
		for _, e := range p.Discarded {
			dst = word(word(dst, ^uint64(e.Epoch)<<1|id.Bit64(e.AndLower)), uint64(e.Offset))
		}
		for _, offset := range p.Flipped {
			dst = word(dst, uint64(offset))
		}
		for _, s := range p.Snapshots {
			dst = s.State.AppendState(word(dst, uint64(s.Offset)))
		}
	}
	return dst
}

func appendBatches(dst []byte, batches []*record.Batch) []byte {
	for _, b := range batches {
		dst = word(word(word(dst, uint64(b.Base)), uint64(b.Last)), uint64(b.LeaderEpoch)<<32|uint64(b.CRC))
	}
	return dst
}

func word(dst []byte, w uint64) []byte {
	return append(dst, byte(w), byte(w>>8), byte(w>>16), byte(w>>24), byte(w>>32), byte(w>>40), byte(w>>48), byte(w>>56))
}
