package book

import (
	"cmp"
	"iter"
	"slices"
	"sort"

	"mirrorsim/checkers/internal/facts/production"
	"mirrorsim/model/event"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// Clusters is a set of clusters.
type Clusters uint64

// Only returns the set that has c alone.
func Only(c id.Cluster) Clusters { return 1 << c }

// Has reports whether c is in the set.
func (s Clusters) Has(c id.Cluster) bool { return s&Only(c) != 0 }

// All yields the clusters of the set in order.
func (s Clusters) All() iter.Seq[id.Cluster] {
	return func(yield func(id.Cluster) bool) {
		for c := id.Cluster(0); s>>c != 0; c++ {
			if s.Has(c) && !yield(c) {
				return
			}
		}
	}
}

// Key identifies a record of a partition on every cluster, because mirroring preserves offsets.
type Key struct {
	Offset int64
	record.Record
}

// CompareKeys orders records by offset, and those of diverged logs by their contents.
func CompareKeys(a, b Key) int {
	return cmp.Or(cmp.Compare(a.Offset, b.Offset), cmp.Compare(a.Key, b.Key), cmp.Compare(a.Value, b.Value))
}

// KeysOf yields the records of a batch, which may be nil.
func KeysOf(b *record.Batch) iter.Seq[Key] {
	return func(yield func(Key) bool) {
		for i := 0; b != nil && b.IsData() && i < len(b.Records); i++ {
			if !yield(Key{b.OffsetOf(i), b.Records[i]}) {
				return
			}
		}
	}
}

// Write is one record and what has happened to it.
type Write struct {
	Offset int64
	record.Record
	Batch     *record.Batch     // as first appended
	Appended  uint64            // the event that first appended it
	Cluster   id.Cluster        // where it was written
	Written   production.Moment // and when
	Timestamp id.Duration       // the virtual time of that

	Acknowledged bool // its producer got a successful response
	Promised     bool // acknowledged and, in a transaction, committed; or committed in an initial log
	LeaderOnly   bool // it was acknowledged with acks=1, and no high watermark is known to have passed it
	Compacted    bool // some cleaner has removed it
	// KeptByProduction says that a cleaner removed it while production's cleanup.policy kept every value of a key.
	KeptByProduction bool

	Copies       Clusters // those that have ever appended it
	RemovedBy    Clusters // those that deleted it on purpose, whether or not they were in production
	TopicDeleted Clusters // those that deleted its topic while they had it

	// These are oldest first, and never changed in place.
	Trail         production.Trail
	Deletions     []Deletion
	Supersessions []production.Act // the cleaner removed it in favour of a newer record, or because it was aborted
	Undeletions   []production.Act // it is an expired tombstone, and a cluster became active with a value that it had deleted
}

// Deletion says that a writable cluster has deleted a record on purpose. That settles the record only if the cluster was in
// production, which a later step can change.
type Deletion struct {
	production.Act
	AwaitedBy Clusters // the clusters that were mirroring the topic from it, directly or through a chain
	// Unintended says that the cluster deleted the record only because it was promoted without a config of its source. That is a loss.
	Unintended bool
	ByCleaner  bool // the record is a tombstone that has expired
	// Unmarked has the running mirrors that had the record, and have yet to copy its COMMIT marker at offset Marker.
	Unmarked Clusters
	Marker   int64
	Outcome  Outcome // of its transaction, as the log that deleted it showed
}

// Outcome is how the transaction of a record has ended. A record outside a transaction is committed.
type Outcome uint8

// The outcomes.
const (
	InDoubt Outcome = iota
	Committed
	Aborted
)

// ID returns the identity of the record.
func (w *Write) ID() Key { return Key{w.Offset, w.Record} }

// Handover returns what package production needs to know of w.
func (w *Write) Handover() production.Record {
	return production.Record{
		Trail:    w.Trail,
		Written:  production.Act{Cluster: w.Cluster, At: w.Written},
		Appended: w.Appended,
		Copied:   w.Copies.Has,
	}
}

// Delete adds a deletion. Only the first replica of a cluster that applies it counts.
func (w *Write) Delete(d Deletion) {
	w.RemovedBy |= Only(d.Cluster)
	if !slices.ContainsFunc(w.Deletions, func(earlier Deletion) bool { return earlier.Act == d.Act }) {
		w.Deletions = append(slices.Clip(w.Deletions), d)
	}
}

// Supersede notes that a cleaner has removed w for the sake of another record.
func (w *Write) Supersede(act production.Act) {
	w.Compacted = true
	if !slices.Contains(w.Supersessions, act) {
		w.Supersessions = append(slices.Clip(w.Supersessions), act)
	}
}

// SupersededFor reports whether a log of cluster c that lacks w does so because of a newer record. Either c's own cleaner has superseded
// w, or another one has, and c has copied the gap instead of deleting w itself.
func (w *Write) SupersededFor(c id.Cluster) bool {
	return w.supersededBy(c) || len(w.Supersessions) > 0 && !w.RemovedBy.Has(c)
}

func (w *Write) supersededBy(c id.Cluster) bool {
	return slices.ContainsFunc(w.Supersessions, func(act production.Act) bool { return act.Cluster == c })
}

// MarkerCopied notes that cluster c has appended a COMMIT marker.
func (w *Write) MarkerCopied(c id.Cluster, marker *record.Batch) {
	for i, d := range w.Deletions {
		if d.Unmarked.Has(c) && d.Marker == marker.Base {
			w.Deletions = slices.Clone(w.Deletions)
			w.Deletions[i].Unmarked &^= Only(c)
		}
	}
}

// Unmirrored returns the mirrors that were running at a deletion of w, and never got it or its COMMIT marker. No mirror needs a
// record that a newer one has replaced, unless only a copy compacts the topic.
func (w *Write) Unmirrored(d Deletion) Clusters {
	if len(w.Supersessions) > 0 && !w.KeptByProduction || w.supersededBy(d.Cluster) {
		return 0
	}
	return d.AwaitedBy&^w.Copies | d.Unmarked
}

// Contested reports whether a deletion of w has done harm on some cluster. No later deletion settles that.
func (w *Write) Contested() bool {
	return len(w.Undeletions) > 0 || slices.ContainsFunc(w.Deletions, func(d Deletion) bool { return d.Unintended || w.Unmirrored(d) != 0 })
}

// Book has the records of one partition, by offset. Records of diverged logs can share an offset.
type Book struct {
	writes    []Write
	promised  int   // including those that are forgotten
	forgotten int64 // a record below this offset may have been forgotten
}

// All returns every record. The caller may change them, except for their identity and Promised.
func (b *Book) All() []Write { return b.writes }

// Promised returns how many records were ever promised.
func (b *Book) Promised() int { return b.promised }

// Revived reports whether w may have been deleted and forgotten, and then copied from a replica that had missed the deletion.
func (b *Book) Revived(w *Write) bool {
	return w.Offset < b.forgotten && !w.Acknowledged && !w.Promised
}

// Promise notes that a producer may rely on w.
func (b *Book) Promise(w *Write) {
	if !w.Promised {
		w.Promised = true
		b.promised++
	}
}

// Promises reports whether a producer may rely on a record of the batch.
func (b *Book) Promises(batch *record.Batch) bool {
	for w := range b.Of(batch) {
		if w.Promised {
			return true
		}
	}
	return false
}

// Below returns the records below an offset.
func (b *Book) Below(offset int64) []Write { return b.writes[:b.search(offset)] }

// CopiesOfOlderValues returns the clusters that have stored a value of the key of w below its offset.
func (b *Book) CopiesOfOlderValues(w *Write) (copies Clusters) {
	for _, older := range b.Below(w.Offset) {
		if older.Key == w.Key && older.Promised && !older.Tombstone() {
			copies |= older.Copies
		}
	}
	return copies
}

// Between returns the records from offset from up to, but not including, offset to.
func (b *Book) Between(from, to int64) []Write { return b.writes[b.search(min(from, to)):b.search(to)] }

// search returns the index of the first record at or above offset. Most records are added at the end.
func (b *Book) search(offset int64) int {
	n := len(b.writes)
	if n == 0 || b.writes[n-1].Offset < offset {
		return n
	}
	return sort.Search(n, func(i int) bool { return b.writes[i].Offset >= offset })
}

// Find returns the entry of a record, or nil. It is valid until the next call of Add or Forget.
func (b *Book) Find(k Key) *Write {
	for i := b.search(k.Offset); i < len(b.writes) && b.writes[i].Offset == k.Offset; i++ {
		if b.writes[i].Record == k.Record {
			return &b.writes[i]
		}
	}
	return nil
}

// BatchAt returns the batch with the given CRC that was appended at offset base, or nil.
func (b *Book) BatchAt(base int64, crc uint32) *record.Batch {
	for i := b.search(base); i < len(b.writes) && b.writes[i].Offset == base; i++ {
		if batch := b.writes[i].Batch; batch.Base == base && batch.CRC == crc {
			return batch
		}
	}
	return nil
}

// Of yields the entries of the records of a batch, which may be nil.
func (b *Book) Of(batch *record.Batch) iter.Seq[*Write] {
	return func(yield func(*Write) bool) {
		for k := range KeysOf(batch) {
			if w := b.Find(k); w != nil && !yield(w) {
				return
			}
		}
	}
}

// Add notes that a cluster has appended a batch at the given event.
func (b *Book) Add(batch *record.Batch, by production.Act, e *event.Event) {
	b.add(batch, by, Only(by.Cluster), e)
}

// AddUnstored notes that a cluster has acknowledged a batch at the given event, although no cluster has appended it.
func (b *Book) AddUnstored(batch *record.Batch, by production.Act, e *event.Event) {
	b.add(batch, by, 0, e)
}

func (b *Book) add(batch *record.Batch, by production.Act, copies Clusters, e *event.Event) {
	for k := range KeysOf(batch) {
		if w := b.Find(k); w != nil {
			w.Copies |= copies
			continue
		}
		w := Write{
			Offset:    k.Offset,
			Record:    k.Record,
			Batch:     batch,
			Appended:  e.Index,
			Cluster:   by.Cluster,
			Written:   by.At,
			Timestamp: e.At,
			Copies:    copies,
		}
		b.writes = slices.Insert(b.writes, b.search(k.Offset+1), w)
	}
}

// Forget drops the records below an offset for which settled is true.
func (b *Book) Forget(offset int64, settled func(*Write) bool) {
	// The records that stay move up, so that the cost does not depend on how many lie above the offset.
	end := b.search(offset)
	for i := end - 1; i >= 0; i-- {
		if !settled(&b.writes[i]) {
			end--
			b.writes[end] = b.writes[i]
		}
	}
	b.writes, b.forgotten = b.writes[end:], max(b.forgotten, offset)
}

// Clone returns an independent copy.
func (b *Book) Clone() Book { return Book{slices.Clone(b.writes), b.promised, b.forgotten} }

// Digest hashes what fates depend on, without event indexes and whatever the order of the appends.
func (b *Book) Digest() (sum uint64) {
	sum = event.Mix(uint64(b.forgotten), uint64(b.promised)<<32)
	for i := range b.writes {
		w := &b.writes[i]
		h := uint64(w.Written)<<13 | uint64(w.Cluster)<<5 | id.Bit64(w.KeptByProduction)<<4 |
			id.Bit64(w.Acknowledged)<<3 | id.Bit64(w.Promised)<<2 | id.Bit64(w.LeaderOnly)<<1 | id.Bit64(w.Compacted)
		h = event.Mix(0, h)
		for _, set := range [...]Clusters{w.Copies, w.RemovedBy, w.TopicDeleted} {
			h = event.Mix(h, uint64(set))
		}
		for _, note := range w.Trail {
			h = event.Mix(h, uint64(note.At)<<16|uint64(note.Standing)<<8|uint64(note.Cluster))
		}
		for _, act := range w.Supersessions {
			h = event.Mix(h, uint64(act.At)<<8|uint64(act.Cluster))
		}
		for _, act := range w.Undeletions {
			h = event.Mix(^h, uint64(act.At)<<8|uint64(act.Cluster))
		}
		for _, d := range w.Deletions {
			how := id.Bit64(d.ByCleaner)<<3 | uint64(d.Outcome)<<1 | id.Bit64(d.Unintended)
			h = event.Mix(event.Mix(h, uint64(d.At)<<12|how<<8|uint64(d.Cluster)), uint64(d.AwaitedBy))
			h = event.Mix(event.Mix(h, uint64(d.Unmarked)), uint64(d.Marker))
		}
		sum += event.MixBatch(event.Mix(event.Mix(event.Mix(h, uint64(w.Offset)), w.Key), w.Value), w.Batch)
	}
	return sum
}
