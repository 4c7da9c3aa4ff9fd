package logdir

import (
	"bytes"
	"errors"
	"fmt"
	"io"

	"github.com/klauspost/compress/gzip"
	"github.com/klauspost/compress/snappy"
	"github.com/klauspost/compress/zstd"
	"github.com/pierrec/lz4/v4"
)

type codec uint8

const (
	codecNone codec = iota
	codecGzip
	codecSnappy
	codecLZ4
	codecZstd
)

const (
	xerialMagic      = "\x82SNAPPY\x00"
	xerialHeaderSize = 16
	maxZstdWindow    = 128 << 20 // what a producer declares at the highest compression level
)

var errTooLarge = fmt.Errorf("it expands beyond the limit of %d MiB", MaxBatchBytes>>20)

// exceedsLimit reports whether decompression stopped at one of this package's bounds on memory, which Kafka does not have.
func exceedsLimit(err error) bool {
	return errors.Is(err, errTooLarge) || errors.Is(err, zstd.ErrWindowSizeExceeded) || errors.Is(err, zstd.ErrDecoderSizeExceeded)
}

// decompressor holds the state that is reused between batches. It starts no goroutines.
type decompressor struct {
	out  []byte
	gzip gzip.Reader
	lz4  *lz4.Reader
	zstd *zstd.Decoder
}

// decompress returns at most MaxBatchBytes, which are valid until the next call.
func (d *decompressor) decompress(c codec, src []byte) ([]byte, error) {
	d.out = d.out[:0]
	if c == codecSnappy {
		err := d.snappy(src)
		return d.out, err
	}
	stream, err := d.open(c, bytes.NewReader(src))
	for err == nil {
		var n int
		n, err = stream.Read(d.spare(1))
		if d.out = d.out[:len(d.out)+n]; len(d.out) > MaxBatchBytes {
			return nil, errTooLarge
		}
	}
	if err != io.EOF {
		return nil, err
	}
	return d.out, nil
}

func (d *decompressor) open(c codec, src io.Reader) (_ io.Reader, err error) {
	switch c {
	case codecGzip:
		return &d.gzip, d.gzip.Reset(src)
	case codecLZ4:
		if d.lz4 == nil {
			d.lz4 = lz4.NewReader(nil)
		}
		d.lz4.Reset(src)
		return d.lz4, nil
	}
	if d.zstd == nil {
		if d.zstd, err = zstd.NewReader(nil, zstd.WithDecoderConcurrency(1), zstd.WithDecoderMaxWindow(maxZstdWindow)); err != nil {
			return nil, err
		}
	}
	return d.zstd, d.zstd.Reset(src)
}

// spare returns at least n unused bytes after d.out. A large buffer grows to the limit in one step, because doubling
// would leave as much again in garbage.
func (d *decompressor) spare(n int) []byte {
	if need := len(d.out) + n; need > cap(d.out) {
		size := max(2*need, 32<<10)
		if size > MaxBatchBytes/8 {
			size = MaxBatchBytes + 1
		}
		d.out = append(make([]byte, 0, size), d.out...)
	}
	return d.out[len(d.out):cap(d.out)]
}

// snappy decodes the xerial framing that Java clients write, or the single block that librdkafka writes.
func (d *decompressor) snappy(src []byte) error {
	if len(src) < xerialHeaderSize || !bytes.HasPrefix(src, []byte(xerialMagic)) {
		return d.snappyBlock(src)
	}
	for src = src[xerialHeaderSize:]; len(src) > 0; {
		if len(src) < 4 {
			return io.ErrUnexpectedEOF
		}
		n := int(int32At(src, 0))
		if n < 0 || n > len(src)-4 {
			return io.ErrUnexpectedEOF
		}
		if err := d.snappyBlock(src[4 : 4+n]); err != nil {
			return err
		}
		src = src[4+n:]
	}
	return nil
}

func (d *decompressor) snappyBlock(src []byte) error {
	n, err := snappy.DecodedLen(src)
	if err != nil {
		return err
	}
	if n > MaxBatchBytes-len(d.out) {
		return errTooLarge
	}
	_, err = snappy.Decode(d.spare(n), src)
	d.out = d.out[:len(d.out)+n]
	return err
}
