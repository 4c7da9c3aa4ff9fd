package logdir

import (
	"bytes"
	"encoding/binary"
)

// Record is one record of a batch.
type Record struct {
	Offset     int64
	Timestamp  int64  // in milliseconds, as a consumer sees it
	Key, Value []byte // nil if null
	Headers    []byte // still encoded
}

// Equal reports whether a consumer would see the same record.
func (r *Record) Equal(o *Record) bool {
	same := func(a, b []byte) bool { return (a == nil) == (b == nil) && bytes.Equal(a, b) }
	return r.Offset == o.Offset && r.Timestamp == o.Timestamp && same(r.Key, o.Key) && same(r.Value, o.Value) &&
		bytes.Equal(r.Headers, o.Headers)
}

// Records iterates over the records of one batch at a time, reusing its decompression buffers.
type Records struct {
	Record // the current record; its bytes are valid until the next Reset, and as long as the batch is

	batch  *Batch
	rest   []byte
	left   int64
	err    error
	codecs *decompressor
}

// Reset positions the iterator before the first record of b.
func (r *Records) Reset(b *Batch) {
	r.batch, r.rest, r.left, r.err, r.Offset = b, b.Bytes[headerSize:], b.Count, nil, b.Base-1
	if b.codec() == codecNone || len(r.rest) == 0 {
		return
	}
	if r.codecs == nil {
		r.codecs = new(decompressor)
	}
	var err error
	r.rest, err = r.codecs.decompress(b.codec(), r.rest)
	if exceedsLimit(err) {
		r.err = b.unsupported(b.Last, "cannot decompress the batch: %v", err)
	} else if err != nil {
		r.err = b.corrupt("cannot decompress the batch: %v", err)
	}
}

// Next advances to the next record. It returns false at the end of the batch or after an error.
func (r *Records) Next() bool {
	if r.err != nil || r.left == 0 && len(r.rest) == 0 {
		return false
	}
	if r.left == 0 || !r.parse() {
		r.err = r.batch.corrupt("invalid record %d in a batch of %d", r.batch.Count-r.left+1, r.batch.Count)
		return false
	}
	r.left--
	return true
}

// Err returns the *CorruptError or *UnsupportedError that ended the iteration, if any.
func (r *Records) Err() error { return r.err }

func (r *Records) parse() bool {
	outer := fields{rest: r.rest}
	body := outer.bytes()
	if len(body) == 0 {
		return false
	}
	b, previous := r.batch, r.Offset
	f := fields{rest: body[1:]} // after the unused attributes
	r.Timestamp = int64At(b.Bytes, baseTimestampAt) + f.varint()
	if b.LogAppendTime() {
		r.Timestamp = int64At(b.Bytes, maxTimestampAt)
	}
	r.Offset = b.Base + f.varint()
	r.Key = f.bytes()
	r.Value = f.bytes()
	r.Headers, r.rest = f.rest, outer.rest
	return !f.invalid && len(r.Headers) > 0 && previous < r.Offset && r.Offset <= b.Last
}

// fields consumes varint-encoded fields.
type fields struct {
	rest    []byte
	invalid bool
}

func (f *fields) varint() int64 {
	v, n := binary.Varint(f.rest)
	if n <= 0 {
		f.invalid = true
		return 0
	}
	f.rest = f.rest[n:]
	return v
}

func (f *fields) bytes() []byte {
	n := f.varint()
	if n < 0 || n > int64(len(f.rest)) {
		f.invalid = f.invalid || n != -1
		return nil
	}
	v := f.rest[:n]
	f.rest = f.rest[n:]
	return v
}
