package format

import (
	"strconv"
	"strings"
	"testing"

	"mirrorsim/model/record"
)

// twoLogs is a view of one log on each cluster.
type twoLogs struct {
	View
	logs   map[string]Log
	mirror string // the cluster that mirrors the other
}

func (v twoLogs) Log(tp TP) (Log, bool)        { return v.logs[tp.Cluster], true }
func (v twoLogs) Mirrors(tp TP, _ string) bool { return tp.Cluster == v.mirror }

// logOf builds a log with one word for each offset: a key and a value such as a1, with - for a tombstone, and then t if it is in a
// transaction or e if it is in a later leader epoch; commit, abort or reset; _ for a gap; or x for an offset below the log start.
func logOf(broker, words string) Log {
	log := Log{Node: broker}
	for word := range strings.FieldsSeq(words) {
		var b *record.Batch
		switch word {
		case "x":
			log.Start++
		case "_":
		case "commit":
			b = record.NewMarker(record.Commit, 7, 0, 0)
		case "abort":
			b = record.NewMarker(record.Abort, 7, 0, 0)
		case "reset":
			b = record.NewReset()
		default:
			value, _ := strconv.ParseUint(word[1:2], 10, 64)
			r := record.Record{Key: uint64(word[0]), Value: value}
			if word[1] == '-' {
				r = r.AsTombstone()
			}
			b = (&record.Batch{ProducerID: 7, Transactional: word[2:] == "t", Records: []record.Record{r}}).Sealed()
		}
		if b != nil {
			log.Batches = append(log.Batches, b.At(log.End, int32(strings.Count(word[2:], "e"))))
		}
		log.End++
	}
	return log
}

func TestWaitForSameLog(t *testing.T) {
	for _, c := range []struct{ name, a, b, mirror, unmet string }{
		{name: "one side compacted", a: "a1 b1 a2", b: "_ b1 a2"},
		{name: "compacted differently", a: "a1 _ a2 b2", b: "_ b1 a2 b2"},
		{name: "superseded by a tombstone", a: "a1 a- b1", b: "_ a- b1"},
		{name: "aborted records removed", a: "a1t abort b1", b: "_ _ b1"},
		{name: "marker expired with its records", a: "a1t commit a2", b: "_ _ a2"},
		{name: "both emptied", a: "x x", b: "x x"},
		{name: "mirror emptied", a: "a1 b1", b: "x x", mirror: "B"},
		{name: "mirror has a shorter retention", a: "a1 b1 c1", b: "x b1 c1", mirror: "B"},
		{name: "no mirror runs", a: "x b1", b: "a1 b1"},

		{name: "mirror has yet to follow the log start", a: "x b1", b: "a1 b1", mirror: "B", unmet: "the log starts at"},
		{name: "never written", unmet: "both logs are empty"},
		{name: "another end", a: "a1 a2", b: "a1", unmet: "the log ends at"},
		{name: "emptied at another end", a: "x x", b: "x", unmet: "the log ends at"},
		{name: "another superseded record", a: "a1 a3", b: "a2 a3", unmet: "differ at offset 0"},
		{name: "another leader epoch", a: "a1", b: "a1e", unmet: "differ at offset 0"},
		{name: "missing key", a: "x a1 b1", b: "x _ b1", unmet: "has offset 1"},
		{name: "older final value", a: "_ a2 b1", b: "a1 _ b1", unmet: "has offset 1"},
		{name: "missed tombstone", a: "_ _ b1", b: "a1 _ b1", unmet: "has offset 0"},
		{name: "tombstone on one side", a: "_ a- b1", b: "_ _ b1", unmet: "has offset 1"},
		{name: "newer record is aborted", a: "a1 a2t abort", b: "_ a2t abort", unmet: "has offset 0"},
		{name: "newer record is open", a: "a1 a2t", b: "_ a2t", unmet: "has offset 0"},
		{name: "missed marker", a: "a1t abort b1t commit", b: "a1t _ b1t commit", unmet: "different outcomes"},
		{name: "missed reset", a: "a1 reset a2", b: "a1 _ a2", unmet: "reset marker at offset 1"},
	} {
		v := twoLogs{logs: map[string]Log{"A": logOf("a0", c.a), "B": logOf("b0", c.b)}, mirror: c.mirror}
		a, b := TP{Cluster: "A", Topic: "t"}, TP{Cluster: "B", Topic: "t"}
		for _, same := range []SameLog{{a, b}, {b, a}} {
			if got, met := (Becomes{same}).Met(v); met != (c.unmet == "") || !strings.Contains(got, c.unmet) {
				t.Errorf("%s: until %s: met %v (%s), want %q", c.name, same.AppendText(nil), met, got, c.unmet)
			}
			if same.Check(v) == nil {
				t.Errorf("%s: expect %s is met", c.name, same.AppendText(nil))
			}
		}
	}
}
