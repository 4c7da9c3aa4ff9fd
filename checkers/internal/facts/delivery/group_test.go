package delivery

import (
	"fmt"
	"strings"
	"testing"

	"mirrorsim/checkers/internal/facts/book"
	"mirrorsim/checkers/internal/facts/production"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

const (
	clusterA id.Cluster = iota
	clusterB
)

// textLog is a log with one letter for each offset. A letter is the record's value; these stand for the record x:
//
//	?  aborted    o  in an open transaction    _  compacted    .  deleted by production    ,  uncopied
type textLog struct {
	cluster id.Cluster
	text    string
}

var marks = map[byte]Standing{'?': Aborted, 'o': Open, '_': Compacted, '.': Deleted, ',': Uncopied}

func onA(text string) textLog { return textLog{clusterA, text} }
func onB(text string) textLog { return textLog{clusterB, text} }

func (l textLog) Bounds() Bounds {
	var cuts uint64 // any change of the text is a change of the contents
	for _, letter := range l.text {
		cuts = cuts*31 + uint64(letter)
	}
	end := int64(len(l.text))
	return Bounds{Now: production.Act{Cluster: l.cluster}, Contents: Contents{Cuts: cuts}, LastStable: end, HighWatermark: end}
}

// Writes returns both records that the tests have for each offset.
func (l textLog) Writes(from, to int64) (writes []book.Write) {
	for offset := from; offset < to; offset++ {
		for _, value := range []uint64{'x', 'y'} {
			b := record.NewData(record.NoProducer, -1, record.NoSequence, []record.Record{{Value: value}}).At(offset, 0)
			writes = append(writes, book.Write{Offset: offset, Record: b.Records[0], Batch: b})
		}
	}
	return writes
}

func (l textLog) Standing(w *book.Write) Standing {
	if w.Offset >= int64(len(l.text)) {
		return Foreign
	}
	letter := l.text[w.Offset]
	if standing, marked := marks[letter]; marked && w.Value == 'x' {
		return standing
	} else if w.Value == uint64(letter) {
		return Committed
	}
	return Foreign
}

// consumer drives a Group as the events of a member would. It reads batches of the given width.
type consumer struct {
	Group
	width int
	again int64
	last  Finding
}

func (c *consumer) resume(log textLog, offset int64) {
	c.OffsetFetched(log.cluster, offset, -1)
	c.Moved(log, offset)
	c.poll(log, offset)
}

func (c *consumer) resetTo(log textLog, position int64) {
	c.OffsetFetched(log.cluster, -1, -1)
	c.Moved(log, position)
	c.poll(log, position)
}

// poll reads from a position to the end of the log.
func (c *consumer) poll(log textLog, position int64) {
	c.last = c.Accepted(log, position)
	for base := 0; base < len(log.text); base += c.width {
		part := log.text[base:min(base+c.width, len(log.text))]
		records := make([]record.Record, len(part))
		for i := range part {
			records[i].Value = uint64(part[i])
		}
		b := record.NewData(record.NoProducer, -1, record.NoSequence, records).At(int64(base), 0)
		if b = b.Compact(func(i int) bool { return marks[part[i]] == Foreign }); b != nil {
			c.again += c.Receive(b, position)
		}
	}
	c.ReadThrough(log, position, max(position, int64(len(log.text))))
}

// skipped describes the skips as OFFSET VALUE, with r for the reset policy, t for a deleted topic, o for an operator, and + if
// received since.
func (c *consumer) skipped() string {
	var words []string
	for _, s := range c.Skips() {
		word := fmt.Sprintf("%d%c", s.Offset, rune(s.Value)) + [...]string{"", "r", "t", "o"}[s.Cause]
		if s.Received {
			word += "+"
		}
		words = append(words, word)
	}
	return strings.Join(words, " ")
}

// Each case begins with a group that has read "xx" on A, from offset 0.
var skipCases = []struct {
	name string
	then func(c *consumer)
	want string
}{
	{"resumes where it was", func(c *consumer) { c.resume(onB("xxxx"), 2) }, ""},
	{"resumes too high", func(c *consumer) { c.resume(onB("xxxxx"), 4) }, "2x 3x"},
	{"resumes above other records", func(c *consumer) { c.resume(onB("xyy"), 2) }, "1y"},
	{"stays while the log is replaced", func(c *consumer) { c.poll(onA("xyy"), 2) }, "1y"},
	{"resumes above a hole", func(c *consumer) { c.resume(onB("yxx"), 2) }, "0y"},
	{"is counted once", func(c *consumer) { c.resume(onB("xxx"), 3); c.resume(onA("xxx"), 3) }, "2x"},
	{"receives the record later", func(c *consumer) { c.resume(onB("xxx"), 3); c.poll(onA("xxx"), 2) }, "2x+"},
	{"resets to the end", func(c *consumer) { c.resetTo(onB("xxx?"), 4) }, "2xr 3xr"},
	{"resets to the start", func(c *consumer) { c.resetTo(onB("xxxx"), 0) }, ""},
	{"is out of range", func(c *consumer) { c.OutOfRange(clusterA); c.Moved(onA("..,x"), 4) }, "2xr 3xr"},
	{"passes what production has deleted", func(c *consumer) { c.resume(onB("...x"), 3); c.resume(onA("xxxx"), 4) }, ""},
	{"passes what was not copied", func(c *consumer) { c.resume(onB(",,,x"), 3) }, "2x"},
	{"reads through a gap", func(c *consumer) { c.poll(onA("xx_x"), 2); c.resume(onB("xxxx"), 4) }, ""},
	{"resets past a gap", func(c *consumer) { c.resetTo(onB("xx_"), 3); c.resume(onA("xxx"), 3) }, ""},
	{"reads past an abort", func(c *consumer) { c.poll(onA("xx?x"), 2); c.resume(onB("xx?x"), 4) }, ""},
	{"finds the abort replaced", func(c *consumer) { c.poll(onA("xx?x"), 2); c.poll(onA("xxxx"), 4) }, "2x"},
	{"resumes above an open transaction", func(c *consumer) { c.resume(onB("xxo"), 3) }, "2x"},
	{"commits above a record", func(c *consumer) { c.Committed(onA("xxx"), 3) }, "2x"},
	{"outlives its topic", func(c *consumer) { c.TopicDeleted(clusterA); c.poll(onA("xyy"), 2) }, "1yt"},
	{"is moved by an operator", func(c *consumer) {
		c.OffsetStored(onA("xxxx"), 4, -1, record.CommitAdmin)
		c.resume(onB("xxxx"), 4)
	}, ""},
	{"is moved past records that are yet to come", func(c *consumer) {
		c.OffsetStored(onB("x"), 4, -1, record.CommitAdmin)
		c.resume(onB("xxxxx"), 5)
	}, "4x"},
	{"is moved in a drill, goes on below, and resets", func(c *consumer) {
		c.OffsetStored(onB("xxxx"), 4, -1, record.CommitAdmin)
		c.resume(onA("xx"), 2)
		c.resetTo(onB("xxxx"), 4)
	}, "2xr 3xr"},
	{"is fenced after a truncation", func(c *consumer) {
		c.GenerationChanged(clusterA)
		c.last = c.Accepted(onA("xy"), 2)
		c.resume(onA("xy"), 1)
	}, ""},
	{"is fenced while its confirmed offset is in flight", func(c *consumer) {
		c.FetchHeld(clusterA)
		c.GenerationChanged(clusterA)
		c.resume(onA("xy"), 2)
	}, ""},
	{"gets that offset again after it has rejoined", func(c *consumer) {
		c.FetchHeld(clusterA)
		c.GenerationChanged(clusterA)
		c.resume(onA("xy"), 2)
		c.resume(onA("xy"), 2)
	}, "1y"},
	{"asks for its offset after the generation has changed", func(c *consumer) {
		c.GenerationChanged(clusterA)
		c.FetchHeld(clusterA)
		c.resume(onA("xy"), 2)
	}, "1y"},
	{"gets an offset with an epoch after a fetch that was overtaken", func(c *consumer) {
		c.FetchHeld(clusterA)
		c.GenerationChanged(clusterA)
		c.OffsetFetched(clusterA, 2, 0)
		c.Moved(onA("xy"), 2)
		c.Accepted(onA("xy"), 2)
	}, "1y"},
	{"commits although it seemed fenced", func(c *consumer) {
		c.GenerationChanged(clusterA)
		c.OffsetStored(onA("xy"), 2, 0, record.CommitMember)
		c.Accepted(onA("xy"), 2)
	}, "1y"},
}

func TestSkipsDoNotDependOnTheBatchSize(t *testing.T) {
	for _, test := range skipCases {
		for _, width := range []int{1, 2, 3, 10} {
			c := consumer{width: width}
			c.resetTo(onA("xx"), 0)
			if test.then(&c); c.skipped() != test.want {
				t.Errorf("a group that %s, with batches of %d: skips %q, want %q", test.name, width, c.skipped(), test.want)
			}
		}
	}
}

func TestANewGroupIsOwedOnlyWhatComesAfterItsStart(t *testing.T) {
	c := consumer{width: 1}
	c.resetTo(onA("xx"), 2)
	if c.resume(onB("xyx"), 3); c.skipped() != "1y 2x" {
		t.Errorf("skips %q", c.skipped())
	}
}

func TestFinding(t *testing.T) {
	c := consumer{width: 10}
	c.resetTo(onA("x?x"), 0)
	c.resume(onB("xxxxx"), 4)
	resumedOnB := c.Resumed(clusterB) && !c.Resumed(clusterA)
	if f := c.last; !f.Resumed || f.Skipped != 2 || f.First.Base != 1 || !f.Withheld || f.Stale || !resumedOnB {
		t.Errorf("%+v", f)
	}
	c.resetTo(onA("xxxxx"), 7) // above the high watermark
	if c.poll(onA("xxxxxxx"), 7); c.last.Resumed || c.last.Skipped != 2 || !c.last.Stale {
		t.Errorf("%+v", c.last)
	}
}

func TestASkipInAnOpenTransactionIsFoundAtItsCommit(t *testing.T) {
	c := consumer{width: 1}
	c.resetTo(onA("xx"), 0)
	if c.resume(onB("xxo"), 3); c.last.Skipped != 0 {
		t.Errorf("before the commit: %+v", c.last)
	}
	if c.poll(onB("xxx"), 3); c.last.Skipped != 1 || c.skipped() != "2x" {
		t.Errorf("after the commit: %+v, skips %q", c.last, c.skipped())
	}
}

func TestRecordsReadAgainAreCountedOneByOne(t *testing.T) {
	c := consumer{width: 10}
	c.resetTo(onA("xxxx"), 0)
	if c.resume(onB("xxxxx"), 3); c.again != 1 {
		t.Errorf("%d records read again, want 1", c.again)
	}
}

func TestRecordsBelowAnInitialOffsetHaveBeenReceived(t *testing.T) {
	for _, test := range []struct {
		name    string
		then    func(c *consumer)
		again   int64
		skipped string
	}{
		{"resumes there", func(c *consumer) { c.resume(onB("xxxx"), 3) }, 0, ""},
		{"resumes below", func(c *consumer) { c.resume(onB("xxxx"), 1) }, 2, ""},
		{"resets to the start of a log that has diverged", func(c *consumer) { c.resetTo(onB("xxyy"), 0) }, 2, ""},
		{"resets to the end after a stale offset", func(c *consumer) {
			c.ConsumedBefore(onB("xxxx"), 1)
			c.resetTo(onB("xxxx"), 4)
		}, 0, "3xr"},
	} {
		c := consumer{width: 2}
		c.ConsumedBefore(onA("xxxx"), 3)
		if test.then(&c); c.again != test.again || c.skipped() != test.skipped {
			t.Errorf("a group that %s reads %d again and skips %q, want %d and %q", test.name, c.again, c.skipped(), test.again, test.skipped)
		}
	}
}

func TestForgetKeepsWhatALogCanStillShow(t *testing.T) {
	c := consumer{width: 1}
	c.resetTo(onA("xxx"), 0)
	c.Forget(2, func(k book.Key) bool { return k.Offset == 1 })
	if receipts := c.received.list; len(receipts) != 2 || receipts[0].Offset != 1 {
		t.Errorf("%+v", receipts)
	}
}

// A group may read again, on another cluster, a batch that spans the log start offset.
func TestForgetKeepsABatchThatSpansTheLogStart(t *testing.T) {
	var g Group
	for i, span := range [][2]int64{{0, 2}, {3, 5}, {6, 8}, {9, 11}, {6, 8}, {7, 7}} { // the last two are of diverged logs
		b := &record.Batch{Base: span[0], Last: span[1]}
		for range span[1] - span[0] + 1 {
			b.Records = append(b.Records, record.Record{Value: uint64(i)})
		}
		g.Receive(b, b.Base)
	}
	inNoBook := func(book.Key) bool { return false }
	g.Forget(8, inNoBook)
	if left := g.received.list; len(left) != 3 || left[0].Offset != 6 || left[1].Offset != 6 || left[2].Offset != 9 {
		t.Errorf("%v are left, want both that begin at 6, and the one at 9", left)
	}
	if g.Forget(12, inNoBook); len(g.received.list) != 0 {
		t.Errorf("%v are left", g.received.list)
	}
}

func TestCloneIsIndependent(t *testing.T) {
	for _, test := range skipCases {
		original := consumer{width: 1}
		original.resetTo(onA("xx"), 0)
		before := string(original.AppendState(nil))
		clone := consumer{Group: original.Clone(), width: 1}
		if test.then(&clone); string(original.AppendState(nil)) != before || string(clone.AppendState(nil)) == before {
			t.Errorf("a clone that %s has changed the original, or has its fingerprint", test.name)
		}
	}
}
