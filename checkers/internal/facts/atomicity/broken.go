package atomicity

import (
	"reflect"
	"slices"

	"mirrorsim/checkers/internal/facts/book"
	"mirrorsim/model/id"
	"mirrorsim/model/wire"
)

// View shows where production is, and what it serves.
type View interface {
	// Serving returns the clusters that may be in production for a partition, given where a transaction was written. It is not empty.
	Serving(p id.Partition, written id.Cluster) book.Clusters
	// Promoted returns the clusters that have been promoted for a partition. A record's own cluster counts only after the write.
	Promoted(p id.Partition, k book.Key) book.Clusters
	// Visibility says whether cluster c serves a record.
	Visibility(p id.Partition, k book.Key, c id.Cluster) Visibility
}

// Visibility says whether a read_committed consumer gets a record.
type Visibility uint8

// The visibilities.
const (
	Undecided Visibility = iota // its coordinator has yet to write the marker, its cluster is down, or a deletion hides the answer
	Visible                     // or compaction has replaced it with a newer record
	Invisible                   // the cluster lacks it, or has it in a transaction that is aborted or hangs
)

// Broken is a transaction that is readable in part, or whose commit was refused, or both.
type Broken struct {
	Client  id.Node
	Cluster id.Cluster // on which it was written

	Readable []Piece // empty unless it is readable in part
	Missing  []Piece // never empty

	Refused   bool       // its producer tried to commit it after a failover
	RefusedOn id.Cluster // on this cluster
	Code      wire.Code  // with this result
}

// Piece is some acknowledged records of a transaction in one partition.
type Piece struct {
	Cluster   id.Cluster // in production for the partition
	Partition id.Partition
	Offsets   []int64
}

// Broken returns the broken transactions, in the order of their end. One can appear for several clusters if production is undecided.
func (t *Tracker) Broken(v View) (all []Broken) {
	for _, x := range slices.Concat(t.ended, t.open) {
		if !x.canBreak() {
			continue
		}
		var promoted, serving book.Clusters
		for _, w := range x.writes {
			serving |= v.Serving(w.partition, x.cluster)
			for k := range book.KeysOf(w.batch) {
				promoted |= v.Promoted(w.partition, k)
			}
		}
		refused := x.crossed() || x.commit && !x.confirmed() && promoted.Has(x.commitOn)
		if promoted != 0 || refused {
			all = append(all, x.brokenOn(v, serving, refused)...)
		}
	}
	return all
}

// brokenOn judges x once for each cluster on which production may end.
func (x *transaction) brokenOn(v View, serving book.Clusters, refused bool) (list []Broken) {
	for c := range serving.All() {
		b := x.split(v, c)
		if refused {
			b.Refused, b.RefusedOn, b.Code = true, x.commitOn, x.code
		}
		known := slices.ContainsFunc(list, func(other Broken) bool { return reflect.DeepEqual(b, other) })
		if len(b.Missing) > 0 && (refused || len(b.Readable) > 0) && !known {
			list = append(list, b)
		}
	}
	return list
}

// split sorts the records of x by whether production serves them. It takes production to be on cluster end wherever it may be.
func (x *transaction) split(v View, end id.Cluster) Broken {
	b := Broken{Client: x.client, Cluster: x.cluster}
	for _, w := range x.writes {
		c := end
		if serving := v.Serving(w.partition, x.cluster); !serving.Has(c) {
			c = slices.Collect(serving.All())[0]
		}
		for k := range book.KeysOf(w.batch) {
			switch visibility := v.Visibility(w.partition, k, c); {
			case visibility == Visible:
				b.Readable = addOffset(b.Readable, c, w.partition, k.Offset)
			case visibility == Invisible, x.crossed(): // nothing can commit it any more
				b.Missing = addOffset(b.Missing, c, w.partition, k.Offset)
			}
		}
	}
	return b
}

func addOffset(pieces []Piece, c id.Cluster, p id.Partition, offset int64) []Piece {
	i := slices.IndexFunc(pieces, func(x Piece) bool { return x.Partition == p })
	if i < 0 {
		i, pieces = len(pieces), append(pieces, Piece{Cluster: c, Partition: p})
	}
	pieces[i].Offsets = append(pieces[i].Offsets, offset)
	return pieces
}
