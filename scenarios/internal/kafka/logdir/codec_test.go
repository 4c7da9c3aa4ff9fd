package logdir

import (
	"bytes"
	"errors"
	"io"
	"testing"

	"github.com/klauspost/compress/gzip"
	"github.com/klauspost/compress/snappy"
	"github.com/klauspost/compress/snappy/xerial"
	"github.com/klauspost/compress/zstd"
	"github.com/pierrec/lz4/v4"
)

func eachCompressed(t *testing.T, data []byte, visit func(codec, []byte)) {
	visit(codecSnappy, snappy.Encode(nil, data))
	visit(codecSnappy, xerial.Encode(nil, data))
	var buf bytes.Buffer
	z, err := zstd.NewWriter(&buf)
	check(t, err)
	for c, w := range map[codec]io.WriteCloser{codecGzip: gzip.NewWriter(&buf), codecLZ4: lz4.NewWriter(&buf), codecZstd: z} {
		buf.Reset()
		_, err := w.Write(data)
		check(t, errors.Join(err, w.Close()))
		visit(c, buf.Bytes())
	}
}

func TestDecompressAfterError(t *testing.T) {
	want := bytes.Repeat([]byte("several blocks "), 20_000)
	var d decompressor
	eachCompressed(t, want, func(c codec, src []byte) {
		if _, err := d.decompress(c, src[:len(src)/2]); err == nil {
			t.Errorf("codec %d: truncated input was accepted", c)
		}
		if got, err := d.decompress(c, src); err != nil || !bytes.Equal(got, want) {
			t.Errorf("codec %d: %d bytes, %v", c, len(got), err)
		}
	})
}

func TestDecompressionIsBounded(t *testing.T) {
	if testing.Short() {
		t.Skip("compresses 65 MiB with each codec")
	}
	var d decompressor
	eachCompressed(t, make([]byte, MaxBatchBytes+1<<20), func(c codec, src []byte) {
		if _, err := d.decompress(c, src); !errors.Is(err, errTooLarge) || cap(d.out) > MaxBatchBytes+1 {
			t.Errorf("codec %d: %v, with a buffer of %d bytes", c, err, cap(d.out))
		}
	})
}
