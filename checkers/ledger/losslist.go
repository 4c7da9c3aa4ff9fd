package ledger

import (
	"slices"

	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// Loss is a data batch that is gone from the log of cluster.
type Loss struct {
	Cluster id.Cluster
	Batch   *record.Batch
	trimmed bool // a log start has passed it, or a cleaner removed it, in a log that held it; known of what was cut to be copied again

	failovers uint64 // in Losses.Lost: a bit set of the failovers that left it behind, by index; the last bit stands for the rest

	afterFailover bool // in Losses.faulted: a failover had left it behind on this cluster before the fault struck

	compacted []int64 // in Losses.Recopied: the offsets that the source had compacted away, and so were not to be copied again
}

// LossList is what stands under one heading of the loss report, in the order in which it was listed. A report is as long as what
// was lost, but what a failover costs is not: what is below every log start is in no log any more, will not be cut again, and is
// not looked at until the report is asked for.
type LossList struct {
	Settled []Loss // below every log start
	Live    []Loss // behind those
	Held    []Loss // not listed, because the cluster in charge holds it, and may not be in charge for good
}

// All is the whole list; it is not to be changed.
func (x *LossList) All() []Loss {
	if len(x.Settled) == 0 {
		return x.Live
	}
	return slices.Concat(x.Settled, x.Live)
}

// Add lists a data batch once: a new leader may have to cut again what the old one cut.
func (x *LossList) Add(c id.Cluster, b *record.Batch) { x.add(Loss{Cluster: c, Batch: b}) }

func (x *LossList) add(g Loss) {
	if g.Batch.IsData() && len(g.Batch.Records) > 0 && !listed(x.Live, g.Cluster, g.Batch) {
		x.Live = append(x.Live, g)
	}
}

// isIn reports whether a list has the records of g for the same cluster. Either batch may have been compacted.
func (g Loss) isIn(list []Loss) bool {
	return slices.ContainsFunc(list, func(o Loss) bool { return o.Cluster == g.Cluster && SameRecords(o.Batch, g.Batch) })
}

// blame notes that the failover with the given index has left behind a batch that is on the list.
func (x *LossList) blame(c id.Cluster, b *record.Batch, failover int) {
	for i, g := range slices.Backward(x.Live) {
		if g.Cluster == c && g.Batch.Same(b) {
			if g.failovers != 0 { // a clone may share the entry, unless it was added just now
				x.Live = slices.Clone(x.Live)
			}
			x.Live[i].failovers |= 1 << min(failover, 63)
			return
		}
	}
}

// trim notes of what is on the list that a log which held it has lost it to its log start, or to its cleaner.
func (x *LossList) trim(gone []Entry) {
	if slices.ContainsFunc(x.Live, func(g Loss) bool { return among(gone, g.Batch) }) {
		x.Live = slices.Clone(x.Live) // clones share the old one
		for i := range x.Live {
			x.Live[i].trimmed = x.Live[i].trimmed || among(gone, x.Live[i].Batch)
		}
	}
}

// Drop takes off the list what stands again in the log that counts.
func (x *LossList) Drop(stands func(*record.Batch) bool) {
	is := func(g Loss) bool { return stands(g.Batch) }
	if slices.ContainsFunc(x.Live, is) {
		for _, g := range x.Live {
			if is(g) && !listed(x.Held, g.Cluster, g.Batch) {
				x.Held = append(x.Held, g)
			}
		}
		x.Live = slices.DeleteFunc(slices.Clone(x.Live), is) // clones share the old one
	}
}

// Release lists again what was held and still is in the log before, but not in the log that counts now, which did not
// take over from that one. Where it did, the failover says what became of it. Either may be nil.
func (x *LossList) Release(before, now *Shadow, tookOver bool) {
	var held []Loss
	for _, g := range x.Held {
		switch {
		case now != nil && now.Mirrors(g.Batch):
			held = append(held, g)
		case !tookOver && before != nil && before.Mirrors(g.Batch) && !listed(x.Live, g.Cluster, g.Batch):
			x.Live = append(x.Live, g)
		}
	}
	x.Held = held
}

// Settle takes note that every log begins at or above low.
func (x *LossList) Settle(low int64) {
	n := 0
	for n < len(x.Live) && x.Live[n].Batch.Last < low {
		n++
	}
	if n > 0 {
		x.Settled, x.Live = append(x.Settled, x.Live[:n]...), x.Live[n:]
	}
	if below := func(g Loss) bool { return g.Batch.Last < low }; slices.ContainsFunc(x.Held, below) {
		x.Held = slices.DeleteFunc(slices.Clone(x.Held), below)
	}
}

// Clip has a clone share what both have, and neither see what the other appends.
func (x *LossList) Clip() {
	x.Settled, x.Live, x.Held = slices.Clip(x.Settled), slices.Clip(x.Live), slices.Clip(x.Held)
}

// Named tells whether the list has the batch, of whatever cluster.
func (x *LossList) Named(b *record.Batch) bool { return named(x.Live, b) || named(x.Settled, b) }

// named reports whether the list holds a batch's records.
func named(list []Loss, b *record.Batch) bool {
	return slices.ContainsFunc(list, func(g Loss) bool { return SameRecords(g.Batch, b) })
}

// listed looks from the newest entry on, where a batch that is listed twice is found soon.
func listed(list []Loss, c id.Cluster, b *record.Batch) bool {
	for i := len(list) - 1; i >= 0; i-- {
		if list[i].Cluster == c && list[i].Batch.Same(b) {
			return true
		}
	}
	return false
}

func (x *Losses) lists() []*LossList {
	return []*LossList{&x.Lost, &x.CutByStop, &x.Discarded, &x.trimmed, &x.Recopied, &x.Followed, &x.Unexplained, &x.faulted, &x.owed,
		&x.orphans, &x.returned, &x.deletedAgain, &x.returnedRead}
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
				uint64(g.Batch.LeaderEpoch), uint64(len(g.compacted)))
			for _, offset := range g.compacted {
				dst = Words(dst, uint64(offset))
			}
		}
		dst = Words(dst, uint64(len(all)), uint64(len(list.Held)))
	}
	return dst
}

// unshare completes a copy of x. Its lists are only appended to, so the copy shares them up to their present ends.
func (x *Losses) unshare() {
	x.Failovers, x.alignments, x.turned = slices.Clip(x.Failovers), slices.Clip(x.alignments), slices.Clip(x.turned)
	for _, list := range x.lists() {
		list.Clip()
	}
}
