package logdir

import (
	"bytes"
	"errors"
	"fmt"
	"hash/crc32"
	"io"
	"math"
	"os"
)

const (
	// MaxBatchBytes bounds a batch, both on disk and decompressed. Kafka's default limit on disk is 1 MiB.
	MaxBatchBytes = 64 << 20
	readBytes     = 128 << 10
)

var castagnoli = crc32.MakeTable(crc32.Castagnoli)

// Position locates a batch in a partition. The zero value is the first batch.
type Position struct {
	Segment int // index into the partition's segments
	Byte    int64
}

// Reader streams the batches of a partition and verifies their CRCs.
type Reader struct {
	segments  []Segment
	at        Position
	file      *os.File // the segment of at, once it has been read from
	buf       []byte
	from, to  int   // buf[from:to] holds the file's bytes from at on
	minOffset int64 // the lowest base offset that the next batch may have
	batch     Batch
}

// NewReader returns a reader that begins with the batch at from.
func NewReader(segments []Segment, from Position) *Reader {
	return &Reader{segments: segments, at: from}
}

// Close releases the open segment file.
func (r *Reader) Close() {
	if r.file != nil {
		_ = r.file.Close() // it was only read
		r.file = nil
	}
}

// Next returns the next batch, which is valid until the following call, or io.EOF. After any other error reading can
// continue: with the next batch if this one has a plausible length, otherwise with the next segment.
func (r *Reader) Next() (*Batch, error) { return r.NextLike(nil) }

// NextLike is Next, but does not compute the CRC of a batch that equals twin, the current batch of another Reader.
func (r *Reader) NextLike(twin *Batch) (*Batch, error) {
	for r.at.Segment < len(r.segments) {
		r.batch.File, r.batch.Position = r.segments[r.at.Segment].Path, r.at
		src, err := r.frame()
		if src != nil {
			r.skip(len(src))
			return r.verify(src, twin)
		}
		if _, skipped := errors.AsType[*UnsupportedError](err); skipped {
			return nil, err
		}
		r.Close()
		r.at, r.from, r.to = Position{Segment: r.at.Segment + 1}, 0, 0
		if err != nil {
			return nil, err
		}
	}
	return nil, io.EOF
}

// frame returns the bytes of the next batch, or nil if the segment has no further readable batch. It skips an unsupported one.
func (r *Reader) frame() ([]byte, error) {
	left := r.left()
	head, err := r.peek(int(min(left, headerSize)))
	switch {
	case err != nil || left == 0:
		return nil, err
	case left < leaderEpochAt: // zeros too: a base offset begins with them
		return nil, r.batch.damaged(Torn, "torn tail: the file ends %d bytes into a batch header", left)
	case int32At(head, lengthAt) == 0:
		return nil, r.skipPreallocated()
	}
	size := leaderEpochAt + int64(int32At(head, lengthAt))
	switch {
	case size > left && BatchFollows(r.segments[r.at.Segment], r.at.Byte, r.minOffset):
		return nil, r.batch.damaged(Garbled, "batch size %d reaches beyond the end of the file, but intact batches follow", size)
	case size > left:
		return nil, r.batch.damaged(Torn, "torn tail: the file ends %d bytes into a batch of %d", left, size)
	case size >= minLegacyBytes && head[magicAt] < 2:
		cause := fmt.Sprintf("message format v%d", head[magicAt])
		return nil, r.skipUnsupported(size, legacyCRCAt, crc32.IEEETable, int64At(head, 0), cause)
	case size < headerSize:
		return nil, r.batch.damaged(Garbled, "batch size %d is below the minimum of %d bytes", size, headerSize)
	case head[magicAt] != 2:
		return nil, r.batch.damaged(Garbled, "magic byte %d is not a message format", head[magicAt])
	case size > MaxBatchBytes:
		cause := fmt.Sprintf("a batch of over %d MiB", MaxBatchBytes>>20)
		return nil, r.skipUnsupported(size, crcAt, castagnoli, int64At(head, 0)+int64(int32At(head, lastDeltaAt)), cause)
	}
	return r.peek(int(size))
}

