package format

import "slices"

// Consume has a consumer read a partition from its log start on, to the end of the run:
//
//	consume r B/orders-0
//	consume r B/orders-0 read-committed reset=latest
//	consume g B/orders
//
// It has completed when the consumer was told. How far it got is for `until read` and `expect`.
type Consume struct {
	Client        string
	From          TP // a partition, a whole topic or all topics
	ReadCommitted bool
	Reset         Reset
	NamesEarliest bool // the line says reset=earliest, instead of leaving it to the default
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
		}})
	return a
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
	return dst
}

// Simpler returns the step without its options, and for a whole topic the step for its first partition.
func (a *Consume) Simpler() (simpler []Act) {
	if plain := (Consume{Client: a.Client, From: a.From}); plain != *a {
		simpler = append(simpler, &plain)
	}
	if first := *a; a.From.Partition == AllPartitions && a.From.Topic != AllTopics {
		first.From.Partition = 0
		simpler = append(simpler, &first)
	}
	return simpler
}
