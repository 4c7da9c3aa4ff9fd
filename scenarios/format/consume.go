package format

import (
	"slices"
	"strconv"
)

// Consume has a consumer read a partition until the run ends. Without a stored offset, it starts where its reset policy says:
//
//	consume r B/orders-0
//	consume r B/orders-0 read-committed reset=latest
//	consume g B/orders
//	consume r B/orders-0 from=48
//
// With from=, a consumer without a group starts at an offset that it keeps itself. That offset has no leader epoch, so nothing
// validates it. If it is outside the log, the reset policy applies.
//
// It has completed when the consumer was told. How far it got is for `until read` and `expect`.
type Consume struct {
	Client        string
	From          TP // a partition, a whole topic or all topics
	ReadCommitted bool
	Reset         Reset
	NamesEarliest bool  // the line says reset=earliest, instead of leaving it to the default
	Seeks         bool  // the line has from=
	Offset        int64 // the value of from=
}

// Reset is a consumer's auto.offset.reset.
type Reset uint8

// The reset policies.
const (
	Earliest Reset = iota
	Latest
	NoReset
)

var resets = []string{"earliest", "latest", "none"}

// String is the word in the file.
func (r Reset) String() string { return resets[r] }

func parseConsume(l *line) Act {
	l.acceptsTopics = true
	a := &Consume{Client: l.client("consume", Consumer, Group), From: l.tp()}
	l.options("consume",
		flagOption("read-committed", &a.ReadCommitted),
		option{"reset=earliest|latest|none", func(word, value string) {
			a.Reset = Reset(l.index(word, value, "unknown reset policy", resets, "reset=earliest", "reset=latest", "reset=none"))
			a.NamesEarliest = a.Reset == Earliest
		}},
		option{"from=OFFSET", func(word, value string) { l.startOffset(a, word, value) }})
	return a
}

// startOffset reads from=. A whole topic stands for its only partition.
func (l *line) startOffset(a *Consume, word, value string) {
	a.Seeks, a.Offset = true, l.number(word, value, 0, 1<<53)
	switch tp := a.From; {
	case l.err != nil:
	case l.p.s.IsGroup(a.Client):
		l.fail(word, "a group starts at its committed offset: use reset-offset, or a consumer client")
	case tp.Partition != AllPartitions:
	case tp.Topic == AllTopics || l.p.partitionsOf(tp.Cluster, l.p.s.TopicOf(tp.Cluster, tp.Topic)) > 1:
		l.fail(word, "an offset belongs to one partition", "CLUSTER/TOPIC-PARTITION")
	default:
		a.From.Partition = 0
	}
}

// Partitions returns the partitions that the step would assign now. Those of a whole topic include any that its mirror has yet to
// create. The result is empty if that topic does not exist.
func (a *Consume) Partitions(v View) []TP {
	if a.From.Partition != AllPartitions {
		return []TP{a.From}
	}
	return slices.Collect(expand(v, a.From))
}

// Keyword is consume.
func (a *Consume) Keyword() string { return "consume" }

// AppendText appends the line.
func (a *Consume) AppendText(dst []byte) []byte {
	dst = a.From.AppendText(append(dst, "consume "+a.Client+" "...))
	dst = appendFlag(dst, " read-committed", a.ReadCommitted)
	if a.Reset != Earliest || a.NamesEarliest {
		dst = append(dst, " reset="+a.Reset.String()...)
	}
	if a.Seeks {
		dst = strconv.AppendInt(append(dst, " from="...), a.Offset, 10)
	}
	return dst
}

// Simpler returns the step without its options, then with from= alone, and for a whole topic the step for its first partition.
func (a *Consume) Simpler() (simpler []Act) {
	if plain := (Consume{Client: a.Client, From: a.From}); plain != *a {
		simpler = append(simpler, &plain)
	}
	if seek := (Consume{Client: a.Client, From: a.From, Seeks: true, Offset: a.Offset}); a.Seeks && seek != *a {
		simpler = append(simpler, &seek)
	}
	if first := *a; a.From.Partition == AllPartitions && a.From.Topic != AllTopics {
		first.From.Partition = 0
		simpler = append(simpler, &first)
	}
	return simpler
}
