package audit

import (
	"mirrorsim/model/record"
	"mirrorsim/scenarios/internal/kafka/logdir"
)

// cursor reads the data records of a log again, after its scan has found the outcome of every transaction.
type cursor struct {
	*logdir.Records // the current record; its Offset is noOffset at the end

	log       *scan
	reader    *logdir.Reader
	batch     *logdir.Batch
	committed bool  // the current record is not in an aborted or open transaction
	failed    spans // batches whose records could not be decoded
}

// newCursor returns a cursor at the first record at or above from. The caller closes its reader.
func newCursor(s *scan, from int64) *cursor {
	c := &cursor{Records: s.records, log: s, reader: logdir.NewReader(s.files.Segments, s.indexAt(from).position)}
	for c.advance(); c.Offset < from; {
		c.advance()
	}
	return c
}

func (c *cursor) advance() {
	for c.batch == nil || !c.Next() {
		if c.batch != nil && c.Err() != nil {
			c.log.report(c.Err(), c.batch.Base)
			c.failed = append(c.failed, span{c.batch.Base, c.batch.Last + 1})
		}
		b := c.log.reread(c.reader)
		for b != nil && b.Control != record.Data {
			b = c.log.reread(c.reader)
		}
		if c.batch = b; b == nil {
			c.Offset = noOffset
			return
		}
		c.committed = !b.Transactional || !c.log.uncommitted[b.ProducerID].contain(b.Base)
		c.Reset(b)
	}
}

// unreadable reports whether corruption hides an offset that the cursor has passed.
func (c *cursor) unreadable(offset int64) bool {
	return c.log.unreadable.contain(offset) || c.failed.contain(offset)
}
