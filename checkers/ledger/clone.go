package ledger

import (
	"encoding/binary"
	"slices"

	"mirrorsim/checkers/internal/facts/retention"
	"mirrorsim/model/id"
)

// Clone is a copy of which neither side sees the other's events. Batches are shared, and so are the lists that are only
// appended to, as far as they go now: both sides append behind, the clone in an array of its own.
func (l *Ledger) Clone() *Ledger {
	l.Share()
	c := *l
	c.bind()
	c.Index = slices.Clone(l.Index)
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
	for _, pt := range l.Parts {
		for _, s := range pt.Replicas {
			if s != nil && !s.shared { // so that concurrent calls only read
				s.shared = true
			}
		}
	}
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
			u := &shadows[n]
			*u = *s
			u.Log = s.Log[:len(s.Log):len(s.Log)]
			u.epochs = s.epochs[:len(s.epochs):len(s.epochs)]
			u.Open, u.Ended = slices.Clone(s.Open), s.Ended[:len(s.Ended):len(s.Ended)]
			c.Replicas[i] = u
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
	x := &c.Loss
	x.Failovers = x.Failovers[:len(x.Failovers):len(x.Failovers)]
	x.alignments = x.alignments[:len(x.alignments):len(x.alignments)]
	x.turned = x.turned[:len(x.turned):len(x.turned)]
	for _, list := range x.lists() {
		list.Clip()
	}
}

func (x *Losses) lists() []*LossList {
	return []*LossList{&x.Lost, &x.CutByStop, &x.Discarded, &x.trimmed, &x.Recopied, &x.Followed, &x.Unexplained, &x.faulted, &x.owed,
		&x.orphans, &x.returned, &x.deletedAgain, &x.returnedRead}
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
	for _, x := range l.Index {
		dst = l.appendPart(Words(dst, uint64(x.word)), l.Parts[x.Slot])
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
	dst = l.Histories.appendFlows(dst, pt)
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

func (s *Shadow) appendState(dst []byte) []byte {
	if s == nil {
		return append(dst, 0)
	}
	sum, content := s.sums(len(s.Log))
	dst = Words(append(dst, 1), uint64(s.Start), uint64(s.End), uint64(s.HighWatermark), sum-s.below.sum,
		content-s.below.content, uint64(uint32(s.LeaderEpoch))<<32|uint64(s.Leader)<<24|uint64(s.Role)<<16|
			uint64(s.Known)<<8|id.Bit64(s.Corrupt)<<3|id.Bit64(s.deleted)<<2|id.Bit64(s.Knows)<<1|id.Bit64(s.Writable), uint64(s.LostEnd),
		uint64(min(s.lostStart, s.LostEnd)), uint64(s.settled), id.Bit64(s.Compacted))
	for i := range s.Log {
		for x := &s.Log[i]; x != nil && x.Now != x.Batch; x = x.earlier {
			dst = Words(dst, uint64(x.Batch.Base), uint64(x.Cleaned)<<2|flagBits(x.Now == nil, x.Copied))
			if x.Now != nil {
				dst = Words(dst, uint64(x.Now.CRC))
			}
		}
	}
	if s.check != (retention.Check{}) {
		limit, cleanup := s.check.Policy.RetentionMs, s.check.Policy.CleanupPolicy
		dst = Words(dst, uint64(s.check.At), uint64(limit.Number), uint64(cleanup.Number), flagBits(limit.Set, cleanup.Set))
	}
	for _, x := range s.corruptions {
		dst = Words(dst, uint64(x.base)<<1|id.Bit64(s.stillHas(x)))
	}
	for _, x := range s.epochs {
		dst = Words(dst, uint64(x.Epoch), uint64(x.Start))
	}
	for i := range s.Open {
		dst = s.Open[i].appendState(dst)
	}
	for i := range s.Ended {
		dst = s.Ended[i].appendState(dst)
	}
	return Words(dst, uint64(len(s.epochs)), uint64(len(s.Open)), uint64(len(s.Ended)))
}

func (x *txn) appendState(dst []byte) []byte {
	return Words(dst, uint64(x.producer), uint64(x.First), uint64(x.marker),
		uint64(uint32(x.epoch))<<16|uint64(x.How)<<8|flagBits(x.below, x.thinned))
}

// Append appends the position to a state fingerprint.
func (p MirrorPosition) Append(dst []byte) []byte {
	return Words(dst, uint64(uint32(p.Epoch))<<32|uint64(uint32(p.Run)), uint64(p.Offset), uint64(p.Mirror)<<1|id.Bit64(p.Known))
}

func (x *Losses) appendState(dst []byte) []byte {
	dst = Words(x.timeline.AppendState(append(dst, byte(x.Authority))), uint64(x.moved), uint64(x.repointed))
	for i := range x.Failovers {
		f := &x.Failovers[i]
		dst = Words(dst, uint64(f.Source)<<32|uint64(f.Destination)<<24|uint64(f.Mirror)<<8|id.Bit64(f.Undone), uint64(f.Run),
			uint64(f.Common), uint64(f.Boundary), uint64(uint32(f.sourceEpoch))<<32|uint64(uint32(f.epoch)))
		dst = Words(dst, uint64(f.SourceEnd), uint64(f.moment))
	}
	for _, y := range x.turned {
		dst = Words(dst, uint64(y.failovers)<<24|uint64(y.source)<<16|uint64(y.destination)<<8|flagBits(y.active, y.committed), y.promotedBy,
			uint64(y.first), uint64(y.marker), uint64(y.producer), uint64(y.epoch))
	}
	dst = Words(dst, uint64(len(x.Failovers)), uint64(len(x.turned)))
	for _, list := range x.lists() {
		all := list.All()
		for _, g := range slices.Concat(all, list.Held) {
			dst = Words(dst, uint64(g.Cluster)<<2|flagBits(g.trimmed, g.afterFailover), uint64(g.Batch.Base), uint64(g.Batch.CRC), g.failovers,
				uint64(g.Batch.LeaderEpoch))
		}
		dst = Words(dst, uint64(len(all)), uint64(len(list.Held)))
	}
	return dst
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
