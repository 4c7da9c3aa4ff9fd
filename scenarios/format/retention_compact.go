package format

import (
	"slices"
	"strconv"
)

// Retention has the leader of a partition delete old batches, as the roll of a segment and retention.ms or retention.bytes
// bring it about in Kafka: whole ones whose last offset is below that one, and below the high watermark:
//
//	retention A/orders-0 before=20
//
// The leader of a mirrored topic that is not STOPPED does nothing of the kind. It has completed at once.
type Retention struct {
	Partition TP
	Before    int64
}

func parseRetention(l *line) Act {
	w := l.peek()
	a := &Retention{Partition: l.tp()}
	if l.err == nil && Internal(a.Partition.Topic) {
		l.fail(w, "retention does not apply to internal topics, which are compacted")
	}
	key, value := l.option("retention", "before=N")
	a.Before = l.number(key+"="+value, value, 1, 1<<53)
	return a
}

// Keyword is retention.
func (a *Retention) Keyword() string { return "retention" }

// AppendText appends the line.
func (a *Retention) AppendText(dst []byte) []byte {
	return appendOption(append(dst, "retention "+a.Partition.String()...), "before", int(a.Before))
}

// Simpler is nothing.
func (a *Retention) Simpler() []Act { return nil }

// Compact has the cleaner of every broker that is up look at its replica of a partition: below the last stable offset, and
// below the newest batch, the newest record of each key stays (a record's key is the client that wrote it), or the records at
// the offsets that are named:
//
//	compact A/orders-0
//	compact A/orders-0 keep=0,3,7
//	compact A/orders-0 keep=markers,0,3,7
//
// A COMMIT or ABORT marker that is not named expires once no batch of its transaction is left, as after delete.retention.ms.
// The word markers names all of them. It has completed at once.
type Compact struct {
	Partition TP
	Keep      []int64 // ascending; nil: by key

	KeepMarkers bool // no transaction marker expires, even if Keep omits it
}

// allMarkers stands for the offsets of all markers in keep=.
const allMarkers = "markers"

func parseCompact(l *line) Act {
	a := &Compact{Partition: l.tp()}
	if l.more() {
		key, value := l.option("compact", "keep=OFFSET,OFFSET")
		for _, text := range l.list(key+"="+value, value) {
			if text == allMarkers {
				a.KeepMarkers = true
			} else {
				a.Keep = append(a.Keep, l.number(key+"="+value, text, 0, 1<<53))
			}
		}
		if l.err == nil && a.Keep == nil {
			l.fail(key+"="+value, "the list has no offset", "keep=markers,OFFSET")
		}
		if l.err == nil && !slices.IsSorted(a.Keep) {
			l.fail(key+"="+value, "offsets must be in ascending order")
		}
	}
	return a
}

// Keyword is compact.
func (a *Compact) Keyword() string { return "compact" }

// AppendText appends the line.
func (a *Compact) AppendText(dst []byte) []byte {
	dst = append(dst, "compact "+a.Partition.String()...)
	keep := mapped(a.Keep, func(offset int64) string { return strconv.FormatInt(offset, 10) })
	if a.KeepMarkers && len(keep) > 0 {
		keep = slices.Insert(keep, 0, allMarkers)
	}
	return appendList(dst, "keep", keep)
}

// Simpler is by key.
func (a *Compact) Simpler() []Act {
	if len(a.Keep) == 0 {
		return nil
	}
	return []Act{&Compact{Partition: a.Partition}}
}
