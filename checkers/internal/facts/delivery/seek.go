package delivery

import (
	"slices"

	"mirrorsim/checkers/internal/facts/book"
	"mirrorsim/checkers/internal/facts/committed"
)

// Seek is an offset that an application has stored outside Kafka, without a leader epoch.
type Seek struct {
	Offset        int64
	ReadCommitted bool
	Origins       []committed.Branch // the logs in which the application may have reached the offset
}

// Seek records that the application has chosen the next position of its consumer on the log's cluster. A call of Moved must follow.
//
// A consumer that has had a position is the application whose offset it is, so it is still owed every record that it has not received.
// Any other has read up to the offset outside the history. It is owed the records below the offset that one of the origins did not serve.
func (g *Group) Seek(log Log, s Seek) {
	g.member(log.Bounds().Now.Cluster).phase = fetched
	if g.began {
		return
	}
	writes := log.Writes(0, s.Offset)
	for i := range writes {
		w := &writes[i]
		if !slices.ContainsFunc(s.Origins, func(origin committed.Branch) bool { return s.missed(w, origin) }) {
			g.waived.add(w.ID())
		}
	}
}

// missed reports whether the application got something other than w at its offset, if it read the given log.
func (s Seek) missed(w *book.Write, origin committed.Branch) bool {
	rest := origin.From(w.Offset)
	if len(rest) == 0 || rest[0].Base > w.Offset {
		return false
	}
	return !committed.SameRecords(rest[0], w.Batch) || s.ReadCommitted && rest.Aborts(rest[0])
}
