package ledger

import (
	"encoding/binary"
	"slices"

	"mirrorsim/model/id"
)

// Clone returns a copy of which neither side sees the other's events. The two share batches, and the lists that are only appended to.
//
// State that only one checker needs belongs in that checker. To add a fact that several readers share:
//
//  1. Add a field to the type that owns the subject, and update it in that type's fold. If a checker needs the previous value, save it in
//     [Previous]. Deleting a topic resets a [ClusterPart], except for what afterTopicDeletion keeps.
//  2. Isolate it in the type's unshare method. Plain values are copied with their struct. Clone a slice or map, or replace it on every
//     change. Clip a slice that is only appended to.
//  3. Append it in the type's appendState method if a later verdict or expectation depends on it. The search merges worlds with equal
//     bytes, so an omitted field can hide a violation. Leave out times and event indexes, which would keep equal states apart.
//  4. If it grows with the log, drop its old entries in Histories.forget.
//
// TestFingerprintHasEveryField in checkers/internal/suitetest fails until the field is appended, or listed with a reason. The tests of
// clones see only the fields that their histories write to, so add a case to clone_test.go there.
func (l *Ledger) Clone() *Ledger {
	l.Share()
	c := *l
	c.bind()
	c.Sorted, c.words = slices.Clone(l.Sorted), slices.Clone(l.words)
	c.Metadata.unshare()
	c.Logs.unshare()
	c.Clients.unshare()
	c.Groups.unshare()
	c.Records.unshare()
	c.Outages = slices.Clone(l.Outages)
	c.Change = Change{}
	c.Parts = make([]*Part, len(l.Parts))
	parts := make([]Part, len(l.Parts))
	for i, pt := range l.Parts {
		c.Parts[i] = &parts[i]
		pt.clone(&parts[i])
	}
	return &c
}

// Share says that clones will be taken, by several goroutines at a time: Clone then changes nothing.
func (l *Ledger) Share() {
	l.Metadata.share()
	l.Logs.share(l.Parts)
}

// clone makes c a copy of pt.
func (pt *Part) clone(c *Part) {
	*c = *pt
	c.Replicas = make([]*Shadow, len(pt.Replicas))
	n := 0
	for _, s := range pt.Replicas {
		n += int(id.Bit(s != nil))
	}
	shadows := make([]Shadow, n)
	for i, s := range pt.Replicas {
		if s != nil {
			n--
			shadows[n] = *s
			shadows[n].unshare()
			c.Replicas[i] = &shadows[n]
		}
	}
	c.In = make([]*ClusterPart, len(pt.In))
	in := make([]ClusterPart, len(pt.In))
	for i, cp := range pt.In {
		in[i] = *cp
		in[i].unshare()
		c.In[i] = &in[i]
	}
	c.book = pt.book.Clone()
	c.Loss.unshare()
}

// AppendState appends what later answers and verdicts depend on, in the order of ids and without indexes and times, and so what
// the waits and expectations of a scenario ask for. What nobody asks for any more is left out.
func (l *Ledger) AppendState(dst []byte) []byte {
	dst = l.Metadata.appendState(Words(dst, l.Outages.Fingerprint()))
	dst = l.Logs.appendState(dst)
	dst = l.Clients.appendState(dst, l)
	dst = l.Groups.appendState(dst, l)
	dst = l.Histories.appendState(dst)
	dst = l.Production.appendState(dst)
	dst = l.Records.appendState(dst, l)
	for i, slot := range l.Sorted {
		dst = l.appendPart(Words(dst, uint64(l.words[i])), l.Parts[slot])
	}
	return dst
}

func (l *Ledger) appendPart(dst []byte, pt *Part) []byte {
	t := l.Topic(pt)
	dst = t.appendState(dst)
	for _, s := range pt.Replicas {
		dst = s.appendState(dst)
	}
	for _, cp := range pt.In {
		dst = append(cp.appendState(dst), id.Bit(pt.cutSince(cp.Probe.Source, cp.Probe.Cuts)))
	}
	dst = l.Histories.appendFlows(dst, l, pt)
	dst = append(pt.Loss.appendState(dst), id.Bit(pt.sides.both))
	for i := range pt.Loss.Failovers {
		dst = append(dst, id.Bit(pt.hasEntryOf(&pt.Loss.Failovers[i])))
	}
	dst = Words(dst, pt.book.Digest(), id.Bit64(t.failedOver != nil && *t.failedOver == pt.ID))
	return dst
}

// cutSince reports whether the log of broker n has been truncated since its Cuts had the given value.
func (pt *Part) cutSince(n id.Node, cuts uint64) bool {
	return int(n) < len(pt.Replicas) && pt.Replicas[n] != nil && pt.Replicas[n].Cuts != cuts
}

// hasEntryOf reports whether the mirror that made the failover f has not been deleted since.
func (pt *Part) hasEntryOf(f *Failover) bool {
	same := func(m MirrorEntry) bool { return m.Number == f.entry }
	return slices.ContainsFunc(pt.In, func(cp *ClusterPart) bool { return slices.ContainsFunc(cp.Mirrors, same) })
}

// Words appends integers to a state fingerprint.
func Words(dst []byte, all ...uint64) []byte {
	for _, w := range all {
		dst = binary.LittleEndian.AppendUint64(dst, w)
	}
	return dst
}

// flagBits packs flags into a word, with the last one in the lowest bit.
func flagBits(flags ...bool) (word uint64) {
	for _, flag := range flags {
		word = word<<1 | id.Bit64(flag)
	}
	return word
}