// BatchFollows reports whether an intact batch with a base offset of at least minOffset begins anywhere after the byte at damaged.
// It trusts no length before that batch. A segment that cannot be read may have one.
func BatchFollows(s Segment, damaged, minOffset int64) bool {
	r := NewReader([]Segment{s}, Position{Byte: damaged + 1})
	r.batch.File = s.Path
	defer r.Close()
	for r.left() >= headerSize {
		head, err := r.peek(headerSize)
		if err != nil {
			return true
		}
		base, size := int64At(head, 0), leaderEpochAt+int64(int32At(head, lengthAt))
		inSegment := base >= max(minOffset, s.Base) && base-s.Base <= math.MaxInt32
		if head[magicAt] == 2 && inSegment && size >= headerSize && size <= min(r.left(), MaxBatchBytes) {
			src, err := r.peek(int(size))
			if err != nil || uint32(int32At(src, crcAt)) == crc32.Checksum(src[attributesAt:], castagnoli) {
				return true
			}
		}
		later := r.buf[r.from+magicAt+1 : r.to]
		next := bytes.IndexByte(later, 2)
		if next < 0 {
			next = len(later)
		}
		r.skip(next + 1) // to the next header that can have the magic byte
	}
	return false
}

// skipUnsupported moves past a batch that cannot be parsed here. No CRC covers the length and the v2 magic byte, so damage to
// them looks the same. The batch is intact only if the CRC at sumAt matches everything after it.
func (r *Reader) skipUnsupported(size int64, sumAt int, table *crc32.Table, last int64, cause string) error {
	head, err := r.peek(sumAt + crc32.Size)
	if err != nil {
		return err
	}
	stored, end := uint32(int32At(head, sumAt)), r.at.Byte+size
	r.skip(len(head))
	var computed uint32
	for r.at.Byte < end {
		chunk, err := r.peek(int(min(end-r.at.Byte, readBytes)))
		if err != nil {
			return err
		}
		computed = crc32.Update(computed, table, chunk)
		r.skip(len(chunk))
	}
	if stored != computed {
		return r.batch.damaged(Garbled, "bad CRC in what claims to be %s", cause)
	}
	return r.batch.unsupported(last, "%s is not supported", cause)
}

// skipPreallocated checks that the rest of the segment is zeros, as log.preallocate leaves it.
func (r *Reader) skipPreallocated() error {
	for r.left() > 0 {
		chunk, err := r.peek(int(min(r.left(), readBytes)))
		if err != nil {
			return err
		}
		if bytes.Count(chunk, []byte{0}) != len(chunk) {
			return r.batch.damaged(Garbled, "batch length 0, but the rest of the file is not empty")
		}
		r.skip(len(chunk))
	}
	return nil
}

func (r *Reader) verify(src []byte, twin *Batch) (*Batch, error) {
	b := &r.batch
	if twin == nil || !bytes.Equal(src, twin.Bytes) {
		if stored, computed := uint32(int32At(src, crcAt)), crc32.Checksum(src[attributesAt:], castagnoli); stored != computed {
			return nil, b.damaged(Garbled, "bad CRC in the batch at offset %d: stored %d, computed %d", int64At(src, 0), stored, computed)
		}
	}
	if err := b.parse(src); err != nil {
		return nil, err
	}
	// The CRC does not cover the base offset.
	base, later := r.segments[r.at.Segment].Base, r.segments[r.at.Segment+1:]
	switch {
	case b.Base < r.minOffset:
		return nil, b.corrupt("offset %d follows offset %d", b.Base, r.minOffset-1)
	case b.Last < base || b.Last-base > math.MaxInt32 || len(later) > 0 && b.Base >= later[0].Base:
		return nil, b.corrupt("offset %d does not belong in this segment", b.Base)
	}
	r.minOffset = b.Last + 1
	return b, nil
}

func (r *Reader) left() int64 { return r.segments[r.at.Segment].Size - r.at.Byte }

func (r *Reader) skip(n int) {
	r.from += n
	r.at.Byte += int64(n)
}

// peek returns the next n bytes of the segment, which must have that many left.
func (r *Reader) peek(n int) ([]byte, error) {
	if r.to-r.from < n {
		if err := r.fill(n); err != nil {
			return nil, err
		}
	}
	return r.buf[r.from : r.from+n], nil
}

func (r *Reader) fill(n int) (err error) {
	if r.file == nil {
		if r.file, err = os.Open(r.batch.File); err != nil {
			return err
		}
	}
	unread := r.buf[r.from:r.to]
	size := int(min(r.left(), int64(max(n+headerSize, readBytes))))
	if size > len(r.buf) {
		r.buf = make([]byte, size+size/4)
	}
	kept := copy(r.buf, unread)
	r.from, r.to = 0, size
	if _, err = r.file.ReadAt(r.buf[kept:size], r.at.Byte+int64(kept)); err == io.EOF {
		return fmt.Errorf("%s: the file shrank while it was being read", r.batch.File)
	}
	return err
}
