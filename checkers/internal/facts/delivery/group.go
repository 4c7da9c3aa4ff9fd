package delivery

import (
	"encoding/binary"
	"math"
	"slices"

	"mirrorsim/checkers/internal/facts/book"
	"mirrorsim/checkers/internal/facts/production"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// Group is what one consumer group has got of one partition, on all clusters. The zero value has not begun to consume.
type Group struct {
	received receipts
	earlier  keys // below an offset that it had committed before the history began, so received then
	waived   keys
	expired  keys   // waived only because the log had deleted them when the group came to them
	withheld keys   // not committed when the group read past them
	skips    []Skip // ordered by record; a record is skipped at most once

	began    bool  // a reset no longer says where it starts
	consumed bool  // its member has had a position, in this run or before it
	latest   int64 // the offset that its member or an operator gave it last, on any cluster

	// Each of these bounds covers records that a log did not have when the group's offset moved to the bound.
	setTo    int64 // by an operator, above the high watermark
	resetTo  int64 // by the reset policy, above the high watermark: a deposed leader responded
	raisedTo int64 // by a mirror, to a log start offset; a replica that has missed the deletion may be elected later

	members []member
}

// Skip is a record that a group has moved past without receiving it.
type Skip struct {
	book.Key
	production.Act // where and when the group moved past it

	Cause     Cause
	Standing  Standing // what the log had of it: anything but Foreign, Compacted or Deleted
	Deletions int      // how many deletions the record had then
	Received  bool     // the group has received it since
}

// Cause is how a group came to a position above a record that it had not received.
type Cause uint8

// The causes. Only the first is the protocol's responsibility.
const (
	ByOffset        Cause = iota // it resumed from a committed offset, or stayed at its position while the log changed
	ByResetPolicy                // it had no usable committed offset
	ByTopicDeletion              // its member stayed at its position while the topic was deleted and created again
	ByOperator                   // an operator set its offset beyond the end of the log, and the record was written after that
)

// Skips returns the records that the group has skipped, by offset. The caller must not change them.
func (g *Group) Skips() []Skip { return g.skips }

// Skipped reports whether the group has skipped a record.
func (g *Group) Skipped(k book.Key) bool {
	_, found := g.findSkip(k)
	return found
}

// SkipOf returns the skip of a record, if the group has skipped it.
func (g *Group) SkipOf(k book.Key) (_ Skip, skipped bool) {
	if i, found := g.findSkip(k); found {
		return g.skips[i], true
	}
	return Skip{}, false
}

// Lacks reports whether the group has not received a record that it was meant to. That includes one which expired before it was read.
func (g *Group) Lacks(k book.Key) bool {
	return !g.hasReceived(k) && (!g.waived.has(k) || g.expired.has(k))
}

func (g *Group) findSkip(k book.Key) (int, bool) {
	return slices.BinarySearchFunc(g.skips, k, func(s Skip, k book.Key) int { return book.CompareKeys(s.Key, k) })
}

// Receive records that the application got the records of b from an offset on. It returns how many of them it had got before.
func (g *Group) Receive(b *record.Batch, from int64) (again int64) {
	for k := range book.KeysOf(b) {
		if k.Offset < from {
			continue
		}
		if i, found := g.findSkip(k); found {
			g.skips[i].Received = true
		}
		if g.hasReceived(k) {
			again++
		}
	}
	g.received.add(b, from)
	return again
}

// hasReceived reports whether the application has got a record, in the history or before it.
func (g *Group) hasReceived(k book.Key) bool { return g.received.has(k) || g.earlier.has(k) }

// Earlier returns the records that the group had consumed before the history began, by offset.
func (g *Group) Earlier() []book.Key { return slices.Clone(g.earlier) }

// ReadThrough records that a fetch from the log has moved the group from one offset to another. Receive must have been called for each
// of its batches. The group is not owed what compaction had removed there.
func (g *Group) ReadThrough(log Log, from, to int64) {
	g.began, g.consumed, g.latest = true, true, to
	writes := log.Writes(from, to)
	for i := range writes {
		w := &writes[i]
		if g.AccountsFor(w) {
			continue
		}
		switch standing := log.Standing(w); {
		case standing == Open, standing == Aborted:
			g.withheld.add(w.ID())
		case standing == Compacted, standing != Committed && w.Compacted: // the log may have changed since it responded
			g.waived.add(w.ID())
		}
	}
}

// Waive records that the group is not owed the records between two offsets, whichever cluster has them.
func (g *Group) Waive(log Log, from, to int64) {
	writes := log.Writes(from, to)
	for i := range writes {
		if !g.AccountsFor(&writes[i]) {
			g.waived.add(writes[i].ID())
		}
	}
}

// AccountsFor reports whether w has been received, waived or skipped.
func (g *Group) AccountsFor(w *book.Write) bool {
	k := w.ID()
	return g.hasReceived(k) || g.waived.has(k) || g.Skipped(k)
}

// Ahead counts the acknowledged records in a log that the group has yet to reach. The records of an acknowledged commit count even
// while their marker is above the high watermark.
func (g *Group) Ahead(log Log) (n int64) {
	writes := log.Writes(0, math.MaxInt64)
	for i := range writes {
		w := &writes[i]
		if !w.Promised || g.AccountsFor(w) {
			continue
		}
		if standing := log.Standing(w); standing == Committed || standing == Open {
			n++
		}
	}
	return n
}

// Forget drops what the group has got of the records below an offset, unless a log can still show one of them. Skips stay.
func (g *Group) Forget(low int64, shown func(book.Key) bool) {
	gone := func(k book.Key) bool { return k.Offset < low && !shown(k) }
	g.waived, g.withheld = slices.DeleteFunc(g.waived, gone), slices.DeleteFunc(g.withheld, gone)
	g.earlier, g.expired = slices.DeleteFunc(g.earlier, gone), slices.DeleteFunc(g.expired, gone)
	g.received.list = slices.DeleteFunc(g.received.list, func(r receipt) bool {
		if r.batch.Last >= low {
			return false
		}
		for k := range book.KeysOf(r.batch) {
			if shown(k) {
				return false
			}
		}
		return true
	})
}

// Clone returns an independent copy.
func (g *Group) Clone() Group {
	c := *g
	c.received.list, c.earlier = slices.Clone(g.received.list), slices.Clone(g.earlier)
	c.waived, c.expired, c.withheld = slices.Clone(g.waived), slices.Clone(g.expired), slices.Clone(g.withheld)
	c.skips, c.members = slices.Clone(g.skips), slices.Clone(g.members)
	return c
}

// AppendState appends a fingerprint of everything that decides a later skip or its description.
func (g *Group) AppendState(dst []byte) []byte {
	add := func(words ...int64) {
		for _, word := range words {
			dst = binary.AppendVarint(dst, word)
		}
	}
	addKey := func(k book.Key) { add(k.Offset, int64(k.Key), int64(k.Value)) }
	add(int64(id.Bit(g.began)), int64(id.Bit(g.consumed)), g.latest, g.setTo, g.resetTo, g.raisedTo)
	add(int64(len(g.received.list)), int64(len(g.earlier)), int64(len(g.waived)), int64(len(g.expired)), int64(len(g.withheld)))
	add(int64(len(g.skips)), int64(len(g.members)))
	for _, r := range g.received.list {
		add(r.Offset, max(r.from, r.Offset), int64(len(r.batch.Records)), int64(r.batch.Records[0].Key), int64(r.batch.Records[0].Value))
	}
	for _, k := range slices.Concat(g.earlier, g.waived, g.expired, g.withheld) {
		addKey(k)
	}
	for _, s := range g.skips {
		addKey(s.Key)
		add(int64(s.Cluster), int64(s.At), int64(s.Cause), int64(s.Standing), int64(s.Deletions), int64(id.Bit(s.Received)))
	}
	for _, m := range g.members {
		add(int64(m.cluster), int64(m.phase), int64(m.fetch), int64(id.Bit(m.resumed)), m.unread, m.deleting)
	}
	return dst
}
